// Prices a household's settlement record again from its contracts and the period's tariff, with the
// functions that settlement uses (light-clients 5.1). Where an amount depends on other households,
// only its limit is checked.
import { largest, least, type Money, sumOf, type WattHour } from '../../../core/src/amount.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import type { Side } from '../../../core/src/fields.js';
import { applyNetting, computeGridOnly, extractGridTerms } from '../../../core/src/gridOnly.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { computeSharedAmounts } from '../../../core/src/shared.js';
import { splitTraded } from '../../../core/src/traded.js';
import { accuracy, rewardOf } from '../../../market/src/call/reward.js';
import { restWithGrid } from '../../../market/src/metered/share.js';
import {
  penaltyOf,
  penaltyRatio,
  computeMinPenaltyPrice,
} from '../../../market/src/settle/penalty.js';
import { halfCost } from '../../../market/src/settle/rules.js';
import { computeRest } from '../../../state/src/markets/call/settle.js';
import type { Position, Settlement } from '../../../state/src/schema.js';
import { computeGridEnergy, type GridEnergy } from '../../../state/src/ties/gridBill.js';
import type { TiePosition } from '../../../state/src/ties/tables.js';
import type { OwnContract } from './contracts.js';
import { compareExactly, compareWithLimit, type Difference } from './difference.js';

/** Everything that the chain holds of a household's settled period. */
export interface SettledPeriod {
  /** With the parameters of the period. */
  readonly market: MarketConfig;
  readonly record: Settlement;
  /** The record before any correction. */
  readonly first: Settlement;
  readonly position: Position | undefined;
  readonly tied: TiePosition | undefined;
  readonly contracts: readonly OwnContract[];
}

type Amount = (contract: OwnContract) => bigint;

export const sumContracts = (contracts: readonly OwnContract[], amount: Amount): bigint =>
  sumOf(contracts.map(amount));

const sumSide = (contracts: readonly OwnContract[], side: Side, amount: Amount): bigint =>
  sumContracts(contracts, (one) => (one.side === side ? amount(one) : 0n));

const compareGrid = (
  { record }: SettledPeriod,
  bill: { readonly charge: bigint; readonly credit: bigint },
): Difference[] => [
  ...compareExactly('gridCharge', bill.charge, record.gridCharge),
  ...compareExactly('gridCredit', bill.credit, record.gridCredit),
];

function checkMetered(settled: SettledPeriod): Difference[] {
  const { market, record, first } = settled;
  const { soldWh, boughtWh } = splitTraded(record);
  const grid = extractGridTerms(market);
  // A correction leaves the shares as they were.
  const offered = applyNetting(first, market.params.netting);
  return [
    ...compareWithLimit('tradedWh', offered.exportWh, soldWh),
    ...compareWithLimit('tradedWh', offered.importWh, boughtWh),
    ...compareGrid(settled, restWithGrid(record, { soldWh, boughtWh }, grid)),
    ...compareExactly('energyMoney', (soldWh - boughtWh) * market.params.price, record.energyMoney),
    ...compareExactly('fees', boughtWh * wheelingOf(market), record.fees),
  ];
}

/** Checks what follows from the energy that the contracts leave. */
function checkRest(settled: SettledPeriod, paid: readonly OwnContract[]) {
  const rest = computeOwnRest(settled);
  const { market, record, tied } = settled;
  const { shared } = record;
  const { drawnWh, fedWh } = computeGridEnergy(market, tied, { ...rest, shared });
  const { retail, feedIn } = market.params;
  const pool = computeSharedAmounts(shared);
  const energyMoney = sumContracts(paid, (one) => one.energyMoney);
  const differences = [
    ...compareGrid(
      settled,
      computeGridOnly({ retail, feedIn }, { importWh: drawnWh, exportWh: fedWh }),
    ),
    ...compareExactly(
      'energyMoney',
      energyMoney + pool.soldMoney - pool.boughtMoney,
      record.energyMoney,
    ),
    ...compareExactly('fees', sumContracts(paid, (one) => one.fees) + pool.fees, record.fees),
  ];
  if (shared === undefined) return differences;
  const pooled = computeGridEnergy({ params: { ...market.params, netting: false } }, tied, rest);
  const isFirst = record.version === 1;
  return [
    ...differences,
    ...compareExactly('price', market.params.price, shared.price),
    // No proof shows which of the grid company's publications was the newest.
    ...(hasTrait(market.mechanism, 'takesDsoPrices')
      ? []
      : compareExactly('price', wheelingOf(market), shared.wheeling)),
    ...(isFirst ? compareWithLimit('tradedWh', pooled.drawnWh, shared.boughtWh) : []),
    ...(isFirst ? compareWithLimit('tradedWh', pooled.fedWh, shared.soldWh) : []),
  ];
}

/** A call pays for its trades before delivery, by the position. */
function checkCall(settled: SettledPeriod): Difference[] {
  const { record, position, contracts } = settled;
  const tradedWh = sumContracts(contracts, (one) => one.energyWh);
  const amount = sumContracts(contracts, (one) => halfCost(one.energyWh, one.priceTwice));
  const sign = position?.side === 'sell' ? 1n : -1n;
  return [
    ...compareExactly('tradedWh', tradedWh, record.tradedWh),
    ...compareExactly('energyMoney', sign * amount, sign * (position?.amount ?? 0n)),
    ...checkRest(settled, []),
  ];
}

/** The energy that a household's contracts with neighbours leave. */
export function computeOwnRest({ market, record, contracts }: SettledPeriod): GridEnergy {
  if (market.params.payment === 'contract') return computeRest({ market }, record);
  return {
    drawnWh: record.importWh - sumSide(contracts, 'buy', (one) => one.deliveredWh),
    fedWh: record.exportWh - sumSide(contracts, 'sell', (one) => one.deliveredWh),
  };
}

function checkDelivered(settled: SettledPeriod): Difference[] {
  const { record, contracts } = settled;
  const soldWh = sumSide(contracts, 'sell', (one) => one.deliveredWh);
  const boughtWh = sumSide(contracts, 'buy', (one) => one.deliveredWh);
  return [
    ...contracts.flatMap((one) => compareWithLimit('tradedWh', one.energyWh, one.deliveredWh)),
    ...compareWithLimit('tradedWh', record.exportWh, soldWh),
    ...compareWithLimit('tradedWh', record.importWh, boughtWh),
    ...checkRest(settled, contracts),
  ];
}

/** Verifications lower a penalty, and some defaults are free, so this is an upper limit. */
function checkPenalty({ market, record, first, contracts }: SettledPeriod): Difference[] {
  const { params } = market;
  if (!params.penalty || params.payment === 'contract')
    return compareExactly('penalty', 0n, record.penalty);
  // A correction never raises a penalty (settlement 3.5c).
  if (record.version > 1) return compareWithLimit('penalty', first.penalty, record.penalty);
  const planned = contracts.filter((one) => !one.isReplacement);
  const findMissing = (side: Side, meteredWh: bigint): bigint =>
    largest(sumSide(planned, side, (one) => one.energyWh) - meteredWh, 0n);
  const missingWh =
    findMissing('sell', record.exportWh) +
    findMissing('buy', record.importWh) +
    sumContracts(contracts, (one) => (one.isReplacement ? one.energyWh : 0n));
  const priceTwice = contracts.reduce((most, one) => largest(most, one.priceTwice), 0n);
  const credit = Math.min(record.credit, FULL_CREDIT);
  const limit = largest(
    penaltyOf(penaltyRatio(credit, 0, params), priceTwice, record.shortfallWh),
    computeMinPenaltyPrice(params) * record.shortfallWh,
  );
  return [
    ...compareWithLimit('shortfallWh', missingWh, record.shortfallWh),
    ...compareWithLimit('penalty', limit, record.penalty),
  ];
}

/** The lower of the results with and without the green factor, which may have changed since. */
function computeLeastReward({ market, record, position, contracts }: SettledPeriod): bigint {
  const { params } = market;
  if (!params.reward || position === undefined) return 0n;
  const replacing = contracts.filter((one) => one.isReplacement);
  const amount =
    position.amount - sumContracts(replacing, (one) => halfCost(one.energyWh, one.priceTwice));
  if (amount === 0n) return 0n;
  const coefficient = accuracy({
    declaredWh: (position.declaredWh - sumContracts(replacing, (one) => one.energyWh)) as WattHour,
    meteredWh: position.side === 'sell' ? record.exportWh : record.importWh,
    floorPpm: params.coefficientFloorPpm,
  });
  const compute = (green: boolean): bigint =>
    rewardOf({ ...params, amount: amount as Money, coefficient, green });
  const due = least(compute(true), compute(false));
  return record.quality === 'substitute' ? least(due, 0n) : due;
}

/** The pool may be too small for a reward (settlement 3.3), so only a fine is paid exactly. */
function checkReward(settled: SettledPeriod): Difference[] {
  const { rewardDue, reward } = settled.record;
  const expected = computeLeastReward(settled);
  if (rewardDue < expected)
    return [{ subject: 'reward', expected, found: rewardDue, isLimit: true }];
  const leastPaid = least(rewardDue, 0n);
  return reward < leastPaid
    ? [{ subject: 'reward', expected: leastPaid, found: reward, isLimit: true }]
    : [];
}

export function checkRecord(settled: SettledPeriod): Difference[] {
  const { mechanism, params } = settled.market;
  const checkTrade = hasTrait(mechanism, 'sharesByMeter')
    ? checkMetered
    : params.payment === 'contract'
      ? checkCall
      : checkDelivered;
  return [...checkTrade(settled), ...checkPenalty(settled), ...checkReward(settled)];
}
