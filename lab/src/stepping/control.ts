// What a developer can do with a stepped chain: advance it, take a snapshot, and revert to one.
// `busbar/testing` calls this directly, and `busbar dev --step` serves it over JSON-RPC.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { advanceToPhase, findNextStart } from './phases.js';
import type { Snapshots } from './snapshots.js';
import type { Stepper } from './stepper.js';

/** A chain that runs. Chain time is the wall time of its stepper. */
export interface SteppedChain<Memory> {
  readonly stepper: Stepper;
  readonly client: Pick<RpcClient, 'call'>;
  /** The state that a snapshot keeps beside the files. */
  readonly memory: Memory;
  /** Closes the chain's files, runs `work`, and goes on from the files and from `memory`. */
  pause(work: () => void, memory: Memory): Promise<void>;
}

export interface Saved<Memory> {
  readonly memory: Memory;
  readonly timeMs: number;
  readonly height: number;
  readonly startMs: number | undefined;
}

/** A time further ahead is taken for a mistake, such as microseconds. */
const MAX_ADVANCE_DAYS = 400;

export class ChainControl<Memory> {
  readonly #chain: SteppedChain<Memory>;
  readonly #snapshots: Snapshots<Saved<Memory>>;
  #queue: Promise<unknown> = Promise.resolve();
  /** Of the period that was last advanced to a phase. */
  #startMs: number | undefined;

  constructor(chain: SteppedChain<Memory>, snapshots: Snapshots<Saved<Memory>>) {
    this.#chain = chain;
    this.#snapshots = snapshots;
  }

  get nowMs(): number {
    return this.#chain.stepper.nowMs;
  }

  /** Runs `work` after everything that was requested before. */
  enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /** Throws USAGE, NOT_READY. */
  advanceTo(timeMs: number): Promise<void> {
    return this.#enqueueAdvance(() => this.#advanceTo(timeMs));
  }

  advanceBy(ms: number): Promise<void> {
    return this.#enqueueAdvance(() => {
      if (typeof ms !== 'number')
        throw new ProtocolError('USAGE', 'advanceBy: expected a number of ms, such as 60_000');
      return this.#advanceTo(this.nowMs + ms);
    });
  }

  /**
   * Returns the start of the period. By default that is the period of the previous call, until it
   * has passed `phase`, and then the next one.
   */
  advanceToPhase(phase: string, givenStartMs?: number): Promise<number> {
    return this.#enqueueAdvance(async () => {
      const needs = { client: this.#chain.client, advanceTo: this.#advanceTo };
      // Phases are read from the newest block, which may be older than the clock.
      await this.#chain.stepper.makeBlock();
      let startMs = givenStartMs ?? this.#startMs;
      if (startMs !== undefined) this.#checkReach(startMs);
      const hasMoved = startMs !== undefined && (await advanceToPhase(needs, phase, startMs));
      if (startMs === undefined || (!hasMoved && givenStartMs === undefined)) {
        startMs = await findNextStart(needs, phase);
        await advanceToPhase(needs, phase, startMs);
      }
      this.#startMs = startMs;
      return startMs;
    });
  }

  takeSnapshot(): Promise<string> {
    return this.enqueue(async () => {
      // Work that is under way, such as an order on its way to a block, belongs to the snapshot.
      await this.#chain.stepper.makeBlock();
      const height = Number((await this.#chain.client.call('node_status', {})).height.final);
      const { memory } = this.#chain;
      const saved = { memory, timeMs: this.nowMs, height, startMs: this.#startMs };
      let id = '';
      await this.#chain.pause(() => {
        id = this.#snapshots.save(saved);
      }, memory);
      return id;
    });
  }

  /** A snapshot can be used any number of times. Throws NOT_FOUND. */
  revert(id: string): Promise<void> {
    return this.enqueue(async () => {
      const { memory, timeMs, height, startMs } = this.#snapshots.getMemory(id);
      await this.#chain.pause(() => {
        this.#snapshots.restore(id);
        this.#chain.stepper.revert({ timeMs, height });
      }, memory);
      this.#startMs = startMs;
    });
  }

  #enqueueAdvance<T>(advance: () => Promise<T>): Promise<T> {
    return this.enqueue(async () => {
      const result = await advance();
      await this.#chain.stepper.appendBlock();
      return result;
    });
  }

  #checkReach(timeMs: number): void {
    if (timeMs > this.nowMs + MAX_ADVANCE_DAYS * DAY_MS)
      throw new ProtocolError('USAGE', `advance by at most ${MAX_ADVANCE_DAYS} days at a time`, {
        limit: MAX_ADVANCE_DAYS,
      });
  }

  readonly #advanceTo = (timeMs: number): Promise<void> => {
    if (!Number.isSafeInteger(timeMs) || timeMs < this.nowMs)
      throw new ProtocolError(
        'USAGE',
        `expected a time in whole ms, from ${new Date(this.nowMs).toISOString()} on; to go back, ` +
          'revert to a snapshot',
      );
    this.#checkReach(timeMs);
    return this.#chain.stepper.advanceTo(timeMs, { endsWithBlock: true });
  };
}
