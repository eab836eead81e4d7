// Stores the interval data of one file in one transaction, unless a question about it is open.
import { createHash, randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import { explainInFile } from '../../../formats/src/files/fileError.js';
import { createCurve } from '../../../formats/src/intervals/curve.js';
import type { IntervalFile } from '../../../formats/src/intervals/series.js';
import { sumSeries } from '../../../formats/src/intervals/totals.js';
import { isAboutLeftOut } from '../../../formats/src/portal/leftOut.js';
import type { Reading } from '../../../formats/src/portal/reading.js';
import { ExplainedError, formatEnglish } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { findBilledGap } from './billedGaps.js';
import type { Register } from '../register/database.js';
import type { Calendar } from './delivery.js';
import { type Arrival, findEarlierImports } from './earlierImport.js';
import {
  findLongValues,
  judgeFuture,
  listDoubts,
  listOverlaps,
  listPointFindings,
  listProfileFindings,
  listTwins,
} from './fileFindings.js';
import {
  compareDeliveries,
  createCounts,
  createHolderLookUp,
  type DayDelivery,
  type Deliveries,
  readOwnDeliveries,
  type Selecting,
  type Selection,
  selectDeliveries,
  type UnknownPoint,
  type ValueCounts,
} from './importPlan.js';
import {
  type Finding,
  type ImportAnswers,
  type QuestionedFile,
  sortFindings,
} from './importQuestions.js';
import { listImplausible, recordNightGeneration } from './plausibility.js';
import { storeExtract } from '../register/extracts.js';
import { normalisePoint } from '../register/points.js';
import { markRevised, removeValues } from './removeValues.js';
import { listSpreadFormats, saveReading, setSpreading } from './savedProfiles.js';
import { readSettings, recordShareDay } from '../register/settings.js';
import {
  DROP_SOURCES,
  parseReading,
  type Source,
  type SourceReading,
  storeSourceFile,
} from '../register/sources.js';
import { saveDelivery } from '../register/values.js';

export interface FileImport {
  readonly name: string;
  readonly format: string;
  /** The import's number; undefined if nothing of the file was ever kept. */
  readonly source: number | undefined;
  readonly profile: string | undefined;
  /** The name under which this import has saved the file's mapping. */
  readonly savedProfile: string | undefined;
  /** How a table names its points; undefined for the other formats. */
  readonly naming: Reading['naming'] | undefined;
  readonly totals: QuestionedFile['totals'];
  readonly values: ValueCounts;
  readonly unknown: readonly UnknownPoint[];
  /** The days of which values were kept. */
  readonly days: readonly number[];
  /** Whether the register has a copy of the file. */
  readonly isStored: boolean;
  readonly notes: readonly Explanation[];
}

export interface FileImportOptions extends ImportAnswers {
  readonly calendar: Calendar;
  readonly keepUnknown: boolean;
  /** The reader's options as JSON. With other options, a file replaces its earlier import. */
  readonly readerOptions: string;
  /** What else the file was read with. */
  readonly choices?: Pick<
    SourceReading,
    'point' | 'sheet' | 'profile' | 'isConfirmed' | 'asReleased' | 'readsLongCodes'
  >;
  /** The operator has said how to read the file, so other values than before are no surprise. */
  readonly isDirected?: boolean;
  /** The mapping was given, and not found by the titles. */
  readonly isMapped?: boolean;
  /** The point was given for several files at once. */
  readonly sharesPoint?: boolean;
  /** Leaves the values of an earlier import of the file, even if it is now read differently. */
  readonly keepsReading?: boolean;
  /** Imports the file as it was read before. `differs`: a correction is withheld. */
  readonly readAsBefore?: (differs: boolean) => FileImport | QuestionedFile;
  readonly readUntil?: (latestMs: number) => unknown;
  readonly saveProfile?: string | undefined;
  readonly isPreview?: boolean | undefined;
}

interface Plan extends Selecting, Selection {
  readonly file: IntervalFile;
  readonly known: Source | undefined;
  readonly findings: readonly Finding[];
  /** Whether any value is spread. */
  readonly hasLongValues: boolean;
  /** Why the file's earlier values are removed, if they are. */
  readonly replaces: Explanation | undefined;
  /** Members' points that only an identical file of another name has supplied. */
  readonly spared: readonly string[];
  readonly changed: readonly DayDelivery[];
}

const SALT_BYTES = 32;
/** A source that is not stored yet takes precedence like the newest. */
const NEW_SOURCE = Number.MAX_SAFE_INTEGER;

export const hashFile = (bytes: Uint8Array): Uint8Array =>
  createHash('sha256').update(bytes).digest();

/** The report of a known file that is left as it is. */
export const describeUntouched = (name: string, known: Source, note: Explanation): FileImport => ({
  name,
  format: known.format,
  source: known.id,
  profile: parseReading(known).profile,
  savedProfile: undefined,
  naming: undefined,
  totals: [],
  values: createCounts(),
  unknown: [],
  days: [],
  isStored: known.isStored === 1,
  notes: [note],
});

const isSameData = (a: DayDelivery | undefined, b: DayDelivery): boolean =>
  a !== undefined && Buffer.compare(a.data, b.data) === 0;

/** Some files state their direction only by their name, and are renamed to correct it. */
function isRedirected({ name, series }: IntervalFile, known: Source, own: Deliveries): boolean {
  const [first] = series;
  if (first === undefined || series.length > 1 || basename(name) === basename(known.name))
    return false;
  const point = normalisePoint(first.point);
  return [...own.values()].some((one) => one.id === point && one.direction !== first.direction);
}

/** Compares the file with its own earlier import. */
function findReplacement(
  { file, known, own, kept, unheld, findHolders }: Omit<Plan, 'replaces' | 'spared' | 'changed'>,
  options: FileImportOptions,
): Pick<Plan, 'replaces' | 'spared'> {
  if (known === undefined || own.size === 0) return { replaces: undefined, spared: [] };
  const replaces = explain('errors.meterImport.replacesReading');
  const { point = parseReading(known).point } = options.choices ?? {};
  if (known.options !== options.readerOptions || point !== parseReading(known).point)
    return { replaces, spared: [] };
  const named = new Set(file.series.map((series) => normalisePoint(series.point)));
  const spared = new Set<string>();
  let differs = false;
  for (const [key, delivery] of own) {
    const isOthers = !named.has(delivery.id) && findHolders(delivery.id).length > 0;
    if (isOthers && options.isDirected !== true) spared.add(delivery.id);
    else differs ||= !isSameData(kept.get(key) ?? unheld.get(key), delivery);
  }
  if (!differs) return { replaces: undefined, spared: [...spared] };
  if (options.isDirected === true) return { replaces, spared: [] };
  const why = isRedirected(file, known, own) ? 'replacesDirection' : 'correctsReading';
  return { replaces: explain(`errors.meterImport.${why}`), spared: [...spared] };
}

function planImport(
  register: Register,
  { file, known }: Pick<Plan, 'file' | 'known'>,
  options: FileImportOptions,
): Plan {
  const { calendar, choices } = options;
  // The unknown points of a file that erasure has dropped include the erased member's.
  const keepUnknown = options.keepUnknown && known?.name !== '';
  const findHolders = createHolderLookUp(register, file);
  const own: Deliveries = known ? readOwnDeliveries(register, known.id) : new Map();
  const earlier = own.size > 0 ? parseReading(known) : undefined;
  const all = file.series.filter(
    ({ point, direction }) =>
      keepUnknown || findHolders(point).some((holder) => holder.direction === direction),
  );
  const isSameReading = known?.options === options.readerOptions && options.isDirected !== true;
  const stored = new Set(isSameReading ? [...own.values()].map(({ id }) => id) : []);
  const fresh = all.filter(({ point }) => !stored.has(normalisePoint(point)));
  const future = judgeFuture(register, { series: { all, fresh }, earlier, ...options });
  const long = findLongValues(calendar, all);
  const profile = choices?.profile ?? file.reading?.profile;
  const maySpread = (): boolean =>
    options.spread ??
    (earlier?.spreads === true || listSpreadFormats(register).includes(profile ?? file.format));
  const reading: SourceReading = {
    ...choices,
    mapping: file.reading?.mapping,
    profile,
    spreads: long !== undefined || earlier?.spreads,
    untilMs: future.untilMs,
  };
  const selecting = { calendar, keepUnknown, reading, findHolders, own };
  const selection = selectDeliveries(register, file, selecting);
  const notes = [...future.notes, ...selection.notes];
  if (options.keepUnknown && !keepUnknown && selection.unknown.length > 0)
    notes.push(explain('errors.meterImport.droppedFile'));
  if (long !== undefined) notes.push(explain('errors.meterImport.spread'));
  const findings = [...future.findings, ...(long === undefined || maySpread() ? [] : [long])];
  const hasLongValues = long !== undefined;
  const draft = { file, known, findings, hasLongValues, ...selecting, ...selection, notes };
  const replacement = findReplacement(draft, options);
  const changed = [...selection.kept].flatMap(([key, delivery]) =>
    isSameData(own.get(key), delivery) ? [] : [delivery],
  );
  return { changed, ...draft, ...replacement };
}

/** Returns the source's id, and whether its copy exists. */
function storePlan(register: Register, plan: Plan, hash: Uint8Array, readerOptions: string) {
  const { file, known, replaces, spared } = plan;
  const add = "INSERT INTO sources VALUES (NULL, ?, ?, '', '', '', ?, 0, NULL, NULL, NULL)";
  const source = known?.id ?? register.run(add, hash, randomBytes(SALT_BYTES), register.now()).id;
  if (replaces !== undefined) removeValues(register, source, spared);
  const saved = replaces === undefined ? plan.changed : [...plan.kept.values()];
  for (const delivery of saved) {
    const { versionMs, data } = delivery;
    saveDelivery(register, delivery, { source, versionMs, data });
  }
  const shares = [...plan.kept.values()].filter(
    (one) => one.quantity === 'shared' && one.direction === 'consumption',
  );
  for (const day of new Set(shares.map((one) => one.day))) recordShareDay(register, day);
  if (known !== undefined)
    for (const day of new Set(saved.map((one) => one.day))) markRevised(register, day);
  const isWhole = plan.isCovered && (replaces === undefined || plan.unheld.size === 0);
  const hadCopy = known?.isStored === 1;
  // An erasure has dropped the copy for good unless members hold all that is in it.
  const needsCopy = !hadCopy && isWhole && plan.unheld.size === 0;
  const isNewlyConfirmed =
    plan.reading.isConfirmed && !parseReading(known).isConfirmed && (isWhole || !hadCopy);
  if (saved.length === 0 && !needsCopy && !isNewlyConfirmed) return { source, isStored: hadCopy };
  const names = [known?.name ?? '', ...(parseReading(known).otherNames ?? [])];
  const otherNames = names.filter((name) => name !== '' && name !== file.name);
  const reading = { ...plan.reading, ...(spared.length > 0 && { otherNames }) };
  const isStored = needsCopy || (hadCopy && isWhole);
  if (needsCopy) storeSourceFile(register, hash, file.bytes);
  // What is left of a file that erasure has dropped must not bring its names back.
  const isDropped = known?.name === '' && !isStored;
  register.run(
    `UPDATE sources SET name = ?, format = ?, options = ?, reading = ?, isStored = ?,
       withdrawnMs = NULL, extract = NULL WHERE id = ?`,
    ...[file.name, file.format, readerOptions, JSON.stringify(reading), Number(isStored), source],
  );
  if (isDropped) register.run(`${DROP_SOURCES} WHERE id = ?`, source);
  if (!isStored && (plan.hasErased || known?.extract !== undefined)) storeExtract(register, source);
  register.run('DELETE FROM withdrawn_points WHERE source = ?', source);
  return { source, isStored };
}

function rememberAnswers(
  register: Register,
  plan: Plan,
  options: FileImportOptions,
): SourceReading {
  const { file, reading } = plan;
  const name = file.reading && options.saveProfile;
  if (name && file.reading)
    saveReading(register, name, { ...file.reading, profile: reading.profile }, file.notes);
  const profile = name ?? reading.profile;
  if (plan.hasLongValues && options.spread === true)
    setSpreading(register, profile ?? file.format, true);
  const isAccepted = file.reading?.doubts.some(({ topic }) => options.accept?.includes(topic));
  const isConfirmed = name !== undefined || isAccepted === true || reading.isConfirmed;
  return { ...reading, profile, isConfirmed };
}

function listFindings(
  register: Register,
  plan: Plan,
  options: FileImportOptions & { readonly contested: ReadonlySet<string> },
): Finding[] {
  const { contested, sharesPoint } = options;
  const { file, known, own, changed, kept, replaces } = plan;
  const findings = [
    ...listDoubts(file),
    ...listPointFindings(register, file, { contested, ...plan }),
  ];
  // A known file that changes nothing raises no question.
  const isSettled = own.size > 0 && changed.length === 0 && !(replaces && kept.size > 0);
  if (isSettled)
    return [...findings.map((one): Finding => ({ ...one, isNote: true })), ...plan.findings];
  return [
    ...findings,
    ...listProfileFindings(register, file, { known, ...options }),
    ...listTwins(register, changed, known?.id),
    ...(sharesPoint === true ? listOverlaps(register, changed, known) : []),
    ...plan.findings,
  ];
}

export const addNote = (outcome: FileImport | QuestionedFile, note: Explanation): typeof outcome =>
  'notes' in outcome ? { ...outcome, notes: [...outcome.notes, note] } : outcome;

/**
 * Decides whether the file's earlier reading stays, and then returns its import.
 * Throws CONFLICT if billed values would be left without a replacement.
 */
function judgeRereading(
  register: Register,
  plan: Plan,
  options: FileImportOptions,
): FileImport | QuestionedFile | undefined {
  const { readAsBefore, keepsReading } = options;
  const { file, known, kept, replaces } = plan;
  const isRenamed = replaces?.reason === 'errors.meterImport.replacesDirection';
  const isWithheld = replaces !== undefined && keepsReading === true && !isRenamed;
  // A member may hold the name that an earlier release took for the file's point.
  const isSameName = basename(file.name) === basename(known?.name ?? '');
  const losesPoint = isSameName && kept.size === 0 && plan.spared.length > 0;
  if (readAsBefore && (isWithheld || losesPoint)) return readAsBefore(isWithheld);
  if (known === undefined || replaces === undefined || kept.size === 0) return undefined;
  const gap = findBilledGap(register, { source: known.id, ...plan });
  if (gap === undefined) return undefined;
  const why = explain('errors.meterImport.readingGap', gap);
  if (readAsBefore && !isRenamed) return addNote(readAsBefore(false), why);
  throw new ExplainedError('CONFLICT', explainInFile({ file: file.name }, why));
}

function listNotes(plan: Plan, findings: readonly Explanation[]): Explanation[] {
  const { file, known, kept, replaces } = plan;
  // A profile has recognised the file's titles, so the code page is no longer a guess.
  const ofFile = file.notes.filter(
    ({ reason }) => reason !== 'errors.files.readAsCodePage' || file.reading?.profile === undefined,
  );
  const notes = [...ofFile, ...findings, ...plan.notes];
  if (replaces !== undefined)
    notes.push(kept.size > 0 ? replaces : explain('errors.meterImport.earlierStays'));
  if (kept.size > 0 && known?.withdrawnMs !== undefined)
    notes.push(explain('errors.meterImport.withdrawalUndone'));
  return [...new Map(notes.map((note) => [formatEnglish(note), note])).values()];
}

const describePreview = (register: Register, file: IntervalFile): QuestionedFile['preview'] => ({
  curve: createCurve(file, readSettings(register).zone),
  leftOut: file.notes.filter(isAboutLeftOut),
});

/** Throws FILE_FORMAT, TOO_LARGE, CONFLICT, STORE_WRITE, and then keeps nothing of the file. */
export function importFile(
  register: Register,
  file: IntervalFile,
  options: FileImportOptions & { readonly arrival?: Arrival },
): FileImport | QuestionedFile {
  const { name, format } = file;
  const { arrival = { name, hash: hashFile(file.bytes) }, calendar, accept } = options;
  const totals = sumSeries([file]);
  return register.transact(() => {
    const { known } = findEarlierImports(register, arrival);
    const plan = planImport(register, { file, known }, options);
    const { kept } = plan;
    const earlier = judgeRereading(register, plan, options);
    if (earlier !== undefined) return earlier;
    const { values, contested } = compareDeliveries(
      register,
      kept.values(),
      known?.id ?? NEW_SOURCE,
    );
    const checking = { register, calendar, source: known?.id, isTable: file.reading !== undefined };
    const implausible = listImplausible(checking, plan.changed);
    const { questions, notes } = sortFindings(
      [...listFindings(register, plan, { contested, ...options }), ...implausible],
      accept,
    );
    const { profile } = plan.reading;
    if (plan.hasLongValues && options.spread === false)
      setSpreading(register, profile ?? format, false);
    const held = { name, format, profile, isTable: file.reading !== undefined, questions, totals };
    if (options.isPreview === true) return { preview: describePreview(register, file), ...held };
    if (questions.length > 0) return held;
    const reading = rememberAnswers(register, plan, options);
    const { source, isStored } =
      kept.size === 0
        ? { source: known?.id, isStored: false }
        : storePlan(register, { ...plan, reading }, arrival.hash, options.readerOptions);
    for (const { kind, point } of implausible)
      if (kind === 'night' && source !== undefined) recordNightGeneration(register, source, point);
    return {
      name,
      format,
      source,
      profile: reading.profile,
      savedProfile: file.reading && options.saveProfile,
      naming: file.reading?.naming,
      totals,
      values,
      unknown: plan.unknown,
      days: [...new Set([...kept.values()].map(({ day }) => day))],
      isStored,
      notes: listNotes(plan, notes),
    };
  });
}
