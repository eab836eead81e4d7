// Whether a leaf is in the state, or is not, by a proof under a state root (light-clients 2.2).
import { equalBytes } from '../../core/src/bytes.js';
import { tryDecode } from '../../core/src/codec/codec.js';
import { type Hash, sha256, ZERO_HASH } from '../../core/src/hash.js';
import {
  findRowAddress,
  MAX_SHEETS_PROOF_BYTES,
  type ProvenLeaf,
  type SheetsProof,
  sheetsProofField,
  wrapTreeRoot,
} from '../../core/src/sheets.js';
import {
  decodeTreeProof,
  pathBit,
  TREE_BITS,
  treeInner,
  treeLeaf,
  treePath,
  type TreeProof,
} from '../../core/src/treeProof.js';
import { verifyRow } from './row.js';

/** A leaf of the state by its kind and key (docs/reference/state.md). */
export interface LeafKey {
  readonly kind: number;
  readonly key: Uint8Array;
}

export interface TreeClaim extends LeafKey {
  readonly root: Hash;
  /** undefined: the key is absent. */
  readonly value: Uint8Array | undefined;
}

/** Whether the proof shows exactly what is claimed. */
export function verifyTreeProof(claim: TreeClaim, bytes: Uint8Array): boolean {
  const proof = tryDecode(sheetsProofField, bytes, { maxBytes: MAX_SHEETS_PROOF_BYTES });
  return proof === undefined ? isUnderRoot(claim, bytes) : verifySheetsProof(claim, proof);
}

/** The root of a state tree in which the claim holds; undefined where the proof shows no such. */
function foldClaim(claim: Omit<TreeClaim, 'root'>, bytes: Uint8Array): Hash | undefined {
  const proof = decodeTreeProof(bytes);
  const path = treePath(claim.kind, claim.key);
  return proof && endFits(proof, path, claim.value) ? foldProof(proof, path) : undefined;
}

function isUnderRoot(claim: TreeClaim, bytes: Uint8Array): boolean {
  const root = foldClaim(claim, bytes);
  return root !== undefined && equalBytes(root, claim.root);
}

/** With sheets, a key is in the state tree, in a row, or in neither (light-clients 2.3). */
function verifySheetsProof(claim: TreeClaim, proof: SheetsProof): boolean {
  const value = proof.row === undefined ? claim.value : undefined;
  const root = foldClaim({ ...claim, value }, proof.own);
  if (root === undefined || !equalBytes(wrapTreeRoot(root), claim.root)) return false;
  const address = value === undefined ? findRowAddress(claim.kind, claim.key) : undefined;
  if (address === undefined) return !proof.number && !proof.sheet && !proof.row;
  const isInTree = (kind: number, key: Uint8Array, leaf: ProvenLeaf): boolean =>
    isUnderRoot({ root, kind, key, value: leaf.value }, leaf.proof);
  return verifyRow({ address, value: claim.value, isInTree }, proof);
}

function endFits(proof: TreeProof, path: Hash, value: Uint8Array | undefined): boolean {
  const { end, depth } = proof;
  if (value !== undefined) {
    return (
      end !== undefined && equalBytes(end.path, path) && equalBytes(end.valueHash, sha256(value))
    );
  }
  if (end === undefined) return true;
  if (equalBytes(end.path, path)) return false;
  for (let i = 0; i < depth; i++) if (pathBit(end.path, i) !== pathBit(path, i)) return false;
  return true;
}

function foldProof(proof: TreeProof, path: Hash): Hash | undefined {
  const { depth, bitmap, siblings, end } = proof;
  if (depth > TREE_BITS || bitmap.length !== Math.ceil(depth / 8)) return undefined;
  const isSet = (level: number): boolean =>
    (((bitmap[level >> 3] as number) >> (level & 7)) & 1) === 1;
  for (let level = depth; level < bitmap.length * 8; level++) if (isSet(level)) return undefined;
  let node = end === undefined ? ZERO_HASH : treeLeaf(end.path, end.valueHash);
  let next = siblings.length;
  for (let level = depth - 1; level >= 0; level--) {
    let sibling: Hash = ZERO_HASH;
    if (isSet(level)) {
      const given = siblings[--next];
      if (given === undefined || equalBytes(given, ZERO_HASH)) return undefined;
      sibling = given;
    }
    node = pathBit(path, level) === 0 ? treeInner(node, sibling) : treeInner(sibling, node);
  }
  return next === 0 ? node : undefined;
}
