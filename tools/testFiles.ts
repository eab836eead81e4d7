// Runs test files in one pool: end-to-end files in processes of their own, and beside them the unit
// files, most of which share a process (testWorker.ts), and the programs that count as one test.
import { fileURLToPath } from 'node:url';
import { needsOwnProcess } from './testIsolation.js';
import { createFailure, FileLog, type Outcome, OutputTail, sumOutcomes } from './testOutcome.js';
import { type Exit, startProcess } from './testProcess.js';
import type { TestMessage } from './testReporter.js';
import type { Times } from './testTimes.js';

export interface TestRun {
  /** How many files run at the same time. */
  readonly atOnce: number;
  /** A file that prints nothing for so long is ended, with all that it has started. */
  readonly silenceMs: number;
  readonly print: (line: string) => void;
  /** Receives each file as it ends. */
  readonly onFile?: (file: string, times: Times, outcome: Outcome) => void;
}

/** A program that checks one thing. It counts as one test, which passes with exit status 0. */
export interface Tool {
  /** The arguments of Node.js. */
  readonly args: readonly string[];
  /** The value of BUSBAR_SEED. */
  readonly seed?: number;
}

/** Compiled files, in the order in which they start. */
export interface TestFiles {
  readonly unit: readonly string[];
  readonly e2e: readonly string[];
  readonly tools?: readonly Tool[];
}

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
  readonly #total: number;

  constructor(run: TestRun, total: number) {
    this.#run = run;
    this.#total = total;
  }

  async runTools(queue: Tool[]): Promise<void> {
    for (let tool = queue.shift(); tool !== undefined; tool = queue.shift()) {
      const startMs = performance.now();
      const outcome = await runTool(tool, this.#run);
      this.#count(outcome, `${formatCommand(tool)}: ${formatSecondsSince(startMs)}`);
    }
  }

  /** Takes files from the queue until it is empty, and starts a process for each. */
  async runAlone(queue: string[]): Promise<void> {
    for (let file = queue.shift(); file !== undefined; file = queue.shift()) {
      const log = new FileLog(file, this.#run.print);
      const { exit } = startProcess([REPORTER, file], {
        silenceMs: this.#run.silenceMs,
        onLine: log.output.add,
        onMessage: (message) => {
          if (message.type === 'end') log.cpuSeconds = message.cpuSeconds;
          record(log, message);
        },
      });
      this.#report(log, await exit);
    }
  }

  /** Takes files from the queue until it is empty, and starts a process only when it must. */
  async runShared(queue: string[]): Promise<void> {
    for (let file = queue.shift(); file !== undefined; file = queue.shift())
      await this.#shareProcess(file, queue);
  }

  /** The process takes another file only if the last one passed and left the process as it was. */
  async #shareProcess(first: string, queue: string[]): Promise<void> {
    const { print, silenceMs } = this.#run;
    const earlier: string[] = [];
    let log = new FileLog(first, print);
    let earlierCpuSeconds = 0;
    const takeNext = (changed: readonly string[], cpuSeconds: number): void => {
      log.cpuSeconds = cpuSeconds - earlierCpuSeconds;
      earlierCpuSeconds = cpuSeconds;
      if (changed.length > 0) print(`== ${log.file} changed ${changed.join(', ')}: new process`);
      const next =
        log.isComplete && !log.hasFailed && changed.length === 0 ? queue.shift() : undefined;
      if (next !== undefined) {
        this.#report(log, CLEAN_EXIT);
        earlier.push(log.file);
        log = new FileLog(next, print);
      }
      worker.send(next ?? '');
    };
    const worker = startProcess([REPORTER, WORKER], {
      silenceMs,
      onLine: (line) => log.output.add(line),
      onMessage: (message) => {
        if (message.type === 'idle') return takeNext(message.changed, message.cpuSeconds);
        if (message.type === 'note' || message.type === 'end') return record(log, message);
        log.isComplete ||= message.name === log.file;
        log.add({ ...message, nesting: Math.max(0, message.nesting - 1) });
      },
    });
    worker.send(first);
    const exit = await worker.exit;
    if (log.hasFailed && earlier.length > 0)
      print(`== before ${log.file}, its process ran: ${earlier.join(' ')}`);
    this.#report(log, exit);
  }

  #report(log: FileLog, exit: Exit): void {
    const outcome = log.conclude(exit);
    const { file, cpuSeconds, startMs } = log;
    const wallSeconds = (performance.now() - startMs) / 1000;
    this.#run.onFile?.(file, { cpuSeconds, wallSeconds }, outcome);
    this.#count(outcome, `${file}: ${wallSeconds.toFixed(1)} s, CPU ${cpuSeconds.toFixed(1)} s`);
  }

  #count(outcome: Outcome, text: string): void {
    this.outcomes.push(outcome);
    const verdict = outcome.failed > 0 ? ', FAILED' : '';
    this.#run.print(`== [${this.outcomes.length}/${this.#total}] ${text}${verdict}`);
  }
}

/** Runs all files. No test at all is a failure too. */
export async function runTestFiles(files: TestFiles, run: TestRun): Promise<Outcome> {
  const tools = [...(files.tools ?? [])];
  const pool = new Pool(run, files.unit.length + files.e2e.length + tools.length);
  const e2e = [...files.e2e];
  const alone = files.unit.filter(needsOwnProcess);
  const shared = files.unit.filter((file) => !alone.includes(file));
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
