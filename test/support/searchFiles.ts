// Searches every file of a stopped machine for bytes, after unpacking it. It reads
// LevelDB's files itself, because the database hides deleted records that are on the disk.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gunzipSync, inflateSync } from 'node:zlib';
import { DatabaseSync } from '@photostructure/sqlite';
import { snappyUncompress } from 'hyparquet';
import { findChunk, findManifest } from '../../node/src/backup/manifest.js';
import { hashContent } from '../../platform/src/fileGroup.js';
import { unseal } from '../../node/src/store/envelope.js';
import { openBundle } from '../../node/src/store/formats.js';
import { SPACE } from '../../node/src/store/keys.js';
import { decodePage } from '../../node/src/store/pageFormat.js';
import { PART_NAMES } from '../../node/src/store/parts.js';
import { createTempFolder } from './tempFolder.js';

type Entry = readonly [key: Buffer, value: Buffer];
type Piece = readonly [where: string, bytes: Uint8Array];

function createReader(bytes: Buffer) {
  let at = 0;
  const readNumber = (): number => {
    const byte = bytes.readUInt8(at++);
    return byte < 128 ? byte : byte - 128 + 128 * readNumber();
  };
  const take = (length = readNumber()): Buffer => {
    at += length;
    return bytes.subarray(at - length, at);
  };
  return { readNumber, take, hasMore: () => at < bytes.length };
}

function* readTableBlock(file: Buffer, handle: ReturnType<typeof createReader>): Generator<Entry> {
  const [offset, size] = [handle.readNumber(), handle.readNumber()];
  const stored = file.subarray(offset, offset + size);
  const block = file[offset + size] ? Buffer.alloc(createReader(stored).readNumber()) : stored;
  if (block !== stored) snappyUncompress(stored, block);
  const reader = createReader(block.subarray(0, -4 - 4 * block.readUInt32LE(block.length - 4)));
  for (let key = Buffer.alloc(0); reader.hasMore();) {
    const [shared, own, length] = [reader.readNumber(), reader.readNumber(), reader.readNumber()];
    key = Buffer.concat([key.subarray(0, shared), reader.take(own)]);
    yield [key.subarray(0, -8), reader.take(length)];
  }
}

function* readTable(file: Buffer): Generator<Entry> {
  // A backup may have copied a table that was still being written, and that no manifest names.
  if (file.subarray(-8).toString('hex') !== '57fb808b247547db') return;
  const footer = createReader(file.subarray(-48));
  for (let i = 0; i < 2; i++) footer.readNumber();
  for (const [, handle] of readTableBlock(file, footer))
    yield* readTableBlock(file, createReader(handle));
}

function* readLog(file: Buffer): Generator<Entry> {
  const fragments: Buffer[] = [];
  for (let at = 0; at + 7 <= file.length;) {
    const [end, type] = [at + 7 + file.readUInt16LE(at + 4), file[at + 6]];
    fragments.push(file.subarray(at + 7, end));
    at = end + (-end & 32_767) < end + 7 ? end + (-end & 32_767) : end;
    if (type === 2 || type === 3 || end > file.length) continue;
    const batch = createReader(Buffer.concat(fragments.splice(0)).subarray(12));
    while (batch.hasMore()) {
      const isPut = batch.readNumber() === 1;
      yield [batch.take(), isPut ? batch.take() : Buffer.alloc(0)];
    }
  }
}

const BILL_SPACES: readonly unknown[] = [SPACE.billTrades, SPACE.billPlaces, SPACE.billExcerpt];

/** The bill index names households only by number, so its records are found by their block. */
export const nameBillRecord = (height: bigint): Buffer => Buffer.from(`bills of block ${height}.`);

function* unpackRecord([key, value]: Entry): Generator<Uint8Array | undefined> {
  yield* [key, value];
  if (value.length === 0) return;
  if (BILL_SPACES.includes(key[0])) yield nameBillRecord(key.readBigUInt64BE(1));
  if (key[0] === SPACE.sheetPage)
    yield decodePage(unseal(key, value).payload, key.readUInt32BE(key.length - 4))?.bytes;
  if (key[0] !== SPACE.bundle) return;
  const bundle = openBundle(unseal(key, value).payload);
  for (let place = 0; place < bundle.length; place++)
    for (const name of PART_NAMES) yield bundle.part(place, name);
}

function inflateCell(cell: Uint8Array): Uint8Array {
  try {
    return inflateSync(cell);
  } catch {
    return cell;
  }
}

/** The pages in a write-ahead log that the database no longer has. Its tables show the others. */
function* listFormerPages(log: Buffer, database: Buffer): Generator<Buffer> {
  const size = database.readUInt16BE(16);
  // The log's header has 32 bytes, and that of each frame 24.
  for (let at = 32; at + 24 < log.length; at += 24 + size) {
    const [page, end] = [log.subarray(at + 24, at + 24 + size), log.readUInt32BE(at) * size];
    if (!page.equals(database.subarray(end - size, end))) yield page;
  }
}

/** Yields each table, and then the file without its tables, which leaves what SQLite has freed. */
function* unpackDatabase(bytes: Buffer, log: Buffer | undefined): Generator<Piece> {
  const path = join(createTempFolder('search'), 'copy');
  writeFileSync(path, bytes);
  if (log) writeFileSync(`${path}-wal`, log);
  const database = new DatabaseSync(path, { readBigInts: true });
  database.exec('PRAGMA wal_checkpoint');
  if (log) for (const page of listFormerPages(log, readFileSync(path))) yield ['log', page];
  database.exec('PRAGMA secure_delete = ON; PRAGMA foreign_keys = OFF; PRAGMA synchronous = OFF');
  const sql = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'";
  for (const { name } of database.prepare(sql).all()) {
    for (const cell of database.prepare(`SELECT * FROM ${name}`).all().flatMap(Object.values))
      yield [
        `table ${name}`,
        cell instanceof Uint8Array ? inflateCell(cell) : Buffer.from(String(cell)),
      ];
    database.exec(`DROP TABLE ${name}`);
  }
  database.close();
  yield ['free pages', readFileSync(path)];
}

function* unpackFile(name: string, bytes: Buffer, log: Buffer | undefined): Generator<Piece> {
  if (bytes.subarray(0, 15).toString() === 'SQLite format 3')
    return yield* unpackDatabase(bytes, log);
  yield ['', bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes];
  const isLog = /\/\d+\.log$/.test(name) && !/\/chain\/[^/]+\/[^/]+$/.test(name);
  for (const entry of name.endsWith('.ldb') ? readTable(bytes) : isLog ? readLog(bytes) : [])
    for (const piece of unpackRecord(entry))
      if (piece) yield [`space 0x${entry[0][0]?.toString(16)}`, piece];
}

/** The files of a continuous backup take the place of their chunks. */
function readAllFiles(root: string): Map<string, Buffer> {
  const paths = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const [files, used] = [new Map<string, Buffer>(), new Set<string>()];
  for (const path of paths) {
    const [, repository] = /^(.*?)\/(latest|[^/]+\.point|chain\/.*\.copy)$/.exec(path) ?? [];
    if (repository === undefined) continue;
    for (const { name, chunks } of findManifest(path)?.files ?? []) {
      const parts = chunks.flatMap((hash) => findChunk({ repository }, hash) ?? []);
      files.set(`${path}/${name}`, Buffer.concat(parts));
      for (const hash of chunks) used.add(hash);
    }
  }
  for (const path of paths) if (!used.has(path.slice(-64))) files.set(path, readFileSync(path));
  return files;
}

/** Returns "NEEDLE in FILE PART" for each find. Copies of one file are searched once. */
export function searchFiles(root: string, needles: Record<string, readonly Buffer[]>): string[] {
  const [files, found, seen] = [readAllFiles(root), new Set<string>(), new Set<string>()];
  for (const [path, bytes] of files) {
    const log = files.get(`${path}-wal`);
    const id = `${path.includes('/backups/')} ${hashContent(bytes)} ${log && hashContent(log)}`;
    if (path.endsWith('-wal') || seen.size === seen.add(id).size) continue;
    const parts = new Map<string, Uint8Array[]>();
    for (const [where, piece] of unpackFile(path.replace(/@\d+$/, ''), bytes, log))
      (parts.get(where) ?? parts.set(where, []).get(where))?.push(piece);
    for (const [where, pieces] of parts) {
      const all = Buffer.concat(pieces);
      for (const [name, forms] of Object.entries(needles))
        if (forms.some((form) => all.includes(form)))
          found.add(`${name} in ${relative(root, path)} ${where}`);
    }
  }
  return [...found];
}
