// The rows of the layout `sheets` on disk (decision 0049). Each block's batch holds one log record
// with the rows that it changes. A changed page is written some minutes later, in the batch of
// another block, and the log records that no page needs any more are deleted with it.
import { concatBytes, u32be, u64be } from '../../../core/src/bytes.js';
import type { ProtocolError } from '../../../core/src/errors.js';
import { PROOF_HEIGHTS } from '../../../core/src/limits.js';
import { TALLY_ROWS } from '../../../state/src/confirmation/tables.js';
import type { SheetChange, SheetsUpdate } from '../../../state/src/sheets/change.js';
import { type Page, PAGE_LEVELS } from '../../../state/src/sheets/page.js';
import type { Sheet } from '../../../state/src/sheets/sheet.js';
import { isPermanent, type Sheets } from '../../../state/src/sheets/sheets.js';
import { seal, unseal } from './envelope.js';
import { heightKey, heightOfKey, keyIn, rangeOf, SPACE } from './keys.js';
import type { Kv, KvWrite } from './kv.js';
import { encodeColumns, encodeRows } from './pageFormat.js';
import { PinnedSheets, type SheetPiece } from './pinnedSheets.js';
import {
  decodeLog,
  encodeLog,
  formatIndexKey,
  formatPageKey,
  openSheet,
  StoredPages,
} from './sheetRecords.js';

/** Chain ms after which a changed page is written. It bounds the log that a start replays. */
const WRITE_AFTER_MS = 600_000n;
/** A block writes so many overdue pages, and one more for each page that it changes. */
const PAGES_PER_BLOCK = 64;
/**
 * Catching up after an outage changes pages much faster than they age. Beyond so many, and one more
 * for every two households, the oldest are written early, at most `EARLY_PAGES_PER_BLOCK` a block.
 */
const MAX_UNSTORED_PAGES = 2304;
const EARLY_PAGES_PER_BLOCK = 384;

interface BlockAt {
  readonly height: bigint;
  readonly timeMs: bigint;
}

interface Logged extends BlockAt {
  readonly tick: number;
}

/** A sheet that has left the state. Its pages stay while its last heights can be proved. */
interface Removed {
  readonly height: bigint;
  readonly serial: number;
  readonly pages: number;
}

const formatRemovedKey = ({ height, serial }: Removed): Uint8Array =>
  keyIn(SPACE.sheetRemoved, concatBytes(u64be(height), u32be(serial)));

export interface SheetBatch {
  readonly writes: readonly KvWrite[];
  /** Call it when the writes are durable, before the block is applied. */
  readonly finish: () => void;
}

export class SheetStore {
  readonly #kv: Kv;
  readonly #onFatal: (error: ProtocolError) => void;
  /** What the state reads. A node cannot go on without a page, so damage stops it. */
  readonly #pages: StoredPages;
  readonly #pins = new Set<PinnedSheets>();
  /** The records of the log, oldest first. */
  #logged: Logged[] = [];
  #removed: Removed[] = [];

  constructor(kv: Kv, onFatal: (error: ProtocolError) => void) {
    this.#kv = kv;
    this.#onFatal = onFatal;
    this.#pages = new StoredPages(kv);
    this.#pages.onDamage = onFatal;
  }

  /** Lends `read` the sheets of the newest block that has been prepared. */
  async pin<T>(read: (pinned: PinnedSheets) => Promise<T>): Promise<T> {
    const pinned = new PinnedSheets(this.#kv);
    this.#pins.add(pinned);
    try {
      return await read(pinned);
    } finally {
      this.#pins.delete(pinned);
    }
  }

  /**
   * Checks the stored pages of the decided sheets against their roots, one page a step; blocks may
   * be stored between steps. Throws STORE_DAMAGED, and does not stop the node.
   */
  *checkPages({ bySerial, residency }: Sheets): Generator<void> {
    const stored = new StoredPages(this.#kv);
    for (const sheet of [...bySerial.values()]) {
      let copy: Sheet | undefined;
      for (let number = 0; bySerial.has(sheet.leaf.serial); number++) {
        const unstored = [...sheet.listLoaded()].filter((page) => residency.unstored.has(page));
        if (copy?.leaf !== sheet.leaf)
          copy = openSheet(sheet.leaf, {
            // The stored index is out of date until all pages of the sheet are written.
            readIndex: (serial) =>
              unstored.length > 0 ? sheet.copyIndex() : stored.readIndex(serial),
            readPage: (serial, page) => stored.readPage(serial, page),
            refuse: (detail) => stored.refuse(detail),
          });
        if (number >= copy.pageCount) break;
        if (!unstored.some((page) => page.number === number)) copy.findPage(number);
        yield;
      }
    }
  }

  /** Brings the sheets of a restored state tree up to the tip. Throws STORE_DAMAGED. */
  async open(sheets: Sheets): Promise<void> {
    const { residency } = sheets;
    residency.source = this.#pages;
    // A start reports its own errors.
    this.#pages.onDamage = undefined;
    this.#logged = [];
    this.#removed = [];
    const replayed = new Set<Sheet>();
    for await (const page of this.#kv.pages(rangeOf(SPACE.rowLog)))
      for (const [key, value] of page) {
        residency.tick += 1;
        this.#logged.push({ tick: residency.tick, height: heightOfKey(key), timeMs: 0n });
        for (const [serial, rows] of decodeLog(unseal(key, value).payload)) {
          const sheet = sheets.bySerial.get(serial);
          sheet?.replay(rows);
          if (sheet !== undefined) replayed.add(sheet);
        }
      }
    for (const sheet of replayed) sheet.finishReplay();
    for await (const page of this.#kv.pages(rangeOf(SPACE.sheetRemoved)))
      for (const [key, value] of page) {
        const { height, payload } = unseal(key, value);
        const note = Buffer.from(payload);
        this.#removed.push({ height, serial: note.readUInt32BE(0), pages: note.readUInt32BE(4) });
      }
    this.#pages.onDamage = this.#onFatal;
  }

  /** The records for the batch of a block. `sheets` are those from before the block. */
  prepare(sheets: Sheets, { changes, removed }: SheetsUpdate, block: BlockAt): SheetBatch {
    const { residency } = sheets;
    const { height } = block;
    const { due, neededFrom } = this.#choosePages(sheets, changes, block);
    const spent = this.#logged.filter(({ tick }) => tick < neededFrom);
    const gone = this.#removed.filter((one) => one.height + BigInt(PROOF_HEIGHTS) < height);
    const notes = removed.map(({ leaf, pageCount }) => ({
      height,
      serial: leaf.serial,
      pages: pageCount,
    }));
    const writes = [
      ...[...due].map(([page, sheet]) => writePage(sheet, page, height)),
      ...[...new Set(due.values())].map((sheet) =>
        seal(formatIndexKey(sheet.leaf.serial), height, sheet.copyIndex()),
      ),
      ...spent.map((one) => ({ key: heightKey(SPACE.rowLog, one.height) })),
      ...gone.flatMap(deleteSheet),
      ...notes.map((one) =>
        seal(formatRemovedKey(one), height, concatBytes(u32be(one.serial), u32be(one.pages))),
      ),
    ];
    if (changes.length > 0)
      writes.push(seal(heightKey(SPACE.rowLog, height), height, encodeLog(changes)));
    for (const pinned of this.#pins) for (const { key } of writes) pinned.keep(key);
    const finish = (): void => {
      residency.source = this.#pages;
      for (const page of due.keys()) residency.noteStored(page);
      this.#logged.splice(0, spent.length);
      if (changes.length > 0) this.#logged.push({ tick: residency.tick + 1, ...block });
      this.#removed = [...this.#removed.slice(gone.length), ...notes];
    };
    return { writes, finish };
  }

  /** The pages to write now, and the oldest tick of the log that the others still need. */
  #choosePages(
    { residency }: Sheets,
    changes: readonly SheetChange[],
    { height, timeMs }: BlockAt,
  ): { readonly due: ReadonlyMap<Page, Sheet>; readonly neededFrom: number } {
    const firstYoung = this.#logged.find((one) => one.timeMs + WRITE_AFTER_MS > timeMs);
    let most = PAGES_PER_BLOCK;
    for (const { levels } of changes) most += levels[PAGE_LEVELS]?.positions.length ?? 0;
    const excess = residency.unstored.size - MAX_UNSTORED_PAGES - residency.homes / 2;
    const early = Math.min(excess, EARLY_PAGES_PER_BLOCK);
    const due = new Map<Page, Sheet>();
    for (const [page, { sheet, since }] of residency.unstored) {
      // The rows of the genesis state are in no log record, so block 1 writes all of them.
      const waits = since >= (firstYoung?.tick ?? Infinity) || (due.size >= most && height > 1n);
      if (waits && due.size >= early) return { due, neededFrom: since };
      due.set(page, sheet);
    }
    return { due, neededFrom: Infinity };
  }
}

/** The record of a piece of a snapshot that has been checked. */
export const sealPiece = ({ serial, page, bytes }: SheetPiece, height: bigint): KvWrite =>
  seal(page === undefined ? formatIndexKey(serial) : formatPageKey(serial, page), height, bytes);

function writePage(sheet: Sheet, page: Page, height: bigint): KvWrite {
  const [key, rows] = [formatPageKey(sheet.leaf.serial, page.number), page.listRows()];
  if (rows.numbers.length === 0) return { key };
  // A tally is mostly random tags, which compress slowly and hardly at all.
  const isPlain = isPermanent(sheet) || sheet.key.charCodeAt(0) === TALLY_ROWS.kind;
  return seal(key, height, isPlain ? encodeRows(rows) : encodeColumns(rows));
}

const deleteSheet = (sheet: Removed): readonly KvWrite[] => [
  ...Array.from({ length: sheet.pages }, (_, page) => ({ key: formatPageKey(sheet.serial, page) })),
  { key: formatIndexKey(sheet.serial) },
  { key: formatRemovedKey(sheet) },
];
