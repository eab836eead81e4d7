// Every example of `busbar demo` in its help and in the manual shows what it is given for. Each
// runs with one validator, and most run only the hours and homes that `part` selects.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import * as demo from '../../cli/src/commands/demo.js';
import { runCommand } from '../../cli/test/run.js';
import { generateProfiles } from '../../lab/src/demo/generate.js';
import { findTradingExample } from '../../lab/src/demo/headline.js';
import { PROFILE_MS } from '../../lab/src/demo/profiles.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { readPages } from '../../tools/test/manual/markdown.js';
import { joinLines, runDemoCommand } from '../support/demo.js';
import { createTempFolder } from '../support/tempFolder.js';

interface Example {
  readonly part?: string;
  readonly prepare?: (cwd: string) => void;
  /** Gets the printed result on one line. */
  readonly check: (result: string) => unknown;
}

const findNumbers = (text: string, pattern: RegExp): number[] =>
  (pattern.exec(text) ?? assert.fail(`${pattern} is not in: ${text}`)).slice(1).map(Number);

function assertPositive(text: string, pattern: RegExp): void {
  assert.ok(
    findNumbers(text, pattern).every((value) => value > 0),
    text,
  );
}

const assertContracts = (result: string): void =>
  assertPositive(result, /([\d.]+) kWh by contract/);

/** The costs add up to the headline, to the cent, and the energies to their sum. */
function assertAddsUp(result: string): void {
  const [saving = 0] = findNumbers(result, /([\d.]+) EUR better off than with the grid alone/);
  const parts = [...result.matchAll(/(worth )?(-?[\d.]+) EUR instead of (-?[\d.]+) EUR/g)].map(
    ([, isValue, now, alone]) => (isValue ? -1 : 1) * (Number(alone) - Number(now)),
  );
  assert.ok(Math.abs(parts.reduce((sum, part) => sum + part) - saving) < 0.001, result);
  const energies =
    /([\d.]+) kWh imported: ([\d.]+) kWh by contract, ([\d.]+) kWh shared and ([\d.]+) kWh/;
  const [imported = 0, ...sources] = findNumbers(result, energies);
  const unused = Number(/less ([\d.]+) kWh bought/.exec(result)?.[1] ?? 0);
  assert.equal(
    sources.reduce((sum, kWh) => sum + kWh, -unused).toFixed(3),
    imported.toFixed(3),
    result,
  );
}

async function assertCaught(result: string): Promise<void> {
  const [caught = 0] = findNumbers(result, /(\d+) homes caught the centre cheating/);
  const [signed, confirmed = 0] = findNumbers(result, /by (\d+) of 8 homes .*; (\d) of 8 periods/);
  assert.ok(caught > 1 && signed === 8 - caught && confirmed < 8, result);
  assert.match(result, /Checks the homes' checks FAILED/);
  const args = /busbar (verify \S+ --dir \S+)/.exec(result)?.[1]?.split(' ') ?? [];
  const verify = promisify(execFile)(process.execPath, [PROGRAM, ...args]);
  await assert.rejects(verify, { stderr: /CHECK_FAILED/ });
}

function writeSummer(cwd: string): void {
  const { homes, startMs } = generateProfiles({ seed: 1, homes: 4, days: 8 });
  const rows = homes.flatMap(({ name, loadWh, pvWh }) =>
    loadWh.map((wh, i) => {
      // The generated day begins at 06:00, and a file's at midnight.
      const time = new Date(startMs + (i - 24) * PROFILE_MS).toISOString();
      return `${time},${name},${Number(wh) / 1000},${Number(pvWh[i]) / 1000}`;
    }),
  );
  mkdirSync(join(cwd, 'profiles'));
  writeFileSync(
    join(cwd, 'profiles/summer.csv'),
    `ts,household,load_kwh,pv_kwh\n${rows.join('\n')}`,
  );
}

const START = JSON.parse(readFileSync('package.json', 'utf8')).scripts.start.split(' demo ')[1];
const findOptions = (command: string): string => command.replace(/^busbar demo ?/, '');

const EXAMPLES: Record<string, Example> = {
  '': {
    part: '--from 25 --periods 1',
    check(result) {
      assertContracts(result);
      assert.doesNotMatch(result, /Contracts none/);
      assertAddsUp(result);
      assert.match(result, /Gain 100\.0 %.* by 20 of 20 homes .*; 1 of 1 period confirmed/);
    },
  },
  [START]: {
    part: '--from 81 --periods 6 --homes 6',
    check(result) {
      assertPositive(result, /Fuel ([\d.]+) EUR .* Bidding ([\d.]+) EUR better off/);
      assertAddsUp(result);
    },
  },
  '--cheat --from 25 --periods 8': { part: '--homes 8', check: assertCaught },
  '--market metered': {
    part: '--from 25 --periods 1 --homes 4',
    check: (result) => assertPositive(result, /0 kWh by contract, ([\d.]+) kWh shared/),
  },
  '--market reputation --feeder thin --from 7 --periods 1 --forecast-error 0': {
    part: '--homes 10',
    check(result) {
      assertPositive(
        result,
        /lines blocked ([\d.]+) kWh; ([\d.]+) kWh curtailed; fees of ([\d.]+)/,
      );
      assert.match(result, /Meters agree with the feeder's meter in 1 of 1/);
    },
  },
  '--data profiles/ --season summer --day 7 --json': {
    part: '--from 25 --periods 1',
    prepare: writeSummer,
    check(result) {
      const { homes, periods, costs } = JSON.parse(result);
      assert.deepEqual([homes.length, periods[0].start.slice(0, 10)], [4, '2026-06-27']);
      assert.ok(Number(costs.saving) > 0, result);
    },
  },
  [findOptions(findTradingExample('uniform'))]: {
    part: '--homes 4 --periods 1',
    check: assertContracts,
  },
  [findOptions(findTradingExample('continuous'))]: {
    part: '--homes 4 --periods 1',
    check: assertContracts,
  },
};

const RUN_ELSEWHERE: readonly (readonly [options: RegExp, file: string])[] = [
  [/^--paper 00[0-4]$/, 'paperDemos.long'],
  [/^--market sharing( --dir month)?$/, 'sharingDemo.long'],
  [/^--regions 2( --from 21 --periods 8)?$/, 'regionsDemo.long'],
  [/^--dir my-net --rate 360$/, 'pages.long'],
];
/** A command with a placeholder, or with a single word, explains an option and is no example. */
const PLACEHOLDER = /\b[A-Z]{3,}\b|^\S+$/;

test('every documented example is tested', () => {
  const help = execFileSync(process.execPath, [PROGRAM, 'demo', '--help'], { encoding: 'utf8' });
  const pages = readPages().filter(({ path }) => !/^CHANGELOG|^docs\/decisions/.test(path));
  const commands = [help, ...pages.map(({ text }) => text)].flatMap(
    (text) => text.match(/busbar demo( --[^`"#\n]*)?/g) ?? [],
  );
  const examples = new Set(commands.map((command) => findOptions(command.trim())));
  assert.ok(examples.size > 10);
  const isTested = (options: string): boolean =>
    options in EXAMPLES ||
    PLACEHOLDER.test(options) ||
    RUN_ELSEWHERE.some(
      ([known, file]) => known.test(options) && existsSync(`test/e2e/${file}.test.ts`),
    );
  assert.deepEqual(
    [...examples].filter((options) => !isTested(options)),
    [],
  );
});

for (const [options, { part = '', prepare, check }] of Object.entries(EXAMPLES))
  test(`busbar demo ${options}`, async (t) => {
    const [before, cwd] = [process.cwd(), createTempFolder('example')];
    prepare?.(cwd);
    process.chdir(cwd);
    t.after(() => process.chdir(before));
    const line = `demo ${options} ${part} --validators 1 --one-process --no-open`;
    const { code, message, out } = await runCommand([demo], line.split(/ +/));
    assert.equal(code, undefined, `${message}\n${out}`);
    await check(joinLines(out));
  });

// A busy machine may lose bids at a fixed rate, so this asserts only what holds at any speed.
test('a demo with --rate runs on the real clock', async () => {
  const args = '--json --rate 900 --from 45 --periods 1 --homes 4 --validators 1'.split(' ');
  const { stdout, stderr } = await runDemoCommand(args).catch((failure) => failure);
  assert.match(stderr, /busbar invite NAME/);
  const { rate, checks } = JSON.parse(stdout);
  assert.equal(rate, 900);
  const held = checks.filter(({ name }: { name: string }) =>
    /state root|money is conserved/.test(name),
  );
  assert.deepEqual(
    held.map(({ ok }: { ok: boolean }) => ok),
    [true, true],
  );
});
