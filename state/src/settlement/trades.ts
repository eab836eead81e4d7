// Trades of a period as most markets settle them (settlement 5; market-bilateral 2-10): which
// count, in which order, at whose price, and who pays whom.
import { present } from '../../../core/src/assert.js';
import { type ContractPrice, onePrice } from '../../../market/src/settle/rules.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { servedOf } from '../markets/bilateral/contracts.js';
import { CONTRACTS } from '../markets/bilateral/tables.js';
import {
  type Delivery,
  DELIVERIES,
  periodGroup,
  type Trade,
  type TradeKey,
  TRADES,
} from '../schema.js';
import { deliveredAgain } from './again.js';
import { charge, type Unpaid } from './homes.js';
import { type Judged, judgePeriod, type Judging, periodRules } from './judge.js';
import { type Contracts, settleContracts, type SettleRules } from './settle.js';
import { nextItems } from '../boundary/lists.js';

type PriceOf = (step: MarketStep, key: TradeKey, trade: Trade) => ContractPrice;

/** Every contract of the period, in the order in which they are served. */
function judgingOf(step: MarketStep, priceOf: PriceOf): Judging {
  const contracts = servedOf(step.world, periodKey(step)).map(
    ({ key: at, trade, kind }): Judged => ({
      at,
      seller: trade.seller,
      buyer: trade.buyer,
      terms: {
        energyWh: trade.energyWh,
        kind,
        price: priceOf(step, at, trade),
        bothWheel: kind !== 'trade',
      },
    }),
  );
  return { contracts, rules: periodRules(step) };
}

function unpaid(step: MarketStep, from: bigint): readonly Unpaid[] {
  return nextItems(
    step.world.entries(TRADES, periodGroup(step.due)),
    ({ key }) => key.index < from,
    { counts: ({ value }) => value.energyWh > 0n },
  ).map(({ key, value }) => ({ next: key.index + 1n, pay: () => payTrade(step, key, value) }));
}

function payTrade(step: MarketStep, key: TradeKey, { seller, buyer }: Trade): void {
  const { world, chain } = step;
  const { grid, reserve } = chain.system;
  const due: Delivery = present(world.get(DELIVERIES, key), 'barrier 0 wrote every trade');
  const { energyMoney, surplus, wheeling, penaltySeller, penaltyBuyer } = due;
  charge(step, { account: buyer, creditor: seller, amount: energyMoney, type: 'energy' });
  charge(step, { account: buyer, creditor: reserve, amount: surplus, type: 'energy' });
  charge(step, { account: buyer, creditor: grid, amount: wheeling, type: 'wheeling' });
  const type = 'penalty';
  charge(step, { account: seller, creditor: reserve, amount: penaltySeller, type });
  charge(step, { account: buyer, creditor: reserve, amount: penaltyBuyer, type });
  // In a bilateral contract each side pays wheeling, in a trade the buyer (settlement 5.7).
  if ((world.get(CONTRACTS, key)?.kind ?? 'trade') !== 'trade')
    charge(step, { account: seller, creditor: grid, amount: wheeling, type: 'wheeling' });
}

/** Of a market whose trades are paid when they are delivered, at `priceOf` for each side. */
export const tradesAt = (priceOf: PriceOf, closed?: Contracts['closed']): SettleRules => ({
  settle: (step) =>
    settleContracts(step, {
      judge: (at, homes) => judgePeriod(at, homes, judgingOf(at, priceOf)),
      unpaid,
      closed,
    }),
  again: (step, account, line) =>
    deliveredAgain(step, { account, line, judging: judgingOf(step, priceOf) }),
});

/** Both sides have the price of their trade. */
export const byTrades = tradesAt((_, __, trade) => onePrice(trade.price));
