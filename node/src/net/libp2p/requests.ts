// Request and answer, each on a stream of its own, so that megabytes of blocks never stand before a
// vote. One frame each way: type 0 a request, 1 an answer, 2 a refusal. Time limits are for a line
// that stands still, not for one that is slow.
import { type ByteStream, byteStream } from '@libp2p/utils';
import { ProtocolError } from '../../../../core/src/errors.js';
import { MAX_DIRECT_MESSAGE_BYTES } from '../../../../core/src/limits.js';
import { encodeFrame, FRAME_HEAD_BYTES, type Frame, FrameDecoder } from '../frames.js';
import {
  ANSWER_TIMEOUT_MS,
  LONGEST_EXCHANGE_MS,
  MAX_REQUEST_BYTES,
  MAX_REQUESTS,
  MAX_REQUESTS_PER_PEER,
  WRITE_SLICE_BYTES,
} from '../limits.js';
import type { PeerKey, RequestOptions } from '../transport.js';
import type { Connection, Stream } from './host.js';

export const SYNC_PROTOCOL = '/busbar/sync/1';
const REQUEST = 0;
const ANSWER = 1;
const REFUSAL = 2;

/** One exchange over a stream. Whatever goes wrong rejects the call under way, and no other. */
class Exchange {
  readonly #stream: Stream;
  readonly #bytes: ByteStream<Stream>;
  readonly #silenceMs: number;
  readonly #end = AbortSignal.timeout(LONGEST_EXCHANGE_MS);

  /** `silenceMs`: how long nothing may come, or nothing be taken. */
  constructor(stream: Stream, silenceMs: number) {
    this.#stream = stream;
    const maxBufferSize = FRAME_HEAD_BYTES + MAX_DIRECT_MESSAGE_BYTES;
    this.#bytes = byteStream(stream, { maxBufferSize });
    this.#silenceMs = silenceMs;
  }

  #signal(): AbortSignal {
    return AbortSignal.any([this.#end, AbortSignal.timeout(this.#silenceMs)]);
  }

  /** The first frame that comes. */
  async read(maxBytes: number): Promise<Frame> {
    const frames: Frame[] = [];
    const decoder = new FrameDecoder(maxBytes, (frame) => frames.push(frame));
    for (;;) {
      const chunk = await this.#bytes.read({ signal: this.#signal() });
      if (chunk === null) throw new ProtocolError('PEER_REFUSED', 'the stream ended');
      decoder.push(chunk.subarray());
      if (frames[0] !== undefined) return frames[0];
    }
  }

  async write(frame: Frame): Promise<void> {
    const all = encodeFrame(frame);
    for (let at = 0; at < all.length; at += WRITE_SLICE_BYTES) {
      const slice = all.subarray(at, at + WRITE_SLICE_BYTES);
      await this.#bytes.write(slice, { signal: this.#signal() });
    }
  }

  async close(): Promise<void> {
    try {
      await this.#stream.close({ signal: this.#signal() });
    } catch (cause) {
      this.abort(cause);
    }
  }

  /** Gives what happened as a ProtocolError. */
  abort(cause: unknown): ProtocolError {
    const error = cause instanceof ProtocolError ? cause : refusalOf(cause);
    this.#stream.abort(error);
    return error;
  }
}

/** What libp2p rejects with: errors, and of a stream that closes its event. */
function refusalOf(cause: unknown): ProtocolError {
  const { name, message } = Object(cause) as Partial<Error>;
  if (name === 'TimeoutError' || name === 'AbortError')
    return new ProtocolError('PEER_REFUSED', 'the peer did not respond in time');
  return new ProtocolError('PEER_REFUSED', message ?? 'the stream ended');
}

export interface AskOptions extends RequestOptions {
  readonly protocol: string;
}

/**
 * Asks over a connection that stands; `timeoutMs` without a byte of the answer end the question.
 * Rejects with PEER_REFUSED, WIRE_FORMAT or WIRE_LIMIT.
 */
export async function ask(
  connection: Connection,
  bytes: Uint8Array,
  { protocol, timeoutMs: silenceMs }: AskOptions,
): Promise<Uint8Array> {
  let stream: Stream;
  try {
    const signal = AbortSignal.timeout(silenceMs);
    stream = await connection.newStream(protocol, { signal });
  } catch (error) {
    throw new ProtocolError('PEER_REFUSED', `could not open a stream: ${(error as Error).message}`);
  }
  const exchange = new Exchange(stream, silenceMs);
  try {
    await exchange.write({ type: REQUEST, payload: bytes });
    const { type, payload } = await exchange.read(MAX_DIRECT_MESSAGE_BYTES);
    if (type !== ANSWER) throw new ProtocolError('PEER_REFUSED', 'the peer refused the request');
    void exchange.close();
    return payload;
  } catch (cause) {
    throw exchange.abort(cause);
  }
}

export interface AnswererOptions {
  readonly answer: (peer: PeerKey, bytes: Uint8Array) => Promise<Uint8Array>;
  readonly onRefused: (peer: PeerKey, why: string) => void;
}

/** Answers requests, a bounded number at a time. */
export class Answerer {
  readonly #options: AnswererOptions;
  readonly #perPeer = new Map<PeerKey, number>();
  #active = 0;

  constructor(options: AnswererOptions) {
    this.#options = options;
  }

  /** Never rejects: a peer that goes away in the middle is no fault of this node. */
  async handle(peer: PeerKey, stream: Stream): Promise<void> {
    const mine = this.#perPeer.get(peer) ?? 0;
    const isTooMuch = mine >= MAX_REQUESTS_PER_PEER || this.#active >= MAX_REQUESTS;
    if (!isTooMuch) this.#count(peer, 1);
    const exchange = new Exchange(stream, ANSWER_TIMEOUT_MS);
    try {
      if (isTooMuch) await exchange.write(this.#refuse(peer, 'too many concurrent requests'));
      else await exchange.write(await this.#answer(peer, await exchange.read(MAX_REQUEST_BYTES)));
      await exchange.close();
    } catch (cause) {
      this.#options.onRefused(peer, exchange.abort(cause).message);
    } finally {
      if (!isTooMuch) this.#count(peer, -1);
    }
  }

  #count(peer: PeerKey, by: 1 | -1): void {
    this.#active += by;
    const left = (this.#perPeer.get(peer) ?? 0) + by;
    if (left > 0) this.#perPeer.set(peer, left);
    else this.#perPeer.delete(peer);
  }

  async #answer(peer: PeerKey, request: Frame): Promise<Frame> {
    if (request.type !== REQUEST)
      throw new ProtocolError('WIRE_FORMAT', 'the message is not a valid request');
    try {
      return { type: ANSWER, payload: await this.#options.answer(peer, request.payload) };
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      return this.#refuse(peer, error.message);
    }
  }

  #refuse(peer: PeerKey, why: string): Frame {
    this.#options.onRefused(peer, why);
    return { type: REFUSAL, payload: new Uint8Array(0) };
  }
}
