// The parts of a tally, and the tags that stand in it for households (confirmation 4).
import { HASH_BYTES, type Hash, sha256Pairs } from './hash.js';
import type { AccountId } from './ids.js';

/** Drawn homes get every part but `withheld`, whose items only their own households see. */
export const TALLY_PARTS = ['book', 'round2', 'pool', 'withheld'] as const;
export type TallyPart = (typeof TALLY_PARTS)[number];

/** An item begins with its tag. */
export const TAG_BYTES = 16;
const BLOCK_BYTES = 2 * HASH_BYTES;

export interface KeyedAccount {
  readonly secret: Hash;
  readonly account: AccountId;
  readonly index?: number;
}

/** Hashes 64 bytes for each entry: the secret, the account, eight zeros and the index as a u32. */
export function hashAccounts(entries: readonly KeyedAccount[]): Uint8Array {
  const blocks = new Uint8Array(entries.length * BLOCK_BYTES);
  if (entries.length === 0) return blocks;
  const view = new DataView(blocks.buffer);
  entries.forEach(({ secret, account, index = 0 }, i) => {
    blocks.set(secret, i * BLOCK_BYTES);
    blocks.set(account, i * BLOCK_BYTES + HASH_BYTES);
    view.setUint32((i + 1) * BLOCK_BYTES - 4, index);
  });
  return sha256Pairs(blocks);
}

/** A household learns its own secret, which says nothing about those of others. */
export function deriveHomeSecrets(secret: Hash, accounts: readonly AccountId[]): Hash[] {
  const hashes = hashAccounts(accounts.map((account) => ({ secret, account })));
  return accounts.map((_, i) => hashes.subarray(i * HASH_BYTES, (i + 1) * HASH_BYTES) as Hash);
}

/** The tag of a household's item with that index, from the household's secret. */
export const deriveTag = (entry: KeyedAccount): Uint8Array =>
  hashAccounts([entry]).subarray(0, TAG_BYTES);
