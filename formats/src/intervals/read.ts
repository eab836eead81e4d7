// The one reader of interval data (docs/reference/sources.md): walks files, folders, ZIP and
// gzip files, and yields the series of each file in turn.
import { readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  MAX_ARCHIVE_DEPTH,
  MAX_INFLATED_BYTES,
  MAX_INTERVAL_FILE_BYTES,
  MAX_INTERVAL_FILES,
} from '../../../core/src/limits.js';
import type { DataOptions } from '../portal/options.js';
import { readBytes } from '../files/read.js';
import { readContent } from './recognise.js';
import type { IntervalFile } from './series.js';
import { isWorkbook } from '../table/xlsx.js';
import { isZip, listZipEntries } from '../table/zip.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createFileError, explainInFile } from '../files/fileError.js';

export interface ReadOptions extends DataOptions {
  /** Called for each file that cannot be read, in place of throwing its error. */
  readonly onSkipped?: (name: string, error: ProtocolError) => void;
  /** Of an archive and those inside it, in place of the usual ones. */
  readonly limits?: ArchiveLimits | undefined;
}

export type ArchiveLimits = Readonly<Budget>;

const USUAL_LIMITS: ArchiveLimits = { entries: MAX_INTERVAL_FILES, bytes: MAX_INFLATED_BYTES };

/** A file that has been found, but not yet loaded. */
interface Source {
  readonly name: string;
  load(): Uint8Array;
}

/** What an archive and those inside it have used of the limits. */
interface Budget {
  entries: number;
  bytes: number;
}

/** What operating systems and office programs leave beside people's files. */
const SYSTEM_FILE = /^(\.DS_Store|\._.*|\.~lock\..*|~\$.*|Thumbs\.db|desktop\.ini|\.git)$/i;

/**
 * Lazy: one file is in memory at a time. Folders and archives are read in the order of their names.
 * Throws NOT_FOUND, FILE_FORMAT, TOO_LARGE, USAGE.
 */
export function* readIntervalFiles(
  paths: readonly string[],
  options: ReadOptions = {},
): Iterable<IntervalFile> {
  for (const { name, bytes } of listDataFiles(paths, options)) {
    let file: IntervalFile | undefined;
    try {
      file = readIntervalBytes(name, bytes, options);
    } catch (error) {
      skip(name, error, options);
    }
    if (file !== undefined) yield file;
  }
}

export type DataFile = Pick<IntervalFile, 'name' | 'bytes'>;

/** The same walk without the reading. */
export function* listDataFiles(
  paths: readonly string[],
  options: ReadOptions = {},
): Iterable<DataFile> {
  for (const path of paths) {
    const sources: Source[] = [];
    listSources(path, sources, new Set());
    if (sources.length === 0)
      skip(
        path,
        new ExplainedError(
          'NOT_FOUND',
          explainInFile({ file: path }, explain('errors.intervals.emptyFolder')),
        ),
        options,
      );
    for (const source of sources) yield* readSource(source, options, 0, { entries: 0, bytes: 0 });
  }
}

/** The same for a file in memory. */
export const unpackFile = ({ name, bytes }: DataFile, options: ReadOptions): Iterable<DataFile> =>
  readSource({ name, load: () => bytes }, options, 0, { entries: 0, bytes: 0 });

function listSources(path: string, sources: Source[], visited: Set<string>): void {
  const addFailure = (code: 'NOT_FOUND' | 'FILE_FORMAT' | 'TOO_LARGE', why: Explanation): void => {
    sources.push({ name: path, load: () => refuse(code, path, why) });
  };
  let stats: Stats;
  let names: string[] = [];
  try {
    stats = statSync(path);
    if (stats.isDirectory() && !visited.has(realpathSync(path))) {
      visited.add(realpathSync(path));
      names = readdirSync(path).filter((name) => !SYSTEM_FILE.test(name));
    }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') addFailure('NOT_FOUND', explain('errors.intervals.pathMissing'));
    else
      addFailure('FILE_FORMAT', explain('errors.intervals.pathUnreadable', { code: String(code) }));
    return;
  }
  if (sources.length + names.length > MAX_INTERVAL_FILES)
    refuse(
      'TOO_LARGE',
      path,
      explain('errors.intervals.tooManyFiles', { max: MAX_INTERVAL_FILES }),
    );
  if (stats.isDirectory())
    for (const name of names.sort()) listSources(join(path, name), sources, visited);
  else if (!stats.isFile() && visited.size > 0)
    addFailure('FILE_FORMAT', explain('errors.intervals.notRegularFile'));
  else if (stats.size > MAX_INTERVAL_FILE_BYTES) addFailure('TOO_LARGE', TOO_LONG);
  else sources.push({ name: path, load: () => readBytes(path, MAX_INTERVAL_FILE_BYTES) });
}

const TOO_LONG = explain('errors.intervals.fileTooLarge', { maxBytes: MAX_INTERVAL_FILE_BYTES });

function* readSource(
  { name, load }: Source,
  options: ReadOptions,
  depth: number,
  budget: Budget,
): Generator<DataFile> {
  let file: DataFile | undefined;
  let members: readonly Source[] = [];
  try {
    const bytes = load();
    const isPacked = isGzip(bytes);
    if (isPacked || (isZip(bytes) && !isWorkbook(name, bytes))) {
      if (depth === MAX_ARCHIVE_DEPTH)
        refuse('TOO_LARGE', name, explain('errors.intervals.archiveTooDeep', { depth }));
      const list = isPacked ? listGzipMember : listMembers;
      members = list({ name, bytes }, budget, options.limits ?? USUAL_LIMITS);
    } else file = { name, bytes };
  } catch (error) {
    skip(name, error, options);
  }
  if (file !== undefined) yield file;
  for (const member of members) yield* readSource(member, options, depth + 1, budget);
}

const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** A gzip file is an archive of one file, which has its name without the ending. */
function listGzipMember(
  { name, bytes }: DataFile,
  budget: Budget,
  limits: ArchiveLimits,
): Source[] {
  const maxOutputLength = Math.max(
    1,
    Math.min(MAX_INTERVAL_FILE_BYTES, limits.bytes - budget.bytes),
  );
  try {
    const unpacked = gunzipSync(bytes, { maxOutputLength });
    budget.bytes += unpacked.length;
    return [{ name: `${name}/${basename(name).replace(/\.gz$/i, '')}`, load: () => unpacked }];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_BUFFER_TOO_LARGE')
      refuse('FILE_FORMAT', name, explain('errors.intervals.gzipDamaged'));
    budget.bytes += maxOutputLength;
    const why = explain('errors.intervals.archiveTooLarge', { maxBytes: limits.bytes });
    return refuse('TOO_LARGE', name, maxOutputLength < MAX_INTERVAL_FILE_BYTES ? why : TOO_LONG);
  }
}

function listMembers(
  { name: archive, bytes }: DataFile,
  budget: Budget,
  limits: ArchiveLimits,
): Source[] {
  const entries = listZipEntries(archive, bytes).filter(
    ({ name }) => !SYSTEM_FILE.test(basename(name)),
  );
  if (entries.length === 0)
    refuse('FILE_FORMAT', archive, explain('errors.intervals.emptyArchive'));
  if (entries.some(({ name }) => name === 'mimetype' || name === '[Content_Types].xml'))
    refuse('FILE_FORMAT', archive, explain('errors.intervals.otherOfficeFile'));
  budget.entries += entries.length;
  budget.bytes += entries.reduce((sum, { size }) => sum + size, 0);
  if (budget.entries > limits.entries)
    refuse('TOO_LARGE', archive, explain('errors.intervals.tooManyFiles', { max: limits.entries }));
  if (budget.bytes > limits.bytes) {
    const why = explain('errors.intervals.archiveTooLarge', { maxBytes: limits.bytes });
    refuse('TOO_LARGE', archive, why);
  }
  return entries
    .sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name))
    .map((entry) => {
      const name = `${archive}/${entry.name}`;
      const load = (): Uint8Array =>
        entry.size > MAX_INTERVAL_FILE_BYTES
          ? refuse('TOO_LARGE', name, TOO_LONG)
          : Buffer.concat([...entry.inflate()]);
      return { name, load };
    });
}

/** One file that is no archive. */
export function readIntervalBytes(
  name: string,
  bytes: Uint8Array,
  options: DataOptions,
): IntervalFile {
  return { name, bytes, ...readContent(name, bytes, options) };
}

function skip(name: string, error: unknown, { onSkipped }: ReadOptions): void {
  if (onSkipped === undefined || !(error instanceof ProtocolError)) throw error;
  onSkipped(name, error);
}

function refuse(
  code: 'NOT_FOUND' | 'FILE_FORMAT' | 'TOO_LARGE',
  file: string,
  why: Explanation,
): never {
  throw createFileError({ file }, why, code);
}
