// Splits rows (transactions, lines, headers, certificates) into columns, and joins them again byte
// for byte. Bytes that are not canonical, or fit no form, are stored whole.
import { present } from '../../../../core/src/assert.js';
import { asBuffer, Column, ColumnSet } from './column.js';
import {
  ACCOUNT,
  ACCOUNT_BYTES,
  BYTES,
  type Cell,
  createForm,
  extractForm,
  type Form,
  SMALL,
  WIDE,
} from './form.js';
import { Predictor } from './predictor.js';
import { measureSmall, readSmall, writeSmall } from './small.js';

/** Bounds the memory that rows with ever new texts can take. */
const MAX_FORMS = 1024;
const WHOLE = 0;
/** A byte string is as in the previous row, new, a reference, or left to the caller. */
const [SAME, FRESH, KNOWN, OMITTED] = [0, 1, 2, 3];
/** Shorter byte strings are not worth a reference. */
const MIN_KNOWN_BYTES = 32;
const PIECE_BYTES = 65_536;

function isAt(row: Uint8Array, at: number, length: number, bytes: Uint8Array | undefined): boolean {
  if (bytes?.length !== length) return false;
  for (let i = 0; i < length; i++) if (row[at + i] !== bytes[i]) return false;
  return true;
}

/** Thirty bits, which V8 keeps without allocating. */
const fingerprint = (bytes: Uint8Array): number =>
  ((bytes[0] as number) << 22) ^
  ((bytes[1] as number) << 14) ^
  ((bytes[2] as number) << 6) ^
  (bytes[3] as number);

/** Numbers the accounts of a bundle; all its tables share the list. */
export class AccountList {
  readonly ids = new Column();
  readonly #numbers = new Map<string, number>();

  /** `id` is Latin-1 text. */
  findNumber(id: string): number {
    let number = this.#numbers.get(id);
    if (number === undefined) {
      number = this.#numbers.size;
      this.#numbers.set(id, number);
      this.ids.putBytes(Buffer.from(id, 'latin1'));
    }
    return number;
  }
}

/** What a writer and a reader both keep. */
class Table {
  protected readonly columns: ColumnSet;
  protected readonly predictor = new Predictor();
  protected readonly forms: Form[] = [];
  protected readonly known: Uint8Array[] = [];
  protected readonly formNumbers: Column;
  /** New forms, and rows that are stored whole. */
  protected readonly texts: Column;
  /** For the caller: how many rows of which kind follow. */
  readonly counts: Column;
  readonly #hasLines: boolean;

  constructor(columns: ColumnSet, hasLines: boolean) {
    this.columns = columns;
    this.#hasLines = hasLines;
    [this.formNumbers, this.counts, this.texts] = columns.nextTriple();
  }

  /** Makes a hash known that both sides can compute, so that later rows only refer to it. */
  addKnown(bytes: Uint8Array): void {
    this.known.push(bytes);
  }

  /** Returns the form's number, counted from 1. */
  protected addForm(bytes: Uint8Array): number {
    return this.forms.push(createForm(bytes, this.columns, this.#hasLines));
  }
}

export class RowWriter extends Table {
  readonly #accounts: AccountList;
  readonly #formsByText = new Map<string, number>();
  readonly #knownAt = new Map<number, number>();

  constructor(accounts: AccountList, hasLines = false) {
    super(new ColumnSet(), hasLines);
    this.#accounts = accounts;
  }

  override addKnown(bytes: Uint8Array): void {
    this.#knownAt.set(fingerprint(bytes), this.known.length);
    super.addKnown(bytes);
  }

  /** `omit`: a byte string that is left out, because the reader's caller can fill it in. */
  write(bytes: Uint8Array, omit?: Uint8Array): void {
    const row = asBuffer(bytes);
    const form = this.#writeForm(row);
    if (form === undefined) return;
    const { predictor } = this;
    predictor.beginRow(form);
    let at = 0;
    for (let i = 0; i < form.cells.length; i++) {
      const cell = form.cells[i] as Cell;
      at += cell.prefix.length;
      if (cell.type === WIDE) {
        predictor.write(cell, i, row.readInt32BE(at) * 2 ** 32 + row.readUInt32BE(at + 4));
        at += 8;
      } else if (cell.type === SMALL) {
        predictor.write(cell, i, readSmall(row, at));
        at += measureSmall(row[at] as number);
      } else if (cell.type === ACCOUNT) {
        const id = row.toString('latin1', at, at + ACCOUNT_BYTES);
        predictor.write(cell, i, this.#accounts.findNumber(id));
      } else if (isAt(row, at, cell.length, omit)) cell.choices.put(OMITTED);
      else if (isAt(row, at, cell.length, cell.lastBytes)) cell.choices.put(SAME);
      else this.#writeBytes(cell, bytes.subarray(at, at + cell.length));
      at += cell.length;
    }
  }

  pack(): Promise<Uint8Array> {
    return this.columns.pack();
  }

  #writeForm(row: Buffer): Form | undefined {
    const text = extractForm(row);
    let number = text === undefined ? undefined : this.#formsByText.get(text);
    if (number === undefined && text !== undefined && this.forms.length < MAX_FORMS) {
      const bytes = Buffer.from(text, 'latin1');
      number = this.addForm(bytes);
      this.#formsByText.set(text, number);
      this.texts.putSized(bytes);
    }
    this.formNumbers.putCount(number ?? WHOLE);
    if (number !== undefined) return this.forms[number - 1];
    this.texts.putSized(row);
    return undefined;
  }

  #writeBytes(cell: Cell, bytes: Uint8Array): void {
    cell.lastBytes = bytes;
    const isLong = bytes.length >= MIN_KNOWN_BYTES;
    const place = isLong ? this.#knownAt.get(fingerprint(bytes)) : undefined;
    if (place !== undefined && isAt(bytes, 0, bytes.length, this.known[place])) {
      cell.choices.put(KNOWN);
      cell.lower.putCount(this.known.length - 1 - place, cell.upper);
      return;
    }
    cell.choices.put(FRESH);
    this.columns.noise.putBytes(bytes);
    if (isLong) this.addKnown(bytes);
  }
}

export class RowReader extends Table {
  readonly #accounts: Uint8Array;
  /** Rows are cut from shared pieces of memory. */
  #piece = Buffer.alloc(0);
  /** The getter `buffer` is slow. */
  #memory = this.#piece.buffer;
  #view = new DataView(this.#memory);
  #at = 0;
  /** Of each row that was unpacked: its memory, and its start and length there. */
  readonly #buffers: ArrayBufferLike[] = [];
  readonly #spans: number[] = [];

  constructor(packed: Uint8Array, accounts: Uint8Array, hasLines = false) {
    super(new ColumnSet(packed), hasLines);
    this.#accounts = accounts;
  }

  read(): Uint8Array {
    return this.getRow(this.unpack());
  }

  getRow(row: number): Uint8Array {
    const buffer = this.#buffers[row] as ArrayBuffer;
    return new Uint8Array(buffer, this.#spans[2 * row], this.#spans[2 * row + 1]);
  }

  /**
   * Returns the number of the next row: most are only passed, and an object for each would take
   * longer than unpacking them. `holes` receives the parts of the row that the writer omitted.
   */
  unpack(holes?: Uint8Array[]): number {
    const number = this.formNumbers.takeCount();
    if (number === WHOLE) {
      const { buffer, byteOffset, length } = this.texts.takeSized();
      return this.#addRow(buffer, byteOffset, length);
    }
    if (number > this.forms.length) this.addForm(this.texts.takeSized());
    const form = this.forms[number - 1] as Form;
    if (this.#at + form.maxBytes > this.#piece.length) {
      this.#piece = Buffer.alloc(PIECE_BYTES);
      this.#memory = this.#piece.buffer;
      this.#view = new DataView(this.#memory);
      this.#at = 0;
    }
    const start = this.#at;
    this.predictor.beginRow(form);
    for (let i = 0; i < form.cells.length; i++) {
      const cell = form.cells[i] as Cell;
      this.#copy(cell.prefix, 0, cell.prefix.length);
      if (cell.type === BYTES) this.#readBytes(cell, holes);
      else this.#putNumber(cell.type, this.predictor.read(cell, i));
    }
    this.#copy(form.suffix, 0, form.suffix.length);
    return this.#addRow(this.#memory, start, this.#at - start);
  }

  #addRow(buffer: ArrayBufferLike, start: number, length: number): number {
    this.#spans.push(start, length);
    return this.#buffers.push(buffer) - 1;
  }

  #putNumber(type: number, value: number): void {
    if (type === WIDE) {
      this.#view.setInt32(this.#at, Math.floor(value / 2 ** 32));
      this.#view.setUint32(this.#at + 4, value);
      this.#at += 8;
    } else if (type === SMALL) this.#at = writeSmall(this.#piece, this.#at, value);
    else this.#copy(this.#accounts, value * ACCOUNT_BYTES, ACCOUNT_BYTES);
  }

  #readBytes(cell: Cell, holes: Uint8Array[] | undefined): void {
    const choice = cell.choices.take();
    if (choice === OMITTED) {
      holes?.push(new Uint8Array(this.#memory, this.#at, cell.length));
      this.#at += cell.length;
      return;
    }
    if (choice === KNOWN)
      cell.lastBytes = present(this.known.at(-1 - cell.lower.takeCount(cell.upper)), 'known bytes');
    else if (choice === FRESH) {
      cell.lastBytes = this.columns.noise.takeBytes(cell.length);
      if (cell.length >= MIN_KNOWN_BYTES) this.addKnown(cell.lastBytes);
    }
    this.#copy(cell.lastBytes, 0, cell.length);
  }

  #copy(bytes: Uint8Array, from: number, length: number): void {
    const piece = this.#piece;
    const at = this.#at;
    for (let i = 0; i < length; i++) piece[at + i] = bytes[from + i] as number;
    this.#at = at + length;
  }
}
