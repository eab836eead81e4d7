// Leaves of delivery periods in all markets: orders, trades, and what was settled of them.
import type { WattHour } from '../../../core/src/amount.js';
import {
  bool,
  type Field,
  i64,
  MISFIT,
  list,
  oneOf,
  optional,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { label } from '../../../core/src/codec/text.js';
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
} from '../../../core/src/fields.js';
import { MAX_ORDERS_OF_ACCOUNT } from '../../../core/src/limits.js';
import { type KeyOf, keyOf, table } from '../table.js';
import { extendRecord } from '../../../core/src/codec/extend.js';

const periodKey = keyOf({ market, period });
const accountKey = keyOf({ market, period, account });
const tradeKey = keyOf({ market, period, index: u64 });

export const PERIODS = table({
  kind: 15,
  broughtBy: 1,
  visibility: 'public',
  key: periodKey,
  value: record('period', {
    sealed: u32,
    revealed: u32,
    /** Live orders: sealed or revealed, not cancelled. */
    live: u32,
    readings: u32,
    trades: u32,
    /** declare: orders are taken, sealed or open. adjust: between the rounds of two-round. */
    status: oneOf('declare', 'reveal', 'adjust', 'cleared', 'paid', 'settled'),
    void: bool,
    settleAtMs: chainMs,
  }),
  group: (k) => k.market,
  about: "key: market, delivery period. The period's counts and status, and whether it is void.",
});
export type PeriodRecord = ValueOf<typeof PERIODS.value>;

/** Something of the period is at stake: an order, a trade, a lock or a reading. */
export const hasSubstance = (p: PeriodRecord): boolean =>
  p.sealed > 0 || p.trades > 0 || p.readings > 0;
export type PeriodKey = KeyOf<typeof PERIODS>;
export const periodGroup = (k: PeriodKey): string => `${k.market}/${k.period}`;

export const declarationField = record('declaration', { side, energyWh });
/** The public side of a sealed bid, and the most energy that it may reveal. */
export type Declaration = ValueOf<typeof declarationField>;

export const ORDERS = table({
  kind: 16,
  broughtBy: 1,
  visibility: 'home',
  key: accountKey,
  value: record('order', {
    id: hash,
    hash,
    side,
    energyWh,
    /** Declared place in the chain: height x 2^32 + index. */
    place: u64,
    bond: money,
    revealed: bool,
    price,
    lock: money,
  }),
  group: periodGroup,
  about: "key: market, period, account. The account's current sealed or revealed order.",
});
export type Order = ValueOf<typeof ORDERS.value>;
export type OrderKey = KeyOf<typeof ORDERS>;

export const TRADES = table({
  kind: 17,
  broughtBy: 1,
  visibility: 'trading',
  isAbsencePublic: true,
  key: tradeKey,
  value: record('trade', {
    seller: account,
    buyer: account,
    energyWh,
    price,
    biddingRound: u32,
    green: bool,
  }),
  group: periodGroup,
  about: 'key: market, period, index in matching order. A trade.',
});
export type Trade = ValueOf<typeof TRADES.value>;
export type TradeKey = KeyOf<typeof TRADES>;

const POSITION_FIELDS = {
  side,
  order: hash,
  declaredWh: energyWh,
  tradedWh: energyWh,
  /** Sum of q x price of its trades. */
  amount: money,
  /** Money still locked for this period. */
  lock: money,
  outcome: str(32),
};

export const POSITIONS = table({
  kind: 18,
  broughtBy: 1,
  visibility: 'home',
  key: accountKey,
  value: extendRecord(
    record('position', POSITION_FIELDS),
    record('position', {
      ...POSITION_FIELDS,
      /** With `bondByBid`: what an unrevealed bid has cost. */
      forfeited: money,
    }),
    'forfeited',
  ),
  group: periodGroup,
  about: 'key: market, period, account. The result of an order, and its lock.',
});
export type Position = ValueOf<typeof POSITIONS.value>;

const SETTLEMENT_FIELDS = {
  side: optional(side),
  declaredWh: energyWh,
  tradedWh: energyWh,
  importWh: energyWh,
  exportWh: energyWh,
  /** metered; substitute for a missing register; corrected, with registers that came later. */
  quality: oneOf('metered', 'substitute', 'corrected'),
  gridCharge: money,
  gridCredit: money,
  /** Of its contracts, signed with income positive; payment "contract": 0, it moved at `pay`. */
  energyMoney: i64,
  shortfallWh: energyWh,
  penalty: money,
  penaltyShare: money,
  fees: money,
  credit: u32,
  /** 1 as it was settled first; each correction makes a new one (settlement 3.5). */
  version: u32,
  /** Before scaling; negative is a fine. */
  rewardDue: i64,
  reward: i64,
};
const oneSidedSettlement = record('settlement', SETTLEMENT_FIELDS);
const positiveWh: Field<WattHour> = {
  ...energyWh,
  fromWire: (wire) => (wire === 0n ? MISFIT : energyWh.fromWire(wire)),
};

/**
 * Without netting a home can sell and buy in one period (market-metered 4). `side` and `tradedWh`
 * are then those of the larger part, and `otherSideWh` is the smaller one. Every other settlement
 * omits that field, and so keeps the bytes of earlier versions.
 */
const unsharedSettlement = extendRecord(
  oneSidedSettlement,
  record('settlement', { ...SETTLEMENT_FIELDS, otherSideWh: positiveWh }),
  'otherSideWh',
);

const settlementField = extendRecord(
  unsharedSettlement,
  record('settlement', {
    ...SETTLEMENT_FIELDS,
    shared: record('shared energy', {
      soldWh: energyWh,
      boughtWh: energyWh,
      price,
      wheeling: price,
    }),
  }),
  'shared',
);

export const SETTLEMENTS = table({
  kind: 19,
  broughtBy: 1,
  visibility: 'meter',
  key: accountKey,
  value: settlementField,
  group: periodGroup,
  about:
    "key: market, period, account. A meter's settlement for the period. `shared` is present " +
    'only if the household took part in residual sharing (settlement 12). In its place, a ' +
    'household that both sold and bought in `metered` has `otherSideWh` (market-metered 4).',
});
export type Settlement = ValueOf<typeof SETTLEMENTS.value>;

export const SETTLING = table({
  kind: 20,
  broughtBy: 1,
  visibility: 'public',
  key: periodKey,
  value: record('settling', {
    barrier: u32,
    /** Last account done in this barrier. */
    after: optional(account),
    poolAtBarrier: money,
    rewardsTotal: money,
    rewardsSoFar: money,
    paidSoFar: money,
    /** First trade that is not done in this barrier. */
    trade: u64,
  }),
  about: 'key: market, period. The progress of a step that runs in several parts.',
});
export type Settling = ValueOf<typeof SETTLING.value>;

export const CLOSED = table({
  kind: 22,
  broughtBy: 1,
  visibility: 'public',
  name: 'closed period',
  key: periodKey,
  value: PERIODS.value,
  group: (k) => k.market,
  about: 'key: market, delivery period. A settled period, kept for corrections.',
});

const openOrderField = record('open order', {
  id: hash,
  side,
  /** What still stands of it. */
  energyWh,
  declaredWh: energyWh,
  price,
  /** Generation type; orders of different types are cleared in separate books. */
  type: str(32),
  /** Commitment to the reservation price, which stays off the chain (market-two-round 4.12). */
  reserve: optional(hash),
  /** Contract whose energy it sells on (settlement 7.4). */
  right: optional(hash),
  /** Place in the chain of its last valid version: its time. */
  place: u64,
  lock: money,
  /** Quotes for the steps of round 2, 10^-6 currency per kWh; empty: the price stays. */
  quotes: list(u64, 64),
});
export type OpenOrder = ValueOf<typeof openOrderField>;
export const BOOK = table({
  kind: 24,
  broughtBy: 1,
  visibility: 'trading',
  key: accountKey,
  value: record('open orders', { orders: list(openOrderField, MAX_ORDERS_OF_ACCOUNT) }),
  group: periodGroup,
  about:
    "key: market, period, account. The account's open orders (two-round, uniform, continuous).",
});

export const REFERENCES = table({
  kind: 25,
  broughtBy: 1,
  visibility: 'public',
  key: keyOf({ market, period, type: str(32) }),
  value: record('references', { askMax: optional(u64), bidMin: optional(u64) }),
  group: periodGroup,
  about: 'key: market, period, generation type. Reference prices of round 2 (market-two-round 6).',
});

export const DELIVERIES = table({
  kind: 27,
  broughtBy: 1,
  visibility: 'home',
  ownedBy: 'trade',
  key: tradeKey,
  value: record('delivery', {
    deliveredWh: energyWh,
    shortSellerWh: energyWh,
    shortBuyerWh: energyWh,
    /** To the seller. */
    energyMoney: money,
    /** Of two prices: what the buyer pays above it, to the reserve. */
    surplus: money,
    penaltySeller: money,
    penaltyBuyer: money,
    wheeling: money,
  }),
  group: periodGroup,
  about: "key: market, period, index of the trade. The trade's delivered energy and penalties.",
});
export type Delivery = ValueOf<typeof DELIVERIES.value>;

export const CORRECTIONS = table({
  kind: 28,
  broughtBy: 1,
  visibility: 'meter',
  key: keyOf({ market, period, meter: account }),
  value: record('correction', { reason: label(64) }),
  about: 'key: market, period, meter. A settled period that waits to be settled again.',
});
export type CorrectionKey = KeyOf<typeof CORRECTIONS>;

export const OLD_SETTLEMENTS = table({
  kind: 29,
  broughtBy: 1,
  visibility: 'meter',
  name: 'settlement before a correction',
  key: keyOf({ market, period, version: u64, account }),
  value: SETTLEMENTS.value,
  group: periodGroup,
  about: 'key: market, period, version, account. The settlement that a correction replaced.',
});
