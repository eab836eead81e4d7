// The files that values were imported from. A copy of each is kept under its SHA-256, unless it
// holds data that the register must not keep; the hash stays in either case. After an erasure, an
// extract takes the place of the copy (extracts.ts).
import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type FileGroup, inspectGroup, hashContent } from '../../../platform/src/fileGroup.js';
import { makeDirectory, syncDirectory } from '../../../platform/src/directory.js';
import type { Mapping } from '../../../formats/src/portal/mapping.js';
import type { DataOptions } from '../../../formats/src/portal/options.js';
import { locateRegister, type Register } from './database.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

export interface Source {
  readonly id: number;
  /** SHA-256 of the file. */
  readonly hash: Uint8Array;
  /** 32 random bytes, for the salted hash on the chain. */
  readonly salt: Uint8Array;
  /** Empty once erasure or retention has removed the copy: a file name may identify a member. */
  readonly name: string;
  readonly format: string;
  /** The reader's options, as JSON. */
  readonly options: string;
  readonly importedMs: number;
  /** 1 if the copy exists. */
  readonly isStored: number;
  /** SHA-256 of the extract that is kept instead of the copy. */
  readonly extract: Uint8Array | undefined;
  /** A `SourceReading` as JSON. Undefined if release 0.7.0 or an earlier one read the file. */
  readonly reading: string | undefined;
  /** A withdrawn source has no values. Its row stays, because closed runs may have published it. */
  readonly withdrawnMs: number | undefined;
}

/** With the reader's options, all that is needed to get the same values from the copy again. */
export interface SourceReading {
  readonly mapping?: Mapping | undefined;
  readonly profile?: string | undefined;
  readonly point?: string | undefined;
  readonly sheet?: string | undefined;
  /** The operator chose or accepted the mapping, so no later guess replaces it. */
  readonly isConfirmed?: boolean | undefined;
  /** The file is read as release 0.7.0 did, without a mapping. */
  readonly asReleased?: boolean | undefined;
  /** An MSCONS file was read with its codes that end in `*255`, which release 0.8.0 left out. */
  readonly readsLongCodes?: boolean | undefined;
  readonly spreads?: boolean | undefined;
  /** Values from this time on were left out, because it had not come yet. */
  readonly untilMs?: number | undefined;
  /** Identical files whose names state other metering points. */
  readonly otherNames?: readonly string[] | undefined;
}

export const parseReading = (source: Source | undefined): SourceReading =>
  source === undefined ? {} : JSON.parse(source.reading ?? '{"asReleased":true}');

export function formatReaderOptions(options: DataOptions): string {
  const { columns, timezone, unit, stamps, dates, fill, registers } = options;
  const pairs = columns && [...columns];
  return JSON.stringify({ columns: pairs, timezone, unit, stamps, dates, fill, registers });
}

function parseReaderOptions(json: string): DataOptions {
  const { columns, ...options } = JSON.parse(json);
  return columns === undefined ? options : { ...options, columns: new Map(columns) };
}

/** The options that read a source as it was imported, whatever profiles exist by now. */
export function restoreReaderOptions(source: Source): DataOptions {
  const options = parseReaderOptions(source.options);
  const { mapping, point, sheet, asReleased, readsLongCodes } = parseReading(source);
  if (asReleased === true || (source.format === 'MSCONS' && readsLongCodes !== true))
    return { ...options, asReleased: true };
  return {
    ...options,
    allowsPlants: true,
    ...(mapping && { mapping }),
    ...(point && { point }),
    ...(sheet && { sheet }),
  };
}

/** Forgets a source's copy, and every name that may be a member's. */
export const DROP_SOURCES = `UPDATE sources
  SET name = '', options = json_replace(options, '$.columns', json('[]')), isStored = 0,
    reading = json_remove(reading, '$.mapping', '$.profile', '$.point', '$.sheet', '$.otherNames')`;

/** Several imports have one hash if equal files were given to different points. */
export const listSourcesOfHash = (register: Register, hash: Uint8Array): Source[] =>
  register.all<Source>('SELECT * FROM sources WHERE hash = ? ORDER BY id', hash);

export const findSource = (register: Register, id: number): Source | undefined =>
  register.get<Source>('SELECT * FROM sources WHERE id = ?', id);

export const listSources = (register: Register): Source[] =>
  register.all<Source>('SELECT * FROM sources ORDER BY id');

export const locateSource = (register: Register, hash: Uint8Array): string =>
  join(locateRegister(register.dir).sources, Buffer.from(hash).toString('hex'));

/** The hash of the copy, or else of the extract. */
export const findKeptHash = ({ isStored, hash, extract }: Source): Uint8Array | undefined =>
  isStored === 1 ? hash : extract;

const GROUP_SOURCES = 512;

/** The kept files of sources with neighbouring ids. */
export interface KeptGroup extends FileGroup {
  readonly index: number;
  /** No further import joins it, so backups store it as one content. */
  readonly isFull: boolean;
}

/** The names of the files that the sources with these ids keep. */
function listKeptHashes(register: Register, firstId = 0, endId = Number.MAX_SAFE_INTEGER) {
  // The restore point before a migration may find a table without this column.
  const info = "SELECT name FROM pragma_table_info('sources') WHERE name = 'extract'";
  const extract = register.get<{ name: string }>(info)?.name ?? 'NULL';
  const sql = `SELECT DISTINCT lower(hex(iif(isStored, hash, ${extract}))) AS kept FROM sources
    WHERE id >= ? AND id < ? AND kept != '' ORDER BY id`;
  return register.all<{ kept: string }>(sql, firstId, endId).map(({ kept }) => kept);
}

export const findLastSource = (register: Register): number =>
  register.get<{ id?: number }>('SELECT max(id) AS id FROM sources')?.id ?? 0;

/** The files that should be there. Two sources may keep the same file, also in different groups. */
export function* listWantedGroups(register: Register): Generator<Omit<KeptGroup, 'stamp'>> {
  const [folder, lastId] = [locateRegister(register.dir).sources, findLastSource(register)];
  for (let index = 0; index * GROUP_SOURCES <= lastId; index++) {
    const endId = (index + 1) * GROUP_SOURCES;
    const hashes = listKeptHashes(register, endId - GROUP_SOURCES, endId);
    yield { folder, hashes, index, isFull: endId <= lastId };
  }
}

/** Leaves out missing files. */
export function* listKeptGroups(register: Register): Generator<KeptGroup> {
  for (const wanted of listWantedGroups(register)) {
    const group = { ...wanted, ...inspectGroup(wanted.folder, wanted.hashes) };
    if (group.hashes.length > 0) yield group;
  }
}

/** Call it inside the transaction that records the file, so that no sweep runs in between. */
export function storeSourceFile(register: Register, hash: Uint8Array, bytes: Uint8Array): void {
  const { sources } = locateRegister(register.dir);
  const path = locateSource(register, hash);
  try {
    makeDirectory(sources);
    writeFileSync(`${path}.part`, bytes, { mode: 0o600, flush: true });
    renameSync(`${path}.part`, path);
    syncDirectory(sources);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new ExplainedError(
      'STORE_WRITE',
      explain('errors.meterImport.copyUnwritable', { path, code: String(code) }),
    );
  }
}

/** Writes a copy again, unless the register keeps no file with these bytes. Returns its name. */
export function repairSourceFile(register: Register, bytes: Uint8Array): string | undefined {
  const name = hashContent(bytes);
  const hash = Buffer.from(name, 'hex');
  // The transaction keeps an erasure from dropping the file in between.
  return register.transact(() => {
    const isWhole = listSourcesOfHash(register, hash).some(({ isStored }) => isStored);
    if (!isWhole && !listKeptHashes(register).includes(name)) return undefined;
    storeSourceFile(register, hash, bytes);
    return name;
  });
}

/** Deletes the copies that were dropped, or that an interrupted import left behind. */
export function sweepSourceFiles(register: Register): void {
  const { sources } = locateRegister(register.dir);
  if (!existsSync(sources)) return;
  register.transact(() => {
    const kept = new Set(listKeptHashes(register));
    for (const name of readdirSync(sources))
      if (!kept.has(name)) rmSync(join(sources, name), { force: true });
    syncDirectory(sources);
  });
}
