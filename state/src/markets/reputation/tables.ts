// Kinds 40-49, 165 and 166: what the reputation market keeps (market-reputation 1.3-1.13).
import {
  bool,
  i32,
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
  chainMs,
  energyWh,
  hash,
  market,
  money,
  period,
  price,
  side,
} from '../../../../core/src/fields.js';
import { feederLineField } from '../../../../core/src/changes.js';
import { MAX_FEEDER_LINES, MAX_PARTNERS } from '../../../../core/src/limits.js';
import { RECENT_DURATIONS } from '../../../../market/src/reputation/duration.js';
import { declarationField, periodGroup } from '../../tables/periods.js';
import { keyIs, type KeyOf, keyOf, keyWith, single, table } from '../../table.js';
import { extendRecord } from '../../../../core/src/codec/extend.js';

/** Most periods that a window holds, and most deals that CEP looks at. */
const MAX_WINDOW = 128;

/** Seals are walked by bidding round. */
export const sealGroup = (k: RoundKey): string => `${periodGroup(k)}/${k.biddingRound}`;

const SEAL_FIELDS = {
  /** Of the transaction. */
  id: hash,
  hash,
  place: u64,
  revealed: bool,
};

export const SEALS = table({
  kind: 40,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ market, period, biddingRound: u32, account }),
  value: extendRecord(
    record('sealed quote', SEAL_FIELDS),
    record('sealed quote', {
      ...SEAL_FIELDS,
      /** With `bondByBid`: the side and the energy limit, if the bidder gave them. */
      declared: declarationField,
    }),
    'declared',
  ),
  group: sealGroup,
  about: 'key: market, period, bidding round, account. A sealed quote in a reputation market.',
});
export type SealedQuote = ValueOf<typeof SEALS.value>;
export type SealKey = KeyOf<typeof SEALS>;

const QUOTE_FIELDS = {
  /** Of the transaction that sealed what stands; before that, of the first bid. */
  id: hash,
  /** Where it stands in the grid; as it was with the first bid. */
  node: str(32),
  /** Money at stake until the bid of `bondRound` is opened. */
  bond: money,
  bondRound: u32,
  /** The first bid was opened or forfeited: later ones need no bond (settlement 2.2). */
  bonded: bool,
  /** Sealed and not yet opened. */
  seals: u32,
  /** nil: nothing was opened yet. */
  side: optional(side),
  /** What was first opened of it. */
  declaredWh: energyWh,
  /** What still stands. */
  restWh: energyWh,
  price,
  lock: money,
  /** Last bidding round in which a quote was opened. */
  revealedIn: u32,
  /** Last bidding round whose choice declined. */
  declinedIn: u32,
  hasDeclined: bool,
  /** Left the period, or is out for not signing. */
  out: bool,
  /** Percent, frozen at the first board; 0 before. */
  grade: u32,
  /** Partners it may have in this bidding round. */
  range: u32,
  /** Of the bidding round under way. */
  choice: optional(
    record('choice', { energyWh: optional(energyWh), partners: list(account, MAX_PARTNERS) }),
  ),
  /** Bidding rounds in which it stood. */
  stood: u32,
  /** Contracts not signed, or not confirmed. */
  unsigned: u32,
  notConfirmed: bool,
};

export const QUOTES = table({
  kind: 41,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ market, period, account }),
  value: extendRecord(
    record('quote', QUOTE_FIELDS),
    record('quote', {
      ...QUOTE_FIELDS,
      /** With `bondByBid`: the declared side of a bid that stayed sealed, and its cost. */
      unrevealed: record('unrevealed bid', { side: optional(side), forfeited: money }),
    }),
    'unrevealed',
  ),
  group: periodGroup,
  about:
    "key: market, period, account. The account's open quote in a reputation market, and its " +
    'bidding behaviour.',
});
export type Quote = ValueOf<typeof QUOTES.value>;

const CONTRACT_STATES = [
  'PROPOSED',
  'ACTIVE',
  'CANCELLED',
  'DELIVERED',
  'SETTLED',
  'REFUNDED',
  'DISPUTED',
] as const;

export const CONTRACTS = table({
  kind: 42,
  broughtBy: 1,
  visibility: 'home',
  isAbsencePublic: true,
  key: keyWith({ id: hash }, { market, period }),
  value: record('contract of reputation', {
    market,
    period,
    /** Place in the order of matching, over all bidding rounds. */
    number: u64,
    biddingRound: u32,
    seller: account,
    buyer: account,
    sellNode: str(32),
    buyNode: str(32),
    /** As curtailment lowered it. */
    energyWh,
    curtailedWh: energyWh,
    /** Bid + ask. */
    priceSum: u64,
    /** The buyer's own quote. */
    bid: price,
    /** Per kWh: P_T, and the congestion fee plus any fee of LOSSES. */
    wheeling: price,
    congestion: price,
    /** Of the buyer, and of the seller. */
    lock: money,
    sellerLock: money,
    state: oneOf(...CONTRACT_STATES),
    signedBuyer: bool,
    signedSeller: bool,
    signedGrid: bool,
    deliveredWh: energyWh,
    /** Of the grid company to the seller, with the receipt. */
    subsidy: money,
    disputed: bool,
    /** By the other side; nil: silent. */
    sellerIsGood: optional(bool),
    buyerIsGood: optional(bool),
  }),
  group: periodGroup,
  about: 'key: contract id. A matched pair in a reputation market, from proposal to completion.',
});
export type Contract = ValueOf<typeof CONTRACTS.value>;
export type ContractKey = KeyOf<typeof CONTRACTS>;

export const BIDDINGS = table({
  kind: 43,
  broughtBy: 1,
  visibility: 'public',
  key: keyOf({ market, period, biddingRound: u32 }),
  value: record('bidding round', {
    void: bool,
    /** By line of the feeder, with tentative trades. */
    flowsWh: list(i64, MAX_FEEDER_LINES),
    /** Money per Wh pushed, which is a price per kWh. */
    fees: list(u64, MAX_FEEDER_LINES),
    /** Indices of lines. */
    flagged: list(u32, MAX_FEEDER_LINES),
  }),
  group: periodGroup,
  about: "key: market, period, bidding round. The round's flows, congestion flags and fees.",
});
export type Bidding = ValueOf<typeof BIDDINGS.value>;
export type RoundKey = KeyOf<typeof BIDDINGS>;

export const DELIVERY_PERIODS = table({
  kind: 44,
  broughtBy: 1,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('period of contracts', {
    /** Contracts so far. */
    contracts: u64,
    /** Delivered and not confirmed; disputed. */
    waiting: u32,
    disputed: u32,
    /** 0 until it is settled. */
    receiptMs: chainMs,
    ratingsEndMs: chainMs,
    /** Of the grid company, per clean kWh; what is left of its budget. */
    subsidy: price,
    budget: money,
    /** It is in the window; it stays while something is disputed. */
    isCounted: bool,
  }),
  group: (k) => k.market,
  about:
    "key: market, period. A reputation market's period, from its first quote until its ratings " +
    'are counted.',
});
export type DeliveryPeriod = ValueOf<typeof DELIVERY_PERIODS.value>;

export const STANDINGS = table({
  kind: 45,
  broughtBy: 1,
  visibility: 'trading',
  key: keyOf({ market, account }),
  value: record('standing', {
    /** Ppm. */
    reputation: u64,
    penalties: u64,
    window: list(
      record('counters', {
        period,
        good: u32,
        deals: u32,
        bids: u32,
        unsigned: u32,
        activity: i32,
      }),
      MAX_WINDOW,
    ),
  }),
  group: (k) => k.market,
  about:
    "key: market, account. The account's reputation and the counters from which it is computed.",
});
export type Standing = ValueOf<typeof STANDINGS.value>;

export const PRICES = table({
  kind: 46,
  broughtBy: 1,
  visibility: 'public',
  key: keyIs(market),
  value: record('prices of reputation', {
    /** Lowest deal of the last closed period, as a sum of two quotes. */
    floor: optional(u64),
    /** Sums of the last deals, oldest first. */
    deals: list(u64, MAX_WINDOW),
    cep: optional(price),
    isAlarm: bool,
    /** Periods in the window, oldest first. */
    entered: list(period, MAX_WINDOW),
  }),
  about: 'key: market. Floor price, last deals, equilibrium price.',
});
export type Prices = ValueOf<typeof PRICES.value>;

export const GRID_DATA = table({
  kind: 47,
  broughtBy: 1,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('grid data', {
    baseWh: list(i64, MAX_FEEDER_LINES),
    c1: price,
    c2: price,
    c3: price,
    cUp: price,
    cDown: price,
    /** Per clean kWh delivered, and in all of a period. */
    subsidy: price,
    budget: money,
  }),
  group: (k) => k.market,
  about:
    'key: market, first delivery period. Base flows and prices published by the grid operator.',
});
export type GridData = ValueOf<typeof GRID_DATA.value>;

export type FeederLine = ValueOf<typeof feederLineField>;
export const FEEDER = single(
  { kind: 48, broughtBy: 1, visibility: 'public' },
  'feeder',
  record('feeder', { lines: list(feederLineField, MAX_FEEDER_LINES) }),
  "The feeder's branches, as the genesis file or a governance proposal defines them.",
);

export const FEEDER_START = single(
  { kind: 232, broughtBy: 10, visibility: 'public' },
  'feeder start',
  record('feeder start', { fromMs: u64 }),
  'When a feeder begins to apply that was approved for markets which had run without one.',
);

export const REGISTERED = table({
  kind: 49,
  broughtBy: 1,
  visibility: 'home',
  key: keyIs(account),
  value: record('registration', { place: u64 }),
  about: "key: account id. The account's registration time, if a reputation market ranks by it.",
});

export const RECENT_ROUNDS = table({
  kind: 165,
  broughtBy: 6,
  visibility: 'public',
  key: keyIs(market),
  value: record('recent rounds', { needed: list(u32, RECENT_DURATIONS) }),
  about: 'key: market. With `adaptiveRounds`: the bidding rounds that recent periods needed.',
});

export const PERIOD_ROUNDS = table({
  kind: 166,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('rounds of a period', { rounds: u32 }),
  about: "key: market, period. With `adaptiveRounds`: the period's number of bidding rounds.",
});

export const LOSSES = table({
  kind: 231,
  broughtBy: 7,
  visibility: 'public',
  key: keyWith({ id: hash }, { market, period }),
  value: record('losses of a contract', { market, period, lossPpm: u64, fee: price }),
  group: periodGroup,
  about: "key: contract id. The contract's line losses, and the fee per kWh that pays for them.",
});

export const REPUTATION_TABLES = [
  SEALS,
  QUOTES,
  CONTRACTS,
  BIDDINGS,
  DELIVERY_PERIODS,
  STANDINGS,
  PRICES,
  GRID_DATA,
  FEEDER,
  REGISTERED,
  RECENT_ROUNDS,
  PERIOD_ROUNDS,
  LOSSES,
  FEEDER_START,
] as const;
