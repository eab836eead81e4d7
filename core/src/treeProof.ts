// Paths, leaves and the form of proofs of the state tree (light-clients 2): what the tree (state/)
// and who verifies it (light/) have in common.
import {
  bin,
  encode,
  list,
  optional,
  record,
  tryDecode,
  u32,
  type ValueOf,
} from './codec/codec.js';
import { hash } from './fields.js';
import { type Hash, sha256Of } from './hash.js';

export const TREE_BITS = 256;
const LEAF = Uint8Array.of(0);
const MAX_PROOF_BYTES = 16 * 1024;

/** path = SHA-256(0x02 || kind || key). */
export const treePath = (kind: number, key: Uint8Array): Hash =>
  sha256Of(Uint8Array.of(2, kind), key);

/** Leaf = SHA-256(0x00 || path || SHA-256(value)). */
export const treeLeaf = (path: Hash, valueHash: Hash): Hash => sha256Of(LEAF, path, valueHash);

/** Inner node = SHA-256(left || right). */
export const treeInner = (left: Hash, right: Hash): Hash => sha256Of(left, right);

/** Bit `depth` of a path, from the most significant. */
export const pathBit = (path: Uint8Array, depth: number): number =>
  ((path[depth >> 3] as number) >> (7 - (depth & 7))) & 1;

export const treeProofField = record('state proof', {
  depth: u32,
  bitmap: bin({ maxLength: 32 }),
  siblings: list(hash, TREE_BITS),
  end: optional(record('end', { path: hash, valueHash: hash })),
});
export type TreeProof = ValueOf<typeof treeProofField>;

export const encodeTreeProof = (proof: TreeProof): Uint8Array => encode(treeProofField, proof);
export const decodeTreeProof = (bytes: Uint8Array): TreeProof | undefined =>
  tryDecode(treeProofField, bytes, { maxBytes: MAX_PROOF_BYTES });
