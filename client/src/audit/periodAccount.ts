// Explains the journal entries of one delivery period by its proved bill and by what the household
// has signed for it (light-clients 5.3).
import { largest, type PeriodIndex, sumOf } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_PERIODS_AHEAD } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { goneBy, periodTimes } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import type { EntryType } from '../../../state/src/ledger/ledger.js';
import {
  ACCOUNTS,
  CLOSED,
  METERS,
  OLD_SETTLEMENTS,
  PERIODS,
  type Settlement,
} from '../../../state/src/schema.js';
import { findPeriodVersion } from '../../../state/src/versions/versions.js';
import type { Notice, NoticeKind } from '../notices/notices.js';
import {
  type Allowance,
  computeBillAllowance,
  computeSignedAllowance,
  NO_ALLOWANCE,
} from './allowance.js';
import { addDebit, type Billed, type Books, type Movements, type PeriodAccount } from './books.js';
import {
  compareWithLimit,
  joinReports,
  type Omission,
  type PeriodRef,
  type Report,
} from './difference.js';
import type { BilledEnd } from './meter.js';
import { computeOwnEnergy, markOwn, type OwnPeriod } from './own.js';
import { NOTES_MS } from './ownNotes.js';
import { checkBill, computeBill, readSettled } from './period.js';
import type { SettledPeriod } from './record.js';
import { type Debits, RULES, verifyDebits } from './verify.js';

/** Where a period's leaves are, as a node says, and what the home has signed for it. */
export interface PeriodInput extends PeriodRef {
  readonly indexes: readonly bigint[];
  readonly own: OwnPeriod;
}

export interface Context {
  readonly leaves: Leaves;
  readonly account: AccountId;
  readonly books: Books;
}

export interface Explained {
  readonly account: PeriodAccount;
  readonly report?: Partial<Report>;
  /** Why the period's bill cannot be recomputed. */
  readonly unproved?: NoticeKind | undefined;
  /** Present if a new version of the record was checked. */
  readonly end?: BilledEnd | undefined;
  /** What the running totals will lose beside the record. */
  readonly prepaid?: bigint;
  /** Locked money that a warning has reported. */
  readonly reportedLock?: bigint;
  /** The money that has moved for a bill that cannot be recomputed. */
  readonly unprovedMoney?: Movements['unprovedMoney'];
}

interface Period extends Context {
  readonly market: MarketConfig;
  readonly index: PeriodIndex;
  readonly startMs: bigint;
  readonly input: PeriodInput;
  readonly signed: Allowance;
}

/** A period whose money has not all moved is given up this long after its end. */
const OVERDUE_MS = 2n * BigInt(DAY_MS);
/** More corrections of one period than this allow no further debit. */
const MAX_VERSIONS = 64;

const isBilled = (type: EntryType): boolean => RULES[type].by === 'recomputed';
const isPrepaid = (type: EntryType): boolean => ['transfer', 'forfeit', 'handling'].includes(type);

const sumDebits = (debits: Debits, isCounted: (type: EntryType) => boolean): bigint =>
  sumOf(Object.entries(debits).map(([type, sum]) => (isCounted(type as EntryType) ? sum : 0n)));

/** The first moment at which a household can have signed or paid for the period. */
function findFirstMs({ market, index }: Period, isNegotiated: boolean): bigint {
  const { opens, deliveryStart, deliveryEnd } = periodTimes(market, index);
  if (hasTrait(market.mechanism, 'sharesByMeter')) return deliveryEnd;
  return isNegotiated ? deliveryStart - BigInt(MAX_PERIODS_AHEAD) * market.periodMs : opens;
}

/** Why the home may lack a signature that the household has given for the period. */
function findUnseen(period: Period, mayBeListedEarlier: boolean): NoticeKind | undefined {
  const { books, input, startMs, market } = period;
  if (input.own.orders?.isUnproved) return 'withheld';
  if (startMs < books.reconciledMs - NOTES_MS) return 'expired';
  if (!mayBeListedEarlier && hasTrait(market.mechanism, 'negotiatesContracts')) return undefined;
  const { signedSinceMs } = books;
  const isEarlier = signedSinceMs > 0n && findFirstMs(period, mayBeListedEarlier) < signedSinceMs;
  return isEarlier ? 'earlier' : undefined;
}

/**
 * A signature allows these debits, but does not prove that they were due: no proof shows who has
 * lost a reveal, or the price of an offer that was taken.
 */
const WARNINGS: Partial<Record<EntryType, NoticeKind>> = { forfeit: 'forfeit', transfer: 'resale' };

const warn = (kind: NoticeKind | undefined, { startMs }: Period, amount: bigint): Notice[] =>
  kind && amount > 0n ? [{ kind, atMs: startMs, amount }] : [];

/** Without the allowance of a `bill`, only signatures explain a payment. */
function judgeDebits(period: Period, account: PeriodAccount, bill?: Partial<Allowance>): Explained {
  const { market, startMs, signed } = period;
  const unseen = findUnseen(period, hasTrait(market.mechanism, 'negotiatesContracts'));
  let { accepted } = account;
  // What a tie or a resale pays before delivery can stay locked until the bill.
  const locks = signed.locks + account.credits + account.resaleGains;
  const allowance = { ...signed, locks, ...bill };
  const reports = verifyDebits(account, allowance).map((verdict): Partial<Report> => {
    const { type, rule, excess, difference } = verdict;
    const amount = account.pending[type] ?? 0n;
    const isUnproved = (rule.by === 'signed' || !bill) && unseen !== undefined && excess > 0n;
    accepted = addDebit(accepted, type, isUnproved || type === 'lock' ? amount : amount - excess);
    const notices = warn(WARNINGS[type], period, amount - excess);
    if (isUnproved)
      return { notices: [...notices, ...warn(unseen, period, excess)], omissions: ['order'] };
    return { notices, differences: difference ? markOwn([{ ...difference, startMs }]) : [] };
  });
  return {
    account: { ...account, accepted, pending: {} },
    report: joinReports(reports),
    prepaid: sumDebits(account.pending, isPrepaid),
  };
}

/** Takes a period's money as it has moved. The warning counts the home's export as income. */
function giveUp(period: Period, account: PeriodAccount, kind: NoticeKind): Explained {
  const { leaves, input, market } = period;
  const isFirst = account.state !== 'unproved' && account.version === 0;
  const meter = leaves.read(ACCOUNTS, period.account)?.partner;
  const isOwnMarket = meter && leaves.read(METERS, meter)?.market === market.id;
  const own =
    isFirst && isOwnMarket && kind !== 'earlier' ? computeOwnEnergy(input.own) : undefined;
  const { held, pending, accepted } = account;
  const debits =
    sumDebits(pending, (type) => type !== 'lock') + (isFirst ? sumDebits(accepted, isBilled) : 0n);
  const credits = account.version === 0 || account.state === 'unproved' ? account.credits : 0n;
  const loss = largest(debits + (own?.exportWh ?? 0n) * market.params.feedIn - credits, 0n) + held;
  const omission: Omission = kind === 'parked' ? 'unwound' : 'earlier';
  return {
    account: { ...account, state: 'unproved', pending: {}, credits: 0n, held: 0n },
    unproved: kind,
    unprovedMoney: { credits, debits },
    reportedLock: held,
    prepaid: sumDebits(pending, isPrepaid),
    report: { notices: warn(kind, period, loss), omissions: [omission] },
  };
}

const isLate = ({ leaves, startMs, market }: Period): boolean =>
  leaves.timeMs > startMs + market.periodMs + OVERDUE_MS;

/** Ends the wait for an overdue period. It warns of its lock and of the money that is `due`. */
function closeOverdue(period: Period, explained: Explained, due: bigint): Explained {
  const { account, report = {} } = explained;
  return {
    ...explained,
    account: { ...account, state: 'finished', held: 0n },
    reportedLock: account.held,
    report: joinReports([
      report,
      { notices: warn('parked', period, largest(due, 0n) + account.held) },
    ]),
  };
}

function explainUnsettled(period: Period, old: PeriodAccount): Explained {
  const { leaves, market, index } = period;
  if (index <= (goneBy(market, leaves.timeMs) ?? -1n)) return giveUp(period, old, 'expired');
  const judged = judgeDebits(period, old);
  if (!isLate(period)) return judged;
  // After an outage, the chain keeps a period open for late readings. Only then it may hold locks.
  const isOpen = leaves.read(PERIODS, { market: market.id, period: index }) !== undefined;
  const account = { ...judged.account, held: isOpen ? judged.account.held : 0n };
  const paid = sumDebits(account.accepted, isBilled) - account.credits;
  return closeOverdue(period, { ...judged, account }, paid);
}

/** Oldest first. Only the newest one is checked. */
function readVersions(
  { leaves, account, market, index }: Period,
  record: Settlement,
): Settlement[] {
  const older = Array.from({ length: Math.min(record.version, MAX_VERSIONS) - 1 }, (_, i) => {
    const key = { market: market.id, period: index, account, version: BigInt(i + 1) };
    return leaves.read(OLD_SETTLEMENTS, key) ?? record;
  });
  return [...older, record];
}

/** What was paid before the bill has to fit the bill too. */
function reopenPayments(account: PeriodAccount): PeriodAccount {
  if (account.version > 0) return account;
  let { accepted, pending } = account;
  for (const [type, amount] of Object.entries(accepted) as [EntryType, bigint][]) {
    if (!isBilled(type)) continue;
    accepted = addDebit(accepted, type, -amount);
    pending = addDebit(pending, type, amount);
  }
  return { ...account, accepted, pending };
}

const keepsTotals = ({ leaves, market, index }: Period): boolean =>
  supports(findPeriodVersion(leaves.chain, market, index), 'keepsTotals');

/** What a bill adds to the figures, after its debits are `accepted`. */
function computeBilled(
  period: Period,
  settled: SettledPeriod,
  account: PeriodAccount,
): Omit<Billed, 'unpaid'> {
  const { record } = settled;
  const { net, unpaid, withheld } = computeBill(settled);
  const hasTotals = keepsTotals(period);
  const isEstimate = record.quality === 'substitute';
  const exportWh = computeOwnEnergy(period.input.own)?.exportWh ?? 0n;
  const unpaidExport = largest(exportWh - record.exportWh, 0n) * period.market.params.feedIn;
  const cost = isEstimate ? record.gridCharge + unpaidExport : 0n;
  const estimated = largest<bigint>(account.billed.estimated, cost);
  return {
    owed: net - unpaid - account.credits + sumDebits(account.accepted, isBilled),
    withheld,
    estimated,
    corrected: isEstimate ? 0n : estimated,
    totals: hasTotals ? net : 0n,
    totalImportWh: hasTotals ? record.importWh : 0n,
    totalExportWh: hasTotals ? record.exportWh : 0n,
  };
}

/** A correction may keep the first penalty, so that has to be the one that was checked. */
function checkFirstPenalty(
  period: Period,
  { record, first }: SettledPeriod,
  old: PeriodAccount,
): Partial<Report> {
  if (record.version === 1) return {};
  if (old.version === 0) return { notices: warn('earlier', period, first.penalty) };
  const differences = compareWithLimit('penalty', old.firstPenalty, first.penalty);
  return { differences: markOwn(differences.map((one) => ({ ...one, startMs: period.startMs }))) };
}

function explainSettled(period: Period, old: PeriodAccount, settled: SettledPeriod): Explained {
  const { leaves, books, market, index, startMs, input } = period;
  const { record, first, contracts, tied } = settled;
  const allowance = computeBillAllowance(settled, readVersions(period, record));
  const judged = judgeDebits(period, reopenPayments(old), allowance);
  const mayBeListedEarlier = contracts.some(
    (one) => one.isNegotiated && one.madeHeight <= (books.unlistedHeight ?? one.madeHeight),
  );
  // A quote for a tie can be signed as far ahead as a listing.
  const unseen = findUnseen(period, mayBeListedEarlier || tied !== undefined);
  const { own } = input;
  const query = {
    account: period.account,
    period: index,
    own,
    unseen,
    checksOrders: old.version === 0,
    resaleGains: old.resaleGains,
  };
  const isNew = record.version !== old.version;
  const checks = isNew
    ? [checkBill(leaves, settled, query), checkFirstPenalty(period, settled, old)]
    : [];
  // A call and a tie are paid before delivery, so those entries may be older than the books.
  const isPaidEarly = tied !== undefined || market.params.payment === 'contract';
  const isInherited =
    isPaidEarly && books.sinceMs > 0n && findFirstMs(period, tied !== undefined) < books.sinceMs;
  const billed = computeBilled(period, settled, judged.account);
  const unpaid = sumOf(Object.values(allowance)) - sumDebits(judged.account.accepted, isBilled);
  const isOpen = contracts.some((one) => one.isUnpaid) || (tied?.pendingWh ?? 0n) > 0n;
  const end = {
    endMs: startMs + market.periodMs,
    own: own.end?.isAmbiguous || !keepsTotals(period) ? undefined : own.end,
    isMetered: record.quality !== 'substitute',
    prices: { retail: market.params.retail, feedIn: market.params.feedIn },
  };
  const explained: Explained = {
    ...judged,
    account: {
      ...judged.account,
      billed: { ...billed, owed: isInherited ? 0n : billed.owed, unpaid: largest(unpaid, 0n) },
      version: record.version,
      firstPenalty: first.penalty,
      state: isOpen ? 'open' : 'finished',
      held: isOpen ? old.held : 0n,
    },
    report: joinReports([...checks, judged.report ?? {}]),
    unproved: isInherited ? 'earlier' : undefined,
    end: isNew ? end : undefined,
  };
  return isOpen && isLate(period)
    ? closeOverdue(period, explained, computeBill(settled).unpaid)
    : explained;
}

/** The period was billed before the books began, or so long ago that they have dropped it. */
function isBilledEarlier(period: Period, { version }: PeriodAccount): boolean {
  const { leaves, books, market, index } = period;
  // An outage postpones the settlement.
  const settledMs = leaves.read(CLOSED, { market: market.id, period: index })?.settleAtMs ?? 0n;
  const keptMs = NOTES_MS + BigInt(market.params.correctionDays) * BigInt(DAY_MS);
  const isDropped = index * market.periodMs < books.reconciledMs - keptMs;
  return version === 0 && (settledMs <= books.sinceMs || isDropped);
}

export const isOverdue = (account: PeriodAccount, periodMs: bigint, nowMs: bigint): boolean =>
  account.state === 'open' && (account.period + 1n) * periodMs + OVERDUE_MS < nowMs;

export function explainPeriod(
  context: Context,
  given: PeriodAccount,
  input: PeriodInput,
): Explained {
  const { leaves, account: id } = context;
  const account = { ...given, isUnread: false };
  const market = marketOf(leaves.chain, given.market, given.period);
  if (market === undefined) {
    const differences = verifyDebits(account, NO_ALLOWANCE).flatMap((one) => one.difference ?? []);
    return {
      account: { ...account, pending: {}, held: 0n, state: 'finished' },
      report: { differences: markOwn(differences) },
    };
  }
  const index = given.period as PeriodIndex;
  const connection = leaves.read(ACCOUNTS, id) ?? { pMaxImportW: 0n, pMaxExportW: 0n };
  const signed = computeSignedAllowance(market, connection, input.own.orders);
  const period = { ...context, market, index, input, signed, startMs: index * market.periodMs };
  // A new lock needs no leaves of its period.
  if (!given.isUnread && !isOverdue(given, market.periodMs, leaves.timeMs))
    return judgeDebits(period, account);
  const settled = readSettled(leaves, {
    account: id,
    market,
    period: index,
    indexes: input.indexes,
  });
  if (settled === 'busy') return { account: { ...given, isUnread: true } };
  if (settled === 'faulty') return giveUp(period, account, 'parked');
  if (settled !== 'unsettled' && isBilledEarlier(period, given))
    return giveUp(period, account, 'earlier');
  if (given.state === 'unproved') return giveUp(period, account, 'parked');
  return settled === 'unsettled'
    ? explainUnsettled(period, account)
    : explainSettled(period, account, settled);
}
