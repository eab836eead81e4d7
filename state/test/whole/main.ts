// Runs seeds of the randomised test of the whole state machine (docs/developers/testing.md).
import { parseArgs } from 'node:util';
import { isVersion } from '../../../core/src/rules.js';
import { Coverage } from './coverage.js';
import { describeFailure } from './report.js';
import { runSeed, type ScenarioOptions } from './scenario.js';
import { printHistory, shrink } from './shrink.js';

/** From this many seeds on, a run also fails if something was never exercised. */
const SEEDS_FOR_COVERAGE = 300;
const PROGRESS_EVERY = 25;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    version: { type: 'string' },
    large: { type: 'boolean', default: false },
    sheets: { type: 'boolean' },
    ties: { type: 'boolean' },
    countersigns: { type: 'boolean' },
    departures: { type: 'boolean' },
    first: { type: 'boolean', default: false },
    counts: { type: 'boolean', default: false },
  },
});

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

const readNumber = (name: string, text: string): number =>
  /^\d{1,9}$/.test(text)
    ? Number(text)
    : refuse(`--${name} takes a whole number of up to 9 digits, not "${text}".`);

function readOptions(): ScenarioOptions {
  const { large: isLarge, sheets: hasTwin, ties: hasTies, countersigns } = values;
  const common = { isLarge, hasTwin, hasTies, countersigns, hasDepartures: values.departures };
  if (values.version === undefined) return common;
  const version = readNumber('version', values.version);
  return isVersion(version)
    ? { ...common, version }
    : refuse(`This build has no rules version ${version}.`);
}

const options = readOptions();
const isSingle = values.seed !== undefined;
const from = readNumber(isSingle ? 'seed' : 'from', values.seed ?? values.from);
const count = isSingle ? 1 : readNumber('seeds', values.seeds);
const coverage = new Coverage();
let [done, failed] = [0, 0];

function printProgress(): void {
  const { user, system } = process.cpuUsage();
  const blocks = Math.round((coverage.counts.get('blocks') ?? 0) / done);
  const seconds = ((user + system) / 1e6 / done).toFixed(2);
  console.log(
    `${done} of ${count} seeds from ${from}, ${failed} failed; ` +
      (values.sheets ? `${coverage.counts.get('history on sheets') ?? 0} ended on sheets; ` : '') +
      `${blocks} blocks and ${seconds} s of CPU a seed`,
  );
}

while (done < count && !(values.first && failed > 0)) {
  const seed = from + done++;
  const outcome = runSeed(seed, options);
  coverage.add(outcome.coverage);
  if (outcome.failure !== undefined) {
    failed++;
    console.log(describeFailure(seed, options, outcome));
    if (isSingle) {
      const { history, failure } = shrink(outcome);
      console.log(`Shrunk history:\n${printHistory(history)}\n${failure?.error}`);
    }
  }
  if (done % PROGRESS_EVERY === 0 && done < count) printProgress();
}
printProgress();
for (const [name, times] of coverage.counts)
  if (name.startsWith('ended early')) console.log(`${times} ${name}`);
if (values.counts)
  for (const [name, times] of [...coverage.counts].sort()) console.log(`${name}: ${times}`);
const missing = isSingle ? [] : coverage.listMissing();
if (missing.length > 0) console.log(`Never exercised: ${missing.join(', ')}`);
const isIncomplete =
  missing.length > 0 && done >= SEEDS_FOR_COVERAGE && options.version === undefined;
process.exitCode = failed > 0 || isIncomplete ? 1 : 0;
