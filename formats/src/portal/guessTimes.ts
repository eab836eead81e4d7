// Guesses from the cells where a table's data begin, and which columns say when.
import type { Table } from '../table/open.js';
import { isNothing, isNumber, isStateless, mayBeValue } from '../table/quantity.js';
import { hasClock, isClock, isDated, isHour } from '../table/stamp.js';
import type { Row } from '../table/table.js';
import { suggestsEnd, suggestsIdentifier, suggestsPoint, suggestUnit } from './hints.js';
import type { ColumnRole } from './mapping.js';
import { createBlankHeader, listBelow, type Match } from './match.js';
import { FOREIGN_UNIT, readName, type Unit, unitOf } from './names.js';
import { unwrapText } from './points.js';
import { MINUTES_BY_COLUMNS, splitSpan } from './rowTimes.js';
import { MIDNIGHT, respellClock, respellStamp } from './timeSpellings.js';

export type Headed = Pick<Match, 'table' | 'header'>;

/** A column with its first filled cells, and its role once that is guessed. */
export interface Sample {
  readonly index: number;
  readonly title: string;
  readonly cells: readonly string[];
  role?: ColumnRole;
  /** In, above or below its title. */
  unit?: Unit | undefined;
}

const MIN_DAY_COLUMNS = 24;
const CLOCK_SPAN = /^\d{1,2}:\d\d(:\d\d)?( ?[ap]m)? ?[-\u2013~] ?\d{1,2}:\d\d/i;

/** Ten digits are seconds since 1970 only from 2001 to 2033; others are customer numbers. */
const isStamp = (cell: string): boolean =>
  !/^([02-9]\d{9}|[02-9]\d{12}|(?!19|20)\d{8})$/.test(cell) &&
  [cell, respellStamp(cell)].some((text) => isDated(text) || splitSpan(text) !== undefined);

const isTimeOfDay = (cell: string): boolean =>
  isClock(respellClock(cell)) || CLOCK_SPAN.test(respellClock(cell));

/** Whether three cells from `index` on are a year, a month and a day, in either order. */
function isSplitDate(cells: readonly string[], index: number): boolean {
  const text = cells.slice(index, index + 3).join('-');
  return /^(20\d\d-\d\d?-\d\d?|\d\d?-\d\d?-20\d\d)$/.test(text) && isDated(text);
}

const hasDateAt = ({ cells }: Row, index: number): boolean =>
  isStamp(unwrapText(cells[index] ?? '')) || isSplitDate(cells, index);

const hasDate = (row: Row): boolean => row.cells.some((_, index) => hasDateAt(row, index));

/** A logger lists volts or reactive energy beside the energies. */
export const isUnitRow = ({ cells }: Row): boolean =>
  cells.every(
    (cell) =>
      isNothing(cell) ||
      /^[[(].*[)\]]$/.test(cell) ||
      unitOf(cell) ||
      (FOREIGN_UNIT.test(cell) && cells.some(unitOf)),
  );

/** Such as a row of maxima or sums. Whole numbers alone may be the titles of meters or hours. */
export const isSummaryRow = ({ cells }: Row): boolean =>
  cells.slice(1).every((cell) => isNothing(cell) || isNumber(cell)) &&
  cells.some((cell) => /^-?\d+[.,]\d+$/.test(cell)) &&
  !/^(stamp|date|time|start|end)$/.test(readName(cells[0] ?? '').role ?? '');

/** The header is the last row of titles above three rows with a date in the same column. */
function guessHeader(table: Table): { header: Row; rating: number } {
  const { head } = table;
  const first = head.findIndex((row, i) => {
    const run = head.slice(i, i + 3);
    const isEven = run.every(({ cells }) => Math.abs(cells.length - row.cells.length) < 5);
    return (
      isEven &&
      row.cells.length > 1 &&
      row.cells.some(mayBeValue) &&
      row.cells.some((_, index) => run.every((one) => hasDateAt(one, index)))
    );
  });
  const blank = createBlankHeader(table);
  if (first < 0) {
    const widest = head.find(({ cells }) => cells.length === blank.cells.length);
    return { header: widest ?? blank, rating: blank.cells.length - 1e6 };
  }
  const width = (head[first]?.cells.findLastIndex(Boolean) ?? 0) + 1;
  const above = head.slice(0, first).filter(({ cells }) => cells.length > 1);
  const header = above.findLast((row) => !isUnitRow(row) && !isSummaryRow(row)) ?? above.at(-1);
  // A decimal comma splits the rows of data, but not the header.
  if (header !== undefined && header.cells.length >= width - 1)
    return { header, rating: 1000 + Math.min(width, header.cells.length) + head.length / 1000 };
  return { header: blank, rating: Number(table.separator !== ',') + head.length / 1000 };
}

/** `line` is that of the header, if the operator has chosen it; 0 for none. */
export function chooseHeader(tables: readonly Table[], line?: number): Headed {
  const rated = tables.map((table) => ({ table, ...guessHeader(table) }));
  const { table, header } = rated.reduce((a, b) => (b.rating > a.rating ? b : a));
  if (line === undefined) return { table, header };
  return { table, header: table.head.find((row) => row.line === line) ?? createBlankHeader(table) };
}

export function listSamples(headed: Headed): Sample[] {
  const titles = headed.header.cells;
  const rows = listBelow(headed).filter(hasDate);
  const widths = rows.slice(0, 3).map(({ cells }) => cells.findLastIndex(Boolean) + 1);
  return Array.from({ length: Math.max(1, titles.length, ...widths) }, (_, index) => ({
    index,
    title: titles[index] ?? '',
    cells: rows.map((row) => unwrapText(row.cells[index] ?? '')).filter((cell) => !isNothing(cell)),
  }));
}

export const isFilledWith = ({ cells }: Sample, fits: (cell: string) => boolean): boolean =>
  cells.length > 0 && cells.every(fits);

export const countDistinct = ({ cells }: Sample): number => new Set(cells).size;

export const hasNumbers = ({ cells }: Sample): boolean =>
  2 * cells.filter(isNumber).length > cells.filter((cell) => !isStateless(cell)).length;

/** The columns of a day's intervals, whose titles differ only in a time of day or a number. */
export function findDayColumns(samples: readonly Sample[]): Sample[] {
  const groups = new Map<string, Sample[]>();
  for (const sample of samples) {
    if (sample.role !== undefined || (sample.cells.length > 0 && !hasNumbers(sample))) continue;
    if (sample.title === '' && sample.cells.length === 0) continue;
    const shape = sample.title.replace(/\d+(:\d\d)*( ?[ap]m)?/gi, '#');
    if (groups.get(shape)?.push(sample) === undefined) groups.set(shape, [sample]);
  }
  const isDay = (group: readonly Sample[]): boolean =>
    MINUTES_BY_COLUMNS.has(group.length) ||
    (group.length >= MIN_DAY_COLUMNS && group.every(({ title }) => /\d:\d\d/.test(title)));
  return [...groups.values()].find(isDay) ?? [];
}

/** Hours and minutes, or the numbers of the intervals, beside a date. */
function guessCounters(samples: readonly Sample[]): void {
  const counter = samples.find((sample) => {
    if (/plz|zip|postcode/i.test(sample.title)) return false;
    const numbers = [...new Set(sample.cells.map(Number))].sort((a, b) => a - b);
    const isCounted = numbers.every((number, i) => number === (numbers[0] ?? 0) + i);
    const isCompact = isFilledWith(sample, (cell) => /^[0-2]\d[0-5][05]$/.test(cell));
    const isSmall = isFilledWith(sample, (cell) => /^(\d\d?|100)$/.test(cell));
    const isAfterDate = samples.slice(0, sample.index).some(({ role }) => role === 'date');
    return (
      !sample.role && isAfterDate && numbers.length > 1 && (isCompact || (isSmall && isCounted))
    );
  });
  if (counter === undefined) return;
  const next = samples[counter.index + 1];
  const hasMinutes = next !== undefined && /^(min|分)/i.test(next.title);
  const isFromZero = counter.cells.every(isHour) && counter.cells.some((cell) => !Number(cell));
  counter.role = hasMinutes || isFromZero || counter.cells[0]?.length === 4 ? 'time' : 'period';
  if (hasMinutes) next.role = 'time';
}

/** Gives roles to the columns of dates and times. Returns the intervals of a row for each day. */
export function guessTimes(samples: readonly Sample[]): Sample[] {
  // A large number looks like seconds since 1970, unless its title says what it is.
  const isExplained = ({ title }: Sample): boolean =>
    suggestsPoint(title) || suggestsIdentifier(title) || suggestUnit(title) !== undefined;
  const timed = samples.filter(
    (sample) =>
      !(isExplained(sample) && hasNumbers(sample)) &&
      isFilledWith(sample, (cell) => isStamp(cell) || isTimeOfDay(cell)),
  );
  for (const sample of timed) sample.role = 'ignored';
  const isDay = (cell: string): boolean =>
    isStamp(cell) && (!hasClock(respellStamp(cell)) || (MIDNIGHT.test(cell) && !splitSpan(cell)));
  const days = timed.filter((sample) => isFilledWith(sample, isDay));
  const clocks = timed.filter((sample) => !days.includes(sample) && countDistinct(sample) > 1);
  const start = clocks.find(({ title }) => !suggestsEnd(title));
  const end = clocks.find(
    ({ title, cells }) => suggestsEnd(title) || cells[0] === [...new Set(start?.cells)][1],
  );
  if (start !== undefined) start.role = 'time';
  if (end !== undefined) end.role = 'end';
  if (isStamp((start ?? end)?.cells[0] ?? '')) return [];
  const firstRow = samples.map(({ cells }) => cells[0] ?? '');
  const split = firstRow.findIndex((_, index) => isSplitDate(firstRow, index));
  const dates = days.length > 0 || split < 0 ? days.slice(0, 1) : samples.slice(split, split + 3);
  for (const date of dates) date.role = 'date';
  if (clocks.length > 0) return [];
  const intervals = findDayColumns(samples);
  // Beside a column of hours, 24 numbered columns are households.
  const hasHours = samples.some(({ title, role }) => !role && readName(title).role === 'time');
  if (intervals.length > 0 && !hasHours) return intervals;
  guessCounters(samples);
  return [];
}
