// What a running node does with blocks as they get old, a little at a time and one thing after the
// other: it prunes them, where its operator wants that, and puts them into the archive.
import type { Hash } from '../../../core/src/hash.js';
import type { Log, Timers } from '../ports.js';
import { archiveSome } from './archiving.js';
import { DAY_MS, dropSome, pruneSome } from './prune.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { RetentionDays } from './retention.js';
import type { BlockStore } from './store.js';

/** So often it looks for blocks that have become old, wall ms. */
const LOOK_MS = 1000;
/** Looks that the archive leaves out after it had nothing to take: each reads two blocks. */
const RESTS = 60;
/** After so many blocks their space is given back to the disk. */
const COMPACT_EVERY = 10_000;

export interface AgeingNeeds {
  readonly store: BlockStore;
  readonly timers: Timers;
  readonly log: Pick<Log, 'error'>;
  readonly chainId: Hash;
  readonly genesis?: Pick<Genesis, 'annulled'>;
  /** undefined: all blocks stay. */
  readonly pruneAfterDays?: number | undefined;
  readonly retentionDays?: RetentionDays | undefined;
}

export class Ageing {
  readonly #needs: AgeingNeeds;
  #cancel: (() => void) | undefined;
  #work: Promise<void> | undefined;
  #sinceCompact = 0;
  #rests = 0;
  #isStopped = false;

  constructor(needs: AgeingNeeds) {
    this.#needs = needs;
  }

  start(): void {
    if (this.#isStopped) return;
    const { store, timers, log } = this.#needs;
    this.#cancel = timers.after(LOOK_MS, () => {
      this.#work = store
        .maintain(() => this.#step())
        .then(
          () => this.start(),
          (error: Error) => log.error({ error: error.message }, 'pruning and archiving stopped'),
        );
    });
  }

  async #step(): Promise<void> {
    const { store, chainId, pruneAfterDays: days, retentionDays = {} } = this.#needs;
    // Ages are counted from the newest block.
    if (findAnnulment(this.#needs.genesis ?? {}, store.tip()?.height ?? 0n)) return;
    if (days !== undefined)
      this.#sinceCompact += await pruneSome(store, { chainId, keepMs: BigInt(days) * DAY_MS });
    if (this.#rests > 0) this.#rests -= 1;
    else {
      const blocks = (await archiveSome(store)) + (await dropSome(store, retentionDays));
      this.#sinceCompact += blocks;
      if (blocks === 0) this.#rests = RESTS;
    }
    if (this.#sinceCompact < COMPACT_EVERY || this.#isStopped) return;
    this.#sinceCompact = 0;
    await store.compact();
  }

  /** When it resolves the store may be closed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel?.();
    await this.#work;
  }
}
