// Transactions that change the chain itself, each with the approvals of a quorum of the validators
// (consensus 8.5): `approve`, and what can be approved.
import { BEACON_KEY_BYTES, BEACON_SIGNATURE_BYTES } from './beaconBytes.js';
import { bin, bool, encodeWire, optional, records, u32, u64 } from './codec/codec.js';
import { label } from './codec/text.js';
import { account, hash, market, period, publicKey, signature } from './fields.js';
import type { Hash } from './hash.js';
import type { AccountId } from './ids.js';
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
    /** Id of the transaction that proposed it. */
    change: hash,
    /** false: against it. Until it is decided a validator may vote again. */
    yes: bool,
  },
  /** The proposer takes back a proposal that is still open (consensus 8.5h). */
  withdrawProposal: {
    market,
    /** Id of the transaction that proposed it. */
    change: hash,
  },
  upgrade: {
    market,
    /** Of the rules. */
    version: u32,
    /** Of the first block by them. */
    height: u64,
  },
  /** The sender becomes a validator. */
  join: {
    market,
    name: label(64),
    organisation: label(64),
    ...beacon,
    /** Whose credit counts, mostly the household that runs it; nil: its own. */
    creditOf: optional(account),
    /** Of that account, over consentBytes('credit'); nil for its own. */
    consent: optional(signature),
  },
  leave: {
    market,
    validator: account,
    reason: label(64),
    /** Fewer than four stay, so that none of them may fail. */
    allowSmall: bool,
  },
  /** Another key takes the place of the sender among the validators. */
  newKey: {
    market,
    publicKey,
    ...beacon,
    /** Of the new key, over consentBytes('newKey'). */
    consent: signature,
  },
  /** What a validator does alone: it has another beacon key (consensus 4.5f). */
  beaconKey: {
    market,
    /** Of the sender, from `beaconDelay` heights on. */
    beaconKey: bin({ length: BEACON_KEY_BYTES }),
    /** Shows that the sender has it. */
    beaconProof: bin({ length: BEACON_SIGNATURE_BYTES }),
  },
  /** A centre that signed twice has its office again. */
  reinstate: { market, centre: account },
  terms: {
    market,
    /** First delivery period that they hold for. */
    period,
    /** The whole market: a new one, or one of which prices, fees and rates are other ones. */
    config: marketField,
  },
  closeMarket: {
    market,
    /** First delivery period without it. */
    period,
  },
  /** Parked periods resume at the part that failed. */
  retry: parkedRange,
  /** Parked periods return their locks and are billed at grid prices. */
  unwind: parkedRange,
});

/** What takes a quorum. */
export const CHANGE_KINDS = [
  ...(['upgrade', 'join', 'leave', 'newKey', 'reinstate'] as const),
  ...(['terms', 'closeMarket', 'retry', 'unwind'] as const),
] as const;
export type ChangeKind = (typeof CHANGE_KINDS)[number];
