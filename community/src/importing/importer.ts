// Imports the files of one command or request in turn, and chooses how each is read.
import { basename, resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type DataFile,
  listDataFiles,
  readIntervalBytes,
} from '../../../formats/src/intervals/read.js';
import { isOtherTable } from '../../../formats/src/intervals/recognise.js';
import { isSdatTotals } from '../../../formats/src/intervals/sdat.js';
import type { IntervalFile } from '../../../formats/src/intervals/series.js';
import { type Inspection, inspectTable } from '../../../formats/src/intervals/inspect.js';
import type { Profile } from '../../../formats/src/portal/mapping.js';
import type { DataOptions } from '../../../formats/src/portal/options.js';
import { explainError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { Calendar } from './delivery.js';
import { repairCopy } from './repairCopy.js';
import { type Arrival, findEarlierImports } from './earlierImport.js';
import {
  addNote,
  describeUntouched,
  type FileImport,
  type FileImportOptions,
  hashFile,
  importFile,
} from './importFile.js';
import { type ImportAnswers, isDoubt, type QuestionedFile } from './importQuestions.js';
import { importTotals } from './importTotals.js';
import { listHolders, normalisePoint } from '../register/points.js';
import { listSavedProfiles, parseProfileName } from './savedProfiles.js';
import { readSettings, type Settings } from '../register/settings.js';
import {
  formatReaderOptions,
  parseReading,
  restoreReaderOptions,
  type Source,
  sweepSourceFiles,
} from '../register/sources.js';

export interface ImportOptions extends DataOptions, ImportAnswers {
  /** Also keeps values of points and days that no member holds. */
  readonly keepUnknown?: boolean;
  /** The paths come from a watched folder; the operator has not named them. */
  readonly isWatched?: boolean;
  /** Imports only the file of this name, such as one inside an archive. */
  readonly only?: string | undefined;
  /** Saves the mapping of the first table that is imported under this name. */
  readonly saveProfile?: string | undefined;
  /** Stores nothing, and reports a file without questions as questioned too. */
  readonly isPreview?: boolean | undefined;
  readonly onProgress?: (text: string) => void;
}

export interface RefusedFile {
  readonly name: string;
  readonly error: ProtocolError;
  /** Whether a mapping might read it. */
  readonly isTable: boolean;
}

export type Outcome = FileImport | QuestionedFile | RefusedFile;

export interface ImportedFiles {
  readonly imports: FileImport[];
  readonly refused: RefusedFile[];
  readonly questioned: QuestionedFile[];
}

/** A file with what is known of it. */
interface Attempt extends DataFile {
  readonly options: ImportOptions;
  readonly storing: FileImportOptions & { readonly arrival: Arrival };
}

/** The options of a folder's import that would have read a known file differently. */
function listUnapplied(
  { point, sheet, mapping }: ImportOptions,
  known: Source,
  { totals }: FileImport | QuestionedFile,
): string[] {
  const before = parseReading(known);
  const points = [before.point ?? '', ...totals.map((total) => total.point)].map(normalisePoint);
  const name = (mapping as Partial<Profile> | undefined)?.name;
  return [
    ...(point === undefined || points.includes(normalisePoint(point)) ? [] : ['--point']),
    ...(sheet === undefined || sheet === (before.sheet ?? before.mapping?.sheet)
      ? []
      : ['--sheet']),
    ...(name === undefined || name === before.profile ? [] : ['--profile']),
  ];
}

export class Importer {
  readonly files: ImportedFiles = { imports: [], refused: [], questioned: [] };
  readonly #register: Register;
  readonly #paths: ReadonlySet<string>;
  readonly #absolute: readonly string[];
  readonly #settings: Settings;
  readonly #calendar: Calendar;
  /** The reader's options where the operator gives none. */
  readonly #plainOptions: string;
  #options: ImportOptions;

  /** Throws NOT_READY, USAGE. */
  constructor(register: Register, paths: readonly string[], options: ImportOptions) {
    const { saveProfile } = options;
    this.#register = register;
    this.#absolute = paths.map((path) => resolve(path));
    this.#paths = new Set(this.#absolute);
    this.#settings = readSettings(register);
    this.#calendar = new Calendar(this.#settings);
    this.#plainOptions = formatReaderOptions({ timezone: this.#settings.zone });
    this.#options = {
      ...options,
      saveProfile: saveProfile === undefined ? undefined : parseProfileName(saveProfile),
    };
  }

  /** One file is in memory at a time. Those that cannot be loaded are recorded as refused. */
  *listFiles(): Iterable<DataFile> {
    const { only } = this.#options;
    const onSkipped = (name: string, error: ProtocolError): void => {
      if ((only ?? name) === name) this.record({ name, error, isTable: false });
    };
    for (const file of listDataFiles(this.#absolute, { onSkipped }))
      if ((only ?? file.name) === file.name) yield file;
  }

  /** Throws if the file is no table. */
  inspect(
    { name, bytes }: DataFile,
    answers: DataOptions & { headerLine?: number } = {},
  ): Inspection {
    return inspectTable(name, bytes, this.#completeOptions({ ...this.#options, ...answers }));
  }

  /** Stores the file if no question is open. It may be repeated with further answers. */
  attempt(file: DataFile, answers: ImportOptions = {}): Outcome {
    this.#options.onProgress?.(`importing file ${this.files.imports.length + 1}: ${file.name}`);
    try {
      const { point, only, isWatched } = this.#options;
      const isAlone = isWatched !== true && this.#paths.size === 1 && this.#paths.has(file.name);
      const sharesPoint = point !== undefined && !isAlone && (only ?? answers.point) === undefined;
      const given = { ...this.#options, ...answers };
      const isRepaired = given.isPreview !== true && repairCopy(this.#register, file.bytes);
      const outcome = this.#importFile(file, given, sharesPoint);
      return isRepaired ? addNote(outcome, explain('errors.damage.copyRepaired')) : outcome;
    } catch (error) {
      // The register's own faults, such as a full disk, would meet every file.
      if (!isFileFault(error)) throw error;
      return { name: file.name, error, isTable: isOtherTable(file.name, file.bytes) };
    }
  }

  /** Call it once for each file, with its last attempt. */
  record(outcome: Outcome): void {
    if ('error' in outcome) this.files.refused.push(outcome);
    else if ('questions' in outcome) this.files.questioned.push(outcome);
    else this.files.imports.push(outcome);
    if ('savedProfile' in outcome && outcome.savedProfile === this.#options.saveProfile)
      this.#options = { ...this.#options, saveProfile: undefined };
  }

  /** Deletes the copies that are no longer needed. */
  finish(): ImportedFiles {
    sweepSourceFiles(this.#register);
    return this.files;
  }

  #completeOptions<Options extends DataOptions>(options: Options): Options {
    const saved = listSavedProfiles(this.#register).toReversed();
    const profiles = saved.map(({ profile }) => profile);
    const findDirection: DataOptions['findDirection'] = (point) => {
      const held = new Set(listHolders(this.#register, point).map(({ direction }) => direction));
      return held.size === 1 ? [...held][0] : undefined;
    };
    return {
      ...options,
      profiles,
      findDirection,
      allowsPlants: true,
      timezone: options.timezone ?? this.#settings.zone,
    };
  }

  #importFile(
    { name, bytes }: DataFile,
    given: ImportOptions,
    sharesPoint: boolean,
  ): FileImport | QuestionedFile {
    const isNamed = !given.isWatched && (this.#paths.has(name) || given.only !== undefined);
    // An answer that is given in advance for a whole folder must not let a guess into the register.
    const { accept, unit, columns, dates, registers } = given;
    const isAnswered = accept?.some(isDoubt) || (unit ?? columns ?? dates ?? registers);
    const mayGuess = isNamed || !isAnswered;
    const options = this.#completeOptions<ImportOptions>({
      ...given,
      guesses: mayGuess ? true : undefined,
    });
    const { keepUnknown = false, isWatched = false, mapping, point, sheet, future } = options;
    const readerOptions = formatReaderOptions(options);
    const isDirected = (mapping ?? point ?? sheet ?? future) !== undefined;
    const hasOptions = readerOptions !== this.#plainOptions;
    const keepsReading = isWatched || !(isNamed || hasOptions);
    const hash = hashFile(bytes);
    const arrival = { name, hash, point, isNamed };
    const storing = { ...options, calendar: this.#calendar, keepUnknown, readerOptions, arrival };
    const attempt = { name, bytes, options, storing: { isDirected, sharesPoint, ...storing } };
    const { known, equal } = findEarlierImports(this.#register, arrival);
    if (equal !== undefined) {
      const note = explain('errors.meterImport.equalFile', { name: basename(equal.name) });
      return addNote(this.#readAnew(attempt), note);
    }
    if (known?.withdrawnMs !== undefined && !isNamed)
      return describeUntouched(name, known, explain('errors.meterImport.staysWithdrawn'));
    if (isSdatTotals(bytes))
      return importTotals(this.#register, { name, bytes }, { ...storing, hash, known });
    if (known === undefined || known.withdrawnMs !== undefined) return this.#readAnew(attempt);
    if (isNamed) return this.#readAgain(attempt, known, false);
    if (keepsReading && known.options !== readerOptions)
      return describeUntouched(name, known, explain('errors.meterImport.keepsReading'));
    // Answers that are given for a folder are meant for its new files.
    const { mapping: _mapping, point: _point, sheet: _sheet, ...plain } = options;
    const undirected = { ...storing, future: undefined, saveProfile: undefined };
    const again = { name, bytes, options: plain, storing: undirected };
    const outcome = this.#readAgain(again, known, keepsReading);
    return listUnapplied(options, known, outcome).reduce(
      (noted, option) => addNote(noted, explain('errors.meterImport.notApplied', { option })),
      outcome,
    );
  }

  #store({ name, bytes, options, storing }: Attempt, file: IntervalFile) {
    const { mapping, point, sheet, profiles = [] } = options;
    const isSaved = profiles.some((profile) => profile.name === file.reading?.profile);
    const readsLongCodes = file.format === 'MSCONS' || undefined;
    const choices = { point, sheet, isConfirmed: mapping !== undefined || isSaved, readsLongCodes };
    return importFile(this.#register, file, {
      choices,
      isMapped: mapping !== undefined,
      readUntil: (latestMs) => readIntervalBytes(name, bytes, { ...options, latestMs }),
      ...storing,
    });
  }

  #readAnew(attempt: Attempt): FileImport | QuestionedFile {
    return this.#store(attempt, readSeries(attempt));
  }

  #readAsBefore(attempt: Attempt, known: Source): FileImport | QuestionedFile {
    const untouched = (): FileImport =>
      describeUntouched(attempt.name, known, explain('errors.meterImport.keepsReading'));
    if (known.name === '') return untouched();
    const { point, sheet, profile, isConfirmed, asReleased, readsLongCodes } = parseReading(known);
    const choices = { point, sheet, profile, isConfirmed, asReleased, readsLongCodes };
    const storing = { ...attempt.storing, choices, keepsReading: true, readAsBefore: untouched };
    return this.#readAnew({ ...attempt, options: restoreReaderOptions(known), storing });
  }

  /** What the operator has said about a file holds until they say something else. */
  #readAgain(given: Attempt, known: Source, keepsReading: boolean): FileImport | QuestionedFile {
    const { point, sheet, mapping, profile, isConfirmed } = parseReading(known);
    const isSameOptions = known.options === given.storing.readerOptions;
    // A mapping holds the effect of the options that it was made with, such as a unit.
    const fitsOptions =
      isSameOptions || (known.options === this.#plainOptions && !given.options.columns);
    // The saved profile that has read the file may have been corrected since.
    const found = given.options.profiles?.find(({ name }) => name === profile);
    const saved = keepsReading || found?.direction === 'point' ? undefined : found;
    const confirmed = isConfirmed && fitsOptions ? (saved ?? mapping) : undefined;
    const inherited = {
      ...(point && { point }),
      ...(sheet && { sheet }),
      ...(confirmed && { mapping: confirmed }),
    };
    const attempt = { ...given, options: { ...inherited, ...given.options } };
    if (!isSameOptions || given.storing.isDirected === true) return this.#readAnew(attempt);
    if (confirmed !== undefined && saved === undefined) return this.#readAsBefore(attempt, known);
    let file: IntervalFile;
    try {
      file = readSeries(attempt);
    } catch (error) {
      if (!isFileFault(error)) throw error;
      const outcome = this.#readAsBefore(attempt, known);
      const note = explain('errors.meterImport.nowRefused', { why: explainError(error) });
      return confirmed === undefined ? addNote(outcome, note) : outcome;
    }
    const readAsBefore = (differs: boolean): FileImport | QuestionedFile => {
      const outcome = this.#readAsBefore(attempt, known);
      return differs ? addNote(outcome, explain('errors.meterImport.nowDiffers')) : outcome;
    };
    const storing = { ...attempt.storing, keepsReading, readAsBefore };
    return this.#store({ ...attempt, storing }, file);
  }
}

const readSeries = ({ name, bytes, options }: Attempt): IntervalFile =>
  readIntervalBytes(name, bytes, options);

const isFileFault = (error: unknown): error is ProtocolError =>
  error instanceof ProtocolError &&
  /^(FILE_FORMAT|TOO_LARGE|USAGE|NOT_FOUND|CONFLICT)$/.test(error.code);
