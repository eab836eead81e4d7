// The sheets as they were after one block: the present ones, seen through the changes that undo
// each later block. A version refers only to newer ones, so it is freed with its last reader.
import { createView } from '../../../core/src/codec/buffer.js';
import { present } from '../../../core/src/assert.js';
import type { Hash } from '../../../core/src/hash.js';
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

export class SheetsVersion {
  readonly #live: ReadonlyMap<number, Sheet>;
  #later: (Undo & { readonly version: SheetsVersion }) | undefined;

  constructor(live: ReadonlyMap<number, Sheet>) {
    this.#live = live;
  }

  /** Keeps what the next block has replaced or removed, and returns the version after it. */
  advance({ changes, removed }: Undo): SheetsVersion {
    this.#later = { changes, removed, version: new SheetsVersion(this.#live) };
    return this.#later.version;
  }

  /** A sheet that the state tree of this version names, with its later changes, oldest first. */
  open(serial: number): PastSheet {
    const undone: Replaced[] = [];
    let sheet = this.#live.get(serial);
    for (let later = this.#later; later !== undefined; later = later.version.#later) {
      const change = later.changes.get(serial);
      if (change !== undefined) undone.push(change);
      sheet ??= later.removed.get(serial);
    }
    return new PastSheet(present(sheet, 'the sheet of a recent height is kept'), undone);
  }
}

/** Valid until the next block is applied. */
export class PastSheet {
  readonly #sheet: Sheet;
  readonly #undone: readonly Replaced[];

  constructor(sheet: Sheet, undone: readonly Replaced[]) {
    this.#sheet = sheet;
    this.#undone = undone;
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
    const page = new Page(number >> PAGE_LEVELS);
    for (let slot = 0; slot < PAGE_ROWS; slot++) {
      const row = this.read(page.number * PAGE_ROWS + slot);
      if (row !== undefined) page.write(slot, createView(row), 0, row.length);
    }
    page.rehash();
    return Array.from({ length: SHEET_LEVELS }, (_, level) => {
      const node = new Int32Array(HASH_WORDS);
      if (level >= PAGE_LEVELS) this.#copyUpper(level, (number >> level) ^ 1, node);
      else copyHash(page.hashes, ((PAGE_ROWS + (number % PAGE_ROWS)) >> level) ^ 1, node, 0);
      return viewBytes(node) as Hash;
    });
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
