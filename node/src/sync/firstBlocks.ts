// Whether any node still has the first blocks of the chain with their transactions. Nobody needs
// them to trade, but once the last node has lost them they are gone for good: who runs such a
// node is told (consensus 8.2e).
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { Links, Log, Timers } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { readMessage, syncAnswer, syncRequest } from '../net/wire.js';

export interface FirstBlocksNeeds {
  readonly store: Pick<BlockStore, 'firstBlock'>;
  readonly links: Pick<Links, 'connected' | 'request'>;
  /** On a chain with retention, old blocks are meant to go. */
  readonly isExpected?: () => boolean;
  readonly timers: Timers;
  readonly log: Pick<Log, 'warn'>;
}

/** The first time, when most peers are connected; then once a day, ms. */
const FIRST_MS = 60_000;
const AGAIN_MS = 86_400_000;
const FIRST = 1n;

export class FirstBlocks {
  readonly #needs: FirstBlocksNeeds;
  #cancel: (() => void) | undefined;
  #isStopped = false;
  /** So many peers were asked, and none has them. */
  lackedBy: number | undefined;

  constructor(needs: FirstBlocksNeeds) {
    this.#needs = needs;
  }

  start(ms = FIRST_MS): void {
    if (this.#isStopped) return;
    this.#cancel = this.#needs.timers.after(ms, () => {
      void this.#look().finally(() => this.start(AGAIN_MS));
    });
  }

  async #look(): Promise<void> {
    const { store, links, log } = this.#needs;
    const own = store.firstBlock();
    const peers = links.connected();
    this.lackedBy = undefined;
    if (own === undefined || own <= FIRST || peers.length === 0) return;
    if (this.#needs.isExpected?.()) return;
    for (const peer of peers) if ((await this.#has(peer)) !== false) return;
    this.lackedBy = peers.length;
    log.warn({ code: 'HISTORY_PRUNED', peers: peers.length }, 'no node has the first blocks');
  }

  /** Whether a peer has them; undefined: it gave no answer, and nothing follows from that. */
  async #has(peer: PublicKey): Promise<boolean | undefined> {
    const question = encode(syncRequest, { from: FIRST, count: 1 });
    const answer = await this.#needs.links.request(peer, question).catch(() => undefined);
    const read = answer && readMessage(syncAnswer, answer);
    return read && read.blocks.length > 0;
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel?.();
  }
}
