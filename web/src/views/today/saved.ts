// How much better off a home is than with the grid alone: of today and of the month, from the same
// answer where they tell of the same periods, so that the month is never behind its own day.
import type { MyPeriod } from '../../../../client/src/my/my.js';

/** Base units, also below 0; undefined: nothing is settled. */
export function savedIn(periods: readonly MyPeriod[]): bigint | undefined {
  const settled = periods.filter(({ money }) => money !== null);
  if (settled.length === 0) return undefined;
  return settled.reduce(
    (sum, { money, gridOnly }) => sum + BigInt(money ?? 0) - BigInt(gridOnly ?? 0),
    0n,
  );
}

interface MonthOf {
  /** Of this month, by day; today may be among them, older than `today`. */
  readonly days: readonly MyPeriod[];
  /** Single periods of today. */
  readonly today: readonly MyPeriod[];
  /** When today began, chain ms. */
  readonly todayMs: number;
}

export const listMonth = ({ days, today, todayMs }: MonthOf): readonly MyPeriod[] => [
  ...days.filter(({ start }) => Number(start) < todayMs),
  ...today,
];

export const savedInMonth = (month: MonthOf): bigint | undefined => savedIn(listMonth(month));
