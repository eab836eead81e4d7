// What was delivered of each trade where energy is paid by contract (market-call 15): no money of
// it depends on that, but labels and grants do (settlement 5.2, 5.8). Allocation as everywhere.
import { NO_ENERGY, NO_MONEY, type WattHour } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { type Allocation, allocate } from '../../../../market/src/settle/allocate.js';
import {
  type Delivery,
  DELIVERIES,
  type PeriodKey,
  periodGroup,
  SETTLEMENTS,
  type Trade,
  type TradeKey,
  TRADES,
} from '../../schema.js';
import type { MarketStep } from '../../boundary/step.js';
import type { Results } from '../../boundary/tables.js';
import type { World } from '../../world.js';

const NOTHING: Delivery = {
  deliveredWh: NO_ENERGY,
  shortSellerWh: NO_ENERGY,
  shortBuyerWh: NO_ENERGY,
  energyMoney: NO_MONEY,
  surplus: NO_MONEY,
  penaltySeller: NO_MONEY,
  penaltyBuyer: NO_MONEY,
  wheeling: NO_MONEY,
};

export interface TradeAgain {
  readonly trade: Trade;
  /** Against what stood there before. */
  readonly differenceWh: bigint;
}

interface AllocatedTrade extends Allocation {
  readonly key: TradeKey;
  readonly trade: Trade;
}

/** Serves the trades of a settled period in the order of matching, by its settlement lines. */
export function allocateTrades(
  world: World,
  at: PeriodKey,
  allocation = 'fifo',
): readonly AllocatedTrade[] {
  const group = periodGroup(at);
  const lines = world.entries(SETTLEMENTS, group);
  const places = new Map(lines.map(({ key }, i) => [keyText(key.account), i]));
  const placeOf = (account: AccountId): number =>
    present(places.get(keyText(account)), 'the meters of a trade are settled');
  const trades = world.entries(TRADES, group);
  const allocations = allocate({
    registers: lines.map(({ value }) => value),
    contracts: trades.map(({ value: { seller, buyer, energyWh } }) => ({
      seller: placeOf(seller),
      buyer: placeOf(buyer),
      energyWh,
      kind: 'trade' as const,
    })),
    allocation: allocation as 'fifo',
  });
  return trades.map(({ key, value: trade }, i) => ({
    key,
    trade,
    ...present(allocations[i], 'one each'),
  }));
}

const describeDelivery = (allocation: Allocation): Delivery => ({
  ...NOTHING,
  deliveredWh: allocation.deliveredWh as WattHour,
  shortSellerWh: allocation.shortSellerWh as WattHour,
  shortBuyerWh: allocation.shortBuyerWh as WattHour,
});

export const listDeliveries = ({ world, market, due }: MarketStep): Results['deliveries'] =>
  allocateTrades(world, due, market.params.allocation).map((allocated) => ({
    index: allocated.key.index,
    delivery: describeDelivery(allocated),
  }));

/** Delivers the trades of a period by the settlement lines as they are; gives what changed. */
export function deliverByContract({ world, market, due }: MarketStep): readonly TradeAgain[] {
  const trades = allocateTrades(world, due, market.params.allocation);
  return trades.flatMap((allocated): readonly TradeAgain[] => {
    const { key, trade, deliveredWh } = allocated;
    const before = world.get(DELIVERIES, key)?.deliveredWh ?? NO_ENERGY;
    world.set(DELIVERIES, key, describeDelivery(allocated));
    const differenceWh = deliveredWh - before;
    return differenceWh === 0n ? [] : [{ trade, differenceWh }];
  });
}
