// SQLite has no checksums, so a flipped bit in a row goes unnoticed (reliability D31). The table
// `checksums` therefore has the CRC-32 of each definition in the schema and, for each table, the
// sum of its rows' CRC-32. Triggers update that sum in the transaction that changes a row.
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { locateRegister, Register } from './database.js';
import type { RegisterExtension } from './extension.js';

export const CHECKSUMS = 'checksums';
export const TRIGGER_PREFIX = 'checksum_';

export const CHECKSUM_TABLES: RegisterExtension = {
  name: 'checksums',
  migrations: [
    `CREATE TABLE ${CHECKSUMS} (
      id INTEGER PRIMARY KEY, name TEXT NOT NULL, definition INTEGER NOT NULL, sum INTEGER
    ) STRICT`,
  ],
};

export const quoteName = (name: string): string => `"${name.replaceAll('"', '""')}"`;

const DEFINITION = 'crc32(CAST(sql AS BLOB))';

const hasChecksums = (register: Register): boolean =>
  register.get('SELECT 1 FROM sqlite_schema WHERE name = ?', CHECKSUMS) !== undefined;

/** The SQL for the checksum of the row with this name. */
function formatRowSum(register: Register, table: string, row: string): string {
  const columns = register.all<{ name: string }>('SELECT name FROM pragma_table_info(?)', table);
  const values = columns.map(({ name }) => `quote(${row}.${quoteName(name)})`);
  return `crc32(CAST(concat_ws(',', ${values.join()}) AS BLOB))`;
}

function sumRows(register: Register, table: string): bigint {
  const sql = `SELECT sum(${formatRowSum(register, table, 'one')}) AS sum
    FROM ${quoteName(table)} AS one NOT INDEXED`;
  return BigInt(register.get<{ sum?: number | bigint }>(sql)?.sum ?? 0);
}

/** Call it before the schema changes, in the same transaction. */
export function dropChecksums(register: Register): void {
  if (!hasChecksums(register)) return;
  const sql = "SELECT name FROM sqlite_schema WHERE type = 'trigger' AND name GLOB ?";
  for (const { name } of register.all<{ name: string }>(sql, `${TRIGGER_PREFIX}*`))
    register.exec(`DROP TRIGGER ${quoteName(name)}`);
  register.exec(`DELETE FROM ${CHECKSUMS}`);
}

/** Takes the register as it is for sound. Call it in a transaction. */
export function createChecksums(register: Register): void {
  dropChecksums(register);
  const tables = register.all<{ id: number; name: string }>(
    `SELECT row_number() OVER (ORDER BY name) AS id, name FROM sqlite_schema
     WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name != '${CHECKSUMS}'`,
  );
  for (const { id, name } of tables) {
    const added = `+ ${formatRowSum(register, name, 'NEW')}`;
    const removed = `- ${formatRowSum(register, name, 'OLD')}`;
    const changes = { insert: added, delete: removed, update: `${added} ${removed}` };
    for (const [event, change] of Object.entries(changes))
      register.exec(
        `CREATE TRIGGER ${quoteName(`${TRIGGER_PREFIX}${name}_${event}`)}
         AFTER ${event} ON ${quoteName(name)}
         BEGIN UPDATE ${CHECKSUMS} SET sum = sum ${change} WHERE id = ${id}; END`,
      );
  }
  const insert = `INSERT INTO ${CHECKSUMS}
    SELECT ?, name, ${DEFINITION}, ? FROM sqlite_schema WHERE`;
  for (const { id, name } of tables)
    register.run(`${insert} name = ?`, id, sumRows(register, name), name);
  const others = `sql IS NOT NULL AND name NOT IN (SELECT name FROM ${CHECKSUMS})`;
  register.run(`${insert} ${others}`, undefined, undefined);
}

export const refuseDamaged = ({ dir }: Register, message: string): ExplainedError =>
  new ExplainedError(
    'FILE_FORMAT',
    explain('errors.register.damaged', { path: locateRegister(dir).database, message }),
  );

export const isRegisterDamage = (error: unknown): boolean =>
  error instanceof ExplainedError && error.explanation.reason === 'errors.register.damaged';

/** Reads all rows; call it in a transaction. Earlier releases kept no sums. Throws FILE_FORMAT. */
export function checkRows(register: Register): void {
  if (!hasChecksums(register)) return;
  const schema = register.all<{ name: string; definition: number }>(
    `SELECT name, ${DEFINITION} AS definition FROM sqlite_schema WHERE sql IS NOT NULL`,
  );
  const definitions = new Map(schema.map(({ name, definition }) => [name, definition]));
  const kept = register.all<{ name: string; definition: number; sum?: number | bigint }>(
    `SELECT * FROM ${CHECKSUMS}`,
  );
  const changed =
    kept.find(({ name, definition }) => definitions.get(name) !== definition) ??
    kept.find(({ name, sum }) => sum !== undefined && sumRows(register, name) !== BigInt(sum));
  if (changed !== undefined) throw refuseDamaged(register, `checksum of ${changed.name}`);
}

function checkStructure(register: Register, pragma: 'quick_check' | 'integrity_check'): void {
  const message = register.get<Record<string, string>>(`PRAGMA ${pragma}(1)`)?.[pragma] ?? '';
  if (message !== 'ok') throw refuseDamaged(register, message);
}

/** A connection that has been open for a while would read its own cache instead of the disk. */
function inspectFile(dir: string, inspect: (register: Register) => void): void {
  const register = new Register(locateRegister(dir).database, Date.now);
  try {
    inspect(register);
  } finally {
    register.close();
  }
}

/** Reads the whole database in a folder, with its indexes. Throws FILE_FORMAT. */
export const checkRegister = (dir: string): void =>
  inspectFile(dir, (register) =>
    register.read(() => {
      checkStructure(register, 'integrity_check');
      checkRows(register);
    }),
  );

/** Builds the indexes again if the rows are sound. Returns whether the register is sound now. */
export function repairIndexes(dir: string): boolean {
  try {
    inspectFile(dir, (register) =>
      register.transact(() => {
        checkStructure(register, 'quick_check');
        checkRows(register);
        register.exec('REINDEX');
      }),
    );
    checkRegister(dir);
    return true;
  } catch (error) {
    if (error instanceof ProtocolError) return false;
    throw error;
  }
}
