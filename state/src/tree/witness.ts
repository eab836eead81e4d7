// The part of the state tree that some paths pass through, written from the top down, the left side
// first (light-clients 4.8). What the reader has from an earlier state is one tag.
import { assert, present } from '../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import { pathBit, TREE_BITS, treeInner, treeLeaf } from '../../../core/src/treeProof.js';
import type { TreeInner, TreeLeaf } from './packed.js';
import { opened, rootOf, type TreeNode } from './tree.js';

const EMPTY = 0;
/** Followed by its two sides. */
const INNER = 1;
/** Beside the paths: takes its hash. */
const SIBLING = 2;
/** At the end of its own path: takes the path and the value. */
const LEAF = 3;
/** Where another path ends: takes its path and the hash of its value, which stays private. */
const OTHER_LEAF = 4;
/** As in the earlier state, with all below it. */
const SAME = 5;
/** As in the earlier state, but beside the paths now. */
const SAME_SIBLING = 6;
/** The leaf of the earlier state: takes its new value. */
const NEW_VALUE = 7;

export interface TreeWitness {
  readonly tags: Uint8Array;
  readonly hashes: readonly Hash[];
  readonly values: readonly Uint8Array[];
}

const hasSameHash = (node: TreeNode, other: TreeNode): boolean =>
  node === other ||
  (node?.kind === 'inner' && other?.kind === 'inner'
    ? node.hash === other.hash
    : equalBytes(rootOf(node), rootOf(other)));

/**
 * `earlier`: a tree of which the reader has the part for the same paths; null if it has none.
 * `probe`: one more path, of which the witness shows only whether it has a leaf.
 */
export function writeTreeWitness(
  root: TreeNode,
  paths: readonly Hash[],
  earlier: TreeNode,
  probe: Hash,
): TreeWitness {
  const tags: number[] = [];
  const hashes: Hash[] = [];
  const values: Uint8Array[] = [];
  const add = (tag: number, ...taken: Hash[]): void => {
    tags.push(tag);
    hashes.push(...taken);
  };
  const writeLeaf = ({ path, value }: TreeLeaf, old: TreeNode, below: readonly Hash[]): void => {
    const isAsked = below.some((one) => one !== probe && equalBytes(one, path));
    if (isAsked) values.push(value);
    if (!isAsked) add(OTHER_LEAF, path, sha256(value));
    else if (old?.kind === 'leaf' && equalBytes(old.path, path)) add(NEW_VALUE);
    else add(LEAF, path);
  };
  const writeInner = (node: TreeInner, old: TreeNode, below: readonly Hash[], depth: number) => {
    add(INNER);
    for (const [bit, side] of SIDES.entries()) {
      const own = below.filter((path) => pathBit(path, depth) === bit);
      write(node[side], old?.kind === 'inner' ? old[side] : null, own, depth + 1);
    }
  };
  const write = (whole: TreeNode, old: TreeNode, below: readonly Hash[], depth: number): void => {
    if (whole === null) add(EMPTY);
    else if (old !== null && hasSameHash(whole, old)) add(below.length > 0 ? SAME : SAME_SIBLING);
    else if (below.length === 0) add(SIBLING, rootOf(whole));
    else {
      const node = opened(whole) as TreeLeaf | TreeInner;
      if (node.kind === 'leaf') writeLeaf(node, opened(old), below);
      else writeInner(node, opened(old), below, depth);
    }
  };
  write(root, earlier, [probe, ...paths], 0);
  return { tags: Uint8Array.from(tags), hashes, values };
}

const SIDES = ['left', 'right'] as const;
const NO_VALUE = new Uint8Array(0);

/** Without sides it stands for a subtree of which only the hash is known. */
const createInner = (hash: Hash, left: TreeNode = null, right: TreeNode = null): TreeInner => ({
  kind: 'inner',
  left,
  right,
  hash: keyText(hash),
  size: 0,
  isQuiet: false,
});

function createLeaf(path: Hash, value: Uint8Array, valueHash: Hash = sha256(value)): TreeLeaf {
  return {
    kind: 'leaf',
    path,
    value,
    valueHash,
    hash: keyText(treeLeaf(path, valueHash)),
    size: 0,
  };
}

/**
 * Returns a partial tree, of which nothing is verified yet. `earlier` is the partial tree that the
 * witness builds on, or one of the same state, which it adds to. Throws if it is malformed.
 */
export function readTreeWitness(witness: TreeWitness, earlier: TreeNode): TreeNode {
  const tags = witness.tags.values();
  const hashes = witness.hashes.values();
  const values = witness.values.values();
  const take = <T>(items: Iterator<T, undefined>): T =>
    present(items.next().value, 'the witness is complete');
  const keepDetail = (node: TreeLeaf | TreeInner, old: TreeNode): TreeNode =>
    hasSameHash(node, old) && (node.kind === 'inner' || old?.kind === 'leaf') ? old : node;
  const read = (old: TreeNode, depth: number): TreeNode => {
    const tag = take(tags);
    if (tag === EMPTY) return null;
    if (tag === SAME) return old;
    if (tag === SAME_SIBLING) return createInner(rootOf(old));
    if (tag === SIBLING) return keepDetail(createInner(take(hashes)), old);
    if (tag === LEAF) return createLeaf(take(hashes), take(values));
    if (tag === OTHER_LEAF)
      return keepDetail(createLeaf(take(hashes), NO_VALUE, take(hashes)), old);
    if (tag === NEW_VALUE && old?.kind === 'leaf') return createLeaf(old.path, take(values));
    assert(tag === INNER && depth < TREE_BITS, 'the witness has the form of a tree');
    const [left = null, right = null] = SIDES.map((side) =>
      read(old?.kind === 'inner' ? old[side] : null, depth + 1),
    );
    return createInner(treeInner(rootOf(left), rootOf(right)), left, right);
  };
  return read(earlier, 0);
}
