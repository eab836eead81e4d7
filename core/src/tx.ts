// Transactions: native types with fixed fields (settlement 8), carried as
//   [kind, sender, validFrom, validUntil, salt, body, signature].
// The id is SHA-256 of ["tx", chainId, kind .. body] and the signature is over those bytes. They
// are cut from the received bytes, never encoded again.
import type { ChainMs } from './amount.js';
import { CHANGE_BODIES } from './changes.js';
import { concatBytes } from './bytes.js';
import { CONDUCT_BODIES } from './conduct.js';
import { VERIFICATION_BODIES } from './verification.js';
import { readUsualTx } from './codec/generated.js';
import { readWire } from './codec/read.js';
import { label } from './codec/text.js';
import {
  bin,
  bool,
  encode,
  encodeWire,
  type Field,
  i64,
  list,
  MISFIT,
  oneOf,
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
import type { AccountId } from './ids.js';
import {
  MAX_CONTRACTS_PER_TX,
  MAX_FEEDER_LINES,
  MAX_NICKNAME_BYTES,
  MAX_PARTNERS,
  MAX_TX_BYTES,
  MAX_TX_ITEMS,
} from './limits.js';
import { listingFields } from './listing.js';
import { MANDATE_BODIES } from './mandates.js';
import { METER_BODIES } from './meters.js';
import { SEAL_BODIES } from './seals.js';
import { SHARING_BODIES } from './sharing.js';
import { SIGNATURE_BYTES } from './ed25519.js';
import { Slab } from './slab.js';
import { contractSource, SOURCE_BODIES } from './sources.js';
import { TIE_BODIES } from './ties.js';

export { ROLES, type Role, role, type Side, side } from './fields.js';

const contracts = list(hash, MAX_CONTRACTS_PER_TX);

const TRADE_BODIES = records({
  admit: {
    market,
    publicKey,
    role: oneOf('prosumer', 'full', 'validator'),
    organisation: label(64),
    /** Capacity of the grid connection, W. */
    pMaxImportW: u64,
    pMaxExportW: u64,
    green: bool,
    node: str(32),
    /** When the admission expires, chain ms; 0: never. */
    expiresMs: chainMs,
    /** Salted commitment to the household's name and address, which stay off the chain. */
    commitment: optional(hash),
  },
  suspend: { market, account, reason: label(64) },
  readmit: { market, account },
  enrol: { market, node: str(32) },
  bindMeter: {
    market,
    participant: account,
    number: str(12),
    meterKey: publicKey,
    importWh: energyWh,
    exportWh: energyWh,
  },
  issue: {
    market,
    account,
    amount: money,
    reference: bin({ maxLength: 32 }),
  },
  redeem: {
    market,
    account,
    amount: money,
    reference: bin({ maxLength: 32 }),
  },
  transfer: {
    market,
    to: account,
    amount: money,
    memo: bin({ maxLength: 64 }),
  },
  sealBid: {
    market,
    period,
    biddingRound: u32,
    hash,
    /** Exact in `call`; elsewhere nil, or with `bondByBid` a limit (settlement 2.7a). */
    side: optional(side),
    energyWh: optional(energyWh),
  },
  revealBid: {
    market,
    period,
    biddingRound: u32,
    side,
    energyWh,
    price,
    nonce: bin({ length: 16 }),
    activate: bool,
  },
  order: {
    market,
    period,
    side,
    energyWh,
    price,
    /** Generation type; "" if the market trades only one. */
    type: str(32),
    /** Commitment to the reservation price (market-two-round 4.12). */
    reserve: optional(hash),
    /** Contract whose energy is resold (settlement 7.4). */
    right: optional(hash),
  },
  reduce: {
    market,
    period,
    order: hash,
    /** The order's new, smaller energy. */
    energyWh,
  },
  adjust: {
    market,
    period,
    /** Quotes for steps 1..maxSteps of round 2, 10^-6 currency per kWh. */
    prices: list(u64, 64),
  },
  cancel: { market, period, order: hash },
  reading: {
    market,
    /** End of the period, chain ms. */
    endMs: chainMs,
    /** Cumulative registers, Wh. */
    importWh: energyWh,
    exportWh: energyWh,
    sequence: u64,
  },
  correct: {
    market,
    meter: account,
    /** End of the period whose registers were wrong, chain ms. */
    endMs: chainMs,
    importWh: energyWh,
    exportWh: energyWh,
    reason: label(64),
  },
  activate: {
    market,
    period,
    contracts: list(hash, MAX_CONTRACTS_PER_TX),
  },
  forecast: {
    market,
    period,
    /** Import minus export in the delivery period, Wh. */
    netWh: i64,
  },
  /** Seller [g, k, emin, emax], demand 0; buyer [demand], the rest 0. */
  flex: {
    market,
    period,
    /** Energy available for own use or sale. */
    g: energyWh,
    /** Weight given to own use, in money units. */
    k: money,
    emin: energyWh,
    emax: energyWh,
    demand: energyWh,
  },
  auction: {
    market,
    period,
    biddingRound: u32,
    /** Hash of the result of the auction at the sender's own node. */
    result: hash,
  },
  choose: {
    market,
    period,
    biddingRound: u32,
    /** nil: all the energy that is still open. */
    energyWh: optional(energyWh),
    /** In order of preference; empty: any partner. */
    partners: list(account, MAX_PARTNERS),
    decline: bool,
  },
  sign: { market, period, contracts },
  confirm: { market, period, contracts },
  dispute: { market, period, contracts },
  resolve: {
    market,
    period,
    contract: hash,
    /** false: the contract counts as not delivered. */
    settled: bool,
  },
  rate: { market, period, contract: hash, good: bool },
  gridData: {
    market,
    /** Base flow of each feeder branch, Wh per period, positive away from the grid. */
    baseWh: list(i64, MAX_FEEDER_LINES),
    c1: price,
    c2: price,
    c3: price,
    cUp: price,
    cDown: price,
    /** Subsidy per clean kWh, and the total budget per period. */
    subsidy: price,
    budget: money,
  },
  curtail: { market, period, line: str(32), energyWh },
  offer: {
    market,
    side,
    energyWh,
    /** nil: negotiable. */
    price: optional(price),
    firstPeriod: period,
    lastPeriod: period,
    /** Expiry time, chain ms. */
    until: chainMs,
  },
  list: {
    ...listingFields,
    /** The other party's signature over the same fields (tag "listing"). */
    signature,
  },
  listWithSource: {
    ...listingFields,
    /** The source that the seller must have in every period. */
    source: contractSource,
    /** The other party's signature over the same fields (tag "listing"). */
    signature,
  },
  ballot: {
    market,
    period,
    /** A: vote on a listing, before delivery; B: vote on a contract, after delivery. */
    phase: oneOf('A', 'B'),
    contract: hash,
    /** Phase A: 1 for, 0 against. */
    bits: u32,
    readings: optional(hash),
  },
  confirmListing: { market, period, listing: hash },
  offerRight: {
    market,
    period,
    contract: hash,
    energyWh,
    price,
    /** Expiry time, chain ms. */
    until: chainMs,
  },
  takeRight: { market, period, offer: hash },
  offerPoints: {
    market,
    amount: money,
    /** SHA-256 of the text that states the payment asked for and how to make it. */
    terms: hash,
    /** Expiry time, chain ms. */
    until: chainMs,
  },
  takePoints: { market, offer: hash },
  releasePoints: { market, offer: hash },
  transferCertificate: { market, serial: u64, to: account },
  retireCertificate: { market, serial: u64 },
  limits: {
    market,
    /** Lowest price for selling to neighbours; nil: sell only to the grid. */
    sellFrom: optional(price),
    /**
     * Highest price for buying from neighbours, including wheeling; nil: buy only from the grid.
     */
    buyUpTo: optional(price),
    /** Households that set this get their neighbours' green energy first. */
    preferGreen: bool,
  },
  unbindMeter: {
    market,
    participant: account,
    /** The meter's final register value. */
    importWh: energyWh,
    exportWh: energyWh,
  },
  nickname: {
    market,
    /** The name under which neighbours see the household; empty: none. */
    name: label(MAX_NICKNAME_BYTES),
  },
  verify: {
    market,
    period,
    /** Hash over all deliveries and the sender (market-bilateral V4). */
    result: hash,
  },
  replaceKey: {
    market,
    /** The account of a household or a meter. */
    account,
    publicKey,
  },
  keepKey: { market },
  /** Removes an empty household from the state, with its meters and keys (forgetting 1). */
  forget: { market, account },
  marketOrder: {
    market,
    period,
    side,
    energyWh,
    /** The worst price to accept; nil: the grid's. */
    price: optional(price),
    type: str(32),
  },
});

/** Every transaction kind with the form of its body. */
export const BODIES = {
  ...TRADE_BODIES,
  ...CHANGE_BODIES,
  ...CONDUCT_BODIES,
  ...METER_BODIES,
  ...MANDATE_BODIES,
  ...SHARING_BODIES,
  ...VERIFICATION_BODIES,
  ...SOURCE_BODIES,
  ...TIE_BODIES,
  ...SEAL_BODIES,
} as const;

export type TxKind = keyof typeof BODIES;
export type BodyOf<K extends TxKind> = ValueOf<(typeof BODIES)[K]>;
export const TX_KINDS = Object.keys(BODIES) as readonly TxKind[];

/** What a sender signs, before it is bytes. */
export interface TxDraft<K extends TxKind = TxKind> {
  readonly kind: K;
  readonly sender: AccountId;
  readonly validFrom: ChainMs;
  readonly validUntil: ChainMs;
  /** 8 bytes; makes the id unique. */
  readonly salt: Uint8Array;
  readonly body: BodyOf<K>;
}

export interface TxOf<K extends TxKind> extends TxDraft<K> {
  readonly signature: Uint8Array;
  readonly bytes: Uint8Array;
  /** The bytes that were signed. */
  readonly signedBytes: Uint8Array;
  readonly id: Hash;
}
export type Tx = { [K in TxKind]: TxOf<K> }[TxKind];

/** Whether a transaction opens a sealed bid, for its sender or for a household. */
export const isReveal = (tx: Tx): tx is TxOf<'revealBid'> | TxOf<'revealFor'> =>
  tx.kind === 'revealBid' || tx.kind === 'revealFor';

/** Aggregators bid only in markets with one bidding round. */
export const findBiddingRound = (tx: TxOf<'revealBid'> | TxOf<'revealFor'>): number =>
  tx.kind === 'revealBid' ? tx.body.biddingRound : 1;

export const envelope = record('transaction', {
  kind: oneOf(...TX_KINDS),
  sender: account,
  validFrom: chainMs,
  validUntil: chainMs,
  salt: bin({ length: 8 }),
  body: {
    name: 'body',
    toWire: (wire: never) => wire,
    fromWire: (wire: unknown) => wire as never,
  } as Field<never>,
  signature,
});

/** A signature with what says so before it. */
const SIGNATURE_FIELD_BYTES = SIGNATURE_BYTES + 2;
const EIGHT_FIELDS = Uint8Array.of(0x98);
const TX_TAG = encodeWire('tx');
/** What stands before 32 bytes of bin: this runs for every transaction of every peer. */
const BIN_32 = encodeWire(new Uint8Array(32)).subarray(0, 2);

/** What stands before the chain id. */
const SIGNED_HEAD = concatBytes(EIGHT_FIELDS, TX_TAG, BIN_32);
/** Signed bytes live as long as their transaction waits, and about 15 share a piece. */
const slab = new Slab(4096);

function signedBytesOf(chainId: Hash, wire: Uint8Array): Uint8Array {
  const middle = wire.length - SIGNATURE_FIELD_BYTES;
  const out = slab.take(SIGNED_HEAD.length + chainId.length + middle - 1);
  out.set(SIGNED_HEAD);
  out.set(chainId, SIGNED_HEAD.length);
  out.set(wire.subarray(1, middle), SIGNED_HEAD.length + chainId.length);
  return out;
}

/** Bytes of a transaction that is not signed yet; `sign` gets the bytes to sign. */
export function buildTx<K extends TxKind>(
  chainId: Hash,
  draft: TxDraft<K>,
  sign: (bytes: Uint8Array) => Uint8Array,
): TxOf<K> {
  const schema = BODIES[draft.kind] as unknown as Field<BodyOf<K>>;
  const { kind, sender, validFrom, validUntil, salt } = draft;
  const [body, signature] = [schema.toWire(draft.body) as never, new Uint8Array(SIGNATURE_BYTES)];
  const fields = { kind, sender, validFrom, validUntil, salt, body, signature };
  const unsigned = encode(envelope, fields);
  const signedBytes = signedBytesOf(chainId, unsigned);
  signature.set(sign(signedBytes));
  const bytes = unsigned.slice();
  bytes.set(signature, bytes.length - SIGNATURE_BYTES);
  return txOver(fields, draft.body, { bytes, signedBytes, id: sha256(signedBytes) }) as TxOf<K>;
}

/** The transaction, or undefined where the bytes are not a canonical one of a known kind. */
export function decodeTx(chainId: Hash, bytes: Uint8Array): Tx | undefined {
  if (bytes.length > MAX_TX_BYTES) return undefined;
  const fields = (readUsualTx(bytes) as TxFields | undefined) ?? readAnyTx(bytes);
  if (fields === undefined) return undefined;
  const signedBytes = signedBytesOf(chainId, bytes);
  return txOver(fields, fields.body, { bytes, signedBytes, id: sha256(signedBytes) });
}

type TxFields = TxDraft & Pick<Tx, 'signature'>;

function readAnyTx(bytes: Uint8Array): TxFields | undefined {
  // The signature alone is a view of the bytes: the state may keep any other field for years.
  const fields = envelope.fromWire(readWire(bytes, MAX_TX_ITEMS, bytes.length - SIGNATURE_BYTES));
  if (fields === MISFIT) return undefined;
  const body = (BODIES[fields.kind] as Field<unknown>).fromWire(fields.body);
  return body === MISFIT ? undefined : { ...fields, body: body as Tx['body'] };
}

/**
 * Written out, one literal for all: a spread that adds names gives every object a hidden class of
 * its own (STYLE.md), and this one is read in a hundred places.
 */
function txOver(
  draft: Omit<TxFields, 'body'>,
  body: Tx['body'],
  { bytes, signedBytes, id }: Pick<Tx, 'bytes' | 'signedBytes' | 'id'>,
): Tx {
  return {
    kind: draft.kind,
    sender: draft.sender,
    validFrom: draft.validFrom,
    validUntil: draft.validUntil,
    salt: draft.salt,
    body,
    signature: draft.signature,
    bytes,
    signedBytes,
    id,
  } as Tx;
}

/** The same transaction over an equal copy of its bytes; those that it had are let go. */
export const overBytes = (tx: Tx, bytes: Uint8Array): Tx =>
  txOver({ ...tx, signature: bytes.subarray(-SIGNATURE_BYTES) }, tx.body, { ...tx, bytes });

/** The id of a transaction by its bytes, which were decoded before. */
export const txIdOf = (chainId: Hash, bytes: Uint8Array): Hash =>
  sha256(signedBytesOf(chainId, bytes));
