// What a recovery copy contains once it is decrypted, and how the register's rows get in and out.
// Rows are copied rather than SQLite's pages, so that passwords and deleted data stay behind, and
// a change to one row changes one piece.
import { quoteName } from '../register/checksums.js';
import type { Register } from '../register/database.js';

export const COPY_FORMAT = 2;

/** The copy's last piece. */
export interface CopySummary {
  readonly format: number;
  readonly members: number;
  /** See `measureProgress`. */
  readonly progress: readonly number[];
  /** Where members reach their pages. */
  readonly url?: string | undefined;
  /** The pieces of the `CopyIndex`. */
  readonly index: readonly string[];
}

export interface SchemaEntry {
  readonly type: string;
  readonly name: string;
  readonly sql: string;
}

/** Each list of pieces holds one content, a megabyte of it in each. */
export interface CopyIndex {
  readonly schema: readonly SchemaEntry[];
  readonly rows: readonly { readonly table: string; readonly pieces: readonly string[] }[];
  readonly sources: readonly { readonly hash: string; readonly pieces: readonly string[] }[];
  /** Of further imported files (`fileGroup.ts`). A copy of format 1 has none. */
  readonly groups?: readonly (readonly string[])[];
  readonly erasures: readonly string[];
}

/** Their rows belong to the machine: passwords, the links that set them, and API access. */
export const LOCAL_TABLES: readonly string[] = [
  'operators',
  'sign_up_codes',
  'api_tokens',
  'api_calls',
];
export const SEQUENCES = 'sqlite_sequence';
const BATCH_ROWS = 256;

export const readSchema = (register: Register): SchemaEntry[] =>
  register.all<SchemaEntry>(
    `SELECT type, name, sql FROM sqlite_schema
     WHERE sql IS NOT NULL AND substr(name, 1, 7) != 'sqlite_' ORDER BY rowid`,
  );

function listColumns(register: Register, table: string): { name: string; isBlob: boolean }[] {
  const sql = 'SELECT name, type FROM pragma_table_info(?)';
  const columns = register.all<{ name: string; type: string }>(sql, table);
  const hasRowId = register.get('SELECT 1 FROM pragma_table_list(?) WHERE NOT wr', table);
  return [
    ...(hasRowId === undefined ? [] : [{ name: '_rowid_', isBlob: false }]),
    ...columns.map(({ name, type }) => ({ name: quoteName(name), isBlob: type === 'BLOB' })),
  ];
}

/** Yields the rows as JSON, in batches whose bounds stay when other rows come and go. */
export function* dumpRows(register: Register, table: string): Generator<string> {
  const columns = listColumns(register, table);
  const values = columns.map(({ name, isBlob }) =>
    isBlob ? `iif(${name} IS NULL, NULL, hex(${name}))` : name,
  );
  const from = `FROM ${quoteName(table)}`;
  const select = `SELECT json_group_array(json_array(${values.join()})) AS json ${from}`;
  const read = (sql: string, ...bounds: bigint[]): string =>
    register.get<{ json: string }>(sql, ...bounds)?.json ?? '[]';
  if (columns[0]?.name !== '_rowid_') return yield read(select);
  const selectNext = `SELECT min(_rowid_) AS id ${from} WHERE _rowid_ >= ?`;
  for (let first = -(2n ** 63n); ;) {
    const id = register.get<{ id?: number | bigint }>(selectNext, first)?.id;
    if (id === undefined) return;
    const last = BigInt(id) | BigInt(BATCH_ROWS - 1);
    yield read(`${select} WHERE _rowid_ BETWEEN ? AND ?`, BigInt(id), last);
    first = last + 1n;
  }
}

/** `json` is one batch of `dumpRows`. */
export function insertRows(register: Register, table: string, json: string): void {
  const columns = listColumns(register, table);
  const values = columns.map(({ isBlob }, i) =>
    isBlob ? `unhex(value ->> ${i})` : `value ->> ${i}`,
  );
  register.run(
    `INSERT INTO ${quoteName(table)} (${columns.map(({ name }) => name).join()})
     SELECT ${values.join()} FROM json_each(?)`,
    json,
  );
}

const PROGRESS = [
  'SELECT max(run) FROM (SELECT run FROM documents UNION ALL SELECT run FROM invoices)',
  `SELECT (SELECT total(count) FROM day_changes)
     + (SELECT total(seq) FROM ${SEQUENCES}
       WHERE name NOT IN ('audit_log', 'mail_queue', 'inbox_files'))`,
  'SELECT max(changedMs) FROM members',
  'SELECT max(id) FROM audit_log',
];

/**
 * Tells the newer of two registers, most significant first: the last run with documents, how much
 * was entered, the last edit of a member, and the length of the audit log. The time at which a copy
 * was made cannot, because a restored centre makes new copies of an old register.
 */
export const measureProgress = (register: Register): number[] =>
  PROGRESS.map((sql) => register.get<{ value?: number }>(`SELECT (${sql}) AS value`)?.value ?? 0);

export const compareProgress = (a: readonly number[], b: readonly number[]): number =>
  a.map((value, i) => value - (b[i] ?? 0)).find((difference) => difference !== 0) ?? 0;
