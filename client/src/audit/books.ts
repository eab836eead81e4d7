// The home's own books (light-clients 5.3): the account's figures at the last comparison with the
// chain, and what has happened since. A node's journal enters them unverified. It is proved as a
// whole, because it has to lead from one proved balance to the next.
import { largest } from '../../../core/src/amount.js';
import type { EntryType } from '../../../state/src/ledger/ledger.js';
import type { Notice, NoticeKind } from '../notices/notices.js';
import type { PeriodRef } from './difference.js';
import type { Figures } from './figures.js';
import type { Estimates, MeterCheck } from './meter.js';
import { type Debits, RULES } from './verify.js';

/** What bills add to the figures. */
export const NO_BILL = {
  /** Income that has not been paid, less charges that have not. */
  owed: 0n,
  /** The most by which corrections may pay less than their records say. */
  withheld: 0n,
  /** The most that the household may still owe. */
  unpaid: 0n,
  /** What the grid has charged for estimates, and for those that a reading has since corrected. */
  estimated: 0n,
  corrected: 0n,
  totals: 0n,
  totalImportWh: 0n,
  totalExportWh: 0n,
};
export type Billed = Readonly<typeof NO_BILL>;

/** The journal entries of one delivery period. */
export interface PeriodAccount extends PeriodRef {
  /** An entry or a record has come since its leaves were read. */
  readonly isUnread: boolean;
  /** `finished`: its money has all moved. `unproved`: it was parked, or its record has expired. */
  readonly state: 'open' | 'finished' | 'unproved';
  /** The debits that a rule has explained, and those that wait for one. */
  readonly accepted: Debits;
  readonly pending: Debits;
  readonly credits: bigint;
  /** The money that is locked for it. */
  readonly held: bigint;
  /** What resales have paid. No bill has it. */
  readonly resaleGains: bigint;
  /** The version of its record that was checked, and the penalty of the first. */
  readonly version: number;
  readonly firstPenalty: bigint;
  /** What the books have counted of its bill. */
  readonly billed: Billed;
}

/** What has happened since the last comparison. */
export interface Movements {
  /** The sum of all journal entries. */
  readonly cash: bigint;
  readonly billed: Billed;
  /** The debits outside all periods. Each transfer has its own signature, so they stay apart. */
  readonly debits: Debits;
  readonly transfers: readonly bigint[];
  /** The sums of the corrections outside all periods, and of the payments of debts. */
  readonly corrections: bigint;
  readonly repaid: bigint;
  /** They are reported with the comparison, so that a restart repeats none. */
  readonly notices: readonly Notice[];
  /** Why a bill could not be recomputed. */
  readonly unproved?: NoticeKind | undefined;
  /** The journal entries of such bills. */
  readonly unprovedMoney: { readonly credits: bigint; readonly debits: bigint };
}

export const NO_MOVEMENTS: Movements = {
  cash: 0n,
  billed: NO_BILL,
  debits: {},
  transfers: [],
  corrections: 0n,
  repaid: 0n,
  notices: [],
  unprovedMoney: { credits: 0n, debits: 0n },
};

export interface Books {
  /** The last block whose journal entries are in the books. */
  readonly height: bigint;
  /** Chain ms: of the last step, of the last comparison with the chain, and of the opening. */
  readonly timeMs: bigint;
  readonly reconciledMs: bigint;
  readonly sinceMs: bigint;
  /** From this chain ms on, nodes have shown all that the household signed. */
  readonly signedSinceMs: bigint;
  /** The height of that time, if the household had no open listing then. */
  readonly unlistedHeight?: bigint | undefined;
  /** At the last comparison. */
  readonly figures: Figures;
  /** The figures are those of release 0.9.0, which counted claims and arrears as cash. */
  readonly isMigrated?: boolean;
  readonly moved: Movements;
  /** Periods that are unread or open, and those that were read since the last comparison. */
  readonly periods: readonly PeriodAccount[];
  /** Locked money that is older than the books, or was reported. */
  readonly knownLocked: bigint;
  /** The most that was locked outside open periods on the day of the last comparison. */
  readonly mostLoose?: bigint | undefined;
  /** Claims that are older than the books or were reported, and since when there are more. */
  readonly knownClaims: bigint;
  readonly owedSinceMs?: bigint | undefined;
  /** Fees, forfeits and resales that are paid, and enter the running totals at some later time. */
  readonly prepaid: bigint;
  /** Shares of penalties that a later correction may still take back (settlement 3.5c). */
  readonly withheld: bigint;
  /** The ids of the signed payments that have explained a transfer. */
  readonly spent: readonly string[];
  /** The prices of each market's period that was running at `timeMs`. */
  readonly tariffs: readonly (PeriodRef & { readonly prices: readonly bigint[] })[];
  /** The times of the newest readings that a centre has corrected. */
  readonly correctedMs: readonly bigint[];
  /** Of the newest correction of a long gap. */
  readonly gapHeight: bigint;
  /** Whether the household's energy counted as green at the last comparison. */
  readonly isGreen?: boolean;
  readonly meter: MeterCheck;
  readonly estimates?: Estimates | undefined;
}

/** A journal entry, a new version of a settlement record, or a change of the locked money. */
export interface Change extends PeriodRef {
  readonly height: bigint;
  /** The entry's type, `settlement`, `parked` or `locked`. */
  readonly type: string;
  readonly amount: bigint;
}

export const formatKey = ({ market, period }: PeriodRef): string => `${market}/${period}`;

export const addDebit = (debits: Debits, type: EntryType, amount: bigint): Debits => ({
  ...debits,
  [type]: (debits[type] ?? 0n) + amount,
});

export const addBilled = (a: Billed, b: Partial<Billed>, sign = 1n): Billed => ({
  owed: a.owed + sign * (b.owed ?? 0n),
  withheld: a.withheld + sign * (b.withheld ?? 0n),
  unpaid: a.unpaid + largest(sign * (b.unpaid ?? 0n), -a.unpaid),
  estimated: a.estimated + sign * (b.estimated ?? 0n),
  corrected: a.corrected + sign * (b.corrected ?? 0n),
  totals: a.totals + sign * (b.totals ?? 0n),
  totalImportWh: a.totalImportWh + sign * (b.totalImportWh ?? 0n),
  totalExportWh: a.totalExportWh + sign * (b.totalExportWh ?? 0n),
});

export const openAccount = ({ market, period }: PeriodRef): PeriodAccount => ({
  market,
  period,
  isUnread: false,
  state: 'open',
  accepted: {},
  pending: {},
  credits: 0n,
  held: 0n,
  resaleGains: 0n,
  firstPenalty: 0n,
  version: 0,
  billed: NO_BILL,
});

/** Neither a lock nor an entry of an unknown type may take money, any more than an issue. */
const parseType = (type: string): EntryType =>
  Object.hasOwn(RULES, type) && RULES[type as EntryType] !== RULES.lock
    ? (type as EntryType)
    : 'issue';

/** An entry of no period names period 0, which a chain that began at time 0 really has. */
function isOutsidePeriods(
  { type, market, period, height }: Change,
  all: readonly Change[],
): boolean {
  if (market === '' || ['issue', 'redeem', 'grant', 'arrears-paid'].includes(type)) return true;
  if (period > 0n) return false;
  const isRecord = (one: Change): boolean =>
    one.type === 'settlement' && one.period === 0n && one.height === height;
  return type === 'transfer' || (type === 'correction' && !all.some(isRecord));
}

function addToPeriod(account: PeriodAccount, { type, amount }: Change): PeriodAccount {
  if (type === 'locked') {
    // A release can belong to a lock of another period, or to one that is older than the books.
    const held = largest(account.held + amount, 0n);
    const growth = held - (account.accepted.lock ?? 0n) - (account.pending.lock ?? 0n);
    const pending = growth > 0n ? addDebit(account.pending, 'lock', growth) : account.pending;
    return { ...account, held, pending };
  }
  const unread = { ...account, isUnread: true };
  if (type === 'settlement') return unread;
  if (amount < 0n)
    return { ...unread, pending: addDebit(account.pending, parseType(type), -amount) };
  return type === 'transfer'
    ? { ...unread, resaleGains: account.resaleGains + amount }
    : { ...unread, credits: account.credits + amount };
}

function addOutside(moved: Movements, { type, amount }: Change): Movements {
  const isTransfer = type === 'transfer' && amount < 0n;
  return {
    ...moved,
    debits: amount < 0n ? addDebit(moved.debits, parseType(type), -amount) : moved.debits,
    transfers: isTransfer ? [...moved.transfers, -amount] : moved.transfers,
    corrections: moved.corrections + (type === 'correction' ? amount : 0n),
    repaid: moved.repaid + (type === 'arrears-paid' ? amount : 0n),
  };
}

/** `findEarlier` returns the account of a period that has left the books. */
export function addChanges(
  books: Books,
  changes: readonly Change[],
  findEarlier: (key: string) => PeriodAccount | undefined,
): Books {
  const periods = new Map(books.periods.map((one) => [formatKey(one), one]));
  let { moved } = books;
  for (const change of changes) {
    const isOutside = isOutsidePeriods(change, changes);
    if (!['locked', 'settlement'].includes(change.type)) {
      moved = { ...moved, cash: moved.cash + change.amount };
      if (isOutside) moved = addOutside(moved, change);
    }
    if (isOutside) continue;
    const key = formatKey(change);
    const account = periods.get(key) ?? findEarlier(key) ?? openAccount(change);
    periods.set(key, addToPeriod(account, change));
  }
  return { ...books, moved, periods: [...periods.values()] };
}
