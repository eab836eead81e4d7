// Whether a contract on some terms could be listed, as far as its own side can tell: asked before a
// party signs them, since the other one would only hear it from the chain (decision 0023).
import type { ErrorCode } from '../../../core/src/errors.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Side } from '../../../core/src/tx.js';
import { periodTimes, windowOf } from '../../../state/src/boundary/timing.js';
import { contractLock, handlingOf } from '../../../state/src/markets/bilateral/terms.js';
import { type Connection, limitOf } from '../../../state/src/tx/locks.js';
import { checkLock } from '../../../state/src/tx/standing.js';

/** The last moment to list it has passed. */
export function refuseTime(
  market: MarketConfig,
  { period, replaces }: Pick<ListingTerms, 'period' | 'replaces'>,
  nowMs: bigint,
): ErrorCode | undefined {
  const listing = windowOf(market, period, 'listing');
  const endMs = replaces === undefined ? listing?.endMs : periodTimes(market, period).deliveryEnd;
  return nowMs >= (endMs ?? 0n) ? 'WRONG_PHASE' : undefined;
}

export interface OwnSide {
  readonly side: Side;
  readonly connection: Connection;
  /** Money that is free. */
  readonly free: bigint;
  /** The market that settles the own meter. */
  readonly settler: MarketConfig;
}

/** What the connection carries, and what is free for the locks of all periods. */
export function refuseOwnSide(
  market: MarketConfig,
  terms: ListingTerms,
  { side, connection, free, settler }: OwnSide,
): ErrorCode | undefined {
  const isReplacement = terms.replaces !== undefined;
  if (!isReplacement && terms.energyWh > limitOf(connection, settler, side))
    return 'QUANTITY_LIMIT';
  const each = contractLock(settler, terms, side) + handlingOf(market);
  return checkLock(free, each * BigInt(terms.count));
}
