// Explains the journal entries of one delivery period by its proved bill and by what the household
// has signed for it (light-clients 5.3).
import { largest, type PeriodIndex, sumOf } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_PERIODS_AHEAD } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import { netOf } from '../../../core/src/totals.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { goneBy, periodTimes } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import type { EntryType } from '../../../state/src/ledger/ledger.js';
import { ACCOUNTS, OLD_SETTLEMENTS, PERIODS, type Settlement } from '../../../state/src/schema.js';
import { billOf } from '../../../state/src/totals/totals.js';
import { findPeriodVersion } from '../../../state/src/versions/versions.js';
import type { NoticeKind } from '../notices/notices.js';
import {
  type Allowance,
  computeBillAllowance,
  computeSignedAllowance,
  NO_ALLOWANCE,
  type Versions,
} from './allowance.js';
import { addDebit, type Billed, type Books, NO_BILL, type PeriodAccount } from './books.js';
import { joinReports, type Omission, type PeriodRef, type Report } from './difference.js';
import type { BilledEnd } from './meter.js';
import { computeOwnEnergy, type OwnPeriod } from './own.js';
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
}

interface Period extends Context {
  readonly market: MarketConfig;
  readonly index: PeriodIndex;
  readonly startMs: bigint;
  readonly input: PeriodInput;
  readonly signed: Allowance;
}

/** A period without a bill is given up this long after its end. */
export const OVERDUE_MS = 2n * BigInt(DAY_MS);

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
function findUnseen(period: Period, isNegotiated: boolean): NoticeKind | undefined {
  const { books, input, startMs } = period;
  if (input.own.orders?.isUnproved) return 'withheld';
  if (startMs < books.reconciledMs - NOTES_MS) return 'expired';
  const { signedSinceMs } = books;
  const isEarlier = signedSinceMs > 0n && findFirstMs(period, isNegotiated) < signedSinceMs;
  return isEarlier ? 'earlier' : undefined;
}

/** A signature allows these debits, but does not prove that they were due. */
function findSignedWarning(type: EntryType, { orders }: OwnPeriod): NoticeKind | undefined {
  // No proof shows whether the home or the chain has lost the reveal.
  if (type === 'forfeit') return 'forfeit';
  // Whoever takes an offer signs only its id.
  return type === 'transfer' && orders?.unlimited.includes('energy') ? 'resale' : undefined;
}

function judgeDebits(period: Period, account: PeriodAccount, allowance: Allowance): Explained {
  const { market, startMs } = period;
  const unseen = findUnseen(period, hasTrait(market.mechanism, 'negotiatesContracts'));
  let { accepted } = account;
  const reports = verifyDebits(account, allowance).map((verdict): Partial<Report> => {
    const { type, rule, excess, difference } = verdict;
    const amount = account.pending[type] ?? 0n;
    // Before the bill, only a signature explains a payment.
    const needsSignature = rule.by === 'signed' || account.reported === 0;
    const isUnproved = needsSignature && unseen !== undefined && excess > 0n;
    accepted = addDebit(accepted, type, isUnproved || type === 'lock' ? amount : amount - excess);
    const kind = findSignedWarning(type, period.input.own);
    const notices =
      kind && amount > excess ? [{ kind, atMs: startMs, amount: amount - excess }] : [];
    if (!isUnproved) {
      const basis = needsSignature && { isByOwnNotes: true as const };
      return { notices, differences: difference ? [{ ...difference, startMs, ...basis }] : [] };
    }
    // A payment for energy is judged again with its bill.
    const more = isBilled(type) ? [] : [{ kind: unseen, atMs: startMs, amount: excess }];
    return { notices: [...notices, ...more], omissions: ['order'] };
  });
  return {
    account: { ...account, accepted, pending: {} },
    report: joinReports(reports),
    prepaid: sumDebits(account.pending, isPrepaid),
  };
}

/** Takes a period's money as it has moved. The warning counts the home's export as income. */
function giveUp(period: Period, account: PeriodAccount, kind: NoticeKind): Explained {
  const { input, market, startMs } = period;
  const isFirst = account.state !== 'unproved' && account.version === 0;
  const exportWh = isFirst ? (computeOwnEnergy(input.own)?.exportWh ?? 0n) : 0n;
  const isMoney = (type: EntryType): boolean => type !== 'lock';
  const earlier = isFirst ? sumDebits(account.accepted, isBilled) : 0n;
  const income = account.version === 0 || account.state === 'unproved' ? account.credits : 0n;
  const amount =
    sumDebits(account.pending, isMoney) + earlier + exportWh * market.params.feedIn - income;
  const { held } = account;
  const loss = largest(amount, 0n) + held;
  const omission: Omission = kind === 'parked' ? 'unwound' : 'earlier';
  return {
    account: { ...account, state: 'unproved', pending: {}, credits: 0n, held: 0n },
    unproved: kind,
    reportedLock: held,
    prepaid: sumDebits(account.pending, isPrepaid),
    report: {
      notices: loss > 0n ? [{ kind, atMs: startMs, amount: loss }] : [],
      omissions: [omission],
    },
  };
}

function explainUnsettled(period: Period, account: PeriodAccount): Explained {
  const { leaves, market, index, startMs } = period;
  if (index <= (goneBy(market, leaves.timeMs) ?? -1n)) return giveUp(period, account, 'expired');
  const judged = judgeDebits(period, { ...account, reported: 0 }, period.signed);
  const kept = { ...judged.account, reported: account.reported };
  if (leaves.timeMs <= startMs + market.periodMs + OVERDUE_MS) return { ...judged, account: kept };
  // After an outage, the chain keeps a period open for late readings.
  const isOpen = leaves.read(PERIODS, { market: market.id, period: index }) !== undefined;
  const paid = sumDebits(kept.accepted, isBilled) - kept.credits;
  const amount = largest(paid, 0n) + (isOpen ? kept.held : 0n);
  const notices = amount > 0n ? [{ kind: 'parked', atMs: startMs, amount } as const] : [];
  return {
    ...judged,
    account: { ...kept, state: 'finished', held: 0n },
    reportedLock: isOpen ? kept.held : 0n,
    report: joinReports([judged.report ?? {}, { notices }]),
  };
}

function readVersions(period: Period, { record }: SettledPeriod, reported: number): Versions {
  const { leaves, account, market, index } = period;
  const before = Math.max(record.version - reported, 0);
  const records: Settlement[] = [];
  for (let version = Math.max(before, 1); version < record.version; version++) {
    const key = { market: market.id, period: index, account, version: BigInt(version) };
    records.push(leaves.read(OLD_SETTLEMENTS, key) ?? record);
  }
  return { records: [...records, record], isPaidBefore: before > 0 };
}

/** What the bill adds to the running totals. */
function computeTotals(period: Period, settled: SettledPeriod, versions: Versions): Billed {
  const { leaves, market, index } = period;
  if (!supports(findPeriodVersion(leaves.chain, market, index), 'keepsTotals')) return NO_BILL;
  const { record, position } = settled;
  const before = versions.isPaidBefore ? versions.records[0] : undefined;
  const computeNet = (one: Settlement): bigint => netOf(billOf(market, one, position));
  return {
    ...NO_BILL,
    totals: before ? computeNet(record) - computeNet(before) : computeBill(settled).net,
    totalImportWh: record.importWh - (before?.importWh ?? 0n),
    totalExportWh: record.exportWh - (before?.exportWh ?? 0n),
  };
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

function explainSettled(period: Period, old: PeriodAccount, settled: SettledPeriod): Explained {
  const { leaves, books, market, index, startMs, input } = period;
  const { record, contracts, tied } = settled;
  const versions = readVersions(period, settled, old.reported);
  const allowance = { ...period.signed, ...computeBillAllowance(settled, versions) };
  const judged = judgeDebits(period, { ...reopenPayments(old), reported: 1 }, allowance);
  const isNegotiated = contracts.some((one) => one.isNegotiated);
  const isNew = record.version !== old.version;
  const unseen = findUnseen(period, isNegotiated);
  const checksOrders = old.version === 0 && !versions.isPaidBefore;
  const query = { account: period.account, period: index, own: input.own, unseen, checksOrders };
  const { net, unpaid, withheld } = computeBill(settled);
  const { accepted, credits } = judged.account;
  const paid = sumDebits(accepted, isBilled);
  const { energy, sharedEnergy, gridCharge, fees, penalty, fine, corrections } = allowance;
  const charges = energy + sharedEnergy + gridCharge + fees + penalty + fine + corrections;
  // A call and a tie are paid before delivery, so those entries may be older than the books.
  const isPaidEarly = tied !== undefined || market.params.payment === 'contract';
  const isOlder = books.sinceMs > 0n && findFirstMs(period, tied !== undefined) < books.sinceMs;
  const isInherited = versions.isPaidBefore || (isPaidEarly && isOlder);
  const billed = {
    ...computeTotals(period, settled, versions),
    owed: isInherited ? 0n : net - unpaid - withheld - credits + paid,
    unpaid: largest(charges - paid, 0n),
    estimated: record.quality === 'substitute' ? record.gridCharge : 0n,
  };
  const isOpen = contracts.some((one) => one.isUnpaid) || (tied?.pendingWh ?? 0n) > 0n;
  const { end } = input.own;
  return {
    account: {
      ...judged.account,
      billed: { ...billed, totals: billed.totals - withheld },
      reported: old.reported,
      version: record.version,
      state: isOpen ? 'open' : 'finished',
      held: isOpen ? old.held : 0n,
    },
    report: joinReports([isNew ? checkBill(leaves, settled, query) : {}, judged.report ?? {}]),
    unproved: isInherited ? 'earlier' : undefined,
    prepaid: judged.prepaid ?? 0n,
    end: !isNew
      ? undefined
      : {
          endMs: startMs + market.periodMs,
          own: end?.isAmbiguous ? undefined : end,
          isMetered: record.quality !== 'substitute',
          prices: { retail: market.params.retail, feedIn: market.params.feedIn },
        },
  };
}

export const isOverdue = (account: PeriodAccount, periodMs: bigint, nowMs: bigint): boolean =>
  account.state === 'open' &&
  account.version === 0 &&
  (account.period + 1n) * periodMs + OVERDUE_MS < nowMs;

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
      report: { differences },
    };
  }
  const index = given.period as PeriodIndex;
  const connection = leaves.read(ACCOUNTS, id) ?? { pMaxImportW: 0n, pMaxExportW: 0n };
  const signed = computeSignedAllowance(market, connection, input.own.orders);
  const period = { ...context, market, index, input, signed, startMs: index * market.periodMs };
  // A new lock needs no leaves of its period.
  if (!given.isUnread && !isOverdue(given, market.periodMs, leaves.timeMs))
    return judgeDebits(period, account, signed);
  const settled = readSettled(leaves, {
    account: id,
    market,
    period: index,
    indexes: input.indexes,
  });
  if (settled === 'busy') return { account: { ...given, isUnread: true } };
  if (settled === 'faulty' || given.state === 'unproved') return giveUp(period, account, 'parked');
  return settled === 'unsettled'
    ? explainUnsettled(period, account)
    : explainSettled(period, account, settled);
}
