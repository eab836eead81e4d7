// Runs test files in one pool: end-to-end files in processes of their own, and beside them the unit
// files, most of which share a process (testWorker.ts), and the programs that count as one test.
import { fileURLToPath } from 'node:url';
import { needsOwnProcess } from './testIsolation.js';
import { createFailure, FileLog, type Outcome, OutputTail, sumOutcomes } from './testOutcome.js';
import { type Exit, startProcess } from './testProcess.js';
import type { TestMessage } from './testReporter.js';

export interface TestRun {
  /** How many files run at the same time. */
  readonly atOnce: number;
  /** A file that prints nothing for so long is ended, with all that it has started. */
  readonly silenceMs: number;
  readonly print: (line: string) => void;
}

/** A program that checks one thing. It counts as one test, which passes with exit status 0. */
export interface Tool {
  /** The arguments of Node.js. */
  readonly args: readonly string[];
  /** The value of BUSBAR_SEED. */
  readonly seed?: number;
}

/** Either a tool or a compiled test file. */
export interface Task {
  /** The files of `e2e` never share a process. */
  readonly stage: string;
  readonly tool?: Tool;
  readonly file?: string;
  /** Select the file's tests by name. The task fails if one of them matches no test. */
  readonly patterns?: readonly RegExp[];
}
type FileTask = Task & { readonly file: string };
type ToolTask = Task & { readonly tool: Tool };

/** The silence is over twice as long as the longest test takes on two slow cores. */
export const SILENCE_MS = 10 * 60_000;

const REPORTER = `--test-reporter=${new URL('testReporter.js', import.meta.url).href}`;
const WORKER = fileURLToPath(new URL('testWorker.js', import.meta.url));

/** Each end-to-end file runs several programs against the clock, so more would starve. */
const MAX_E2E_AT_ONCE = 2;

const CLEAN_EXIT: Exit = { status: 0, isSilent: false };

export const formatSecondsSince = (startMs: number): string =>
  `${((performance.now() - startMs) / 1000).toFixed(1)} s`;

export const formatCommand = ({ args, seed }: Tool): string =>
  `${seed === undefined ? '' : `BUSBAR_SEED=${seed} `}node ${args.join(' ')}`;

export async function runTool(tool: Tool, run: TestRun): Promise<Outcome> {
  const output = new OutputTail(run.print);
  const options = { silenceMs: run.silenceMs, onLine: output.add, seed: tool.seed };
  const { status } = await startProcess(tool.args, options).exit;
  if (status === 0) return { passed: 1, failed: 0, skips: [], failures: [] };
  return createFailure(output.describe(`== failed (${status}): ${formatCommand(tool)}`));
}

function record(log: FileLog, message: TestMessage): void {
  if (message.type === 'note') log.output.add(`ℹ ${message.text}`);
  else if (message.type === 'end') log.isComplete = true;
  else if (message.type !== 'idle') log.add(message);
}

class Pool {
  readonly outcomes: Outcome[] = [];
  readonly #run: TestRun;
  readonly #tasks: readonly Task[];

  constructor(run: TestRun, tasks: readonly Task[]) {
    this.#run = run;
    this.#tasks = tasks;
  }

  async runTools(queue: ToolTask[]): Promise<void> {
    for (let task = queue.shift(); task !== undefined; task = queue.shift()) {
      const startMs = performance.now();
      this.#report(task, await runTool(task.tool, this.#run), startMs);
    }
  }

  /** Takes files from the queue until it is empty, and starts a process for each. */
  async runAlone(queue: FileTask[]): Promise<void> {
    for (let task = queue.shift(); task !== undefined; task = queue.shift()) {
      const { file, patterns = [] } = task;
      const selection = patterns.map(({ source }) => `--test-name-pattern=${source}`);
      const log = new FileLog(file, this.#run.print);
      const { exit } = startProcess([REPORTER, ...selection, file], {
        silenceMs: this.#run.silenceMs,
        onLine: log.output.add,
        onMessage: (message) => record(log, message),
      });
      this.#report(task, log.conclude(await exit, patterns), log.startMs);
    }
  }

  /** Takes files from the queue until it is empty, and starts a process only when it must. */
  async runShared(queue: FileTask[]): Promise<void> {
    for (let task = queue.shift(); task !== undefined; task = queue.shift())
      await this.#shareProcess(task, queue);
  }

  /** The process takes another file only if the last one passed and left the process as it was. */
  async #shareProcess(first: FileTask, queue: FileTask[]): Promise<void> {
    const { print, silenceMs } = this.#run;
    const earlier: string[] = [];
    let task = first;
    let log = new FileLog(first.file, print);
    const takeNext = (changed: readonly string[]): void => {
      if (changed.length > 0) print(`== ${log.file} changed ${changed.join(', ')}: new process`);
      const next =
        log.isComplete && !log.hasFailed && changed.length === 0 ? queue.shift() : undefined;
      if (next !== undefined) {
        this.#report(task, log.conclude(CLEAN_EXIT), log.startMs);
        earlier.push(log.file);
        task = next;
        log = new FileLog(next.file, print);
      }
      worker.send(next?.file ?? '');
    };
    const worker = startProcess([REPORTER, WORKER], {
      silenceMs,
      onLine: (line) => log.output.add(line),
      onMessage: (message) => {
        if (message.type === 'idle') return takeNext(message.changed);
        if (message.type === 'note' || message.type === 'end') return record(log, message);
        log.isComplete ||= message.name === log.file;
        log.add({ ...message, nesting: Math.max(0, message.nesting - 1) });
      },
    });
    worker.send(first.file);
    const exit = await worker.exit;
    if (log.hasFailed && earlier.length > 0)
      print(`== before ${log.file}, its process ran: ${earlier.join(' ')}`);
    this.#report(task, log.conclude(exit), log.startMs);
  }

  #report(task: Task, outcome: Outcome, startMs: number): void {
    this.outcomes.push(outcome);
    const name = task.tool === undefined ? task.file : formatCommand(task.tool);
    const verdict = outcome.failed > 0 ? ', FAILED' : '';
    const count = `${this.outcomes.length}/${this.#tasks.length}`;
    this.#run.print(`== [${count}] ${name}: ${formatSecondsSince(startMs)}${verdict}`);
  }
}

/** Starts the tasks of each kind in the given order. No test at all is a failure too. */
export async function runTestFiles(tasks: readonly Task[], run: TestRun): Promise<Outcome> {
  const pool = new Pool(run, tasks);
  const tools = tasks.filter((task): task is ToolTask => task.tool !== undefined);
  const files = tasks.filter((task): task is FileTask => task.file !== undefined);
  const e2e = files.filter(({ stage }) => stage === 'e2e');
  const unit = files.filter(({ stage }) => stage !== 'e2e');
  const alone = unit.filter(
    ({ file, patterns }) => patterns !== undefined || needsOwnProcess(file),
  );
  const shared = unit.filter((task) => !alone.includes(task));
  const runLane = async (_: unknown, lane: number): Promise<void> => {
    if (lane < MAX_E2E_AT_ONCE) await pool.runAlone(e2e);
    await pool.runTools(tools);
    await pool.runAlone(alone);
    await pool.runShared(shared);
  };
  await Promise.all(Array.from({ length: run.atOnce }, runLane));
  const sum = sumOutcomes(pool.outcomes);
  return sum.passed + sum.failed > 0 ? sum : createFailure('== failed: no test ran');
}
