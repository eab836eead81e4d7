// What a home makes of its forecast: how much it offers or asks for, and at which price. A strategy
// is one function; an owner's file may replace it. Whatever it says, the agent keeps to the owner's
// terms, to the market's rules and to what the home has not promised yet (decide.ts).
import { FULL_CREDIT } from '../../../core/src/draw.js';
import type { MarketConfig, Mechanism } from '../../../core/src/markets.js';
import { type Guess, middleOf } from './forecast.js';
import { estimatePool, type PoolOutlook } from './pool.js';
import { computePriceRange } from './poolPrices.js';

/** Energies are Wh, prices currency per kWh. */
export interface Situation {
  readonly mechanism: Mechanism;
  /** Start of delivery, chain ms. */
  readonly startMs: number;
  readonly periodMs: number;
  /** Less what was sold for the period already, and with what was bought. */
  readonly guess: Guess;
  /** What the grid pays, and what it charges. */
  readonly feedIn: number;
  readonly retail: number;
  /** With residual sharing: the price at which neighbours share what no contract covers. */
  readonly poolPrice?: number | undefined;
  /** With residual sharing: what the home can expect of the pool without a bid. */
  readonly pool?: PoolOutlook | undefined;
  /** Prices are multiples of it. */
  readonly tick: number;
  /** Performance credit, 0 to 100: missing energy costs some. undefined: there is none. */
  readonly credit: number | undefined;
  /** The equilibrium price, where the market has one: a mean of recent trades. */
  readonly cep?: number | undefined;
  /** A bid at or below this price has no effect. */
  readonly floorPrice?: number | undefined;
  /** From 0 up to 1, another one for each home and period. */
  readonly luck: number;
  /** The market plays the internal price game, in which a buyer's price is not used. */
  readonly hasInternalPrice?: boolean | undefined;
}

export interface Wish {
  readonly side: 'sell' | 'buy';
  readonly energyWh: number;
  /** At least, or at most. */
  readonly price: number;
}

/** undefined: nothing for that period. */
export type Strategy = (situation: Situation) => Wish | undefined;

/** From here down a home offers only what it is sure of: below 60 it would be suspended. */
const CAREFUL_AT = 85;
/** So far from the middle towards the average it goes while its credit is full. */
const BOLD = 0.2;

/**
 * Offers the average, or what it will as likely have as not where missing energy costs credit; the
 * more of that it has lost, the less it offers. With a pool, its price is what a contract is worth
 * beside that (poolPrices.ts). Otherwise sellers ask in the lower half between the tariffs and
 * buyers bid in the upper, so that they find each other.
 */
export const ownStrategy: Strategy = (situation) => {
  const { sell, buy } = amountsOf(situation);
  if (sell > 0) return { side: 'sell', energyWh: sell, price: priceOf('sell', situation) };
  if (buy > 0) return { side: 'buy', energyWh: buy, price: priceOf('buy', situation) };
  return undefined;
};

/** What it would sell or buy, Wh; below 0: it is on the other side. */
function amountsOf({ guess, credit }: Situation): { readonly sell: number; readonly buy: number } {
  if (credit === undefined) return { sell: guess.likely, buy: -guess.likely };
  const lost = (FULL_CREDIT - credit) / (FULL_CREDIT - CAREFUL_AT);
  const care = Math.max(0, Math.min(1, lost));
  const middle = middleOf(guess);
  const bold = middle + BOLD * (guess.likely - middle);
  const towards = (sure: number): number => bold + care * (sure - bold);
  return { sell: towards(guess.low), buy: -towards(guess.high) };
}

type Prices = Pick<
  Situation,
  'feedIn' | 'retail' | 'pool' | 'tick' | 'luck' | 'cep' | 'floorPrice' | 'hasInternalPrice'
> &
  Partial<Pick<Situation, 'guess'>>;

/** The market's prices as a strategy gets them. */
export function describePrices(
  market: MarketConfig,
  priceDecimals: number,
  pool: PoolOutlook | undefined = estimatePool(undefined, market, 0),
): Pick<Situation, 'feedIn' | 'retail' | 'poolPrice' | 'pool' | 'tick'> {
  const { params } = market;
  const unit = 10 ** priceDecimals;
  return {
    feedIn: Number(params.feedIn) / unit,
    retail: Number(params.retail) / unit,
    poolPrice: params.residualSharing ? Number(params.price) / unit : undefined,
    pool: pool && {
      ...pool,
      price: pool.price / unit,
      buyPrice: pool.buyPrice / unit,
      sellPrice: pool.sellPrice / unit,
    },
    tick: Number(params.tick) / unit,
  };
}

/** First quotes lie within this share of the tariffs' span on either side of the last CEP. */
const CEP_SPREAD = 0.1;

/** The better half of each side trades first, so the CEP falls where supply exceeds demand. */
function startFromCep(side: Wish['side'], cep: number, prices: Prices): number {
  const { feedIn, retail, tick, luck, floorPrice } = prices;
  const spread = CEP_SPREAD * (retail - feedIn);
  // The tariffs may have changed since the trades that made the CEP.
  const middle = Math.min(retail - spread, Math.max(feedIn + spread, cep));
  const price = middle + (side === 'sell' ? spread : -spread) * (2 * luck - 1);
  if (side === 'sell' || floorPrice === undefined) return price;
  return Math.max(price, tick * (Math.floor(floorPrice / tick + 1e-6) + 1));
}

export function priceOf(side: Wish['side'], prices: Prices): number {
  const { feedIn, retail, pool, tick, cep, guess } = prices;
  // The game would pass over the dearer of two sellers even where supply is short: all ask alike.
  const luck = prices.hasInternalPrice === true ? 0.5 : prices.luck;
  const fromCep = cep === undefined ? undefined : startFromCep(side, cep, prices);
  if (pool !== undefined) {
    const { limit, best } = computePriceRange(side, { pool, span: retail - feedIn, guess });
    const wanted = fromCep ?? limit + luck * (best - limit);
    const price = side === 'sell' ? Math.max(limit, wanted) : Math.min(limit, wanted);
    return Math.min(retail, Math.max(feedIn, tick * Math.round(price / tick)));
  }
  const steps = Math.floor((retail - feedIn) / tick + 1e-6);
  const pick = Math.floor(luck * (Math.floor(steps / 2) + 1));
  return fromCep ?? feedIn + tick * (side === 'sell' ? pick : steps - pick);
}
