// The randomised test of the whole state machine, with as many seeds as CI has time for. main.ts
// runs any others.
// The gate runs: /history of seed/
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { SECOND_SEED } from '../../../test/seed.js';
import { Coverage } from './coverage.js';
import { ensure } from './history.js';
import { describeFailure } from './report.js';
import { drawHistory, replay, runSeed, type ScenarioOptions } from './scenario.js';
import { shrink } from './shrink.js';

const SEEDS = 40;
/**
 * These reach the rare cases that the first seeds miss. A change of the rules changes what each
 * seed draws; the test then searches further seeds, and prints those that belong in this list.
 */
const RARE_SEEDS = [42, 49, 50, 67, 91, 126, 152, 181, 191, 261];
const MAX_SEEDS = 500;
/** Departures double the time of a seed. */
const DEPARTURE_SEEDS = [9, 10, 14, 17, 21];
/** With this number of blocks, the seed has a buyer who confirms a delivered contract. */
const LENGTHS = new Map([[181, 300]]);
const PROGRESS_EVERY = 10;

function assertPasses(seed: number, options: ScenarioOptions = {}): Coverage {
  const outcome = runSeed(seed, options);
  if (outcome.failure !== undefined) assert.fail(describeFailure(seed, options, outcome));
  return outcome.coverage;
}

test('random histories pass every check, and exercise every kind, step and parameter', (t) => {
  const coverage = new Coverage();
  const all = Array.from({ length: MAX_SEEDS }, (_, i) => i + 1);
  let done = 0;
  for (const seed of new Set([...all.slice(0, SEEDS), ...RARE_SEEDS, ...all])) {
    const missing = coverage.listMissing();
    if (done >= SEEDS && missing.length === 0) break;
    const options = { hasDepartures: DEPARTURE_SEEDS.includes(seed), length: LENGTHS.get(seed) };
    coverage.add(assertPasses(seed, options));
    const reached = missing.filter((name) => coverage.counts.has(name));
    if (seed > SEEDS && reached.length > 0) t.diagnostic(`seed ${seed}: ${reached.join(', ')}`);
    // The test runner ends a file that prints nothing for long.
    if (++done % PROGRESS_EVERY === 0) console.log(`random histories: ${done} seeds have passed`);
  }
  t.diagnostic(`${done} seeds, ${coverage.counts.get('blocks')} blocks`);
  assert.deepEqual(coverage.listMissing(), [], 'Extend the generators in state/test/whole.');
});

test(`the random history of seed ${SECOND_SEED} passes every check`, () => {
  assertPasses(SECOND_SEED);
});

test('a history with more than 512 homes passes every check in both layouts', () => {
  assertPasses(4, { isLarge: true, hasTwin: true, version: NEWEST_VERSION });
});

test('a failing history shrinks to the transaction that causes the failure', () => {
  const { genesis, blocks } = drawHistory(1, { injectsBugs: false });
  const start = blocks.slice(0, 40);
  const culprit = start.flatMap(({ candidates }) => candidates).at(-1);
  assert.ok(culprit);
  const { bytes } = culprit;
  // The proposer reads the bytes of every candidate, so this one throws wherever it stands.
  Object.defineProperty(culprit, 'bytes', {
    get: () => ensure(false, 'planted', () => `${bytes.length} bytes`),
  });
  const { history, failure } = shrink(replay({ genesis, blocks: start }));
  assert.match(String(failure?.error), /planted/);
  assert.deepEqual(
    history.blocks.map(({ candidates }) => candidates.map(({ id }) => id)),
    [[culprit.id]],
  );
});
