// One sheet: rows by number under a Merkle tree by position. Its pages, and the index of their
// roots, are read from the node's store when they are needed, and checked against the sheet's root.
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { createView } from '../../../core/src/codec/buffer.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { SHEET_LEVELS, type SheetLeaf } from '../../../core/src/sheets.js';
import type { AnyTable } from '../table.js';
import { Page, PAGE_LEVELS, PAGE_ROWS } from './page.js';
import {
  copyHash,
  findStart,
  HASH_WORDS,
  hashPairs,
  isEmptyHash,
  type Rows,
  viewBytes,
} from './rows.js';

/** Where pages are kept that have left memory. */
export interface PageSource {
  readPage(serial: number, page: number): Rows | undefined;
  /** The roots of the sheet's pages, one after the other. */
  readIndex(serial: number): Uint8Array | undefined;
  /** Stops the node: it cannot execute blocks without the rows. */
  refuse(detail: string): never;
}

/** What a sheet needs of whoever decides which pages stay in memory. */
export interface PageKeeper {
  readonly source: PageSource | undefined;
  noteLoaded(sheet: Sheet, page: Page): void;
  noteWritten(sheet: Sheet, page: Page): void;
}

const NO_WORDS = new Int32Array(0);
const EMPTY = new Int32Array(HASH_WORDS);

/** The levels from the pages' roots up to the sheet's. */
function buildLevels(roots: Int32Array): Int32Array[] {
  const levels = [roots];
  for (let level = PAGE_LEVELS, below = roots; level < SHEET_LEVELS; level++) {
    const pairs = new Int32Array(Math.max(1, Math.ceil(below.length / HASH_WORDS / 2)) * 16);
    pairs.set(below);
    below = hashPairs(pairs);
    levels.push(below);
  }
  return levels;
}

export class Sheet {
  /** Key of its leaf, as text. */
  readonly key: string;
  leaf: SheetLeaf;
  readonly #keeper: PageKeeper;
  readonly #pages = new Map<number, Page>();
  /** Levels from PAGE_LEVELS up; undefined while they are only in the store. */
  #upper: Int32Array[] | undefined;

  constructor(key: string, leaf: SheetLeaf, keeper: PageKeeper) {
    this.key = key;
    this.leaf = leaf;
    this.#keeper = keeper;
    if (leaf.rows === 0) this.#upper = new Array(SHEET_LEVELS - PAGE_LEVELS + 1).fill(NO_WORDS);
  }

  get #source(): PageSource {
    return present(this.#keeper.source, 'a sheet that is not in memory has a store');
  }

  #readIndex(): Int32Array {
    const bytes = this.#source.readIndex(this.leaf.serial) ?? new Uint8Array(0);
    const roots = new Int32Array(Math.ceil(bytes.length / HASH_BYTES) * HASH_WORDS);
    viewBytes(roots).set(bytes);
    return roots;
  }

  #adoptIndex(roots: Int32Array): Int32Array[] {
    const levels = buildLevels(roots);
    if (!equalBytes(viewBytes(levels.at(-1) as Int32Array), this.leaf.root))
      this.#source.refuse(`the stored rows of sheet ${this.leaf.serial} do not match its root`);
    this.#upper = levels;
    return levels;
  }

  #getLevel(level: number): Int32Array {
    return (this.#upper ?? this.#adoptIndex(this.#readIndex()))[level - PAGE_LEVELS] as Int32Array;
  }

  /** The roots of its pages, as a store keeps them. */
  copyIndex(): Uint8Array {
    return viewBytes(this.#getLevel(PAGE_LEVELS)).slice();
  }

  get pageCount(): number {
    return this.#getLevel(PAGE_LEVELS).length / HASH_WORDS;
  }

  #fillPage(number: number, rows: Rows | undefined): Page {
    const page = new Page(number);
    if (rows === undefined) return page;
    const source = createView(rows.bytes);
    rows.numbers.forEach((row, i) => {
      page.write(row % PAGE_ROWS, source, findStart(rows.ends, i), rows.ends[i] as number);
    });
    return page;
  }

  /** undefined for a page without rows that is not in memory. */
  findPage(number: number): Page | undefined {
    const known = this.#pages.get(number);
    if (known !== undefined) return known;
    const roots = this.#getLevel(PAGE_LEVELS);
    if (number >= roots.length / HASH_WORDS || isEmptyHash(roots, number)) return undefined;
    const rows = this.#source.readPage(this.leaf.serial, number);
    const page = this.#fillPage(number, rows);
    page.rehash(rows);
    for (let i = 0; i < HASH_WORDS; i++)
      if (page.hashes[HASH_WORDS + i] !== roots[number * HASH_WORDS + i])
        this.#source.refuse(`page ${number} of sheet ${this.leaf.serial} is missing or damaged`);
    this.#pages.set(number, page);
    this.#keeper.noteLoaded(this, page);
    return page;
  }

  /** Only for a page whose rows are in the store. */
  unload(page: Page): void {
    this.#pages.delete(page.number);
    if (this.#pages.size === 0) this.#upper = undefined;
  }

  listLoaded(): Iterable<Page> {
    return this.#pages.values();
  }

  /** A view that is valid until the next block is applied. */
  read(number: number): Uint8Array | undefined {
    return this.findPage(number >> PAGE_LEVELS)?.read(number % PAGE_ROWS);
  }

  has(number: number): boolean {
    return (this.findPage(number >> PAGE_LEVELS)?.measure(number % PAGE_ROWS) ?? 0) > 0;
  }

  /** The value of a row; undefined for an absent one. */
  decode(table: AnyTable, number: number): unknown {
    return this.findPage(number >> PAGE_LEVELS)?.decode(table, number % PAGE_ROWS);
  }

  /** Copies the node at a position of a level, counted from the rows, to index `to` of `out`. */
  copyNode(level: number, position: number, out: Int32Array, to: number): void {
    if (level >= PAGE_LEVELS) {
      const nodes = this.#getLevel(level);
      if (position * HASH_WORDS < nodes.length) copyHash(nodes, position, out, to);
      else copyHash(EMPTY, 0, out, to);
      return;
    }
    const width = PAGE_ROWS >> level;
    const page = this.findPage(position >> (PAGE_LEVELS - level));
    if (page === undefined) copyHash(EMPTY, 0, out, to);
    else copyHash(page.hashes, width + (position % width), out, to);
  }

  /** Loads or makes a page, which then stays in memory until it has been stored. */
  openPage(number: number): Page {
    const page = this.findPage(number) ?? new Page(number);
    this.#pages.set(number, page);
    this.#keeper.noteWritten(this, page);
    return page;
  }

  /** Writes nodes of a level below the roots of the pages, which have been opened. */
  writePageNodes(level: number, positions: readonly number[], hashes: Int32Array): void {
    const width = PAGE_ROWS >> level;
    let page: Page | undefined;
    for (let i = 0; i < positions.length; i++) {
      const position = positions[i] as number;
      const number = position >> (PAGE_LEVELS - level);
      if (page?.number !== number) page = this.#pages.get(number) as Page;
      copyHash(hashes, i, page.hashes, width + (position & (width - 1)));
    }
  }

  /** Exchanges nodes of a level from the roots of the pages up with those in `hashes`. */
  swapNodes(level: number, positions: readonly number[], hashes: Int32Array): void {
    const nodes = this.#widen(level, positions.at(-1) as number);
    positions.forEach((position, i) => {
      const at = position * HASH_WORDS;
      for (let k = 0; k < HASH_WORDS; k++) {
        const old = nodes[at + k] as number;
        nodes[at + k] = hashes[i * HASH_WORDS + k] as number;
        hashes[i * HASH_WORDS + k] = old;
      }
    });
  }

  #widen(level: number, position: number): Int32Array {
    const nodes = this.#getLevel(level);
    if (position * HASH_WORDS < nodes.length) return nodes;
    const wider = new Int32Array((position + 1) * HASH_WORDS);
    wider.set(nodes);
    (this.#upper as Int32Array[])[level - PAGE_LEVELS] = wider;
    return wider;
  }

  /** Writes rows of the store's log over the stored pages. `finishReplay` checks the result. */
  replay(rows: Rows): void {
    const source = createView(rows.bytes);
    rows.numbers.forEach((row, i) => {
      const number = row >> PAGE_LEVELS;
      let page = this.#pages.get(number);
      if (page === undefined) {
        page = this.#fillPage(number, this.#source.readPage(this.leaf.serial, number));
        this.#pages.set(number, page);
        this.#keeper.noteWritten(this, page);
      }
      page.write(row % PAGE_ROWS, source, findStart(rows.ends, i), rows.ends[i] as number);
    });
  }

  finishReplay(): void {
    const stored = this.#readIndex();
    const pages = Math.max(stored.length / HASH_WORDS, Math.max(...this.#pages.keys()) + 1);
    const roots = new Int32Array(pages * HASH_WORDS);
    roots.set(stored);
    for (const page of this.#pages.values()) {
      page.rehash();
      copyHash(page.hashes, 1, roots, page.number);
    }
    this.#adoptIndex(roots);
  }
}
