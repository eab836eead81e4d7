// Keeps the processes of a local network running: starts each, notes its output, restarts one that
// ends after a second, and stops them all. It knows commands and pids, not what the programs do.
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, fstatSync, openSync, readSync, renameSync, statSync } from 'node:fs';
import { assert } from '../../../core/src/assert.js';
import { listHeapArguments } from '../../../node/src/process/heap.js';
import {
  LAST_REVERT_VARIABLE,
  STEPPED_CLOCK_VARIABLE,
} from '../../../node/src/stepping/parentChannel.js';
import { stepChild } from '../stepping/childProcess.js';
import type { Stepper } from '../stepping/stepper.js';

export interface Program {
  readonly name: string;
  /** Arguments of this Node.js. */
  readonly args: readonly string[];
  readonly logFile: string;
}

export interface SupervisorOptions {
  readonly programs: readonly Program[];
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** False: a process that ends stays ended. */
  readonly restart: boolean;
  /** A process was started; its pid. */
  readonly onStart: (name: string, pid: number) => void;
  /** One ended that was not told to; for people. */
  readonly onExit: (name: string, how: string) => void;
  /** SIGKILL so many wall ms after SIGTERM; default KILL_MS. */
  readonly killMs?: number;
  /** Steps the clock of the processes; absent: they have this machine's clock. */
  readonly stepper?: Stepper | undefined;
}

/** Wall ms until an ended process is started again. */
const RESTART_MS = 1000;
/** A process that refuses to start is tried less and less often, up to this. */
const RESTART_MAX_MS = 30_000;
/** One that lived this long did start. */
const STARTED_MS = 5000;
const KILL_MS = 10_000;
/** A log beyond this is put aside when its process starts; one former log is kept. */
export const MAX_LOG_BYTES = 16 * 1024 * 1024;
const LOG_TAIL_BYTES = 4000;
/**
 * Threads of the engine itself (collection, compilation): one a process. With four each, six
 * processes on two cores took about a tenth more CPU for a transaction. A local network is
 * also used for load tests, so its nodes get the heap limit of a large community.
 */
const MANY_ON_ONE_MACHINE = ['--v8-pool-size=1', ...listHeapArguments()];

interface Running {
  readonly program: Program;
  child: ChildProcess | undefined;
  timer: NodeJS.Timeout | undefined;
  startedMs: number;
  refusals: number;
  ended: Promise<void>;
}

export class Supervisor {
  readonly #options: SupervisorOptions;
  readonly #running: readonly Running[];
  #stopping = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#running = options.programs.map((program) => ({
      program,
      child: undefined,
      timer: undefined,
      startedMs: 0,
      refusals: 0,
      ended: Promise.resolve(),
    }));
  }

  start(): void {
    this.#stopping = false;
    for (const one of this.#running) this.#spawn(one);
  }

  /** Pid of a running process. */
  pidOf(name: string): number | undefined {
    return this.#running.find((one) => one.program.name === name)?.child?.pid;
  }

  /** SIGTERM to all, SIGKILL to those that do not end; resolves when none runs. */
  async stop(): Promise<void> {
    this.#stopping = true;
    const kill = setTimeout(() => this.#signal('SIGKILL'), this.#options.killMs ?? KILL_MS);
    for (const one of this.#running) clearTimeout(one.timer);
    this.#signal('SIGTERM');
    await Promise.all(this.#running.map((one) => one.ended));
    clearTimeout(kill);
  }

  #signal(signal: 'SIGTERM' | 'SIGKILL'): void {
    for (const { child } of this.#running) child?.kill(signal);
  }

  #spawn(one: Running): void {
    assert(one.child === undefined, 'a process is started once');
    const { program } = one;
    putAside(program.logFile);
    const log = openSync(program.logFile, 'a', 0o600);
    const args = [...MANY_ON_ONE_MACHINE, ...program.args];
    const { stepper } = this.#options;
    const stepped = {
      [STEPPED_CLOCK_VARIABLE]: stepper?.nowMs.toString(),
      [LAST_REVERT_VARIABLE]: JSON.stringify(stepper?.lastRevert),
    };
    // As deploy/start.sh has it.
    const env = { MALLOC_ARENA_MAX: '2', ...process.env, ...this.#options.env, ...stepped };
    const channel = stepper === undefined ? 'ignore' : 'ipc';
    const child = spawn(process.execPath, args, { env, stdio: ['ignore', log, log, channel] });
    if (stepper !== undefined) stepChild(stepper, child);
    closeSync(log);
    one.child = child;
    one.startedMs = performance.now();
    one.ended = new Promise((resolve) => {
      child.once('error', (error) => this.#ended(one, error.message, resolve));
      child.once('exit', (code, signal) => this.#ended(one, signal ?? `exit ${code}`, resolve));
    });
    if (child.pid !== undefined) this.#options.onStart(program.name, child.pid);
  }

  #ended(one: Running, how: string, resolve: () => void): void {
    if (one.child === undefined) return;
    one.child = undefined;
    resolve();
    if (this.#stopping) return;
    const lived = performance.now() - one.startedMs >= STARTED_MS;
    const refused = !lived && how.startsWith('exit') && how !== 'exit 0';
    one.refusals = refused ? one.refusals + 1 : 0;
    const words = refused ? `${how}: ${lastLine(one.program.logFile)}` : how;
    this.#options.onExit(one.program.name, words);
    if (!this.#options.restart) return;
    const pause = Math.min(RESTART_MAX_MS, RESTART_MS * 2 ** Math.max(0, one.refusals - 1));
    one.timer = setTimeout(() => this.#spawn(one), pause);
  }
}

function putAside(logFile: string): void {
  const size = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0;
  if (size > MAX_LOG_BYTES) renameSync(logFile, `${logFile}.1`);
}

/** The last line that a process wrote: mostly why it ended. */
function lastLine(logFile: string): string {
  try {
    return tailOf(logFile).trimEnd().split('\n').at(-1) ?? '';
  } catch {
    return '';
  }
}

function tailOf(logFile: string): string {
  const fd = openSync(logFile, 'r');
  try {
    const tail = Buffer.alloc(LOG_TAIL_BYTES);
    const from = Math.max(0, fstatSync(fd).size - LOG_TAIL_BYTES);
    return tail.toString('utf8', 0, readSync(fd, tail, 0, LOG_TAIL_BYTES, from));
  } finally {
    closeSync(fd);
  }
}
