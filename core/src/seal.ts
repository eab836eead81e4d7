// The sealed bid of every market on chain (conventions "Sealed bid").
import type { PeriodIndex, Price, WattHour } from './amount.js';
import { encodeShared } from './codec/codec.js';
import { type Hash, sha256 } from './hash.js';
import type { AccountId } from './ids.js';
import type { Mechanism } from './markets.js';
import type { BodyOf, Side } from './tx.js';
import { hasTrait } from './mechanismTraits.js';

export interface SealedBid {
  readonly chainId: Hash;
  readonly market: string;
  readonly period: PeriodIndex;
  readonly biddingRound: number;
  readonly account: AccountId;
  readonly side: Side;
  readonly energyWh: WattHour;
  readonly price: Price;
  /** 16 random bytes. */
  readonly nonce: Uint8Array;
}

export const sealedBidHash = (bid: SealedBid): Hash =>
  sha256(
    encodeShared([
      'sealed-bid',
      bid.chainId,
      bid.market,
      bid.period,
      bid.biddingRound,
      bid.account,
      bid.side,
      bid.energyWh,
      bid.price,
      bid.nonce,
    ]),
  );

/** All smaller bids declare this limit, and so look alike. */
const LEAST_LIMIT_WH = 16n;

export interface BondTerms {
  readonly bondByBid?: boolean;
}

/**
 * What a sealed bid makes public. Outside `call` that is nothing or, for a smaller bond, its side
 * and the next power of two of its energy (settlement 2.7a).
 */
export function declareBid(
  mechanism: Mechanism,
  { side, energyWh }: { readonly side: Side; readonly energyWh: bigint },
  { bondByBid }: BondTerms,
): Pick<SealedBid, 'side' | 'energyWh'> | undefined {
  if (hasTrait(mechanism, 'declaresSide')) return { side, energyWh: energyWh as WattHour };
  if (bondByBid !== true) return undefined;
  let limitWh = LEAST_LIMIT_WH;
  while (limitWh < energyWh) limitWh *= 2n;
  return { side, energyWh: limitWh as WattHour };
}

/** What the chain sees of a bid. */
export function sealBody(
  mechanism: Mechanism,
  bid: SealedBid,
  terms: BondTerms = {},
): BodyOf<'sealBid'> {
  const { market, period, biddingRound } = bid;
  const { side, energyWh } = declareBid(mechanism, bid, terms) ?? {};
  return { market, period, biddingRound, hash: sealedBidHash(bid), side, energyWh };
}
