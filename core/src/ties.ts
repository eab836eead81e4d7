// Ties between regions: the transactions, the contract that crosses, and the bytes that a party
// signs with its one-time key (docs/spec/ties.md).
import { type ChainMs, least, type Money, type PeriodIndex } from './amount.js';
import {
  bin,
  encode,
  encodeWire,
  list,
  optional,
  record,
  records,
  str,
  u32,
  u64,
  type ValueOf,
} from './codec/codec.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  money,
  period,
  price,
  publicKey,
  side,
  signature,
} from './fields.js';
import { type Hash, sha256 } from './hash.js';
import { type AccountId, systemAccountId } from './ids.js';
import { MAX_HEADER_BYTES, MAX_PATH_HASHES, MAX_TIE_VALIDATORS, MAX_TX_BYTES } from './limits.js';

/** Both ends of a tie have the same name. */
export const tieName = str(32);
export const isTieName = (name: string): boolean => /^[a-z][a-z0-9-]{0,31}$/.test(name);

export type TieSide = ValueOf<typeof side>;

export const peerSetField = list(
  record('validator', { id: account, publicKey }),
  MAX_TIE_VALIDATORS,
);

/** What must be equal in both regions for their amounts and periods to mean the same. */
const units = record('units', { currency: str(64), priceDecimals: u32, periodMs: u64 });
export type TieUnits = ValueOf<typeof units>;

/** One party's part of a contract. */
export const quoteField = record('quote', {
  /** A one-time key, which only the party's own chain can link to its account. */
  key: publicKey,
  /** The most that the party trades, in all its contracts of the period together. */
  energyWh,
  /** Without the tie's fee. */
  price,
  deadlineMs: chainMs,
});
export type TieQuote = ValueOf<typeof quoteField>;

/** Other chains verify proofs of these bytes, so no rules version may change them. */
export const contractField = record('tie contract', {
  tie: tieName,
  sellerChain: hash,
  sellerMarket: market,
  buyerChain: hash,
  buyerMarket: market,
  /** The buyer's end counts its locks, so that no two contracts are equal. */
  sequence: u64,
  units,
  period,
  energyWh,
  sell: quoteField,
  buy: quoteField,
});
export type TieContract = ValueOf<typeof contractField>;

/** A header of the other chain, with what shows that it is final and extends the trusted one. */
const headerUpdate = record('header update', {
  header: bin({ maxLength: MAX_HEADER_BYTES }),
  certificate: bin({ maxLength: MAX_TX_BYTES }),
  /** The validators of the header; nil: those that the tie trusts. */
  set: optional(peerSetField),
  beaconListRoot: hash,
  /** The validators of the next height; nil: the same. */
  nextSet: optional(peerSetField),
  nextBeaconListRoot: hash,
  /**
   * Of this header and the trusted one, the hash that the higher has in its `historyRoot` at the
   * height of the lower, and the path to it. Both are ignored if the heights are equal.
   */
  ancestor: hash,
  path: list(hash, MAX_PATH_HASHES),
});
export type HeaderUpdate = ValueOf<typeof headerUpdate>;

const peerProof = record('proof of the other chain', {
  height: u64,
  /** The header of that height, unless the tie has it already. */
  update: optional(headerUpdate),
  proof: bin({ maxLength: MAX_TX_BYTES }),
});
export type PeerProof = ValueOf<typeof peerProof>;

const decision = {
  market,
  period,
  tie: tieName,
  contract: hash,
  /** nil between two markets of one chain. */
  proof: optional(peerProof),
};

export const TIE_BODIES = records({
  /** Opens or changes this chain's end of a tie (ties 2). */
  tie: {
    market,
    tie: tieName,
    peerChain: hash,
    peerMarket: market,
    /** Those of the other region. */
    units,
    exportW: u64,
    importW: u64,
    /** What this region's buyers pay to its DSO per kWh. */
    fee: price,
    limit: money,
    /** The header to trust; nil between two markets of one chain, or to keep the trusted one. */
    checkpoint: optional(
      record('checkpoint', {
        header: bin({ maxLength: MAX_HEADER_BYTES }),
        nextSet: peerSetField,
        nextBeaconListRoot: hash,
      }),
    ),
  },
  closeTie: { market, tie: tieName },
  /** Refunds the overdue locks of a closed or frozen tie without a proof (ties 6.3). */
  writeOffTie: { market, tie: tieName },
  tieHeader: { market, tie: tieName, update: headerUpdate },
  /** Replaces the sender's offer on that tie for the period. */
  tieOffer: { market, period, tie: tieName, side, quote: quoteField, signature },
  /** On the buyer's chain; the signature is that of the seller's quote. */
  tieLock: {
    market,
    period,
    tie: tieName,
    energyWh,
    buyerKey: publicKey,
    sell: quoteField,
    signature,
  },
  /** On the seller's chain, with the proof of the lock. */
  tieAccept: { market, period, contract: contractField, proof: optional(peerProof) },
  /** On the buyer's chain, with the proof of the acceptance. */
  tieCommit: decision,
  /** On the buyer's chain, with the proof that there is no acceptance after the deadline. */
  tieRefund: decision,
  /** On the seller's chain, with the proof that the lock is gone after the deadline. */
  tieReceipt: decision,
});

/** Where one side of a tie is. */
export interface TieEnd {
  readonly chainId: Hash;
  readonly market: string;
}

/** The account that holds an end's balance. It is also the key of the end in the state. */
export const computeTieAccount = ({ chainId, market }: TieEnd, tie: string): AccountId =>
  systemAccountId(chainId, `tie:${market}:${tie}`);

export interface QuoteContext {
  readonly tie: string;
  /** The end of the party that quotes, and the other one. */
  readonly own: TieEnd;
  readonly peer: TieEnd;
  readonly period: PeriodIndex;
  readonly side: TieSide;
}

/** The bytes that a quote's one-time key signs. */
export const encodeQuote = (at: QuoteContext, quote: TieQuote): Uint8Array =>
  encodeWire([
    ...['tieQuote', at.tie, at.own.chainId, at.own.market, at.peer.chainId, at.peer.market],
    ...[at.period, at.side, quote.key, quote.energyWh, quote.price, quote.deadlineMs],
  ]);

export const computeContractId = (contract: TieContract): Hash =>
  sha256(encode(contractField, contract));

type Quotes = Pick<TieContract, 'sell' | 'buy'>;

export const findDeadline = ({ sell, buy }: Quotes): ChainMs =>
  least(sell.deadlineMs, buy.deadlineMs);

/** What the seller gets: the energy at the mean of both quotes, rounded down. */
export const computeAmount = (contract: Quotes & Pick<TieContract, 'energyWh'>): Money =>
  ((contract.energyWh * (contract.sell.price + contract.buy.price)) / 2n) as Money;
