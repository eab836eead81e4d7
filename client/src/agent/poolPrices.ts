// The prices up to which a contract is better for a home than the pool (decision 0073).
import type { Side } from '../../../core/src/tx.js';
import { type Guess, middleOf } from './forecast.js';
import type { PoolOutlook } from './pool.js';

/**
 * The mean shortfall of a bid for the median, as a part of the distance from the median to the
 * first decile. It is 0.31 for a normal distribution, and more for the long tails of households.
 */
const MEAN_SHORTFALL = 0.35;

/** The part of a bid that the meter will probably not show. The median is missed half the time. */
function estimateMissedPart(side: Side, guess: Guess | undefined): number {
  if (guess === undefined) return 0;
  const middle = middleOf(guess);
  const widthWh = side === 'sell' ? middle - guess.low : guess.high - middle;
  return Math.min(0.5, (MEAN_SHORTFALL * widthWh) / Math.max(1, Math.abs(middle)));
}

/** Homes differ by this part of what the pool leaves them to gain, so that bids do not tie. */
const SPREAD = 0.05;

export interface PriceRange {
  /** The home's worst price. */
  readonly limit: number;
  /** The best price that it tries. */
  readonly best: number;
}

export interface Exposure {
  readonly pool: PoolOutlook;
  /** Retail less feed-in, in the unit of the pool's prices. */
  readonly span: number;
  readonly guess: Guess | undefined;
}

/**
 * A contract replaces the home's side of the pool. Its missed part lands on the other side, which
 * is half the span worse; in a balanced street up to the whole span, because neighbours' errors go
 * together. Sellers do not undercut the sharing price: they would only take sales from each other.
 */
export function computePriceRange(side: Side, { pool, span, guess }: Exposure): PriceRange {
  const { price, buyPrice, buyShare, sellShare } = pool;
  const risk = (estimateMissedPart(side, guess) * span * (1 + Math.min(buyShare, sellShare))) / 2;
  const spread = SPREAD * (buyPrice - price);
  return side === 'buy'
    ? { limit: buyPrice - risk, best: buyPrice - risk - spread }
    : { limit: price + risk, best: price + risk + spread };
}

const COVERED_SHARE = 0.8;
/** A forecast whose range is within this part of it carries no risk. */
const STEADY_PART = 0.02;

/**
 * Whether a buyer leaves its need to the pool. A contract would add the risk of its forecast and
 * save next to nothing, and it would give scarce demand to whichever seller declares most.
 */
export const isCoveredByPool = (pool: PoolOutlook | undefined, guess: Guess): boolean =>
  pool !== undefined &&
  pool.buyShare > COVERED_SHARE &&
  guess.high - guess.low > STEADY_PART * Math.abs(guess.likely);
