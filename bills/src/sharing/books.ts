// A bill's values as numbers, each day beside the community's public sums. The leaves are read, not
// verified, so that the same reading serves for printing a bill and for checking it.
import { fromHex } from '../../../core/src/bytes.js';
import type { SharingTariff } from '../../../core/src/sharingTariff.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { computeMeasured } from '../../../market/src/sharing/allocate.js';
import type { InvoicePoint } from '../../../market/src/sharing/invoice.js';
import type { Direction, LocalDay, PointSettings } from '../../../market/src/sharing/model.js';
import {
  SHARING_DAYS,
  type SharingDay,
  type SharingRun,
} from '../../../state/src/markets/sharing/tables.js';
import type { Bill, BillPoint, PointSpan } from './bill.js';
import { createLocalDay, formatDay, parseDay } from './calendar.js';
import { Leaves, readRun, readTariffs, type RunKey } from './leaves.js';
import { findReferences, type References } from './withheld.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

export interface BookPoint extends InvoicePoint, PointSettings, Pick<BillPoint, 'givenBlinding'> {
  /** For the intervals of its day whose sums are withheld. */
  readonly references: References;
}

type GivenValues = Bill['values'][number] & { readonly blinding?: string | undefined };

export interface BookDay {
  readonly calendar: LocalDay;
  readonly sums: SharingDay;
  readonly points: BookPoint[];
}

export interface BillBooks {
  readonly bill: Bill;
  readonly leaves: Leaves;
  readonly key: RunKey;
  readonly run: SharingRun;
  /** In the order of time. */
  readonly days: readonly BookDay[];
  /** Where the values do not match the days that the invoice states. */
  readonly misfits: readonly Explanation[];
}

const QUARTER_HOUR_MS = 15 * MINUTE_MS;

/** Validators know no time zones, so only the member can tell that a day has the right length. */
function createCalendar(zone: string, day: number, intervals: number): LocalDay {
  const quarters = createLocalDay(zone, day, QUARTER_HOUR_MS);
  const intervalMs = (quarters.clockMinutes.length * QUARTER_HOUR_MS) / intervals;
  if (intervalMs === QUARTER_HOUR_MS) return quarters;
  if (Number.isInteger(intervalMs) && HOUR_MS % intervalMs === 0)
    return createLocalDay(zone, day, intervalMs);
  const why = `${intervals} intervals on the chain do not fit this day in ${zone}`;
  throw new ProtocolError('BAD_PROOF', `${formatDay(day)}: ${why}`);
}

export const namePoint = ({ id, direction }: Pick<PointSpan, 'id' | 'direction'>): Explanation =>
  explain('errors.bills.point', { id, direction });

function readPoint(
  span: PointSpan,
  values: GivenValues,
  day: SharingDay,
): Omit<BookPoint, 'references'> {
  const factorPpm = BigInt(span.factorPpm);
  const metered = values.metered.split(' ').map(BigInt);
  const resolution = values.resolution === undefined ? undefined : BigInt(values.resolution);
  return {
    id: span.id,
    direction: span.direction as Direction,
    group: Number(span.group),
    fractionPpm: BigInt(span.fractionPpm),
    rank: Number(span.rank),
    factorPpm,
    metered,
    resolution,
    measured: computeMeasured({ metered, factorPpm, resolution }, day.key),
    shared: values.shared.split(' ').map(BigInt),
    givenBlinding: values.blinding === undefined ? undefined : fromHex(values.blinding),
  };
}

type OpenedDays = Pick<BillBooks, 'days' | 'misfits'>;

function openDays(
  { bill, leaves, key, run }: Omit<BillBooks, 'days' | 'misfits'>,
  spans: readonly PointSpan[],
  all: readonly GivenValues[],
): OpenedDays {
  const keyValues = (day: string, of: Pick<PointSpan, 'id' | 'direction'>): string =>
    `${day}: ${of.id} (${of.direction})`;
  const unused = new Map(all.map((one) => [keyValues(one.day, one), one]));
  const misfits = unused.size < all.length ? [explain('errors.bills.dayTwice')] : [];
  const days = new Map<number, BookDay>();
  const openDay = (day: number): BookDay => {
    const sums = leaves.read(SHARING_DAYS, { market: key.market, day }, formatDay(day));
    const calendar = createCalendar(run.zone, day, sums.consumption.measured.length);
    return { calendar, sums, points: [] };
  };
  for (const span of spans) {
    const [from, to] = [parseDay(span.from), parseDay(span.to)];
    if (from < run.firstDay || to > run.lastDay || from > to) {
      misfits.push(
        explain('errors.bills.outsideRun', { id: span.id, from: span.from, to: span.to }),
      );
      continue;
    }
    for (let day = from; day <= to; day++) {
      const date = formatDay(day);
      const name = keyValues(date, span);
      const values = unused.get(name);
      unused.delete(name);
      if (values === undefined) {
        misfits.push(explain('errors.bills.noValues', { day: date, point: namePoint(span) }));
        continue;
      }
      const opened = days.get(day) ?? openDay(day);
      days.set(day, opened);
      const read = readPoint(span, values, opened.sums);
      const references = findReferences(bill.withheld, { ...key, day, direction: read.direction });
      const point = { ...read, references };
      const { length } = opened.calendar.clockMinutes;
      if (point.metered.length === length && point.shared.length === length)
        opened.points.push(point);
      else
        misfits.push(
          explain('errors.bills.otherLength', { day: date, point: namePoint(span), length }),
        );
    }
  }
  for (const one of unused.values())
    misfits.push(explain('errors.bills.notOnInvoice', { day: one.day, point: namePoint(one) }));
  const sorted = [...days.values()].sort((a, b) => a.calendar.day - b.calendar.day);
  return { days: sorted, misfits };
}

/** The days that a correction or a reissue carries of a revised run. Throws as `openBooks` does. */
export function openCommitted(
  { bill, leaves }: Pick<BillBooks, 'bill' | 'leaves'>,
  number: number,
): OpenedDays {
  const key = { market: bill.invoice.market, run: number };
  const given = (bill.committed ?? []).filter(({ run }) => Number(run) === number);
  const spans = given.map((one) => ({ from: one.day, to: one.day, ...one }));
  return openDays({ bill, leaves, key, run: readRun(leaves, key) }, spans, given);
}

/** Throws BAD_PROOF where the leaf of the run or of one of the member's days is missing. */
export function openBooks(bill: Bill): BillBooks {
  const { market, points: spans, kind } = bill.invoice;
  const key = { market, run: Number(bill.invoice.run) };
  const leaves = new Leaves().add(bill.proof.leaves);
  const books = { bill, leaves, key, run: readRun(leaves, key) };
  if (kind === 'invoice') return { ...books, ...openDays(books, spans, bill.values) };
  const isBare = bill.values.length === 0 && (kind === 'reissue' || spans.length === 0);
  const isBilled = ({ calendar }: BookDay, { id, direction }: BookPoint): boolean => {
    const day = formatDay(calendar.day);
    return spans.some(
      (one) => one.id === id && one.direction === direction && one.from <= day && day <= one.to,
    );
  };
  const days = (kind === 'reissue' ? openCommitted(books, key.run).days : [])
    .map((day) => ({ ...day, points: day.points.filter((point) => isBilled(day, point)) }))
    .filter(({ points }) => points.length > 0);
  return { ...books, days, misfits: isBare ? [] : [explain('errors.bills.valuesInCorrection')] };
}

/** The versions that give the unit prices of a bill's documents. */
export function listBillTariffs({ bill: { invoice }, leaves, key }: BillBooks): SharingTariff[] {
  if (invoice.kind === 'correction') return [];
  const count = invoice.revisions?.[0]?.after.tariffs;
  return readTariffs(leaves, key, count === undefined ? count : Number(count));
}
