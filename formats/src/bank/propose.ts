// Proposes a mapping for an export that has no profile, from its titles and the form of its cells.
import { splitAmount } from '../table/amount.js';
import { DATE_ORDERS, splitDate } from '../table/date.js';
import type { Row } from '../table/table.js';
import { classifyColumns } from './columns.js';
import { createDayReader } from './csvEntries.js';
import { findCurrencyInName } from './currency.js';
import { readIban } from './iban.js';
import {
  type BankMapping,
  type BankRows,
  listValues,
  MAX_COLUMNS,
  MAX_VALUES,
  type Role,
} from './mapping.js';
import { createRowAmountReader, findUnbalanced, hasMoney } from './rowAmounts.js';
import { findColumn, toColumnName } from './table.js';
import * as known from './vocabulary.js';

/** Titles of columns that a payer can write. */
const FREE = [
  /zweck|purpose|referen|memo|messag|mitteil|descri|omschrijv|mededel|libell|communic|narrat/,
  /detail|note|notiz|comment|betreff|concept|causale|text$|摘要|附言|备注|用途/,
  /name|naam|payee|payer|empfanger|auftraggeber|benefic|户名/,
];
const DESCRIPTION = /text$|info$/;
const BALANCE = /balance|saldo|solde|kontostand|余额|残高/;
const FEE = /^(fees?|gebuhr(en)?|frais|手续费)$/;
const DEBIT = /debit|debet|withdraw|\bout\b|addebit|uscit|cargo|支出|借方|出金/;
const CREDIT = /credit|kredit|deposit|entrat|abono|收入|存入|贷方|入金/;
const AMOUNT = /amount|betrag|bedrag|montant|import|bel[oø][pb]|kwota|castka|summa|valor|金额/;
const PENDING = /vorgemerkt|\bpending\b|(nicht |un)gebucht|not (booked|completed|executed)/i;
const MAX_GUESSED_COLUMNS = 4;

export function isDateCell(cell: string): boolean {
  const date = splitDate(cell);
  return date !== undefined && (!date.isOrdered || /^((19|20)?\d\d)$/.test(date.fields[0]));
}

export function isAmountCell(cell: string): boolean {
  const amount = isDateCell(cell) ? undefined : splitAmount(cell);
  const { currency = '' } = amount ?? {};
  return amount !== undefined && (currency.length <= 3 || !!findCurrencyInName(currency));
}

export const isDataRow = ({ cells }: Row): boolean =>
  cells.some(isDateCell) && cells.some(isAmountCell);

/** The last word is the noun: "SEPA-Gutschrift" is incoming, "Credit transfer" may be either. */
function guessDirection(cell: string): 'in' | 'out' | undefined {
  const word = known.normalise(cell.replace(/[()]/g, ' '));
  const parts = word.split(' ');
  if (cell === '-' || parts.every((part) => known.OUTGOING.has(part))) return 'out';
  if (parts.some((part) => known.OUTGOING.has(part))) return undefined;
  const isIncoming = [word, parts.at(-1) ?? ''].some((one) => known.INCOMING.has(one));
  return cell === '+' || isIncoming ? 'in' : undefined;
}

const isBooked = (cell: string): boolean =>
  known.BOOKED.has(known.normalise(cell.normalize('NFKC').replace(/\((?=\p{L})/gu, ' ')));
const isPending = (cell: string): boolean =>
  PENDING.test(cell) || known.NOT_BOOKED.has(known.normalise(cell));

interface Column {
  readonly index: number;
  readonly name: string;
  /** Those that are not empty. */
  readonly cells: readonly string[];
}

const holdsMostly = ({ cells }: Column, test: (cell: string) => boolean): boolean =>
  2 * cells.filter(test).length > cells.filter((cell) => /[\p{L}\p{N}]/u.test(cell)).length;

/** The rows that cannot be read with these roles, or whose balance does not follow. */
function countFaults(columns: Role[], rows: readonly Row[]): number {
  const amounts = rows
    .map(createRowAmountReader({ columns }, rows))
    .filter((one) => typeof one !== 'string');
  const unbalanced = findUnbalanced(amounts.map((one, line) => ({ ...one, line })));
  return rows.length - amounts.length + unbalanced.length;
}

/** Whether the column is the balance before or after most of the amounts in another. */
function isBalanceOf(balance: number, amount: number, rows: readonly Row[]): boolean {
  return [0, 1, -1].some((shift) => {
    const pairs = rows.flatMap(({ line, cells }, at) => {
      const cell = rows[at + shift]?.cells[balance];
      return cell ? { line, cells: [cells[amount] ?? '', cell] } : [];
    });
    return 2 * countFaults(['amount', 'balance'], pairs) < pairs.length - 1;
  });
}

/** Without titles. Of two columns that take turns, only a balance can show which is money in. */
function guessAmounts(numeric: readonly Column[], rows: readonly Row[]): [number, Role][] {
  const withCents = numeric
    .filter(({ cells }) => cells.some((cell) => hasMoney(cell) && /[.,]\d\d?\D*$/.test(cell)))
    .map(({ index }) => index)
    .slice(0, MAX_GUESSED_COLUMNS);
  const first =
    withCents.find(
      (one) => !withCents.some((other) => other !== one && isBalanceOf(one, other, rows)),
    ) ?? -1;
  const second = numeric.find(
    ({ index, cells }) =>
      Math.abs(index - first) === 1 &&
      cells.some(hasMoney) &&
      !rows.some((row) => [first, index].every((at) => hasMoney(row.cells[at] ?? ''))),
  )?.index;
  if (first < 0 || second === undefined) return [[first, 'amount']];
  const places = [first, second, withCents.find((one) => one !== first && one !== second) ?? -1];
  const cut = rows.map(({ line, cells }) => ({ line, cells: places.map((at) => cells[at] ?? '') }));
  const orders: Role[][] = [
    ['debit', 'credit', 'balance'],
    ['credit', 'debit', 'balance'],
  ];
  const [roles = [], rival] = orders.filter((tried) => countFaults(tried, cut) === 0);
  return rival ? [] : roles.map((role, at) => [places[at] ?? -1, role]);
}

/**
 * Some banks end with dated balances in the amount column. A payer can imitate their label, but
 * cannot remove the value date that every payment above them has.
 */
export function proposeSkippedLines(all: readonly Row[]): number[] | undefined {
  const rows = all.filter(isDataRow);
  const isLabel = (cell: string): boolean => BALANCE.test(known.normalise(cell));
  const end = rows.findLastIndex(({ cells }) => cells.filter(isDateCell).length > 1) + 1;
  const [body, footer] = [rows.slice(0, end), rows.slice(end)];
  const isBalance = ({ cells }: Row): boolean =>
    cells.some(isLabel) &&
    cells.some((cell, at) => cell === '' && body.every((row) => isDateCell(row.cells[at] ?? '')));
  const fits = end > 0 && [1, 2].includes(footer.length) && footer.every(isBalance);
  return fits ? footer.map(({ line }) => line) : undefined;
}

function proposeAmounts(all: readonly Column[], rows: readonly Row[]): [number, Role][] {
  const names = all.map(({ name }) => name);
  const numeric = all.filter(
    (one) => !BALANCE.test(one.name) && (one.cells.length === 0 || holdsMostly(one, isAmountCell)),
  );
  const find = (title: RegExp): number => numeric.find(({ name }) => title.test(name))?.index ?? -1;
  const titled = findColumn(names, known.AMOUNT_COLUMNS);
  const isCredit = known.CREDIT_COLUMNS.includes(names[titled] ?? '');
  const out = numeric.find(({ name }) => known.DEBIT_COLUMNS.has(name))?.index ?? -1;
  const into = numeric.find(({ name }) => known.CREDIT_COLUMNS.includes(name))?.index ?? -1;
  if (isCredit)
    return [
      [titled, 'credit'],
      [out < 0 ? find(DEBIT) : out, 'debit'],
    ];
  if (titled >= 0)
    return [
      [titled, 'amount'],
      [out, 'debit'],
      [into, 'credit'],
    ];
  const [debit, credit] = [find(DEBIT), find(CREDIT)];
  if (debit >= 0 && credit >= 0 && debit !== credit)
    return [
      [debit, 'debit'],
      [credit, 'credit'],
    ];
  return find(AMOUNT) >= 0 ? [[find(AMOUNT), 'amount']] : guessAmounts(numeric, rows);
}

function proposeDetail({ name, cells }: Column): Role {
  if (known.ID_COLUMNS.has(name)) return 'id';
  if (known.OWN_IBAN_COLUMNS.has(name)) return 'account';
  if (BALANCE.test(name) && cells.some(isAmountCell)) return 'balance';
  if (known.STATUS_COLUMNS.has(name) && cells.length > 0) return 'status';
  if (!known.TYPE_COLUMNS.has(name) && !known.REMARK_COLUMNS.has(name)) return 'text';
  // One bank's "Buchungstext" is its own word for the booking, and another's has the payer's text.
  return DESCRIPTION.test(name) ? 'description' : 'type';
}

/** A fee may be part of the amount already. It is proposed if the balances show that it is not. */
function proposeFee(columns: Role[], index: number, rows: readonly Row[]): Role[] {
  if (index < 0) return columns;
  const withFee = columns.with(index, 'fee');
  return countFaults(withFee, rows) < countFaults(columns, rows) ? withFee : columns;
}

export function proposeColumns(table: BankRows): Role[] {
  const { header } = table;
  const rows = table.rows.some(isDataRow) ? table.rows.filter(isDataRow) : table.rows;
  const width =
    header.cells.length || rows.reduce((max, row) => Math.max(max, row.cells.length), 0);
  const all = Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, index): Column => {
    const cells = rows.flatMap((row) => row.cells[index] || []);
    return { index, name: toColumnName(header.cells[index] ?? ''), cells };
  });
  const names = all.map(({ name }) => name);
  const roles = new Map<number, Role>();
  const assign = (role: Role, ...indexes: readonly number[]): void => {
    for (const index of indexes) if (!roles.has(index)) roles.set(index, role);
  };
  const titled = findColumn(names, known.DATE_COLUMNS);
  const isTitled = all[titled]?.cells.some((cell) => /\d/.test(cell)) || rows.length === 0;
  const dateIndex = isTitled ? titled : all.findIndex((one) => holdsMostly(one, isDateCell));
  assign('date', dateIndex);
  const amounts = proposeAmounts(all, rows);
  for (const [index, role] of amounts) assign(role, index);
  const hasIbans = ({ cells }: Column): boolean => cells.length === 0 || cells.some(readIban);
  assign(
    'iban',
    all.findIndex((one) => known.PAYER_IBAN_COLUMNS.has(one.name) && hasIbans(one)),
  );
  assign('name', findColumn(names, known.PAYER_NAME_COLUMNS));
  const amountIndex = amounts[0]?.[0] ?? -1;
  const found = classifyColumns({ ...table, rows, names, dateIndex, amountIndex }, []);
  const ofBank = all.filter(({ name }) => !FREE.some((one) => one.test(name)));
  const hasSides = amounts.some(([index, role]) => index >= 0 && role !== 'amount');
  assign('direction', ...found.direction);
  for (const { index, name, cells } of ofBank) {
    if (found.currency.includes(index)) assign('currency', index);
    const isType = known.TYPE_COLUMNS.has(name);
    const isFlag = cells.every((cell) => guessDirection(cell) || cell.length <= 2);
    const mayDirect = !hasSides && found.possibleDirection.includes(index);
    if (mayDirect && (isType || isFlag || name.includes('/') || known.REMARK_COLUMNS.has(name)))
      assign('direction', index);
    // A column that only marks pending rows is empty in the others.
    if (!isType && cells.length > 0 && cells.every((cell) => isBooked(cell) || isPending(cell)))
      if (!known.STATUS_COLUMNS.has(name)) assign(cells.some(isBooked) ? 'status' : 'type', index);
  }
  const columns = all.map((one) => roles.get(one.index) ?? proposeDetail(one));
  const fee = all.findIndex(({ name, cells }) => FEE.test(name) && cells.some(hasMoney));
  return proposeFee(columns, fee, rows);
}

/** Adds what the mapping leaves open and the rows show, so that it is remembered with the rest. */
export function completeMapping(mapping: BankMapping, rows: readonly Row[]): BankMapping {
  const select = (test: (cell: string) => boolean, ...roles: Role[]): string[] | undefined => {
    const values = listValues(mapping.columns, rows, ...roles)
      .filter(test)
      .slice(0, MAX_VALUES);
    return values.length > 0 ? values : undefined;
  };
  const [inferred, ...ordered] = [undefined, ...DATE_ORDERS].map((dateOrder) =>
    rows.map(createDayReader({ ...mapping, dateOrder }, rows)).join(' '),
  );
  const orders = DATE_ORDERS.filter((_, index) => ordered[index] === inferred);
  return {
    ...mapping,
    dateOrder: mapping.dateOrder ?? (orders.length === 1 ? orders[0] : undefined),
    incoming: mapping.incoming ?? select((cell) => guessDirection(cell) === 'in', 'direction'),
    outgoing: mapping.outgoing ?? select((cell) => guessDirection(cell) === 'out', 'direction'),
    booked: mapping.booked ?? select(isBooked, 'status'),
    pending: mapping.pending ?? select(isPending, 'status', 'type', 'date'),
  };
}
