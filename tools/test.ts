// The test runner behind `npm test` and `npm run test:long`. It runs the cheapest stage first and
// stops after a failed stage. Its last line is 'N passed, N failed, N skipped'; running no test is
// a failure.
import { parseArgs } from 'node:util';
import { summariseFailures } from './testFailures.js';
import {
  endAllFiles,
  formatSecondsSince,
  type Outcome,
  runTestFiles,
  runTool,
  sumOutcomes,
  type TestRun,
} from './testFiles.js';
import { readSuites, type Suite } from './testSuites.js';

const USAGE = `Usage: node dist/tools/test.js [--long | --all] [--keep-going] [--list] [STAGE ...]
  (no option)   run the short suite, with the stages tidy, lint, docs, unit and e2e
  --long        run the long suite, with the stages unit, sim and e2e
  --all         run both suites
  --keep-going  continue after a stage has failed
  --list        print the commands of each stage instead of running them
The stage "engine" runs only if it is named. It has the unit tests for a second Node.js version.`;

interface Stage {
  readonly name: string;
  /** Compiled test files, slowest first. */
  readonly files?: readonly string[];
  /** How many of the files run at the same time. */
  readonly atOnce?: number;
  /** Arguments of Node.js for programs that check one thing each, and run at the same time. */
  readonly tools?: readonly (readonly string[])[];
}

/** The silence is over twice as long as the longest test takes on two slow cores. */
const RUN: TestRun = { atOnce: 2, silenceMs: 10 * 60_000, print: console.log };

/** Many unit tests wait for timers or sockets, so a third file keeps two cores busy. */
const UNIT_AT_ONCE = 3;

const END_TO_END = /^dist\/test\/e2e\//;

/** Many cases of pure rules: a quarter of the time, and the same on every engine. */
const MANY_CASES = /naive|-properties|model\.test|settlements|conformance\.test|parking|whole/;

/** Help texts, and one wrong value for each option: `jsonSays` runs every command there too. */
const TEXTS = /^dist.cli.test.(help|longText)\.test/;

/** What runs in a browser, or is no part of the program. */
const NOT_ON_NODE = /^dist.(web|tools)./;

/** The one long test that a second engine repeats: it runs every command. */
const LONG_ON_ENGINE = /^dist.cli.test.jsonSays/;

const SIMULATIONS = [
  ['dist/tools/sim/src/main.js', '--from', '1', '--seeds', '50'],
  ['dist/tools/sim/src/main.js', '--from', '51', '--seeds', '50'],
  ['dist/tools/sim/src/search/main.js'],
];

const listFiles = (suites: readonly Suite[]): string[] =>
  readSuites('.')
    .filter(({ suite }) => suites.includes(suite))
    .map(({ path }) => `dist/${path.replace(/\.tsx?$/, '.js')}`);

function listStages(suites: readonly Suite[]): readonly Stage[] {
  const files = listFiles(suites);
  const long = new Set(listFiles(['long']));
  const unit = files.filter((file) => !END_TO_END.test(file));
  const onEngine = unit
    .filter((file) => !long.has(file) || LONG_ON_ENGINE.test(file))
    .filter((file) => ![MANY_CASES, TEXTS, NOT_ON_NODE].some((x) => x.test(file)));
  const checks = [
    { name: 'tidy', tools: [['dist/tools/tidy.js']] },
    { name: 'lint', tools: [['dist/tools/lint.js']] },
    { name: 'docs', tools: [['dist/tools/docs.js', '--check']] },
  ];
  return [
    ...(suites.includes('short') ? checks : []),
    { name: 'unit', files: unit, atOnce: UNIT_AT_ONCE },
    ...(suites.includes('long') ? [{ name: 'sim', tools: SIMULATIONS }] : []),
    { name: 'e2e', files: files.filter((file) => END_TO_END.test(file)) },
    { name: 'engine', files: onEngine, atOnce: UNIT_AT_ONCE },
  ];
}

async function runStage({ name, files, atOnce = RUN.atOnce, tools = [] }: Stage): Promise<Outcome> {
  console.log(`\n== ${name}`);
  const startMs = performance.now();
  const outcome = files
    ? await runTestFiles(files, { ...RUN, atOnce })
    : sumOutcomes(await Promise.all(tools.map((args) => runTool(args, RUN))));
  console.log(`== ${name}: ${formatSecondsSince(startMs)}`);
  return outcome;
}

async function runStages(stages: readonly Stage[], keepsGoing: boolean): Promise<number> {
  const outcomes: Outcome[] = [];
  for (const stage of stages) {
    const outcome = await runStage(stage);
    outcomes.push(outcome);
    if (outcome.failed > 0 && !keepsGoing) break;
  }
  const { passed, failed, skipped, failures } = sumOutcomes(outcomes);
  const notRun = stages.slice(outcomes.length).map(({ name }) => name);
  if (notRun.length > 0) console.log(`== not run without --keep-going: ${notRun.join(', ')}`);
  for (const report of summariseFailures(failures)) console.log(`\n${report}`);
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
  return failed === 0 && passed > 0 ? 0 : 1;
}

async function main(): Promise<number> {
  const flag = { type: 'boolean', default: false } as const;
  const options = { long: flag, all: flag, 'keep-going': flag, list: flag, help: flag };
  const { values, positionals: names } = parseArgs({ options, allowPositionals: true });
  const stages = listStages(values.all ? ['short', 'long'] : [values.long ? 'long' : 'short']);
  const unknown = names.find((name) => !stages.some((stage) => stage.name === name));
  if (unknown !== undefined) console.log(`The chosen suite has no stage "${unknown}".`);
  if (unknown !== undefined || values.help) {
    console.log(USAGE);
    return values.help ? 0 : 2;
  }
  const chosen = stages.filter(({ name }) =>
    names.length === 0 ? name !== 'engine' : names.includes(name),
  );
  if (!values.list) return runStages(chosen, values['keep-going']);
  for (const { name, files = [], tools = [] } of chosen)
    for (const args of [...files.map((file) => ['--test', file]), ...tools])
      console.log(`${name}: node ${args.join(' ')}`);
  return 0;
}

// Whether a change passes must not depend on chance (test/seed.ts).
process.env.BUSBAR_SEED ??= '1';

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.once(signal, () => {
    endAllFiles();
    process.kill(process.pid, signal);
  });
process.exitCode = await main();
