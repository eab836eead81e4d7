// Runs the randomised tests and the simulators under fresh seeds for a given time.
import { randomInt } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { formatCommand, formatSecondsSince, runTool, SILENCE_MS } from './testFiles.js';
import { prepareForProcesses } from './testProcess.js';
import { createSeedTool, FOUND_SEEDS, listRandomisedFiles, SIMULATORS } from './testSeeds.js';
import { readMachine } from './testSkips.js';

const USAGE = `Usage: npm run explore -- [--minutes 10] [--list] [TARGET ...]
Tries fresh seeds until the time is over, then waits for the runs that have begun.
A TARGET is a simulator (${[...SIMULATORS.keys()].join(', ')}), or the
beginning of the paths of test files, such as core/. Without one, all of them take turns.`;

const LOGS = '.cache/explore';
const LANES = 2;
const MAX_SEED = 900_000_000;

interface Target {
  readonly name: string;
  /** The time that it has had, in milliseconds. It begins with a fraction that breaks ties. */
  spentMs: number;
  runs: number;
  isRunning: boolean;
  /** The report of its first failure, after which it runs no more. */
  failure?: string;
}

function refuse(message: string): never {
  console.error(`${message}\n${USAGE}`);
  process.exit(2);
}

function readArguments(): { minutes: number; list: boolean; words: readonly string[] } {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        minutes: { type: 'string', default: '10' },
        list: { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    });
    if (values.help) {
      console.log(USAGE);
      process.exit(0);
    }
    const minutes = Number(values.minutes);
    if (!(minutes > 0)) refuse(`--minutes takes a positive number, not "${values.minutes}".`);
    return { minutes, list: values.list, words: positionals };
  } catch (error) {
    return refuse((error as Error).message);
  }
}

function chooseNames(words: readonly string[]): readonly string[] {
  const names = [...SIMULATORS.keys(), ...listRandomisedFiles()];
  const matches = (name: string, word: string): boolean =>
    word.includes('/') ? name.startsWith(word) : name === word;
  const unknown = words.find((word) => !names.some((name) => matches(name, word)));
  if (unknown !== undefined) refuse(`No randomised test matches "${unknown}"; --list prints them.`);
  if (words.length > 0) return names.filter((name) => words.some((word) => matches(name, word)));
  if (readMachine().isLinuxRoot) return names;
  console.log('The drill is left out, because it needs root on Linux.');
  return names.filter((name) => name !== 'drill');
}

/** Returns the report of a failure, or undefined if the seed passes. */
async function trySeed(target: string, seed: number): Promise<string | undefined> {
  const tool = createSeedTool({ target, seed });
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const { failed, failures } = await runTool(tool, { atOnce: 1, silenceMs: SILENCE_MS, print });
  if (failed === 0) return undefined;
  const log = `${LOGS}/${target.replaceAll('/', '-')}-${seed}.log`;
  mkdirSync(LOGS, { recursive: true });
  writeFileSync(log, `${lines.join('\n')}\n`);
  return `${failures.join('\n')}
  whole output:    ${log}
  repeat it:       ${formatCommand(tool)}
  keep it for CI:  echo '${target} ${seed}' >> ${FOUND_SEEDS}`;
}

/** Prefers the kind of the lane, so that the few simulators get as much time as the many files. */
function findNext(targets: readonly Target[], lane: number): Target | undefined {
  const rank = ({ name }: Target): number => Number(SIMULATORS.has(name) !== (lane === 0));
  const open = targets.filter(({ failure }) => failure === undefined);
  const idle = open.filter(({ isRunning }) => !isRunning);
  return (idle.length > 0 ? idle : open).sort(
    (a, b) => rank(a) - rank(b) || a.spentMs - b.spentMs,
  )[0];
}

async function runLane(targets: readonly Target[], lane: number, endMs: number): Promise<void> {
  while (performance.now() < endMs) {
    const target = findNext(targets, lane);
    if (target === undefined) return;
    const [seed, startMs] = [randomInt(1, MAX_SEED), performance.now()];
    target.isRunning = true;
    const failure = await trySeed(target.name, seed);
    target.isRunning = false;
    target.spentMs += performance.now() - startMs;
    target.runs += 1;
    const left = Math.max(0, (endMs - performance.now()) / 60_000).toFixed(1);
    const verdict = failure === undefined ? 'passed' : 'FAILED';
    const result = `${verdict} in ${formatSecondsSince(startMs)}`;
    console.log(`[${left} min left] ${target.name} ${seed}: ${result}`);
    if (failure === undefined) continue;
    console.log(failure);
    target.failure ??= failure;
  }
}

async function explore(names: readonly string[], minutes: number): Promise<number> {
  console.log(`Exploring ${names.length} randomised tests for ${minutes} min`);
  // The order is random, so that short explorations do not all try the same tests.
  const targets = names.map(
    (name): Target => ({ name, spentMs: Math.random(), runs: 0, isRunning: false }),
  );
  const endMs = performance.now() + minutes * 60_000;
  prepareForProcesses();
  await Promise.all(Array.from({ length: LANES }, (_, lane) => runLane(targets, lane, endMs)));
  const failures = targets.flatMap(({ failure }) => failure ?? []);
  for (const failure of failures) console.log(`\n${failure}`);
  const runs = targets.reduce((sum, target) => sum + target.runs, 0);
  const reached = targets.filter((target) => target.runs > 0).length;
  console.log(
    `\n${runs} runs of ${reached} of the ${names.length} tests, ${failures.length} failed`,
  );
  return failures.length === 0 ? 0 : 1;
}

const { minutes, list, words } = readArguments();
const names = chooseNames(words);
if (list) console.log(names.join('\n'));
else process.exitCode = await explore(names, minutes);
