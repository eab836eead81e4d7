// A column of the archive: bytes that are appended once and read back in the same order. Columns
// are compressed together, with the similar ones next to each other (decision 0038).
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompressSync, constants } from 'node:zlib';
import { assert } from '../../../../core/src/assert.js';

/** 9 saves 1 % in three times the time, 10 saves 3 % in thirty. */
const QUALITY = 5;

export const asBuffer = (bytes: Uint8Array): Buffer =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

/** Runs in another thread. */
export function compress(plain: Uint8Array): Promise<Uint8Array> {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: QUALITY,
    [constants.BROTLI_PARAM_SIZE_HINT]: plain.length,
  };
  return promisify(brotliCompress)(plain, { params });
}

export class Column {
  #bytes: Uint8Array;
  #at = 0;

  /** Give the stored bytes to read a column, and none to write one. */
  constructor(bytes: Uint8Array = new Uint8Array(16)) {
    this.#bytes = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.#at);
  }

  put(byte: number): void {
    if (this.#at === this.#bytes.length) this.#grow(1);
    this.#bytes[this.#at++] = byte;
  }

  take(): number {
    assert(this.#at < this.#bytes.length, 'a column holds what is read from it');
    return this.#bytes[this.#at++] as number;
  }

  putBytes(bytes: Uint8Array): void {
    if (this.#at + bytes.length > this.#bytes.length) this.#grow(bytes.length);
    this.#bytes.set(bytes, this.#at);
    this.#at += bytes.length;
  }

  takeBytes(length: number): Uint8Array {
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }

  /** Seven bits to a byte. The upper bytes may go to another column, which compresses better. */
  putCount(count: number, upper: Column = this): void {
    const more = Math.floor(count / 128);
    this.put(more > 0 ? 128 + (count % 128) : count);
    if (more > 0) upper.putCount(more);
  }

  takeCount(upper: Column = this): number {
    const byte = this.take();
    return byte < 128 ? byte : byte - 128 + 128 * upper.takeCount();
  }

  putSized(bytes: Uint8Array): void {
    this.putCount(bytes.length);
    this.putBytes(bytes);
  }

  takeSized(): Uint8Array {
    return this.takeBytes(this.takeCount());
  }

  #grow(more: number): void {
    const bytes = new Uint8Array(2 * (this.#at + more));
    bytes.set(this.#bytes);
    this.#bytes = bytes;
  }
}

export type Triple = readonly [Column, Column, Column];

/** The columns of one table. Its reader asks for them in the order in which its writer did. */
export class ColumnSet {
  /** Signatures, salts and hashes, which do not compress. */
  readonly noise: Column;
  readonly #triples: Triple[] = [];
  #used = 0;

  constructor(packed?: Uint8Array) {
    const stored = packed && new Column(packed);
    this.noise = new Column(stored?.takeSized());
    if (stored === undefined) return;
    const plain = new Column(brotliDecompressSync(stored.takeSized()));
    const count = plain.takeCount();
    const lengths = Array.from({ length: 3 * count }, () => plain.takeCount());
    const columns = lengths.map((length) => new Column(plain.takeBytes(length)));
    for (let i = 0; i < count; i++)
      this.#triples.push([columns[i], columns[count + i], columns[2 * count + i]] as Triple);
  }

  nextTriple(): Triple {
    const place = this.#used++;
    this.#triples[place] ??= [new Column(), new Column(), new Column()];
    return this.#triples[place];
  }

  async pack(): Promise<Uint8Array> {
    const columns = ([0, 1, 2] as const).flatMap((i) => this.#triples.map((all) => all[i].written));
    const [plain, packed] = [new Column(), new Column()];
    plain.putCount(this.#triples.length);
    for (const bytes of columns) plain.putCount(bytes.length);
    for (const bytes of columns) plain.putBytes(bytes);
    packed.putSized(this.noise.written);
    packed.putSized(await compress(plain.written));
    return packed.written;
  }
}
