// The penalty price (market-bilateral 3, formulas 6-9) in the normative integers of that section:
// every value unsigned, every division a floor, the square root floored. Who pays at all, and who
// gets it: defaults are found in period.ts, shares in sharing.ts.
import { isqrt, largest, least } from '../../../core/src/amount.js';
import { assert, present } from '../../../core/src/assert.js';
import type { PenaltyPriceRules } from './rules.js';
import { SIGMOID_END, SIGMOID_SQUARED } from './sigmoid.js';

const MILLION = 1_000_000n;
/** Scale of ratios. */
export const TRILLION = 1_000_000_000_000n;
const FULL = 100n;
/** k2 x (k1 + g) in ppm^2: beyond it the price is 0 for many, near it the root loses digits. */
const MAX_PRODUCT = 99n * TRILLION;

/** Whether the parameters leave a price for every credit; files and new chains are held to it. */
export const priceRulesHold = ({ k1Ppm, k2Ppm, gPpm }: PenaltyPriceRules): boolean =>
  k1Ppm >= 0n && k2Ppm >= 0n && gPpm >= 0n && k2Ppm * (k1Ppm + gPpm) <= MAX_PRODUCT;

/** Verification reward credit Cv of formula 6, scale 10^12. */
export function rewardCredit(n: number, k1Ppm: bigint): bigint {
  assert(Number.isInteger(n) && n >= 0, 'verifications are counted');
  const sigmoid = present(SIGMOID_SQUARED[Math.min(n, SIGMOID_END)], 'a table up to its end');
  return (k1Ppm * sigmoid) / MILLION;
}

/**
 * Penalty price over contract price, scale 10^12, below 1: falls in credit and in n. Total: chains
 * of format 1 may have parameters beyond `priceRulesHold`, and must settle all the same.
 */
export function penaltyRatio(credit: number, n: number, rules: PenaltyPriceRules): bigint {
  assert(Number.isInteger(credit) && credit >= 0 && credit <= 100, 'credit is 0..100');
  const beta = rewardCredit(n, rules.k1Ppm) + rules.gPpm * MILLION;
  const relief = (rules.k2Ppm * beta) / (FULL * MILLION);
  const w = relief < TRILLION ? TRILLION - relief : 0n;
  const y = ((FULL - BigInt(credit)) * w) / FULL;
  return isqrt(y * (2n * TRILLION - y));
}

/** The least penalty per kWh (G13). */
export const computeMinPenaltyPrice = (params: {
  readonly minPenaltyPpm?: bigint;
  readonly retail: bigint;
  readonly feedIn: bigint;
}): bigint => ((params.retail - params.feedIn) * (params.minPenaltyPpm ?? 0n)) / MILLION;

/** Raises a ratio to that of the least penalty, but not above the contract's price (G8, G13). */
export const raiseRatio = (ratio: bigint, priceTwice: bigint, minPrice: bigint): bigint =>
  priceTwice === 0n
    ? ratio
    : largest(ratio, least(TRILLION, (2n * minPrice * TRILLION) / priceTwice));

/** T of formula 9 at half of `priceTwice` per kWh; at most the price of the shortfall (G8). */
export const penaltyOf = (ratio: bigint, priceTwice: bigint, shortWh: bigint): bigint =>
  (ratio * priceTwice * shortWh) / (2n * TRILLION);
