// Audits one delivery period of a household over proved leaves, and says what it adds to the
// running totals and the balance (light-clients 5.1 to 5.3).
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { MAX_PERIODS_AHEAD } from '../../../core/src/limits.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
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
import { readContracts } from './contracts.js';
import { joinReports, type Report } from './difference.js';
import { checkBids, checkEnergy, type OwnPeriod } from './own.js';
import { checkRecord, type SettledPeriod, sumContracts } from './record.js';

export interface PeriodQuery {
  readonly account: AccountId;
  /** With the parameters of the period. */
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  /** Of the household's contracts, as a node lists them. */
  readonly indexes: readonly bigint[];
  readonly own: OwnPeriod;
  /** When the books were opened, in chain ms. */
  readonly sinceMs: bigint;
  /** See `Books.delegatedMs`. */
  readonly delegatedMs: bigint;
}

export interface PeriodBill {
  readonly version: number;
  /** Income is positive. */
  readonly net: bigint;
  /** The part of `net` whose money has not moved yet. */
  readonly unpaid: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** By how much the money of a correction may differ from its record (settlement 3.5c). */
  readonly tolerance: bigint;
}

export type PeriodResult =
  | { readonly status: 'unsettled' | 'busy' | 'faulty' }
  | {
      readonly status: 'settled';
      readonly bill: PeriodBill;
      readonly report: Report;
      /** Bids or payments for it may be older than the books. */
      readonly isInherited: boolean;
    };

/** The first moment at which a household can have bid or paid for a period. */
function findFirstMs({ market, contracts }: SettledPeriod, period: PeriodIndex): bigint {
  const { opens, deliveryStart, deliveryEnd } = periodTimes(market, period);
  if (hasTrait(market.mechanism, 'sharesByMeter')) return deliveryEnd;
  const listedMs = deliveryStart - BigInt(MAX_PERIODS_AHEAD) * market.periodMs;
  return contracts.some((one) => one.isNegotiated) ? listedMs : opens;
}

function computeBill(settled: SettledPeriod): PeriodBill {
  const { market, record, first, position, tied, contracts } = settled;
  const { version, importWh, exportWh } = record;
  const subsidy = sumContracts(contracts, (one) => one.subsidy);
  return {
    version,
    importWh,
    exportWh,
    net: netOf(addTiePosition(billOf(market, record, position), tied)) + subsidy,
    unpaid: sumContracts(contracts, (one) => (one.isUnpaid ? one.energyMoney - one.fees : 0n)),
    tolerance: version > 1 ? first.penalty + first.penaltyShare : 0n,
  };
}

export function readSettled(
  leaves: Leaves,
  query: Pick<PeriodQuery, 'account' | 'market' | 'period' | 'indexes'>,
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

export function auditPeriod(leaves: Leaves, query: PeriodQuery): PeriodResult {
  const { account, market, period, own } = query;
  const settled = readSettled(leaves, query);
  if (typeof settled === 'string') return { status: settled };
  const meter = leaves.read(ACCOUNTS, account)?.partner;
  const isInherited = query.sinceMs > 0n && findFirstMs(settled, period) < query.sinceMs;
  const isDelegated = periodTimes(market, period).opens < query.delegatedMs;
  const bids = checkBids(settled, isDelegated ? undefined : own.orders);
  const report = joinReports([
    { differences: checkRecord(settled) },
    meter ? checkEnergy(leaves, settled, { meter, period, own }) : { omissions: ['meter'] },
    isInherited && bids.differences?.length ? { omissions: ['earlier'] } : bids,
  ]);
  const startMs = period * market.periodMs;
  const differences = report.differences.map((one) => ({ ...one, startMs }));
  return {
    status: 'settled',
    isInherited,
    bill: computeBill(settled),
    report: { ...report, differences },
  };
}
