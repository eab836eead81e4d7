// Leaves of the bilateral market and of rights sold on (market-bilateral L, V; settlement 7): kinds
// 50-55 of the key space. The other kinds, and the one list of all of them: schema.ts.
import { keyText } from '../../../../core/src/bytes.js';
import {
  bool,
  list,
  oneOf,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../../core/src/codec/codec.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  money,
  period,
  price,
  side,
} from '../../../../core/src/fields.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { MAX_REVIEWED_TERMS } from '../../../../core/src/countersigningLimits.js';
import { MAX_LISTING_PERIODS, MAX_VALIDATORS } from '../../../../core/src/limits.js';
import { listingFields } from '../../../../core/src/listing.js';
import { contractSource } from '../../../../core/src/sources.js';
import { periodGroup, type TradeKey } from '../../tables/periods.js';
import { keyIs, keyOf, keyWith, table } from '../../table.js';

export const offerGroup = (owner: AccountId): string => keyText(owner);
export const OFFERS = table({
  kind: 50,
  broughtBy: 1,
  visibility: 'trading',
  key: keyOf({ account, id: hash }),
  value: record('offer', {
    market,
    side,
    energyWh,
    price: optional(price),
    firstPeriod: period,
    lastPeriod: period,
    until: chainMs,
  }),
  group: (k) => offerGroup(k.account),
  about: 'key: account, id. A published, non-binding offer or request.',
});

const ballotField = record('ballot', {
  validator: account,
  bits: u32,
  /** It sent a second, different one. */
  equivocated: bool,
});
export const LISTINGS = table({
  kind: 51,
  broughtBy: 1,
  visibility: 'trading',
  isAbsencePublic: true,
  key: keyWith({ id: hash }, { startMs: u64 }),
  value: record('listing', {
    ...listingFields,
    /** Start of its first delivery period. */
    startMs: chainMs,
    /** Place in the chain: height x 2^32 + index. */
    place: u64,
    state: oneOf('LISTED', 'APPROVED', 'REJECTED', 'EXPIRED', 'CONTRACT'),
    /** Validators that review it; empty until the order of its period is drawn. */
    committee: list(account, MAX_VALIDATORS),
    ballots: list(ballotField, MAX_VALIDATORS),
    sellerConfirmed: bool,
    buyerConfirmed: bool,
    /** Locked by the confirmation of a side; 0 once there is a contract. */
    sellerLock: money,
    buyerLock: money,
    /** One per period, once both have confirmed. */
    contracts: list(hash, MAX_LISTING_PERIODS),
  }),
  group: (k) => k.startMs.toString(),
  about: 'key: transaction id. A listing (a proposed contract) with its review and confirmations.',
});
export type Listing = ValueOf<typeof LISTINGS.value>;

export const LISTING_SOURCES = table({
  kind: 230,
  broughtBy: 7,
  visibility: 'public',
  key: keyOf({ id: hash }),
  value: record('source of a listing', { source: contractSource }),
  about: "key: transaction id. The energy source in a listing's signed terms.",
});

export const CONTRACTS = table({
  kind: 52,
  broughtBy: 1,
  visibility: 'home',
  ownedBy: 'trade',
  key: keyOf({ market, period, index: u64 }),
  value: record('contract', {
    /** Which contracts are served before which (settlement 5.2). */
    kind: oneOf('bilateral', 'trade', 'replacement'),
    /** Index of the contract that its right was sold on from: served directly after it. */
    after: optional(u64),
    /** Listing that it was made from. */
    listing: optional(hash),
    /** Place in the chain of what made it. */
    place: u64,
  }),
  group: periodGroup,
  about:
    'key: market, period, index of the trade. The additional data of a trade that was negotiated.',
});
export type ContractOrigin = ValueOf<typeof CONTRACTS.value>;

export const LISTED = table({
  kind: 53,
  broughtBy: 1,
  visibility: 'home',
  key: keyIs(account),
  value: record('open listings', { listings: u32 }),
  about: "key: account id. The number of the account's listings that are still open.",
});

export const rightGroup = (k: TradeKey): string => `${periodGroup(k)}/${k.index}`;
export const RIGHTS = table({
  kind: 54,
  broughtBy: 1,
  visibility: 'trading',
  isAbsencePublic: true,
  key: keyWith({ id: hash }, { market, period, index: u64 }),
  value: record('right on offer', {
    market,
    period,
    index: u64,
    by: account,
    energyWh,
    price,
    until: chainMs,
  }),
  group: rightGroup,
  about: 'key: transaction id. Contracted energy that its buyer offers for resale.',
});
export type Right = ValueOf<typeof RIGHTS.value>;

export const DUTIES = table({
  kind: 55,
  broughtBy: 1,
  visibility: 'public',
  key: keyIs(market),
  value: record('order of validators', {
    period,
    /** All of them, in the order of the draw for the period (consensus 7.2). */
    order: list(account, MAX_VALIDATORS),
    /** Listings of the block before the draw, which wait for it. */
    waiting: list(hash, 20_000),
  }),
  about: 'key: market id. The validators that verify in the current period of a bilateral market.',
});

export const REVIEWED_TERMS = table({
  kind: 56,
  broughtBy: 9,
  visibility: 'meter',
  ownedBy: 'tally',
  key: keyOf({ market, period }),
  value: record('reviewed terms', {
    terms: list(record('terms of a listing', { count: u32, energyWh, price }), MAX_REVIEWED_TERMS),
  }),
  about:
    'key: market, period. With `poolCounterparty`, the terms that the blank entries of the ' +
    "period's tally stand for (confirmation 8).",
});

export const BILATERAL_TABLES = [
  OFFERS,
  LISTINGS,
  CONTRACTS,
  LISTED,
  RIGHTS,
  DUTIES,
  LISTING_SOURCES,
  REVIEWED_TERMS,
] as const;
