// The work of one home-period, as `npm run bench -- period` counts it. The counts are the same on
// every machine. Lower a ceiling when a change saves work; raise one only for a stated reason.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { NEWEST_VERSION } from '../../core/src/rules.js';

const BENCHMARK = fileURLToPath(new URL('../bench/period.js', import.meta.url));
/** Few blocks, whose own leaves and hashes would hide those of the homes. */
const SMALL_RUN = '--homes 100 --warmup 3 --periods 1 --max-idle-ms 3600000 --counts --json';
/** With this option the markets have their default parameters. */
const RULES = ['--rules', `${NEWEST_VERSION}`];

// In `call`, a home whose trades differ from its meter also gets a `sharedTotal` line.
// Each line takes one hash for its salt.
const CEILINGS = [
  { market: 'call', layout: 'tree', leaves: 16.5, lines: 14.2, hashes: 204 },
  { market: 'metered', layout: 'tree', leaves: 7.5, lines: 6.5, hashes: 86 },
  { market: 'call', layout: 'sheets', leaves: 0.6, lines: 14.2, hashes: 114 },
  { market: 'metered', layout: 'sheets', leaves: 0.3, lines: 6.5, hashes: 50 },
];

const runBenchmark = (...args: string[]) =>
  promisify(execFile)(process.execPath, [BENCHMARK, ...args]);

for (const { market, layout, ...ceilings } of CEILINGS)
  test(`a home-period of ${market} in the ${layout} layout stays within its counts`, async () => {
    const { stdout } = await runBenchmark(
      '--market',
      market,
      '--layout',
      layout,
      ...SMALL_RUN.split(' '),
      ...RULES,
    );
    const figures = JSON.parse(stdout);
    for (const [name, ceiling] of Object.entries(ceilings)) {
      assert.ok(figures[name] <= ceiling, `${name}: ${figures[name]} exceeds ${ceiling}`);
    }
  });

test('the benchmark names the markets that it can drive', async () => {
  const refusal = { code: 2, stderr: /--market: expected one of call, .*metered, not "sharing"/ };
  await assert.rejects(runBenchmark('--market', 'sharing'), refusal);
});
