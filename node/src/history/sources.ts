// Chooses the peer that a node asks for its history, and asks it with the request of block sync
// (consensus 8.1), which every release serves. One request is under way at a time.
import { toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { SYNC_MAX_BLOCKS } from '../../../core/src/limits.js';
import { readMessage, syncAnswer, syncRequest } from '../net/wire.js';
import type { Links, NodeClock } from '../ports.js';
import { type HistoryRecord, type RecordSpan, fetchRecords } from './records.js';

/** How long a peer is left alone after each kind of failure, ms. */
const REST_MS = { silent: 30_000, invalid: 3_600_000, lacking: 6 * 3_600_000 } as const;
type Failure = keyof typeof REST_MS;

/** Peers take turns of so many requests. With short turns, each would unpack every bundle. */
const REQUESTS_PER_TURN = 64;

export interface SentBlock {
  readonly block: Uint8Array;
  readonly certificate: Uint8Array;
}

export interface SourceNeeds {
  readonly links: Pick<Links, 'connected' | 'request'>;
  readonly clock: Pick<NodeClock, 'monotonicMs'>;
}

export class Sources {
  readonly #needs: SourceNeeds;
  readonly #resting = new Map<string, { readonly why: Failure; readonly untilMs: number }>();
  #requests = 0;

  constructor(needs: SourceNeeds) {
    this.#needs = needs;
  }

  #findFailure(peer: PublicKey): Failure | undefined {
    const rest = this.#resting.get(toHex(peer));
    return rest && rest.untilMs > this.#needs.clock.monotonicMs() ? rest.why : undefined;
  }

  /** undefined if all peers are resting. */
  choose(): PublicKey | undefined {
    const ready = this.#needs.links.connected().filter((peer) => !this.#findFailure(peer));
    return ready[Math.floor(this.#requests / REQUESTS_PER_TURN) % ready.length];
  }

  /** Whether there are peers, and each has said that it lacks the next block. */
  get doAllLack(): boolean {
    const peers = this.#needs.links.connected();
    return peers.length > 0 && peers.every((peer) => this.#findFailure(peer) === 'lacking');
  }

  noteFailure(peer: PublicKey, why: Failure): void {
    const untilMs = this.#needs.clock.monotonicMs() + REST_MS[why];
    this.#resting.set(toHex(peer), { why, untilMs });
  }

  /** Asks the peers again that lacked a block, once the node wants less of it. */
  forgetLacking(): void {
    for (const [peer, { why }] of this.#resting) if (why === 'lacking') this.#resting.delete(peer);
  }

  /** Like `fetch`, for a history that is copied. */
  async fetchRecords(peer: PublicKey, span: RecordSpan): Promise<readonly HistoryRecord[]> {
    this.#requests += 1;
    const records = await fetchRecords(this.#needs.links, peer, span);
    if (!records?.length) this.noteFailure(peer, records ? 'lacking' : 'silent');
    return records ?? [];
  }

  /** Some of the blocks `from` to `last`; none if the peer fails. It never rejects. */
  async fetch(peer: PublicKey, from: bigint, last: bigint): Promise<readonly SentBlock[]> {
    this.#requests += 1;
    const count = Math.min(SYNC_MAX_BLOCKS, Number(last - from) + 1);
    const request = encode(syncRequest, { from, count });
    const answer = await this.#needs.links.request(peer, request).catch(() => undefined);
    const blocks = answer && readMessage(syncAnswer, answer)?.blocks;
    if (!blocks?.length) this.noteFailure(peer, blocks ? 'lacking' : 'silent');
    return blocks?.slice(0, count) ?? [];
  }
}
