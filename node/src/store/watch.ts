// Goes through all blocks again and again while the node runs, from the newest down: bits rot in
// files that no start reads (decision 0024). What it finds is told once and stays in `damage`. The
// state is in memory, and what votes need of the chain: a node with an old block damaged goes on.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Log, Timers } from '../ports.js';
import { type StoreRole, withWayOut } from '../../../platform/src/trouble.js';
import { descend, type LinksOf } from './check.js';
import type { BlockStore } from './store.js';

/** In which time all blocks are looked into, ms (reliability D17). */
const ROUND_MS = 86_400_000;
/** Between two blocks, ms: a short chain needs no haste, a very long one takes more than a day. */
const MOST_MS = 1000;
const LEAST_MS = 10;

/** The pause between two steps of a round. */
export const computePauseMs = (steps: number): number =>
  Math.min(MOST_MS, Math.max(LEAST_MS, Math.floor(ROUND_MS / steps)));

export interface StoreWatchNeeds {
  readonly store: BlockStore;
  readonly linksOf: LinksOf;
  readonly timers: Timers;
  readonly log: Pick<Log, 'error'>;
  readonly dataDir: string;
  readonly findRole?: () => StoreRole;
}

export class StoreWatch {
  readonly #needs: StoreWatchNeeds;
  #blocks: Iterator<bigint> | undefined;
  #cancel: (() => void) | undefined;
  /** What was found; it ends the watch. */
  damage: ProtocolError | undefined;

  constructor(needs: StoreWatchNeeds) {
    this.#needs = needs;
  }

  start(): void {
    this.#cancel = this.#needs.timers.after(this.#pauseMs(), () => {
      this.#look();
      if (this.damage === undefined) this.start();
    });
  }

  stop(): void {
    this.#cancel?.();
  }

  #pauseMs(): number {
    const tip = this.#needs.store.tip();
    const blocks = tip === undefined ? 1 : Number(tip.height - tip.base) + 1;
    return computePauseMs(blocks);
  }

  #look(): void {
    const { store, linksOf } = this.#needs;
    this.#blocks ??= descend(store, linksOf);
    try {
      if (this.#blocks.next().done) this.#blocks = undefined;
    } catch (cause) {
      this.found(cause, 'an old block is damaged');
    }
  }

  /** Also for what others find. */
  found(cause: unknown, message: string): void {
    const error = withWayOut(cause, this.#needs.dataDir, this.#needs.findRole?.());
    if (!(error instanceof ProtocolError)) throw error;
    this.damage = error;
    this.#needs.log.error({ code: error.code, error: error.message }, message);
  }
}
