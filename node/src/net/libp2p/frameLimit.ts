// How many frames of yamux one connection may send. What a text costs is charged to the home that
// sends it (rpc/src/server/budget.ts), but a frame need not lead to a text: pings, of which 60 KB
// hold 5,000, are answered below, each by itself, and that took a third of a second of the event
// loop.
import { ProtocolError } from '../../../../core/src/errors.js';

/** Types of frames, and the flag of one that opens a stream (or asks, where it is a ping). */
const [DATA, PING, SYN] = [0, 2, 1];
/** To open a stream costs about as much as so many other frames. */
const OPENING = 8;

const MOST_BURSTS = 4;

export interface Rates {
  /** So many may come at once, after a pause. */
  readonly burst: number;
  readonly perSecond: number;
}

/** Counts what a peer sends against what it may send: a burst, then so many a second. */
export class Allowance {
  readonly #now: () => number;
  #rates: Rates;
  #left: number;
  #filledAt: number;

  constructor(rates: Rates, now: () => number = () => performance.now()) {
    this.#now = now;
    this.#rates = rates;
    this.#left = rates.burst;
    this.#filledAt = now();
  }

  widen(rates: Rates): void {
    this.#left += rates.burst - this.#rates.burst;
    this.#rates = rates;
  }

  /** Beyond the burst too, but what is not taken for long does not add up. */
  give(count: number): void {
    this.#left = Math.min(this.#left + count, MOST_BURSTS * this.#rates.burst);
  }

  /** Uses up so much of it; false where less was left. */
  take(count: number): boolean {
    const { burst, perSecond } = this.#rates;
    const now = this.#now();
    const given = ((now - this.#filledAt) * perSecond) / 1000;
    this.#filledAt = now;
    this.#left = Math.max(this.#left, Math.min(burst, this.#left + given));
    if (this.#left < count) return false;
    this.#left -= count;
    return true;
  }
}

interface Header {
  readonly type: number;
  readonly flag: number;
}

/** What is used of a muxer of yamux. */
export interface FrameMuxer {
  handleFrame: (frame: { readonly header: Header }) => void;
  sendFrame: (header: Header, data?: unknown) => boolean;
}

/** Counts the frames that come over a muxer; what is thrown there ends the connection. */
export function limitFrames(muxer: FrameMuxer, allowed: Allowance): void {
  const handle = muxer.handleFrame.bind(muxer);
  const send = muxer.sendFrame.bind(muxer);
  muxer.handleFrame = (frame) => {
    const { type, flag } = frame.header;
    if (!allowed.take((flag & SYN) !== 0 && type !== PING ? OPENING : 1))
      throw new ProtocolError(
        'WIRE_LIMIT',
        'the client sent too many frames for the number of messages',
      );
    handle(frame);
  };
  muxer.sendFrame = (header, data) => {
    // The far end may answer each of these with a frame that makes room.
    if (header.type === DATA) allowed.give(1);
    return send(header, data);
  };
}
