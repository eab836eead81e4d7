// Stores the register's database in a repository, as its file and its write-ahead log. Until SQLite
// restarts the log, it holds every change since any earlier copy of the file, so a save after a
// payment reads only the log (https://sqlite.org/fileformat2.html#the_write_ahead_log).
import { closeSync, fstatSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import { present } from '../../../core/src/assert.js';
import type { Chunks } from '../../../node/src/backup/chunks.js';
import type { StoredFile } from '../../../node/src/backup/manifest.js';
import { hashContent } from '../../../platform/src/fileGroup.js';
import { refuseDamaged } from '../register/checksums.js';
import { locateRegister, type Register } from '../register/database.js';
import { REGISTER_BUSY_MS } from '../register/limits.js';

/** Pages change in place and the log only grows, so equal stretches share their chunks. */
const CHUNK_BYTES = 32 * 1024;
/** The header has a counter and a random salt, which change whenever the log restarts. */
const LOG_HEADER_BYTES = 32;
const WRITE_VERSION_AT = 18;
const WAL_VERSION = 2;
/** SQLite restarts a log of this size at the next write anyway. */
const MAX_LOG_BYTES = 4_000_000;

function readAt(descriptor: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
}

function* readChunks(descriptor: number): Generator<Uint8Array> {
  for (let at = 0; ;) {
    const bytes = readAt(descriptor, at, CHUNK_BYTES);
    if (bytes.length === 0) return;
    at += bytes.length;
    yield bytes;
  }
}

/**
 * Closing a descriptor of our own would drop all locks of this process on the database
 * (https://sqlite.org/howtocorrupt.html, 2.2). For the same reason, SQLite closes none of its
 * descriptors while any connection holds a lock.
 */
function findSqliteDescriptor(path: string): number {
  const { dev, ino } = statSync(path, { bigint: true });
  const isDatabase = (descriptor: number): boolean => {
    try {
      const file = fstatSync(descriptor, { bigint: true });
      return file.dev === dev && file.ino === ino;
    } catch {
      // The descriptor was closed after it was listed.
      return false;
    }
  };
  return present(readdirSync('/dev/fd').map(Number).find(isDatabase), 'the register is open');
}

/** Moves a log of more than `maxBytes` into the database, unless another connection is using it. */
export function shortenLog(register: Register, maxBytes = MAX_LOG_BYTES): void {
  if (statSync(locateRegister(register.dir).log).size <= maxBytes) return;
  register.exec('PRAGMA busy_timeout = 0');
  try {
    register.emptyLog();
  } finally {
    register.exec(`PRAGMA busy_timeout = ${REGISTER_BUSY_MS}`);
  }
}

/** Undefined if the log is empty or has restarted. The file alone then has the reader's state. */
function storeLog({ dir }: Register, chunks: Chunks): StoredFile | undefined {
  const { log } = locateRegister(dir);
  const descriptor = openSync(log, 'r');
  const readHeader = (): string => readAt(descriptor, 0, LOG_HEADER_BYTES).toString('hex');
  try {
    const stamp = readHeader();
    const file = chunks.storeChunks(relative(dir, log), readChunks(descriptor));
    return stamp !== '' && stamp === readHeader() ? { ...file, stamp } : undefined;
  } finally {
    closeSync(descriptor);
  }
}

/** Whether the log still has what an earlier save has stored. */
function beginsWith({ dir }: Register, { size, chunks }: StoredFile): boolean {
  const descriptor = openSync(locateRegister(dir).log, 'r');
  try {
    return chunks.every((hash, i) => {
      const at = i * CHUNK_BYTES;
      return hashContent(readAt(descriptor, at, Math.min(CHUNK_BYTES, size - at))) === hash;
    });
  } finally {
    closeSync(descriptor);
  }
}

interface Storing {
  readonly chunks: Chunks;
  /** The files of an earlier save, whose copy of the database may be kept. */
  readonly earlier: readonly StoredFile[];
  /** Runs before the database is copied, and throws to refuse it. */
  readonly check: () => void;
}

export interface StoredDatabase {
  readonly files: readonly StoredFile[];
  readonly isLogOnly: boolean;
}

/**
 * Others may write meanwhile. A checkpoint then changes only pages that the stored log has.
 * Undefined if a part of the log has changed since the earlier save.
 */
const storeSnapshot = (register: Register, storing: Storing): StoredDatabase | undefined =>
  register.read(() => {
    const { chunks, earlier, check } = storing;
    const { database } = locateRegister(register.dir);
    const name = relative(register.dir, database);
    // A transaction takes its lock only when it first reads.
    register.get('SELECT 1 FROM sqlite_schema LIMIT 1');
    const log = storeLog(register, chunks);
    const kept = earlier.find((file) => file.name === name);
    const before = log && earlier.find(({ stamp }) => stamp === log.stamp);
    if (log !== undefined && before !== undefined && !beginsWith(register, before))
      return undefined;
    if (log !== undefined && before !== undefined && kept !== undefined && chunks.hasAll([kept]))
      return { files: [kept, log], isLogOnly: true };
    check();
    const descriptor = findSqliteDescriptor(database);
    // With a higher write version, SQLite would pass every check, and refuse every change.
    if (readAt(descriptor, WRITE_VERSION_AT, 1)[0] !== WAL_VERSION)
      throw refuseDamaged(register, 'header');
    const file = chunks.storeChunks(name, readChunks(descriptor));
    return { files: log === undefined ? [file] : [file, log], isLogOnly: false };
  });

export function storeDatabase(register: Register, storing: Storing): StoredDatabase {
  const stored = storeSnapshot(register, storing);
  if (stored !== undefined) return stored;
  // The log is damaged, or an undone transaction was overwritten. A restore would stop at damage.
  shortenLog(register, 0);
  return present(storeSnapshot(register, { ...storing, earlier: [] }), 'nothing was compared');
}
