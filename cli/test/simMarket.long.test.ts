// `busbar sim market`: every market over the same data in one process, from one file.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { TRADING_MECHANISMS } from '../../core/src/markets.js';
import * as sim from '../src/commands/sim.js';
import { generateProfiles } from '../../lab/src/demo/generate.js';
import { cutProfiles, resample } from '../../lab/src/demo/profiles.js';
import { outcomeOf } from '../../lab/src/experiments/outcome.js';
import { trade } from '../../lab/src/experiments/trade.js';
import { periodMsOf } from '../../lab/src/network/genesis.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-experiment-'));
test.after(() => rmSync(dir, { recursive: true, force: true }));

async function run(text: string | Uint8Array, out = 'out') {
  const file = join(dir, 'experiment.toml');
  writeFileSync(file, text);
  return runCommand([sim], ['sim', 'market', file, '--json', '--out', join(dir, out)]);
}
const written = (name: string, out = 'out'): string => readFileSync(join(dir, out, name), 'utf8');

/** Two days: from 10:00 to 12:00 a roof has 2 kW over, and a flat needs 1 kW all day. */
const rows = Array.from({ length: 48 }, (_, hour) => {
  const at = new Date(Date.UTC(2026, 5, 1, hour)).toISOString().slice(0, 16);
  const pv = [10, 11].includes(hour % 24) ? 2 : 0;
  return `${at},=roof<b>,0,${pv}\n${at},flat,1,0`;
});
writeFileSync(join(dir, 'homes.csv'), `ts,household,load_kwh,pv_kwh\n${rows.join('\n')}\n`);
writeFileSync(
  join(dir, 'fixed.mjs'),
  `export default ({ guess: { likely } }) =>
    ({ side: likely > 0 ? 'sell' : 'buy', energyWh: Math.abs(likely), price: 0.2 });`,
);
const OWN = '[data]\npath = "homes.csv"\n';

for (const mechanism of TRADING_MECHANISMS)
  test(`${mechanism}: homes that know their day trade all they can, none pays more`, async () => {
    const periodMs = periodMsOf(mechanism);
    const day = resample(generateProfiles({ seed: 1, homes: 8, days: 1 }), periodMs);
    const perHour = 3_600_000 / periodMs;
    const profiles = cutProfiles(day, { from: 10 * perHour, periods: perHour, periodMs });
    // The default rule of a neighbourhood leaves the last pair out, and in a graph bids miss each
    // other.
    const params = mechanism === 'neighbourhood' ? { rule: 'average', edges: [] } : {};
    const market = { mechanism, params, retail: '0.30', feedIn: '0.08' };
    const { periods, homes, counts } = outcomeOf(
      await trade({ market, profiles, taste: { seed: 1, error: 0 } }),
    );
    assert.deepEqual([counts.refused, counts.lostKinds], [{}, {}]);
    // In an hour a home both takes and feeds in, and bids for the difference.
    const percent = mechanism === 'reputation' ? 90n : 100n;
    for (const { possibleWh, deliveredWh } of periods) {
      assert.ok(deliveredWh > 0n && deliveredWh <= possibleWh);
      assert.ok(100n * deliveredWh >= percent * possibleWh, `${deliveredWh} of ${possibleWh}`);
    }
    for (const { name, bill, gridOnly } of homes) assert.ok(bill <= gridOnly, name);
    assert.ok(homes.some(({ bill, gridOnly }) => bill < gridOnly));
  });

test('own data and an own strategy give the bills worked out by hand, twice the same', async () => {
  const file = `retail = 0.3\n${OWN}days = 2\n[[run]]\nmarket = "uniform"\nstrategy = "fixed.mjs"`;
  const { out, message } = await run(file);
  assert.equal(message, '');
  const { tables, files } = JSON.parse(out);
  // 4 kWh at 0.20: the flat saves 0.10 on each, and the roof gets 0.12 more.
  assert.deepEqual(tables.runs, [
    {
      ...{ run: 'uniform', market: 'uniform', possibleKwh: 4, tradedKwh: 4, deliveredKwh: 4 },
      ...{ price: 0.2, bills: 12.88, saved: 0.88, worseOff: 0, gainPercent: 100, suspended: 0 },
    },
  ]);
  assert.deepEqual(tables.bought, [
    { run: 'uniform', byContractKwh: 4, sharedKwh: 0, gridKwh: 44 },
  ]);
  assert.match(JSON.parse(out).notes.join(), /uniform: Foresight: .* exactly/);
  assert.match(written('homes.csv'), /uniform,'=roof<b>,4,0,-1.12,0.48,0\r\n/);
  assert.match(written('homes.csv'), /uniform,flat,0,4,14,0.4,0\r\n/);
  assert.match(written('saved.svg'), /=roof&lt;b&gt;/);
  // As an editor of Windows saves it.
  await run(Buffer.from(`\ufeff${file.replaceAll('\n', '\r\n')}`, 'utf16le'), 'again');
  for (const name of files) assert.equal(written(name, 'again'), written(name), name);
});

test('what is wrong with an experiment is named before anything runs', async () => {
  const call = '[[run]]\nmarket = "call"\n';
  const cases: readonly (readonly [text: string, code: string, says: RegExp])[] = [
    ['', 'FILE_FORMAT', /run: expected a \[\[run\]\] with a market/],
    ['[[run]]\nmarket = "flea"', 'FILE_FORMAT', /run number 1 market: .*"call"/],
    [`sed = 1\n${call}`, 'FILE_FORMAT', /"sed"/],
    [`retail = "0,30"\n${call}`, 'FILE_FORMAT', /retail: expected a price/],
    [`retail = "0.01"\n${call}`, 'FILE_FORMAT', /run call: .*(retail|feedIn)/],
    [`${call}${call}`, 'FILE_FORMAT', /is used twice/],
    [`${call}params = { colour = 1 }`, 'FILE_FORMAT', /run call: .*colour/],
    [`${call}batteries = 21`, 'FILE_FORMAT', /run call: batteries: at most one/],
    [`${call}strategy = "none.mjs"`, 'NOT_FOUND', /none.mjs: file not found/],
    [`${call}strategy = "fixed.mjs"\nfollowers = ["H99"]`, 'FILE_FORMAT', /no home H99/],
    [`[data]\nunit = "kW"\n${call}`, 'FILE_FORMAT', /data: .*but no path/],
    [`${OWN}unit = "J"\n${call}`, 'FILE_FORMAT', /data unit: expected one of/],
    [`${OWN}days = 3\n${call}`, 'NOT_FOUND', /there is no day 3/],
    [`[data]\nhomes = 1000\ndays = 11\n${call}`, 'TOO_LARGE', /fewer homes or days/],
  ];
  for (const [text, code, says] of cases) {
    const ran = await run(text, 'refused');
    assert.equal(ran.code, code, text);
    assert.match(ran.message, says);
  }
  assert.equal(existsSync(join(dir, 'refused', 'index.html')), false);
});

test('results never take the place of the data, and may take that of earlier ones', async () => {
  const [file, data] = [`${OWN}[[run]]\nmarket = "metered"`, written('homes.csv', '.')];
  const { code, message } = await run(file, '.');
  assert.deepEqual([code, written('homes.csv', '.')], ['USAGE', data]);
  assert.match(message, /holds homes.csv/);
  for (const _ of [1, 2]) assert.equal((await run(file, 'twice')).message, '');
});

test('a plot is XML whatever a run is called, and has that name', async () => {
  const runs = ['zr0-c1', 'a\\u0001\\uffff'].map(
    (one) => `[[run]]\nmarket="metered"\nname="${one}"`,
  );
  await run(OWN + runs.join('\n'), 'names');
  for (const name of [/>zr0-c1 /, />a\?\? /]) assert.match(written('saved.svg', 'names'), name);
});

test('a strategy that fails ends the run: the built-in one does not stand in for it', async () => {
  writeFileSync(join(dir, 'broken.mjs'), 'export default () => { throw new Error("no idea"); };');
  const { code, message } = await run(`${OWN}[[run]]\nmarket = "call"\nstrategy = "broken.mjs"`);
  assert.equal(code, 'FILE_FORMAT');
  assert.match(message, /run call: its strategy failed at .*: no idea/);
});

test('the example gives the table of the guide', async () => {
  const file = resolve('examples', 'experiments', 'shading.toml');
  const { out } = await runCommand([sim], ['sim', 'market', file, '--out', join(dir, 'example')]);
  const table = out.slice(out.indexOf('Runs'), out.indexOf('\n\n', out.indexOf('Runs')));
  assert.ok(readFileSync('docs/research/experiments.md', 'utf8').includes(table), table);
});

test('a strategy that reckons in cents trades nothing, and is told why', async () => {
  const cents = `export default ({ guess: { likely } }) =>
    ({ side: likely > 0 ? 'sell' : 'buy', energyWh: Math.abs(likely), price: 20 });`;
  writeFileSync(join(dir, 'cents.mjs'), cents);
  const { out } = await run(`${OWN}[[run]]\nmarket = "uniform"\nstrategy = "cents.mjs"`);
  assert.match(JSON.parse(out).notes.at(-1), /nothing was traded.*currency per kWh/);
});
