// A sign-state's device in memory.
import { ProtocolError } from '../../core/src/errors.js';
import type { Device } from '../src/signer/device.js';

/** `lose` is a power cut: what was not synced is gone. */
export class MemoryDevice implements Device {
  #durable = new Uint8Array(0);
  #volatile = new Uint8Array(0);
  /** Set to make the next write or sync fail as a disk does. */
  failNext: 'write' | 'sync' | undefined;

  read(offset: number, length: number): Uint8Array {
    return this.#volatile.slice(offset, offset + length);
  }
  write(offset: number, bytes: Uint8Array): void {
    this.#fail('write');
    const size = Math.max(this.#volatile.length, offset + bytes.length);
    const next = new Uint8Array(size);
    next.set(this.#volatile);
    next.set(bytes, offset);
    this.#volatile = next;
  }
  sync(): void {
    this.#fail('sync');
    this.#durable = this.#volatile.slice();
  }
  close(): void {}
  lose(): void {
    this.#volatile = this.#durable.slice();
  }
  /** Flips bits of one byte, in memory and on the disk. */
  rot(offset: number, mask = 1): void {
    for (const bytes of [this.#volatile, this.#durable])
      if (offset < bytes.length) bytes[offset] = (bytes[offset] as number) ^ mask;
  }
  #fail(kind: 'write' | 'sync'): void {
    if (this.failNext !== kind) return;
    this.failNext = undefined;
    throw new ProtocolError('STORE_WRITE', `${kind} failed`);
  }
}
