// What a running node does with blocks as they get old, a little at a time and one thing after the
// other: it deletes those that have expired, and puts others into the archive.
import type { Log, Timers } from '../ports.js';
import { archiveSome } from './archiving.js';
import { DAY_MS } from './prune.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { BlockStore } from './store.js';
import { expireBundle, findExpiryEnd, findFirstKept, sweepAccounts } from './expiry.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { findOwnExpiry, hasRetention, type OwnNode } from '../ownRetention.js';

/** So often it looks for blocks that have become old, wall ms. */
const LOOK_MS = 1000;
/** Looks that the archive leaves out after it had nothing to take: each reads two blocks. */
const RESTS = 60;
/** After so many blocks their space is given back to the disk. */
const COMPACT_EVERY = 10_000;
/** Rewriting the files costs as much as the whole state, so it waits for up to so many days. */
const REWRITE_DAYS = 7;

export interface AgeingNeeds {
  readonly store: BlockStore;
  readonly timers: Timers;
  readonly log: Pick<Log, 'info' | 'warn' | 'error'>;
  /** Without it, nothing expires. */
  readonly node?: OwnNode;
  readonly genesis?: Pick<Genesis, 'annulled'>;
}

export class Ageing {
  readonly #needs: AgeingNeeds;
  #cancel: (() => void) | undefined;
  #work: Promise<void> | undefined;
  #sinceCompact = 0;
  #rests = 0;
  /** The time of the newest block at the last look, and the day and limit of the last expiry. */
  #lookedMs = 0n;
  #expired = '';
  #expires = false;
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
    const { store, node } = this.#needs;
    // Ages are counted from the newest block.
    if (findAnnulment(this.#needs.genesis ?? {}, store.tip()?.height ?? 0n)) return;
    if (node !== undefined) await this.#expire(node);
    if (this.#rests > 0) this.#rests -= 1;
    else {
      const blocks = await archiveSome(store, { isDaily: this.#expires });
      this.#sinceCompact += blocks;
      if (blocks === 0) this.#rests = RESTS;
    }
    if (this.#sinceCompact < COMPACT_EVERY || this.#isStopped) return;
    this.#sinceCompact = 0;
    await store.compact();
  }

  async #expire(node: OwnNode): Promise<void> {
    const { store, log } = this.#needs;
    const { executor } = node;
    const [{ chain }, { timeMs }] = [executor.at, executor.at.parent];
    if (store.tip() === undefined || timeMs === this.#lookedMs || !hasRetention(executor)) return;
    this.#lookedMs = timeMs;
    const { days, beforeMs } = findOwnExpiry(node);
    this.#expires = days > 0;
    const wanted = `${timeMs / DAY_MS} ${beforeMs}`;
    if (days === 0 || wanted === this.#expired) return;
    const end = await findExpiryEnd(store, chain, beforeMs);
    while (!this.#isStopped && (await expireBundle(store, chain, end)))
      log.info({ height: `${findFirstKept(store)}` }, 'deleted the contents of expired blocks');
    if (this.#isStopped) return;
    await sweepAccounts(store, (account) => executor.world().get(ACCOUNTS, account) !== undefined);
    this.#expired = wanted;
    const sinceMs = timeMs - store.scrubber.readRewrittenMs();
    const isDue = sinceMs < 0n || sinceMs >= BigInt(Math.min(days, REWRITE_DAYS)) * DAY_MS;
    if (isDue && store.retention.findFirst('bills') > 0n) await this.#scrub(timeMs);
  }

  async #scrub(nowMs: bigint): Promise<void> {
    const { store, log } = this.#needs;
    // This makes a new state checkpoint due, also on a quiet chain.
    if (store.changes.count !== undefined) store.changes.count = Number.POSITIVE_INFINITY;
    if (!(await store.scrubber.rewriteFiles(findFirstKept(store), nowMs)))
      log.warn({}, 'a long query keeps expired data in the files; trying again tomorrow');
  }

  /** When it resolves the store may be closed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel?.();
    await this.#work;
  }
}
