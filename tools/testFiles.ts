// Runs test files, each in a process of its own, and ends one that has fallen silent. `node --test`
// would wait for it for ever, and not say for which: Node.js can lock itself up when a process ends
// while V8 still compiles (nodejs/node issue 54918), and so can a test.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { FailureLog } from './testFailures.js';

export interface Outcome {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  /** A short report of each failure, to be repeated at the end of the output. */
  readonly failures: readonly string[];
}

export interface TestRun {
  readonly atOnce: number;
  /** A file that prints nothing for so long is ended, with all that it has started. */
  readonly silenceMs: number;
  readonly print: (line: string) => void;
}

interface Exit {
  readonly status: number | string;
  readonly isSilent: boolean;
}

/** The closing lines of the spec reporter. */
const TOTAL = /^\S* ?(tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) ([\d.]+)$/;

/** How long to wait for the rest of stderr, which a process left behind may keep open. */
const STDERR_MS = 1000;

const SEED_PROPERTIES = new URL('../test/seedProperties.js', import.meta.url).href;

/** Process groups of the files under way. */
const groups = new Set<number>();

function endGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // Nobody is left in it.
  }
}

/** Ctrl-C does not reach other groups than that of the terminal. */
export function endAllFiles(): void {
  for (const pid of groups) endGroup(pid);
}

export const sumOutcomes = (outcomes: readonly Outcome[]): Outcome => ({
  passed: outcomes.reduce((sum, { passed }) => sum + passed, 0),
  failed: outcomes.reduce((sum, { failed }) => sum + failed, 0),
  skipped: outcomes.reduce((sum, { skipped }) => sum + skipped, 0),
  failures: outcomes.flatMap(({ failures }) => failures),
});

export const formatSecondsSince = (startMs: number): string =>
  `${((performance.now() - startMs) / 1000).toFixed(1)} s`;

/** Runs Node.js with `args`, and passes every line of its stdout and stderr to `print`. */
async function runNode(args: readonly string[], { silenceMs, print }: TestRun): Promise<Exit> {
  // Where a test calls this, its files must not report to that test's runner.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  const child = spawn(process.execPath, args, {
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { pid, stdout, stderr } = child;
  if (pid !== undefined) groups.add(pid);
  let isSilent = false;
  const watch = setTimeout(() => {
    isSilent = true;
    if (pid !== undefined) endGroup(pid);
    stdout.destroy();
  }, silenceMs);
  createInterface({ input: stdout }).on('line', (line) => {
    watch.refresh();
    print(line);
  });
  createInterface({ input: stderr }).on('line', print);
  const stderrClosed = once(stderr, 'close');
  const [[status, signal]] = await Promise.all([once(child, 'exit'), once(stdout, 'close')]);
  clearTimeout(watch);
  await Promise.race([stderrClosed, sleep(STDERR_MS, undefined, { ref: false })]);
  stderr.destroy();
  if (pid !== undefined) groups.delete(pid);
  return { status: signal ?? status, isSilent };
}

/** Runs a program that checks one thing. It counts as one test, which passes with exit status 0. */
export async function runTool(args: readonly string[], run: TestRun): Promise<Outcome> {
  const log = new FailureLog();
  const print = (line: string): void => {
    log.add(line);
    run.print(line);
  };
  const { status } = await runNode(args, { ...run, print });
  if (status === 0) return { passed: 1, failed: 0, skipped: 0, failures: [] };
  const failures = log.describe(`== failed (${status}): node ${args.join(' ')}`);
  return { passed: 0, failed: 1, skipped: 0, failures };
}

/** Only files with properties get the module that seeds them, because it takes time to load. */
function listImports(file: string): string[] {
  const hasProperties =
    existsSync(file) && /from ['"]fast-check['"]/.test(readFileSync(file, 'utf8'));
  return hasProperties ? ['--import', SEED_PROPERTIES] : [];
}

/** Only silence earns a second try: a test that has failed is never run again. */
async function runFile(file: string, run: TestRun, isRetry = false): Promise<Outcome> {
  const log = new FailureLog();
  const totals = new Map<string, number>();
  let hasFailed = false;
  const print = (line: string): void => {
    const [, name, number] = TOTAL.exec(line) ?? [];
    if (name !== undefined) return void totals.set(name, Number(number));
    hasFailed ||= line.trimStart().startsWith('✖');
    log.add(line);
    run.print(line);
  };
  const args = [...listImports(file), '--test-reporter=spec', file];
  const { status, isSilent } = await runNode(args, { ...run, print });
  const heading = `== failed: node --test ${file}`;
  if (isSilent) {
    const silent = `== ${file} printed nothing for ${run.silenceMs / 1000} s and was ended`;
    const isLast = hasFailed || isRetry;
    run.print(isLast ? silent : `${silent}; it runs once more`);
    if (!isLast) return runFile(file, run, true);
    return {
      passed: 0,
      failed: 1,
      skipped: 0,
      failures: log.describe(`${heading} (it stopped printing)`),
    };
  }
  const passed = totals.get('pass') ?? 0;
  const failed = (totals.get('fail') ?? 0) + (totals.get('cancelled') ?? 0);
  const skipped = totals.get('skipped') ?? 0;
  if (failed > 0) return { passed, failed, skipped, failures: log.describe(heading) };
  if (status === 0 && totals.get('tests')) return { passed, failed, skipped, failures: [] };
  const reason = status === 0 ? 'it ran no test' : `it ended with ${status}`;
  return { passed, failed: 1, skipped, failures: log.describe(`${heading} (${reason})`) };
}

/** Starts the files in the given order. No test at all is a failure too. */
export async function runTestFiles(files: readonly string[], run: TestRun): Promise<Outcome> {
  const waiting = files.values();
  const outcomes: Outcome[] = [];
  const work = async (): Promise<void> => {
    for (const file of waiting) {
      const startMs = performance.now();
      const outcome = await runFile(file, run);
      outcomes.push(outcome);
      const result = `${formatSecondsSince(startMs)}${outcome.failed > 0 ? ', FAILED' : ''}`;
      run.print(`== [${outcomes.length}/${files.length}] ${file}: ${result}`);
    }
  };
  await Promise.all(Array.from({ length: run.atOnce }, work));
  const sum = sumOutcomes(outcomes);
  if (sum.passed + sum.failed > 0) return sum;
  return { passed: 0, failed: 1, skipped: 0, failures: ['== failed: no test ran'] };
}
