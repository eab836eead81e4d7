// Runs test files, each in a process of its own, and ends one that has fallen silent. `node --test`
// would wait for it for ever, and not say for which: Node.js can lock itself up when a process ends
// while V8 still compiles (nodejs/node issue 54918), and so can a test.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

export interface Count {
  readonly passed: number;
  readonly failed: number;
}

export interface TestRun {
  readonly atOnce: number;
  /** A file that prints nothing for so long is ended, with all that it has started. */
  readonly silenceMs: number;
  readonly print: (line: string) => void;
}

/** The closing lines of the spec reporter. */
const TOTAL = /^\S* ?(tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) ([\d.]+)$/;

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

function runOnce(file: string, { silenceMs, print }: TestRun): Promise<Count | 'silent'> {
  // Where a test calls this, its files must not report to that test's runner.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  const child = spawn(process.execPath, ['--test-reporter=spec', file], {
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const { pid } = child;
  if (pid !== undefined) groups.add(pid);
  const totals = new Map<string, number>();
  let isSilent = false;
  const watch = setTimeout(() => {
    isSilent = true;
    if (pid !== undefined) endGroup(pid);
    child.stdout.destroy();
  }, silenceMs);
  createInterface({ input: child.stdout }).on('line', (line) => {
    watch.refresh();
    const [, name, number] = TOTAL.exec(line) ?? [];
    if (name === undefined) print(line);
    else totals.set(name, Number(number));
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (status) => {
      clearTimeout(watch);
      if (pid !== undefined) groups.delete(pid);
      const passed = totals.get('pass') ?? 0;
      const failed = (totals.get('fail') ?? 0) + (totals.get('cancelled') ?? 0);
      const isBroken = failed === 0 && (status !== 0 || !totals.get('tests'));
      resolve(isSilent ? 'silent' : { passed, failed: isBroken ? 1 : failed });
    });
  });
}

/** Only silence earns a second try: a test that has failed is never run again. */
async function runFile(file: string, run: TestRun): Promise<Count> {
  let hasFailed = false;
  const print = (line: string): void => {
    hasFailed ||= line.trimStart().startsWith('✖');
    run.print(line);
  };
  for (let tries = 1; ; tries++) {
    const count = await runOnce(file, { ...run, print });
    if (count !== 'silent') return count;
    const silent = `== ${file} printed nothing for ${run.silenceMs / 1000} s and was ended`;
    const isLast = hasFailed || tries === 2;
    run.print(isLast ? silent : `${silent}; it runs once more`);
    if (isLast) return { passed: 0, failed: 1 };
  }
}

/** No test at all is a failure too. */
export async function runTestFiles(files: readonly string[], run: TestRun): Promise<Count> {
  const waiting = files.values();
  const failing: string[] = [];
  let [passed, failed] = [0, 0];
  const work = async (): Promise<void> => {
    for (const file of waiting) {
      const count = await runFile(file, run);
      passed += count.passed;
      failed += count.failed;
      if (count.failed > 0) failing.push(file);
    }
  };
  await Promise.all(Array.from({ length: run.atOnce }, work));
  for (const file of failing) run.print(`== failed: node --test ${file}`);
  return passed + failed === 0 ? { passed, failed: 1 } : { passed, failed };
}
