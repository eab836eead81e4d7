// A CSV file or a sheet, as the readers of tables with a fixed layout see it.
import { isUtf8 } from 'node:buffer';
import { eachRow, firstRows, isEmpty, type Row, SEPARATORS } from '../table/table.js';
import { decodeText } from '../files/text.js';
import type { Sheet } from '../table/xlsx.js';

export interface Table {
  /** The first rows that are not empty, by which a format is recognised. */
  readonly head: readonly Row[];
  /** Whether this is text whose last line has no line break, and so may be cut off. */
  readonly isUnterminated: boolean;
  /** Visits every row that is not empty, those of `head` too. */
  visitRows(visit: (row: Row) => void): void;
}

const HEAD_ROWS = 24;
const PIECE_BYTES = 1 << 20;
const LINE_FEED = 0x0a;
const QUOTE = 0x22;

/**
 * A long file in pieces of whole lines, so that its text is never in memory at once. A file with
 * quotes, which may enclose a line break, or in another encoding than UTF-8 stays in one piece.
 */
export function splitText(bytes: Uint8Array): Uint8Array[] {
  if (bytes.includes(QUOTE) || bytes.includes(0) || !isUtf8(bytes)) return [bytes];
  const pieces: Uint8Array[] = [];
  let at = 0;
  do {
    const end = bytes.indexOf(LINE_FEED, at + PIECE_BYTES) + 1 || bytes.length;
    pieces.push(bytes.subarray(at, end));
    at = end;
  } while (at < bytes.length);
  return pieces;
}

/**
 * One table for each separator; a format finds its header in one of them only. `first` is the text
 * of the first piece, and `rest` holds the other pieces.
 */
export function listCsvTables(file: string, first: string, rest: readonly Uint8Array[]): Table[] {
  const start = first.slice(0, PIECE_BYTES);
  const last = rest.at(-1);
  return SEPARATORS.filter((separator) => start.includes(separator)).map((separator) => ({
    head: firstRows({ file, text: start, separator }, HEAD_ROWS).filter((row) => !isEmpty(row)),
    isUnterminated: last === undefined ? !first.endsWith('\n') : last.at(-1) !== LINE_FEED,
    visitRows(visit) {
      let line = 1;
      for (const piece of [first, ...rest]) {
        const text = typeof piece === 'string' ? piece : decodeText(piece, file).text;
        // The empty row after a piece's last line break is the first line of the next piece.
        const linesBefore = line - 1;
        eachRow({ file, text, separator }, (row) => {
          line = linesBefore + row.line;
          if (!isEmpty(row)) visit({ line, cells: row.cells });
        });
      }
    },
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
