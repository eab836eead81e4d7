// `busbar sim network`, and figures 5 to 7 of papers/003 that are made of the same runs.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import * as sim from '../src/commands/sim.js';
import { type Result, rowsOf, type Value } from '../../lab/src/results/result.js';
import { confirmationFigure, forksFigure, sizingFigure } from '../../lab/src/sizing/figures.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-sizing-'));
test.after(() => rmSync(dir, { recursive: true, force: true }));

const run = (line: string, out = dir) =>
  runCommand([sim], ['sim', 'network', '--out', out, ...line.split(' ')]);

interface Told {
  readonly notes: readonly string[];
  readonly tables: Readonly<Record<string, readonly Record<string, Value>[]>>;
  readonly files: readonly string[];
}
const told = async (line: string): Promise<Told> => JSON.parse((await run(`${line} --json`)).out);

test('lists give a row for each combination, CSV files and plots', async () => {
  const { tables, files } = await told('--validators 4,7 --latency 10,200 --heights 3');
  const rows = present(tables.time, 'its table');
  assert.deepEqual(
    rows.map(({ validators, latencyMs, forks, ending }) => [validators, latencyMs, forks, ending]),
    [4, 7].flatMap((n) => [10, 200].map((ms) => [n, ms, 0, 'done'])),
  );
  assert.equal(tables['proof-of-work']?.length, 2);
  assert.ok(files.includes('messages.svg'));
  assert.match(readFileSync(join(dir, 'finality.svg'), 'utf8'), />7 validators/);
  assert.match(readFileSync(join(dir, 'all.csv'), 'utf8'), /validators,latencyMs,lossPercent,/);
});

test('prices give the running costs of a month, in a comparison and in the advice', async () => {
  const priced = '--heights 3 --node-price 8 --traffic-price 0.5';
  const { tables } = await told(`--validators 4 --loss 0,100 --homes 200 ${priced}`);
  const [done = {}, stalled = {}] = tables.costs ?? [];
  const [gigabytes, total] = [Number(done.gigabytes), Number(done.total)];
  const busiest = 30 * Number(tables.traffic?.[0]?.gigabytesPerDay);
  assert.ok(gigabytes > busiest && gigabytes < 6 * busiest, 'six nodes send, none more than it');
  assert.ok(Math.abs(total - (6 * 8 + gigabytes / 2)) < 1e-5);
  assert.ok(Math.abs(Number(done.perHome) - total / 200) < 1e-5);
  const millions = (Number(tables.time?.[0]?.finalTxPerSecond) * 30 * 86_400) / 1e6;
  assert.ok(Math.abs(Number(done.perMillionTx) - total / millions) < 1e-3);
  assert.equal(stalled.total, null);
  const advised = await told(`--advise --most-validators 4 --load 0 ${priced}`);
  const [idle] = advised.tables.costs ?? [];
  assert.deepEqual([idle?.nodeCost, idle?.perMillionTx], [48, null]);
  assert.equal((await told('--validators 4 --heights 1')).tables.costs, undefined);
  for (const line of ['--homes 5', '--node-price 1,5', '--traffic-price x'])
    assert.equal((await run(line)).code, 'USAGE', line);
});

test('--fit-timeouts saves the rounds that a long latency costs', async () => {
  const rounds = async (more: string) =>
    (await told(`--latency 1500 --heights 2${more}`)).tables.time?.[0]?.meanRounds;
  assert.ok(Number(await rounds('')) > 1);
  assert.equal(await rounds(' --fit-timeouts'), 1);
});

test('a setting without a final block says so', async () => {
  const { out } = await run('--validators 4 --loss 100');
  assert.match(out, /^ +4 +100 +- +- +- +- +- +- +- +0 +stalled$/m);
  assert.match(out, /^stalled: no further block/m);
});

test('--advise names the phase that it aims at, and the running cost', async () => {
  const { notes, tables } = await told('--advise --most-validators 8 --heights 3');
  assert.match(notes[0] ?? '', /^Advice: grow to 8 validators, which still meets the target\./);
  assert.match(notes[1] ?? '', /^Running cost: .* GB a day/);
  assert.match(notes[2] ?? '', /within 29 s.* the reveal of bids \(30 s\)/);
  assert.equal(tables.sizing?.length, 2);
});

const SEVENTEEN = Array.from({ length: 17 }, (_, i) => i + 4).join();
for (const [line, code, says] of [
  ['--validators 4,1001', 'PARAM_RANGE', /^--validators: .* from 4 to 1000, not 1001$/],
  ['--validators 4.5', 'PARAM_RANGE', /a whole number/],
  ['--latency 10,,20', 'USAGE', /^--latency: expected a number/],
  ['--loss=-1', 'USAGE', /^--loss/],
  ['--vote-timeout 2000', 'PARAM_RANGE', /must not exceed proposeTimeoutMs/],
  [`--validators ${SEVENTEEN} --seed ${SEVENTEEN}`, 'PARAM_RANGE', /289 combinations.* 256/],
  ['--advise --latency 1,2', 'USAGE', /not a list/],
  ['--wanted 5000', 'USAGE', /only be used with --advise/],
] as const)
  test(`${line.slice(0, 30)} is refused before any work`, async () => {
    const ran = await run(line, join(dir, 'none'));
    assert.equal(ran.code, code);
    assert.match(ran.message, says);
    assert.ok(!existsSync(join(dir, 'none')));
  });

const QUICK = { validators: 4, heights: 3, blocks: 300 };
const column = ({ tables }: Result, name: string, table = 0): readonly Value[] =>
  rowsOf(present(tables[table], 'a table')).map((row) => row[name] ?? null);
const rises = (values: readonly Value[]): boolean =>
  values.every((value, i) => Number(value) > Number(values[i - 1] ?? 0));

test('figures 5 and 6: forks rise for proof of work alone, the time for both', () => {
  const options = { ...QUICK, latenciesMs: [4000, 250, 1000] };
  const [forks, time] = [forksFigure(options), confirmationFigure(options)];
  assert.ok(rises(column(forks, 'forks')));
  assert.deepEqual(column(forks, 'busbarForks'), [0, 0, 0]);
  assert.ok(rises(column(time, 'confirmedMeanS')) && rises(column(time, 'busbarFinalP50S')));
  assert.throws(() => forksFigure({ miners: 100, nodes: 50 }), { code: 'PARAM_RANGE' });
});

test('figure 7: both loops end where they satisfy', () => {
  const figure = sizingFigure(QUICK);
  for (const table of [0, 1]) {
    const steps = column(figure, 'satisfies', table);
    assert.deepEqual([steps[0], steps.at(-1)], ['no', 'yes']);
  }
});

test('it says where a node has more to send in a day than its uplink carries', async () => {
  const says = async (load: number) =>
    /than its uplink carries/.test(
      (await told(`--validators 7 --latency 100 --bandwidth 0.256 --load ${load}`)).notes.join(),
    );
  assert.deepEqual([await says(1), await says(10)], [false, true]);
});

test('the gain of an experiment is set against the running cost', async () => {
  const file = 'examples/experiments/payback.toml';
  const market = await runCommand([sim], ['sim', 'market', file, '--out', dir, '--json']);
  const { saved } = JSON.parse(market.out).tables.runs[0];
  const { out } = await run(`--node-price 8 --traffic-price 0.01 --experiment ${file} --json`);
  const { balance, costs, time } = JSON.parse(out).tables;
  const [{ gain, cost, net, homes, breakEvenHomes }] = balance;
  assert.ok(saved > 0 && Math.abs(gain - 30 * saved) < 1e-3, `${gain} for ${saved} a day`);
  assert.equal(cost, costs[0].total);
  assert.ok(Math.abs(net - (gain - cost)) < 1e-3);
  assert.equal(breakEvenHomes, Math.ceil(cost / (gain / homes)));
  assert.ok(time[0].finalTxPerSecond < 0.1, 'ten homes send a reading each quarter of an hour');

  const foreseeing = join(dir, 'foresight.toml');
  writeFileSync(foreseeing, '[[run]]\nmarket = "call"\n');
  assert.match(
    (await run(`--node-price 8 --experiment ${foreseeing}`)).message,
    /know their future/,
  );
  assert.match((await run(`--experiment ${file}`)).message, /needs a cost/);
});
