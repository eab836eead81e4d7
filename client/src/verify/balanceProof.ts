// The balances of one or many accounts as a file that verifies offline (light-clients 4.4). It is a
// proof file whose leaves are balances, so `checkEvidence` verifies it, as earlier releases do.
import { tryDecode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ACCOUNT_ID_BYTES, type AccountId, printAccount } from '../../../core/src/ids.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import type { Hop } from '../../../light/src/follow.js';
import type { LeafKey } from '../../../light/src/leaf.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import { EVIDENCE_FORM } from '../../../rpc/src/methods/leaves/provable.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { type Balance, BALANCES } from '../../../state/src/tables/accounts.js';

export interface BalanceProof {
  readonly chainId: Uint8Array;
  /** From the genesis to the header whose state holds the leaves. */
  readonly hops: readonly Hop[];
  readonly leaves: readonly GivenLeaf[];
}

/** In base units. */
export interface AccountBalance extends Balance {
  readonly account: string;
}

export const createBalanceKey = (account: AccountId): LeafKey => ({
  kind: BALANCES.kind,
  key: BALANCES.keyBytes(account),
});

/** Returns the file's content as JSON. */
export const formatBalanceProof = ({ chainId, hops, leaves }: BalanceProof): object => ({
  form: EVIDENCE_FORM,
  ...(toJson({ chainId, hops, leaves }) as object),
});

/**
 * The balances among verified leaves, each account once. An account that is proved not to exist
 * has none. Throws BAD_PROOF.
 */
export function readBalances(leaves: readonly Omit<GivenLeaf, 'proof'>[]): AccountBalance[] {
  const balances = new Map<string, AccountBalance>();
  for (const { kind, key, value } of leaves) {
    if (kind !== BALANCES.kind || value === null) continue;
    const balance = tryDecode(BALANCES.value, value, { maxBytes: MAX_LEAF_BYTES });
    if (balance === undefined || key.length !== ACCOUNT_ID_BYTES)
      throw new ProtocolError('BAD_PROOF', 'a signed balance has an unknown format');
    const account = printAccount(key as AccountId);
    balances.set(account, { account, ...balance });
  }
  return [...balances.values()];
}
