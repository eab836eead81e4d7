// Some rows of one sheet in three arrays, and their hashes. A row is its salt and then the
// canonical bytes of its value. Hashes are held as eight words each, which copy faster than bytes.
import { HASH_BYTES, sha256Pairs, sha256Spans } from '../../../core/src/hash.js';

export interface Rows {
  /** Ascending. */
  readonly numbers: Uint32Array;
  /** Where each row ends in `bytes`. A row without bytes is absent. */
  readonly ends: Uint32Array;
  readonly bytes: Uint8Array;
}

export const HASH_WORDS = HASH_BYTES / 4;

/** Where a row begins in `bytes`. */
export const findStart = (ends: Uint32Array, index: number): number =>
  index === 0 ? 0 : (ends[index - 1] as number);

export function readRow({ ends, bytes }: Rows, index: number): Uint8Array | undefined {
  const [from, to] = [findStart(ends, index), ends[index] as number];
  return from === to ? undefined : bytes.subarray(from, to);
}

/** The index of a number in an ascending list, or -1. */
export function findSorted(numbers: ArrayLike<number>, number: number): number {
  let [low, high] = [0, numbers.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((numbers[middle] as number) < number) low = middle + 1;
    else high = middle;
  }
  return numbers[low] === number ? low : -1;
}

/** Room for `count` rows of `size` bytes together, in one piece of memory. */
export function createRows(count: number, size: number): Rows {
  const memory = new ArrayBuffer(8 * count + size);
  return {
    numbers: new Uint32Array(memory, 0, count),
    ends: new Uint32Array(memory, 4 * count, count),
    bytes: new Uint8Array(memory, 8 * count),
  };
}

export const viewBytes = (words: Int32Array): Uint8Array =>
  new Uint8Array(words.buffer, words.byteOffset, words.byteLength);

/** Copies the hash with index `from` of one array to index `to` of another. */
export function copyHash(source: Int32Array, from: number, target: Int32Array, to: number): void {
  for (let i = 0; i < HASH_WORDS; i++)
    target[to * HASH_WORDS + i] = source[from * HASH_WORDS + i] as number;
}

export function isEmptyHash(words: Int32Array, index: number): boolean {
  for (let i = index * HASH_WORDS; i < (index + 1) * HASH_WORDS; i++)
    if (words[i] !== 0) return false;
  return true;
}

/** One hash for each row; zeros for an absent one. */
export function hashRows(rows: Rows): Int32Array {
  const words = new Int32Array(rows.numbers.length * HASH_WORDS);
  sha256Spans(rows.bytes, rows.ends, viewBytes(words));
  return words;
}

/** The node above each two nodes; zeros above two empty ones. */
export function hashPairs(
  pairs: Int32Array,
  words: Int32Array = new Int32Array(pairs.length / 2),
): Int32Array {
  sha256Pairs(viewBytes(pairs), viewBytes(words));
  for (let i = 0; i < words.length / HASH_WORDS; i++)
    if (isEmptyHash(pairs, 2 * i) && isEmptyHash(pairs, 2 * i + 1))
      words.fill(0, i * HASH_WORDS, (i + 1) * HASH_WORDS);
  return words;
}
