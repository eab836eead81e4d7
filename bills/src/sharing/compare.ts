// Compares a bill's values with the member's own download from the DSO. The chain shows that the
// operator booked these values; only this comparison shows that they are the DSO's.
import { magnitude } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { formatInterval } from '../../../market/src/sharing/dates.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import type { BillBooks } from './books.js';

interface FileValue {
  readonly startMs: number;
  readonly durationMs: number;
  readonly microKwh: bigint;
}

/** What the comparison reads of a series of formats/src/intervals. */
export interface FileSeries {
  readonly point: string;
  readonly direction: Direction;
  readonly quantity: string;
  readonly versionMs: number | undefined;
  readonly values: readonly FileValue[];
}

export interface ValueDifference {
  /** The local time at which the interval begins. */
  readonly interval: string;
  readonly billKwh: string;
  readonly fileKwh: string;
}

export interface ComparedSeries {
  readonly point: string;
  readonly direction: Direction;
  readonly quantity: 'metered' | 'shared';
  /** What the file calls the point; undefined: it has no such series. */
  readonly filePoint: string | undefined;
  /** How many intervals the bill has, and how many of them the file covers. */
  readonly intervals: number;
  readonly compared: number;
  readonly differences: readonly ValueDifference[];
}

/** Portals round each value to whole Wh. */
const ROUNDING_MICRO_KWH = 500n;

interface BillValue {
  readonly endMs: number;
  readonly microKwh: bigint;
  readonly interval: string;
}

interface BillSeries extends Pick<ComparedSeries, 'point' | 'direction' | 'quantity'> {
  readonly byStart: Map<number, BillValue>;
}

/** The DSO's shares are compared only where the community claims to book them unchanged. */
function listBillSeries({ days }: BillBooks): BillSeries[] {
  const all = new Map<string, BillSeries>();
  for (const { calendar, sums, points } of days)
    for (const point of points)
      for (const quantity of ['metered', 'shared'] as const) {
        const { id, direction } = point;
        const isDelivered = sums.key === 'as-delivered' && direction === 'consumption';
        if (quantity === 'shared' && !isDelivered) continue;
        const name = `${quantity} ${direction} ${id}`;
        const series = all.get(name) ?? { point: id, direction, quantity, byStart: new Map() };
        all.set(name, series);
        for (const [i, microKwh] of point[quantity].entries()) {
          const startMs = calendar.startMs + i * calendar.intervalMs;
          const [endMs, interval] = [startMs + calendar.intervalMs, formatInterval(calendar, i)];
          series.byStart.set(startMs, { endMs, microKwh, interval });
        }
      }
  return [...all.values()];
}

const normaliseId = (id: string): string => id.replace(/[\s.-]/g, '').toUpperCase();

/** Portals often print no point number. One point on each side can only be the same point. */
function findFileSeries(own: BillSeries, bill: readonly BillSeries[], file: readonly FileSeries[]) {
  const isAlike = (one: Pick<FileSeries, 'direction' | 'quantity'>): boolean =>
    one.direction === own.direction && one.quantity === own.quantity;
  const alike = file.filter(isAlike);
  const named = alike.filter(({ point }) => normaliseId(point) === normaliseId(own.point));
  const isSingle =
    bill.filter(isAlike).length === 1 && new Set(alike.map(({ point }) => point)).size === 1;
  return named.length === 0 && isSingle ? alike : named;
}

/** A later version replaces an earlier one. */
function mergeVersions(all: readonly FileSeries[]): Map<number, FileValue> {
  const sorted = [...all].sort((a, b) => (a.versionMs ?? 0) - (b.versionMs ?? 0));
  return new Map(sorted.flatMap(({ values }) => values.map((one) => [one.startMs, one] as const)));
}

/** Adds up whichever side is finer until both end together; undefined where one has a gap. */
function sumSpan(startMs: number, bill: BillSeries['byStart'], file: Map<number, FileValue>) {
  const span = { endMs: startMs, intervals: 0, inBill: 0n, inFile: 0n, rounding: 0n };
  let fileEndMs = startMs;
  do {
    if (fileEndMs <= span.endMs) {
      const value = file.get(fileEndMs);
      if (value === undefined || value.durationMs <= 0) return undefined;
      fileEndMs += value.durationMs;
      span.inFile += value.microKwh;
      span.rounding += ROUNDING_MICRO_KWH;
    } else {
      const value = bill.get(span.endMs);
      if (value === undefined) return undefined;
      span.endMs = value.endMs;
      span.inBill += value.microKwh;
      span.intervals++;
    }
  } while (fileEndMs !== span.endMs);
  return span;
}

function compareSeries(own: BillSeries, matched: readonly FileSeries[]): ComparedSeries {
  const { byStart, ...names } = own;
  const file = mergeVersions(matched);
  const differences: ValueDifference[] = [];
  let [compared, doneMs] = [0, 0];
  for (const [startMs, { interval }] of byStart) {
    const span = startMs < doneMs ? undefined : sumSpan(startMs, byStart, file);
    if (span === undefined) continue;
    compared += span.intervals;
    doneMs = span.endMs;
    if (magnitude(span.inBill - span.inFile) <= span.rounding) continue;
    const [billKwh, fileKwh] = [printMinimal(span.inBill, 6), printMinimal(span.inFile, 6)];
    differences.push({ interval, billKwh, fileKwh });
  }
  return { ...names, filePoint: matched[0]?.point, intervals: byStart.size, compared, differences };
}

/** Throws NOT_FOUND where the file covers no interval of the bill: that would prove nothing. */
export function compareBill(books: BillBooks, file: readonly FileSeries[]): ComparedSeries[] {
  const bill = listBillSeries(books);
  if (bill.length === 0)
    throw new ProtocolError('NOT_FOUND', 'this bill has no interval values to compare with a file');
  const results = bill.map((own) => compareSeries(own, findFileSeries(own, bill, file)));
  if (results.some(({ compared }) => compared > 0)) return results;
  const { from, to } = books.bill.invoice;
  const points = [...new Set(bill.map(({ point, direction }) => `${point} (${direction})`))];
  throw new ProtocolError(
    'NOT_FOUND',
    `nothing was compared: the file has no values of ${points.join(' or ')} from ${from} to ${to}`,
  );
}

/** Delivered shares follow from no key, but the member's own download can confirm them. */
export function dropCompared(
  unchecked: readonly Explanation[],
  series: readonly ComparedSeries[] = [],
): Explanation[] {
  const shares = series.filter(({ quantity }) => quantity === 'shared');
  const isCompared = shares.length > 0 && shares.every((one) => one.compared === one.intervals);
  return unchecked.filter(
    ({ reason, values }) =>
      !(isCompared && reason === 'errors.verify.share' && values.key === 'as-delivered'),
  );
}
