// A page: 128 consecutive rows of a sheet in one array of equal slots, with the Merkle tree above
// them. It is the unit in which rows are stored, leave memory and come back.
import { SALT_BYTES } from '../../../core/src/sheets.js';
import { copyHash, HASH_WORDS, hashPairs, hashRows, joinRows, type Rows } from './rows.js';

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
  #slots = 0;
  #slotBytes = 0;

  constructor(number: number) {
    this.number = number;
  }

  get bytes(): number {
    return this.#cells.length + this.hashes.byteLength;
  }

  /** A view, without its first `skip` bytes, that is valid until the page is next written. */
  read(slot: number, skip = 0): Uint8Array | undefined {
    const from = slot * this.#slotBytes;
    const length = this.#lengths[slot] as number;
    return length === 0 ? undefined : this.#cells.subarray(from + skip, from + length);
  }

  /** 0 for an absent row. */
  measure(slot: number): number {
    return this.#lengths[slot] as number;
  }

  /** Whether the row is a salt and then this value. */
  hasValue(slot: number, value: Uint8Array): boolean {
    if (this.#lengths[slot] !== SALT_BYTES + value.length) return false;
    const from = slot * this.#slotBytes + SALT_BYTES;
    for (let i = 0; i < value.length; i++) if (this.#cells[from + i] !== value[i]) return false;
    return true;
  }

  /** Leaves the hashes as they are. */
  write(slot: number, row: Uint8Array | undefined): void {
    if (row !== undefined) {
      if (slot >= this.#slots || row.length > this.#slotBytes) this.#grow(slot + 1, row.length);
      this.#cells.set(row, slot * this.#slotBytes);
    }
    this.#lengths[slot] = row?.length ?? 0;
  }

  #grow(slots: number, rowBytes: number): void {
    const old = Array.from({ length: this.#slots }, (_, slot) => this.read(slot));
    // Small communities fill a part of one page only.
    if (slots > this.#slots) this.#slots = slots <= 32 && this.number === 0 ? 32 : PAGE_ROWS;
    if (rowBytes > this.#slotBytes) this.#slotBytes = rowBytes + 8 + (rowBytes >> 4);
    this.#cells = new Uint8Array(this.#slots * this.#slotBytes);
    old.forEach((row, slot) => {
      if (row !== undefined) this.#cells.set(row, slot * this.#slotBytes);
    });
  }

  /** A copy of the rows that are present, with their numbers in the sheet. */
  listRows(): Rows {
    const numbers: number[] = [];
    const rows: Uint8Array[] = [];
    for (let slot = 0; slot < this.#slots; slot++) {
      const row = this.read(slot);
      if (row === undefined) continue;
      numbers.push(this.number * PAGE_ROWS + slot);
      rows.push(row);
    }
    return joinRows(numbers, rows);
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
