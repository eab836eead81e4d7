// A CSV file or a sheet, as the readers of tables with a fixed layout see it.
import { eachRow, firstRows, isEmpty, type Row, SEPARATORS } from '../data/table.js';
import type { Sheet } from './xlsx.js';

export interface Table {
  /** The first rows that are not empty, by which a format is recognised. */
  readonly head: readonly Row[];
  /** Whether this is text whose last line has no line break, and so may be cut off. */
  readonly isUnterminated: boolean;
  /** Visits every row that is not empty, those of `head` too. */
  visitRows(visit: (row: Row) => void): void;
}

const HEAD_ROWS = 24;
const HEAD_CHARS = 1 << 20;

/** One table for each separator; a format finds its header in one of them only. */
export function listCsvTables(file: string, text: string): Table[] {
  const start = text.slice(0, HEAD_CHARS);
  return SEPARATORS.filter((separator) => start.includes(separator)).map((separator) => ({
    head: firstRows({ file, text: start, separator }, HEAD_ROWS).filter((row) => !isEmpty(row)),
    isUnterminated: !text.endsWith('\n'),
    visitRows: (visit) =>
      eachRow({ file, text, separator }, (row) => {
        if (!isEmpty(row)) visit(row);
      }),
  }));
}

export function createSheetTable(sheet: Sheet): Table {
  const head: Row[] = [];
  for (const row of sheet.readRows()) if (head.push(row) === HEAD_ROWS) break;
  return {
    head,
    isUnterminated: false,
    visitRows(visit) {
      for (const row of sheet.readRows()) if (!isEmpty(row)) visit(row);
    },
  };
}
