// list: a negotiated contract under review (market-bilateral L2, L5), sent by one party with the
// other's signature in it. A replacement is for the running period and goes without review.
import type { SignedBytes } from '../../../../core/src/conduct.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import { type ChainMs, NO_MONEY, type PeriodIndex } from '../../../../core/src/amount.js';
import { MAX_OPEN_OF_ACCOUNT } from '../../../../core/src/limits.js';
import { listingBytes, type ListingTerms } from '../../../../core/src/listing.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { TxOf } from '../../../../core/src/tx.js';
import type { VerifySignature } from '../../../../core/src/vote.js';
import { periodTimes } from '../../boundary/timing.js';
import { type Chain, marketWith } from '../../chain.js';
import { ACCOUNTS, PERIODS } from '../../schema.js';
import { LISTED, LISTING_SOURCES } from './tables.js';
import type { CheckContext, Writes } from '../../tx/context.js';
import { openPeriod, refusePhase } from '../../tx/orders.js';
import type { World } from '../../world.js';
import { checkRoom } from '../../tx/standing.js';
import { committeeFor } from './duty.js';
import { countListed, putListing } from './listing.js';
import { submitTerms } from './reviewedTerms.js';
import { checkBothFunds, checkTerms } from './terms.js';

type ListingTx = TxOf<'list'> | TxOf<'listWithSource'>;

export function listedTerms({ body }: ListingTx): ListingTerms {
  const { signature, ...terms } = body;
  return signature && terms;
}

/** Of the party that did not send the listing; undefined: there is no such account. */
function countersignatureOf(
  { world, chain }: { readonly world: World; readonly chain: Chain },
  tx: ListingTx,
): SignedBytes | undefined {
  const { seller, buyer, signature } = tx.body;
  const other = world.get(ACCOUNTS, equalBytes(tx.sender, seller) ? buyer : seller);
  const message = listingBytes(chain.chainId, listedTerms(tx));
  return other && { publicKey: other.publicKey, message, signature };
}

function isCountersigned(
  context: { readonly world: World; readonly chain: Chain },
  tx: ListingTx,
  verify: VerifySignature,
): boolean {
  const other = countersignatureOf(context, tx);
  return other !== undefined && verify(other.publicKey, other.message, other.signature);
}

/** Listings until a period before the review ends; replacements while the period is delivered. */
function checkTime(
  { timeMs }: CheckContext,
  market: MarketConfig,
  { period, replaces }: ListingTerms,
): ErrorCode | undefined {
  if (replaces === undefined) return refusePhase(market, { period, timeMs }, 'listing');
  const { deliveryStart, deliveryEnd } = periodTimes(market, period);
  return timeMs >= deliveryStart && timeMs < deliveryEnd ? undefined : 'WRONG_PHASE';
}

export const list = (context: CheckContext, tx: ListingTx): ErrorCode | Writes => {
  const { body, sender } = tx;
  const { world, chain, timeMs } = context;
  const market = marketWith(chain, 'bilateral', body);
  if (typeof market === 'string') return market;
  const terms = listedTerms(tx);
  const parties = [body.seller, body.buyer];
  if (!parties.some((party) => equalBytes(sender, party))) return 'NOT_ALLOWED';
  const refusal = checkTime(context, market, terms) ?? checkTerms(context, market, terms);
  if (refusal !== undefined) return refusal;
  for (const account of parties)
    if ((world.get(LISTED, account)?.listings ?? 0) >= MAX_OPEN_OF_ACCOUNT) return 'OPEN_LIMIT';
  const unfit =
    checkRoom(world, market, { key: body, isNew: true }) ?? checkBothFunds(context, market, terms);
  if (unfit !== undefined) return unfit;
  const verify: VerifySignature = (key, message, signature) =>
    context.verify(key, { ...tx, bytes: message, signedBytes: message, signature });
  if (!isCountersigned(context, tx, verify)) return 'BAD_SIGNATURE';
  return ({ place }) => {
    const isReplacement = terms.replaces !== undefined;
    const included = (timeMs / market.periodMs) as PeriodIndex;
    const reviewed = { ...terms, id: tx.id, period: included };
    const { source, ...stored } = terms;
    if (source !== undefined) world.set(LISTING_SOURCES, { id: tx.id }, { source });
    putListing(world, tx.id, {
      ...stored,
      startMs: periodTimes(market, terms.period).deliveryStart as ChainMs,
      place,
      state: isReplacement ? 'APPROVED' : 'LISTED',
      committee: isReplacement ? [] : committeeFor(world, chain, reviewed),
      ballots: [],
      sellerConfirmed: false,
      buyerConfirmed: false,
      sellerLock: NO_MONEY,
      buyerLock: NO_MONEY,
      contracts: [],
    });
    submitTerms(context, market, terms);
    for (const account of parties) countListed(world, account, 1);
    const key = { market: market.id, period: terms.period };
    const period = openPeriod(world, market, key);
    // Its review and its confirmations have to end; a replacement waits for settle alone.
    const more = isReplacement
      ? { sealed: period.sealed + 1 }
      : { live: period.live + 1, revealed: period.revealed + 1 };
    world.set(PERIODS, key, { ...period, ...more });
  };
};
