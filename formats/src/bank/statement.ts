// Sorts the rows of a bank statement into payments that arrived and rows to skip, each with its
// reason. No row is dropped and nothing is guessed. The rules: docs/operators/bank.md.
import { MAX_AMOUNT } from '../../../core/src/amount.js';
import { referencesIn } from '../../../bills/src/payment/reference.js';
import { AMOUNT_DECIMALS, createAmountReader, splitAmount } from '../table/amount.js';
import { createDateReader, type DateOrder } from '../table/date.js';
import type { DecimalMark } from '../table/number.js';
import type { Row } from '../table/table.js';
import {
  checkBooked,
  checkExcluded,
  checkIncoming,
  checkReversed,
  describeCell,
  type Layout,
  listCurrencies,
  rejectRow,
  type Skip,
} from './checks.js';
import { classifyColumns } from './columns.js';
import { createCurrencyTest } from './currency.js';
import { MAX_ZONE_OFFSET_MS, parseDay } from './date.js';
import { hasPayoutReference } from './payoutReference.js';
import type { BankTable, ColumnOptions } from './table.js';
import { ID_COLUMNS } from './vocabulary.js';

export interface StatementOptions extends ColumnOptions {
  readonly dateOrder?: DateOrder;
  readonly decimalMark?: DecimalMark;
  readonly currency?: string;
  /** Each is COLUMN=VALUE. */
  readonly only?: readonly string[];
}

export interface StatementContext {
  /** Of the chain. */
  readonly currency: string;
  /** Decimals of the chain's base unit of money. */
  readonly decimals: number;
  /** UTC ms. */
  readonly nowMs: number;
}

export interface ReferencedRow extends Row {
  /** The top-up references of homes, wherever they stand in the row. */
  readonly references: readonly string[];
}

export interface Payment extends ReferencedRow {
  /** YYYY-MM-DD. */
  readonly day: string;
  /** The date as the file spells it. */
  readonly dateCell: string;
  /** Base units. */
  readonly amount: bigint;
}

export type SkippedRow = ReferencedRow & Skip;

export interface Statement {
  readonly payments: readonly Payment[];
  readonly skipped: readonly SkippedRow[];
  /** Rows that are incoming and booked, also those with an unclear amount or date. */
  readonly received: readonly ReferencedRow[];
}

const addReferences = ({ line, cells }: Row): ReferencedRow => ({
  line,
  cells,
  references: [...new Set(cells.flatMap(referencesIn))],
});

/** Throws USAGE for an option that does not fit the file or the chain. */
export function readStatement(
  table: BankTable,
  options: StatementOptions,
  context: StatementContext,
): Statement {
  const layout = { table, columns: classifyColumns(table, options.only ?? []) };
  const checkReceived = createReceivedCheck(layout);
  const readPayment = createPaymentReader(layout, options, context);
  const payments: Payment[] = [];
  const received: ReferencedRow[] = [];
  const skipped: SkippedRow[] = table.preamble
    .map((row) => ({ ...addReferences(row), ...rejectRow('the row is above the header row') }))
    .filter(({ references }) => references.length > 0);
  for (const row of table.rows.map(addReferences)) {
    const skip = checkReceived(row);
    if (skip === undefined) received.push(row);
    const result = skip ?? readPayment(row);
    if ('state' in result) skipped.push({ ...row, ...result });
    else payments.push(result);
  }
  return { payments, skipped, received };
}

function createReceivedCheck(layout: Layout): (row: Row) => Skip | undefined {
  const { table } = layout;
  // Some banks end every row but the header with a separator.
  const shortest = table.rows.reduce((min, { cells }) => Math.min(min, cells.length), Infinity);
  const width = table.names.length;
  const idIndex = table.names.findIndex((name) => ID_COLUMNS.has(name));
  const firstLines = new Map<string, number>();
  return (row) => {
    const { cells, line } = row;
    const excluded = checkExcluded(layout, row);
    if (excluded !== undefined) return excluded;
    if (cells.length > Math.max(width + 1, shortest) || cells.slice(width).some((cell) => cell))
      return rejectRow('more cells than the header has: quote cells that contain the separator');
    const amount = splitAmount(cells[table.amountIndex] ?? '');
    if (amount === undefined)
      return rejectRow(`${describeCell(table, row, table.amountIndex)}: not an amount`);
    const unclear = checkIncoming(layout, row, amount) ?? checkBooked(layout, row);
    if (unclear !== undefined) return unclear;
    if (cells.some(hasPayoutReference))
      return { state: 'returned payout', reason: 'check the bank details and pay it again' };
    const reversed = checkReversed(layout, row);
    if (reversed !== undefined) return reversed;
    if (!cells[idIndex]) return undefined;
    const key = JSON.stringify(cells);
    const first = firstLines.get(key);
    if (first !== undefined) return rejectRow(`repeats line ${first}, with the same id`);
    firstLines.set(key, line);
    return undefined;
  };
}

/** Reads day and amount, without its sign. */
function createPaymentReader(
  layout: Layout,
  options: StatementOptions,
  context: StatementContext,
): (row: ReferencedRow) => Payment | Skip {
  const { table } = layout;
  const { rows, amountIndex, dateIndex } = table;
  const isChainCurrency = createCurrencyTest(context.currency, options.currency);
  const numbers = rows.flatMap(({ cells }) => splitAmount(cells[amountIndex] ?? '')?.number ?? []);
  const readAmount = createAmountReader(numbers, options.decimalMark);
  const dates = rows.map(({ cells }) => cells[dateIndex] ?? '');
  const readDate = createDateReader(dates, options.dateOrder);
  const perCurrency = 10n ** BigInt(AMOUNT_DECIMALS);
  return (row) => {
    const reject = (index: number, why: string): Skip =>
      rejectRow(`${describeCell(table, row, index)}: ${why}`);
    const cell = splitAmount(row.cells[amountIndex] ?? '');
    const [value, otherValue] = cell === undefined ? [] : readAmount(cell.number);
    if (cell === undefined || value === undefined) return reject(amountIndex, 'not an amount');
    const foreign = listCurrencies(layout, row, cell).find((text) => !isChainCurrency(text));
    if (foreign !== undefined) {
      const reason = `the amount is in ${foreign.slice(0, 20)}, the chain uses ${context.currency}`;
      return { state: 'other currency', reason };
    }
    if (otherValue !== undefined)
      return reject(amountIndex, 'ambiguous; add --decimal-mark point or --decimal-mark comma');
    const scaled = value * 10n ** BigInt(context.decimals);
    if (value === 0n) return reject(amountIndex, 'no money was paid');
    if (scaled % perCurrency !== 0n) return reject(amountIndex, 'too many decimals');
    if (scaled / perCurrency > MAX_AMOUNT) return reject(amountIndex, 'too large');
    const dateCell = row.cells[dateIndex] ?? '';
    const [day, ...otherDays] = readDate(dateCell);
    if (day === undefined) return reject(dateIndex, 'not a date; write it as YYYY-MM-DD');
    if (otherDays.length > 0)
      return reject(dateIndex, `${[day, ...otherDays].join(' or ')}; add --date-order`);
    if (parseDay(day) > context.nowMs + MAX_ZONE_OFFSET_MS)
      return { state: 'not booked', reason: `${day} is in the future` };
    return { ...row, day, dateCell, amount: scaled / perCurrency };
  };
}
