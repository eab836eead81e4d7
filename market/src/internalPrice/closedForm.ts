// The internal price where no limit binds, in closed form (market-neighbourhood 1.7):
// p* = sqrt(p_r K / A). A report beside the scan of game.ts, never in consensus. Real numbers are
// integers in 10^-SCALE of their unit, cut.
import { isqrt, largest, least, sumOf } from '../../../core/src/amount.js';
import type { GameOptions, GamePlayers } from './game.js';

const SCALE = 12;
const UNIT = 10n ** BigInt(SCALE);
const UNIT_SQUARED = UNIT * UNIT;

/** Decimals of the numbers of a ClosedForm. */
export const CLOSED_FORM_DECIMALS = SCALE;

export interface ClosedForm {
  /** p*, clamped to [feedIn, retail]. */
  readonly price: bigint;
  /** R(p*): what the buyers pay. */
  readonly cost: bigint;
  /** S(p*): what the sellers sell. */
  readonly supply: bigint;
}

/** Without limits of own use; undefined where there is nothing to sell or to use. */
export function closedForm(
  { sellers, demand }: GamePlayers,
  { feedIn, retail, e1 }: GameOptions,
): ClosedForm | undefined {
  const a = sellers.reduce((sum, { g }) => sum + g + e1, 0n);
  const k = sellers.reduce((sum, seller) => sum + seller.k, 0n);
  const wanted = sumOf(demand);
  if (a === 0n || k === 0n) return undefined;
  const root = isqrt((retail * k * UNIT_SQUARED) / a);
  const price = least(largest(root, feedIn * UNIT), retail * UNIT);
  if (price === 0n) return undefined;
  const supply = a * UNIT - (k * UNIT_SQUARED) / price;
  const cost = (price * supply) / UNIT + retail * (wanted * UNIT - supply);
  return { price, cost, supply };
}
