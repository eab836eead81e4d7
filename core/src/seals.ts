// The transactions that tie issued documents and their audit to the chain (settlement 13). They
// name no member: a seal is the Merkle root of salted hashes.
import { records, u32, u64 } from './codec/codec.js';
import { feeRates } from './feeList.js';
import { hash, market } from './fields.js';

/** What an auditor has checked, and with which result. */
export const AUDIT_FIELDS = {
  /** The `sharing` market whose runs were audited; empty: none. */
  market,
  /** The audit covers the runs of that market up to this number. */
  runs: u32,
  /** The audit covers the seals up to this number. */
  seals: u32,
  faults: u32,
  /** How many matters could not be checked, such as erased values. */
  unchecked: u32,
} as const;

export const SEAL_BODIES = records({
  sealDocuments: { market, root: hash, count: u32 },
  signAudit: AUDIT_FIELDS,
  /** The books need no block from before this chain time any more (retention 2). */
  markInvoiced: { market, untilMs: u64 },
  /** All rates that are in force from now on (settlement 13.4). */
  feeList: { market, rates: feeRates },
});
