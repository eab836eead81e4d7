// Decides which pages stay in memory: all that a store does not have yet, those of sheets that
// every period writes, and a bounded cache of the others.
import type { Page } from './page.js';
import type { PageKeeper, PageSource, Sheet } from './sheet.js';

/** Stored pages of past periods that are kept for the next reader. */
const CACHE_BYTES = 16 * 2 ** 20;
/**
 * Above this number of homes the cache grows with them. A settlement reads several sheets in the
 * order of ids, so it would read a page for nearly each row if they did not fit.
 */
const HOMES_PER_CACHE = 20_000;

export interface Unstored {
  readonly sheet: Sheet;
  /** The `tick` of the first write that the stored page lacks. */
  readonly since: number;
}

export class Residency implements PageKeeper {
  /** Without one, no page is ever stored, and none leaves memory. */
  source: PageSource | undefined;
  cacheBytes = CACHE_BYTES;
  /** Households that have a number. */
  homes = 0;
  /** Counts the blocks that have written rows. */
  tick = 0;
  /** Oldest first. */
  readonly unstored = new Map<Page, Unstored>();
  readonly #cached = new Map<Page, Sheet>();
  #cachedBytes = 0;
  readonly #isPermanent: (sheet: Sheet) => boolean;

  constructor(isPermanent: (sheet: Sheet) => boolean) {
    this.#isPermanent = isPermanent;
  }

  noteLoaded(sheet: Sheet, page: Page): void {
    if (this.#isPermanent(sheet)) return;
    const maxBytes = this.cacheBytes * Math.max(1, this.homes / HOMES_PER_CACHE);
    for (const [old, ofSheet] of this.#cached) {
      if (this.#cachedBytes + page.bytes <= maxBytes) break;
      this.#uncache(old);
      ofSheet.unload(old);
    }
    this.#cached.set(page, sheet);
    this.#cachedBytes += page.bytes;
  }

  noteWritten(sheet: Sheet, page: Page): void {
    this.#uncache(page);
    if (!this.unstored.has(page)) this.unstored.set(page, { sheet, since: this.tick });
  }

  /** The page and its sheet's index are on the disk. */
  noteStored(page: Page): void {
    const sheet = this.unstored.get(page)?.sheet;
    this.unstored.delete(page);
    if (sheet !== undefined) this.noteLoaded(sheet, page);
  }

  /** Proofs of recent heights may still read a removed sheet, so it keeps what it has loaded. */
  forget(sheet: Sheet): void {
    for (const page of sheet.listLoaded()) {
      this.unstored.delete(page);
      this.#uncache(page);
    }
  }

  #uncache(page: Page): void {
    if (this.#cached.delete(page)) this.#cachedBytes -= page.bytes;
  }
}
