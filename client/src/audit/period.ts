// Reads a household's bill of one delivery period from proved leaves, and checks it (light-clients
// 5.1, 5.2).
import { largest, type PeriodIndex } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { netOf } from '../../../core/src/totals.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { PARKED, UNWOUND } from '../../../state/src/parking/tables.js';
import {
  ACCOUNTS,
  CLOSED,
  CORRECTIONS,
  OLD_SETTLEMENTS,
  POSITIONS,
  SETTLEMENTS,
} from '../../../state/src/schema.js';
import { TIE_POSITIONS } from '../../../state/src/ties/tables.js';
import { addTiePosition, billOf } from '../../../state/src/totals/totals.js';
import type { NoticeKind } from '../notices/notices.js';
import { readContracts } from './contracts.js';
import { joinReports, type Report } from './difference.js';
import { checkBids, checkEnergy, type OwnPeriod } from './own.js';
import { checkRecord, type SettledPeriod, sumContracts } from './record.js';

interface PeriodQuery {
  readonly account: AccountId;
  /** With the parameters of the period. */
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  /** Of the household's contracts, as a node lists them. */
  readonly indexes: readonly bigint[];
}

export interface PeriodBill {
  /** Income is positive. */
  readonly net: bigint;
  /** The part of `net` whose money has not moved yet. */
  readonly unpaid: bigint;
  /** The most by which a correction may pay less than its record says (settlement 3.5c). */
  readonly withheld: bigint;
}

export function computeBill(settled: SettledPeriod): PeriodBill {
  const { market, record, first, position, tied, contracts } = settled;
  const subsidy = sumContracts(contracts, (one) => one.subsidy);
  return {
    net: netOf(addTiePosition(billOf(market, record, position), tied)) + subsidy,
    unpaid: sumContracts(contracts, (one) => (one.isUnpaid ? one.energyMoney - one.fees : 0n)),
    withheld: record.version > 1 ? first.penalty - record.penalty + record.penaltyShare : 0n,
  };
}

export function readSettled(
  leaves: Leaves,
  query: PeriodQuery,
): SettledPeriod | 'unsettled' | 'busy' | 'faulty' {
  const { read, chain } = leaves;
  const { account, market, period, indexes } = query;
  const at = { market: market.id, period };
  const key = { ...at, account };
  const meter = read(ACCOUNTS, account)?.partner;
  const [record, position] = [read(SETTLEMENTS, key), read(POSITIONS, key)];
  const isClosed = read(CLOSED, at) !== undefined;
  const isQueued = meter !== undefined && read(CORRECTIONS, { ...at, meter }) !== undefined;
  const mayHaveTies =
    supports(chain.version, 'tieOffer') && !hasTrait(market.mechanism, 'sharesByMeter');
  const tied = mayHaveTies ? read(TIE_POSITIONS, key) : undefined;
  const keys = indexes.map((index) => ({ ...at, index }));
  const contracts = readContracts(leaves, market, { account, keys });
  if (supports(chain.version, 'parksSteps') && (read(PARKED, at) ?? read(UNWOUND, at)))
    return 'faulty';
  if (record === undefined) return 'unsettled';
  if (!isClosed || isQueued) return 'busy';
  const old = record.version > 1 ? read(OLD_SETTLEMENTS, { ...key, version: 1n }) : undefined;
  return { market, record, first: old ?? record, position, tied, contracts };
}

export interface BillQuery {
  readonly account: AccountId;
  readonly period: PeriodIndex;
  readonly own: OwnPeriod;
  /** A correction changes no contract, so the orders are checked with the first version. */
  readonly checksOrders: boolean;
  /** What resales have paid to the household in the period. */
  readonly resaleGains: bigint;
  /** Why the home may lack one of the household's signatures for the period. */
  readonly unseen: NoticeKind | undefined;
}

/** Without all signatures, a trade that they do not cover is a warning of what it has cost. */
function checkOrders(settled: SettledPeriod, query: BillQuery): Partial<Report> {
  const { market, record } = settled;
  const { own, unseen, period } = query;
  const { overpaid, ...found } = checkBids(settled, own.orders);
  const atMs = period * market.periodMs;
  const { retail, feedIn } = market.params;
  const gridOnly = record.exportWh * feedIn - record.importWh * retail;
  // A trade can cause a penalty or a fine, and still leave a lower bill than the grid's.
  const sanctions = record.penalty + largest(-record.reward, 0n);
  const amount = largest(gridOnly - computeBill(settled).net, sanctions);
  const isUnlimited = found.omissions?.includes('order');
  const loss = isUnlimited
    ? largest(largest(overpaid, amount) - query.resaleGains, sanctions)
    : overpaid - query.resaleGains;
  const report = {
    ...found,
    notices: loss > 0n ? [{ kind: 'resale', atMs, amount: loss } as const] : [],
  };
  if (unseen === undefined || !report.differences?.length) return report;
  const notices = amount > 0n ? [{ kind: unseen, atMs, amount }] : [];
  return { omissions: ['order'], notices };
}

/** A bill follows from the period's terms, the home's meter, and the orders that were signed. */
export function checkBill(leaves: Leaves, settled: SettledPeriod, query: BillQuery): Report {
  const { account, period, own } = query;
  const meter = leaves.read(ACCOUNTS, account)?.partner;
  const report = joinReports([
    { differences: checkRecord(settled) },
    meter ? checkEnergy(leaves, settled, { meter, period, own }) : { omissions: ['meter'] },
    query.checksOrders ? checkOrders(settled, query) : {},
  ]);
  const startMs = period * settled.market.periodMs;
  return { ...report, differences: report.differences.map((one) => ({ ...one, startMs })) };
}
