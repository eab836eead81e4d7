// The sheets as they were after one block: the present ones, seen through the changes that undo
// each later block. A version refers only to newer ones, so it is freed with its last reader.
import { createView } from '../../../core/src/codec/buffer.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { type Hash, ZERO_HASH } from '../../../core/src/hash.js';
import { SHEET_LEVELS } from '../../../core/src/sheets.js';
import { findReplacedNode, type Replaced } from './change.js';
import { Page, PAGE_LEVELS, PAGE_ROWS } from './page.js';
import { copyHash, findSorted, HASH_WORDS, readRow, viewBytes } from './rows.js';
import type { Sheet } from './sheet.js';

export interface Undo {
  /** By serial. */
  readonly changes: ReadonlyMap<number, Replaced>;
  readonly removed: ReadonlyMap<number, Sheet>;
}

/** The hashes of pages by their sheet's root and their number, the last one used at the end. */
type PageHashes = Map<string, Int32Array>;
/** Of 8 kB each. All homes of a page prove their rows under the same few roots. */
const MAX_HASHED_PAGES = 512;

export class SheetsVersion {
  readonly #live: ReadonlyMap<number, Sheet>;
  readonly #hashed: PageHashes;
  #later: (Undo & { readonly version: SheetsVersion }) | undefined;

  constructor(live: ReadonlyMap<number, Sheet>, hashed: PageHashes = new Map()) {
    this.#live = live;
    this.#hashed = hashed;
  }

  /** Keeps what the next block has replaced or removed, and returns the version after it. */
  advance({ changes, removed }: Undo): SheetsVersion {
    this.#later = { changes, removed, version: new SheetsVersion(this.#live, this.#hashed) };
    return this.#later.version;
  }

  /** A sheet that the state tree of this version names, with its later changes, oldest first. */
  open(serial: number, root: Hash): PastSheet {
    const undone: Replaced[] = [];
    let sheet = this.#live.get(serial);
    for (let later = this.#later; later !== undefined; later = later.version.#later) {
      const change = later.changes.get(serial);
      if (change !== undefined) undone.push(change);
      sheet ??= later.removed.get(serial);
    }
    const kept = present(sheet, 'the sheet of a recent height is kept');
    return new PastSheet(kept, undone, root, this.#hashed);
  }
}

/** Valid until the next block is applied. */
export class PastSheet {
  readonly #sheet: Sheet;
  readonly #undone: readonly Replaced[];
  readonly #root: Hash;
  readonly #hashed: PageHashes;

  constructor(sheet: Sheet, undone: readonly Replaced[], root: Hash, hashed: PageHashes) {
    this.#sheet = sheet;
    this.#undone = undone;
    this.#root = root;
    this.#hashed = hashed;
  }

  read(number: number): Uint8Array | undefined {
    for (const { rows } of this.#undone) {
      const index = findSorted(rows.numbers, number);
      if (index >= 0) return readRow(rows, index);
    }
    return this.#sheet.read(number);
  }

  /** The siblings of a row's path, from the row up. */
  listSiblings(number: number): readonly Hash[] {
    const name = `${number >> PAGE_LEVELS}/${keyText(this.#root)}`;
    const hashes = this.#hashed.get(name) ?? this.#hashPage(new Page(number >> PAGE_LEVELS));
    this.#hashed.delete(name);
    this.#hashed.set(name, hashes);
    if (this.#hashed.size > MAX_HASHED_PAGES)
      this.#hashed.delete(this.#hashed.keys().next().value ?? '');
    const node = new Int32Array(HASH_WORDS);
    const bytes = viewBytes(node);
    const siblings: Hash[] = [];
    for (let level = 0; level < SHEET_LEVELS; level++) {
      if (level >= PAGE_LEVELS) this.#copyUpper(level, (number >> level) ^ 1, node);
      else copyHash(hashes, ((PAGE_ROWS + (number % PAGE_ROWS)) >> level) ^ 1, node, 0);
      siblings.push(node.some((word) => word !== 0) ? (bytes.slice() as Hash) : ZERO_HASH);
    }
    return siblings;
  }

  #hashPage(page: Page): Int32Array {
    for (let slot = 0; slot < PAGE_ROWS; slot++) {
      const row = this.read(page.number * PAGE_ROWS + slot);
      if (row !== undefined) page.write(slot, createView(row), 0, row.length);
    }
    page.rehash();
    return page.hashes;
  }

  #copyUpper(level: number, position: number, out: Int32Array): void {
    for (const replaced of this.#undone) {
      const hash = findReplacedNode(replaced, level, position);
      if (hash === undefined) continue;
      out.set(hash);
      return;
    }
    this.#sheet.copyNode(level, position, out, 0);
  }
}
