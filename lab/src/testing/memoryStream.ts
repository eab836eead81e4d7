// One end of a stream of bytes between two parts of one process.
import { EventEmitter } from 'node:events';
import type { ByteStream } from '../../../rpc/src/server/textStream.js';

/** As with a socket, nothing arrives during the call that sends it, and the order is kept. */
export class MemoryStream implements ByteStream {
  status: 'open' | 'closed' = 'open';
  #peer: MemoryStream = this;
  readonly #events = new EventEmitter();
  readonly #unread: Uint8Array[] = [];
  #isPaused = false;

  static createPair(): readonly [MemoryStream, MemoryStream] {
    const [first, second] = [new MemoryStream(), new MemoryStream()];
    [first.#peer, second.#peer] = [second, first];
    return [first, second];
  }

  get writeBufferLength(): number {
    return this.#peer.#unread.reduce((sum, bytes) => sum + bytes.length, 0);
  }

  addEventListener(type: string, listener: (event: { readonly data: Uint8Array }) => void): void {
    this.#events.on(type, listener);
    this.#deliverSoon();
  }

  send(bytes: Uint8Array): boolean {
    this.#peer.#unread.push(bytes);
    this.#peer.#deliverSoon();
    return true;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#deliverSoon();
  }

  /** The peer closes when it has read all that was sent. */
  async close(): Promise<void> {
    this.#end();
    this.#peer.#deliverSoon();
  }

  abort(): void {
    this.#end();
    this.#peer.#end();
  }

  #end(): void {
    if (this.status === 'closed') return;
    this.status = 'closed';
    setImmediate(() => this.#events.emit('close'));
  }

  #deliverSoon(): void {
    setImmediate(() => this.#deliver());
  }

  #deliver(): void {
    while (this.status === 'open' && !this.#isPaused && this.#events.listenerCount('message') > 0) {
      const data = this.#unread.shift();
      if (data === undefined) break;
      this.#events.emit('message', { data });
    }
    if (this.#unread.length === 0 && this.#peer.status === 'closed') this.#end();
  }
}
