// Turns a table with a column for each day into one with a row for each day.
import { MAX_INTERVAL_VALUES } from '../../../core/src/limits.js';
import { explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';
import { listRows, type Table } from '../table/open.js';
import { hasClock, isDated } from '../table/stamp.js';
import type { Row } from '../table/table.js';

const MIN_INTERVALS = 23;
const MAX_ROWS = 1500;

const isDay = (cell: string): boolean =>
  /\D/.test(cell) && isDated(cell) && !hasClock(cell.replace(/[ T]0?0:00(:00)?$/, ''));

/** Any other table is returned as it is. Throws TOO_LARGE. */
export function transposeDays(table: Table): Table {
  const at = table.head.findLastIndex(({ cells }) => cells.some(isDated));
  const header = table.head[at];
  if (header === undefined || table.head.length - at <= MIN_INTERVALS) return table;
  const days = header.cells.flatMap((cell, index) => (isDay(cell) ? index : []));
  const below = table.head.slice(at + 1);
  const clocks = below.filter(({ cells }) => /^\d\d?(\D|$)/.test(cells[0] ?? ''));
  // "Period;1 May;31 May" may stand above a table whose dates are split over several columns.
  const isTitles = /^(0?[01]|12)(\D|$)/.test(below[0]?.cells[0] ?? '');
  if (days.length < 2 || days[0] === 0 || clocks.length < MIN_INTERVALS || !isTitles) return table;
  const all = [header, ...listRows({ table, header })];
  if (all.length > MAX_ROWS) return table;
  if (all.length * days.length > MAX_INTERVAL_VALUES) {
    const why = explain('errors.intervals.tooManyValues', { max: MAX_INTERVAL_VALUES });
    throw createFileError({ file: table.file }, why, 'TOO_LARGE');
  }
  const turned = [0, ...days].map(
    (index): Row => ({
      line: header.line + index,
      cells: all.map(({ cells }) => cells[index] ?? ''),
    }),
  );
  const rows = [...table.head.slice(0, at), ...turned];
  return {
    ...table,
    head: rows.slice(0, table.head.length),
    notes: [...table.notes, explain('errors.portal.transposed')],
    visitRows: (visit) => rows.forEach(visit),
  };
}
