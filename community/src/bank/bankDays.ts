// The days on which banks settle SEPA payments: those on which the Eurosystem's T2 is open.
import { DAY_MS } from '../../../core/src/time.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';

const FIXED_HOLIDAYS = ['01-01', '05-01', '12-25', '12-26'];

/** Lichtenberg's form of Gauss's rule; in days since 1970-01-01. */
export function computeEaster(year: number): number {
  const century = Math.floor(year / 100);
  const skippedLeapDays = Math.floor((3 * century + 3) / 4);
  const moonShift = 15 + skippedLeapDays - Math.floor((8 * century + 13) / 25);
  const cycle = year % 19;
  const seed = (19 * cycle + moonShift) % 30;
  const fullMoon = 21 + seed - Math.floor((seed + Math.floor(cycle / 11)) / 29);
  const firstSunday = 7 - ((year + Math.floor(year / 4) + 2 - skippedLeapDays) % 7);
  return Date.UTC(year, 2, fullMoon + 7 - ((fullMoon - firstSunday) % 7)) / DAY_MS;
}

function isBankDay(day: number): boolean {
  const date = new Date(day * DAY_MS);
  if (date.getUTCDay() % 6 === 0 || FIXED_HOLIDAYS.includes(formatDay(day).slice(5))) return false;
  const sinceEaster = day - computeEaster(date.getUTCFullYear());
  return sinceEaster !== -2 && sinceEaster !== 1;
}

/** That day, or the first bank day after it. */
export const findBankDay = (day: number): number => (isBankDay(day) ? day : findBankDay(day + 1));
