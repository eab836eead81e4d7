// Stands in for a node's store of pages. It caches none, so every read of a past period loads its
// page again and checks it against the sheet's root.
import type { Rows } from '../../src/sheets/rows.js';
import type { PageSource } from '../../src/sheets/sheet.js';
import type { Sheets } from '../../src/sheets/sheets.js';
import { Violation } from './history.js';

export class PageStore implements PageSource {
  readonly #pages = new Map<string, Rows>();
  readonly #indexes = new Map<number, Uint8Array>();

  readPage(serial: number, page: number): Rows | undefined {
    return this.#pages.get(`${serial}/${page}`);
  }

  readIndex(serial: number): Uint8Array | undefined {
    return this.#indexes.get(serial);
  }

  refuse(detail: string): never {
    throw new Violation('pages', detail);
  }

  /** Stores every changed page, and lets it leave memory. */
  store({ residency }: Sheets): void {
    residency.source = this;
    residency.cacheBytes = 0;
    for (const [page, { sheet }] of residency.unstored) {
      this.#pages.set(`${sheet.leaf.serial}/${page.number}`, page.listRows());
      this.#indexes.set(sheet.leaf.serial, sheet.copyIndex());
    }
    for (const page of [...residency.unstored.keys()]) residency.noteStored(page);
  }
}
