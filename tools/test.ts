// The test runner behind `npm test`, `test:gate` and `test:long`. It runs the checks first, and
// stops if one fails. Its last line is 'N passed, N failed, N skipped'; running no test is a
// failure.
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { ProtocolError } from '../core/src/errors.js';
import { describeSelection, listChangedFiles, selectAffected } from './testChanges.js';
import { formatSecondsSince, runTestFiles, SILENCE_MS } from './testFiles.js';
import { type Job, listJobs, type Suite, selectPart } from './testJobs.js';
import { type Outcome, summariseFailures, sumOutcomes } from './testOutcome.js';
import { prepareForProcesses } from './testProcess.js';
import { readMachine, rejectUnexpectedSkips, summariseSkips } from './testSkips.js';
import { toCompiled } from './testSources.js';

const USAGE = `Usage: npm test -- [options] [STAGE ...] [PATH ...]
  (no option)   run the short suite, with the stages tidy, lint, docs, unit and e2e
  --gate        run what the gate adds to it, with the stages sim, unit and e2e
  --long        run all that is not in the short suite, with the same stages
  --all         run the short and the long suite
  --part K/N    run only the Kth of N parts
  --changed     add the long tests that depend on files with uncommitted changes
  --since REF   like --changed, for all changes since this branch left the commit REF
  --keep-going  continue after a check has failed
  --serial      run one file at a time
  --list        print the jobs instead of running them
A PATH, such as state/test, selects files.`;

/** Many tests wait for timers or sockets, so a third file keeps two cores busy. */
const AT_ONCE = 3;
const CHECKS = ['tidy', 'lint', 'docs'];

const FLAG = { type: 'boolean', default: false } as const;
const OPTIONS = {
  gate: FLAG,
  long: FLAG,
  all: FLAG,
  part: { type: 'string', default: '1/1' },
  changed: FLAG,
  since: { type: 'string' },
  'keep-going': FLAG,
  serial: FLAG,
  list: FLAG,
  help: FLAG,
} as const;

function readArguments() {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const paths = positionals.filter((word) => word.includes('/'));
  return { paths, stages: positionals.filter((word) => !paths.includes(word)), ...values };
}
type Arguments = ReturnType<typeof readArguments>;

function chooseSuites({ all, long, gate }: Arguments): readonly Suite[] {
  if (all) return ['short', 'gate', 'long'];
  if (long) return ['gate', 'long'];
  return gate ? ['gate', 'sample'] : ['short'];
}

/** Returns the names of the files among `jobs` that the changes affect, and prints them. */
function listAffected(jobs: readonly Job[], since: string): readonly string[] {
  const paths = jobs.flatMap(({ name, file, patterns }) => (file && !patterns ? name : []));
  const selection = selectAffected('.', paths, listChangedFiles('.', since));
  for (const line of describeSelection(selection)) console.log(`== ${line}`);
  return [...selection.added.keys()];
}

function chooseJobs(all: readonly Job[], given: Arguments): readonly Job[] {
  const { paths, stages, since = given.changed ? 'HEAD' : undefined } = given;
  const [part = 0, parts = 0] = /^(\d+)\/(\d\d?)$/.exec(given.part)?.slice(1).map(Number) ?? [];
  if (part < 1 || part > parts)
    throw new ProtocolError('CONFIG', `--part takes a value such as 2/3, not "${given.part}".`);
  const isInSuites = ({ suite }: Job): boolean => chooseSuites(given).includes(suite);
  const others = all.filter((job) => !isInSuites(job));
  const affected = since === undefined ? [] : listAffected(others, since);
  const jobs = all.filter((job) => isInSuites(job) || affected.includes(job.name));
  const known = jobs.map(({ stage }) => stage);
  const unknown = stages.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new ProtocolError('CONFIG', `The chosen suite has no stage "${unknown}".\n${USAGE}`);
  const isInStages = ({ stage }: Job): boolean => stages.length === 0 || stages.includes(stage);
  const isInPaths = ({ file, stage }: Job): boolean =>
    paths.length === 0 ||
    (file ? paths.some((start) => file.startsWith(toCompiled(start))) : stages.includes(stage));
  return selectPart(jobs.filter(isInStages).filter(isInPaths), part, parts);
}

/** Runs the jobs in one pool, so that a core is never idle between their stages. */
async function runJobs(jobs: readonly Job[], { serial }: Arguments): Promise<Outcome> {
  const title = [...new Set(jobs.map(({ stage }) => stage))].join(', ');
  console.log(`\n== ${title}`);
  const startMs = performance.now();
  const atOnce = serial ? 1 : AT_ONCE;
  const outcome = await runTestFiles(jobs, { atOnce, silenceMs: SILENCE_MS, print: console.log });
  console.log(`== ${title}: ${formatSecondsSince(startMs)}`);
  if (process.env.CI !== 'true') return outcome;
  return sumOutcomes([outcome, rejectUnexpectedSkips(outcome.skips, readMachine())]);
}

async function runChecksFirst(jobs: readonly Job[], given: Arguments): Promise<Outcome[]> {
  const checks = jobs.filter(({ stage }) => CHECKS.includes(stage));
  const tests = jobs.filter((job) => !checks.includes(job));
  const outcomes = checks.length > 0 ? [await runJobs(checks, given)] : [];
  if (tests.length === 0) return outcomes;
  if (sumOutcomes(outcomes).failed === 0 || given['keep-going'])
    return [...outcomes, await runJobs(tests, given)];
  console.log('== the tests are not run without --keep-going');
  return outcomes;
}

/** `npm test` leaves out the native module and the licences, which only long tests need. */
const buildPackage = (): boolean =>
  spawnSync(process.execPath, ['tools/build.js'], { stdio: 'inherit' }).status === 0;

async function main(): Promise<number> {
  const given = readArguments();
  if (given.help) {
    console.log(USAGE);
    return 0;
  }
  const jobs = chooseJobs(listJobs(), given);
  if (given.list) {
    for (const { stage, name } of jobs) console.log(`${stage}: ${name}`);
    return 0;
  }
  if (jobs.some(({ suite }) => suite !== 'short') && !buildPackage()) return 1;
  prepareForProcesses();
  const outcomes = await runChecksFirst(jobs, given);
  const { passed, failed, skips, failures } = sumOutcomes(outcomes);
  if (passed + failed === 0) console.log('== failed: no test ran');
  for (const line of summariseSkips(skips)) console.log(line);
  for (const report of summariseFailures(failures)) console.log(`\n${report}`);
  console.log(`${passed} passed, ${failed} failed, ${skips.length} skipped`);
  return failed === 0 && passed > 0 ? 0 : 1;
}

try {
  process.exitCode = await main();
} catch (error) {
  const isUsage = (error as NodeJS.ErrnoException).code?.startsWith('ERR_PARSE_ARGS');
  if (!(error instanceof ProtocolError) && !isUsage) throw error;
  console.error(`${(error as Error).message}${isUsage ? `\n${USAGE}` : ''}`);
  process.exitCode = 2;
}
