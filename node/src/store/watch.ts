// Goes through all blocks again and again while the node runs, from the newest down: bits rot in
// files that no start reads (decision 0024). What it finds is told once and stays in `damage` until
// it is repaired. What votes need is in memory: a node with an old block damaged goes on.
import { ProtocolError } from '../../../core/src/errors.js';
import { findStoreDamage, recordDamage } from '../backup/damage.js';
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
  readonly log: Pick<Log, 'error' | 'warn'>;
  readonly dataDir: string;
  readonly findRole?: () => StoreRole;
  /** A start can then rebuild the store from it. */
  readonly hasBackup?: boolean;
}

export class StoreWatch {
  readonly #needs: StoreWatchNeeds;
  #blocks: Iterator<bigint> | undefined;
  #cancel: (() => void) | undefined;
  #isRecorded = false;
  damage: ProtocolError | undefined;

  constructor(needs: StoreWatchNeeds) {
    this.#needs = needs;
  }

  start(): void {
    this.#cancel = this.#needs.timers.after(this.#pauseMs(), () => {
      this.#look();
      this.start();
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
      this.#blocks = undefined;
      this.found(cause, 'an old block is damaged');
    }
  }

  /** Also for what others find. */
  found(cause: unknown, message: string): void {
    if (!(cause instanceof ProtocolError)) throw cause;
    if (this.damage !== undefined) return;
    const { dataDir, findRole, hasBackup, log } = this.#needs;
    this.damage = withWayOut(cause, dataDir, { role: findRole?.(), hasBackup }) as ProtocolError;
    this.#isRecorded =
      cause.code === 'STORE_DAMAGED' &&
      recordDamage(dataDir, 'store', { remaining: [cause.message] });
    log.error({ code: cause.code, error: this.damage.message }, message);
  }

  /** Any other damage is found again. */
  noteRepaired(leaves: number): void {
    this.damage = undefined;
    recordDamage(this.#needs.dataDir, 'store', { repaired: leaves, remaining: [] });
    this.#needs.log.warn(
      { leaves },
      'the stored state was damaged and is repaired: check the disk',
    );
  }

  /** Takes over what the backup's check has found or repaired. Returns whether damage is new. */
  follow(): boolean {
    const noted = findStoreDamage(this.#needs.dataDir);
    if (noted === undefined && this.#isRecorded) this.damage = undefined;
    if (noted === undefined || this.damage !== undefined) return false;
    this.found(new ProtocolError('STORE_DAMAGED', noted), 'the store is damaged');
    return true;
  }
}
