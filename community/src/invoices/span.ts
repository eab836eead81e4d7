// The days of the next billing run, in any market. Runs leave no day out.
import { MAX_RUN_DAYS } from '../../../core/src/limits.js';
import { computeDate } from '../../../market/src/sharing/dates.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

export interface SpanWish {
  /** As 2026-04. */
  readonly month?: string | undefined;
  /** The last day, as 2026-04-30. */
  readonly to?: string | undefined;
  /** The first day of the first run; by default the first day with values. */
  readonly from?: string | undefined;
}

export interface PreviewWish extends SpanWish {
  /** Counts the index prices that were fetched, and that an approval would publish. */
  readonly usesFetchedPrices?: boolean | undefined;
}

function refuse(why: Explanation): never {
  throw new ExplainedError('USAGE', why);
}

export function findMonthEnd(day: number): number {
  const { dayOfMonth, daysInMonth } = computeDate(day);
  return day + daysInMonth - dayOfMonth;
}

/** The last day of the month, quarter, half-year or year that contains `day`. */
export function findPeriodEnd(day: number, months: number): number {
  const end = findMonthEnd(day);
  return computeDate(end).month % months === 0 ? end : findPeriodEnd(end + 1, months);
}

/** The day that the treasurer gave for a run's documents, if any. Throws USAGE. */
export function parseIssueDay(
  date: string | undefined,
  { lastDay, today }: Readonly<Record<'lastDay' | 'today', number>>,
): number | undefined {
  const day = date === undefined ? undefined : parseDay(date);
  if (day !== undefined && (day < lastDay || day > today))
    refuse(explain('errors.sharing.badDate'));
  return day;
}

/** `start` is the first day of the month, if one was named. Throws USAGE. */
export function parseSpan({ month, to }: SpanWish): { start?: number; lastDay?: number } {
  if (month !== undefined && to !== undefined) refuse(explain('errors.invoices.monthAndDay'));
  if (month === undefined) return to === undefined ? {} : { lastDay: parseDay(to) };
  if (!/^\d{4}-(0[1-9]|1[0-2])$/.test(month))
    refuse(explain('errors.invoices.badMonth', { month }));
  const start = parseDay(`${month}-01`);
  return { start, lastDay: findMonthEnd(start) };
}

export const parseLastDay = (wish: SpanWish): number =>
  parseSpan(wish).lastDay ?? refuse(explain('errors.invoices.noSpan'));

interface OpenDays extends Pick<SpanWish, 'from'> {
  /** The first day that is not billed. */
  readonly open: number;
  readonly isFirstRun: boolean;
  readonly lastDay: number;
}

/** Returns the run's first day. Throws USAGE. */
export function checkFirstDay({ open, isFirstRun, from, lastDay }: OpenDays): number {
  const firstDay = from === undefined ? open : parseDay(from);
  if (!isFirstRun && firstDay !== open)
    refuse(explain('errors.invoices.daysLeftOut', { day: formatDay(open) }));
  if (firstDay > lastDay)
    refuse(
      explain('errors.invoices.endsTooEarly', {
        first: formatDay(firstDay),
        last: formatDay(lastDay),
      }),
    );
  if (lastDay - firstDay >= MAX_RUN_DAYS)
    refuse(explain('errors.invoices.tooManyDays', { most: MAX_RUN_DAYS }));
  return firstDay;
}

/** Whether the run would take in days before the month that was named. */
export const hasEarlierDays = (wish: SpanWish, firstDay: number): boolean =>
  firstDay < (parseSpan(wish).start ?? firstDay);

/** Throws USAGE. */
export function checkNoneLeftOpen(wish: SpanWish, firstDay: number): void {
  if (hasEarlierDays(wish, firstDay))
    refuse(explain('errors.invoices.earlierOpen', { day: formatDay(firstDay) }));
}
