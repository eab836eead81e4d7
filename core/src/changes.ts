// Transactions that change the chain itself, each with the approvals of a quorum of the validators
// (consensus 8.5): `approve`, and what can be approved.
import { BEACON_KEY_BYTES, BEACON_SIGNATURE_BYTES } from './beaconBytes.js';
import {
  bin,
  bool,
  encodeWire,
  list,
  oneOf,
  optional,
  record,
  records,
  str,
  u32,
  u64,
} from './codec/codec.js';
import { label } from './codec/text.js';
import { account, hash, market, period, publicKey, signature } from './fields.js';
import type { Hash } from './hash.js';
import type { AccountId } from './ids.js';
import { MAX_FEEDER_LINES, MAX_PROMOTED } from './limits.js';
import { marketField } from './markets.js';

/** For the lot of the committees (consensus 4.5); both empty: none. */
const beacon = {
  beaconKey: bin({ maxLength: BEACON_KEY_BYTES }),
  beaconProof: bin({ maxLength: BEACON_SIGNATURE_BYTES }),
};

/**
 * What somebody signs who lets a validator count on their credit, and what the new key of a
 * validator signs.
 */
export const consentBytes = (
  chainId: Hash,
  tag: 'credit' | 'newKey',
  validator: AccountId,
): Uint8Array => encodeWire([tag, chainId, validator]);

export const feederLineField = record('line of the feeder', {
  id: str(32),
  /** The node nearer to the grid. */
  from: str(32),
  to: str(32),
  capacityW: u64,
});

const parkedRange = {
  /** Empty for the step `expire`, which belongs to no market. */
  market,
  /** The vote covers every parked period from the first to the last. */
  firstPeriod: period,
  lastPeriod: period,
};

export const CHANGE_BODIES = records({
  approve: {
    market,
    /** Id of the proposing transaction. */
    change: hash,
    /** false: a vote against. A validator may vote again until the proposal is decided. */
    yes: bool,
  },
  /** The proposer takes back a proposal that is still open (consensus 8.5h). */
  withdrawProposal: {
    market,
    /** Id of the proposing transaction. */
    change: hash,
  },
  upgrade: {
    market,
    /** The new rules version. */
    version: u32,
    /** Height of the first block under the new rules. */
    height: u64,
  },
  /** The sender becomes a validator. */
  join: {
    market,
    name: label(64),
    organisation: label(64),
    ...beacon,
    /** Account whose credit counts, usually the household that runs the node; nil: the sender. */
    creditOf: optional(account),
    /** That account's signature over consentBytes('credit'); nil if it is the sender. */
    consent: optional(signature),
  },
  /** Full nodes become validators, all in the same block (consensus 8.5i). */
  promote: {
    market,
    accounts: list(account, MAX_PROMOTED),
    /** The validators' names, in the order of `accounts`. */
    names: list(label(64), MAX_PROMOTED),
  },
  leave: {
    market,
    validator: account,
    reason: label(64),
    /** Allows fewer than four validators to remain, so that one failure stops the chain. */
    allowSmall: bool,
  },
  /** One validator leaves and an admitted machine joins, in the same block (consensus 8.5n). */
  replace: {
    market,
    /** The validator that leaves. */
    validator: account,
    /** The machine that joins. */
    account,
    name: label(64),
  },
  /** Another key takes over a centre's role (consensus 8.5o). */
  handOver: {
    market,
    /** The centre that loses its role. */
    from: account,
    /** The key of the new centre: a machine's, or one that has no account. */
    publicKey,
    name: label(64),
    /** A new key for the grid's account; nil: that account keeps its key. */
    gridKey: optional(publicKey),
    /** Whether the new centre also replaces the old one among the validators. */
    takesSeat: bool,
  },
  /** Another key takes the place of the sender among the validators. */
  newKey: {
    market,
    publicKey,
    ...beacon,
    /** The new key's signature over consentBytes('newKey'). */
    consent: signature,
  },
  /** What a validator does alone: it has another beacon key (consensus 4.5f). */
  beaconKey: {
    market,
    /** The sender's new beacon key, effective after `beaconDelay` heights. */
    beaconKey: bin({ length: BEACON_KEY_BYTES }),
    /** Proof that the sender holds the key. */
    beaconProof: bin({ length: BEACON_SIGNATURE_BYTES }),
  },
  /** A centre that signed twice has its office again. */
  reinstate: { market, centre: account },
  /** The regulator or the grid company signs with another key (consensus 8.5j). */
  appoint: { market, role: oneOf('regulator', 'grid'), publicKey },
  /** Begins, changes or ends the election of the first proposer (consensus 3.9e). */
  election: {
    market,
    /** Length of a term; 0 ends the elections. */
    hours: u32,
    /** Least energy that a candidate's household must have metered in a term. */
    minKwh: u32,
  },
  /** Households begin or stop to countersign (confirmation 1). */
  countersigning: {
    market,
    /** Time between two checkpoints; 0 ends the countersigning. */
    minutes: u32,
  },
  /** A neighbour's machine validates with its household's credit (consensus 8.5p). */
  lendCredit: {
    market,
    machine: account,
    /** From version 9, it must be the sender. The machine's own account ends the loan. */
    household: account,
  },
  /** Nodes delete transactions and events after so many days; 0: never (retention 1). */
  retention: { market, centreDays: u32, nodeDays: u32 },
  /** The community's feeder, until a market uses it (consensus 8.5k). */
  feeder: { market, lines: list(feederLineField, MAX_FEEDER_LINES) },
  /** The chain holds its households' data as rows of sheets, for good (consensus 8.5l). */
  layout: { market, layout: oneOf('sheets') },
  terms: {
    market,
    /** First delivery period to which the parameters apply. */
    period,
    /** The complete market: a new one, or an existing one with other prices, fees or rates. */
    config: marketField,
  },
  closeMarket: {
    market,
    /** First delivery period in which the market is closed. */
    period,
  },
  /** Takes back a market's approved parameters that have not begun (consensus 8.5r). */
  withdrawTerms: {
    market,
    /** All that were to apply from this delivery period, or from a later one. */
    period,
  },
  /** The least notice for parameters that can cost households money (consensus 8.5q). */
  leastNotice: {
    market,
    /** 0: none. */
    days: u32,
  },
  /** Parked periods resume at the part that failed. */
  retry: parkedRange,
  /** Parked periods return their locks and are billed at grid prices. */
  unwind: parkedRange,
});

/** What takes a quorum. */
export const CHANGE_KINDS = [
  ...(['upgrade', 'join', 'leave', 'newKey', 'reinstate'] as const),
  ...(['terms', 'closeMarket', 'retry', 'unwind', 'promote', 'appoint'] as const),
  'election',
  'feeder',
  'layout',
  ...(['tie', 'closeTie', 'writeOffTie'] as const),
  'replace',
  'handOver',
  'countersigning',
  'lendCredit',
  'retention',
  'withdrawTerms',
  'leastNotice',
] as const;
export type ChangeKind = (typeof CHANGE_KINDS)[number];
