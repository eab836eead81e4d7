// The transactions of a run: sent evenly, to the nodes in turn, each of which passes its own on to
// all others (node/src/net/spread.ts). They are not frames here but a steady flow, which takes its
// share of every uplink and thread, and is in every mempool one latency after it was sent.
import { u32be } from '../../../../core/src/bytes.js';
import { encode } from '../../../../core/src/codec/codec.js';
import { type Hash, sha256 } from '../../../../core/src/hash.js';
import { MAX_OPEN_IDS } from '../../../../core/src/limits.js';
import { txsMessage } from '../../../../node/src/net/wire.js';
import { FRAME_MS, SIGNATURE_MS, TX_BYTES } from './costs.js';
import { type Traffic, wireBytesOf } from './lines.js';
import type { Setting } from './setting.js';

const TX_FRAME_BYTES = encode(txsMessage, { txs: [new Uint8Array(TX_BYTES)] }).length;
/** Frames a second in which all nodes together pass transactions on; beyond, they are batches. */
const MAX_BATCHES = 500;
/** An Open names transactions that wait; only their number matters here. */
const IDS = Array.from({ length: MAX_OPEN_IDS }, (_, i) => sha256(u32be(i)));

export class Load {
  readonly #perMs: number;
  readonly #latencyMs: number;
  /** What each node sends of them in a millisecond. */
  readonly traffic: Readonly<Traffic>;
  /** Share of a thread that taking them in costs. */
  readonly busy: number;

  constructor({ txPerSecond, latencyMs }: Setting, nodes: number) {
    this.#perMs = txPerSecond / 1000;
    this.#latencyMs = latencyMs;
    const batch = Math.max(1, txPerSecond / MAX_BATCHES);
    const frames = ((this.#perMs / batch) * (nodes - 1)) / nodes;
    const bytes = batch * TX_FRAME_BYTES;
    this.traffic = { frames, bytes: frames * bytes, wireBytes: frames * wireBytesOf(bytes) };
    this.busy = this.#perMs * SIGNATURE_MS + 2 * frames * FRAME_MS;
  }

  /** When the transaction of that number is sent; never, without load. */
  sentMs(tx: number): number {
    return (tx + 0.5) / this.#perMs;
  }

  knownMs(tx: number): number {
    return this.sentMs(tx) + this.#latencyMs;
  }

  /** How many have reached the mempools by then. */
  knownBy(ms: number): number {
    return Math.max(0, Math.floor((ms - this.#latencyMs) * this.#perMs + 0.5));
  }

  idsOf(waiting: number): readonly Hash[] {
    return IDS.slice(0, waiting);
  }
}
