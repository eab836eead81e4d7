// How much time of the event loop clients may take, so that blocks go on whatever they ask for
// (reliability D27, decision 0018). What a request costs is measured, not guessed. All clients
// together have one share; those who use it at the same time get equal parts of it. A client beyond
// its part waits for its turn, and is refused where its patience ends before that.
import { ProtocolError } from '../../../core/src/errors.js';
import {
  RPC_BURST_MS,
  RPC_PATIENCE_MS,
  RPC_QUEUE_MS,
  RPC_REQUEST_US,
  RPC_SHARE_PERCENT,
} from '../../../core/src/limits.js';
import { type Fault, refusal } from '../protocol/envelope.js';

/** Wall ms; tests bring their own. */
export interface Timing {
  now(): number;
  sleep(ms: number): Promise<void>;
  /** The processor time that the process has used; absent: as much as has passed. */
  cpuMs?(): number;
}

/** Asking the system takes as long as a small request, so a stall shorter than this is charged. */
const CPU_READING_MS = 8;
const lastReading = { atMs: Number.NEGATIVE_INFINITY, cpuMs: 0 };

function readProcessCpuMs(): number {
  const nowMs = performance.now();
  if (nowMs - lastReading.atMs >= CPU_READING_MS) {
    const { user, system } = process.cpuUsage();
    Object.assign(lastReading, { atMs: nowMs, cpuMs: (user + system) / 1000 });
  }
  return lastReading.cpuMs + nowMs - lastReading.atMs;
}

const realTiming: Timing = {
  now: () => performance.now(),
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  // Windows counts processor time in ticks that are longer than most requests.
  ...(process.platform !== 'win32' && { cpuMs: readProcessCpuMs }),
};

type Stopwatch = () => [workedMs: number, stalledMs: number];

/** Separates work from the time in which the process waited for a processor or a disk. */
export function startStopwatch(timing: Timing = realTiming): Stopwatch {
  const readCpuMs = (): number => timing.cpuMs?.() ?? timing.now();
  const [startMs, startCpuMs] = [timing.now(), readCpuMs()];
  return () => {
    const passedMs = timing.now() - startMs;
    // The processor time includes other threads.
    const usedMs = passedMs < CPU_READING_MS ? passedMs : readCpuMs() - startCpuMs;
    const workedMs = Math.max(0, Math.min(passedMs, usedMs));
    return [workedMs, passedMs - workedMs];
  };
}

/** Work for a client hands the loop back at least this often. */
const SLICE_MS = 8;
/** Who waits looks at least this often: others may have left their parts meanwhile. */
const LOOK_MS = 100;

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** How the work that a call does after a wait is spread out and paid for. */
export interface Pace {
  /** Runs one piece of work at a time, each once the client has time left. Throws RPC_LIMIT. */
  run<T>(work: () => Promise<T>): Promise<T>;
  /** Charges for work. The time for which it stalled is neither charged nor shared out. */
  spend(ms: number, stalledMs?: number): void;
}

const USED_UP = "this client has used up its share of the node's processing time";

/** What one budget has used and the share has not paid yet. */
interface Debt {
  /** The level of the share at which it is paid. */
  levelMs: number;
}

/**
 * What all clients of a server share. Passing time pays an equal part of every debt, so one number,
 * the level, stands for all payments, and a call costs the same however many clients there are.
 */
export class Share {
  readonly timing: Timing;
  /** Of the event loop. */
  readonly percent: number;
  /** What a client that was quiet may take at once. */
  readonly burstMs: number;
  /** The open debts with the level that each had when it was listed, the lowest last. */
  readonly #open: { readonly debt: Debt; readonly levelMs: number }[] = [];
  #levelMs = 0;
  #paidAt: number;

  constructor(timing: Timing = realTiming, percent = RPC_SHARE_PERCENT, burstMs = RPC_BURST_MS) {
    this.timing = timing;
    this.percent = percent;
    this.burstMs = burstMs;
    this.#paidAt = timing.now();
  }

  get debtors(): number {
    return this.#open.length;
  }

  charge(debt: Debt, ms: number, stalledMs: number): void {
    this.#pay(stalledMs);
    const isOpen = debt.levelMs > this.#levelMs;
    debt.levelMs = Math.max(debt.levelMs, this.#levelMs) + ms;
    if (!isOpen) this.#list(debt);
  }

  measure(debt: Debt): number {
    this.#pay(0);
    return Math.max(0, debt.levelMs - this.#levelMs);
  }

  #list(debt: Debt): void {
    const { levelMs } = debt;
    if (levelMs <= this.#levelMs) return;
    let [low, high] = [0, this.#open.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#open[middle] as Debt).levelMs > levelMs) low = middle + 1;
      else high = middle;
    }
    this.#open.splice(low, 0, { debt, levelMs });
  }

  #pay(stalledMs: number): void {
    const now = this.timing.now();
    let leftMs = (Math.max(0, now - this.#paidAt - stalledMs) * this.percent) / 100;
    this.#paidAt = now;
    for (let lowest = this.#open.at(-1); lowest !== undefined; lowest = this.#open.at(-1)) {
      const neededMs = (lowest.levelMs - this.#levelMs) * this.debtors;
      if (neededMs > leftMs) {
        this.#levelMs += leftMs / this.debtors;
        return;
      }
      leftMs -= neededMs;
      this.#levelMs = lowest.levelMs;
      this.#open.pop();
      // It may have grown since it was listed.
      this.#list(lowest.debt);
    }
  }
}

/** What one token has of it, over all its connections. */
export class Budget implements Pace {
  readonly #share: Share;
  readonly #isExempt: boolean;
  readonly #debt: Debt = { levelMs: 0 };
  #waiting = 0;
  #last: Promise<unknown> = Promise.resolve();
  #lastWork: Promise<unknown> = Promise.resolve();
  readonly withoutRefusal: Pace = {
    run: (work) => this.run(work, Number.POSITIVE_INFINITY),
    spend: (ms, stalledMs) => this.spend(ms, stalledMs),
  };

  /** An exempt budget is charged nothing, and so never waits. Its work still goes in slices. */
  constructor(share: Share, isExempt = false) {
    this.#share = share;
    this.#isExempt = isExempt;
  }

  now(): number {
    return this.#share.timing.now();
  }

  startStopwatch(): Stopwatch {
    return startStopwatch(this.#share.timing);
  }

  spend(ms: number, stalledMs = 0): void {
    if (!this.#isExempt) this.#share.charge(this.#debt, ms, stalledMs);
  }

  /** Until it has something left, as things stand; 0: it has. */
  waitMs(): number {
    const overMs = this.#share.measure(this.#debt) - this.#share.burstMs;
    const { debtors, percent } = this.#share;
    return overMs < 0 ? 0 : Math.ceil(((overMs + 1) * debtors * 100) / percent);
  }

  /** Whether who comes now need not wait. */
  isFree(): boolean {
    return this.#waiting === 0 && this.waitMs() === 0;
  }

  /**
   * Resolves at its turn, or with false at `untilMs`: not before, since who is refused at once asks
   * again at once, and a refusal costs as much as a small answer.
   */
  turn(untilMs = Number.POSITIVE_INFINITY): Promise<boolean> {
    if (this.isFree()) return Promise.resolve(true);
    this.#waiting += 1;
    const turn = this.#last.then(() => this.#wait(untilMs));
    // One after the other: the first has been charged for before the second is looked at.
    this.#last = turn.then(async (isTurn) => {
      if (isTurn) await nextTurn();
      this.#waiting -= 1;
    });
    return turn;
  }

  async #wait(untilMs: number): Promise<boolean> {
    for (;;) {
      const [waitMs, restMs] = [this.waitMs(), untilMs - this.now()];
      if (waitMs === 0 || restMs <= 0) return waitMs === 0;
      await this.#share.timing.sleep(Math.min(waitMs, restMs, LOOK_MS));
    }
  }

  run<T>(work: () => Promise<T>, untilMs = this.now() + RPC_QUEUE_MS): Promise<T> {
    const done = this.#lastWork.then(async () => {
      // Else calls whose clients have long given up would pile up.
      const isTurn = this.#isExempt || (this.now() < untilMs && (await this.turn(untilMs)));
      if (!isTurn) throw new ProtocolError('RPC_LIMIT', USED_UP, this.#describeLimit());
      return work();
    });
    // The work is charged for before the next is looked at.
    this.#lastWork = done.then(nextTurn, nextTurn);
    return done;
  }

  /** An HTTP request has come: charges for it and waits for its turn; false where that is late. */
  arrive(): Promise<boolean> {
    this.spend(RPC_REQUEST_US / 1000);
    return this.turn(this.now() + RPC_PATIENCE_MS);
  }

  /** What a client is told whose turn did not come. */
  refusal(): Fault {
    return refusal('RPC_LIMIT', USED_UP, this.#describeLimit());
  }

  #describeLimit(): { readonly limit: number; readonly retryAfterMs: number } {
    return { limit: this.#share.percent, retryAfterMs: Math.max(1, this.waitMs()) };
  }
}

/** Long work for a client, in slices between which others have theirs. */
export class Slices {
  readonly #budget: Budget;
  /** Paid for in another way: hands the loop back, and need not wait for a turn. */
  readonly #isPaid: boolean;
  #since = 0;
  #stopwatch: Stopwatch | undefined;
  /** Of the slices that have ended. */
  spentMs = 0;

  constructor(budget: Budget, isPaid = false) {
    this.#budget = budget;
    this.#isPaid = isPaid;
    this.#begin();
  }

  #begin(): void {
    this.#since = this.#budget.now();
    if (!this.#isPaid) this.#stopwatch = this.#budget.startStopwatch();
  }

  /** Whether it may begin without waiting. */
  isFree(): boolean {
    return this.#isPaid || this.#budget.isFree();
  }

  isFull(): boolean {
    return this.#budget.now() - this.#since >= SLICE_MS;
  }

  /** Charges for the slice and waits for the next; false where that did not come in time. */
  async next(untilMs?: number): Promise<boolean> {
    await this.without(nextTurn());
    return this.#isPaid || this.without(this.#budget.turn(untilMs));
  }

  /** Waits for something that takes no time of the loop. */
  async without<T>(wait: Promise<T>): Promise<T> {
    this.end();
    const result = await wait;
    this.#begin();
    return result;
  }

  end(): void {
    this.spentMs += this.#budget.now() - this.#since;
    if (this.#stopwatch !== undefined) this.#budget.spend(...this.#stopwatch());
    this.#begin();
  }
}
