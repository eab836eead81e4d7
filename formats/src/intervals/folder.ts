// The homes in a file, an archive or a folder, for `data check`, `data bills`, the demo and
// experiments. The reader of interval data lists, unpacks and recognises the files.
import { existsSync, statSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { attempt } from '../files/fileError.js';
import { readIntervalBytes, readIntervalFiles } from './read.js';
import { checkIntervals, joinFiles } from './community.js';
import { filled, spanOf } from '../portal/gaps.js';
import type { DataOptions } from '../portal/options.js';
import { pairDirections, selectFiles } from '../portal/selection.js';
import type { Series } from '../portal/series.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import type { IntervalFile } from './series.js';

export interface Data extends Series {
  /** For people: the names of its files. */
  readonly source: string;
  readonly files: readonly NotedFile[];
  /** The tables of a folder that only a guess reads. They are no part of the homes. */
  readonly guessed: readonly NotedFile[];
}

type NotedFile = Omit<IntervalFile, 'bytes'>;

/** Throws FILE_FORMAT, TOO_LARGE, NOT_FOUND, each with what to do. */
export function readData(
  path: string,
  season: string | undefined,
  options: DataOptions = {},
): Data {
  const { read, guessed, skipped } = readFiles(path, season, options);
  const { files, notes } = selectFiles(pairDirections(read));
  const joined = joinFiles(files, options.timezone);
  const first = basename(files[0]?.name ?? path);
  const { fill } = options;
  const span = spanOf(joined);
  return {
    ...joined,
    files,
    guessed,
    source: files.length === 1 ? first : `${first} and ${files.length - 1} more`,
    homes: fill === undefined ? joined.homes : joined.homes.map((home) => filled(home, span, fill)),
    notes: [
      ...new Set(files.flatMap((file) => file.notes.map(formatEnglish))),
      ...joined.notes,
      ...notes,
      ...guessed.map(({ name }) => `skipped: ${name}: only a guess reads it; check it alone`),
      ...skipped.map(({ message }) => `skipped: ${message}`),
    ],
  };
}

function readFiles(path: string, season: string | undefined, options: DataOptions) {
  const read: NotedFile[] = [];
  const skipped: ProtocolError[] = [];
  // If nothing can be read, the fault of a table says more than that of a README beside it.
  let cause: ProtocolError | undefined;
  const isWanted = (name: string): boolean =>
    season === undefined || (relative(path, name) || basename(name)).includes(season);
  const onSkipped = (name: string, error: ProtocolError): void => {
    if (error.code === 'USAGE' || name === path) throw error;
    if (!isWanted(name)) return;
    skipped.push(error);
    if (/\.(csv|tsv|xlsx)$/i.test(name)) cause ??= error;
  };
  const isFolder = (existsSync(path) && statSync(path).isDirectory()) || /\.zip$/i.test(path);
  const guessed: NotedFile[] = [];
  for (const file of readIntervalFiles([path], { ...options, onSkipped })) {
    const { bytes, ...content } = file;
    const { name, reading } = file;
    if (!isWanted(name)) continue;
    // In a folder, a table that only a guess reads may hold anything, such as the weather.
    const mayBeGuess = isFolder && options.guesses && reading?.doubts.length;
    const refusal =
      mayBeGuess &&
      attempt(() => readIntervalBytes(name, bytes, { ...options, guesses: undefined }));
    const error = checkIntervals(file);
    if (error !== undefined) onSkipped(name, error);
    else (refusal instanceof ProtocolError ? guessed : read).push(content);
  }
  if (read.length > 0) return { read, guessed, skipped };
  if (guessed.length > 0) return { read: guessed, guessed: [], skipped };
  const why = `no file found with "${season}" in its name`;
  throw cause ?? skipped[0] ?? new ProtocolError('NOT_FOUND', `${path}: ${why}`, { path });
}
