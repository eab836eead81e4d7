// The form of what one event says about a household's trades (tradeFacts.ts).
import type { AccountId } from '../../../core/src/ids.js';

/** The bill index stores a kind as its position in this list. */
export const TRADE_KINDS = [
  // The price per kWh at which the household's energy was settled.
  'price',
  // The same, but valid only if the market has always netted import against export.
  'nettedPrice',
  // Contracts, in Wh.
  'sold',
  'bought',
  // Payments, and those of residual sharing.
  'received',
  'paid',
  'receivedShared',
  'paidShared',
] as const;

export interface TradeFact {
  readonly kind: (typeof TRADE_KINDS)[number];
  readonly market: string;
  readonly period: bigint;
  readonly amount: bigint;
  /** A price has none. */
  readonly neighbour: AccountId | undefined;
  /** The value of a contract's energy at its agreed price; otherwise 0. */
  readonly worth: bigint;
}
