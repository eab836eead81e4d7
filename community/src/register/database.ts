// The register's SQLite connection, with exact integers, nested transactions and coded errors.
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import type * as Sqlite from '@photostructure/sqlite';
import type { z } from 'zod';
import { assert } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { giveTo, ownerOf } from '../../../node/src/process/owner.js';
import { REGISTER_BUSY_MS } from './limits.js';
import { writtenDirs } from './written.js';

const CHECKPOINT_AGAIN_MS = 20;

const FREE_AGAIN_MS = 25;

/** SQLite's name for a database without a file. */
export const IN_MEMORY = ':memory:';

/** `undefined` is stored as NULL. */
export type SqlValue = string | number | bigint | Uint8Array | null | undefined;

/** A key of the register's key-value table. Its type must accept what every release has stored. */
export interface MetaKey<Value> {
  readonly name: string;
  readonly type: z.ZodType<Value>;
}

export const defineMeta = <Value>(name: string, type: z.ZodType<Value>): MetaKey<Value> => ({
  name,
  type,
});

export const locateRegister = (dir: string) => ({
  folder: join(dir, 'register'),
  database: join(dir, 'register', 'register.db'),
  log: join(dir, 'register', 'register.db-wal'),
  sources: join(dir, 'register', 'sources'),
  uploads: join(dir, 'register', 'uploads'),
  erasures: join(dir, 'register', 'erasures.txt'),
  passwords: join(dir, 'register', 'passwords.json'),
  inbox: join(dir, 'register', 'inbox'),
  jobs: join(dir, 'register', 'jobs.json'),
  logins: join(dir, 'register', 'logins.json'),
  backupCopy: join(dir, 'register', 'backup.part'),
});

/** The node writes live readings, and its user makes backups, also after a command run by root. */
export function handOverRegister(dir: string): void {
  try {
    giveTo(ownerOf(dir), locateRegister(dir).folder);
  } catch (error) {
    // Another command has just deleted a file, and hands over the rest when it ends.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}

function bindValue(value: SqlValue): Exclude<SqlValue, undefined> {
  if (typeof value === 'number') return BigInt(value);
  if (typeof value === 'string' && value.includes('\0'))
    throw new ExplainedError('FILE_FORMAT', explain('errors.register.nul'));
  return value ?? null;
}

function convertRow(stored: Record<string, unknown>): unknown {
  const row: Record<string, unknown> = {};
  for (const name in stored) {
    const value = stored[name] ?? undefined;
    const isSmall = typeof value === 'bigint' && Number.isSafeInteger(Number(value));
    row[name] = isSmall ? Number(value) : value;
  }
  return row;
}

/** Throws CONFIG where the package has no binary. */
export function loadSqlite(): typeof Sqlite {
  try {
    return createRequire(import.meta.url)('@photostructure/sqlite') as typeof Sqlite;
  } catch (cause) {
    const [why = ''] = (cause as Error).message.split('\n');
    throw new ExplainedError('CONFIG', explain('errors.register.noSqlite', { why }));
  }
}

/** The 10^-6 kWh of each interval; empty if none stands billed. `id` is in normal form. */
export type BilledLookUp = (series: {
  readonly id: string;
  readonly direction: string;
  readonly quantity: string;
  readonly day: number;
}) => readonly bigint[];

/** `from` and `to` are written as 2026-04-01. */
export type ErasedSpan = Readonly<Record<'id' | 'direction' | 'from' | 'to', string>>;

/**
 * Rows come back with NULL as `undefined`, blobs as `Uint8Array`, and integers as `number`, or as
 * `bigint` beyond 2^53; `BigInt(value)` is exact for both. Numbers that are bound must be integers.
 */
export class Register {
  /** The folder of the node or network. */
  readonly dir: string;
  readonly now: () => number;
  /** Runs after each outermost transaction that committed. */
  afterWrite: () => void = () => {};
  /** `openRegister` sets it, because billing depends on the register and not the reverse. */
  createBilledLookUp: () => BilledLookUp = () => () => [];
  /** Likewise: the points and days that stand billed to erased members. */
  listErasedSpans: () => readonly ErasedSpan[] = () => [];
  readonly #path: string;
  readonly #database: Sqlite.DatabaseSyncInstance;
  readonly #statements = new Map<string, Sqlite.StatementSyncInstance>();
  #depth = 0;

  constructor(path: string, now: () => number) {
    const { DatabaseSync } = loadSqlite();
    this.dir = dirname(dirname(path));
    this.now = now;
    this.#path = path;
    try {
      this.#database = new DatabaseSync(path, { readBigInts: true });
    } catch (cause) {
      const { message } = cause as Error;
      throw new ExplainedError(
        'STORE_WRITE',
        explain('errors.register.unwritable', { path, message }),
      );
    }
    this.#database.function('crc32', { deterministic: true }, (bytes: Uint8Array) =>
      BigInt(crc32(bytes)),
    );
    // A row that REPLACE deletes reaches the checksums only with `recursive_triggers`.
    // Temporary files would put personal data outside the register's folder. On macOS, only
    // `fullfsync` empties the drive's own cache.
    this.exec(`PRAGMA busy_timeout = ${REGISTER_BUSY_MS}; PRAGMA journal_mode = WAL;
      PRAGMA synchronous = FULL; PRAGMA secure_delete = ON; PRAGMA foreign_keys = ON;
      PRAGMA temp_store = MEMORY; PRAGMA journal_size_limit = 0; PRAGMA fullfsync = ON;
      PRAGMA recursive_triggers = ON`);
  }

  all<Row>(sql: string, ...values: readonly SqlValue[]): Row[] {
    const rows = this.#call(() => this.#prepare(sql).all(...values.map(bindValue)));
    return (rows as Record<string, unknown>[]).map(convertRow) as Row[];
  }

  get<Row>(sql: string, ...values: readonly SqlValue[]): Row | undefined {
    return this.all<Row>(sql, ...values)[0];
  }

  /** Writes; use it inside `transact`. */
  run(sql: string, ...values: readonly SqlValue[]): { changes: number; id: number } {
    const result = this.#call(() => this.#prepare(sql).run(...values.map(bindValue)));
    return { changes: Number(result.changes), id: Number(result.lastInsertRowid) };
  }

  exec(sql: string): void {
    this.#call(() => this.#database.exec(sql));
  }

  /** All of `work` is on disk afterwards, or none of it. Calls may nest. Not for promises. */
  transact<Result>(work: () => Result): Result {
    const result = this.#enclose('BEGIN IMMEDIATE', work);
    if (this.#path !== IN_MEMORY) writtenDirs.add(this.dir);
    if (this.#depth === 0) this.afterWrite();
    return result;
  }

  /** Waits as `transact` would for other writers, but lets this thread go on. Throws NOT_READY. */
  async waitUntilFree(onWait?: () => void): Promise<void> {
    for (const endMs = performance.now() + REGISTER_BUSY_MS; ; await setTimeout(FREE_AGAIN_MS)) {
      try {
        return this.exec('PRAGMA busy_timeout = 0; BEGIN IMMEDIATE; ROLLBACK');
      } catch (error) {
        const isHeld = error instanceof ProtocolError && error.code === 'NOT_READY';
        if (!isHeld || performance.now() > endMs) throw error;
        onWait?.();
      } finally {
        this.exec(`PRAGMA busy_timeout = ${REGISTER_BUSY_MS}`);
      }
    }
  }

  /** Runs `work`, which only reads, on one consistent state while other processes write. */
  read<Result>(work: () => Result): Result {
    return this.#enclose('BEGIN', work);
  }

  /** Runs `work` and undoes what it wrote. */
  rehearse<Result>(work: () => Result): Result {
    return this.#enclose('BEGIN IMMEDIATE', () => {
      this.exec('SAVEPOINT rehearsal');
      const result = work();
      this.exec('ROLLBACK TO rehearsal');
      return result;
    });
  }

  /**
   * Like `rehearse`, but others can write meanwhile, because SQLite looks for a name among its
   * temporary tables first. `work` may change the `copied` tables and add rows to the `extended`.
   */
  rehearseAside<Result>(
    { copied, extended }: Readonly<Record<'copied' | 'extended', readonly string[]>>,
    work: () => Result,
  ): Result {
    return this.read(() => {
      this.exec('SAVEPOINT rehearsal');
      for (const table of copied) this.#copy(table);
      for (const table of extended) this.#extend(table);
      const result = work();
      this.exec('ROLLBACK TO rehearsal');
      return result;
    });
  }

  /** With its primary key. */
  #copy(table: string): void {
    const schema = this.get<{ sql: string }>('SELECT sql FROM sqlite_schema WHERE name = ?', table);
    this.exec(`${schema?.sql.replace('TABLE', 'TEMP TABLE')};
      INSERT INTO temp.${table} SELECT * FROM main.${table}`);
  }

  /** The table needs a column `member`, by which or by its key the added rows are found. */
  #extend(table: string): void {
    const info = 'SELECT name, pk FROM pragma_table_info(?)';
    const columns = this.all<{ name: string; pk: number }>(info, table);
    const key = columns.filter(({ pk }) => pk > 0).sort((a, b) => a.pk - b.pk);
    const [added, row] = [`added_${table}`, columns.map(({ name }) => `NEW."${name}"`)];
    this.exec(`CREATE TEMP TABLE ${added} AS SELECT * FROM main.${table} WHERE 0;
      CREATE INDEX temp.${added}_by_member ON ${added} (member);
      CREATE TEMP VIEW ${table} AS SELECT * FROM main.${table} UNION ALL SELECT * FROM ${added};
      CREATE TEMP TRIGGER add_to_${table} INSTEAD OF INSERT ON ${table}
      BEGIN INSERT INTO ${added} VALUES (${row.join()}); END`);
    if (key.length > 0)
      this.exec(
        `CREATE INDEX temp.${added}_by_key ON ${added} (${key.map(({ name }) => `"${name}"`)})`,
      );
  }

  /** Changes with each write of any process. Undefined in a transaction, which may be undone. */
  readVersion(): string | undefined {
    const sql = "SELECT data_version || ' ' || total_changes() AS version FROM pragma_data_version";
    return this.#depth === 0 ? this.get<{ version: string }>(sql)?.version : undefined;
  }

  /** Undefined if the key was never set, or is cleared. Throws FILE_FORMAT for another type. */
  readMeta<Value>({ name, type }: MetaKey<Value>): Value | undefined {
    const row = this.get<{ value: string }>('SELECT value FROM meta WHERE name = ?', name);
    const value: unknown = JSON.parse(row?.value ?? 'null');
    if (value === null) return undefined;
    const [issue] = type.safeParse(value).error?.issues ?? [];
    // The parsed copy would drop the fields that a later release has added.
    if (issue === undefined) return value as Value;
    const message = `${[name, ...issue.path].join('.')}: ${issue.message}`;
    const why = explain('errors.register.damaged', { path: this.#path, message });
    throw new ExplainedError('FILE_FORMAT', why);
  }

  /** Null clears the key. */
  writeMeta<Value>({ name, type }: MetaKey<Value>, value: NoInfer<Value> | null): void {
    assert(value === null || type.safeParse(value).success, `${name} has its declared type`);
    this.run('INSERT OR REPLACE INTO meta VALUES (?, ?)', name, JSON.stringify(value));
  }

  /** Rewrites the database. Its temporary copy may be too large for memory, and stays beside it. */
  vacuum(): void {
    const folder = dirname(this.#path).replaceAll("'", "''");
    this.exec(`PRAGMA temp_store = FILE; PRAGMA temp_store_directory = '${folder}'`);
    try {
      this.exec('VACUUM');
    } finally {
      this.exec("PRAGMA temp_store_directory = ''; PRAGMA temp_store = MEMORY");
    }
  }

  /**
   * Empties the write-ahead log; false if another process is still reading from it. SQLite's own
   * timeout does not cover another connection's checkpoint, so `maxWaitMs` waits for that.
   */
  emptyLog(maxWaitMs = 0): boolean {
    for (let waitedMs = 0; ; waitedMs += CHECKPOINT_AGAIN_MS) {
      const result = this.get<{ busy: number; log: number }>('PRAGMA wal_checkpoint(TRUNCATE)');
      if (result?.busy === 0) return true;
      if (result?.log !== -1 || waitedMs >= maxWaitMs) return false;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, CHECKPOINT_AGAIN_MS);
    }
  }

  close(): void {
    if (!this.#database.isOpen) return;
    this.#statements.clear();
    this.#database.close();
    if (this.#path !== IN_MEMORY) handOverRegister(this.dir);
  }

  #enclose<Result>(begin: string, work: () => Result): Result {
    const isOuter = this.#depth === 0;
    this.exec(isOuter ? begin : 'SAVEPOINT part');
    this.#depth++;
    try {
      const result = work();
      this.exec(isOuter ? 'COMMIT' : 'RELEASE part');
      return result;
    } catch (error) {
      // SQLite has rolled back by itself after some errors, such as a full disk.
      if (this.#database.isTransaction)
        this.exec(isOuter ? 'ROLLBACK' : 'ROLLBACK TO part; RELEASE part');
      throw error;
    } finally {
      this.#depth--;
    }
  }

  #prepare(sql: string): Sqlite.StatementSyncInstance {
    const statement = this.#statements.get(sql) ?? this.#database.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }

  #call<Result>(work: () => Result): Result {
    try {
      return work();
    } catch (cause) {
      const { sqliteCodeName: code = '', message } = cause as Error & { sqliteCodeName?: string };
      const path = this.#path;
      if (/^SQLITE_(BUSY|LOCKED)/.test(code))
        throw new ExplainedError('NOT_READY', explain('errors.register.busy', { path }));
      // A damaged format number in the header has no code of its own.
      if (/^SQLITE_(CORRUPT|NOTADB)/.test(code) || message === 'unsupported file format')
        throw new ExplainedError(
          'FILE_FORMAT',
          explain('errors.register.damaged', { path, message }),
        );
      if (/^SQLITE_(FULL|IOERR|READONLY|CANTOPEN|PERM)/.test(code))
        throw new ExplainedError(
          'STORE_WRITE',
          explain('errors.register.unwritable', { path, message }),
        );
      throw cause;
    }
  }
}
