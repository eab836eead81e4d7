// The data of a file, or of a folder: files of different homes are one community; of files with the
// same homes one is taken, and the others are named.
import { readdirSync, statSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_DATA_FILE_BYTES, MAX_DATA_HOMES } from '../../../core/src/limits.js';
import { readBytes } from '../files/read.js';
import { filled, spanOf } from './gaps.js';
import { findLayout } from './layout.js';
import type { DataOptions } from './options.js';
import { readRows } from './rows.js';
import { type Series, seriesOf } from './series.js';
import { decodeText } from './text.js';

export interface Data extends Series {
  /** For people: the names of its files. */
  readonly source: string;
}

/** Throws FILE_FORMAT, TOO_LARGE, NOT_FOUND, each with what to do. */
export function readData(
  path: string,
  season: string | undefined,
  options: DataOptions = {},
): Data {
  const data = readFiles(path, season, options);
  const { fill } = options;
  if (fill === undefined) return data;
  const span = spanOf(data);
  return { ...data, homes: data.homes.map((home) => filled(home, span, fill)) };
}

function readFiles(path: string, season: string | undefined, options: DataOptions): Data {
  const files = listFiles(path, season);
  const [only] = files;
  if (files.length === 1 && only !== undefined) return readDataFile(only, options);
  const read: Data[] = [];
  const failed: ProtocolError[] = [];
  for (const file of files)
    try {
      read.push(readDataFile(file, options));
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code === 'USAGE') throw error;
      failed.push(error);
    }
  const [first] = read;
  if (first === undefined) throw failed[0] ?? nothingIn(path, season);
  const whole = areDifferentHomes(read) ? together(read) : best(read);
  const left = failed.map(({ message }) => `skipped: ${message}`);
  return { ...whole, notes: [...whole.notes, ...left] };
}

function nothingIn(path: string, season: string | undefined): ProtocolError {
  const of = season === undefined ? '' : ` with "${season}" in its name`;
  return new ProtocolError('NOT_FOUND', `${path}: no CSV file found${of}`, { path });
}

const ENDINGS = new Set(['.csv', '.tsv', '.txt']);

function listFiles(path: string, season: string | undefined): readonly string[] {
  let names: string[];
  let isFolder: boolean;
  try {
    isFolder = statSync(path).isDirectory();
    names = isFolder ? readdirSync(path) : [basename(path)];
  } catch {
    throw new ProtocolError('NOT_FOUND', `${path}: no such file or folder to read data from`, {
      path,
    });
  }
  const files = names
    .filter(
      (name) => !isFolder || (!name.startsWith('.') && ENDINGS.has(extname(name).toLowerCase())),
    )
    .filter((name) => season === undefined || name.includes(season));
  if (files.length === 0) throw nothingIn(path, season);
  return isFolder ? files.sort().map((name) => join(path, name)) : [path];
}

const readDataFile = (file: string, options: DataOptions): Data =>
  dataOf(readBytes(file, MAX_DATA_FILE_BYTES), file, options);

/** The data that the bytes of one file hold. Throws FILE_FORMAT. */
export function dataOf(bytes: Uint8Array, file: string, options: DataOptions): Data {
  const { text, note } = decodeText(bytes, file);
  const layout = findLayout(file, text, options);
  const rows = readRows(layout, { fileHome: basename(file, extname(file)), unit: options.unit });
  const series = seriesOf(rows, options);
  const notes = note === undefined ? series.notes : [note, ...series.notes];
  return { ...series, notes, source: basename(file) };
}

function areDifferentHomes(all: readonly Data[]): boolean {
  const names = all.flatMap(({ homes }) => homes.map(({ name }) => name));
  const steps = new Set(all.map(({ stepMs }) => stepMs));
  const calendars = new Set(all.map(({ calendar }) => calendar.name));
  return new Set(names).size === names.length && steps.size === 1 && calendars.size === 1;
}

function together(all: readonly Data[]): Data {
  const [first] = all as readonly [Data];
  const homes = all.flatMap((one) => one.homes);
  if (homes.length > MAX_DATA_HOMES)
    throw new ProtocolError(
      'FILE_FORMAT',
      `the files contain more than ${MAX_DATA_HOMES} homes: use fewer files or homes`,
    );
  const notes = [...new Set(all.flatMap((one) => one.notes))];
  const source = all.length === 1 ? first.source : `${first.source} and ${all.length - 1} more`;
  return { ...first, source, homes, notes };
}

const QUARTER_MS = 900_000;
const rowsIn = ({ homes }: Data): number => homes[0]?.atMs.length ?? 0;

/** Quarters of an hour before other intervals, then the shortest, then the first by name. */
function best(all: readonly Data[]): Data {
  const rank = (data: Data): number => (data.stepMs === QUARTER_MS ? 0 : 1);
  const chosen = all.reduce((a, b) => {
    const order = rank(b) - rank(a) || rowsIn(b) - rowsIn(a);
    return order < 0 ? b : a;
  });
  const others = all.filter((data) => data !== chosen).map(({ source }) => source);
  const note = `files with the same homes: using ${chosen.source}, not ${others.join(', ')}`;
  return { ...chosen, notes: [...chosen.notes, note] };
}
