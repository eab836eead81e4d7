// The least notice of a chain (consensus 8.5q): how long before they apply the validators must
// approve market parameters that can cost households money. The chain, the operator's commands and
// every home call the same functions.
import { largest, least } from './amount.js';
import { equalBytes } from './bytes.js';
import { encode, optional, record, u32, u64, type ValueOf } from './codec/codec.js';
import { type MarketConfig, marketField } from './markets.js';
import { CHAIN_DAY_MS } from './time.js';

/** What `busbar setup` writes. */
export const SETUP_NOTICE_DAYS = 7;

export const leastNoticeField = record('least notice', {
  /** 0: none. */
  days: u32,
  /** A shorter notice that the validators have approved, and when it begins in chain ms. */
  next: optional(record('shorter notice', { days: u32, fromMs: u64 })),
});
export type LeastNotice = ValueOf<typeof leastNoticeField>;

const findNoticeDays = ({ days, next }: LeastNotice, timeMs: bigint): number =>
  next !== undefined && next.fromMs <= timeMs ? next.days : days;

/** The earliest start of a change that is approved at `timeMs`, or at any later time. */
export function findEarliestStartMs({ days, next }: LeastNotice, timeMs: bigint): bigint {
  const usualMs = timeMs + BigInt(days) * CHAIN_DAY_MS;
  if (next === undefined) return usualMs;
  return least(usualMs, largest(next.fromMs, timeMs) + BigInt(next.days) * CHAIN_DAY_MS);
}

/** A longer notice applies at once, and a shorter one after the notice in force. */
export function changeNotice(notice: LeastNotice, days: number, timeMs: bigint): LeastNotice {
  const current = findNoticeDays(notice, timeMs);
  if (days >= current) return { days, next: undefined };
  return { days: current, next: { days, fromMs: findEarliestStartMs(notice, timeMs) } };
}

/**
 * Whether new parameters can cost some household money. Even a lower price costs the sellers, so
 * every change can, except room for more orders and anonymity.
 */
export function canCostMoney(before: MarketConfig, after: MarketConfig): boolean {
  const { maxOrders, anonymous } = before.params;
  if (after.params.maxOrders < maxOrders) return true;
  const rest = { ...after, params: { ...after.params, maxOrders, anonymous } };
  return !equalBytes(encode(marketField, before), encode(marketField, rest));
}
