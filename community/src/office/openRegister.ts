// Opens the member register, DIR/register/register.db (docs/operators/register.md). It is off the
// chain. See settings.ts, members.ts, points.ts, values.ts and sources.ts for its content, and
// extension.ts for adding tables.
import { existsSync, writeFileSync } from 'node:fs';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { checkRows, createChecksums, dropChecksums } from '../register/checksums.js';
import { handOverRegister, loadSqlite, locateRegister, Register } from '../register/database.js';
import { createBilledLookUp } from '../sharing/billedValues.js';
import { listAllErasedSpans } from '../sharing/revisions.js';
import { applyErasures } from './erase.js';
import { EXTENSIONS } from './extensions.js';
import { applyRetention } from './retention.js';

export interface OpenOptions {
  /** Creates the register if there is none; otherwise that is NOT_FOUND. */
  readonly create?: boolean;
  /** Leaves erasure and retention, which wait for locks and take long, to other commands. */
  readonly skipsUpkeep?: boolean;
  /** Leaves the tables as an earlier release has written them, and skips the upkeep. */
  readonly isUnmigrated?: boolean;
  /** The clock, in ms since 1970. */
  readonly now?: () => number;
}

export const hasRegister = (dir: string): boolean => existsSync(locateRegister(dir).database);

function createFile(dir: string): void {
  const { folder, database } = locateRegister(dir);
  // An empty register that cannot be opened would stop every command that looks for one.
  loadSqlite();
  makeFolder(folder);
  try {
    // SQLite gives its log files the mode of the database file.
    writeFileSync(database, '', { flag: 'wx', mode: 0o600 });
  } catch (cause) {
    const { code = '' } = cause as NodeJS.ErrnoException;
    if (code !== 'EEXIST')
      throw new ExplainedError(
        'STORE_WRITE',
        explain('errors.office.cannotCreate', { database, code }),
      );
  }
  handOverRegister(dir);
}

function listPendingMigrations(register: Register) {
  const rows = register.all<{ name: string; count: number }>('SELECT name, count FROM migrations');
  const done = new Map(rows.map(({ name, count }) => [name, count]));
  const known = new Map(EXTENSIONS.map(({ name, migrations }) => [name, migrations.length]));
  if (rows.some(({ name, count }) => count > (known.get(name) ?? 0)))
    throw new ExplainedError(
      'FILE_FORMAT',
      explain('errors.office.newerRegister', { dir: register.dir }),
    );
  return EXTENSIONS.flatMap(({ name, migrations }) =>
    migrations.map((step, i) => ({ name, step, count: i + 1 })).slice(done.get(name) ?? 0),
  );
}

/** Whether opening it would migrate nothing. Throws FILE_FORMAT. */
export function isRegisterCurrent(dir: string): boolean {
  if (!hasRegister(dir)) return false;
  const register = new Register(locateRegister(dir).database, Date.now);
  try {
    const isBegun = register.get("SELECT 1 FROM sqlite_master WHERE name = 'migrations'");
    return isBegun !== undefined && listPendingMigrations(register).length === 0;
  } finally {
    register.close();
  }
}

/** Throws FILE_FORMAT for the schema of a later release. */
export function migrate(register: Register): void {
  register.exec('CREATE TABLE IF NOT EXISTS migrations (name TEXT PRIMARY KEY, count INTEGER)');
  if (listPendingMigrations(register).length === 0) return;
  register.transact(() => {
    // Another process may have migrated while this one waited for the lock.
    const pending = listPendingMigrations(register);
    if (pending.length === 0) return;
    checkRows(register);
    dropChecksums(register);
    for (const { name, step, count } of pending) {
      if (typeof step === 'string') register.exec(step);
      else step(register);
      register.run('INSERT OR REPLACE INTO migrations VALUES (?, ?)', name, count);
    }
    createChecksums(register);
  });
}

/** The caller closes it. Throws NOT_FOUND, FILE_FORMAT, STORE_WRITE, NOT_READY. */
export function openRegister(dir: string, options: OpenOptions = {}): Register {
  if (!hasRegister(dir)) {
    if (options.create !== true)
      throw new ExplainedError('NOT_FOUND', explain('errors.office.noRegister', { dir }));
    createFile(dir);
  }
  const register = new Register(locateRegister(dir).database, options.now ?? Date.now);
  if (options.isUnmigrated === true) return register;
  register.createBilledLookUp = () => createBilledLookUp(register);
  register.listErasedSpans = () => listAllErasedSpans(register);
  try {
    migrate(register);
    if (options.skipsUpkeep === true) return register;
    applyErasures(register);
    register.afterWrite = () => applyRetention(register);
    return register;
  } catch (error) {
    register.close();
    throw error;
  }
}

/** Opens the register for the duration of `work`. */
export async function useRegister<Result>(
  dir: string,
  work: (register: Register) => Result | Promise<Result>,
  options: OpenOptions = {},
): Promise<Result> {
  const register = openRegister(dir, options);
  try {
    return await work(register);
  } finally {
    register.close();
  }
}
