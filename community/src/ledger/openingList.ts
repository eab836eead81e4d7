// Imports the open invoices of former books from a CSV or XLSX list, all of them or none.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import {
  AMOUNT_DECIMALS,
  createAmountReader,
  splitAmount,
} from '../../../formats/src/table/amount.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { createDateReader } from '../../../formats/src/table/date.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { isSum } from '../../../formats/src/table/cell.js';
import { readTable, refuseWideRows } from '../../../formats/src/table/read.js';
import type { Row } from '../../../formats/src/table/table.js';
import type { Register } from '../register/database.js';
import { MAX_MEMBER_FILE_BYTES } from '../register/limits.js';
import { explainInLine } from '../importing/omissions.js';
import { listMembers } from '../register/members.js';
import { addOpeningItem, type OpeningItem } from './opening.js';

const MAX_ROWS = 5000;
const MAX_ERRORS = 20;
const MAX_QUOTED_CHARS = 60;
const UNITS_PER_CENT = 10n ** BigInt(AMOUNT_DECIMALS - 2);

/** For each column, its titles without spaces and punctuation, the best first. */
const TITLES = {
  label: [
    /^(old|alte|原)?(invoice|rechnungs?|beleg|账单)(number|no|nummer|nr|号)?$/,
    /^(number|nummer|nr|编号)$/,
  ],
  member: [
    /^(member|mitglieds?|kunden?|customer|成员)(number|no|nummer|nr|编号)$/,
    /^(member|mitglied|kunde|customer|name|成员|姓名)$/,
  ],
  amount: [
    /^(open|outstanding|balance|offen|offener|saldo|未结)(amount|betrag|金额)?(eur)?$/,
    /^(amount|betrag|金额)(eur)?$/,
  ],
  date: [/^(invoice|rechnungs|beleg|账单)?(date|datum|日期)$/],
};
type Column = keyof typeof TITLES;

function findColumn({ cells }: Row, column: Column): number | undefined {
  const titles = cells.map((cell) => cell.toLowerCase().replace(/\P{L}/gu, ''));
  const places = TITLES[column].map((title) => titles.findIndex((one) => title.test(one)));
  return places.find((place) => place >= 0);
}

export const isOpeningHeader = (row: Row): boolean =>
  (Object.keys(TITLES) as Column[]).every((column) => findColumn(row, column) !== undefined);

/** A bank's export may have a number, a name, an amount and a date too, but no members. */
export const namesMembers = (header: Row): boolean =>
  /^(member|mitglied|成员)/i.test(header.cells[findColumn(header, 'member') ?? -1] ?? '');

/** By number, also without the leading zeros that a spreadsheet drops, or else by name. */
function createMemberFinder(register: Register): (text: string) => number[] {
  const simplify = (text: string): string => text.toLowerCase().replace(/^0+(?=.)/, '');
  const ids = new Map<string, number[]>();
  for (const { id, number, name } of listMembers(register))
    for (const key of [`exact ${number}`, `number ${simplify(number)}`, `name ${simplify(name)}`])
      ids.set(key, [...(ids.get(key) ?? []), id]);
  return (text) =>
    ids.get(`exact ${text}`) ??
    ids.get(`number ${simplify(text)}`) ??
    ids.get(`name ${simplify(text)}`) ??
    [];
}

/** The reader throws USAGE. */
function createRowReader(
  register: Register,
  head: Row,
  rows: readonly Row[],
): (row: Row) => OpeningItem {
  const places = new Map(
    (Object.keys(TITLES) as Column[]).map((one) => [one, findColumn(head, one)]),
  );
  const getCell = ({ cells }: Row, column: Column): string =>
    (cells[places.get(column) ?? -1] ?? '').normalize('NFC').trim();
  const numbers = rows.flatMap((row) => splitAmount(getCell(row, 'amount'))?.number ?? []);
  const readAmounts = createAmountReader(numbers, undefined);
  const readDates = createDateReader(
    rows.map((row) => getCell(row, 'date')),
    undefined,
  );
  const findMembers = createMemberFinder(register);
  return (row) => {
    const choose = <Value>(
      values: readonly Value[],
      column: Column,
      why: 'unknownMember' | 'badAmount' | 'badDate',
    ): Value => {
      if (values[0] !== undefined && values.length === 1) return values[0];
      const text = getCell(row, column).slice(0, MAX_QUOTED_CHARS);
      throw new ExplainedError('USAGE', explain(`errors.ledger.${why}`, { text }));
    };
    const amount = splitAmount(getCell(row, 'amount'));
    const readings = amount === undefined ? [] : readAmounts(amount.number);
    const isWhole = readings.every((units) => units % UNITS_PER_CENT === 0n);
    // In a list of debts S or DR marks a debt, although on a bank statement it is money going out.
    const isCredit = /[-\u2010-\u2015\u2212(]|\b(H|CR?)\b/i.test(
      getCell(row, 'amount').replace(/[.,]--?/, ''),
    );
    return {
      label: getCell(row, 'label'),
      member: choose(findMembers(getCell(row, 'member')), 'member', 'unknownMember'),
      cents:
        choose(isWhole ? readings : [], 'amount', 'badAmount') /
        (isCredit ? -UNITS_PER_CENT : UNITS_PER_CENT),
      day: parseDay(choose(readDates(getCell(row, 'date')), 'date', 'badDate')),
    };
  };
}

export interface OpeningImport {
  /** The new items, and their sum. */
  readonly count: number;
  readonly cents: bigint;
  /** Items that were booked before. */
  readonly known: number;
  /** With any of them, nothing is imported. */
  readonly errors: readonly Explanation[];
}

function addRows(register: Register, file: string): OpeningImport {
  const found = readTable(file, readBytes(file, MAX_MEMBER_FILE_BYTES), {
    scoreHeader: (row) => (isOpeningHeader(row) ? 1 : 0),
    units: /^(EUR|€)$/,
    takesFirstSheet: true,
  });
  if (found === undefined)
    throw new ExplainedError('FILE_FORMAT', explain('errors.ledger.noColumns'));
  const { header: head, rows: all } = found;
  if (all.length > MAX_ROWS)
    throw new ExplainedError('TOO_LARGE', explain('errors.ledger.tooManyRows', { most: MAX_ROWS }));
  // A remark may follow the last column, but digits there are the cents of its amount.
  const suspects = all.filter(({ cells }) => /^\d+$/.test(cells[head.cells.length] ?? ''));
  if (found.table.separator === ',') refuseWideRows({ ...found, rows: suspects });
  const rows = all.filter(({ cells }) => !isSum(cells.find(Boolean) ?? ''));
  const readRow = createRowReader(register, head, rows);
  const added: OpeningItem[] = [];
  const errors: Explanation[] = [];
  let known = 0;
  for (const row of rows)
    try {
      const item = readRow(row);
      // A list of all old invoices has the paid ones with nothing open.
      if (item.cents === 0n) continue;
      if (addOpeningItem(register, item)) added.push(item);
      else known++;
    } catch (error) {
      if (!(error instanceof ExplainedError) || !/USAGE|CONFLICT/.test(error.code)) throw error;
      errors.push(explainInLine(row.line, error.explanation));
    }
  return {
    count: added.length,
    cents: sumCents(added),
    known,
    errors: errors.slice(0, MAX_ERRORS),
  };
}

/** Throws FILE_FORMAT, TOO_LARGE. */
export const previewOpeningList = (register: Register, file: string): OpeningImport =>
  register.rehearse(() => addRows(register, file));

/** Throws FILE_FORMAT, TOO_LARGE, and then changes nothing. */
export const importOpeningList = (register: Register, file: string): OpeningImport =>
  register.transact(() => {
    const result = addRows(register, file);
    const [why] = result.errors;
    if (why === undefined) return result;
    throw new ExplainedError('FILE_FORMAT', explain('errors.meterImport.listRefused', { why }));
  });
