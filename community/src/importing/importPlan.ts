// Works out what a file would change in the register, without writing.
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { explainInFile } from '../../../formats/src/files/fileError.js';
import type { IntervalFile, IntervalSeries } from '../../../formats/src/intervals/series.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import {
  type Calendar,
  fillGaps,
  type PackedSeries,
  packSeries,
  prepareValues,
} from './delivery.js';
import {
  coversDay,
  listHolders,
  listPoints,
  normalisePoint,
  type Point,
  type PointName,
} from '../register/points.js';
import { readFirstKeptDay } from '../register/settings.js';
import type { SourceReading } from '../register/sources.js';
import {
  chooseDelivery,
  compareStanding,
  countValues,
  type Delivery,
  isSameSlot,
  listDeliveries,
  NO_VERSION,
  readQuality,
  type SeriesDay,
  SLOT_BYTES,
} from '../register/values.js';

/** Numbers of interval values. */
export interface ValueCounts {
  new: number;
  /** The energy or the quality in force has changed. */
  replaced: number;
  unchanged: number;
  /** They differ from values that take precedence. */
  outdated: number;
  /** Of the replaced and outdated, those where neither version nor quality could decide. */
  conflicting: number;
}

export interface UnknownPoint extends PointName {
  /** The point is in the register, but nobody holds it on some of the file's days. */
  readonly isOutsideDates: boolean;
}

export interface DayDelivery extends SeriesDay {
  readonly versionMs: number;
  readonly data: Uint8Array;
}

/** By `formatKey`. */
export type Deliveries = Map<string, DayDelivery>;

export const createCounts = (): ValueCounts => ({
  new: 0,
  replaced: 0,
  unchanged: 0,
  outdated: 0,
  conflicting: 0,
});

const formatKey = (point: string, one: Omit<DayDelivery, 'id' | 'data'>): string =>
  `${point} ${one.direction} ${one.quantity} ${one.day} ${one.versionMs}`;

/** Their `id` is in normal form. */
export function readOwnDeliveries(register: Register, source: number): Deliveries {
  const sql = `SELECT point AS id, direction, quantity, day, versionMs, data
    FROM deliveries WHERE source = ?`;
  return new Map(
    register.all<DayDelivery>(sql, source).map((one) => [formatKey(one.id, one), one]),
  );
}

/** Two series of one file may share a day, but may not disagree about an interval. */
function addDelivery(all: Deliveries, key: string, delivery: DayDelivery): void {
  const { id, data } = delivery;
  const other = all.get(key);
  if (other !== undefined) {
    fillGaps(data, other.data);
    fillGaps(other.data, data);
    if (Buffer.compare(data, other.data) !== 0)
      throw new ExplainedError(
        'FILE_FORMAT',
        explain('errors.meterImport.conflictingValues', { point: id }),
      );
  }
  all.set(key, delivery);
}

/** Adds a series to `all`, except for the days that `admits` refuses. Throws as `packSeries`. */
export function addSeries(
  all: Deliveries,
  series: IntervalSeries,
  how: {
    calendar: Calendar;
    reading: SourceReading;
    admits?: (day: number, key: string) => boolean;
  },
): PackedSeries {
  const { point: id, direction, quantity, versionMs = NO_VERSION } = series;
  const packed = packSeries(
    how.calendar,
    prepareValues(how.calendar, series.values, how.reading),
    id,
  );
  const point = normalisePoint(id);
  for (const [day, data] of packed.days) {
    const delivery = { id, direction, quantity, day, versionMs, data };
    const key = formatKey(point, delivery);
    if (how.admits?.(day, key) ?? true) addDelivery(all, key, delivery);
  }
  return packed;
}

export interface Selecting {
  readonly calendar: Calendar;
  readonly keepUnknown: boolean;
  readonly reading: SourceReading;
  /** Everybody who holds or held a point, in both directions. */
  readonly findHolders: (id: string) => readonly Point[];
  /** What an earlier import of the file has stored. */
  readonly own: Deliveries;
}

export interface Selection {
  readonly kept: Deliveries;
  /** What the file has for the keys of `own` that are not to be kept now. */
  readonly unheld: Deliveries;
  readonly unknown: readonly UnknownPoint[];
  readonly notes: readonly Explanation[];
  /** Whether `kept` and `unheld` are all that the file holds. */
  readonly isCovered: boolean;
  /** Whether values of erased members were left out. */
  readonly hasErased: boolean;
}

/** With more series than this, one query for all points is faster than one for each. */
const FEW_SERIES = 50;

export function createHolderLookUp(
  register: Register,
  file: IntervalFile,
): Selecting['findHolders'] {
  const known = new Map<string, readonly Point[]>();
  const isLoaded = file.series.length > FEW_SERIES;
  for (const point of isLoaded ? listPoints(register) : []) {
    const key = normalisePoint(point.id);
    known.set(key, [...(known.get(key) ?? []), point]);
  }
  return (id) => {
    const key = normalisePoint(id);
    const holders = known.get(key) ?? (isLoaded ? [] : listHolders(register, id));
    known.set(key, holders);
    return holders;
  };
}

/** The first and last days on which each point stands billed to erased members. */
function openErased(register: Register): (point: PointName) => (readonly [number, number])[] {
  const spans = new Map<string, (readonly [number, number])[]>();
  for (const { id, direction, from, to } of register.listErasedSpans()) {
    const name = `${direction} ${normalisePoint(id)}`;
    spans.set(name, [...(spans.get(name) ?? []), [parseDay(from), parseDay(to)]]);
  }
  return ({ id, direction }) => spans.get(`${direction} ${normalisePoint(id)}`) ?? [];
}

/** Sorts a file's data into what the register keeps and what it does not. */
export function selectDeliveries(
  register: Register,
  file: IntervalFile,
  { calendar, keepUnknown, reading, findHolders, own }: Selecting,
): Selection {
  const all: Deliveries = new Map();
  const unheldKeys = new Set<string>();
  const unknown = new Map<string, UnknownPoint>();
  const notes: Explanation[] = [];
  const firstKeptDay = readFirstKeptDay(register);
  const ownPoints = new Set([...own.values()].map(({ id }) => id));
  const listErased = openErased(register);
  let [isCovered, hasDeletedDays, hasErased] = [true, false, false];
  for (const series of file.series) {
    const { point: id, direction } = series;
    const holders = findHolders(id).filter((point) => point.direction === direction);
    const noteUnknown = (): void => {
      unknown.set(`${direction} ${id}`, { id, direction, isOutsideDates: holders.length > 0 });
    };
    const erased = listErased({ id, direction });
    const isStranger = holders.length === 0 && erased.length === 0;
    if (isStranger) noteUnknown();
    if (isStranger && !keepUnknown && !ownPoints.has(normalisePoint(id))) {
      isCovered = false;
      continue;
    }
    const admits = (day: number, key: string): boolean => {
      const isBilled = erased.some(([first, last]) => first <= day && day <= last);
      // A successor without a first day does not get the erased member's values.
      const isHeld = holders.some(
        (holder) => coversDay(holder, day) && !(isBilled && holder.firstDay === undefined),
      );
      const isErased = !isHeld && erased.some(([, last]) => day <= last);
      if (!isHeld && !isErased) noteUnknown();
      hasErased ||= isErased;
      hasDeletedDays ||= day < firstKeptDay;
      if (day >= firstKeptDay && (isHeld || (keepUnknown && !isErased))) return true;
      if (own.has(key)) unheldKeys.add(key);
      else isCovered = false;
      return own.has(key);
    };
    const { days, incomplete } = nameFile(file, () =>
      addSeries(all, series, { calendar, reading, admits }),
    );
    if (incomplete > 0)
      notes.push(
        explain('errors.meterImport.incompleteIntervals', { point: id, count: incomplete }),
      );
    // Erasure finds a member's source files through their values.
    isCovered &&= days.size > 0;
  }
  if (hasDeletedDays) notes.push(explain('errors.meterImport.deletedDays'));
  if (hasErased) notes.push(explain('errors.meterImport.erasedValues'));
  const unheld: Deliveries = new Map();
  for (const key of unheldKeys) {
    unheld.set(key, all.get(key) as DayDelivery);
    all.delete(key);
  }
  return { kept: all, unheld, unknown: [...unknown.values()], notes, isCovered, hasErased };
}

function nameFile<Result>({ name: file }: IntervalFile, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ExplainedError(error.code, explainInFile({ file }, explainError(error)));
  }
}

function countChanges(counts: ValueCounts, before: readonly Delivery[], added: Delivery): void {
  const isOther = ({ source, versionMs }: Delivery): boolean =>
    source !== added.source || versionMs !== added.versionMs;
  const after = [...before.filter(isOther), added];
  for (let slot = 0; slot < added.data.length / SLOT_BYTES; slot++) {
    if (readQuality(added.data, slot) === 0) continue;
    const old = chooseDelivery(before, slot);
    if (old === undefined) counts.new++;
    else if (isSameSlot(old.data, added.data, slot)) counts.unchanged++;
    else {
      const chosen = chooseDelivery(after, slot) ?? added;
      counts[isSameSlot(old.data, chosen.data, slot) ? 'outdated' : 'replaced']++;
      if (isOther(old) && compareStanding(old, added, slot) === 0) counts.conflicting++;
    }
  }
}

/** `contested` has the points for which another source has other values. */
export function compareDeliveries(
  register: Register,
  kept: Iterable<DayDelivery>,
  source: number,
): { values: ValueCounts; contested: Set<string> } {
  const [values, contested] = [createCounts(), new Set<string>()];
  for (const delivery of kept) {
    const { id, versionMs, data } = delivery;
    const before = listDeliveries(register, delivery);
    const differing = values.replaced + values.outdated;
    if (before.length === 0) values.new += countValues(data);
    else if (before.every((one) => Buffer.compare(one.data, data) === 0))
      values.unchanged += countValues(data);
    else countChanges(values, before, { source, versionMs, data });
    if (
      values.replaced + values.outdated > differing &&
      before.some((one) => one.source !== source)
    )
      contested.add(id);
  }
  return { values, contested };
}
