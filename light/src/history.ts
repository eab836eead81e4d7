// Whether a newer header continues the history of an older one (light-clients 3.9).
import { equalBytes } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../core/src/header.js';
import { foldPrefix, verifyInclusion } from '../../core/src/merkle.js';

/** Names one header. */
export interface BlockId {
  readonly height: bigint;
  readonly hash: Hash;
}

/** The header that a chain has at an older height, and its path to a newer `historyRoot`. */
export interface AncestorProof {
  readonly header: Uint8Array;
  readonly path: readonly Hash[];
}

/** `forked` is evidence against the newer header's signers; `invalid` shows nothing. */
export type Descent = 'continued' | 'forked' | 'invalid';

const MAX_EXACT = BigInt(Number.MAX_SAFE_INTEGER);

/**
 * The history of `newer` must hold `older`, and before it the very history that `older` commits
 * to. The second condition keeps a chain from replacing a block below one that a client trusts.
 */
export function verifyDescent(
  older: BlockId,
  newer: Pick<Header, 'height' | 'historyRoot'>,
  proof: AncestorProof,
): Descent {
  const ancestor = decodeHeader(proof.header);
  if (ancestor === undefined || newer.height > MAX_EXACT) return 'invalid';
  const hash = headerHash(proof.header);
  const place = { index: Number(older.height - 1n), count: Number(newer.height - 1n) };
  if (!verifyInclusion(newer.historyRoot, hash, place, proof.path)) return 'invalid';
  const isSame = equalBytes(hash, older.hash);
  return isSame && equalBytes(foldPrefix(place, proof.path), ancestor.historyRoot)
    ? 'continued'
    : 'forked';
}
