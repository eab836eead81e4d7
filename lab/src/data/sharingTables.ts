// The CSV tables `point,share`, `point,rank` and `point,factor` of `busbar data share`.
import { PPM } from '../../../core/src/amount.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_TARIFF_FILE_BYTES } from '../../../core/src/limits.js';
import { decodeText } from '../../../formats/src/files/text.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { readCsvRows } from '../../../formats/src/table/csvRows.js';

interface Table<T> {
  readonly column: 'share' | 'rank' | 'factor';
  /** The points that it may name, and the warning about one that it leaves out. */
  readonly subject: string;
  readonly otherwise?: string;
  parse(text: string, field: string): T;
}

export const SHARES: Table<bigint> = {
  column: 'share',
  subject: 'consumption point',
  otherwise: 'it gets nothing',
  parse(text, field) {
    const number = text.replace(',', '.').replace(/\s*%$/, '');
    return parseDecimal(number, { field, decimals: text.endsWith('%') ? 4 : 6 });
  },
};

export const RANKS: Table<number> = {
  column: 'rank',
  subject: 'consumption point',
  otherwise: 'it is served last',
  parse: (text, field) => Number(parseDecimal(text, { field, decimals: 0 })),
};

export const FACTORS: Table<bigint> = {
  column: 'factor',
  subject: 'point',
  parse(text, field) {
    const ppm = SHARES.parse(text, field);
    if (ppm <= PPM) return ppm;
    throw new ProtocolError('FILE_FORMAT', `${field}: expected at most 1, or 100%`);
  },
};

interface Context {
  readonly ids: readonly string[];
  readonly note: (text: string) => void;
}

/** By the id of the point. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT, AMOUNT_GRAMMAR. */
export function readPointTable<T>(file: string, table: Table<T>, context: Context): Map<string, T> {
  const refuse = (where: string, why: string): never => {
    throw new ProtocolError('FILE_FORMAT', `${where}: ${why}`, { file });
  };
  const { text } = decodeText(readBytes(file, MAX_TARIFF_FILE_BYTES), file);
  const [head, ...rows] = readCsvRows(file, text);
  const names = head?.cells.map((name) => name.toLowerCase()) ?? [];
  const [pointAt, valueAt] = [names.indexOf('point'), names.indexOf(table.column)];
  if (pointAt < 0 || valueAt < 0) refuse(file, `expected the first row point,${table.column}`);
  const known = new Set(context.ids);
  const values = new Map<string, T>();
  for (const { line, cells } of rows) {
    const [written = '', where] = [cells[pointAt], `${file}:${line}`];
    // Our own CSV files put an apostrophe before what a spreadsheet would take for a formula.
    const id = known.has(written) ? written : written.replace(/^'/, '');
    if (!known.has(id)) refuse(where, `the data have no ${table.subject} "${written}"`);
    if (values.has(id)) refuse(where, `"${id}" is listed twice`);
    values.set(id, table.parse(cells[valueAt] ?? '', `${where}: ${table.column}`));
  }
  if (table.otherwise === undefined) return values;
  for (const id of known)
    if (!values.has(id)) context.note(`${file}: ${id} has no ${table.column}; ${table.otherwise}`);
  return values;
}
