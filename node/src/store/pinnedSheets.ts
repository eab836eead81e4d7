// The stored sheets as they were after one block, read while later blocks are stored. It keeps the
// old value of each record that a block is about to replace, as snapshot/steady.ts does for leaves.
import { present } from '../../../core/src/assert.js';
import { keyBytes, keyText } from '../../../core/src/bytes.js';
import type { SheetLeaf } from '../../../core/src/sheets.js';
import type { Rows } from '../../../state/src/sheets/rows.js';
import { rangeOf, SPACE } from './keys.js';
import type { Kv } from './kv.js';
import { encodeColumns } from './pageFormat.js';
import { decodeLog, formatPageKey, openSheet, StoredPages } from './sheetRecords.js';

/** A sheet's index, or one of its pages, in the stored form. A page without rows has no bytes. */
export interface SheetPiece {
  readonly serial: number;
  /** undefined: the index. */
  readonly page: number | undefined;
  readonly bytes: Uint8Array;
}

const NO_BYTES = new Uint8Array(0);

export class PinnedSheets {
  readonly #kv: Kv;
  readonly #pages: StoredPages;
  /** undefined: there was no such record. */
  readonly #old = new Map<string, Uint8Array | undefined>();
  /** Sheets before this one have been read. */
  #serial = 0;

  constructor(kv: Kv) {
    this.#kv = kv;
    this.#pages = new StoredPages({
      get: (key) => (this.#old.has(keyText(key)) ? this.#old.get(keyText(key)) : kv.get(key)),
    });
  }

  /** Call it before a record is written or deleted. */
  keep(key: Uint8Array): void {
    const isDone = key[0] === SPACE.sheetPage && Buffer.from(key).readUInt32BE(1) < this.#serial;
    if (!isDone && !this.#old.has(keyText(key))) this.#old.set(keyText(key), this.#kv.get(key));
  }

  /** The logged rows of each sheet, oldest first. */
  async #readLog(): Promise<ReadonlyMap<number, readonly Rows[]>> {
    const keys = new Set<string>();
    for await (const page of this.#kv.pages({ ...rangeOf(SPACE.rowLog), keysOnly: true }))
      for (const [key] of page) keys.add(keyText(key));
    for (const text of this.#old.keys()) if (text.charCodeAt(0) === SPACE.rowLog) keys.add(text);
    const bySerial = new Map<number, Rows[]>();
    for (const text of [...keys].sort())
      for (const [serial, rows] of decodeLog(this.#pages.read(keyBytes(text)) ?? NO_BYTES)) {
        if (!bySerial.has(serial)) bySerial.set(serial, []);
        bySerial.get(serial)?.push(rows);
      }
    return bySerial;
  }

  /**
   * The index and then the pages of each sheet, checked against its root. `leaves` are by ascending
   * serial; one sheet at a time is in memory. Throws STORE_DAMAGED.
   */
  async *readPieces(leaves: readonly SheetLeaf[]): AsyncGenerator<SheetPiece> {
    const log = await this.#readLog();
    for (const leaf of leaves) {
      const { serial } = leaf;
      this.#serial = serial;
      const sheet = openSheet(leaf, this.#pages);
      for (const rows of log.get(serial) ?? []) sheet.replay(rows);
      if (log.has(serial)) sheet.finishReplay();
      const replayed = new Set(sheet.listLoaded());
      yield { serial, page: undefined, bytes: sheet.copyIndex() };
      for (let page = 0; page < sheet.pageCount; page++) {
        const found = sheet.findPage(page);
        if (found === undefined) yield { serial, page, bytes: NO_BYTES };
        else if (replayed.has(found))
          yield { serial, page, bytes: encodeUnlessEmpty(found.listRows()) };
        else {
          const bytes = present(this.#pages.read(formatPageKey(serial, page)), 'a checked page');
          yield { serial, page, bytes };
        }
      }
    }
  }
}

const encodeUnlessEmpty = (rows: Rows): Uint8Array =>
  rows.numbers.length === 0 ? NO_BYTES : encodeColumns(rows);
