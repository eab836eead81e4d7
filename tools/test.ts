// The test runner behind `npm test` and `npm run test:long`. It runs the checks first, and stops if
// one fails. Its last line is 'N passed, N failed, N skipped'; running no test is a failure.
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { ProtocolError } from '../core/src/errors.js';
import { describeSelection, listChangedFiles, selectAffected } from './testChanges.js';
import {
  formatCommand,
  formatSecondsSince,
  runTestFiles,
  SILENCE_MS,
  type TestRun,
} from './testFiles.js';
import { type Outcome, summariseFailures, sumOutcomes } from './testOutcome.js';
import { prepareForProcesses } from './testProcess.js';
import { readFoundSeeds } from './testSeeds.js';
import { readMachine, rejectUnexpectedSkips, summariseSkips } from './testSkips.js';
import { joinStages, listStages, type Stage } from './testStages.js';
import { findTestFiles, readSuites, type Suite, type TestFile, toCompiled } from './testSuites.js';
import { isSlow, recordTimes, updateSlowTests } from './testTimes.js';

const USAGE = `Usage: npm test -- [options] [STAGE ...] [PATH ...]
  (no option)   run the short suite, with the stages tidy, lint, docs, unit and e2e
  --long        run the long suite, with the stages sim, unit and e2e
  --all         run both suites
  --changed     add the long tests that depend on files with uncommitted changes
  --since REF   like --changed, for all changes since this branch left the commit REF
  --keep-going  continue after a check has failed
  --serial      run one file at a time
  --list        print the commands of each stage instead of running them
  --write-slow  run nothing, but rewrite tools/slowTests.txt from the times of earlier runs
The stage "engine" runs only if it is named; it has the unit tests for a second Node.js version.
A PATH, such as state/test, selects files.`;

/** Many tests wait for timers or sockets, so a third file keeps two cores busy. */
const AT_ONCE = 3;

const FLAG = { type: 'boolean', default: false } as const;
const OPTIONS = {
  long: FLAG,
  all: FLAG,
  changed: FLAG,
  since: { type: 'string' },
  'keep-going': FLAG,
  serial: FLAG,
  list: FLAG,
  'write-slow': FLAG,
  help: FLAG,
} as const;

async function runStage(stage: Stage, run: TestRun): Promise<Outcome> {
  const { name, unit = [], e2e = [], tools = [] } = stage;
  console.log(`\n== ${name}`);
  const startMs = performance.now();
  const outcome = await runTestFiles({ unit, e2e, tools }, run);
  console.log(`== ${name}: ${formatSecondsSince(startMs)}`);
  if (process.env.CI !== 'true') return outcome;
  return sumOutcomes([outcome, rejectUnexpectedSkips(outcome.skips, readMachine())]);
}

async function runStages(
  stages: readonly Stage[],
  run: TestRun,
  keepsGoing: boolean,
): Promise<number> {
  const outcomes: Outcome[] = [];
  for (const stage of stages) {
    const outcome = await runStage(stage, run);
    outcomes.push(outcome);
    if (outcome.failed > 0 && !keepsGoing) break;
  }
  const { passed, failed, skips, failures } = sumOutcomes(outcomes);
  const notRun = stages.slice(outcomes.length).map(({ name }) => name);
  if (notRun.length > 0) console.log(`== not run without --keep-going: ${notRun.join(', ')}`);
  for (const line of summariseSkips(skips)) console.log(line);
  for (const report of summariseFailures(failures)) console.log(`\n${report}`);
  console.log(`${passed} passed, ${failed} failed, ${skips.length} skipped`);
  return failed === 0 && passed > 0 ? 0 : 1;
}

/** A file that failed or skipped a test may be slower than it seemed. */
const createRecorder =
  (files: readonly TestFile[]): NonNullable<TestRun['onFile']> =>
  (file, times, { failed, skips }) => {
    const source = files.find(({ path }) => toCompiled(path) === file);
    if (source !== undefined && (failed + skips.length === 0 || isSlow(times)))
      recordTimes('.', source.path, times);
  };

/** With `since`, it adds the files of other suites that the changes affect, and prints them. */
function chooseFiles(suites: readonly Suite[], since: string | undefined): readonly TestFile[] {
  const files = readSuites('.');
  const isInSuites = ({ suite }: TestFile): boolean => suites.includes(suite);
  if (since === undefined) return files.filter(isInSuites);
  const others = files.filter((file) => !isInSuites(file)).map(({ path }) => path);
  const selection = selectAffected('.', others, listChangedFiles('.', since));
  for (const line of describeSelection(selection)) console.log(`== ${line}`);
  return files.filter((file) => isInSuites(file) || selection.added.has(file.path));
}

function printCommands(stages: readonly Stage[]): void {
  for (const { name, unit = [], e2e = [], tools = [] } of stages)
    for (const tool of [...[...unit, ...e2e].map((file) => ({ args: ['--test', file] })), ...tools])
      console.log(`${name}: ${formatCommand(tool)}`);
}

/** `npm test` leaves out the native module and the licences, which only long tests need. */
const buildPackage = (): boolean =>
  spawnSync(process.execPath, ['tools/build.js'], { stdio: 'inherit' }).status === 0;

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  if (values.help || values['write-slow']) {
    console.log(values.help ? USAGE : updateSlowTests('.', findTestFiles('.')));
    return 0;
  }
  const paths = positionals.filter((word) => word.includes('/'));
  const names = positionals.filter((word) => !paths.includes(word));
  const suites: Suite[] = values.all ? ['short', 'long'] : [values.long ? 'long' : 'short'];
  const files = chooseFiles(suites, values.since ?? (values.changed ? 'HEAD' : undefined)).filter(
    ({ path }) =>
      paths.length === 0 || paths.some((start) => toCompiled(path).startsWith(toCompiled(start))),
  );
  const stages = listStages(suites, files, readFoundSeeds('.'));
  const unknown = names.find((name) => !stages.some((stage) => stage.name === name));
  if (unknown !== undefined)
    throw new ProtocolError('CONFIG', `The chosen suite has no stage "${unknown}".\n${USAGE}`);
  const isDefault = ({ name, tools }: Stage): boolean =>
    name !== 'engine' && (paths.length === 0 || tools === undefined);
  const chosen = stages.filter((stage) =>
    names.length === 0 ? isDefault(stage) : names.includes(stage.name),
  );
  if (values.list) {
    printCommands(chosen);
    return 0;
  }
  if (files.some(({ suite }) => suite === 'long') && !buildPackage()) return 1;
  const run: TestRun = {
    atOnce: values.serial ? 1 : AT_ONCE,
    silenceMs: SILENCE_MS,
    print: console.log,
    // Times on a second engine would replace those of the first.
    onFile: createRecorder(names.includes('engine') ? [] : files),
  };
  prepareForProcesses();
  return runStages(joinStages(chosen), run, values['keep-going']);
}

try {
  process.exitCode = await main();
} catch (error) {
  const isUsage = (error as NodeJS.ErrnoException).code?.startsWith('ERR_PARSE_ARGS');
  if (!(error instanceof ProtocolError) && !isUsage) throw error;
  console.error(`${(error as Error).message}${isUsage ? `\n${USAGE}` : ''}`);
  process.exitCode = 2;
}
