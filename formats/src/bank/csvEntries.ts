// Reads the rows of a bank's export by a mapping. Each row becomes a payment, or is named with the
// reason for leaving it out. Cells that a payer can write are only passed on.
import { referencesIn } from '../../../bills/src/payment/reference.js';
import { DAY_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';
import { splitAmount } from '../table/amount.js';
import { isSum, unwrapCell } from '../table/cell.js';
import type { Row } from '../table/table.js';
import { matchesTitle } from '../table/titles.js';
import { findFileCurrency } from './columns.js';
import { createCurrencyTest } from './currency.js';
import { MAX_ZONE_OFFSET_MS, parseDay } from './date.js';
import { createDayReader, createFiguresReader, type Figures, isPendingRow } from './figures.js';
import { findIbans, readIban } from './iban.js';
import {
  AMOUNT_ROLES,
  type BankMapping,
  type BankRows,
  listValues,
  type Role,
  selectCells,
} from './mapping.js';
import { hasPayoutReference } from './payoutReference.js';
import { type AmountFault, createRowAmountReader, hasMoney } from './rowAmounts.js';
import { createTextReader } from './rowText.js';
import { hasSummaryLabel } from './summaryRows.js';
import { checkSums, type Sums } from './sums.js';
import { cleanText, createTransaction, type Transaction } from './transaction.js';
import { NOT_BOOKED, normalise, REVERSAL_STEMS } from './vocabulary.js';

/** Why a row is left out. All but the first four mean that it is not understood. */
export type Omission =
  | ('noPayment' | 'chosen' | 'notBooked' | 'otherCurrency')
  | ('date' | 'dateOrder' | 'status' | 'width' | 'repeated' | 'aboveHeader' | 'cut')
  | AmountFault;

export interface LeftOutRow {
  readonly line: number;
  readonly reason: Omission;
  /** The beginning of the row. */
  readonly text: string;
}

export interface CsvEntries extends Pick<Sums, 'unbalancedLines' | 'balanceCheck' | 'statement'> {
  /** The IBANs that the file names for its own account. */
  readonly ownIbans: readonly string[];
  /** In the order of the file. A fee follows its payment. */
  readonly transactions: readonly (Transaction & Pick<Row, 'line'>)[];
  readonly leftOut: readonly LeftOutRow[];
}

export interface CsvContext {
  /** Of the chain. */
  readonly currency: string;
  /** Tells booked rows from announced ones. */
  readonly nowMs: number;
  /** The community's. */
  readonly ibans: readonly string[];
  /** Of a row that is cut off. */
  readonly cutLine?: number;
}

interface PaymentRow extends Figures {
  readonly day: number;
}

export const MAX_QUOTED_CHARS = 120;
/** A shorter id may be the number of the row in this export. */
const MIN_ID_CHARS = 8;
/** A return is booked like any row, but is never taken for a member's own payment. */
const RETURN_TYPE =
  /\b(rue?ck(last|ue?berw|gabe|buch|belast|ruf)|retour|return|unpaid|terugboek|rejet)/;
const REVERSAL_TYPE = /storn|\b(revers|refund|recall|cancel|chargeback|annul|widerruf|zurue?ck)/;
/** The same four characters begin some IBANs. */
const RETURN_CODE = /\b(A[CGM]|BE|FF|M[DS]|R[CR]|SL)\d\d\b(?! \d{4} )/;

function createRowReader(
  { header, preamble, rows }: BankRows,
  mapping: BankMapping,
  context: CsvContext,
): (row: Row) => PaymentRow | Omission {
  const { columns, booked = [], skipLines = [] } = mapping;
  const readDays = createDayReader(mapping, rows);
  const dated = rows.filter((row) => readDays(row).length > 0 && !skipLines.includes(row.line));
  const readAmounts = createRowAmountReader(mapping, dated);
  const isOwnCurrency = createCurrencyTest(context.currency);
  const amountIndex = AMOUNT_ROLES.map((role) => columns.indexOf(role)).find((at) => at >= 0) ?? 0;
  const fileCurrency = findFileCurrency({ header, preamble, amountIndex });
  // Some banks end every row but the header with a separator.
  const shortest = dated.reduce((min, { cells }) => Math.min(min, cells.length), Infinity);
  const isWide = ({ cells }: Row): boolean =>
    cells.length > Math.max(columns.length + 1, shortest) ||
    cells.slice(columns.length).some(Boolean);
  const seen = new Set<string>();
  return (row) => {
    const select = (...roles: Role[]): string[] => selectCells(columns, row, ...roles);
    const [day, otherDay] = readDays(row);
    const money = select(...AMOUNT_ROLES, 'fee').filter(hasMoney);
    if (skipLines.includes(row.line)) return 'chosen';
    if (row.line === context.cutLine) return 'cut';
    if (row.line < header.line) return day && money.some(splitAmount) ? 'aboveHeader' : 'noPayment';
    if (isWide(row)) return 'width';
    // A dated row with an empty amount may have its money in a column that the mapping lacks.
    const isZero = select(...AMOUNT_ROLES).some(splitAmount);
    if (money.length === 0) return day === undefined || isZero ? 'noPayment' : 'amount';
    if (isPendingRow(mapping, row)) return 'notBooked';
    if (day === undefined) {
      const isFooter = row.line > (dated.at(-1)?.line ?? Infinity);
      const isLabel = /^\D+$/.test(select('date').join()) || row.cells.some(isSum);
      return isFooter && isLabel ? 'noPayment' : 'date';
    }
    if (!select('status').every((cell) => matchesTitle(booked, cell))) return 'status';
    const amounts = readAmounts(row);
    if (amounts === 'amount') return amounts;
    const stated = [fileCurrency, ...select('currency')];
    for (const cell of money) stated.push(splitAmount(cell)?.currency);
    if (stated.some((text) => text && text !== mapping.currency && !isOwnCurrency(text)))
      return 'otherCurrency';
    if (typeof amounts === 'string') return amounts;
    if (amounts.cents === 0n && amounts.feeCents === 0n) return 'amount';
    if (otherDay !== undefined) return 'dateOrder';
    if (parseDay(day) > context.nowMs + MAX_ZONE_OFFSET_MS) return 'notBooked';
    const key = JSON.stringify(row.cells);
    if (seen.has(key)) return 'repeated';
    if (select('id').some(Boolean)) seen.add(key);
    return { ...row, ...amounts, kind: 'amount', day: parseDay(day) / DAY_MS };
  };
}

/** The position of the first word that marks a booking as cancelled or returned; -1: none does. */
function findReversal(cell: string): number {
  const parts = normalise(cell.normalize('NFKC').replace(/[()/]/g, ' ')).split(' ');
  return parts.findIndex((part, at) => {
    const pair = parts.slice(at, at + 2).join(' ');
    if (NOT_BOOKED.has(part) || NOT_BOOKED.has(pair)) return true;
    return REVERSAL_STEMS.some((stem) => pair.startsWith(stem));
  });
}

/**
 * Points cannot be taken back, so a top-up waits for any word that the bank may have written. Some
 * banks put the payer's name and text into the same cell, after a word of their own.
 */
function mayBeCancelled(row: Row, columns: readonly Role[]): boolean {
  const isMarked = (cell: string): boolean =>
    referencesIn(cell).length > 0 ? findReversal(cell) === 0 : findReversal(cell) >= 0;
  return (
    selectCells(columns, row, 'type', 'direction', 'description').some(isMarked) ||
    selectCells(columns, row, 'text').some((cell) => NOT_BOOKED.has(normalise(cell)))
  );
}

function convertRow(
  row: PaymentRow & { readonly text: string },
  columns: readonly Role[],
  own: readonly string[],
): Transaction {
  const { day, cents, text } = row;
  const select = (...roles: Role[]): string[] => selectCells(columns, row, ...roles);
  const findIban = (...roles: Role[]): string =>
    select(...roles).flatMap((cell) => readIban(unwrapCell(cell)) ?? [])[0] ?? '';
  // Some banks call the creditor of a direct debit its sender.
  const isPayer = cents > 0n !== own.includes(findIban(cents > 0n ? 'payerIban' : 'payeeIban'));
  const side = isPayer ? 'payer' : 'payee';
  const says = (words: RegExp, ...roles: Role[]): boolean =>
    select(...roles).some((cell) => words.test(normalise(cell)));
  const isReturn =
    says(RETURN_TYPE, 'type', 'direction') ||
    // The description of a receipt may be the payer's own.
    (cents < 0n && says(RETURN_TYPE, 'description')) ||
    (cents > 0n && (says(REVERSAL_TYPE, 'type', 'direction') || hasPayoutReference(text))) ||
    (cents > 0n && referencesIn(text).length > 0 && mayBeCancelled(row, columns));
  return {
    ...createTransaction('csv', day, cents),
    entryId: cleanText(select('id').find((id) => id.length >= MIN_ID_CHARS) ?? ''),
    name: cleanText(select('name', `${side}Name`).find(Boolean) ?? ''),
    iban: findIban('iban', `${side}Iban`),
    text,
    isReturn,
    returnCode: ((isReturn || cents < 0n) && RETURN_CODE.exec(text)?.[0]) || '',
  };
}

/** Two exports in one file may overlap, and a payment in both would count as two payments. */
function refuseSecondHeader({ file, header, rows }: BankRows, mapping: BankMapping): void {
  const [date] = selectCells(mapping.columns, header, 'date');
  const [amount = ''] = selectCells(mapping.columns, header, ...AMOUNT_ROLES);
  for (const row of date ? rows : []) {
    const isHeader = selectCells(mapping.columns, row, 'date')[0] === date;
    if (isHeader && row.cells.includes(amount) && !mapping.skipLines?.includes(row.line))
      throw createFileError({ file, line: row.line }, explain('errors.bankFile.secondHeader'));
  }
}

/** Rows that are left out for these reasons are no part of the account's balance. */
const OUTSIDE_BALANCE: readonly Omission[] = ['otherCurrency', 'width', 'repeated', 'cut'];

/** Reads each row, and then leaves out those that the others explain. Throws FILE_FORMAT. */
function sortRows(table: BankRows, mapping: BankMapping, context: CsvContext) {
  const readRow = createRowReader(table, mapping, context);
  const read = new Map([...table.preamble, ...table.rows].map((row) => [row, readRow(row)]));
  const readDays = createDayReader(mapping, table.rows);
  const dated = table.rows.filter((row) => readDays(row).length > 0);
  const readFigures = createFiguresReader(mapping, dated, readDays);
  const figures = table.rows.flatMap((row) => {
    const one = read.get(row) ?? 'noPayment';
    if (typeof one !== 'string') return one;
    // A closing balance may have a day in the future.
    const isOutside =
      one === 'notBooked' ? !hasSummaryLabel(mapping, row) : OUTSIDE_BALANCE.includes(one);
    return (!isOutside && readFigures(row)) || [];
  });
  const all = [...read.values()].filter((one) => typeof one !== 'string');
  const today = Math.floor((context.nowMs + MAX_ZONE_OFFSET_MS) / DAY_MS);
  const sums = checkSums({ file: table.file, mapping, figures, payments: new Set(all), today });
  const payments: PaymentRow[] = [];
  const leftOut: LeftOutRow[] = [];
  for (const [row, one] of read) {
    const found = one === 'chosen' ? one : (sums.omissions.get(row.line) ?? one);
    // No balance or total quotes a top-up reference.
    const isTopup =
      found === 'noPayment' &&
      selectCells(mapping.columns, row, ...AMOUNT_ROLES).some(hasMoney) &&
      referencesIn(row.cells.join(' / ')).length > 0;
    const reason = isTopup ? (readDays(row).length === 0 ? 'date' : 'amount') : found;
    if (typeof reason !== 'string') payments.push(reason);
    else if (row.line > table.header.line || reason !== 'noPayment') {
      const text = cleanText(row.cells.filter(Boolean).join(' / ')).slice(0, MAX_QUOTED_CHARS);
      leftOut.push({ line: row.line, reason, text });
    }
  }
  return { payments, leftOut, sums };
}

/** The mapping is complete. Throws FILE_FORMAT. */
export function readCsvEntries(
  table: BankRows,
  mapping: BankMapping,
  context: CsvContext,
): CsvEntries {
  if (table.rivals)
    throw createFileError(table, explain('errors.table.severalSheets', table.rivals));
  refuseSecondHeader(table, mapping);
  const { columns } = mapping;
  const { payments, leftOut, sums } = sortRows(table, mapping, context);
  const above = table.preamble.flatMap(({ cells }) => cells);
  const named = [...above, ...listValues(columns, payments, 'account')];
  const ownIbans = [...new Set(named.flatMap((cell) => findIbans(cleanText(cell))))];
  const text = cleanText(selectCells(columns, table.header, 'fee').join(' '));
  const hasIds = listValues(columns, payments, 'id').length === payments.length;
  const roles = columns.map((role) => (role === 'id' && !hasIds ? 'text' : role));
  const readText = createTextReader(table.header, roles);
  const transactions = payments
    .flatMap((row) => [
      { ...convertRow({ text: readText(row), ...row }, roles, context.ibans), line: row.line },
      { ...createTransaction('csv', row.day, row.feeCents), text, line: row.line },
    ])
    .filter(({ cents }) => cents !== 0n);
  const { unbalancedLines, statement } = sums;
  const isDoubtful = sums.balanceCheck === 'confirmed' && table.isAmbiguous;
  const balanceCheck = isDoubtful ? 'unconfirmed' : sums.balanceCheck;
  return { ownIbans, transactions, leftOut, unbalancedLines, balanceCheck, statement };
}
