// Bytes and numbers that are the same in every run, but as random as real signatures, salts and
// amounts, so that the disk takes what it would.
import { createCipheriv } from 'node:crypto';

const ZEROS = new Uint8Array(65_536);

export class Filler {
  readonly #stream = createCipheriv('aes-128-ctr', new Uint8Array(16), new Uint8Array(16));
  #drawn = Buffer.alloc(0);
  #at = 0;

  drawBytes(length: number): Uint8Array {
    const at = this.#reserve(length);
    return new Uint8Array(this.#drawn.buffer, this.#drawn.byteOffset + at, length);
  }

  drawBelow(limit: number): number {
    const at = this.#reserve(4);
    return this.#drawn.readUInt32BE(at) % limit;
  }

  #reserve(length: number): number {
    if (this.#at + length > this.#drawn.length) {
      this.#drawn = this.#stream.update(ZEROS);
      this.#at = 0;
    }
    this.#at += length;
    return this.#at - length;
  }
}
