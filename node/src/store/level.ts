// LevelDB through `level`. It opens silently over damaged logs and tables, so nothing read
// from it is believed without the envelope's checksum and the check at start (check.ts).
// `repair()` is never called (reliability D18). It does not sync all that a power cut may take: the
// names of its newest files are synced here.
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import { Level } from 'level';
import { ProtocolError } from '../../../core/src/errors.js';
import { syncDirectory } from '../../../platform/src/directory.js';
import { needsSync } from '../../../platform/src/scratch.js';
import { refusedBy, writeFailed } from '../../../platform/src/trouble.js';
import type { Kv, KvEntry, KvRange, KvWrite } from './kv.js';
import { Readers } from './readers.js';

type Bytes = Uint8Array;
type Db = Level<Bytes, Bytes>;
/** Of LevelDB; the types of `level` are those of browsers, too. */
interface Compacting {
  compactRange(from: Bytes, to: Bytes): Promise<void>;
}

const PAGE = 512;
const MIB = 1024 * 1024;
/** LevelDB begins a new log, and a table out of the old one, when a log has taken so much. */
const LOG_BYTES = 16 * MIB;
/** File systems tell the time of a change in steps of up to 2 s. */
const STEP_NS = 2_000_000_000n;

function openError(path: string, cause: unknown): ProtocolError {
  const inner = (cause as { cause?: { code?: string; message?: string } }).cause;
  const text = inner?.message ?? String(cause);
  if (inner?.code === 'LEVEL_LOCKED')
    return new ProtocolError(
      'STORE_LOCKED',
      `${path}: another process is using this data directory: stop that process first`,
      { path },
    );
  return refusedBy(path, text) ?? new ProtocolError('STORE_DAMAGED', `${path}: ${text}`, { path });
}

/** The node closed the store while a read was under way, which says nothing about the data. */
const isClosed = (cause: unknown): boolean =>
  /^LEVEL_\w+_NOT_OPEN$/.test((cause as { code?: string }).code ?? '');

/** LevelDB notices some damage itself, now and then. */
const readError = (path: string, cause: unknown): ProtocolError =>
  refusedBy(path, cause) ??
  new ProtocolError(
    isClosed(cause) ? 'NOT_READY' : 'STORE_DAMAGED',
    `${path}: ${(cause as Error).message}`,
    { path },
  );

const hasTables = (path: string): boolean =>
  existsSync(path) && readdirSync(path).some((name) => name.endsWith('.ldb'));

async function openDb(path: string): Promise<Db> {
  const db: Db = new Level<Bytes, Bytes>(path, {
    // Where CURRENT is lost LevelDB would begin anew, and delete the tables.
    createIfMissing: !hasTables(path),
    keyEncoding: 'view',
    valueEncoding: 'view',
    // Hashes and signatures do not compress, but names, numbers and layouts of receipts do: 28 %
    // fewer bytes on the disk for the same CPU (tools/bench/fullPath.ts).
    compression: true,
    writeBufferSize: LOG_BYTES,
    maxFileSize: 8 * MIB,
  });
  try {
    await db.open();
  } catch (cause) {
    throw openError(path, cause);
  }
  return db;
}

/**
 * LevelDB never syncs its first manifest, and replaces it before the first opening ends: a power
 * cut in between can leave one that does not open. There are no tables then, and without CURRENT
 * all logs are read. Returns whether it was so.
 */
function dropFirstManifest(path: string): boolean {
  const current = join(path, 'CURRENT');
  if (!existsSync(current) || readFileSync(current, 'utf8') !== 'MANIFEST-000001\n') return false;
  rmSync(current);
  return true;
}

/**
 * Makes new names in the directory durable. LevelDB syncs its log, but not the name of one that it
 * has just begun, and without its name a power cut takes the log with all blocks in it.
 */
function namesOf(path: string): { sync(): void } {
  let syncedNs = -1n;
  return {
    sync() {
      const { mtimeNs } = statSync(path, { bigint: true });
      if (mtimeNs === syncedNs) return;
      syncDirectory(path);
      // Another change within the same step would look like none.
      const ageNs = BigInt(Date.now()) * 1_000_000n - mtimeNs;
      if (ageNs > STEP_NS) syncedNs = mtimeNs;
    },
  };
}

/**
 * Opens or creates the database. A write hands the event loop back after each `slice` records, and
 * is still atomic. Throws STORE_LOCKED, STORE_WRITE or STORE_DAMAGED.
 */
export async function openLevel(path: string, slice = Number.POSITIVE_INFINITY): Promise<Kv> {
  const db = await openDb(path).catch((error: ProtocolError) => {
    if (error.code === 'STORE_LOCKED' || !dropFirstManifest(path)) throw error;
    return openDb(path);
  });
  const names = namesOf(path);
  const readers = new Readers();
  // What is read from here on is believed, and has to stay.
  names.sync();
  syncDirectory(dirname(path));
  return {
    logBytes: LOG_BYTES,
    get(key) {
      try {
        return db.getSync(key);
      } catch (cause) {
        throw readError(path, cause);
      }
    },
    async write(writes, sync) {
      try {
        await writeBatch(db, writes, { sync: sync && needsSync(path), slice });
        if (sync) names.sync();
      } catch (cause) {
        // After a compaction has met a damaged table, LevelDB refuses every write.
        if ((cause as { code?: string }).code === 'LEVEL_CORRUPTION') throw readError(path, cause);
        throw writeFailed(path, cause);
      }
    },
    pages: (range) => pages(db, range, readers),
    async compact({ from, to }) {
      try {
        await (db as unknown as Compacting).compactRange(from, to);
      } catch (cause) {
        throw writeFailed(path, cause);
      }
    },
    waitForReaders: () => readers.waitForOpen(),
    size: () => directorySize(path),
    close: () => db.close(),
  };
}

/** Chained: 5 us per write where an array of operations costs 18. */
async function writeBatch(
  db: Db,
  writes: readonly KvWrite[],
  { sync, slice }: { readonly sync: boolean; readonly slice: number },
): Promise<void> {
  const batch = db.batch();
  for (const { key, value } of writes) {
    if (value === undefined) batch.del(key);
    else batch.put(key, value);
    if (batch.length % slice === 0) await pause();
  }
  await batch.write({ sync });
}

async function* pages(
  db: Db,
  range: KvRange,
  readers: Readers,
): AsyncGenerator<readonly KvEntry[]> {
  const { from, to, reverse = false, limit = -1, keysOnly = false } = range;
  const iterator = db.iterator({ gte: from, lt: to, reverse, limit, values: !keysOnly });
  const markClosed = readers.add();
  try {
    for (;;) {
      const page = await iterator.nextv(PAGE).catch((cause: unknown) => {
        throw readError(db.location, cause);
      });
      if (page.length === 0) return;
      yield keysOnly ? page.map(([key]) => [key, new Uint8Array(0)] as const) : page;
    }
  } finally {
    await iterator.close().finally(markClosed);
  }
}

function directorySize(path: string): number {
  let bytes = 0;
  for (const name of readdirSync(path))
    bytes += statSync(join(path, name), { throwIfNoEntry: false })?.size ?? 0;
  return bytes;
}
