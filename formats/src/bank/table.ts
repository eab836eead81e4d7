// Opens the CSV or XLSX export of a bank account and finds its header by the columns for amount and
// date. What the rows mean is decided in statement.ts.
import { explain } from '../../../messages/src/explanation.js';
import { MAX_BANK_STATEMENT_BYTES } from '../../../core/src/limits.js';
import { readTable } from '../table/read.js';
import type { Row } from '../table/table.js';
import { createFileError } from '../files/fileError.js';
import { readBytes } from '../files/read.js';
import { findCurrencyInName } from './currency.js';
import { AMOUNT_COLUMNS, DATE_COLUMNS, normalise } from './vocabulary.js';

export interface ColumnOptions {
  readonly amountColumn?: string;
  readonly dateColumn?: string;
}

interface Header {
  readonly header: Row;
  /** Of the columns: normalised, and without a currency. */
  readonly names: readonly string[];
  readonly amountIndex: number;
  readonly dateIndex: number;
}

export interface BankTable extends Header {
  readonly file: string;
  /** The rows above the header, in which banks describe the account. */
  readonly preamble: readonly Row[];
  readonly rows: readonly Row[];
}

export function toColumnName(cell: string): string {
  const name = normalise(cell);
  const currency = normalise(findCurrencyInName(cell.slice(0, 100)) ?? '');
  const parts = name.split(' ').filter((part) => part !== currency);
  const bare = parts.join(' ') || name;
  // "Betrag in EUR", but not "Paid in".
  return /^(paid|money) in$/.test(bare) ? bare : bare.replace(/ in$/, '');
}

/** The column that an option names; -1 if there is none. An exact match comes first. */
export function findNamedColumn({ cells }: Row, name: string): number {
  const exact = cells.findIndex((cell) => cell.toLowerCase() === name.trim().toLowerCase());
  return exact >= 0 ? exact : cells.map(toColumnName).indexOf(toColumnName(name));
}

/** The column with the first of the `wanted` names that the table has; -1 if there is none. */
export function findColumn(names: readonly string[], wanted: readonly string[]): number {
  const found = wanted.find((name) => names.includes(name));
  return found === undefined ? -1 : names.indexOf(found);
}

export function readHeader(header: Row, options: ColumnOptions): Header | undefined {
  const names = header.cells.map(toColumnName);
  const find = (option: string | undefined, wanted: readonly string[]): number =>
    option === undefined ? findColumn(names, wanted) : findNamedColumn(header, option);
  const amountIndex = find(options.amountColumn, AMOUNT_COLUMNS);
  const dateIndex = find(options.dateColumn, DATE_COLUMNS);
  return amountIndex < 0 || dateIndex < 0 ? undefined : { header, names, amountIndex, dateIndex };
}

/** Throws FILE_FORMAT. */
export function refuseOtherFormats(file: string, bytes: Uint8Array): void {
  const start = Buffer.from(bytes.subarray(0, 200)).toString('latin1').replaceAll('\0', '');
  if (/^[\s\xEF\xBB\xBF\xFE\xFF]*(<|OFXHEADER|:20:|\{1:)/.test(start))
    throw createFileError({ file }, explain('errors.bankFile.notCsv'));
}

/** A pipe can be read only once, hence `bytes`. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
export function readBankTable(
  file: string,
  options: ColumnOptions,
  bytes = readBytes(file, MAX_BANK_STATEMENT_BYTES),
): BankTable {
  refuseOtherFormats(file, bytes);
  const scoreHeader = (row: Row): number => (readHeader(row, options) === undefined ? 0 : 1);
  const found = readTable(file, bytes, { scoreHeader });
  const header = found && readHeader(found.header, options);
  if (found === undefined || header === undefined)
    throw createFileError({ file }, explain('errors.bankFile.noHeader'));
  const preamble = found.table.head.filter(({ line }) => line < found.header.line);
  const table = { ...header, file, preamble, rows: found.rows };
  refuseSecondHeader(table, options);
  return table;
}

/** Two exports in one file may overlap, and a payment in both would count as two payments. */
function refuseSecondHeader(table: BankTable, options: ColumnOptions): void {
  const second = table.rows.find(
    (row) => !/\d/.test(row.cells[table.dateIndex] ?? '') && readHeader(row, options) !== undefined,
  );
  if (second === undefined) return;
  throw createFileError(
    { file: table.file, line: second.line },
    explain('errors.bankFile.secondHeader'),
  );
}
