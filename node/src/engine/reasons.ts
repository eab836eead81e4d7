// Tells consensus that work is waiting (consensus 3.7a): transactions, a boundary that the chain
// clock has passed, steps left over. Sets one timer for the next boundary.
import type { ChainMs } from '../../../core/src/amount.js';
import type { Input } from '../../../consensus/src/input.js';
import { cursorOf, nextDue } from '../../../state/src/boundary/cursor.js';
import { nextBoundaryMs } from '../../../state/src/boundary/stamp.js';
import type { Executor } from './executor.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import { MAX_FAILURES, type Mempool } from '../mempool/mempool.js';
import type { NodeClock, Timers } from '../ports.js';
import type { FaultLog } from '../faults/faultLog.js';

export interface ReasonNeeds {
  readonly executor: Executor;
  readonly mempool: Mempool;
  readonly faults: Pick<FaultLog, 'contain'>;
  readonly clock: NodeClock;
  readonly timers: Timers;
  readonly rate: number;
  readonly push: (input: Input) => void;
}

export class Reasons {
  readonly #needs: ReasonNeeds;
  #cancel: (() => void) | undefined;
  #toldOfTxs = false;
  #stopped = false;
  /** The size of the mempool when it last changed, and the height of the tip then. */
  #lastChange = { size: 0, height: 0n };

  constructor(needs: ReasonNeeds) {
    this.#needs = needs;
  }

  /** At every new height, and when the timer fires. */
  look(): void {
    if (this.#stopped) return;
    this.#toldOfTxs = false;
    if (!this.#isPassedOver()) this.#reportTransactions();
    const { executor, clock, push, faults } = this.#needs;
    const { chain, parent } = executor.at;
    const span = { parentMs: parent.timeMs, upTo: clock.chainNowMs() as ChainMs };
    const world = executor.world();
    // Nothing can be proved under the header of an annulled block.
    if (findAnnulment(chain, parent.height)) push({ kind: 'reason', why: 'boundary', ids: [] });
    if (cursorOf(world).unfinished) push({ kind: 'reason', why: 'leftover', ids: [] });
    // After a bug in the search a block is tried all the same, and its failure is reported.
    else if (faults.contain('duty', true, () => nextDue(world, chain, span) !== undefined))
      push({ kind: 'reason', why: 'boundary', ids: [] });
    else if (this.#isTipStale(span.upTo - span.parentMs))
      push({ kind: 'reason', why: 'boundary', ids: [] });
    this.#sleep();
  }

  /**
   * Clients date a transaction by the newest block. If the clock has jumped past that window while
   * the block was stored, every transaction would expire until the next idle block.
   */
  #isTipStale(ageMs: bigint): boolean {
    const { maxIdleMs, maxTxWindowMs } = this.#needs.executor.at.chain.consensus;
    return Number(ageMs) > Math.max(maxTxWindowMs, maxIdleMs * this.#needs.rate);
  }

  /** The mempool has new transactions. */
  noteAdded(): void {
    this.#noteChange();
    this.#reportTransactions();
  }

  #noteChange(): void {
    const { mempool, executor } = this.#needs;
    this.#lastChange = { size: mempool.size, height: executor.at.parent.height };
  }

  /**
   * A transaction that the proposer has given up waits here until it expires. On a stepped clock
   * that time may never come, so it must not cause one empty block after another.
   */
  #isPassedOver(): boolean {
    const { mempool, executor, clock } = this.#needs;
    if (mempool.size !== this.#lastChange.size) this.#noteChange();
    const blocks = executor.at.parent.height - this.#lastChange.height;
    return clock.stepped !== undefined && blocks >= MAX_FAILURES;
  }

  /** Once a height: more of them change nothing. */
  #reportTransactions(): void {
    const { mempool, push } = this.#needs;
    if (this.#toldOfTxs || mempool.size === 0) return;
    this.#toldOfTxs = true;
    push({ kind: 'reason', why: 'transactions', ids: mempool.waitingIds() });
  }

  #sleep(): void {
    const { executor, clock, timers, rate } = this.#needs;
    this.#cancel?.();
    const now = clock.chainNowMs();
    const next = nextBoundaryMs(executor.at.chain, now);
    if (next === undefined) return;
    this.#cancel = timers.after(Number(next - now) / rate + 1, () => this.look());
  }

  stop(): void {
    this.#stopped = true;
    this.#cancel?.();
  }
}
