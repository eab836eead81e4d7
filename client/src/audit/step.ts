// One step of a household's audit, as a pure function of proved leaves and of the home's own books
// (light-clients 5.3). The books say what the running totals and the balance should be. A node's
// list of changes says which periods to read; their records and the payments outside any period
// move the books, which must then agree with the chain. `busbar verify` repeats a step from a saved
// file.
import { largest, type PeriodIndex, sumOf, least } from '../../../core/src/amount.js';
import { type AccountId, parseAccount } from '../../../core/src/ids.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { hasTrait, takesMeters } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import { netOf } from '../../../core/src/totals.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { goneBy, periodTimes } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import { MANDATES } from '../../../state/src/mandates/tables.js';
import { GAP_CORRECTIONS } from '../../../state/src/meters/tables.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import { ACCOUNTS, BALANCES, CURSOR, type PeriodKey, PERIODS } from '../../../state/src/schema.js';
import { NOTED } from '../../../state/src/totals/tables.js';
import { computeBond } from '../../../state/src/markets/bonds.js';
import { findPeriodVersion } from '../../../state/src/versions/versions.js';
import { type Books, formatKey, NOTES_MS, type PeriodEntry, type Sums } from './books.js';
import {
  compareExactly,
  compareWithLimit,
  type Difference,
  joinReports,
  type Omission,
  type PeriodRef,
  type Report,
} from './difference.js';
import type { OwnPeriod } from './own.js';
import { auditPeriod, type PeriodBill } from './period.js';
import { addProvedRules } from './rules.js';
import { readSums, type SumsQuery } from './sums.js';

export interface StepPeriod extends PeriodRef {
  readonly indexes: readonly bigint[];
  readonly own: OwnPeriod;
}

export interface StepInput extends Omit<SumsQuery, 'account'> {
  readonly account: string;
  /** Absent in the first step, which only opens the books. They have the node's changes. */
  readonly books: Books | undefined;
  /** Those of the books' unread periods that this step reads. */
  readonly periods: readonly StepPeriod[];
  /** For opening the books: the periods with payments that the totals do not include yet. */
  readonly notes?: readonly PeriodRef[];
  /** Any period that is parked now. */
  readonly parked?: PeriodRef | undefined;
  /** The changes and claims are those of the header's height. */
  readonly isCurrent: boolean;
}

export interface StepResult {
  readonly books: Books;
  readonly report: Report;
  /** The settlement records that were priced again. */
  readonly records: number;
  /** The totals and the balance were compared with the books, and agree. */
  readonly isAgreed: boolean;
}

interface Context {
  readonly leaves: Leaves;
  readonly account: AccountId;
}

type Draft = { -readonly [K in keyof Books]: Books[K] };

const NO_BILL: PeriodBill = {
  version: 0,
  net: 0n,
  unpaid: 0n,
  importWh: 0n,
  exportWh: 0n,
  tolerance: 0n,
};

const readGaps = ({ leaves: { read, chain }, account }: Context) =>
  (supports(chain.version, 'squaresGaps') && read(GAP_CORRECTIONS, account)?.corrections) || [];

const readMandateEnd = ({ leaves: { read, chain }, account }: Context): bigint =>
  (supports(chain.version, 'mandate') && read(MANDATES, account)?.untilMs) || 0n;

function addTo(books: Draft, change: Partial<Sums>): void {
  const { balance = 0n, totals = 0n, totalImportWh = 0n, totalExportWh = 0n } = change;
  const old = books.expected;
  books.expected = {
    balance: old.balance + balance,
    totals: old.totals + totals,
    totalImportWh: old.totalImportWh + totalImportWh,
    totalExportWh: old.totalExportWh + totalExportWh,
  };
}

const addDoubt = (books: Draft, doubt: Omission): void => {
  if (!books.doubts.includes(doubt)) books.doubts = [...books.doubts, doubt];
};

/** The one correction of a long gap has no records to price, so it is shown instead. */
function bookGaps(context: Context, books: Draft): Partial<Report> {
  const added = readGaps(context).filter(({ height }) => height > books.gapHeight);
  const notices = added.map((gap) => {
    const amount = gap.meteredMoney - gap.estimatedMoney;
    const energy = { totalImportWh: gap.importWh - gap.estimatedWh, totalExportWh: gap.exportWh };
    addTo(books, { balance: amount, totals: amount, ...energy });
    books.gapHeight = gap.height;
    return { kind: 'gap', amount } as const;
  });
  return { notices };
}

/** A forfeit is at most the bond. With `bondByBid`, each bidding round can take a new one. */
function checkCharges({ leaves, account }: Context, market: MarketConfig, entry: PeriodEntry) {
  const owner = leaves.read(ACCOUNTS, account);
  const isSealed = owner !== undefined && hasTrait(market.mechanism, 'sealsBids');
  const isPerRound = market.params.bondByBid && hasTrait(market.mechanism, 'hasBiddingRounds');
  const count = isPerRound ? BigInt(market.params.biddingRounds) : 1n;
  const bond = isSealed ? count * computeBond(market, owner) : 0n;
  return compareWithLimit('forfeited', bond, entry.forfeited).map((one) => ({
    ...one,
    startMs: entry.period * market.periodMs,
    isByOwnNotes: true as const,
  }));
}

/** Replaces what the books had counted for a period by its bill. */
function bookBill({ leaves }: Context, books: Draft, entry: PeriodEntry, bill: PeriodBill) {
  const { chain } = leaves;
  const market = marketOf(chain, entry.market, entry.period);
  const old = entry.bill;
  const { net, importWh, exportWh } = bill;
  const counted = net + entry.extra - bill.unpaid;
  addTo(books, { balance: counted - entry.counted });
  const version = market && findPeriodVersion(chain, market, entry.period as PeriodIndex);
  if (version !== undefined && supports(version, 'keepsTotals'))
    addTo(books, {
      totals: net - (old?.net ?? 0n),
      totalImportWh: importWh - (old?.importWh ?? 0n),
      totalExportWh: exportWh - (old?.exportWh ?? 0n),
    });
  if (bill.version !== old?.version) books.tolerance += bill.tolerance;
  return { ...entry, counted, bill: { version: bill.version, net, importWh, exportWh } };
}

interface Read {
  readonly entry: PeriodEntry;
  readonly report?: Partial<Report>;
  readonly isPriced?: boolean;
}

/** Money of a period without a record counts as it moved, until the period is long overdue. */
function readUnsettled(
  context: Context,
  books: Draft,
  entry: PeriodEntry,
  market: MarketConfig,
): Read {
  const { opens, settle: settleMs } = periodTimes(market, entry.period as PeriodIndex);
  const lateMs = context.leaves.timeMs - settleMs;
  // After an outage, the chain keeps a period open for late readings.
  const key = { market: market.id, period: entry.period as PeriodIndex };
  const isOpen = context.leaves.read(PERIODS, key) !== undefined;
  const isOverdue = lateMs > (isOpen ? 7n : 1n) * BigInt(DAY_MS);
  if (isOverdue && isOpen) addDoubt(books, 'unwound');
  const isGone = entry.period <= (goneBy(market, context.leaves.timeMs) ?? -1n);
  if (isGone) addDoubt(books, 'earlier');
  if (entry.bill !== undefined) return { entry };
  if (isOverdue || isGone) return { entry: bookBill(context, books, entry, NO_BILL) };
  const mayHaveMoved =
    !hasTrait(market.mechanism, 'sharesByMeter') && opens <= context.leaves.timeMs;
  const counted = mayHaveMoved ? entry.moved : entry.extra;
  addTo(books, { balance: counted - entry.counted });
  return { entry: { ...entry, counted } };
}

function readPeriod(context: Context, books: Draft, given: PeriodEntry, hints: StepPeriod): Read {
  const { leaves, account } = context;
  const market = marketOf(leaves.chain, given.market, given.period);
  const entry = { ...given, isUnread: false };
  if (market === undefined) return { entry };
  const period = given.period as PeriodIndex;
  const { sinceMs, delegatedMs } = books;
  const result = auditPeriod(leaves, { ...hints, account, market, period, sinceMs, delegatedMs });
  if (result.status === 'busy') return { entry: given };
  if (result.status === 'faulty' || entry.wasFaulty) addDoubt(books, 'unwound');
  if (result.status === 'faulty') return { entry: { ...entry, wasFaulty: true } };
  const charges = checkCharges(context, market, entry);
  const checked = { ...entry, forfeited: 0n };
  if (result.status !== 'settled')
    return { ...readUnsettled(context, books, checked, market), report: { differences: charges } };
  const { bill, report } = result;
  const old = entry.bill;
  // A late record or correction can come for a period whose entry has left the books.
  const isForgotten = period * market.periodMs < books.reconciledMs - NOTES_MS;
  const wasWrittenOff = old?.version === 0;
  if (wasWrittenOff || (old === undefined && (result.isInherited || isForgotten)))
    addDoubt(books, 'earlier');
  const booked = bookBill(context, books, checked, bill);
  if (bill.version === old?.version) return { entry: booked, report: { differences: charges } };
  const amount = booked.bill.net - (old?.net ?? 0n);
  const notices =
    old !== undefined && old.version > 0 && amount !== 0n
      ? [{ kind: 'corrected', startMs: period * market.periodMs, amount } as const]
      : [];
  return {
    entry: booked,
    report: joinReports([report, { differences: charges, notices }]),
    isPriced: true,
  };
}

/** A period's prices are fixed before it begins. */
function checkTariffs({ leaves: { chain, timeMs } }: Context, books: Draft): Difference[] {
  const listPrices = ({ market: id, period }: PeriodRef): bigint[] => {
    const market = marketOf(chain, id, period);
    const { retail = 0n, feedIn = 0n, price = 0n } = market?.params ?? {};
    return [retail, feedIn, price, market ? wheelingOf(market) : 0n];
  };
  // The chain forgets a market's old terms after the periods that they priced.
  const kept = books.tariffs.filter(({ market: id, period }) => {
    const market = marketOf(chain, id);
    return market !== undefined && (period + 1n) * market.periodMs + 2n * BigInt(DAY_MS) > timeMs;
  });
  const differences = kept.flatMap(({ prices, ...ref }) =>
    listPrices(ref).flatMap((found, i) => compareExactly('price', prices[i] ?? 0n, found)),
  );
  books.tariffs = chain.markets.flatMap(({ id, periodMs, mechanism }) => {
    const ref = { market: id, period: timeMs / periodMs };
    return hasTrait(mechanism, 'publishesBooks') ? [] : [{ ...ref, prices: listPrices(ref) }];
  });
  return differences.map((one) => ({ ...one, isByOwnNotes: true }));
}

/** A surplus harms nobody, and ranking rewards and resales are paid without a record. */
function compareSums({ expected, tolerance, prepaid }: Books, found: Sums): Difference[] {
  const isTotalsOff = found.totals < expected.totals - tolerance - prepaid;
  const isShort = found.balance < expected.balance - tolerance;
  return [
    ...(isShort ? compareExactly('balance', expected.balance, found.balance) : []),
    ...(isTotalsOff ? compareExactly('totals', expected.totals, found.totals) : []),
    ...compareExactly('totalImportWh', expected.totalImportWh, found.totalImportWh),
    ...compareExactly('totalExportWh', expected.totalExportWh, found.totalExportWh),
  ].map((one) => ({ ...one, isByOwnNotes: true }));
}

/** After a long absence, the running totals have bills whose records the state has dropped. */
function findExpired({ leaves: { chain, timeMs } }: Context, books: Books, found: Sums) {
  const untilMs = chain.markets
    .filter(takesMeters)
    .map((market) => ((goneBy(market, timeMs) ?? -1n) + 1n) * market.periodMs)
    .reduce(largest, 0n);
  const { reconciledMs: sinceMs, doubts, expected } = books;
  if (sinceMs >= untilMs || !doubts.includes('earlier')) return undefined;
  return { kind: 'expired', sinceMs, untilMs, amount: found.totals - expected.totals } as const;
}

/** Compares the books with the chain, and continues from the chain's figures. */
function reconcile(context: Context, books: Draft, found: Sums): Partial<Report> {
  const differences = compareSums(books, found);
  const { doubts, tolerance } = books;
  const expired = findExpired(context, books, found);
  const billed = least(expired?.amount ?? 0n, 0n);
  const isExact = doubts.length === 0 && books.tolerance === 0n;
  const entered = isExact ? largest(books.expected.totals - found.totals, 0n) : 0n;
  books.prepaid = largest(books.prepaid - entered, 0n);
  books.expected = found;
  Object.assign(books, { tolerance: 0n, doubts: [], reconciledMs: context.leaves.timeMs });
  if (differences.length === 0) return {};
  if (doubts.length === 0) return { differences };
  const notices = differences
    .filter(({ subject }) => subject === 'balance')
    .map((one) => ({ kind: 'unexplained', amount: one.found - one.expected - billed }) as const)
    .filter(({ amount }) => amount < -tolerance);
  return { omissions: doubts, notices: expired ? [expired, ...notices] : notices };
}

function readPrepaid({ leaves, account }: Context, notes: readonly PeriodRef[]): bigint {
  const losses = notes.map(({ market, period }) => {
    const note = leaves.read(NOTED, { market, account, period: period as PeriodIndex });
    return note === undefined ? 0n : largest(-netOf(note), 0n);
  });
  return sumOf(losses);
}

function openBooks(context: Context, found: Sums, height: bigint, prepaid: bigint): Books {
  const { timeMs, read, chain } = context.leaves;
  // Empty totals show a household without bills only if the chain has always kept them.
  const isNew =
    found.totalImportWh + found.totalExportWh === 0n &&
    found.totals === 0n &&
    supports(chain.upgrades[0]?.from ?? chain.version, 'keepsTotals') &&
    (read(BALANCES, context.account)?.locked ?? 0n) === 0n;
  return {
    height,
    timeMs,
    reconciledMs: timeMs,
    sinceMs: isNew ? 0n : timeMs,
    delegatedMs: readMandateEnd(context),
    expected: found,
    prepaid,
    tolerance: 0n,
    doubts: [],
    periods: [],
    tariffs: [],
    correctedMs: [],
    gapHeight: readGaps(context).at(-1)?.height ?? 0n,
  };
}

export function runStep(given: Leaves, height: bigint, input: StepInput): StepResult | undefined {
  const { read, timeMs } = given;
  const context = { leaves: addProvedRules(given), account: parseAccount(input.account) };
  const found = readSums(context.leaves, { ...input, account: context.account });
  const isCalm = input.isCurrent && read(CURSOR, '')?.unfinished !== true;
  if (input.books === undefined)
    return isCalm
      ? {
          books: openBooks(context, found, height, readPrepaid(context, input.notes ?? [])),
          report: joinReports([]),
          records: 0,
          isAgreed: false,
        }
      : undefined;
  const delegatedMs = largest(input.books.delegatedMs, readMandateEnd(context));
  const books: Draft = { ...input.books, timeMs, delegatedMs };
  if (input.parked && read(PARKED, input.parked as PeriodKey)) addDoubt(books, 'unwound');
  const hints = new Map(input.periods.map((one) => [formatKey(one), one]));
  const reads = books.periods.map((entry): Read => {
    const own = hints.get(formatKey(entry));
    return own === undefined ? { entry } : readPeriod(context, books, entry, own);
  });
  books.periods = reads.map(({ entry }) => entry);
  const reports = [
    ...reads.map(({ report = {} }) => report),
    bookGaps(context, books),
    { differences: checkTariffs(context, books) },
  ];
  const isReady = isCalm && !books.periods.some(({ isUnread }) => isUnread);
  const outcome = isReady ? reconcile(context, books, found) : undefined;
  const records = reads.filter(({ isPriced }) => isPriced).length;
  const isAgreed = outcome !== undefined && Object.keys(outcome).length === 0;
  return { books, report: joinReports([...reports, outcome ?? {}]), records, isAgreed };
}
