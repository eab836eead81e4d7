// With `poolCounterparty`, the terms of a listing are only for the verifiers of its first period
// (confirmation 8). The public tally then has a blank entry for each, and so still counts them.
import { NO_ENERGY, type Price } from '../../../../core/src/amount.js';
import type { ListingTerms } from '../../../../core/src/listing.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { submitForReview } from '../../confirmation/signatures.js';
import type { Tally } from '../../confirmation/tables.js';
import { readTally } from '../../confirmation/tallies.js';
import type { PeriodKey } from '../../schema.js';
import type { CheckContext } from '../../tx/context.js';
import type { ReadLeaf } from '../../world.js';
import { REVIEWED_TERMS } from './tables.js';

/** No listing has 0 periods. */
const BLANK = { count: 0, energyWh: NO_ENERGY, price: 0n as Price };

export function submitTerms(
  context: CheckContext,
  market: MarketConfig,
  listed: ListingTerms,
): void {
  if (!market.params.poolCounterparty) {
    submitForReview(context, listed);
    return;
  }
  const { world } = context;
  const { period, count, energyWh, price } = listed;
  const key = { market: market.id, period };
  const before = readTally(world, key).terms.length;
  submitForReview(context, { ...listed, ...BLANK });
  if (readTally(world, key).terms.length === before) return;
  const terms = world.get(REVIEWED_TERMS, key)?.terms ?? [];
  world.set(REVIEWED_TERMS, key, { terms: [...terms, { count, energyWh, price }] });
}

/** For a verifier of the period. A blank that stands for nothing stays, and fails its review. */
export function readReviewedTerms(read: ReadLeaf, key: PeriodKey, tally: Tally): Tally['terms'] {
  const open = tally.terms.filter(({ count }) => count !== BLANK.count);
  const blanks = tally.terms.length - open.length;
  const hidden = blanks === 0 ? [] : (read(REVIEWED_TERMS, key)?.terms ?? []);
  return hidden.length === blanks ? [...open, ...hidden] : tally.terms;
}
