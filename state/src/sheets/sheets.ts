// The decided rows of the layout `sheets`, found by the same tables and keys as leaves, so that the
// rules do not know the layout (decision 0049). Which sheets and numbers exist follows from leaves
// of the state tree.
import { assert, present } from '../../../core/src/assert.js';
import { keyBytes } from '../../../core/src/bytes.js';
import { Scratch } from '../../../core/src/codec/buffer.js';
import {
  locatePart,
  ROW_FORMS,
  type RowForm,
  type RowNumber,
  SHEET_ROWS,
  type SheetLeaf,
} from '../../../core/src/sheets.js';
import type { AnyTable } from '../table.js';
import { applyChange, type SheetsUpdate } from './change.js';
import { Numbers } from './numbers.js';
import { PAGE_ROWS } from './page.js';
import { Residency } from './residency.js';
import { Sheet } from './sheet.js';
import { NUMBERS, SHEETS } from './tables.js';
import { SheetsVersion } from './version.js';

/** Balances, meters, totals, countersignatures and import peaks are rewritten all the time. */
const PERMANENT_KINDS: ReadonlySet<number> = new Set([2, 10, 95, 145, 184]);

export const isPermanent = ({ key }: Sheet): boolean => PERMANENT_KINDS.has(key.charCodeAt(0));

/** Whether keys go on after the account, whose entries then lie in several sheets. */
export const hasTail = (kind: number): boolean => (ROW_FORMS.get(kind)?.tail ?? 0) > 0;

/** `findRowAddress` for keys as text: the account or index, and the rest. */
export function cutId(form: RowForm, text: string): string {
  const at = locatePart(form, text.length);
  return text.slice(at, at + form.bytes);
}

export function cutRest(form: RowForm, text: string): string {
  const at = locatePart(form, text.length);
  return text.slice(0, at) + text.slice(at + form.bytes);
}

export function joinKey(form: RowForm, rest: string, id: string): string {
  const at = locatePart(form, rest.length + form.bytes);
  // `join` makes a flat string, which sorts and hashes faster than a sum of strings.
  return [rest.slice(0, at), id, rest.slice(at)].join('');
}

const formatIndex = (index: number): string =>
  String.fromCharCode(0, 0, 0, 0, 0, index >> 16, (index >> 8) & 255, index & 255);

/** Whether `rest` is what `cutRest` gives, without making a string. */
export function hasRest(form: RowForm, text: string, rest: string): boolean {
  const { bytes } = form;
  if (text.length !== rest.length + bytes) return false;
  const at = locatePart(form, text.length);
  for (let i = rest.length - 1; i >= 0; i--)
    if (text.charCodeAt(i < at ? i : i + bytes) !== rest.charCodeAt(i)) return false;
  return true;
}

function parseIndex(text: string, at: number): number | undefined {
  let index = 0;
  for (let i = at; i < text.length; i++) index = index * 256 + text.charCodeAt(i);
  return index < SHEET_ROWS ? index : undefined;
}

/** Rules stay with one sheet for long, and read the same row several times. */
interface LastRead {
  readonly rest: string;
  readonly sheet: Sheet | undefined;
  text: string | undefined;
  value: unknown;
}

interface TableSheets {
  readonly form: RowForm;
  /** By the part of the key that names a sheet. */
  readonly byRest: Map<string, Sheet>;
  /** Built on demand, because only a table can name its groups. */
  readonly byGroup: Map<string, Sheet>;
  readonly groups: Map<Sheet, string>;
  last: LastRead | undefined;
}

export class Sheets {
  readonly residency = new Residency(isPermanent);
  readonly bySerial = new Map<number, Sheet>();
  /** Where the end of a block encodes and salts its rows. */
  readonly scratch = new Scratch();
  version = new SheetsVersion(this.bySerial);
  /** By kind; none for a table that has never had a sheet. */
  readonly #tables: (TableSheets | undefined)[] = new Array(256).fill(undefined);
  readonly #numbers = { home: new Numbers(), meter: new Numbers() };

  /** Follows a write to the state tree; undefined removes the leaf. */
  noteLeaf(kind: number, text: string, value: unknown): void {
    if (kind === NUMBERS.kind && value !== undefined) {
      const { owner, number } = value as RowNumber;
      this.#numbers[owner].add(text, number);
      if (owner === 'home') this.residency.homes = Math.max(this.residency.homes, number + 1);
    } else if (kind === NUMBERS.kind) {
      for (const numbers of Object.values(this.#numbers)) numbers.remove(text);
    } else if (kind === SHEETS.kind) {
      const [known, leaf] = [this.findSheet(text), value as SheetLeaf | undefined];
      if (known !== undefined && known.leaf.serial === leaf?.serial) known.leaf = leaf;
      else {
        if (known !== undefined) this.#remove(known);
        if (leaf !== undefined) this.#add(new Sheet(text, leaf, this.residency));
      }
    }
  }

  #add(sheet: Sheet): void {
    const kind = sheet.key.charCodeAt(0);
    const form = present(ROW_FORMS.get(kind), 'a sheet is of a table with rows');
    const [byRest, byGroup, groups] = [new Map(), new Map(), new Map()];
    this.#tables[kind] ??= { form, byRest, byGroup, groups, last: undefined };
    this.#tables[kind].last = undefined;
    this.#tables[kind].byRest.set(sheet.key.slice(1), sheet);
    this.bySerial.set(sheet.leaf.serial, sheet);
  }

  #remove(sheet: Sheet): void {
    const sheets = this.#tables[sheet.key.charCodeAt(0)] as TableSheets;
    const group = sheets.groups.get(sheet);
    if (group !== undefined) sheets.byGroup.delete(group);
    sheets.groups.delete(sheet);
    sheets.byRest.delete(sheet.key.slice(1));
    sheets.last = undefined;
    this.bySerial.delete(sheet.leaf.serial);
    this.residency.forget(sheet);
  }

  getNumbers(owner: RowNumber['owner']): Numbers {
    return this.#numbers[owner];
  }

  /** False if the table has never had a sheet. */
  hasSheets(kind: number): boolean {
    return this.#tables[kind] !== undefined;
  }

  findSheet(key: string): Sheet | undefined {
    return this.#tables[key.charCodeAt(0)]?.byRest.get(key.slice(1));
  }

  /** The row of a key, by the numbers that were given before this block. */
  findNumber(form: RowForm, text: string): number | undefined {
    const { owner } = form;
    const at = locatePart(form, text.length);
    if (owner === 'index') return parseIndex(text, at);
    return (owner === 'home' ? this.#numbers.home : this.#numbers.meter).find(text, at);
  }

  /** The sheet that would have the row of a key. */
  findSheetOf(kind: number, text: string): Sheet | undefined {
    const sheets = this.#tables[kind];
    return sheets?.byRest.get(cutRest(sheets.form, text));
  }

  /** The value of a key's row; undefined where it has none. */
  read(table: AnyTable, text: string): unknown {
    const sheets = this.#tables[table.kind];
    if (sheets === undefined) return undefined;
    if (sheets.last?.text === text) return sheets.last.value;
    const { form } = sheets;
    if (sheets.last === undefined || !hasRest(form, text, sheets.last.rest)) {
      const rest = cutRest(form, text);
      sheets.last = { rest, sheet: sheets.byRest.get(rest), text: undefined, value: undefined };
    }
    const { last } = sheets;
    const number = last.sheet && this.findNumber(form, text);
    if (number === undefined) return undefined;
    last.value = last.sheet?.decode(table, number);
    last.text = text;
    return last.value;
  }

  /** The keys that differ from `text` at most by a lower tail, and whose sheets exist. */
  listKeysUpTo(kind: number, text: string): readonly string[] {
    const sheets = this.#tables[kind];
    if (sheets === undefined) return [];
    const { form, byRest } = sheets;
    const own = cutRest(form, text);
    const head = own.slice(0, locatePart(form, text.length));
    const keys: string[] = [];
    for (const rest of byRest.keys())
      if (rest === own) keys.push(text);
      else if (rest < own && rest.startsWith(head))
        keys.push(joinKey(form, rest, cutId(form, text)));
    return keys;
  }

  /** The sheets of a table by the names of their groups. */
  listGroups(table: AnyTable): ReadonlyMap<string, Sheet> {
    const sheets = this.#tables[table.kind];
    if (sheets === undefined) return new Map();
    const { form, byRest, byGroup, groups } = sheets;
    assert(!hasTail(table.kind), 'a group of the table lies in one sheet');
    for (const [rest, sheet] of groups.size < byRest.size ? byRest : []) {
      if (groups.has(sheet)) continue;
      const key = table.readKey(keyBytes(joinKey(form, rest, '\0'.repeat(form.bytes))), undefined);
      const name = table.group?.(key) ?? rest;
      groups.set(sheet, name);
      byGroup.set(name, sheet);
    }
    return byGroup;
  }

  /** The sheet of a group, or all sheets of the table. */
  listSheets(table: AnyTable, group: string | undefined): readonly Sheet[] {
    const sheets = this.#tables[table.kind];
    if (sheets === undefined) return [];
    if (group === undefined) return [...sheets.byRest.values()];
    const sheet = this.listGroups(table).get(group);
    return sheet === undefined ? [] : [sheet];
  }

  /** The key, as text, of a row of the sheet whose leaf has the key `sheetKey`. */
  formatKey(sheetKey: string, number: number): string {
    const form = ROW_FORMS.get(sheetKey.charCodeAt(0)) as RowForm;
    const { owner } = form;
    const id = owner === 'index' ? formatIndex(number) : this.#numbers[owner].readId(number);
    return joinKey(form, sheetKey.slice(1), id);
  }

  /** The key, as text, and the number of each row, by ascending number. */
  *listRows(sheet: Sheet): Generator<readonly [string, number]> {
    for (let number = 0, pages = sheet.pageCount; number < pages; number++) {
      const page = sheet.findPage(number);
      for (let slot = 0; page !== undefined && slot < PAGE_ROWS; slot++) {
        const row = number * PAGE_ROWS + slot;
        if (page.measure(slot) > 0) yield [this.formatKey(sheet.key, row), row];
      }
    }
  }

  /** Takes over what a decided block does, before its leaves are noted. */
  apply({ changes, removed }: SheetsUpdate): void {
    if (changes.length + removed.length === 0) return;
    if (changes.length > 0) this.residency.tick += 1;
    for (const sheet of removed) this.#remove(sheet);
    for (const { sheet } of changes) this.#add(sheet);
    this.version = this.version.advance({
      changes: new Map(changes.map((change) => [change.sheet.leaf.serial, applyChange(change)])),
      removed: new Map(removed.map((sheet) => [sheet.leaf.serial, sheet])),
    });
  }
}
