// At the end of a block, turns the writes whose keys have a row into changes of sheets, and writes
// the sheets' new roots as leaves (light-clients 2.3).
import { assert, present } from '../../../core/src/assert.js';
import { keyBytes } from '../../../core/src/bytes.js';
import { encodeShared } from '../../../core/src/codec/codec.js';
import { type Hash, HASH_BYTES, sha256, sha256Pairs, ZERO_HASH } from '../../../core/src/hash.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { ROW_FORMS, type RowForm, SALT_BYTES } from '../../../core/src/sheets.js';
import type { AnyTable, Table } from '../table.js';
import { computeChanges, copyRoot, type SheetsUpdate } from './change.js';
import { PAGE_LEVELS, PAGE_ROWS } from './page.js';
import { joinRows, type Rows } from './rows.js';
import { Sheet } from './sheet.js';
import { cutId, cutRest, hasRest, type Sheets } from './sheets.js';
import { NUMBERS, SHEET_SEED, SHEETS } from './tables.js';

/** A key that a block has written. */
export interface Change {
  readonly table: AnyTable;
  key: unknown;
  /** undefined: deleted. */
  value: unknown;
  /** Set when the block ends: the value belongs to a sheet, and not to the state tree. */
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
}

type Numbered = Map<number, Change>;

function findNumber({ world, sheets }: Placing, form: RowForm, text: string): number | undefined {
  const known = sheets.findNumber(form, text);
  if (known !== undefined || form.owner === 'index') return known;
  const given = world.get(NUMBERS, keyBytes(cutId(form, text)) as never);
  return given?.owner === form.owner ? given.number : undefined;
}

/** The writes that have a row, by the key of their sheet. */
function groupBySheet(placing: Placing): Map<string, Numbered> {
  const bySheet = new Map<string, Numbered>();
  for (const [kind, form] of ROW_FORMS) {
    let rest = '';
    let numbered: Numbered | undefined;
    placing.changes.get(kind)?.forEach((change, text) => {
      const number = findNumber(placing, form, text);
      if (number === undefined) return;
      if (numbered === undefined || !hasRest(form, text, rest)) {
        rest = cutRest(form, text);
        const key = String.fromCharCode(kind) + rest;
        numbered = bySheet.get(key) ?? new Map();
        bySheet.set(key, numbered);
      }
      change.isRow = true;
      numbered.set(number, change);
    });
  }
  return bySheet;
}

/** The rows that really change, still without salt, and how many the sheet then has. */
function encodeRows(sheet: Sheet | undefined, numbered: Numbered): { rows: Rows; count: number } {
  const numbers: number[] = [];
  const values: (Uint8Array | undefined)[] = [];
  let count = sheet?.leaf.rows ?? 0;
  for (const number of new Uint32Array([...numbered.keys()]).sort()) {
    const { table, value } = numbered.get(number) as Change;
    const bytes = value === undefined ? undefined : encodeShared(table.value.toWire(value));
    assert((bytes?.length ?? 0) <= MAX_LEAF_BYTES, 'a row is small enough to be read again');
    const page = sheet?.findPage(number >> PAGE_LEVELS);
    const isThere = page !== undefined && page.measure(number % PAGE_ROWS) > 0;
    if (bytes === undefined ? !isThere : page?.hasValue(number % PAGE_ROWS, bytes)) continue;
    count += (bytes === undefined ? 0 : 1) - (isThere ? 1 : 0);
    numbers.push(number);
    values.push(bytes);
  }
  return { rows: joinRows(numbers, values, SALT_BYTES), count };
}

/** Gives each row a new salt: SHA-256 of the secret, the sheet's serial and the row's number. */
function addSalts({ numbers, ends, bytes }: Rows, secret: Hash, serial: number): void {
  const inputs = new Uint8Array(numbers.length * 2 * HASH_BYTES);
  const view = new DataView(inputs.buffer);
  numbers.forEach((number, i) => {
    const at = i * 2 * HASH_BYTES;
    inputs.set(secret, at);
    view.setUint32(at + HASH_BYTES, serial);
    view.setUint32(at + HASH_BYTES + 4, number);
  });
  const salts = sha256Pairs(inputs);
  ends.forEach((end, i) => {
    const from = i === 0 ? 0 : (ends[i - 1] as number);
    for (let k = 0; from < end && k < SALT_BYTES; k++)
      bytes[from + k] = salts[i * HASH_BYTES + k] as number;
  });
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
    const { rows, count } = encodeRows(known, numbered);
    if (rows.numbers.length === 0) continue;
    if (known !== undefined && count === 0) {
      removed.push(known);
      world.delete(SHEETS, keyBytes(key));
      continue;
    }
    const sheet =
      known ?? new Sheet(key, { serial: nextSerial++, rows: 0, root: ZERO_HASH }, sheets.residency);
    addSalts(rows, seed.secret, sheet.leaf.serial);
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
