// The date cell of a bank statement as a calendar day, YYYY-MM-DD. A time of day is ignored: the
// day is the one that the bank wrote.
import { inferNotations, listReadings } from './notation.js';
import { normalise } from './vocabulary.js';

export const DATE_ORDERS = ['dmy', 'mdy', 'ymd'] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

const MAX_CHARS = 60;
const TIME = /(?:T|,? +)\d{1,2}:\d{2}.*$/;
const NUMERIC = /^(\d{1,4}) ?([-./年 ]) ?(\d{1,2}) ?[-./月 ] ?(\d{1,4})[.日]?$/;
const COMPACT = /^(\d{4})(\d{2})(\d{2})$/;
const DAY_FIRST = /^(?:\p{L}+ )?(\d{1,2})(?:st|nd|rd|th)? ?(\p{L}+) ?(\d{2}|\d{4})$/u;
const MONTH_FIRST = /^(?:\p{L}+ )?(\p{L}+) (\d{1,2})(?:st|nd|rd|th)? (\d{4})$/u;
const MONTH_LANGUAGES = ['en', 'de', 'de-AT', 'fr', 'nl', 'es', 'it'];

let monthNumbers: ReadonlyMap<string, string> | undefined;

function listMonthNames(): ReadonlyMap<string, string> {
  const numbers = new Map([
    ['sept', '9'],
    ['mrz', '3'],
  ]);
  for (const language of MONTH_LANGUAGES)
    for (const month of ['long', 'short'] as const) {
      const format = new Intl.DateTimeFormat(language, { month, timeZone: 'UTC' });
      for (let index = 0; index < 12; index++)
        numbers.set(normalise(format.format(Date.UTC(2000, index))), String(index + 1));
    }
  return numbers;
}

/** A day begins this much earlier in the first time zone than in UTC. */
export const MAX_ZONE_OFFSET_MS = 14 * 3_600_000;

/** Start of a day, UTC ms. */
export const parseDay = (day: string): number => Date.parse(`${day}T00:00:00Z`);

function formatDay(year: string, month: string, day: string): string | undefined {
  if (!/^(19|20)?\d\d$/.test(year)) return undefined;
  const text = `${year.padStart(4, '20')}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  const ms = parseDay(text);
  // Date.parse turns 31 February into a day in March.
  return Number.isFinite(ms) && new Date(ms).toISOString().startsWith(text) ? text : undefined;
}

function readNamedMonth(date: string): string | undefined {
  const text = normalise(date).replaceAll('/', ' ');
  const monthFirst = MONTH_FIRST.exec(text);
  const [, day, name = '', year = ''] =
    monthFirst === null
      ? (DAY_FIRST.exec(text) ?? [])
      : [text, monthFirst[2], monthFirst[1], monthFirst[3]];
  if (day === undefined) return undefined;
  monthNumbers ??= listMonthNames();
  const month = monthNumbers.get(name);
  return month === undefined ? undefined : formatDay(year, month, day);
}

function readDate(date: string, order: DateOrder): string | undefined {
  const [, a, mark, b = '', c = ''] = NUMERIC.exec(date.replace(COMPACT, '$1-$2-$3')) ?? [];
  if (a === undefined) return readNamedMonth(date);
  if (a.length === 4 || mark === '年' || order === 'ymd') return formatDay(a, b, c);
  return order === 'dmy' ? formatDay(c, b, a) : formatDay(c, a, b);
}

const stripTime = (cell: string): string =>
  cell.slice(0, MAX_CHARS).normalize('NFKC').replace(/^'/, '').replace(TIME, '').trim();
const findSeparator = (date: string): string => NUMERIC.exec(date)?.[2] ?? '';

/** A reader for the dates of one column. It returns every day that a cell can mean. */
export function createDateReader(
  cells: readonly string[],
  option: DateOrder | undefined,
): (cell: string) => readonly string[] {
  const dates = cells.map(stripTime);
  // A spreadsheet may rewrite only some cells, so each separator has an order of its own.
  const orders = new Map<string, readonly DateOrder[]>();
  for (const separator of new Set(dates.map(findSeparator))) {
    const alike = dates.filter((date) => findSeparator(date) === separator);
    const fitting = option === undefined ? inferNotations(alike, DATE_ORDERS, readDate) : [option];
    // With dots the day comes first, unless the column shows otherwise.
    const isDayFirst = separator === '.' && fitting.includes('dmy');
    orders.set(separator, isDayFirst ? ['dmy'] : fitting);
  }
  return (cell) => {
    const date = stripTime(cell);
    return listReadings(date, orders.get(findSeparator(date)) ?? DATE_ORDERS, readDate);
  };
}
