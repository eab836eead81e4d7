// The market side of papers/003: in each step the game of the internal price, as the chain plays
// it (market-neighbourhood 1.6, 1.7). Sellers use less where the price is above feed-in; nothing
// else moves. A power in W is the energy of an hour in the game.
import { type Price, sumOf, type WattHour } from '../../../core/src/amount.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_PRICE_STEPS } from '../../../core/src/limits.js';
import { offerOf } from '../../../client/src/agent/markets/neighbourhood.js';
import { type GameOptions, playGame } from '../../../market/src/internalPrice/game.js';
import { priceDecimalsFor } from '../../../operator/src/genesis/prices.js';
import { describeForesight } from '../demo/foresight.js';
import type { HomeDay } from './day.js';
import type { MarketSide } from './marketSide.js';

/** Per kWh, as they are typed. */
export interface Tariffs {
  readonly retail: string;
  readonly feedIn: string;
}

export const USE_LESS =
  'When the price is above the feed-in price, sellers consume less and sell more, and do not ' +
  'make up for it later. The model assumes that all their load is flexible.';

const E1 = 1000n as WattHour;
const wattsOf = (kw = 0): WattHour => BigInt(Math.round(kw * 1000)) as WattHour;

function playStep(homes: readonly HomeDay[], step: number, options: GameOptions) {
  const players = homes.map(({ loadKw, pvKw, carKw }, home) => {
    const [load, own] = [loadKw[step] ?? 0, (pvKw[step] ?? 0) - (carKw[step] ?? 0)];
    // A load below 0 is generation that cannot be moved.
    return { home, usual: wattsOf(Math.max(0, load)), g: wattsOf(own - Math.min(0, load)) };
  });
  const selling = players.filter(({ usual, g }) => g > usual);
  const sellers = selling.map(({ usual, g }) =>
    offerOf({ overWh: g - usual, flexibleWh: usual }, { feedIn: options.feedIn, e1Wh: E1 }),
  );
  const demand = players.flatMap(({ usual, g }) => (g < usual ? [(usual - g) as WattHour] : []));
  const { price, consumption, shares } = playGame({ sellers, demand }, options);
  const changed = selling.flatMap(({ home, usual }, i) =>
    consumption[i] === usual ? [] : [{ home, loadKw: Number(consumption[i]) / 1000 }],
  );
  return { price, changed, tradedKw: Number(sumOf(shares)) / 1000 };
}

/** Throws AMOUNT_GRAMMAR, USAGE. */
export function internalPrice(tariffs: Tariffs): MarketSide {
  const decimals = priceDecimalsFor({ '--retail': tariffs.retail, '--feed-in': tariffs.feedIn });
  const retail = parseDecimal(tariffs.retail, { field: '--retail', decimals }) as Price;
  const feedIn = parseDecimal(tariffs.feedIn, { field: '--feed-in', decimals }) as Price;
  if (feedIn <= 0n || feedIn >= retail)
    throw new ProtocolError('USAGE', '--feed-in: expected a price above 0 and below --retail');
  // As fine as the chain would allow.
  const tick = (retail - feedIn) / MAX_PRICE_STEPS + 1n;
  return async ({ homes, steps }) => {
    const options = { retail, feedIn, tick, e1: E1 };
    const games = Array.from({ length: steps }, (_, step) => playStep(homes, step, options));
    const drawn = homes.map(({ loadKw, pvKw, carKw }) => ({ loadKw: [...loadKw], pvKw, carKw }));
    for (const [step, { changed }] of games.entries())
      for (const { home, loadKw } of changed) drawn[home]?.loadKw.splice(step, 1, loadKw);
    return {
      homes: drawn,
      tradedKw: games.map(({ tradedKw }) => tradedKw),
      price: games.map((game) => (game.tradedKw > 0 ? Number(game.price) / 10 ** decimals : null)),
      notes: [
        `Market: the internal price, between feed-in ${tariffs.feedIn} and retail ` +
          `${tariffs.retail}. ${USE_LESS}`,
        describeForesight(0),
      ],
    };
  };
}
