// Which columns of a bank's export state the direction and the currency of its payments, as far as
// titles and cells show it. propose.ts builds on that.
import { splitAmount } from '../table/amount.js';
import { findCurrencyInName, isCurrencyCode } from './currency.js';
import type { BankRows } from './mapping.js';
import {
  CREDIT_COLUMNS,
  CURRENCY_COLUMN,
  DEBIT_COLUMNS,
  DIRECTION_COLUMNS,
  FOREIGN_COLUMN,
  INCOMING,
  normalise,
  OUTGOING,
  PAYER_NAME_COLUMNS,
  STATUS_COLUMNS,
  TYPE_COLUMNS,
} from './vocabulary.js';

interface BankTable extends BankRows {
  /** Of the columns: normalised, and without a currency. */
  readonly names: readonly string[];
  readonly amountIndex: number;
  readonly dateIndex: number;
}

/** Columns are given by their index. */
export interface Columns {
  readonly direction: readonly number[];
  /** In a file without signs: other columns that may be what tells incoming from outgoing. */
  readonly possibleDirection: readonly number[];
  readonly currency: readonly number[];
}

export function classifyColumns(table: BankTable): Columns {
  const { names, rows, amountIndex, dateIndex } = table;
  const values = names.map(() => new Set<string>());
  for (const { cells } of rows)
    for (const [index, cell] of cells.entries()) if (cell !== '') values[index]?.add(cell);
  const select = (test: (name: string, cells: readonly string[]) => boolean): readonly number[] =>
    [...names.keys()].filter((index) => {
      const cells = [...(values[index] ?? [])];
      return index !== dateIndex && cells.length > 0 && test(names[index] ?? '', cells);
    });
  const isUndecided = (index: number): boolean => index !== amountIndex;
  const direction = select((name) => DIRECTION_COLUMNS.has(name));
  const debit = select((name) => DEBIT_COLUMNS.has(name));
  const hasDirection =
    direction.length + debit.length > 0 ||
    CREDIT_COLUMNS.includes(names[amountIndex] ?? '') ||
    rows.some(({ cells }) => splitAmount(cells[amountIndex] ?? '')?.direction === 'out');
  const currency = select(
    (name, cells) =>
      CURRENCY_COLUMN.test(name) || (!TYPE_COLUMNS.has(name) && cells.every(isCurrencyCode)),
  );
  return {
    direction: direction.filter(isUndecided),
    possibleDirection: hasDirection ? [] : select(mayBeDirection).filter(isUndecided),
    currency: keepCurrenciesOfAmount(table, currency),
  };
}

/** A column of types, of one- or two-letter flags, or of single words under a name like "A/B". */
function mayBeDirection(name: string, cells: readonly string[]): boolean {
  if (TYPE_COLUMNS.has(name)) return true;
  if (PAYER_NAME_COLUMNS.includes(name) || STATUS_COLUMNS.has(name)) return false;
  if (cells.length > MAX_FLAG_VALUES) return false;
  const isKeyword = (word: string): boolean => INCOMING.has(word) || OUTGOING.has(word);
  const flag = name.includes('/') ? /^\p{L}+$/u : /^([A-Za-z]{1,2}|[+-])$/;
  return cells.map(normalise).some(isKeyword) || cells.every((cell) => flag.test(cell));
}
const MAX_FLAG_VALUES = 4;

/** "Target amount" is in the "Target currency"; a plain amount is not in a "Foreign currency". */
function keepCurrenciesOfAmount(table: BankTable, found: readonly number[]): readonly number[] {
  const readName = (index: number): string => table.names[index] ?? '';
  const [prefix, noun] = readName(table.amountIndex).split(' ');
  const paired = found.filter((index) => noun && readName(index).startsWith(`${prefix} `));
  if (paired.length > 0) return paired;
  if (FOREIGN_COLUMN.test(table.header.cells[table.amountIndex]?.toLowerCase() ?? '')) return found;
  return found.filter((index) => !FOREIGN_COLUMN.test(readName(index)));
}

/** What the title of the amount, or else the preamble, states for all rows. */
export function findFileCurrency({
  header,
  amountIndex,
  preamble,
}: Pick<BankTable, 'header' | 'amountIndex' | 'preamble'>): string | undefined {
  const inName = findCurrencyInName(header.cells[amountIndex] ?? '');
  if (inName !== undefined) return inName;
  for (const { cells } of preamble) {
    const parts = cells.flatMap((cell) => cell.split(/[:：]/)).map((part) => part.trim());
    const label = parts.findIndex((part) => CURRENCY_COLUMN.test(normalise(part)));
    const stated = label < 0 ? undefined : findCurrencyInName(parts.slice(label + 1).join(' '));
    // A balance such as "1.250,00 EUR" states it too.
    const ofBalance = parts.map((part) => splitAmount(part)?.currency ?? '').find(isCurrencyCode);
    if ((stated ?? ofBalance) !== undefined) return stated ?? ofBalance;
  }
  return undefined;
}
