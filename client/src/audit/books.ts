// The home's own books: what its totals and balance should be, and what it has counted for each
// period (light-clients 5.3). They take in a node's list of changes, of which nothing is proved.
import { largest } from '../../../core/src/amount.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Notice, Omission, PeriodRef } from './difference.js';

/** The balance includes locked money, arrears and what others owe. Income is positive. */
export interface Sums {
  readonly balance: bigint;
  readonly totals: bigint;
  readonly totalImportWh: bigint;
  readonly totalExportWh: bigint;
}

export interface PeriodEntry extends PeriodRef {
  /** A change names it, so its leaves have to be read. */
  readonly isUnread: boolean;
  /** A change has reported its settlement. */
  readonly isSettled?: boolean;
  readonly wasFaulty?: boolean;
  /** The sum of its journal entries. */
  readonly moved: bigint;
  /** The part of `moved` that no settlement record has: forfeits and resales. */
  readonly extra: bigint;
  /** The largest forfeit since it was last read. */
  readonly forfeited: bigint;
  /** What the expected balance includes of it. */
  readonly counted: bigint;
  /** What the expected totals include of it. */
  readonly bill?: {
    readonly version: number;
    readonly net: bigint;
    readonly importWh: bigint;
    readonly exportWh: bigint;
  };
}

export interface Books {
  /** The last block whose changes are in the books. */
  readonly height: bigint;
  /** Chain ms: of the last step, of the last comparison with the chain, and of the opening. */
  readonly timeMs: bigint;
  readonly reconciledMs: bigint;
  readonly sinceMs: bigint;
  /** Until this chain ms, an aggregator may have placed orders of which the home has no note. */
  readonly delegatedMs: bigint;
  readonly expected: Sums;
  /** Handling fees, forfeits and resales that are paid, and enter the totals at some later time. */
  readonly prepaid: bigint;
  /** Until the next comparison: by how much it may be off, and why it may prove nothing. */
  readonly tolerance: bigint;
  readonly doubts: readonly Omission[];
  /** Periods that are unread or unsettled, and those that the last step has read. */
  readonly periods: readonly PeriodEntry[];
  /** The prices of each market's period that was running at `timeMs`. */
  readonly tariffs: readonly (PeriodRef & { readonly prices: readonly bigint[] })[];
  /** The times of the newest readings that a centre has corrected. */
  readonly correctedMs: readonly bigint[];
  /** Of the newest correction of a long gap. */
  readonly gapHeight: bigint;
}

/** One item of `account_changes`. */
export interface Change extends PeriodRef {
  readonly height: bigint;
  readonly type: string;
  readonly amount: bigint;
}

/** Own readings and bids wait so long for a record, and a period's entry at least so long. */
export const NOTES_MS = 3n * BigInt(DAY_MS);

export const formatKey = ({ market, period }: PeriodRef): string => `${market}/${period}`;

/** Points that enter or leave an account without a bill. */
const isOutside = ({ type, period }: Change): boolean =>
  ['issue', 'redeem', 'grant', 'handling'].includes(type) || (type === 'transfer' && period === 0n);
const EXTRA_TYPES = ['forfeit', 'transfer'];

function addChange(entry: PeriodEntry, { type, amount }: Change): PeriodEntry {
  return {
    ...entry,
    isUnread: true,
    ...(type === 'settlement' && { isSettled: true }),
    moved: entry.moved + amount,
    extra: entry.extra + (EXTRA_TYPES.includes(type) ? amount : 0n),
    forfeited: type === 'forfeit' ? largest(entry.forfeited, -amount) : entry.forfeited,
  };
}

const NEW_ENTRY = {
  isUnread: true,
  moved: 0n,
  extra: 0n,
  forfeited: 0n,
  counted: 0n,
};

/** `findEarlier` returns a period that has left the books. */
export function addChanges(
  books: Books,
  changes: readonly Change[],
  findEarlier: (key: string) => PeriodEntry | undefined,
): { readonly books: Books; readonly notices: readonly Notice[] } {
  const periods = new Map(books.periods.map((entry) => [formatKey(entry), entry]));
  const notices: Notice[] = [];
  let { balance } = books.expected;
  let { prepaid } = books;
  for (const change of changes) {
    const { type, market, period, amount } = change;
    // No record justifies these, so the owner sees each one.
    if (amount < 0n && (isOutside(change) || type === 'transfer' || type === 'forfeit'))
      notices.push({
        kind: type === 'redeem' || type === 'forfeit' || type === 'handling' ? type : 'transfer',
        amount,
      });
    const entersTotals = type === 'handling' || (EXTRA_TYPES.includes(type) && !isOutside(change));
    if (entersTotals && amount < 0n) prepaid -= amount;
    if (isOutside(change)) balance += amount;
    else if (type !== 'arrears-paid' && type !== 'correction') {
      // Paying a debt leaves the balance as it is, and a correction has a record or is of a gap.
      const key = formatKey(change);
      const entry = periods.get(key) ?? findEarlier(key) ?? { ...NEW_ENTRY, market, period };
      periods.set(key, addChange(entry, change));
    }
  }
  const expected = { ...books.expected, balance };
  return { books: { ...books, expected, prepaid, periods: [...periods.values()] }, notices };
}
