// Recognises the CSV or XLSX export of a bank account by the titles of its columns.
import { explain } from '../../../messages/src/explanation.js';
import type { Row } from '../table/table.js';
import { createFileError } from '../files/fileError.js';
import { findCurrencyInName } from './currency.js';
import { AMOUNT_COLUMNS, DATE_COLUMNS, normalise } from './vocabulary.js';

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

/** Whether the row has known titles for an amount and a date. */
export function hasKnownTitles({ cells }: Row): boolean {
  const names = cells.map(toColumnName);
  return findColumn(names, AMOUNT_COLUMNS) >= 0 && findColumn(names, DATE_COLUMNS) >= 0;
}

/** Throws FILE_FORMAT. */
export function refuseOtherFormats(file: string, bytes: Uint8Array): void {
  const start = Buffer.from(bytes.subarray(0, 200)).toString('latin1').replaceAll('\0', '');
  if (/^[\s\xEF\xBB\xBF\xFE\xFF]*(<|OFXHEADER|:20:|\{1:)/.test(start))
    throw createFileError({ file }, explain('errors.bankFile.notCsv'));
}
