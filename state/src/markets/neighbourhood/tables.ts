// Kinds 60-63 of the state: what a neighbourhood market keeps (market-neighbourhood 1.1-1.7).
import {
  bool,
  i64,
  list,
  oneOf,
  optional,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from '../../../../core/src/codec/codec.js';
import {
  account,
  energyWh,
  hash,
  market,
  money,
  period,
  price,
  side,
} from '../../../../core/src/fields.js';
import { declarationField, periodGroup } from '../../tables/periods.js';
import { type KeyOf, keyOf, table } from '../../table.js';
import { extendRecord } from '../../../../core/src/codec/extend.js';

/** Forecasts of an account that wait for their delivery to be settled. */
export const MAX_FORECASTS = 8;

const REQUEST_FIELDS = {
  /** Of the transaction that sealed it. */
  id: hash,
  hash,
  /** Place in the chain of its last version. */
  place: u64,
  bond: money,
  revealed: bool,
  /** nil, and zeros below, until it is opened. */
  side: optional(side),
  energyWh,
  price,
  lock: money,
  /** All contracts of the interval are activated with the reveal. */
  activate: bool,
};

export const REQUESTS = table({
  kind: 60,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ market, period, account }),
  value: extendRecord(
    record('request', REQUEST_FIELDS),
    record('request', {
      ...REQUEST_FIELDS,
      /** With `bondByBid`: the side and the energy limit, if the bidder gave them. */
      declared: declarationField,
    }),
    'declared',
  ),
  group: periodGroup,
  about: 'key: market, period, account. A sealed or revealed bid, until it is cleared.',
});
export type SealedRequest = ValueOf<typeof REQUESTS.value>;

export const FLEXES = table({
  kind: 61,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ market, period, account }),
  value: record('flexible energy', {
    id: hash,
    place: u64,
    side,
    /** Seller: for use or sale; weight of own use; its limits. */
    g: energyWh,
    k: money,
    emin: energyWh,
    emax: energyWh,
    /** Buyer. */
    demand: energyWh,
    lock: money,
  }),
  group: periodGroup,
  about:
    'key: market, period, account. Flexible energy that takes part in setting the internal ' +
    'price, until it is cleared.',
});
export type Flex = ValueOf<typeof FLEXES.value>;

export const TERMS = table({
  kind: 62,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ market, period, id: hash }),
  value: record('interval contract', {
    /** Place in the order of matching: the index of its trade. */
    number: u64,
    seller: account,
    buyer: account,
    energyWh,
    buyPrice: price,
    sellPrice: price,
    biddingRound: u32,
    /** Node whose auction made it; "" without a graph. */
    auctioneer: str(32),
    /** ACTIVE contracts are settled with the interval. */
    state: oneOf('CREATED', 'ACTIVE', 'CANCELLED'),
    sellerActivated: bool,
    buyerActivated: bool,
  }),
  group: periodGroup,
  about: 'key: market, period, contract id. Prices, auctioneer and activations of a contract.',
});
export type DealTerms = ValueOf<typeof TERMS.value>;
export type TermsKey = KeyOf<typeof TERMS>;

export const CONDUCT = table({
  kind: 63,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ market, account }),
  value: record('conduct', {
    /** UTC day of the information tokens that were spent. */
    tokenDay: u64,
    tokensSpent: u32,
    /** Newest flagged interval, and a bit for each before it. */
    newestFlag: u64,
    flagBits: u64,
    /** Published auctions that were not the chain's. */
    wrongAuctions: u32,
    forecasts: list(record('forecast', { period, netWh: i64 }), MAX_FORECASTS),
  }),
  about:
    'key: market, account. Information tokens, flags and forecasts (market-neighbourhood 1.2).',
});
export type Conduct = ValueOf<typeof CONDUCT.value>;
export type ConductKey = KeyOf<typeof CONDUCT>;

export const NEIGHBOURHOOD_TABLES = [REQUESTS, FLEXES, TERMS, CONDUCT] as const;
