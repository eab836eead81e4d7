// Proposes a mapping for an export that has no profile. Its titles and the form of its cells give a
// first reading, which proposeAmounts.ts checks against the balances.
import { DAY_MS } from '../../../core/src/time.js';
import { DATE_ORDERS, type DateOrder } from '../table/date.js';
import type { Row } from '../table/table.js';
import {
  type Column,
  guessDirection,
  holdsMostly,
  isAmountCell,
  isDataRow,
  isDateCell,
} from './columnForms.js';
import { classifyColumns, type Columns } from './columns.js';
import { findCurrencyInName, isCurrencyCode } from './currency.js';
import { parseDay } from './date.js';
import { createDayReader, hasCents, isPendingRow } from './figures.js';
import {
  AMOUNT_ROLES,
  type BankMapping,
  type BankRows,
  isComplete,
  listValues,
  MAX_COLUMNS,
  MAX_VALUES,
  type Role,
  selectCells,
} from './mapping.js';
import { listFigures, type Proposal, proposeAmounts, takeTurns } from './proposeAmounts.js';
import { proposeParties } from './proposeParties.js';
import { createRowAmountReader, hasMoney, isNegative } from './rowAmounts.js';
import { type ProposedSummary, proposeSummary } from './summaryRows.js';
import { findColumn, toColumnName } from './table.js';
import * as known from './vocabulary.js';

/** Titles of columns that a payer can write. */
const FREE = [
  /zweck|purpose|referen|memo|messag|mitteil|descri|omschrijv|mededel|libell|communic|narrat/,
  /detail|note|notiz|comment|betreff|concept|causale|text$|摘要|附言|备注|用途/,
  /name|naam|payee|payer|empfanger|auftraggeber|benefic|户名/,
];
const DESCRIPTION = /text$|info$/;
const BOOKING = /book|boek|buch|bokf|bogf|kirjaus|compta|contab|ksieg|zauct|post/;
const FEE = /^(fees?|gebuhr(en)?|frais|手续费)$/;
const DEBIT =
  /debit|debet|withdraw|\b(out|ut|af)\b|addebit|uscit|cargo|belast|obciaz|расход|支出|借方|出金/;
const CREDIT =
  /credit|kredit|deposit|\b(inn|bij)\b|entrat|abono|gutschr|uznan|приход|收入|存入|贷方|入金/;
/** The first that a file has is used. */
const AMOUNTS = [
  /^(gross|brutto|brut)$/,
  /amount|betrag|bedrag|montant|import|bel[oø][pb]|kwota|castka|summ?a|valor|osszeg|сумма|金额/,
];
const PENDING = /vorgemerkt|\bpending\b|(nicht |un)gebucht|not (booked|completed|executed)/i;
/** A column with more values is not tried as the direction. */
const MAX_FLAG_VALUES = 4;
/** So many rows show what a column holds. */
const SAMPLE_ROWS = 2000;
/** An export whose dates would span more has had its days taken for years. */
const MAX_SPAN_DAYS = 700;

const isBooked = (cell: string): boolean =>
  known.BOOKED.has(known.normalise(cell.normalize('NFKC').replace(/\((?=\p{L})/gu, ' ')));
const isPending = (cell: string): boolean =>
  PENDING.test(cell) || known.NOT_BOOKED.has(known.normalise(cell));

/**
 * Without titles or balances: a column with cents, and rather one with both signs. Of two columns
 * that take turns, only a minus can show which is money out.
 */
function guessAmounts(numeric: readonly Column[], rows: readonly Row[]): [number, Role][] {
  const listSigns = ({ cells }: Column): boolean[] => [
    ...new Set(cells.filter(hasMoney).map(isNegative)),
  ];
  const withCents = numeric.filter(({ cells }) => cells.some(hasCents));
  const isSigned = (one: Column): boolean => listSigns(one).length > 1;
  const first = withCents.find(isSigned) ?? withCents[0] ?? numeric.find(isSigned);
  if (first === undefined) return [];
  const second = numeric.find(
    (one) =>
      Math.abs(one.index - first.index) === 1 &&
      one.cells.some(hasMoney) &&
      takeTurns(first, one, rows),
  );
  if (second === undefined) return [[first.index, 'amount']];
  const signs = [first, second].map((one) => listSigns(one).join());
  if (!signs.includes('true') || !signs.includes('false')) return [];
  return [first, second].map(({ index }, at) => [index, signs[at] === 'true' ? 'debit' : 'credit']);
}

/**
 * Some banks end with a balance that no sum explains. A payer can imitate its label, but cannot
 * remove the value date that every payment above them has.
 */
export function proposeSkippedLines(all: readonly Row[]): number[] | undefined {
  const rows = all.filter(isDataRow);
  const isLabel = (cell: string): boolean => known.BALANCE_WORD.test(known.normalise(cell));
  const end = rows.findLastIndex(({ cells }) => cells.filter(isDateCell).length > 1) + 1;
  const [body, footer] = [rows.slice(0, end), rows.slice(end)];
  const isBalance = ({ cells }: Row): boolean =>
    cells.some(isLabel) &&
    cells.some((cell, at) => cell === '' && body.every((row) => isDateCell(row.cells[at] ?? '')));
  const fits = end > 0 && [1, 2].includes(footer.length) && footer.every(isBalance);
  return fits ? footer.map(({ line }) => line) : undefined;
}

function findAmounts(
  all: readonly Column[],
  rows: readonly Row[],
  mayGuess: boolean,
): [number, Role][] {
  const names = all.map(({ name }) => name);
  const numeric = all.filter(
    (one) =>
      !known.BALANCE_WORD.test(one.name) &&
      (one.cells.length === 0 || holdsMostly(one, isAmountCell)),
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
  const filled = numeric.filter(({ cells }) => 2 * cells.length > rows.length);
  // An amount beside changing currencies is the one that the payer sent.
  const isForeign = ({ index, name }: Column): boolean =>
    known.FOREIGN_COLUMN.test(name) ||
    new Set(all[index + 1]?.cells.filter(isCurrencyCode)).size > 1;
  const [amount] = AMOUNTS.flatMap((title) => filled.filter(({ name }) => title.test(name))).sort(
    (a, b) => Number(isForeign(a)) - Number(isForeign(b)),
  );
  if (amount !== undefined) return [[amount.index, 'amount']];
  return mayGuess ? guessAmounts(numeric, rows) : [];
}

function proposeDetail({ name, cells }: Column): Role {
  if (known.ID_COLUMNS.has(name)) return 'id';
  if (known.OWN_IBAN_COLUMNS.has(name)) return 'account';
  if (known.STATUS_COLUMNS.has(name) && cells.length > 0) return 'status';
  if (!known.TYPE_COLUMNS.has(name) && !known.REMARK_COLUMNS.has(name)) return 'text';
  // One bank's "Buchungstext" is its own word for the booking, and another's has the payer's text.
  return DESCRIPTION.test(name) ? 'description' : 'type';
}

function listColumns({ header }: BankRows, rows: readonly Row[]): Column[] {
  const widest = rows.reduce((max, row) => Math.max(max, row.cells.findLastIndex(Boolean) + 1), 0);
  // Some banks continue their last text in cells without a title.
  const isContinued =
    FREE.some((title) => title.test(toColumnName(header.cells.at(-1) ?? ''))) &&
    2 * rows.filter(({ cells }) => cells[header.cells.length]).length > rows.length;
  const width = isContinued
    ? widest
    : header.cells.length || rows.reduce((max, row) => Math.max(max, row.cells.length), 0);
  return Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, index) => {
    const cells = rows.flatMap((row) => row.cells[index] || []);
    return { index, name: toColumnName(header.cells[index] ?? ''), cells };
  });
}

/** Without a title: the fullest column of dates, and rather one that is in order. */
function findDateColumn(all: readonly Column[], rows: readonly Row[]): number {
  const titled = findColumn(
    all.map(({ name }) => name),
    known.DATE_COLUMNS,
  );
  if (all[titled]?.cells.some((cell) => /\d/.test(cell)) || rows.length === 0) return titled;
  const isInOrder = ({ index }: Column): boolean => {
    const columns = all.map((one): Role => (one.index === index ? 'date' : 'text'));
    const days = rows.map(createDayReader({ columns }, rows)).flatMap(([day]) => day ?? []);
    return [`${days}`, `${days.toReversed()}`].includes(`${days.toSorted()}`);
  };
  const rate = (one: Column): number =>
    4 * one.cells.length + 2 * Number(BOOKING.test(one.name)) + Number(isInOrder(one));
  const dates = all.filter((one) => holdsMostly(one, isDateCell));
  return dates.sort((a, b) => rate(b) - rate(a))[0]?.index ?? -1;
}

const isOfBank = ({ name }: Column): boolean => !FREE.some((title) => title.test(name));

const isBalance = ({ name, cells }: Column): boolean =>
  known.BALANCE_WORD.test(name) && cells.some(isAmountCell);

function proposeDirections(all: readonly Column[], found: Columns, hasSides: boolean): number[] {
  const possible = all
    .filter((one) => !hasSides && isOfBank(one) && found.possibleDirection.includes(one.index))
    .filter(
      ({ name, cells }) =>
        known.TYPE_COLUMNS.has(name) ||
        known.REMARK_COLUMNS.has(name) ||
        name.includes('/') ||
        cells.every((cell) => guessDirection(cell) || cell.length <= 2),
    );
  const worded = possible.filter(({ cells }) => cells.every(guessDirection));
  // Balances will show whether unknown kinds of booking give a direction.
  const asked = possible.filter(
    ({ cells }) =>
      !all.some(isBalance) || cells.some((cell) => guessDirection(cell) || cell.length <= 2),
  );
  return [...found.direction, ...(worded.length > 0 ? worded : asked).map(({ index }) => index)];
}

/** The mapping as the titles and the form of the cells suggest it, without currency or parties. */
function readTitles(table: BankRows, all: readonly Column[], mayGuess: boolean): Role[] {
  const { rows } = table;
  const roles = new Map<number, Role>();
  const assign = (role: Role, ...indexes: readonly number[]): void => {
    for (const index of indexes) if (!roles.has(index)) roles.set(index, role);
  };
  const dateIndex = findDateColumn(all, rows);
  assign('date', dateIndex);
  const amounts = findAmounts(all, rows, mayGuess);
  for (const [index, role] of amounts) assign(role, index);
  const [names, amountIndex] = [all.map(({ name }) => name), amounts[0]?.[0] ?? -1];
  const found = classifyColumns({ ...table, names, dateIndex, amountIndex });
  const hasSides = amounts.some(([index, role]) => index >= 0 && role !== 'amount');
  assign('direction', ...proposeDirections(all, found, hasSides));
  for (const { index, name, cells } of all.filter(isOfBank)) {
    if (known.TYPE_COLUMNS.has(name) || known.STATUS_COLUMNS.has(name)) continue;
    // A column that only marks pending rows is empty in the others.
    if (cells.length > 0 && cells.every((cell) => isBooked(cell) || isPending(cell)))
      assign(cells.some(isBooked) ? 'status' : 'type', index);
  }
  assign('balance', all.findIndex(isBalance));
  return all.map((one) => roles.get(one.index) ?? proposeDetail(one));
}

/**
 * A row has one currency: that in the amount's title, or else that of the fullest column nearest to
 * the amount. A column that only some rows fill names the currency from which they were converted.
 */
function findCurrencyColumn(table: BankRows, all: readonly Column[], columns: Role[]): number {
  const { header, rows } = table;
  const amountIndex = AMOUNT_ROLES.map((role) => columns.indexOf(role)).find((at) => at >= 0) ?? -1;
  if (findCurrencyInName(header.cells[amountIndex] ?? '') !== undefined) return -1;
  const [names, dateIndex] = [all.map(({ name }) => name), columns.indexOf('date')];
  const { currency } = classifyColumns({ ...table, names, dateIndex, amountIndex });
  const distance = ({ index }: Column): number => Math.abs(index - amountIndex - 0.25);
  // A currency that has been withdrawn has a code that is no longer known.
  const hasCodes = (one: Column): boolean =>
    distance(one) < 2 &&
    one.cells.some(isCurrencyCode) &&
    one.cells.every((cell) => /^[A-Z]{3}$/.test(cell)) &&
    !known.TYPE_COLUMNS.has(one.name);
  const found = all
    .filter((one) => (currency.includes(one.index) || hasCodes(one)) && isOfBank(one))
    .filter((one) => !holdsMostly(one, isAmountCell) && !/exchange/.test(one.name))
    .filter(
      ({ name, cells }) =>
        2 * cells.length > rows.length || (/^\S+$/.test(name) && known.CURRENCY_COLUMN.test(name)),
    )
    .sort((a, b) => b.cells.length - a.cells.length || distance(a) - distance(b));
  return found[0]?.index ?? -1;
}

/** The rows that share a balance: those that are booked, in the most frequent currency. */
function selectBooked(mapping: BankMapping, rows: readonly Row[]): Row[] {
  const readCurrency = (row: Row): string => selectCells(mapping.columns, row, 'currency')[0] ?? '';
  const booked = rows.filter((row) => !isPendingRow(mapping, row));
  const counts = new Map<string, number>();
  for (const code of booked.map(readCurrency).filter(Boolean))
    counts.set(code, (counts.get(code) ?? 0) + 1);
  const [[usual] = []] = [...counts].sort((a, b) => b[1] - a[1]);
  return booked.filter((row) => [usual, ''].includes(readCurrency(row)));
}

function isFlag(column: Column, rows: readonly Row[]): boolean {
  const values = new Set(column.cells);
  const isWord = (cell: string): boolean =>
    /^[\p{L}.+-]{1,30}$/u.test(cell) || guessDirection(cell) !== undefined;
  return (
    isOfBank(column) &&
    values.size <= Math.min(MAX_FLAG_VALUES, Math.max(2, rows.length / 2)) &&
    2 * column.cells.length >= rows.length &&
    ([...values].every(isWord) ||
      (known.TYPE_COLUMNS.has(column.name) && values.size < rows.length))
  );
}

const findDirection = ({ incoming, outgoing }: BankMapping, cell: string): string | undefined =>
  incoming?.includes(cell) ? 'in' : outgoing?.includes(cell) ? 'out' : guessDirection(cell);

/** `ibans` are the community's. */
export function proposeMapping(whole: BankRows, ibans: readonly string[]): Proposal {
  const dated = whole.rows.slice(0, SAMPLE_ROWS).filter(isDataRow);
  const table = { ...whole, rows: dated.length > 0 ? dated : whole.rows.slice(0, SAMPLE_ROWS) };
  const { rows } = table;
  const all = listColumns(table, rows);
  const addCurrency = (roles: Role[]): Role[] => {
    const columns = roles.map((role): Role => (role === 'currency' ? 'text' : role));
    const index = findCurrencyColumn(table, all, columns);
    return columns[index] === 'text' ? columns.with(index, 'currency') : columns;
  };
  const propose = (mayGuess: boolean): BankMapping =>
    completeMapping({ columns: addCurrency(readTitles(table, all, mayGuess)) }, rows);
  const titled = propose(false);
  const guessed = isComplete(titled) ? titled : propose(true);
  const isOpen = ({ index }: Column): boolean =>
    !['date', 'currency', 'status', 'id', 'account'].includes(titled.columns[index] ?? '');
  const numeric = all.filter(
    (one) =>
      isOpen(one) &&
      one.cells.some(hasMoney) &&
      holdsMostly(one, isAmountCell) &&
      !holdsMostly(one, (cell) => /^[A-Z]{1,2}\d{6}/.test(cell)),
  );
  const flags = all.filter((one) => isOpen(one) && isFlag(one, rows));
  const fee = numeric.find(({ name }) => FEE.test(name));
  const candidates = {
    titled,
    guessed,
    numeric,
    flags,
    fee,
    rows: selectBooked(titled, whole.rows),
  };
  const { mapping, isAmbiguous } = proposeAmounts(candidates);
  // A column that the numbers have ruled out as the direction may still be the kind of booking.
  const columns = addCurrency(
    all.map((one) => {
      const role = mapping.columns[one.index] ?? 'text';
      return role === 'text' ? proposeDetail(one) : role;
    }),
  );
  const readAmounts = createRowAmountReader(mapping, rows);
  const parties = proposeParties({
    columns: all.filter(({ index }) => ['text', 'account'].includes(columns[index] ?? '')),
    rows,
    ibans,
    isIncoming: (row) => {
      const amounts = readAmounts(row);
      return typeof amounts !== 'string' && amounts.cents > 0n;
    },
  });
  const { isInverted, debitSign } = mapping;
  const values = listValues(columns, whole.rows, 'direction').slice(0, MAX_VALUES);
  const [incoming, outgoing] = (['in', 'out'] as const)
    .map((side) => values.filter((cell) => findDirection(mapping, cell) === side))
    .map((cells) => (cells.length > 0 ? cells : undefined));
  const roles = columns.map((role, index) => parties.get(index) ?? role);
  return { mapping: { columns: roles, isInverted, debitSign, incoming, outgoing }, isAmbiguous };
}

/** The first and last rows that the others explain, as the mapping reads them. */
export function proposeSummaryRows(
  mapping: BankMapping,
  all: readonly Row[],
): ProposedSummary | undefined {
  const rows = selectBooked(mapping, all);
  return proposeSummary(mapping, listFigures(mapping, rows, createDayReader(mapping, rows)));
}

/** The only order that reads the dates. 15/03/26 and 28/03/26 do not lie thirteen years apart. */
function findDateOrder(mapping: BankMapping, rows: readonly Row[]): DateOrder | undefined {
  const [inferred = [], ...ordered] = [undefined, ...DATE_ORDERS].map((dateOrder) =>
    rows.map(createDayReader({ ...mapping, dateOrder }, rows)),
  );
  // Dates of six or eight digits can be read only in a given order.
  const isUnread = inferred.every((days) => days.length === 0);
  const fitting = DATE_ORDERS.flatMap((order, at) => {
    const own = ordered[at] ?? [];
    const fits = own.every(([day], row) => {
      const days = inferred[row] ?? [];
      return day === undefined ? days.length === 0 && !isUnread : isUnread || days.includes(day);
    });
    const days = own.flat().sort();
    const spanMs = parseDay(days.at(-1) ?? '') - parseDay(days[0] ?? '');
    return fits ? { order, isShort: spanMs <= MAX_SPAN_DAYS * DAY_MS } : [];
  });
  const isYearOpen = fitting.length > 1 && fitting.at(-1)?.order === 'ymd';
  const [only, other] = isYearOpen ? fitting.filter(({ isShort }) => isShort) : fitting;
  // Only the year's place follows from the span.
  const isMonthOpen =
    fitting.filter(({ order }) => order !== 'ymd').length > 1 && only?.order !== 'ymd';
  return other === undefined && !isMonthOpen ? only?.order : undefined;
}

/** Adds what the mapping leaves open and the rows show, so that it is remembered with the rest. */
export function completeMapping(mapping: BankMapping, rows: readonly Row[]): BankMapping {
  const select = (test: (cell: string) => boolean, ...roles: Role[]): string[] | undefined => {
    const values = listValues(mapping.columns, rows, ...roles)
      .filter(test)
      .slice(0, MAX_VALUES);
    return values.length > 0 ? values : undefined;
  };
  return {
    ...mapping,
    dateOrder: mapping.dateOrder ?? findDateOrder(mapping, rows),
    incoming: mapping.incoming ?? select((cell) => guessDirection(cell) === 'in', 'direction'),
    outgoing: mapping.outgoing ?? select((cell) => guessDirection(cell) === 'out', 'direction'),
    booked: mapping.booked ?? select(isBooked, 'status'),
    pending: mapping.pending ?? select(isPending, 'status', 'type', 'date'),
  };
}
