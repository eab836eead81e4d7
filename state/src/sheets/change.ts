// What a block does to its sheets. A change is computed without writing to a sheet, so a block that
// is not decided costs nothing to forget. Applying it gives what it has replaced, through
// which recent heights stay provable.
import { createView } from '../../../core/src/codec/buffer.js';
import { HASH_BYTES, type Hash } from '../../../core/src/hash.js';
import { SHEET_LEVELS } from '../../../core/src/sheets.js';
import { Slab } from '../../../core/src/slab.js';
import { type Page, PAGE_LEVELS, PAGE_ROWS } from './page.js';
import {
  copyHash,
  createRows,
  findSorted,
  findStart,
  HASH_WORDS,
  hashPairs,
  hashRows,
  type Rows,
  viewBytes,
} from './rows.js';
import type { Sheet } from './sheet.js';

/** The nodes of one level that change, by ascending position. */
export interface Nodes {
  readonly positions: readonly number[];
  readonly hashes: Int32Array;
}

export interface SheetChange {
  readonly sheet: Sheet;
  readonly rows: Rows;
  /** From the hashes of the rows up to the root. */
  readonly levels: readonly Nodes[];
}

/** Everything that a block does to sheets. */
export interface SheetsUpdate {
  readonly changes: readonly SheetChange[];
  readonly removed: readonly Sheet[];
}

export const copyRoot = ({ levels }: SheetChange): Hash =>
  viewBytes((levels[SHEET_LEVELS] as Nodes).hashes).slice() as Hash;

function listParents(positions: readonly number[]): number[] {
  const parents: number[] = [];
  for (const position of positions)
    if (parents[parents.length - 1] !== position >> 1) parents.push(position >> 1);
  return parents;
}

/**
 * Writes both children of each parent into `pairs` from index `from` on: the new node if there is
 * one, else the old. Returns the next index.
 */
function gatherPairs({ sheet, levels }: SheetChange, pairs: Int32Array, from: number): number {
  const level = levels.length - 1;
  const { positions, hashes } = levels[level] as Nodes;
  let to = from;
  for (let i = 0; i < positions.length; to += 2) {
    const left = (positions[i] as number) & ~1;
    for (let side = 0; side < 2; side++)
      if (positions[i] === left + side) copyHash(hashes, i++, pairs, to + side);
      else sheet.copyNode(level, left + side, pairs, to + side);
  }
  return to;
}

const slab = new Slab(16_384);

/** In a small block, new memory for each level would cost more than its hashes. */
function takeHashes(count: number): Int32Array {
  const { buffer, byteOffset } = slab.take(count * HASH_BYTES);
  return new Int32Array(buffer, byteOffset, count * HASH_WORDS);
}

/** Hashes the new rows of all sheets, and then each level above them in one call. */
export function computeChanges(
  writes: readonly Pick<SheetChange, 'sheet' | 'rows'>[],
): readonly SheetChange[] {
  const changes = writes.map(({ sheet, rows }) => {
    // `Array.from` would run an iterator.
    const positions: number[] = [];
    for (let i = 0; i < rows.numbers.length; i++) positions.push(rows.numbers[i] as number);
    const levels: Nodes[] = [{ positions, hashes: hashRows(rows) }];
    return { sheet, rows, levels };
  });
  if (changes.length === 0) return [];
  // No level has more new nodes than there are new rows.
  const mostWords = HASH_WORDS * changes.reduce((sum, { rows }) => sum + rows.numbers.length, 0);
  const pairs = new Int32Array(2 * mostWords);
  for (let level = 0; level < SHEET_LEVELS; level++) {
    let children = 0;
    for (const change of changes) children = gatherPairs(change, pairs, children);
    const hashes = hashPairs(pairs.subarray(0, children * HASH_WORDS), takeHashes(children / 2));
    let at = 0;
    for (const { levels } of changes) {
      const positions = listParents((levels[level] as Nodes).positions);
      const end = at + positions.length * HASH_WORDS;
      levels.push({ positions, hashes: hashes.subarray(at, end) });
      at = end;
    }
  }
  return changes;
}

/** What a change has replaced. Hashes within a page are cheaper to compute than to keep. */
export interface Replaced {
  readonly rows: Rows;
  /**
   * For each level from the roots of the pages up: a count, the positions, and their hashes. It is
   * one array, because the blocks after an outage each change thousands of sheets.
   */
  readonly upper: Int32Array;
}

function packLevels(levels: readonly Nodes[]): Int32Array {
  const packed = new Int32Array(
    levels.reduce((sum, { positions, hashes }) => sum + 1 + positions.length + hashes.length, 0),
  );
  let at = 0;
  for (const { positions, hashes } of levels) {
    packed[at++] = positions.length;
    for (const position of positions) packed[at++] = position;
    packed.set(hashes, at);
    at += hashes.length;
  }
  return packed;
}

/** The hash that a node above the pages had before a change; undefined: it did not change. */
export function findReplacedNode(
  { upper }: Replaced,
  level: number,
  position: number,
): Int32Array | undefined {
  let at = 0;
  for (let below = PAGE_LEVELS; below < level; below++)
    at += 1 + (upper[at] as number) * (1 + HASH_WORDS);
  const hashesAt = at + 1 + (upper[at] as number);
  const index = findSorted(upper.subarray(at + 1, hashesAt), position);
  const from = hashesAt + index * HASH_WORDS;
  return index < 0 ? undefined : upper.subarray(from, from + HASH_WORDS);
}

/** Writes rows into their pages, which are given by number, and returns the old rows. */
function replaceRows(pages: readonly Page[], { numbers, ends, bytes }: Rows): Rows {
  let size = 0;
  for (let i = 0; i < numbers.length; i++) {
    const row = numbers[i] as number;
    size += (pages[row >> PAGE_LEVELS] as Page).measure(row % PAGE_ROWS);
  }
  const before = createRows(numbers.length, size);
  before.numbers.set(numbers);
  const [source, saved] = [createView(bytes), createView(before.bytes)];
  for (let i = 0; i < numbers.length; i++) {
    const row = numbers[i] as number;
    const page = pages[row >> PAGE_LEVELS] as Page;
    before.ends[i] = page.copyRow(row % PAGE_ROWS, saved, findStart(before.ends, i));
    page.write(row % PAGE_ROWS, source, findStart(ends, i), ends[i] as number);
  }
  return before;
}

/** Writes the change into its sheet. The change is used up. */
export function applyChange({ sheet, rows, levels }: SheetChange): Replaced {
  const pages: Page[] = [];
  for (const number of (levels[PAGE_LEVELS] as Nodes).positions)
    pages[number] = sheet.openPage(number);
  const before = replaceRows(pages, rows);
  levels.forEach(({ positions, hashes }, level) => {
    if (level < PAGE_LEVELS) sheet.writePageNodes(level, positions, hashes);
    else sheet.swapNodes(level, positions, hashes);
  });
  return { rows: before, upper: packLevels(levels.slice(PAGE_LEVELS)) };
}
