// What single leaves tell of a contract or a listing: contract_get without a node (light-clients
// 4.3).
import { isAnonymous } from '../../../../core/src/anonymity.js';
import { asHash, type Hash } from '../../../../core/src/hash.js';
import { printAccount } from '../../../../core/src/ids.js';
import { contractIdOf, contractKeyOf } from '../../../../core/src/listing.js';
import { supports } from '../../../../core/src/rules.js';
import { DISPUTES } from '../../../../state/src/verification/tables.js';
import {
  CONTRACTS,
  type Listing,
  LISTING_SOURCES,
  LISTINGS,
} from '../../../../state/src/markets/bilateral/tables.js';
import { CONTRACTS as SIGNED } from '../../../../state/src/markets/reputation/tables.js';
import { CLOSED, DELIVERIES, type TradeKey, TRADES } from '../../../../state/src/schema.js';
import { type Leaves, notHere } from '../read.js';
import type { Contract, ListingView, SignedContract } from './schemas.js';
import { signedView } from './signed.js';

interface Found {
  /** Of `contract`. */
  readonly key?: TradeKey;
  readonly contract: Omit<Contract, 'rights'> | null;
  readonly listing: ListingView | null;
  readonly signed: SignedContract | null;
}

export function contractAt(leaves: Leaves, id: Hash): Found {
  const { read, chain } = leaves;
  const own = read(LISTINGS, { id, startMs: 0n });
  if (own !== undefined)
    return { contract: null, listing: listingView(leaves, id, own), signed: null };
  const markets = chain.markets.map((market) => market.id);
  const key = contractKeyOf(chain.chainId, markets, id) as TradeKey | undefined;
  const found = key && tradeOf(leaves, key);
  if (key === undefined || found === undefined) {
    // The ids of signed contracts name no trade.
    const signed = read(SIGNED, { market: '', period: 0n as TradeKey['period'], id });
    if (signed === undefined) return notHere('the contract');
    return { contract: null, listing: null, signed: signedView(leaves, id, signed) };
  }
  // The listing behind resold energy is that of other households, so its buyer cannot prove it.
  const isOfOthers = found.after !== null && isAnonymous(chain);
  const from =
    found.listing && !isOfOthers && read(LISTINGS, { id: asHash(found.listing), startMs: 0n });
  const made = found.listing && from ? listingView(leaves, found.listing, from) : null;
  return { key, contract: found, listing: made, signed: null };
}

const canDispute = ({ version }: Leaves['chain']): boolean => supports(version, 'verify');

/** Without what is on offer of it: that takes a list. */
export function tradeOf(
  { read, chain }: Leaves,
  key: TradeKey,
): Omit<Contract, 'rights'> | undefined {
  const trade = read(TRADES, key);
  if (trade === undefined) return undefined;
  const { market, period, index } = key;
  const row = read(CONTRACTS, key);
  const after = row?.after;
  return {
    id: contractIdOf(chain.chainId, key),
    kind: row?.kind ?? 'trade',
    state: read(CLOSED, { market, period }) === undefined ? 'open' : 'settled',
    ...{ market, period, index },
    seller: printAccount(trade.seller),
    buyer: printAccount(trade.buyer),
    energyWh: trade.energyWh,
    price: trade.price,
    after:
      after === undefined ? null : contractIdOf(chain.chainId, { market, period, index: after }),
    listing: row?.listing ?? null,
    delivery: read(DELIVERIES, key) ?? null,
    ...(canDispute(chain) && { disputed: read(DISPUTES, key) !== undefined }),
  };
}

export function listingView({ read, chain }: Leaves, id: Uint8Array, stored: Listing): ListingView {
  const { seller, buyer, committee, ballots, replaces, ...rest } = stored;
  const { startMs: _start, place: _place, ...shown } = rest;
  return {
    id,
    ...shown,
    ...(supports(chain.version, 'listWithSource') && read(LISTING_SOURCES, { id: asHash(id) })),
    seller: printAccount(seller),
    buyer: printAccount(buyer),
    replaces: replaces ?? null,
    committee: committee.map(printAccount),
    ballots: ballots.map(({ validator, bits }) => ({ validator: printAccount(validator), bits })),
  };
}
