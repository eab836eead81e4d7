// The most that a household may be debited for each purpose: by what it has signed, and by the
// bills that its home has recomputed (light-clients 5.3).
import { largest, least, MAX_AMOUNT, sumOf } from '../../../core/src/amount.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { computeSharedAmounts } from '../../../core/src/shared.js';
import { splitTraded } from '../../../core/src/traded.js';
import { halfCost } from '../../../market/src/settle/rules.js';
import { handlingOf } from '../../../state/src/markets/bilateral/terms.js';
import { hasRights } from '../../../state/src/markets/bilateral/sellOn.js';
import { computeBond } from '../../../state/src/markets/bonds.js';
import type { Settlement } from '../../../state/src/schema.js';
import { type Connection, limitOf } from '../../../state/src/tx/locks.js';
import { LOCK_FACTOR, type OwnOrders } from './ownNotes.js';
import { type SettledPeriod, sumContracts } from './record.js';

export const NO_ALLOWANCE = {
  nothing: 0n,
  transfers: 0n,
  locks: 0n,
  bonds: 0n,
  handling: 0n,
  energy: 0n,
  sharedEnergy: 0n,
  gridCharge: 0n,
  fees: 0n,
  penalty: 0n,
  fine: 0n,
  corrections: 0n,
  arrears: 0n,
};
export type Allowance = Readonly<typeof NO_ALLOWANCE>;

/** What the signed orders of one period allow, before it has a bill. */
export function computeSignedAllowance(
  market: MarketConfig,
  connection: Connection,
  orders: OwnOrders | undefined,
): Allowance {
  if (orders === undefined) return NO_ALLOWANCE;
  const { params, mechanism } = market;
  const { bids, unlimited, tieQuotes = [], prices = [], listed = 0n } = orders;
  const offers = [...bids, ...tieQuotes];
  const price = [...offers.map((one) => one.price), ...prices].reduce(largest, params.retail);
  const connectionWh = limitOf(connection, market, 'buy') + limitOf(connection, market, 'sell');
  const energyWh =
    sumOf(offers.map((one) => one.energyWh)) + (unlimited.includes('energy') ? connectionWh : 0n);
  const value = energyWh * (price + wheelingOf(market));
  // With `bondByBid`, each bidding round can take a new bond.
  const isPerRound = params.bondByBid && hasTrait(mechanism, 'hasBiddingRounds');
  const rounds = isPerRound ? BigInt(params.biddingRounds) : 1n;
  const bonds = hasTrait(mechanism, 'sealsBids') ? rounds * computeBond(market, connection) : 0n;
  const handling = listed * handlingOf(market);
  return {
    ...NO_ALLOWANCE,
    bonds,
    handling,
    locks: bonds + handling + LOCK_FACTOR * value * largest(listed, 1n),
    // The taker of a resold contract signs no price. Each such payment is a warning.
    transfers: !hasRights(market) ? 0n : unlimited.includes('energy') ? MAX_AMOUNT : value,
    // A call and a tie are paid before delivery.
    energy: value,
    fees: sumOf(tieQuotes.map((one) => one.energyWh)) * params.retail,
  };
}

const sumTurnover = (one: Settlement): bigint =>
  one.gridCharge +
  one.gridCredit +
  largest(one.reward, -one.reward) +
  largest(one.energyMoney, -one.energyMoney) +
  one.fees +
  one.penalty +
  one.penaltyShare;

function computeEnergyCost({ market, record, contracts, tied }: SettledPeriod): bigint {
  if (hasTrait(market.mechanism, 'sharesByMeter'))
    return splitTraded(record).boughtWh * market.params.price;
  // A correction may have lowered a delivery since it was paid.
  const isDelivered = market.params.payment === 'delivered' && record.version === 1;
  const bought = sumContracts(contracts, ({ side, deliveredWh, energyWh, priceTwice }) =>
    side === 'buy' ? halfCost(isDelivered ? deliveredWh : energyWh, priceTwice) : 0n,
  );
  return bought + (tied?.side === 'buy' ? tied.amount : 0n);
}

/** What a bill allows. `records` are all versions of its settlement record. */
export function computeBillAllowance(
  settled: SettledPeriod,
  records: readonly Settlement[],
): Partial<Allowance> {
  const { first, tied, contracts } = settled;
  const contracted = sumContracts(
    contracts,
    (one) => halfCost(one.energyWh, one.priceTwice) + one.subsidy,
  );
  // A correction pays differences one by one. `verifyFigures` holds their sum to the records.
  const turnover = sumOf(records.map(sumTurnover)) + BigInt(records.length) * contracted;
  return {
    energy: computeEnergyCost(settled),
    sharedEnergy: computeSharedAmounts(first.shared).boughtMoney,
    gridCharge: first.gridCharge,
    fees: records.map((one): bigint => one.fees).reduce(largest) + (tied?.fees ?? 0n),
    penalty: first.penalty,
    fine: -least(first.reward, 0n),
    corrections: records.length > 1 ? turnover : 0n,
  };
}
