// At the end of a block, turns the writes whose keys have a row into changes of sheets, and writes
// the sheets' new roots as leaves (light-clients 2.3).
import { assert, present } from '../../../core/src/assert.js';
import { keyBytes } from '../../../core/src/bytes.js';
import { copySpan, createView, type Scratch } from '../../../core/src/codec/buffer.js';
import { type Hash, HASH_BYTES, sha256, sha256Pairs, ZERO_HASH } from '../../../core/src/hash.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { ROW_FORMS, type RowForm, SALT_BYTES } from '../../../core/src/sheets.js';
import type { AnyTable, Table } from '../table.js';
import { computeChanges, copyRoot, type SheetsUpdate } from './change.js';
import { PAGE_LEVELS, PAGE_ROWS } from './page.js';
import { encodeInto } from './rowCodec.js';
import { RowMap } from './rowMap.js';
import { findStart, type Rows } from './rows.js';
import { Sheet } from './sheet.js';
import { cutId, cutRest, hasRest, type Sheets } from './sheets.js';
import { NUMBERS, SHEET_SEED, SHEETS } from './tables.js';

/** A key that a block has written. */
export interface Change {
  readonly table: AnyTable;
  key: unknown;
  /** undefined: deleted. */
  value: unknown;
  /** The value belongs to a sheet, and not to the state tree. Final when the block ends. */
  isRow: boolean;
}

/** A block under way. */
export interface Overlay {
  get<K, V>(table: Table<K, V>, key: NoInfer<K>): V | undefined;
  set<K, V>(table: Table<K, V>, key: NoInfer<K>, value: NoInfer<V>): void;
  delete<K, V>(table: Table<K, V>, key: NoInfer<K>): void;
}

export interface Placing {
  readonly world: Overlay;
  readonly sheets: Sheets;
  /** By kind, and by key as text. */
  readonly changes: ReadonlyMap<number, ReadonlyMap<string, Change>>;
  /** The writes that went by number, by the key of their sheet. */
  readonly drafted: ReadonlyMap<string, Numbered>;
}

export type Numbered = Pick<RowMap<Change>, 'size' | 'forEach'>;

function findNumber({ world, sheets }: Placing, form: RowForm, text: string): number | undefined {
  const known = sheets.findNumber(form, text);
  if (known !== undefined || form.owner === 'index') return known;
  const given = world.get(NUMBERS, keyBytes(cutId(form, text)) as never);
  return given?.owner === form.owner ? given.number : undefined;
}

function copyNumbered(numbered: Numbered | undefined): RowMap<Change> {
  const copy = new RowMap<Change>();
  numbered?.forEach((change, number) => {
    copy.set(number, change);
  });
  return copy;
}

/** The writes that have a row, by the key of their sheet. */
function groupBySheet(placing: Placing): Map<string, Numbered> {
  const bySheet = new Map<string, RowMap<Change>>();
  for (const [kind, form] of ROW_FORMS) {
    let rest = '';
    let numbered: RowMap<Change> | undefined;
    placing.changes.get(kind)?.forEach((change, text) => {
      const number = findNumber(placing, form, text);
      if (number === undefined) return;
      if (numbered === undefined || !hasRest(form, text, rest)) {
        rest = cutRest(form, text);
        const key = String.fromCharCode(kind) + rest;
        numbered = bySheet.get(key) ?? copyNumbered(placing.drafted.get(key));
        bySheet.set(key, numbered);
      }
      change.isRow = true;
      numbered.set(number, change);
    });
  }
  return new Map([...placing.drafted, ...bySheet]);
}

/** The rows that really change, still without salt, and how many the sheet then has. */
function encodeRows(
  sheet: Sheet | undefined,
  numbered: Numbered,
  scratch: Scratch,
): { rows: Rows; count: number } {
  const numbers = new Uint32Array(numbered.size);
  const ends = new Uint32Array(numbers.length);
  let count = sheet?.leaf.rows ?? 0;
  let kept = 0;
  let at = 0;
  numbered.forEach(({ table, value }, number) => {
    const end = value === undefined ? at : encodeInto(table, value, scratch, at + SALT_BYTES);
    assert(end - at <= SALT_BYTES + MAX_LEAF_BYTES, 'a row is small enough to be read again');
    const page = sheet?.findPage(number >> PAGE_LEVELS);
    const slot = number % PAGE_ROWS;
    const isThere = page !== undefined && page.measure(slot) > 0;
    if (end === at ? !isThere : page?.hasValue(slot, scratch.bytes, at, end)) return;
    count += (end === at ? 0 : 1) - (isThere ? 1 : 0);
    numbers[kept] = number;
    ends[kept++] = end;
    at = end;
  });
  const cut = (all: Uint32Array): Uint32Array => (kept === all.length ? all : all.slice(0, kept));
  const rows = { numbers: cut(numbers), ends: cut(ends), bytes: scratch.bytes.slice(0, at) };
  return { rows, count };
}

const SALT_INPUT_BYTES = 2 * HASH_BYTES;

/** Gives each row a new salt: SHA-256 of the secret, the sheet's serial and the row's number. */
function addSalts(
  { numbers, ends, bytes }: Rows,
  { secret, serial }: { readonly secret: Hash; readonly serial: number },
  scratch: Scratch,
): void {
  const size = numbers.length * SALT_INPUT_BYTES;
  scratch.reserve(size);
  const inputs = scratch.bytes.subarray(0, size).fill(0, 0, SALT_INPUT_BYTES);
  inputs.set(secret);
  scratch.view.setUint32(HASH_BYTES, serial);
  for (let filled = SALT_INPUT_BYTES; filled < size; filled *= 2)
    inputs.copyWithin(filled, 0, filled);
  for (let i = 0; i < numbers.length; i++)
    scratch.view.setUint32(i * SALT_INPUT_BYTES + HASH_BYTES + 4, numbers[i] as number);
  const [salts, target] = [createView(sha256Pairs(inputs)), createView(bytes)];
  for (let i = 0; i < ends.length; i++) {
    const from = findStart(ends, i);
    if (from < (ends[i] as number))
      copySpan(salts, i * HASH_BYTES, i * HASH_BYTES + SALT_BYTES, target, from);
  }
}

export function placeRows(placing: Placing): SheetsUpdate {
  const { world, sheets } = placing;
  const seed = present(world.get(SHEET_SEED, ''), 'the layout has its seed');
  // The only writes to sheets' leaves so far are those of `World.dropSheet`.
  const dropped = [...(placing.changes.get(SHEETS.kind)?.keys() ?? [])];
  const removed = dropped.flatMap((key) => sheets.findSheet(key) ?? []);
  const writes: { sheet: Sheet; rows: Rows; count: number }[] = [];
  let { nextSerial } = seed;
  for (const [key, numbered] of [...groupBySheet(placing)].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const known = dropped.includes(key) ? undefined : sheets.findSheet(key);
    const { rows, count } = encodeRows(known, numbered, sheets.scratch);
    if (rows.numbers.length === 0) continue;
    if (known !== undefined && count === 0) {
      removed.push(known);
      world.delete(SHEETS, keyBytes(key));
      continue;
    }
    const sheet =
      known ?? new Sheet(key, { serial: nextSerial++, rows: 0, root: ZERO_HASH }, sheets.residency);
    addSalts(rows, { secret: seed.secret, serial: sheet.leaf.serial }, sheets.scratch);
    writes.push({ sheet, rows, count });
  }
  const changes = computeChanges(writes);
  changes.forEach((change, i) => {
    const { key, leaf } = change.sheet;
    const rows = writes[i]?.count as number;
    world.set(SHEETS, keyBytes(key), { serial: leaf.serial, rows, root: copyRoot(change) });
  });
  if (changes.length > 0) world.set(SHEET_SEED, '', { secret: sha256(seed.secret), nextSerial });
  return { changes, removed };
}
