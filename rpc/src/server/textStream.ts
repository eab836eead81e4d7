// Texts over a stream of bytes, each after its length (u32): what a WebSocket is to programs beside
// a node, this is to homes (joining 1). Nothing is read while it is paused, and no more room is
// taken than the limit, whatever a length says. Bytes can follow a text after a zero byte, which
// JSON never contains.
import { EventEmitter } from 'node:events';
import { ProtocolError } from '../../../core/src/errors.js';
import type { ClientSocket } from './connection.js';

/** What a home and a node speak over libp2p: JSON-RPC in such texts, both ways. */
export const HOME_PROTOCOL = '/busbar/home/1';

/** What is used of a stream of libp2p. */
export interface ByteStream {
  readonly status: string;
  readonly writeBufferLength: number;
  send(bytes: Uint8Array): boolean;
  pause(): void;
  resume(): void;
  close(): Promise<void>;
  abort(error: Error): void;
  addEventListener(
    type: 'message',
    listener: (event: { readonly data: { subarray(): Uint8Array } }) => void,
  ): void;
  /** `end`: all that came has been read, and nothing more will come. */
  addEventListener(type: 'close' | 'end', listener: () => void): void;
}

export interface TextStreamOptions {
  /** Of one text that comes. */
  readonly maxBytes: number;
  /** Bytes that ever came from the other side; it is there as long as they grow. */
  readonly heard?: () => number;
  /** How long the far end may take to read the last of it, ms; tests: less. */
  readonly closingMs?: number;
}

const HEAD_BYTES = 4;
const CLOSING_MS = 30_000;

interface Part {
  readonly bytes: Uint8Array;
  filled: number;
}

const partOf = (length: number): Part => ({ bytes: new Uint8Array(length), filled: 0 });
const utf8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Emits `message` (text, false, bytes), `pong` and `close`, as sockets of `ws` do. Reading begins
 * with the first listener for messages: what came before it is not lost.
 */
export class TextStream extends EventEmitter implements ClientSocket {
  readonly OPEN = 1;
  isPaused = false;
  readonly #stream: ByteStream;
  readonly #options: TextStreamOptions;
  #heardBefore = 0;
  #isClosing = false;
  /** What came and was not looked at yet. */
  #rest: Uint8Array = new Uint8Array(0);
  #head = partOf(HEAD_BYTES);
  #body: Part | undefined;

  constructor(stream: ByteStream, options: TextStreamOptions) {
    super();
    this.#stream = stream;
    this.#options = options;
    stream.addEventListener('close', () => this.emit('close'));
    stream.addEventListener('end', () => this.close());
    this.on('newListener', (event) => {
      if (event !== 'message' || this.listenerCount('message') > 0) return;
      stream.addEventListener('message', ({ data }) => this.#push(data.subarray()));
    });
  }

  get readyState(): number {
    return this.#stream.status === 'open' && !this.#isClosing ? this.OPEN : this.OPEN + 1;
  }

  get bufferedAmount(): number {
    return this.#stream.writeBufferLength;
  }

  send(text: string | Buffer): void {
    this.sendWith(text);
  }

  sendWith(text: string | Buffer, bytes?: Uint8Array): void {
    if (this.readyState !== this.OPEN) return;
    const length = Buffer.byteLength(text) + (bytes ? 1 + bytes.length : 0);
    const frame = Buffer.allocUnsafe(HEAD_BYTES + length);
    frame.writeUInt32BE(length);
    const end =
      HEAD_BYTES +
      (typeof text === 'string' ? frame.write(text, HEAD_BYTES) : text.copy(frame, HEAD_BYTES));
    if (bytes !== undefined) frame.set(bytes, frame.writeUInt8(0, end));
    try {
      this.#stream.send(frame);
    } catch {
      // The connection below is ending, and the stream does not know it yet.
      this.terminate();
    }
  }

  /** Takes nothing more, and ends once the far end has read all that was sent, if it does soon. */
  close(): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    const late = setTimeout(() => this.terminate(), this.#options.closingMs ?? CLOSING_MS);
    late.unref();
    this.once('close', () => clearTimeout(late));
    this.#stream.close().catch((cause: Error) => this.#stream.abort(cause));
  }

  terminate(why = 'ended'): void {
    this.#isClosing = true;
    this.#stream.abort(new ProtocolError('PEER_REFUSED', why));
  }

  pause(): void {
    if (this.isPaused || this.readyState !== this.OPEN) return;
    this.isPaused = true;
    this.#stream.pause();
  }

  resume(): void {
    if (!this.isPaused || this.readyState !== this.OPEN) return;
    this.isPaused = false;
    this.#read();
    // What was here may have been too much again.
    if (!this.isPaused && this.readyState === this.OPEN) this.#stream.resume();
  }

  /** The streams of libp2p ask by themselves: here it is only looked whether something came. */
  ping(): void {
    const heard = this.#options.heard?.() ?? Number.POSITIVE_INFINITY;
    if (heard > this.#heardBefore) this.emit('pong');
    this.#heardBefore = heard;
  }

  #push(bytes: Uint8Array): void {
    this.#rest = this.#rest.length === 0 ? bytes : Buffer.concat([this.#rest, bytes]);
    this.#read();
  }

  #read(): void {
    while (!this.isPaused && this.#rest.length > 0 && this.readyState === this.OPEN)
      this.#rest = this.#rest.subarray(this.#take(this.#rest));
  }

  /** How many bytes went into the part that is being filled. */
  #take(bytes: Uint8Array): number {
    const part = this.#body ?? this.#head;
    const count = Math.min(part.bytes.length - part.filled, bytes.length);
    part.bytes.set(bytes.subarray(0, count), part.filled);
    part.filled += count;
    if (part.filled < part.bytes.length) return count;
    if (part === this.#head) this.#begin(Buffer.from(part.bytes).readUInt32BE());
    else this.#finish(part.bytes);
    return count;
  }

  #begin(length: number): void {
    this.#head.filled = 0;
    if (length === 0) this.terminate('received an empty message');
    else if (length > this.#options.maxBytes)
      this.terminate(`a message is larger than ${this.#options.maxBytes} bytes`);
    else this.#body = partOf(length);
  }

  #finish(bytes: Uint8Array): void {
    this.#body = undefined;
    const end = bytes.indexOf(0);
    let text: string;
    try {
      text = utf8.decode(end < 0 ? bytes : bytes.subarray(0, end));
    } catch {
      return this.terminate('a message is not valid UTF-8');
    }
    this.emit('message', text, false, end < 0 ? undefined : bytes.subarray(end + 1));
  }
}
