// Imports files and folders of interval data, and says what is new, replaced and missing.
import type { ErrorCode } from '../../../core/src/errors.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { createFileError } from '../../../formats/src/files/fileError.js';
import type { Inspection } from '../../../formats/src/intervals/inspect.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { Calendar } from './delivery.js';
import { type ImportedFiles, Importer, type ImportOptions } from './importer.js';
import type { FileImport } from './importFile.js';
import { createCounts, type UnknownPoint, type ValueCounts } from './importPlan.js';
import type { ImportQuestion, QuestionedFile } from './importQuestions.js';
import { coversDay, listPoints, type PointName } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { chooseDelivery, QUALITIES, readDayDeliveries, readQuality } from '../register/values.js';

export type { ImportOptions };

export interface MissingValues extends PointName {
  intervals: number;
  readonly firstDay: string;
  lastDay: string;
}

interface FileReport extends Omit<FileImport, 'days' | 'unknown' | 'notes' | 'totals' | 'naming'> {
  readonly notes: readonly string[];
}

export interface QuestionReport extends Omit<QuestionedFile, 'questions' | 'preview'> {
  readonly questions: readonly (Omit<ImportQuestion, 'why'> & { readonly message: string })[];
}

/** The JSON of `busbar import`, whose sentences are English. */
export interface ImportReport {
  readonly files: readonly FileReport[];
  /** Nothing was kept of these. */
  readonly refused: readonly { name: string; code: ErrorCode; message: string }[];
  /** Those of the refused files that wait for an answer. */
  readonly questioned: readonly QuestionReport[];
  readonly values: ValueCounts;
  readonly unknown: readonly UnknownPoint[];
  readonly keepsUnknown: boolean;
  /** The first and last day of the import; null if it kept nothing. */
  readonly firstDay: string | null;
  readonly lastDay: string | null;
  /** What the register still lacks between those days, and how much is provisional. */
  readonly missing: readonly MissingValues[];
  readonly provisional: number;
}

function findMissing(register: Register, calendar: Calendar, days: readonly number[]) {
  const points = listPoints(register);
  const missing = new Map<number, MissingValues>();
  let provisional = 0;
  for (let day = days[0] ?? 0; day <= (days.at(-1) ?? -1); day++) {
    const findDeliveries = readDayDeliveries(register, day);
    for (const { row, id, direction } of points.filter((point) => coversDay(point, day))) {
      const deliveries = findDeliveries({ id, direction }, 'metered') ?? [];
      const slots = calendar.getDay(day).clockMinutes.length;
      let intervals = 0;
      for (let slot = 0; slot < slots; slot++) {
        const inForce = chooseDelivery(deliveries, slot);
        if (inForce === undefined) intervals++;
        else if (QUALITIES[readQuality(inForce.data, slot)] === 'provisional') provisional++;
      }
      if (intervals === 0) continue;
      const lastDay = formatDay(day);
      const gap = missing.get(row) ?? { id, direction, intervals: 0, firstDay: lastDay, lastDay };
      missing.set(row, { ...gap, intervals: gap.intervals + intervals, lastDay });
    }
  }
  return { missing: [...missing.values()], provisional };
}

/** A file that is refused or questioned does not stop the others. Throws NOT_READY, USAGE. */
export function importFiles(
  register: Register,
  paths: readonly string[],
  options: ImportOptions,
): ImportedFiles {
  const importer = new Importer(register, paths, options);
  for (const file of importer.listFiles()) importer.record(importer.attempt(file));
  return importer.finish();
}

/** Shows how an import would read a table. Throws FILE_FORMAT if it is none, and NOT_FOUND. */
export function inspectImport(
  register: Register,
  path: string,
  options: ImportOptions & { readonly headerLine?: number },
): Inspection {
  const importer = new Importer(register, [path], options);
  for (const file of importer.listFiles()) return importer.inspect(file);
  const why = explain('errors.intervals.pathMissing');
  throw importer.files.refused[0]?.error ?? createFileError({ file: path }, why, 'NOT_FOUND');
}

function describeRefusal({ name, questions }: QuestionedFile): ImportReport['refused'][number] {
  const open = questions.map((question) => question.why);
  const why = open.length > 0 ? open : explain('errors.meterImport.skipped');
  // Releases that could not spread refused long values with this code.
  const code = questions.some(({ kind }) => kind === 'spread') ? 'FILE_FORMAT' : 'CHECK_FAILED';
  return {
    name,
    code,
    message: formatEnglish(explain('errors.files.inFile', { file: name, why })),
  };
}

export const describeQuestions = ({ preview: _, ...file }: QuestionedFile): QuestionReport => ({
  ...file,
  questions: file.questions.map(({ kind, why, options }) => ({
    kind,
    message: formatEnglish(why),
    options,
  })),
});

/** Imports as `importFiles` does, and also finds what is still missing. */
export const importData = (
  register: Register,
  paths: readonly string[],
  options: ImportOptions = {},
): ImportReport => createReport(register, importFiles(register, paths, options), options);

export function createReport(
  register: Register,
  { imports, refused, questioned }: ImportedFiles,
  { keepUnknown = false, onProgress }: ImportOptions,
): ImportReport {
  const calendar = new Calendar(readSettings(register));
  const values = createCounts();
  for (const name of Object.keys(values) as (keyof ValueCounts)[])
    values[name] = imports.reduce((sum, file) => sum + file.values[name], 0);
  const unknown = imports.flatMap((file) => file.unknown);
  const days = [...new Set(imports.flatMap((file) => file.days))].sort((a, b) => a - b);
  const [firstDay = null, lastDay = null] = [days[0], days.at(-1)].map((day) =>
    day === undefined ? undefined : formatDay(day),
  );
  onProgress?.('looking for missing values');
  return {
    files: imports.map(
      ({ days: _days, unknown: _unknown, totals: _totals, naming: _naming, ...file }) => ({
        ...file,
        notes: file.notes.map(formatEnglish),
      }),
    ),
    refused: [
      ...questioned.map(describeRefusal),
      ...refused.map(({ name, error: { code, message } }) => ({ name, code, message })),
    ],
    questioned: questioned.map(describeQuestions),
    values,
    keepsUnknown: keepUnknown,
    firstDay,
    lastDay,
    unknown: [...new Map(unknown.map((one) => [`${one.direction} ${one.id}`, one])).values()],
    ...register.read(() => findMissing(register, calendar, days)),
  };
}
