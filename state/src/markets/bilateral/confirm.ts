// confirmListing: the double confirmation (market-bilateral L4, G8). The first locks that side's
// money; the second makes the contracts, one per period, and pays the handling fees.
import { type Money, NO_MONEY, type PeriodIndex, cost } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { Hash } from '../../../../core/src/hash.js';
import { contractIdOf } from '../../../../core/src/listing.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { periodTimes } from '../../boundary/timing.js';
import { marketWith } from '../../chain.js';
import { available, locked } from '../../ledger/ledger.js';
import { type Listing, LISTING_SOURCES } from './tables.js';
import { note } from '../../totals/totals.js';
import type { ApplyContext, TxRule } from '../../tx/context.js';
import { moveLock } from '../../tx/locks.js';
import { freeOf } from '../../tx/standing.js';
import { growPosition, saleLines } from '../deals.js';
import { openContract } from './contracts.js';
import { endListing, listingOf, type Named, partyOf, periodsOf, putListing } from './listing.js';
import { checkTerms, contractLock, handlingOf, needOf, settlerOf } from './terms.js';

const SIDES = ['sell', 'buy'] as const;
const CONFIRMED = { sell: 'sellerConfirmed', buy: 'buyerConfirmed' } as const;
const LOCK = { sell: 'sellerLock', buy: 'buyerLock' } as const;

export const confirmListing: TxRule<'confirmListing'> = (context, { body, sender }) => {
  const { world, chain, timeMs } = context;
  const id = body.listing;
  const market = marketWith(chain, 'bilateral', body);
  if (typeof market === 'string') return market;
  const before = listingOf(world, id);
  if (before === undefined || before.market !== body.market) return 'NOT_FOUND';
  if (before.period !== body.period) return 'WRONG_PERIOD';
  const side = SIDES.find((one) => equalBytes(sender, partyOf(before, one)));
  if (side === undefined) return 'NOT_ALLOWED';
  if (before[CONFIRMED[side]]) return 'ALREADY_CONFIRMED';
  if (before.state !== 'APPROVED') return 'NOT_APPROVED';
  const { deliveryStart, deliveryEnd } = periodTimes(market, before.period);
  const endMs = before.replaces === undefined ? deliveryStart : deliveryEnd;
  if (timeMs >= endMs) return 'WRONG_PHASE';
  const refusal = checkTerms(context, market, { ...world.get(LISTING_SOURCES, { id }), ...before });
  if (refusal !== undefined) return refusal;
  const confirmed = { ...before, [CONFIRMED[side]]: true };
  const isDouble = confirmed.sellerConfirmed && confirmed.buyerConfirmed;
  // What a side has locked may not do: the wheeling fee of a new market may be another.
  const locks = (isDouble ? SIDES : [side]).map((one) => {
    const account = partyOf(before, one);
    return { one, account, from: before[LOCK[one]], to: needOf(context, market, before, one) };
  });
  if (locks.some(({ account, from, to }) => freeOf(world, account) < to - from))
    return 'INSUFFICIENT_FUNDS';
  return (at) => {
    let listing: Listing = confirmed;
    for (const { one, account, from, to } of locks) {
      moveLock(at.ledger, account, { from, to });
      listing = { ...listing, [LOCK[one]]: to };
    }
    if (isDouble) makeContracts(at, market, { id, listing });
    else putListing(world, id, listing);
  };
};

/** The locks of the listing become handling fees and the locks of its contracts. */
function makeContracts(context: ApplyContext, market: MarketConfig, { id, listing }: Named): void {
  const { world, ledger, chain } = context;
  const fee = (handlingOf(market) * BigInt(listing.count)) as Money;
  for (const account of [listing.seller, listing.buyer])
    ledger.post({
      type: 'handling',
      from: locked(account),
      to: available(chain.system.fees),
      amount: fee,
    });
  const contracts = periodsOf(listing).map((period) =>
    makeContract(context, market, { id, listing, period }),
  );
  // What was locked is the lock of its contracts now: endListing has none to release.
  const ended = { ...listing, contracts, sellerLock: NO_MONEY, buyerLock: NO_MONEY };
  endListing(world, ledger, { id, listing: ended, state: 'CONTRACT' });
}

function makeContract(
  context: ApplyContext,
  market: MarketConfig,
  { id, listing, period }: Named & { readonly period: PeriodIndex },
): Hash {
  const { world, ledger, place, chain } = context;
  const { seller, buyer, energyWh, price } = listing;
  const of = { parties: [seller, buyer], period };
  const settler = present(settlerOf(context, market, of), 'both meters are enrolled');
  const at = { world, ledger, market: settler, key: { market: settler.id, period } };
  const trade = { seller, buyer, energyWh, price, biddingRound: 1, green: false };
  const kind = listing.replaces === undefined ? 'bilateral' : 'replacement';
  const key = openContract(at, trade, { kind, after: undefined, listing: id, place });
  const amount = cost(energyWh, price);
  for (const side of SIDES) {
    const owner = { ...at.key, account: partyOf(listing, side) };
    const lock = contractLock(settler, listing, side);
    growPosition(world, owner, { side, id, energyWh, amount, lock });
  }
  saleLines(at, trade);
  // The period of the contract bears its fee, in the market that settles it.
  for (const account of [seller, buyer])
    note(ledger, { ...at.key, account }, { fees: handlingOf(market) });
  return contractIdOf(chain.chainId, key);
}
