// The contracts or pairs of a settled period in one shape for every market, with the state of
// their disputes (settlement 10).
import { z } from 'zod';
import type { AccountId } from '../../../core/src/ids.js';
import { contractIdOf } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import type { Chain } from '../../../state/src/chain.js';
import { SHARES } from '../../../state/src/markets/metered/tables.js';
import { contractsOf, signedId } from '../../../state/src/markets/reputation/contracts.js';
import type { Contract } from '../../../state/src/markets/reputation/tables.js';
import { UPHELD } from '../../../state/src/oversight/tables.js';
import { periodGroup, type PeriodKey, type TradeKey, TRADES } from '../../../state/src/schema.js';
import { DISPUTES } from '../../../state/src/verification/tables.js';
import type { World } from '../../../state/src/world.js';

export interface MarketState {
  readonly world: World;
  readonly chain: Chain;
  /** With the parameters of the period. */
  readonly market: MarketConfig;
}

export interface Deal {
  readonly key: TradeKey;
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly energyWh: bigint;
  /** Twice the price per kWh, because `reputation` trades at the mean of two quotes. */
  readonly priceSum: bigint;
  readonly signed?: Contract;
}

const listPairs = ({ world, market }: Omit<MarketState, 'chain'>, at: PeriodKey): readonly Deal[] =>
  world
    .entries(SHARES, periodGroup(at))
    .map(({ key, value }) => ({ key, priceSum: 2n * market.params.price, ...value }));

/** In the order of matching, without those that came to nothing before delivery. */
export function listDeals({ world, market }: MarketState, at: PeriodKey): readonly Deal[] {
  if (hasTrait(market.mechanism, 'signsContracts'))
    return contractsOf(world, at)
      .map(({ contract }) => contract)
      .filter(({ state, energyWh }) => state !== 'CANCELLED' && energyWh > 0n)
      .map((signed) => {
        const { seller, buyer, energyWh, priceSum, number: index } = signed;
        return { key: { index, ...at }, seller, buyer, energyWh, priceSum, signed };
      });
  if (hasTrait(market.mechanism, 'sharesByMeter')) return listPairs({ world, market }, at);
  return world
    .entries(TRADES, periodGroup(at))
    .filter(({ value }) => value.energyWh > 0n)
    .map(({ key, value: { seller, buyer, energyWh, price } }) => {
      return { key, seller, buyer, energyWh, priceSum: 2n * price };
    });
}

/** The deals of the market's mechanism, and then the pairs of residual sharing. */
export const listAllDeals = (state: MarketState, at: PeriodKey): readonly Deal[] =>
  state.market.params.residualSharing
    ? [...listDeals(state, at), ...listPairs(state, at)]
    : listDeals(state, at);

export const isPair = (world: World, key: TradeKey): boolean =>
  world.get(SHARES, key) !== undefined;

/** The id by which `dispute` and `resolve` name a contract or pair. */
export const computeDealId = ({ world, chain, market }: MarketState, key: TradeKey): Uint8Array =>
  hasTrait(market.mechanism, 'signsContracts') && !isPair(world, key)
    ? signedId(chain, key, key.index)
    : contractIdOf(chain.chainId, key);

export const disputeState = z
  .enum(['possible', 'open', 'upheld', 'refunded', 'unsupported'])
  .describe(
    'possible: a party can dispute it; upheld: the settlement stands after a dispute; ' +
      "unsupported: the chain's rules allow no dispute of it",
  );

export function findDisputeState(
  { world, chain, market }: MarketState,
  { key, signed }: Deal,
): z.output<typeof disputeState> {
  if (signed?.state === 'DISPUTED' || world.get(DISPUTES, key) !== undefined) return 'open';
  if (signed?.disputed === true) return signed.state === 'REFUNDED' ? 'refunded' : 'upheld';
  if (world.get(UPHELD, key) !== undefined) return 'upheld';
  if (supports(chain.version, 'disputesEverywhere')) return 'possible';
  const isPossible =
    signed === undefined
      ? supports(chain.version, 'verify') &&
        market.params.payment === 'delivered' &&
        !hasTrait(market.mechanism, 'sharesByMeter')
      : signed.state === 'DELIVERED';
  return isPossible ? 'possible' : 'unsupported';
}
