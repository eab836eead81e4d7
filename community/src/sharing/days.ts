// Collects one day's values from the register for the allocation, and finds what an operator must
// know before the day is billed (docs/operators/sharing.md).
import { PPM, sumOf } from '../../../core/src/amount.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { listDifferences } from '../../../market/src/sharing/allocate.js';
import { formatInterval } from '../../../market/src/sharing/dates.js';
import type { Direction, LocalDay, SharingKey } from '../../../market/src/sharing/model.js';
import { createLocalDay } from '../../../bills/src/sharing/calendar.js';
import type { Settings } from '../register/settings.js';
import { findBookedShares, type LookUpValues } from './dsoShares.js';
import type { FrozenPoint, HeldPoint } from './frozen.js';
import type { FindingKind } from '../invoices/rehearsal.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

/** Reports the progress of long work. */
export type OnProgress = (step: string, done: number, total: number) => void;

/** With fewer members on one side of an interval, the public sums show their values. */
export const MIN_HIDING_MEMBERS = 3;

/** Consecutive intervals with the same finding. */
export interface Finding {
  readonly kind: FindingKind;
  /** Empty for `exposed`, which concerns a whole direction. */
  readonly point: string;
  readonly direction: Direction;
  /** The starts of the first and the last interval, in local time with its offset. */
  readonly first: string;
  readonly last: string;
  readonly intervals: number;
}

/** Joins the intervals that it is given in order of time into findings. */
export class Findings {
  readonly #all: Finding[] = [];
  readonly #open = new Map<string, { place: number; endMs: number }>();

  add(subject: Pick<Finding, 'kind' | 'point' | 'direction'>, calendar: LocalDay, at: number) {
    const { kind, point, direction } = subject;
    const name = `${kind} ${direction} ${point}`;
    const startMs = calendar.startMs + at * calendar.intervalMs;
    const open = this.#open.get(name);
    const place = open?.endMs === startMs ? open.place : this.#all.length;
    const last = formatInterval(calendar, at);
    const { first = last, intervals = 0 } = this.#all[place] ?? {};
    this.#all[place] = { kind, point, direction, first, last, intervals: intervals + 1 };
    this.#open.set(name, { place, endMs: startMs + calendar.intervalMs });
  }

  list(): readonly Finding[] {
    return this.#all;
  }
}

/** Computing a local day is slow, and a run needs each one for every member. */
export function createCalendars({ zone, intervalMs }: Settings): (day: number) => LocalDay {
  const known = new Map<number, LocalDay>();
  return (day) => {
    const calendar = known.get(day) ?? createLocalDay(zone, day, intervalMs);
    known.set(day, calendar);
    return calendar;
  };
}

export interface DaySource {
  readonly calendar: LocalDay;
  readonly key: SharingKey;
  readonly lookUp: LookUpValues;
  /** Receives gaps and provisional values. */
  readonly findings?: Pick<Findings, 'add'>;
  /** Receives the ids of the files that supplied values. */
  readonly sources?: Set<number>;
}

/** The values in force of a point. A missing value counts as 0. */
export function collectPoint(
  point: Omit<HeldPoint, 'metered' | 'delivered'>,
  { calendar, key, lookUp, findings, sources }: DaySource,
): HeldPoint {
  const { id, direction, member, fractionPpm, rank, factorPpm } = point;
  const zeros = (): bigint[] => calendar.clockMinutes.map(() => 0n);
  const own = lookUp(point, 'metered');
  const metered = own?.microKwh ?? zeros();
  const needed = [own];
  const needsShares = key === 'as-delivered';
  const booked = needsShares
    ? findBookedShares({ id, direction, factorPpm, metered }, lookUp)
    : undefined;
  if (needsShares && (direction === 'consumption' || booked !== undefined)) needed.push(booked);
  const delivered = booked?.microKwh;
  for (const values of needed) for (const source of values?.sources ?? []) sources?.add(source);
  for (let at = 0; findings !== undefined && at < metered.length; at++) {
    const isMissing = needed.some((values) => values?.qualities[at] === undefined);
    if (isMissing || needed.some((values) => values?.qualities[at] === 'provisional'))
      findings.add({ kind: isMissing ? 'gap' : 'provisional', point: id, direction }, calendar, at);
  }
  // `addResolutions` decides this one, from all points of the day.
  const resolution = undefined;
  return { id, direction, member, fractionPpm, rank, factorPpm, resolution, metered, delivered };
}

type SharedPoint = Pick<FrozenPoint, 'member' | 'direction' | 'measured' | 'shared'>;

/** The members that pass the test, if they are too few to hide each other. */
function listTooFew<Point extends Pick<HeldPoint, 'member'>>(
  side: readonly Point[],
  isShown: (point: Point) => boolean,
): number[] {
  const members = new Set<number>();
  for (const point of side) {
    if (isShown(point)) members.add(point.member);
    if (members.size === MIN_HIDING_MEMBERS) return [];
  }
  return [...members];
}

/** A sum of one interval that would show the values of these members. */
export interface Exposure {
  readonly at: number;
  readonly direction: Direction;
  readonly members: readonly number[];
}

/** In the order of time. `steps`: a share with finer digits than these shows in the sum too. */
export function listExposures(
  points: readonly SharedPoint[],
  steps: Readonly<Record<Direction, bigint>> | undefined,
): Exposure[] {
  const sides = DIRECTIONS.map((direction) => ({
    direction,
    side: points.filter((point) => point.direction === direction),
  }));
  return [...(points[0]?.measured.keys() ?? [])].flatMap((at) =>
    sides.flatMap(({ direction, side }) => {
      const step = steps?.[direction] ?? 1n;
      const members = [
        ...listTooFew(side, ({ measured }) => (measured[at] ?? 0n) > 0n),
        ...listTooFew(side, ({ shared }) => (shared[at] ?? 0n) > 0n),
        ...(step > 1n ? listTooFew(side, ({ shared }) => (shared[at] ?? 0n) % step !== 0n) : []),
      ];
      return members.length > 0 ? [{ at, direction, members }] : [];
    }),
  );
}

/** Adds the intervals whose delivered shares do not add up, or do not follow from a key. */
export function inspectDeliveredShares(
  points: readonly HeldPoint[],
  { calendar, key, findings }: DaySource,
): void {
  if (key !== 'as-delivered') return;
  // DSOs apply the static key where the community has reported fractions. Fractions above the
  // whole cannot be the DSO's, and must not refuse a closed day, on which nobody can edit them.
  const consumers = points.filter(({ direction }) => direction === 'consumption');
  const isPossible = sumOf(consumers.map(({ fractionPpm }) => fractionPpm)) <= PPM;
  const hasFractions = points.some(({ fractionPpm }) => fractionPpm > 0n);
  const dsoKey = hasFractions && isPossible ? 'static' : 'dynamic';
  for (const { kind, id, direction, interval } of listDifferences(points, dsoKey))
    findings?.add({ kind, point: id, direction }, calendar, interval);
}

/** Adds the shares that are missing on a closed day for which the DSO has delivered others. */
export function inspectPartialShares(
  points: readonly HeldPoint[],
  { calendar, lookUp, findings }: DaySource,
): void {
  const booked = points.map((point) => findBookedShares(point, lookUp));
  if (!points.some(({ direction }, i) => direction === 'consumption' && booked[i])) return;
  for (const [i, { id, direction }] of points.entries()) {
    // Some DSOs deliver no figures for producers.
    if (direction === 'generation' && booked[i] === undefined) continue;
    for (const at of calendar.clockMinutes.keys())
      if (booked[i]?.qualities[at] === undefined)
        findings?.add({ kind: 'partial', point: id, direction }, calendar, at);
  }
}

export function explainFinding({ point, direction, first, last, intervals }: Finding): Explanation {
  const when =
    intervals === 1 ? first : explain('errors.sharing.intervals', { intervals, first, last });
  return point === ''
    ? explain('errors.sharing.findingOfSide', { direction, when })
    : explain('errors.sharing.findingAtPoint', { point, direction, when });
}

export const describeFinding = (finding: Finding): string => formatEnglish(explainFinding(finding));
