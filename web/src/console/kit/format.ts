// Cents, shared energy and calendar days as the reader's language writes them.
import { DAY_MS } from '../../../../core/src/time.js';
import { language, languageWords } from '../../show/language.js';
import { amountText, energy, unit } from '../../show/numbers.js';

export const formatCents = (cents: bigint): string => amountText(String(Number(cents) / 100));

export const formatMicroKwh = (microKwh: bigint): string => energy(Number(microKwh) / 1000);

const DATE = { dateStyle: 'medium', timeZone: 'UTC' } as const;
const MONTH = { month: 'long', year: 'numeric', timeZone: 'UTC' } as const;

const formats = new Map<string, Intl.DateTimeFormat>();

function findFormat(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const locale = languageWords().dateLocale;
  const key = locale + JSON.stringify(options);
  const made = formats.get(key) ?? new Intl.DateTimeFormat(locale, options);
  formats.set(key, made);
  return made;
}

/** `day` is written as 2026-04-30. */
export const formatDate = (day: string): string => findFormat(DATE).format(Date.parse(day));

/** `month` is written as 2026-04, or is one of its days. */
export const formatMonth = (month: string): string => findFormat(MONTH).format(Date.parse(month));

/** Whole months read "January – March 2026". `to` is the last day. */
export function formatSpan({ from, to }: Readonly<Record<'from' | 'to', string>>): string {
  const isWhole = from.endsWith('-01') && new Date(Date.parse(to) + DAY_MS).getUTCDate() === 1;
  return findFormat(isWhole ? MONTH : DATE).formatRange(Date.parse(from), Date.parse(to));
}

/** By default in the community's time zone. */
export const formatTime = (ms: number, timeZone: string = unit.value.timeZone): string =>
  findFormat({ dateStyle: 'medium', timeStyle: 'short', timeZone }).format(ms);

const AGE_UNITS = [
  ['day', DAY_MS],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/** As "3 hours ago". */
export function formatAge(ageMs: number): string {
  const [name, unitMs] = AGE_UNITS.find(([, ms]) => ageMs >= ms) ?? ['second', Infinity];
  const formatter = new Intl.RelativeTimeFormat(language.value, { numeric: 'auto' });
  return formatter.format(-Math.floor(ageMs / unitMs), name);
}
