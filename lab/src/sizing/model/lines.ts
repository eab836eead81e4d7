// The full mesh between simulated nodes: a latency for each link, an uplink for each node, and
// frames that get lost. As on the node's two streams (consensus 3a.4), small frames leave one after
// the other and do not wait for large ones; the copies of a large one share the uplink and end
// together. What a frame means is not known here.
import { FRAME_HEAD_BYTES } from '../../../../node/src/net/frames.js';
import { LARGE_PAYLOAD_BYTES } from '../../../../node/src/net/limits.js';
import type { Prng } from '../../discreteEvents/prng.js';
import type { EventQueue } from '../../discreteEvents/queue.js';
import { FRAME_MS, LATENCY_SPREAD, PACKET_HEAD_BYTES, PACKET_HEAD_SHARE } from './costs.js';

export interface Sized {
  readonly from: number;
  /** Of the payload. */
  readonly bytes: number;
}

export interface LinesNeeds<Frame> {
  readonly queue: EventQueue;
  readonly prng: Prng;
  readonly nodes: number;
  readonly latencyMs: number;
  /** 0 to 1. */
  readonly loss: number;
  readonly bytesPerMs: number;
  readonly deliver: (to: number, frame: Frame) => void;
  /** A large frame is on its way: its first bytes and its last ones come at these times. */
  readonly onLarge: (to: number, frame: Frame, during: readonly [number, number]) => void;
}

/** What a node has sent. */
export interface Traffic {
  frames: number;
  /** Of payloads, as the node's metrics count them. */
  bytes: number;
  /** With the heads of frames and packets. */
  wireBytes: number;
}

interface Uplink extends Traffic {
  /** From when on it is free for a small frame, and for a large one. */
  smallMs: number;
  largeMs: number;
}

/** All that arrives within one millisecond: with a thousand nodes, tens of thousands of frames. */
interface Arrivals<Frame> {
  readonly to: number[];
  readonly frames: Frame[];
}

export const wireBytesOf = (bytes: number): number =>
  FRAME_HEAD_BYTES + bytes + Math.max(PACKET_HEAD_BYTES, bytes * PACKET_HEAD_SHARE);

/** The latency of one link. */
export const drawLatency = (prng: Prng, meanMs: number): number =>
  meanMs * (1 + LATENCY_SPREAD * (prng.next() / 2 ** 31 - 1));

export class Lines<Frame extends Sized> {
  readonly #needs: LinesNeeds<Frame>;
  /** By from x nodes + to. */
  readonly #latencies: Float32Array;
  readonly #uplinks: readonly Uplink[];
  readonly #due = new Map<number, Arrivals<Frame>>();
  /** Sent by all, lost or not. */
  frames = 0;

  constructor(needs: LinesNeeds<Frame>) {
    const { nodes, prng, latencyMs } = needs;
    this.#needs = needs;
    this.#latencies = new Float32Array(nodes * nodes);
    for (let a = 0; a < nodes; a++)
      for (let b = 0; b < a; b++) {
        const ms = drawLatency(prng, latencyMs);
        this.#latencies[a * nodes + b] = ms;
        this.#latencies[b * nodes + a] = ms;
      }
    const idle = (): Uplink => ({ frames: 0, bytes: 0, wireBytes: 0, smallMs: 0, largeMs: 0 });
    this.#uplinks = Array.from({ length: nodes }, idle);
  }

  get traffic(): readonly Readonly<Traffic>[] {
    return this.#uplinks;
  }

  latencyMs(from: number, to: number): number {
    return this.#latencies[from * this.#needs.nodes + to] as number;
  }

  /** To one node, or to all others; from `atMs` on. Gives the number of copies that will come. */
  send(frame: Frame, only: number | undefined, atMs: number): number {
    const { nodes, prng, loss, bytesPerMs, onLarge } = this.#needs;
    const uplink = this.#uplinks[frame.from] as Uplink;
    const copies = only === undefined ? nodes - 1 : 1;
    const wireBytes = wireBytesOf(frame.bytes);
    this.frames += copies;
    uplink.frames += copies;
    uplink.bytes += copies * frame.bytes;
    uplink.wireBytes += copies * wireBytes;
    const isLarge = frame.bytes >= LARGE_PAYLOAD_BYTES;
    const eachMs = wireBytes / bytesPerMs;
    const startMs = Math.max(atMs, uplink.smallMs);
    uplink.largeMs = Math.max(startMs, uplink.largeMs) + copies * eachMs;
    if (!isLarge) uplink.smallMs = startMs + copies * eachMs;
    let coming = 0;
    for (let i = 1; i <= copies; i++) {
      if (loss > 0 && prng.chance(loss)) continue;
      const to = only ?? (frame.from + i) % nodes;
      const latencyMs = this.latencyMs(frame.from, to);
      const sentMs = Math.max(atMs + i * FRAME_MS, isLarge ? uplink.largeMs : startMs + i * eachMs);
      if (isLarge) onLarge(to, frame, [startMs + latencyMs, sentMs + latencyMs]);
      this.#arrive(to, frame, sentMs + latencyMs);
      coming += 1;
    }
    return coming;
  }

  #arrive(to: number, frame: Frame, atMs: number): void {
    const { queue } = this.#needs;
    const ms = Math.max(Math.round(atMs), Math.ceil(queue.now()));
    let arrivals = this.#due.get(ms);
    if (arrivals === undefined) {
      arrivals = { to: [], frames: [] };
      this.#due.set(ms, arrivals);
      queue.after(ms - queue.now(), () => this.#deliver(ms));
    }
    arrivals.to.push(to);
    arrivals.frames.push(frame);
  }

  #deliver(ms: number): void {
    const { to, frames } = this.#due.get(ms) as Arrivals<Frame>;
    this.#due.delete(ms);
    const { nodes, deliver } = this.#needs;
    if (to.length <= nodes) to.forEach((node, i) => void deliver(node, frames[i] as Frame));
    else for (const i of byNode(to, nodes)) deliver(to[i] as number, frames[i] as Frame);
  }
}

/** Places of arrivals, node by node and each in its order: a node's state stays in the cache. */
function byNode(to: readonly number[], nodes: number): Uint32Array {
  const next = new Uint32Array(nodes + 1);
  for (const node of to) next[node + 1] = (next[node + 1] as number) + 1;
  for (let node = 1; node < nodes; node++)
    next[node] = (next[node] as number) + (next[node - 1] as number);
  const places = new Uint32Array(to.length);
  to.forEach((node, i) => {
    places[next[node] as number] = i;
    next[node] = (next[node] as number) + 1;
  });
  return places;
}
