// A page: 128 consecutive rows of a sheet in one array of equal slots, with the Merkle tree above
// them. It is the unit in which rows are stored, leave memory and come back.
import { copySpan, createView } from '../../../core/src/codec/buffer.js';
import { SALT_BYTES } from '../../../core/src/sheets.js';
import type { AnyTable } from '../table.js';
import { decodeSpan } from './rowCodec.js';
import { copyHash, createRows, HASH_WORDS, hashPairs, hashRows, type Rows } from './rows.js';

export const PAGE_LEVELS = 7;
export const PAGE_ROWS = 2 ** PAGE_LEVELS;

const NO_BYTES = new Uint8Array(0);

export class Page {
  /** Row 0 of the page is row `number * PAGE_ROWS` of the sheet. */
  readonly number: number;
  /** The nodes in heap order: the root at 1, the children of i at 2i and 2i + 1. */
  readonly hashes = new Int32Array(2 * PAGE_ROWS * HASH_WORDS);
  readonly #lengths = new Uint32Array(PAGE_ROWS);
  #cells = NO_BYTES;
  #view = createView(NO_BYTES);
  #slots = 0;
  #slotBytes = 0;

  constructor(number: number) {
    this.number = number;
  }

  get bytes(): number {
    return this.#cells.length + this.hashes.byteLength;
  }

  /** A view that is valid until the page is next written. */
  read(slot: number): Uint8Array | undefined {
    const from = slot * this.#slotBytes;
    const length = this.#lengths[slot] as number;
    return length === 0 ? undefined : this.#cells.subarray(from, from + length);
  }

  /** 0 for an absent row. */
  measure(slot: number): number {
    return this.#lengths[slot] as number;
  }

  /** The value of a row; undefined for an absent one. */
  decode(table: AnyTable, slot: number): unknown {
    const from = slot * this.#slotBytes;
    const length = this.#lengths[slot] as number;
    if (length === 0) return undefined;
    return decodeSpan(table, this.#cells, from + SALT_BYTES, from + length);
  }

  /** Whether the row equals a span of the bytes, apart from the salts. */
  hasValue(slot: number, bytes: Uint8Array, from: number, to: number): boolean {
    if (this.#lengths[slot] !== to - from) return false;
    const shift = slot * this.#slotBytes - from;
    for (let i = from + SALT_BYTES; i < to; i++)
      if (this.#cells[i + shift] !== bytes[i]) return false;
    return true;
  }

  /** An empty span removes the row. Leaves the hashes as they are. */
  write(slot: number, source: DataView, from: number, to: number): void {
    if (to > from && (slot >= this.#slots || to - from > this.#slotBytes))
      this.#grow(slot + 1, to - from);
    copySpan(source, from, to, this.#view, slot * this.#slotBytes);
    this.#lengths[slot] = to - from;
  }

  /** Copies a row to `at` in `target`, and returns the end of the copy. */
  copyRow(slot: number, target: DataView, at: number): number {
    const from = slot * this.#slotBytes;
    return copySpan(this.#view, from, from + this.measure(slot), target, at);
  }

  #grow(slots: number, rowBytes: number): void {
    const old = Array.from({ length: this.#slots }, (_, slot) => this.read(slot));
    // Small communities fill a part of one page only.
    if (slots > this.#slots) this.#slots = slots <= 32 && this.number === 0 ? 32 : PAGE_ROWS;
    if (rowBytes > this.#slotBytes) this.#slotBytes = rowBytes + 8 + (rowBytes >> 4);
    this.#cells = new Uint8Array(this.#slots * this.#slotBytes);
    this.#view = createView(this.#cells);
    old.forEach((row, slot) => {
      if (row !== undefined) this.#cells.set(row, slot * this.#slotBytes);
    });
  }

  /** A copy of the rows that are present, with their numbers in the sheet. */
  listRows(): Rows {
    let count = 0;
    let size = 0;
    for (let slot = 0; slot < this.#slots; slot++) {
      size += this.measure(slot);
      if (this.measure(slot) > 0) count++;
    }
    const rows = createRows(count, size);
    const view = createView(rows.bytes);
    for (let slot = 0, i = 0, at = 0; slot < this.#slots; slot++) {
      if (this.measure(slot) === 0) continue;
      at = this.copyRow(slot, view, at);
      rows.numbers[i] = this.number * PAGE_ROWS + slot;
      rows.ends[i++] = at;
    }
    return rows;
  }

  /** Computes every hash from the rows. */
  rehash(rows: Rows = this.listRows()): void {
    const { hashes } = this;
    const leaves = hashRows(rows);
    hashes.fill(0);
    rows.numbers.forEach((number, i) => {
      copyHash(leaves, i, hashes, PAGE_ROWS + (number % PAGE_ROWS));
    });
    for (let width = PAGE_ROWS; width > 1; width /= 2) {
      const above = hashPairs(hashes.subarray(width * HASH_WORDS, 2 * width * HASH_WORDS));
      hashes.set(above, (width / 2) * HASH_WORDS);
    }
  }
}
