// Runs seeds of the randomised test of the households' audit. docs/developers/testing.md has the
// options.
import { parseArgs } from 'node:util';
import { Tally } from './household.js';
import { auditSeed } from './replay.js';
import { robSeed } from './robbery.js';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '1' },
    blocks: { type: 'string' },
    countersigns: { type: 'boolean', default: false },
    lies: { type: 'boolean', default: false },
    only: { type: 'string' },
  },
});
const [seeds, from] = [Number(values.seeds), Number(values.from)];
const length = values.blocks === undefined ? undefined : Number(values.blocks);
if (!Number.isSafeInteger(seeds + from + (length ?? 0))) {
  console.error('--seeds, --from and --blocks take whole numbers.');
  process.exit(2);
}

const [tally, tried] = [new Tally(), new Tally()];
const families = ['entry', 'field', 'field', 'command', 'forgery'] as const;
const runSeed = (seed: number): Promise<string[]> =>
  values.lies
    ? robSeed(seed, tally, { tried, families, only: values.only })
    : auditSeed(seed, tally, { countersigns: values.countersigns, length });
const failed: number[] = [];
for (let seed = from; seed < from + seeds; seed++) {
  const failures = await runSeed(seed).catch((error) => [String(error.stack)]);
  if (failures.length > 0) {
    failed.push(seed);
    console.log(`FAILED seed ${seed}: ${failures.length} false alarms or missed thefts`);
    for (const failure of failures.slice(0, 3)) console.log(`  ${failure}`);
  }
  if ((seed - from + 1) % 25 === 0) console.log(`${seed - from + 1} of ${seeds} seeds`);
}
for (const [name, count] of [...tally].sort()) console.log(`${String(count).padStart(8)}  ${name}`);
if (values.lies) console.log(`${tried.size} different thefts`);
console.log(`${seeds - failed.length} of ${seeds} seeds passed`);
if (failed.length > 0) console.log(`Repeat one with --from SEED --seeds 1: ${failed.join(', ')}`);
process.exitCode = failed.length > 0 ? 1 : 0;
