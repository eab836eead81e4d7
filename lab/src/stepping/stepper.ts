// Moves the clock of development chains from one deadline to the next (docs/decisions/0067).
// At each stop the nodes make their blocks, then the workers take turns, until neither has anything
// left to do. A slow machine therefore takes longer, and gives the same result.
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { SteppedClock } from '../../../node/src/stepping/steppedClock.js';
import type {
  NodeReport,
  ProcessReport,
  Stall,
  SteppedNodes,
} from '../../../node/src/stepping/steppedNodes.js';
import type { Clock, ClockWorker, Revert } from '../../../rpc/src/client/clock.js';

/** A process that has ended answers with undefined. */
export interface SteppedProcess extends Pick<SteppedNodes, 'moveTo'> {
  settle(needsBlock: boolean, stall?: Stall): Promise<ProcessReport | undefined>;
}

interface AdvanceOptions {
  /** The newest block has the time at which the advance ends. */
  readonly endsWithBlock?: boolean;
  readonly stop?: AbortSignal;
}

interface Survey {
  readonly dueMs: number;
  /** Every chain's nodes are at one height, and none has begun the next. */
  readonly isAtRest: boolean;
  readonly nodes: readonly NodeReport[];
  /** Changes with each block. */
  readonly heights: string;
  /** Changes with each message of consensus. */
  readonly activity: string;
}

/** Real ms between two surveys of nodes that wait for each other. */
const WAIT_MS = 40;
/** A chain whose nodes have waited so long without a block has halted. */
const MAX_WAIT_MS = 60_000;
/** Real ms between two checks of a chain whose clock stands still. */
const STANDING_MS = 200;

function listHeights(nodes: readonly NodeReport[]): readonly string[] {
  return [...new Set(nodes.map(({ chain, height }) => `${chain}/${height}`))].sort();
}

export class Stepper {
  /** For the workers. */
  readonly clock: Clock;
  readonly #clock: SteppedClock;
  readonly #processes = new Set<SteppedProcess>();
  /** With the heights that each worker has seen. */
  readonly #workers = new Map<ClockWorker, string>();
  readonly #listeners = new Set<(wallMs: number) => void>();
  readonly #stopping = new AbortController();
  #queue: Promise<unknown> = Promise.resolve();
  /** Of the advance that is under way. */
  #stop: AbortSignal | undefined;
  #lastRevert: Revert | undefined;

  constructor(startMs: number) {
    this.#clock = new SteppedClock(startMs);
    const { wallMs, monotonicMs, after } = this.#clock;
    const attach = (worker: ClockWorker) => {
      this.#workers.set(worker, '');
      return () => void this.#workers.delete(worker);
    };
    this.clock = { wallMs, monotonicMs, after, attach };
  }

  get nowMs(): number {
    return this.#clock.wallMs();
  }

  /** The clock waits for a process from now until the returned function is called. */
  addProcess(process: SteppedProcess): () => void {
    this.#processes.add(process);
    return () => void this.#processes.delete(process);
  }

  /** `listener` is called before any node learns of a new time. */
  onMove(listener: (wallMs: number) => void): void {
    this.#listeners.add(listener);
  }

  /**
   * Passes every deadline up to `wallMs`, and returns when all work of that moment is done.
   * Throws NOT_READY if the chain halts.
   */
  advanceTo(wallMs: number, { endsWithBlock, stop }: AdvanceOptions = {}): Promise<void> {
    return this.hold(async () => {
      await this.#advance(wallMs, stop);
      if (endsWithBlock === true && !this.#isStopped) await this.#settle(true);
    });
  }

  /** Returns when all work that is due now is done, and the newest block has the present time. */
  makeBlock(): Promise<void> {
    return this.advanceTo(0, { endsWithBlock: true });
  }

  /** Adds an empty block. A bill is proved under a later header than that of its settlement. */
  appendBlock(): Promise<void> {
    return this.hold(async () => {
      const { nodes } = await this.#awaitRest(false);
      await this.#survey(false, { waiting: nodes, ms: 0 });
      await this.#settle();
    });
  }

  async #advance(wallMs: number, stop: AbortSignal | undefined): Promise<void> {
    this.#stop = stop;
    while (!this.#isStopped) {
      const dueMs = await this.#settle();
      if (this.nowMs >= wallMs || this.#isStopped) return;
      await this.#moveTo(Math.min(wallMs, Math.max(Math.ceil(dueMs), this.nowMs + 1)));
    }
  }

  get #isStopped(): boolean {
    return this.#stopping.signal.aborted || this.#stop?.aborted === true;
  }

  get lastRevert(): Revert | undefined {
    return this.#lastRevert;
  }

  /** Sets the clock to a snapshot's time. No node or worker may run meanwhile. */
  revert({ timeMs, height }: Omit<Revert, 'count'>): void {
    this.#lastRevert = { count: (this.#lastRevert?.count ?? 0) + 1, timeMs, height };
    this.setTime(timeMs);
  }

  /** Tells no node of the new time. */
  setTime(wallMs: number): void {
    this.#clock.moveTo(wallMs);
    for (const listener of this.#listeners) listener(wallMs);
  }

  /** Runs `work` while the clock stands still and no worker takes a turn. */
  hold<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /**
   * Until `stop` aborts, keeps the chain working between two advances: workers see the blocks that
   * other programs cause, and a node that has ended is noticed. `speed` also moves the clock, at
   * most so many times as fast as real time.
   */
  async run(stop: AbortSignal, speed = 0): Promise<void> {
    const signal = AbortSignal.any([stop, this.#stopping.signal]);
    while (!signal.aborted) {
      const pause = sleep(STANDING_MS, undefined, { signal }).catch(() => undefined);
      const step = (): Promise<void> => this.#advance(this.nowMs + speed * STANDING_MS, stop);
      await this.hold(step).catch((error: unknown) => {
        // A halted chain goes on when its nodes are back.
        if (!(error instanceof ProtocolError && error.code === 'NOT_READY')) throw error;
      });
      await pause;
    }
  }

  /** Ends `run` and every advance; resolves when no worker takes a turn any more. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#queue;
  }

  async #moveTo(wallMs: number): Promise<void> {
    this.setTime(wallMs);
    await this.#askAll((process) => process.moveTo(wallMs));
  }

  /** A process that never answers is waited for until the stepper is told to stop. */
  #askAll<T>(ask: (process: SteppedProcess) => Promise<T>): Promise<readonly T[]> {
    if (this.#isStopped) return Promise.resolve([]);
    const signals = [this.#stopping.signal, this.#stop];
    return new Promise((resolve, reject) => {
      const giveUp = (): void => resolve([]);
      for (const signal of signals) signal?.addEventListener('abort', giveUp);
      Promise.all([...this.#processes].map(ask))
        .then(resolve, reject)
        .finally(() => {
          for (const signal of signals) signal?.removeEventListener('abort', giveUp);
        });
    });
  }

  /** Returns the next deadline. */
  async #settle(needsBlock = false): Promise<number> {
    for (let survey = await this.#awaitRest(needsBlock); ;) {
      if (this.#isStopped) return survey.dueMs;
      this.#clock.fireDue();
      const { heights } = survey;
      const dueMs = await this.#giveTurns(heights);
      if (this.#workers.size > 0) survey = await this.#awaitRest(false);
      if (survey.heights === heights) return Math.min(dueMs, survey.dueMs, this.#clock.dueMs);
    }
  }

  /** One after the other, so that their transactions always come in the same order. */
  async #giveTurns(heights: string): Promise<number> {
    let dueMs = Number.POSITIVE_INFINITY;
    for (const [worker, seen] of this.#workers) {
      this.#workers.set(worker, heights);
      dueMs = Math.min(dueMs, await worker.takeTurn(seen !== heights));
    }
    return dueMs;
  }

  /**
   * Nodes that are idle but wait for each other may have lost a peer. Only such time counts towards
   * the timeouts of consensus. It is real time, in which the peer may come back, and no chain time.
   */
  async #awaitRest(needsBlock: boolean): Promise<Survey> {
    let survey = await this.#survey(needsBlock);
    for (let [isStalled, waitedMs] = [false, 0]; !survey.isAtRest && !this.#isStopped;) {
      const before = survey;
      if (isStalled) await sleep(WAIT_MS);
      const waiting = before.nodes.filter(({ isWaiting }) => isWaiting);
      survey = await this.#survey(false, isStalled ? { waiting, ms: WAIT_MS } : undefined);
      isStalled = survey.activity === before.activity;
      waitedMs = survey.heights === before.heights ? waitedMs + (isStalled ? WAIT_MS : 0) : 0;
      if (waitedMs > MAX_WAIT_MS)
        throw new ProtocolError(
          'NOT_READY',
          'the chain has halted, so its clock cannot advance: run busbar why for the cause',
        );
    }
    return survey;
  }

  async #survey(needsBlock: boolean, stall?: Stall): Promise<Survey> {
    const answers = await this.#askAll((one) => one.settle(needsBlock, stall));
    const reports = answers.filter((report) => report !== undefined);
    const nodes = reports.flatMap((report) => report.nodes);
    const heights = listHeights(nodes);
    const isAgreed = heights.length === new Set(nodes.map(({ chain }) => chain)).size;
    return {
      nodes,
      dueMs: Math.min(...reports.map((report) => report.dueMs)),
      isAtRest: nodes.length > 0 && isAgreed && !nodes.some(({ isWaiting }) => isWaiting),
      heights: heights.join(),
      activity: nodes.map(({ inputs }) => inputs).join(),
    };
  }
}
