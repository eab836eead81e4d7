// Values, holders, settings and keys that changed after their run closed. One such change moves the
// shares of every member, so the whole day is allocated again (docs/operators/sharing.md).
import { PPM, sumOf } from '../../../core/src/amount.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { sumDayOpenings } from '../../../core/src/sharingCommitments.js';
import { allocateShares } from '../../../market/src/sharing/allocate.js';
import type {
  Direction,
  LocalDay,
  PointSettings,
  PointShares,
  SharingKey,
} from '../../../market/src/sharing/model.js';
import type { PointSpan } from '../../../bills/src/sharing/bill.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import {
  coversDay,
  findFirstDatedDay,
  listPoints,
  normalisePoint,
  type Point,
  type PointName,
} from '../register/points.js';
import { readDay } from '../register/values.js';
import { collectPoint } from './days.js';
import type { LookUpValues } from './dsoShares.js';
import {
  type DayVersion,
  type FrozenPoint,
  type FrozenSums,
  type HeldPoint,
  hasAllDays,
  isSameList,
  listRuns,
  listTouchedDays,
  listVersions,
  type Run,
  readDayPoints,
  readPendingSums,
  readSums,
} from './frozen.js';
import type { Prices } from './invoices.js';
import { listErasedSpans } from './revisions.js';
import { addResolutions } from './resolution.js';
import { balanceStandIns, createStandIns } from './standIns.js';
import { findFirstCorrectableRun, listAdoptions } from '../invoices/adoptions.js';
import { findDatedKey, readSettings, type Settings, selectDayKey } from '../register/settings.js';

export const hasSameValues = (a: HeldPoint, b: HeldPoint): boolean =>
  isSameList(a.metered, b.metered) && isSameList(a.delivered, b.delivered);

/** A closed day for which values have arrived, or holders were edited, since the last run. */
export interface TouchedDay extends DayVersion {
  /** The run that first billed the day. */
  readonly billedIn: Run;
  /** Its run was abandoned or never sent, and no correction has billed it yet. */
  readonly isUnbilled: boolean;
  readonly lookUp: LookUpValues;
  readonly calendar: LocalDay;
  readonly sums: FrozenSums;
  /** `sums` with what had changed for erased members before their erasure, if anything had. */
  readonly pendingSums: FrozenSums | undefined;
  /** That of `sums`, unless another is dated, or the DSO's shares replace the fallback key. */
  readonly key: SharingKey;
  readonly roundsFromDay: number | undefined;
  readonly before: readonly FrozenPoint[];
  /** With the values and holders in force. */
  readonly after: readonly FrozenPoint[];
  /** The numbers of the points that differ. */
  readonly points: readonly string[];
  readonly sources: ReadonlySet<number>;
}

const namePoint = ({ id, direction }: PointName): string => `${direction} ${normalisePoint(id)}`;

const hasSameSettings = (a: PointSettings, b: PointSettings): boolean =>
  a.fractionPpm === b.fractionPpm && a.rank === b.rank && a.factorPpm === b.factorPpm;

interface Holding extends Pick<TouchedDay, 'day' | 'isUnbilled' | 'before'> {
  /** What stands billed to erased members in the day's run. */
  readonly erased: readonly PointSpan[];
  /** Whether a holder's factor, fraction and rank are those of the register, or stay as billed. */
  readonly followsSettings: boolean;
}

/**
 * What has become of a billed point on a closed day. One that has `left` needs no values, and takes
 * none. One that was `deleted` altogether stays as it was billed.
 */
export function createHoldLookUp(
  points: readonly Point[],
): (point: PointName, day: number) => 'held' | 'left' | 'deleted' {
  const byName = Map.groupBy(points, namePoint);
  return (point, day) => {
    const holds = byName.get(namePoint(point));
    if (holds === undefined) return 'deleted';
    return holds.some((hold) => coversDay(hold, day)) ? 'held' : 'left';
  };
}

/**
 * Who holds the points of a closed day now. A point that was not billed joins only by its first
 * day: like a deletion, an edit without one does not speak of the past.
 * On an unbilled day all points take part, as on an open one. An erased member can get no refund,
 * so a day that was billed to one is not billed to a successor again.
 */
function listHeldNow(holding: Holding, points: readonly Point[]): Omit<FrozenPoint, 'key'>[] {
  const { day, isUnbilled, before, followsSettings } = holding;
  const billed = new Map(before.map((point) => [namePoint(point), point]));
  const findHold = createHoldLookUp(points);
  const date = formatDay(day);
  const erased = new Set(
    holding.erased.flatMap(({ id, direction, from, to }) =>
      from <= date && date <= to ? namePoint({ id, direction: direction as Direction }) : [],
    ),
  );
  const held = points.flatMap((point): Omit<FrozenPoint, 'key'>[] => {
    const old = billed.get(namePoint(point));
    if (!coversDay(point, day) || (!isUnbilled && (old ?? point.firstDay) === undefined)) return [];
    if (old === undefined && erased.has(namePoint(point))) return [];
    const { id, direction, member, fractionPpm, rank, factorPpm } = point;
    const settings = { fractionPpm, rank, factorPpm };
    if (old?.member === member) return [followsSettings ? { ...old, ...settings } : old];
    const values = { metered: [], measured: [], shared: [], blinding: new Uint8Array(0) };
    // The member's revision has the tariff group.
    return [{ id: old?.id ?? id, direction, day, member, group: 0, ...values, ...settings }];
  });
  const all = [...held, ...before.filter((point) => findHold(point, day) === 'deleted')];
  // Billed fractions may have been lowered to make room for a new holder's.
  const isMixed = !followsSettings && sumOf(all.map((point) => point.fractionPpm)) > PPM;
  const hasNewHolder = all.some((point) => billed.get(namePoint(point))?.member !== point.member);
  return isMixed && hasNewHolder ? listHeldNow({ ...holding, followsSettings: true }, points) : all;
}

function listUnmatched(
  some: readonly FrozenPoint[],
  others: readonly FrozenPoint[],
): FrozenPoint[] {
  const byName = new Map(others.map((point) => [namePoint(point), point]));
  return some.filter((point) => {
    const other = byName.get(namePoint(point));
    if (other?.member !== point.member || other.key !== point.key) return true;
    return !hasSameValues(point, other) || !hasSameSettings(point, other);
  });
}

/** A run is final once retention has deleted any of its days, or what it billed is unknown. */
export function listCorrectableRuns(register: Register): Run[] {
  const firstRun = findFirstCorrectableRun(register);
  return listRuns(register).filter((run) => run.run >= firstRun && hasAllDays(register, run));
}

/** The closed days that nobody has been billed for. The next close bills them as corrections. */
export function listUnbilledDays(register: Register): number[] {
  const firstRun = findFirstCorrectableRun(register);
  const runs = listAdoptions(register).filter(
    ({ run, kind }) => kind !== 'lost' && run >= firstRun,
  );
  if (runs.length === 0) return [];
  return listTouchedDays(register).flatMap((version) =>
    runs.some(({ run }) => run === version.run) ? version.day : [],
  );
}

/** A closed day changes to the DSO's shares only once they are complete. */
function selectClosedKey(
  register: Register,
  settings: Settings,
  closed: Pick<TouchedDay, 'day' | 'billedIn' | 'sums'> & { readonly isBooked: boolean },
): SharingKey {
  const { day, billedIn, sums, isBooked } = closed;
  const dated = findDatedKey(settings, day);
  if ((dated ?? billedIn.key) !== 'as-delivered') return dated ?? sums.key;
  if (isBooked) return 'as-delivered';
  const isFallback = sums.key === 'as-delivered' || sums.key === settings.fallbackKey;
  return dated === undefined || isFallback ? sums.key : selectDayKey(register, settings, day);
}

export function* readTouchedDays(
  register: Register,
  findCalendar: (day: number) => LocalDay,
  versions: readonly DayVersion[] = listTouchedDays(register),
): Generator<TouchedDay> {
  const runs = listCorrectableRuns(register);
  const unbilled = new Set(listUnbilledDays(register));
  const [holders, settings] = [listPoints(register), readSettings(register)];
  const datedFrom = settings.closedDays === 'correct' ? 0 : findFirstDatedDay(register);
  const erasedByRun = new Map<number, PointSpan[]>();
  for (const version of versions) {
    const { day } = version;
    const sums = readSums(register, version);
    const run = runs.find(({ firstDay, lastDay }) => firstDay <= day && day <= lastDay);
    if (sums === undefined || run === undefined) continue;
    const [calendar, sources] = [findCalendar(day), new Set<number>()];
    const lookUp = readDay(register, day);
    const before = readDayPoints(register, version);
    const isUnbilled = unbilled.has(day);
    const erased = erasedByRun.get(run.run) ?? listErasedSpans(register, run.run);
    erasedByRun.set(run.run, erased);
    const followsSettings = day >= (datedFrom ?? Infinity);
    const held = listHeldNow({ day, isUnbilled, before, erased, followsSettings }, holders);
    const hasShares = (point: PointName): boolean =>
      point.direction === 'generation' ||
      (lookUp(point, 'shared')?.qualities.every(Boolean) ?? false);
    const isBooked =
      held.some(({ direction }) => direction === 'consumption') && held.every(hasShares);
    const key = isUnbilled
      ? selectDayKey(register, settings, day)
      : selectClosedKey(register, settings, { day, billedIn: run, sums, isBooked });
    const source = { calendar, key, lookUp, sources };
    const after = held.map((point) => ({
      ...point,
      key,
      ...collectPoint(point, source),
    }));
    const changed = [...listUnmatched(after, before), ...listUnmatched(before, after)];
    const points = [...new Set(changed.map(({ id }) => id))];
    yield {
      ...version,
      billedIn: run,
      isUnbilled,
      lookUp,
      calendar,
      sums,
      pendingSums: readPendingSums(register, version),
      key,
      roundsFromDay: settings.roundsFromDay,
      before,
      after,
      points,
      sources,
    };
  }
}

export const needsCorrection = ({ points, pendingSums }: TouchedDay): boolean =>
  points.length > 0 || pendingSums !== undefined;

/** The touched days that the next run corrects. */
export function* listChangedDays(
  register: Register,
  findCalendar: (day: number) => LocalDay,
  versions?: readonly DayVersion[],
): Generator<TouchedDay> {
  for (const touched of readTouchedDays(register, findCalendar, versions))
    if (needsCorrection(touched)) yield touched;
}

export function sumPoints(
  key: SharingKey,
  intervals: number,
  points: readonly FrozenPoint[],
): FrozenSums {
  const [consumption, generation] = DIRECTIONS.map((direction) =>
    sumDayOpenings(
      intervals,
      points
        .filter((point) => point.direction === direction)
        .map((opening) => ({ opening, blinding: opening.blinding })),
    ),
  ) as [FrozenSums['consumption'], FrozenSums['generation']];
  return { key, consumption, generation };
}

/** The new version of a day. Its sums stay in the register: the chain never sees them. */
export function allocateAgain(changed: TouchedDay): { sums: FrozenSums; points: FrozenPoint[] } {
  const { day, sums: billedSums, pendingSums: old = billedSums, key, before, after } = changed;
  const { calendar } = changed;
  const rounded = addResolutions([...after, ...createStandIns(day, old, before)], changed);
  const all = key === 'as-delivered' ? balanceStandIns(rounded, billedSums) : rounded;
  const shares = allocateShares(key, all);
  // One stand-in for several members is inexact, so unchanged intervals keep their shares.
  const billed = new Map(before.map((point) => [namePoint(point), point]));
  const olds = after.map((point) => billed.get(namePoint(point)));
  const hasOtherHolders =
    after.length !== before.length || after.some(({ member }, i) => member !== olds[i]?.member);
  const hasOtherSteps = olds.some((old, i) => old?.resolution !== all[i]?.resolution);
  const hasOtherSettings =
    key !== old.key ||
    old.consumption.fractionPpm !== billedSums.consumption.fractionPpm ||
    old.consumption.rank !== billedSums.consumption.rank ||
    after.some((point, i) => !hasSameSettings(point, olds[i] ?? point));
  const isChanged = calendar.clockMinutes.map(
    (_, at) =>
      hasOtherHolders ||
      hasOtherSettings ||
      hasOtherSteps ||
      DIRECTIONS.some((side) => old[side].measured[at] !== billedSums[side].measured[at]) ||
      after.some(
        ({ metered, delivered }, i) =>
          metered[at] !== olds[i]?.metered[at] || delivered?.[at] !== olds[i]?.delivered?.[at],
      ),
  );
  const points = all.map((point, i) => {
    const { measured, shared: anew } = shares[i] as PointShares;
    const shared = anew.map((share, at) => (isChanged[at] ? share : (point.shared[at] ?? 0n)));
    return { ...point, measured, shared, blinding: new Uint8Array(0), commitment: undefined };
  });
  const sums = sumPoints(key, calendar.clockMinutes.length, points);
  const [consumption, generation] = DIRECTIONS.map((direction) => {
    const computeGrowth = (read: (point: FrozenPoint) => bigint): bigint => {
      const [now = 0n, then = 0n] = [after, before].map((some) =>
        sumOf(some.filter((point) => point.direction === direction).map(read)),
      );
      return now - then;
    };
    const { count, fractionPpm, rank } = old[direction];
    return {
      ...old[direction],
      count: count + Number(computeGrowth(() => 1n)),
      fractionPpm: fractionPpm + computeGrowth((point) => point.fractionPpm),
      rank: rank + computeGrowth((point) => BigInt(point.rank)),
      measured: sums[direction].measured,
      shared: sums[direction].shared,
    };
  }) as [FrozenSums['consumption'], FrozenSums['generation']];
  return { sums: { key, consumption, generation }, points: points.slice(0, after.length) };
}

/** The prices with which a run was billed; tariffs published later do not reach it. */
export const selectPrices = (prices: Prices, run: Run): Prices => ({
  tariffs: prices.tariffs.filter((_, i) => run.tariffs.includes(i + 1)),
  indexes: prices.indexes,
});

/** The earlier runs of which `run` has stored a day again. */
export function listCorrectedRuns(register: Register, run: number): Run[] {
  const versions = listVersions(register, run);
  return listRuns(register).filter(
    (one) => one.run < run && versions.some(({ day }) => one.firstDay <= day && day <= one.lastDay),
  );
}
