// Swiss grid operators send daily values unvalidated. A month is final once they match its totals
// (E31), or else after the fifth working day of the next (docs/spec/billing.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { SDAT_VALUES } from '../../../formats/src/intervals/sdat.js';
import { computeDate } from '../../../market/src/sharing/dates.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { explain } from '../../../messages/src/explanation.js';
import { computeEaster } from '../bank/bankDays.js';
import type { BillingFinding } from '../invoices/rehearsal.js';
import { findMonthEnd } from '../invoices/span.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { coversDay, listPoints, type Point } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { type Delivery, readDay, resolveDeliveries } from '../register/values.js';
import { findBookedShares, type LookUpValues } from './dsoShares.js';
import { listDays, listRuns, type Run } from './frozen.js';

/** SDAT-CH allows this many for the validation. */
const WORKING_DAYS = 5;
/** Those that can fall into a month's first days. Most are cantonal, and waiting does no harm. */
const FIXED_HOLIDAYS = ['01-01', '01-02', '05-01', '08-01', '11-01'];
/** Good Friday, Easter Monday, Ascension and Whit Monday, in days since Easter. */
const EASTER_HOLIDAYS = [-2, 1, 39, 50];
const SATURDAY = 5;
/** Each quarter of an hour is rounded to a Wh, at each point and in the total. */
const ROUNDING = { microKwh: 1000n, everyMs: 15 * MINUTE_MS };
const MICRO_DECIMALS = 6;

type Span = Pick<Run, 'firstDay' | 'lastDay'>;

interface TotalRow extends Delivery {
  readonly community: string;
  readonly direction: Direction;
  readonly quantity: 'metered' | 'shared';
}

/** One series of the totals on one day, beside the sum of the points' values. */
interface Compared extends Pick<TotalRow, 'community' | 'direction' | 'quantity'> {
  readonly day: number;
  readonly isComplete: boolean;
  /** How many intervals differ beyond rounding. */
  readonly intervals: number;
  readonly total: bigint;
  readonly sum: bigint;
}

function isWorkingDay(day: number): boolean {
  const { year, weekday } = computeDate(day);
  if (weekday >= SATURDAY || FIXED_HOLIDAYS.includes(formatDay(day).slice('YYYY-'.length)))
    return false;
  return !EASTER_HOLIDAYS.includes(day - computeEaster(year));
}

/** The last day on which the grid operator may validate the month of `day`. */
export function findValidationDay(day: number): number {
  let last = findMonthEnd(day);
  for (let left = WORKING_DAYS; left > 0;) if (isWorkingDay(++last)) left--;
  return last;
}

function listValues(point: Point, quantity: TotalRow['quantity'], lookUp: LookUpValues) {
  const metered = lookUp(point, 'metered')?.microKwh;
  if (quantity === 'metered') return metered;
  return findBookedShares({ ...point, metered: metered ?? [] }, lookUp)?.microKwh;
}

function compareDay(register: Register, points: readonly Point[], day: number): Compared[] {
  const rows = register.all<TotalRow>('SELECT * FROM dso_totals WHERE day = ?', day);
  if (rows.length === 0) return [];
  const lookUp = readDay(register, day);
  const steps = BigInt(Math.ceil(readSettings(register).intervalMs / ROUNDING.everyMs));
  const bySeries = Map.groupBy(rows, (row) => `${row.community} ${row.direction} ${row.quantity}`);
  return [...bySeries.values()].flatMap((deliveries) => {
    const { community, direction, quantity } = deliveries[0] as TotalRow;
    const side = points.filter((point) => point.direction === direction && coversDay(point, day));
    const values = side.map((point) => listValues(point, quantity, lookUp));
    // A community that is sent no shares divides the energy itself.
    if (quantity === 'shared' && values.every((one) => one === undefined)) return [];
    const { microKwh, qualities } = resolveDeliveries(deliveries);
    const pairs = microKwh.flatMap((total, at) =>
      qualities[at] ? { total, sum: sumOf(values.map((one) => one?.[at] ?? 0n)) } : [],
    );
    const tolerance = BigInt(side.length + 1) * steps * ROUNDING.microKwh;
    return {
      day,
      community,
      direction,
      quantity,
      isComplete: pairs.length === microKwh.length,
      intervals: pairs.filter(({ total, sum }) => magnitude(total - sum) > tolerance).length,
      total: sumOf(pairs.map(({ total }) => total)),
      sum: sumOf(pairs.map(({ sum }) => sum)),
    };
  });
}

/** One login can receive the totals of several communities. Ours are those that fit best. */
function selectOwn(month: readonly Compared[]): Compared[] {
  const rated = [...Map.groupBy(month, ({ community }) => community).values()].map((all) => ({
    all,
    misfit: sumOf(all.map(({ total, sum }) => magnitude(total - sum))) / BigInt(all.length),
  }));
  return rated.sort((a, b) => Number(a.misfit - b.misfit))[0]?.all ?? [];
}

const NO_METER = { member: undefined, name: '', point: '' } as const;

function describeDifferences(compared: readonly Compared[]): BillingFinding[] {
  const differing = compared.filter(({ intervals }) => intervals > 0);
  const bySeries = Map.groupBy(differing, ({ direction, quantity }) => `${direction} ${quantity}`);
  return [...bySeries.values()].map((all) => {
    const { direction, quantity, day } = all[0] as Compared;
    const [from, to] = [formatDay(day), formatDay(all.at(-1)?.day ?? day)];
    const add = (field: 'total' | 'sum'): string =>
      printMinimal(sumOf(all.map((one) => one[field])), MICRO_DECIMALS);
    const values = { direction, quantity, from, to, total: add('total'), sum: add('sum') };
    const text = explain('errors.sharing.otherTotals', values);
    const intervals = all.reduce((count, one) => count + one.intervals, 0);
    return { kind: 'totals', ...NO_METER, direction, from, to, intervals, text };
  });
}

const HAS_SDAT = `SELECT 1 FROM deliveries JOIN sources ON sources.id = source
  WHERE day = ? AND format = ? LIMIT 1`;

/** `days` are the run's days of one month. */
function explainWait(
  register: Register,
  days: readonly number[],
  { points, compared }: { points: readonly Point[]; compared: readonly Compared[] },
): BillingFinding[] {
  const [first, last] = [days[0], days.at(-1)];
  if (first === undefined || last === undefined) return [];
  const dueDay = findValidationDay(last);
  if (findToday(register) > dueDay) return [];
  if (!days.some((day) => register.get(HAS_SDAT, day, SDAT_VALUES))) return [];
  const hasTotal = (day: number, direction: Direction): boolean =>
    !points.some((point) => point.direction === direction && coversDay(point, day)) ||
    compared.some(
      (one) =>
        one.day === day &&
        one.direction === direction &&
        one.quantity === 'metered' &&
        one.isComplete,
    );
  const hasTotals = days.every((day) => DIRECTIONS.every((direction) => hasTotal(day, direction)));
  if (hasTotals && compared.every(({ intervals }) => intervals === 0)) return [];
  const [from, to] = [formatDay(first), formatDay(last)];
  const values = { month: to.slice(0, 'YYYY-MM'.length), hasTotals, day: formatDay(dueDay) };
  const text = explain('errors.sharing.unvalidated', values);
  return [{ kind: 'unvalidated', ...NO_METER, direction: undefined, from, to, intervals: 0, text }];
}

/** It also compares the closed days whose totals have come since the last close. */
export function inspectSwissMonths(register: Register, span: Span): BillingFinding[] {
  const points = listPoints(register);
  const runs = listRuns(register);
  const late = register.all<{ day: number }>(
    'SELECT DISTINCT day FROM dso_totals WHERE source > ? AND day BETWEEN ? AND ? ORDER BY day',
    ...[runs.at(-1)?.lastSource ?? 0, runs[0]?.firstDay ?? span.firstDay, span.firstDay - 1],
  );
  const days = [...late.map(({ day }) => day), ...listDays(span)];
  return [...Map.groupBy(days, findMonthEnd).values()].flatMap((month) => {
    const compared = selectOwn(month.flatMap((day) => compareDay(register, points, day)));
    const open = month.filter((day) => day >= span.firstDay);
    return [...explainWait(register, open, { points, compared }), ...describeDifferences(compared)];
  });
}
