// What stands between this node and one peer: the direct stream, beside it one for large frames
// where the peer offers that, and the watchdog's counters. A link never comes back: when it ends,
// another one is made.
import { u32be } from '../../../../core/src/bytes.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import type { Frame } from '../frames.js';
import { DOUBTFUL_AFTER_TICKS, LARGE_PAYLOAD_BYTES, PING_AFTER_TICKS } from '../limits.js';
import { isBulk, type PeerInfo, type PeerKey } from '../transport.js';
import type { Connection, Stream } from './host.js';
import { Lane } from './lane.js';

export const DIRECT_PROTOCOL = '/busbar/direct/1';
/** The same frames, those that are large or bulk. Peers without it get all on the direct stream. */
export const LARGE_PROTOCOL = '/busbar/large/1';
/**
 * Of the link itself, on the direct stream: empty it keeps a quiet link alive, with four bytes it
 * says how much was taken of the stream for large frames.
 */
const SIGN_TYPE = 0;
/** Why a link ends whose peer reads too slowly. */
export const OVERFLOW = 'the peer reads too slowly';
/** Of two connections with a peer this one is not kept. */
export const DUPLICATE = 'already connected';
export const REPLACED = 'replaced by another connection';

/**
 * Ends a connection, in the next turn of the loop: yamux writes the first frame of a stream that is
 * opened in this one from a microtask, and nobody catches that it cannot.
 */
export function hangUp(connection: Connection, why: string): void {
  setImmediate(() => connection.abort(new ProtocolError('PEER_REFUSED', why)));
}

export interface LinkEvents {
  onFrame(link: Link, frame: Frame): void;
  /** Once; `why` is for the log. */
  onEnd(link: Link, why: string): void;
  onDropped(link: Link, frames: number): void;
}

export interface LinkInit {
  readonly key: PeerKey;
  readonly connection: Connection;
  readonly stream: Stream;
  readonly events: LinkEvents;
  /** Bytes that ever came over the connection. */
  readonly heard: () => number;
}

export class Link {
  readonly info: PeerInfo;
  readonly connection: Connection;
  readonly #events: LinkEvents;
  readonly #heard: () => number;
  readonly #direct: Lane;
  #large: Lane | undefined;
  #ended = false;
  #idleTicks = 0;
  #silentTicks = 0;
  #heardAtTick: number;

  constructor({ key, connection, stream, events, heard }: LinkInit) {
    this.connection = connection;
    this.#events = events;
    this.#heard = heard;
    this.#heardAtTick = heard();
    this.#direct = this.#laneOf(stream);
    this.info = {
      key,
      address: connection.remoteAddr.toString(),
      connectedSinceMs: performance.now(),
      direction: connection.direction,
      ...(!connection.direct && { isRelayed: true }),
    };
  }

  #laneOf(stream: Stream, onTaken?: (bytes: number) => void): Lane {
    return new Lane({
      stream,
      ...(onTaken === undefined ? {} : { onTaken }),
      onFrame: (frame) => this.#take(frame),
      onEnd: (why) => this.end(why),
    });
  }

  #take(frame: Frame): void {
    if (this.#ended) return;
    const { type, payload } = frame;
    if (type !== SIGN_TYPE) this.#events.onFrame(this, frame);
    else if (payload.length === 4)
      this.#large?.taken(new DataView(payload.buffer, payload.byteOffset).getUint32(0));
  }

  /** Watchdog ticks since the last byte came. */
  get silentTicks(): number {
    return this.#heard() === this.#heardAtTick ? this.#silentTicks : 0;
  }

  /**
   * Whether this link stays when a second one with the same peer comes. Both sides keep a direct
   * one before a relayed one, and then the one that the lower key dialled; of two by the same
   * dialler the newer one, because a peer that dials again has lost the older one.
   */
  outranks(fresh: Link, self: PeerKey): boolean {
    if (this.silentTicks >= DOUBTFUL_AFTER_TICKS) return false;
    if (this.connection.direct !== fresh.connection.direct) return this.connection.direct;
    if (this.info.direction === fresh.info.direction) return false;
    const dialledHere = this.info.direction === 'outbound';
    return dialledHere === self < this.info.key;
  }

  /** Begins to read; frames may come before it returns. */
  open(): void {
    this.#direct.open();
  }

  /** From now on large frames go by this stream. */
  widen(stream: Stream): void {
    this.#large = this.#laneOf(stream, (bytes) => this.send(SIGN_TYPE, u32be(bytes)));
    this.#large.open();
  }

  isArriving(type: number): boolean {
    return this.#direct.arriving === type || this.#large?.arriving === type;
  }

  /** False when the frame was dropped. */
  send(type: number, payload: Uint8Array): boolean {
    if (this.#ended) return false;
    const isLarge = isBulk(type) || payload.length >= LARGE_PAYLOAD_BYTES;
    const lane = (isLarge ? this.#large : undefined) ?? this.#direct;
    if (lane === this.#direct) this.#idleTicks = 0;
    const result = lane.push({ type, payload });
    const { evicted } = lane.outbox;
    lane.outbox.evicted = 0;
    const dropped = evicted + (result === 'queued' ? 0 : 1);
    if (dropped > 0) this.#events.onDropped(this, dropped);
    if (result === 'overflow') this.end(OVERFLOW);
    return result === 'queued';
  }

  /** One tick of the watchdog: pings a quiet link. */
  tick(): void {
    this.#silentTicks = this.silentTicks + 1;
    this.#heardAtTick = this.#heard();
    this.#idleTicks++;
    if (this.#idleTicks >= PING_AFTER_TICKS && this.#direct.outbox.bytes === 0)
      this.send(SIGN_TYPE, new Uint8Array(0));
  }

  /** Nothing is taken or sent any more, and the connection ends. */
  end(why: string): void {
    if (this.#ended) return;
    this.#ended = true;
    hangUp(this.connection, why);
    this.#events.onEnd(this, why);
  }
}
