// Reads what the audit of release 0.9.0 has stored: its books, and the input of its findings. That
// audit compared one balance, which included claims and arrears.
import { type PeriodIndex, sumOf } from '../../../core/src/amount.js';
import { parseAccount } from '../../../core/src/ids.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { marketOf } from '../../../state/src/chain.js';
import type { Keep } from '../agent/keep.js';
import { type Books, formatKey, NO_MOVEMENTS } from './books.js';
import { compareExactly, type Difference, type PeriodRef } from './difference.js';
import { computeWorth, readFigures } from './figures.js';
import { markOwn } from './own.js';
import { checkBill, computeBill, readSettled } from './period.js';
import { addProvedRules } from './rules.js';
import { checkTariffs, type StepInput } from './step.js';

interface Bill {
  readonly net: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

interface ReleasedPeriod extends PeriodRef {
  readonly isUnread: boolean;
  /** The sum of its journal entries, the part that no bill has, and the part in `expected`. */
  readonly moved: bigint;
  readonly extra: bigint;
  readonly counted: bigint;
  readonly bill?: Bill;
}

export interface ReleasedBooks
  extends Pick<
    Books,
    'height' | 'timeMs' | 'reconciledMs' | 'prepaid' | 'tariffs' | 'correctedMs' | 'gapHeight'
  > {
  readonly expected: Readonly<
    Record<'balance' | 'totals' | 'totalImportWh' | 'totalExportWh', bigint>
  >;
  readonly periods: readonly ReleasedPeriod[];
}

/** The new books continue at the same height, so no block goes unchecked. */
export function migrateBooks(old: ReleasedBooks): Books {
  const { height, timeMs, reconciledMs, prepaid, tariffs, correctedMs, gapHeight } = old;
  const { balance, ...totals } = old.expected;
  const unread = old.periods.filter(({ isUnread, bill }) => isUnread && bill === undefined);
  const cash = balance + sumOf(unread.map(({ moved, counted }) => moved - counted));
  return {
    height,
    timeMs,
    reconciledMs,
    sinceMs: timeMs,
    signedSinceMs: timeMs,
    figures: { ...totals, cash, locked: 0n, claims: 0n, arrears: 0n },
    isMigrated: true,
    moved: NO_MOVEMENTS,
    periods: [],
    knownLocked: 0n,
    knownClaims: 0n,
    prepaid,
    withheld: 0n,
    spent: [],
    tariffs,
    correctedMs,
    gapHeight,
    meter: {},
  };
}

export function dropReleasedNotes(keep: Keep): void {
  const names = [...keep.entries()].map(([name]) => name);
  const old = names.filter((name) => name === 'audit/mandate' || name.startsWith('audit/period/'));
  if (old.length > 0) keep.drop(old);
}

export interface ReleasedInput extends Omit<StepInput, 'books' | 'commitments'> {
  readonly books: ReleasedBooks;
}

/** Checks the finding's bills by today's rules, and compares its sums. */
export function repeatReleasedStep(given: Leaves, input: ReleasedInput): Difference[] {
  const leaves = addProvedRules(given);
  const account = parseAccount(input.account);
  const found = readFigures(leaves, { ...input, account });
  const expected = { ...input.books.expected };
  const differences = [...checkTariffs(leaves, input.books.tariffs).differences];
  const inputs = new Map(input.periods.map((one) => [formatKey(one), one]));
  let isComplete = input.isCurrent;
  for (const old of input.books.periods) {
    const { indexes, own } = inputs.get(formatKey(old)) ?? {};
    const market = marketOf(leaves.chain, old.market, old.period);
    isComplete &&= own !== undefined || !old.isUnread;
    if (indexes === undefined || own === undefined || market === undefined) continue;
    const period = old.period as PeriodIndex;
    const settled = readSettled(leaves, { account, market, period, indexes });
    if (typeof settled === 'string') {
      isComplete &&= settled === 'unsettled';
      expected.balance += old.moved - old.counted;
      continue;
    }
    const checksOrders = own.orders !== undefined;
    const query = { account, period, own, checksOrders, unseen: undefined, resaleGains: 0n };
    differences.push(...checkBill(leaves, settled, query).differences);
    const { net, unpaid, withheld } = computeBill(settled);
    expected.balance += net + old.extra - unpaid - withheld - old.counted;
    expected.totals += net - withheld - (old.bill?.net ?? 0n);
    expected.totalImportWh += settled.record.importWh - (old.bill?.importWh ?? 0n);
    expected.totalExportWh += settled.record.exportWh - (old.bill?.exportWh ?? 0n);
  }
  const worth = computeWorth(found);
  const isTotalsShort = found.totals < expected.totals - input.books.prepaid;
  const sums = [
    ...(worth < expected.balance ? compareExactly('balance', expected.balance, worth) : []),
    ...(isTotalsShort ? compareExactly('totals', expected.totals, found.totals) : []),
    ...compareExactly('totalImportWh', expected.totalImportWh, found.totalImportWh),
    ...compareExactly('totalExportWh', expected.totalExportWh, found.totalExportWh),
  ];
  return [...differences, ...(isComplete ? markOwn(sums) : [])];
}
