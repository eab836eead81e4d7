// The transactions with which households verify deliveries, and the seal of a ballot
// (verification 1, 5).
import type { PeriodIndex } from './amount.js';
import { bool, encodeWire, list, records, u32, u64 } from './codec/codec.js';
import { hash, market, period } from './fields.js';
import { type Hash, sha256 } from './hash.js';
import type { AccountId } from './ids.js';
import { MAX_CHECKS_PER_VERIFIER } from './limits.js';

export const VERIFICATION_BODIES = records({
  /** `market` is empty: the choice follows the household from market to market. */
  volunteer: { market, isWilling: bool },
  /** One seal for each check of the sender's duty, in their order. */
  attest: { market, period, seals: list(hash, MAX_CHECKS_PER_VERIFIER) },
  /**
   * The checkpoint extends all that the sender has seen, its bills up to it were right, and so were
   * the tallies numbered from `since` to below `until` (confirmation 5).
   */
  countersign: { market, height: u64, hash, since: u64, until: u64 },
  /** The first `count` terms of negotiated contracts for the period are admissible. */
  review: { market, period, count: u32 },
});

export const VERDICTS = ['fulfilled', 'short'] as const;
export type Verdict = (typeof VERDICTS)[number];

/** All that a verifier learns of one contract or pair. */
export interface DeliveryCheck {
  readonly index: bigint;
  readonly contractWh: bigint;
  /** At most `contractWh`. */
  readonly deliveredWh: bigint;
  readonly toleranceWh: bigint;
}

export function judgeDelivery({ contractWh, deliveredWh, toleranceWh }: DeliveryCheck): Verdict {
  return deliveredWh > 0n && contractWh - deliveredWh <= toleranceWh ? 'fulfilled' : 'short';
}

/** Whose ballot it is, and for which period. */
export interface Voter {
  readonly chainId: Hash;
  readonly market: string;
  readonly period: PeriodIndex;
  readonly account: AccountId;
  /** From the voter's duty, which no other household can read. */
  readonly salt: Hash;
}

export function sealVerdict(voter: Voter, check: DeliveryCheck, verdict: Verdict): Hash {
  const place = [voter.chainId, voter.market, voter.period, check.index];
  const vote = [voter.account, check.deliveredWh, verdict, voter.salt];
  return sha256(encodeWire(['delivery-ballot', ...place, ...vote]));
}
