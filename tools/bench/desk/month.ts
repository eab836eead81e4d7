// A month of delivery periods as a node has them: 2,976 quarters of an hour, each with its trades.
import type { MarketConfig } from '../../../core/src/markets.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { createPrng } from '../../../lab/src/discreteEvents/prng.js';
import { TYPED_METHODS } from '../../../rpc/src/methods/table.js';
import type { NodeView } from '../../../rpc/src/methods/view.js';

export const PERIODS = 2976;
/** EUR per kWh with six decimals, between what the grid pays and what it charges. */
const [LOWEST, SPREAD] = [100_000, 150_000];
const TRADES = [1, 2, 3, 4, 5];

type Question = Parameters<typeof TYPED_METHODS.market_prices.run>[1];

/** What `market_prices` answers of it, as JSON. `nowMs`: chain time. */
export function monthUntil(nowMs: bigint, periodMs: bigint): (asked: Question) => unknown {
  const chance = createPrng(1);
  const tradeNow = () => ({
    energyWh: BigInt(1 + chance.below(500)),
    price: BigInt(LOWEST + chance.below(SPREAD)),
  });
  const market = { id: 'spot', mechanism: 'call', periodMs, params: { tick: 1000n } };
  const view = {
    chain: { markets: [market as unknown as MarketConfig] },
    forgotten: { newest: () => nowMs / periodMs - BigInt(PERIODS) },
    tip: () => ({ height: 1n, timeMs: nowMs }),
    // All of them are closed.
    world: () => ({ get: () => true, entries: () => TRADES.map(() => ({ value: tradeNow() })) }),
  } as unknown as NodeView;
  return (asked) => toJson(TYPED_METHODS.market_prices.run(view, asked, undefined as never));
}
