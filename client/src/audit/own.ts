// Compares a settled period with what the home itself has signed: its readings and its bids
// (light-clients 5.2).
import { largest, least, sumOf } from '../../../core/src/amount.js';
import type { Side } from '../../../core/src/fields.js';
import type { AccountId } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { halfCost } from '../../../market/src/settle/rules.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { hasRights } from '../../../state/src/markets/bilateral/sellOn.js';
import { findRegisterRange } from '../../../state/src/meters/periods.js';
import { factsOf } from '../../../state/src/meters/registers.js';
import { METERS, REGISTERS, type Settlement } from '../../../state/src/schema.js';
import { meteredOf } from '../../../state/src/tx/reading.js';
import { findPeriodVersion } from '../../../state/src/versions/versions.js';
import type { World } from '../../../state/src/world.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { NoticeKind } from '../notices/notices.js';
import { compareExactly, compareWithLimit, type Difference, type Report } from './difference.js';
import { NO_ORDERS, type OwnBid, type OwnOrders, type OwnReading } from './ownNotes.js';
import { type SettledPeriod, sumContracts } from './record.js';

export interface OwnPeriod {
  readonly start?: OwnReading | undefined;
  readonly end?: OwnReading | undefined;
  /** A node reports that a centre has corrected one of the two readings. */
  readonly isOverruled?: boolean;
  readonly orders?: OwnOrders | undefined;
}

export interface Energy {
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

export interface GridPrices {
  readonly retail: bigint;
  readonly feedIn: bigint;
}

/** The import that is billed in excess and the export that is not paid, at the grid's prices. */
export function computeLoss(own: Energy, billed: Energy, { retail, feedIn }: GridPrices) {
  const importWh = largest(billed.importWh - own.importWh, 0n);
  const exportWh = largest(own.exportWh - billed.exportWh, 0n);
  return { energyWh: importWh + exportWh, amount: importWh * retail + exportWh * feedIn };
}

const compareEnergy = (expected: Energy, record: Settlement): Difference[] => [
  ...compareExactly('importWh', expected.importWh, record.importWh),
  ...compareExactly('exportWh', expected.exportWh, record.exportWh),
];

export const markOwn = (differences: readonly Difference[]): Difference[] =>
  differences.map((one) => ({ ...one, isByOwnNotes: true }));

/** Undefined after a rollover, or if the home has not signed exactly one value for each end. */
export function computeOwnEnergy({ start, end }: OwnPeriod): Energy | undefined {
  if (start === undefined || end === undefined || start.isAmbiguous || end.isAmbiguous)
    return undefined;
  const [importWh, exportWh] = [end.importWh - start.importWh, end.exportWh - start.exportWh];
  return importWh < 0n || exportWh < 0n ? undefined : { importWh, exportWh };
}

interface Metered {
  readonly meter: AccountId;
  readonly period: PeriodIndex;
  readonly own: OwnPeriod;
}

export function checkEnergy(
  { read, chain }: Leaves,
  { market, record, first }: SettledPeriod,
  { meter, period, own }: Metered,
): Partial<Report> {
  // These functions only get single leaves.
  const world = { get: read } as World;
  const range = findRegisterRange({ chain, world }, meter, { market, period });
  const counted = meteredOf({ world }, meter, range);
  const { replacedMs } = factsOf(world, meter);
  const startMs = period * market.periodMs;
  const isRead = [range.startMs, range.endMs].every(
    (endMs) => (read(REGISTERS, { meter, endMs: endMs as never })?.sequence ?? 0n) > 0n,
  );
  const ownEnergy = range.startMs === startMs ? computeOwnEnergy(own) : undefined;
  // Under older rules, a correction that names another market leaves the record as it is.
  // They also did not extend a meter's first period in a market.
  const version = findPeriodVersion(chain, market, period);
  const followsRegisters = supports(
    version,
    range.startMs === startMs ? 'correctsByMeter' : 'keepsEnrolments',
  );
  const differences = counted && followsRegisters ? compareEnergy(counted, record) : [];
  if (differences.length > 0) return { differences };
  const report = (kind: NoticeKind, known: Energy): Partial<Report> => {
    const loss = computeLoss(known, record, market.params);
    return { notices: loss.amount > 0n ? [{ kind, atMs: startMs, ...loss }] : [] };
  };
  const isEstimate = record.quality === 'substitute';
  // An estimate stands until a reading corrects it. meter.ts reports one that stays.
  if (isEstimate) return { omissions: ['meter'] };
  const known = ownEnergy ?? { importWh: 0n, exportWh: first.exportWh };
  if (own.isOverruled) return report('correctedReading', known);
  if ((replacedMs > 0n && replacedMs >= startMs) || read(METERS, meter)?.market === '')
    return { ...report('meterExchange', known), omissions: ownEnergy ? [] : ['meter'] };
  if (ownEnergy === undefined || !isRead || counted?.spread) return { omissions: ['meter'] };
  return { differences: markOwn(compareEnergy(ownEnergy, record)) };
}

/** A contract over a tie stays within the quotes that were signed, and below the grid's price. */
function checkTies({ market, tied }: SettledPeriod, quotes: readonly OwnBid[]): Difference[] {
  if (tied === undefined || tied.energyWh === 0n) return [];
  const { side, energyWh, amount, fees } = tied;
  const own = quotes.filter((one) => one.side === side);
  const beyond = compareWithLimit('tradedWh', sumOf(own.map((one) => one.energyWh)), energyWh);
  if (beyond.length > 0) return beyond;
  const prices = own.map(({ price }) => price);
  if (side === 'buy')
    return [
      ...compareWithLimit('paidForEnergy', energyWh * prices.reduce(largest), amount),
      ...compareWithLimit('paidForEnergy', energyWh * market.params.retail, amount + fees),
    ];
  const floor = energyWh * prices.reduce(least);
  return amount < floor
    ? [{ subject: 'energyMoney', expected: floor, found: amount, isLimit: true }]
    : [];
}

function checkSide({ market, contracts }: SettledPeriod, orders: OwnOrders, side: Side) {
  const { mechanism, params } = market;
  const { unlimited, prices = [] } = orders;
  const bids = orders.bids.filter((one) => one.side === side);
  const traded = contracts.filter((one) => one.side === side);
  const mayAddUp =
    contracts.some((one) => one.isNegotiated) ||
    hasTrait(mechanism, 'tradesAtOnce') ||
    hasTrait(mechanism, 'hasBiddingRounds');
  const energies = bids.map(({ energyWh }) => energyWh);
  const limitWh = mayAddUp ? sumOf(energies) : energies.reduce((a, b) => largest(a, b), 0n);
  const tradedWh = sumContracts(traded, (one) => one.energyWh);
  const found = unlimited.includes('energy') ? [] : compareWithLimit('tradedWh', limitWh, tradedWh);
  // An order that names no price accepts the grid's, which a clearing may round down to the tick.
  const gridPrice = side === 'buy' ? params.retail : params.feedIn - (params.feedIn % params.tick);
  const grid = unlimited.includes('price') ? [gridPrice] : [];
  const limits = [...bids.map(({ price }) => price), ...prices, ...grid];
  if (limits.length === 0) return { differences: found, overpaid: 0n };
  const limit = limits.reduce((a, b) => (side === 'buy' ? largest(a, b) : least(a, b)));
  const worse = traded.filter(({ priceTwice }) =>
    side === 'buy' ? priceTwice > 2n * limit : priceTwice < 2n * limit,
  );
  // A resold contract keeps its price, and a transfer settles the difference.
  const resold = worse.filter(({ isResold }) => isResold && side === 'buy' && hasRights(market));
  const overpaid = sumContracts(resold, (one) =>
    halfCost(one.energyWh, one.priceTwice - 2n * limit),
  );
  const wrong = worse.find((one) => !resold.includes(one));
  if (wrong === undefined) return { differences: found, overpaid };
  const price = side === 'buy' ? (wrong.priceTwice + 1n) / 2n : wrong.priceTwice / 2n;
  const difference: Difference = { subject: 'price', expected: limit, found: price, isLimit: true };
  return { differences: [...found, difference], overpaid };
}

/**
 * A household trades no more than it has bid, and at no worse a price. `overpaid` is what resold
 * contracts cost beyond that price.
 */
export function checkBids(
  settled: SettledPeriod,
  orders = NO_ORDERS,
): Partial<Report> & { readonly overpaid: bigint } {
  const { market, contracts } = settled;
  const { differences, overpaid } = checkSide(settled, orders, 'buy');
  const others = [
    ...checkSide(settled, orders, 'sell').differences,
    ...checkTies(settled, orders.tieQuotes ?? []),
  ];
  // Taking a resold contract lifts the limit of the energy, even if the chain refused it.
  const isUnlimited =
    contracts.length > 0 && hasRights(market) && orders.unlimited.includes('energy');
  return {
    differences: markOwn([...differences, ...others]),
    omissions: isUnlimited ? ['order'] : [],
    overpaid,
  };
}
