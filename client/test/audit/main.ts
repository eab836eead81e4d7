// Runs seeds of the randomised test of the households' audit. docs/developers/testing.md has the
// options.
import { parseArgs } from 'node:util';
import { LIES, type LieName } from './lies.js';
import { auditSeed, Tally } from './replay.js';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '1' },
    countersigns: { type: 'boolean', default: false },
    lies: { type: 'boolean', default: false },
  },
});
const [seeds, from] = [Number(values.seeds), Number(values.from)];
if (!Number.isSafeInteger(seeds + from)) {
  console.error('--seeds and --from take whole numbers.');
  process.exit(2);
}

const names = Object.keys(LIES) as LieName[];
const tally = new Tally();
const failed: number[] = [];
for (let seed = from; seed < from + seeds; seed++) {
  const name = values.lies ? names[seed % names.length] : undefined;
  const { falseAlarms, lie } = await auditSeed(seed, tally, {
    lie: name,
    countersigns: values.countersigns,
  }).catch((error) => ({
    falseAlarms: [String(error.stack)],
    lie: undefined,
  }));
  if (lie !== undefined) tally.count(`lie about ${name}: ${lie}`);
  if (lie !== undefined && lie !== 'alarm') console.log(`seed ${seed}: ${name}: ${lie}`);
  if (falseAlarms.length > 0) {
    failed.push(seed);
    console.log(`FAILED seed ${seed}: ${falseAlarms.length} false alarms`);
    for (const alarm of falseAlarms.slice(0, 3)) console.log(`  ${alarm}`);
  }
  if ((seed - from + 1) % 25 === 0) console.log(`${seed - from + 1} of ${seeds} seeds`);
}
for (const [name, count] of [...tally].sort()) console.log(`${String(count).padStart(8)}  ${name}`);
console.log(`${seeds - failed.length} of ${seeds} seeds without a false alarm`);
if (failed.length > 0) console.log(`Repeat one with --from SEED --seeds 1: ${failed.join(', ')}`);
process.exitCode = failed.length > 0 ? 1 : 0;
