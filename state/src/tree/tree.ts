// The authenticated state tree: a compact sparse Merkle tree (light-clients 2), persistent: an
// update gives a new root node and leaves the old one intact, so that old heights stay provable and
// a block that is not decided costs nothing to forget.
import { compareBytes, hashText, keyBytes, keyText } from '../../../core/src/bytes.js';
import { assert } from '../../../core/src/assert.js';
import { type Hash, HASH_BYTES, sha256, sha256Pairs, ZERO_HASH } from '../../../core/src/hash.js';
import { Slab } from '../../../core/src/slab.js';
import { pathBit, TREE_BITS, treeLeaf, treePath } from '../../../core/src/treeProof.js';
import {
  findPacked,
  type HashText,
  innerSize,
  leafSize,
  openNode,
  packedHash,
  PAGE_BYTES,
  packQuiet,
  type TreeInner,
  type TreeLeaf,
  type TreeNode,
} from './packed.js';

export type { TreeNode } from './packed.js';

export const EMPTY_TREE: TreeNode = null;

export interface TreeUpdate {
  readonly path: Hash;
  /** undefined: the key goes. */
  readonly value: { readonly bytes: Uint8Array; readonly hash: Hash } | undefined;
}

/** A leaf as the tree takes it. */
export const updateOf = (leaf: {
  kind: number;
  key: Uint8Array;
  value?: Uint8Array;
}): TreeUpdate => ({
  path: treePath(leaf.kind, leaf.key),
  value: leaf.value && { bytes: leaf.value, hash: sha256(leaf.value) },
});

export function rootOf(node: TreeNode): Hash {
  if (node === null) return ZERO_HASH;
  return node.kind === 'packed' ? packedHash(node) : (keyBytes(node.hash) as Hash);
}

/** A node as an object, with what is below it as it was. */
export const opened = (node: TreeNode): TreeLeaf | TreeInner | null =>
  node?.kind === 'packed' ? openNode(node) : node;

/** An inner node whose hash is still to come. */
interface Fresh {
  readonly kind: 'inner';
  readonly left: TreeNode;
  readonly right: TreeNode;
  hash: HashText;
  readonly size: number;
  readonly isQuiet: false;
}

/** Work of one update: what changes, and the new inner nodes by depth. */
interface Update {
  readonly items: readonly TreeUpdate[];
  readonly fresh: Fresh[][];
}

/** The tree after a batch of updates; each path at most once. */
export function updateTree(root: TreeNode, updates: readonly TreeUpdate[]): TreeNode {
  const items = [...updates].sort(byPath);
  for (let i = 1; i < items.length; i++) {
    const [a, b] = [items[i - 1] as TreeUpdate, items[i] as TreeUpdate];
    assert(byPath(a, b) < 0, 'tree update: a path twice');
  }
  const update: Update = { items, fresh: [] };
  const tree = apply(update, root, { from: 0, to: items.length, depth: 0 });
  hashLevels(update.fresh);
  return packSome(tree, updates.length);
}

/** Paths are hashes: nearly all differ in their first two bytes. */
function byPath({ path: a }: TreeUpdate, { path: b }: TreeUpdate): number {
  const order = (a[0] as number) - (b[0] as number) || (a[1] as number) - (b[1] as number);
  return order === 0 ? compareBytes(a, b) : order;
}

/**
 * 2^d parts of a large tree. Each update packs what is quiet in two of them, and in one more for so
 * many leaves. A small tree has fewer, and most updates find none.
 */
const PART_BITS = 10;
const PARTS_AT_LEAST = 2;
const LEAVES_FOR_PART = 128;

/** Packs some parts of the tree. Which ones is as good as drawn: the root's hash tells. */
function packSome(tree: TreeNode, leaves: number): TreeNode {
  const root = rootOf(tree);
  const draw = ((root[0] as number) << 8) | (root[1] as number);
  let packed = tree;
  const parts = Math.min(PARTS_AT_LEAST + leaves / LEAVES_FOR_PART, 2 ** PART_BITS);
  for (let i = 0; i < parts; i++) packed = packPart(packed, (draw + i) % 2 ** PART_BITS, 0);
  return packed;
}

/** The bits of `part`, the lowest first, lead to it. */
function packPart(node: TreeNode, part: number, depth: number): TreeNode {
  if (node?.kind !== 'inner') return node;
  if (depth === PART_BITS || node.size <= PAGE_BYTES)
    return part >> depth === 0 ? packQuiet(node) : node;
  const { left, right, hash, size, isQuiet } = node;
  const goesLeft = ((part >> depth) & 1) === 0;
  const side = goesLeft ? left : right;
  const packed = packPart(side, part, depth + 1);
  if (packed === side) return node;
  return goesLeft
    ? { kind: 'inner', left: packed, right, hash, size, isQuiet }
    : { kind: 'inner', left, right: packed, hash, size, isQuiet };
}

/** Some of the items, all below one node at a depth. */
interface Slice {
  readonly from: number;
  readonly to: number;
  readonly depth: number;
}

function apply(update: Update, whole: TreeNode, slice: Slice): TreeNode {
  const { from, to, depth } = slice;
  if (from === to) return whole;
  const node = opened(whole);
  if (node === null || node.kind === 'leaf') {
    const leaves = withLeaf(update.items, node, slice);
    return build(update.fresh, leaves, { from: 0, to: leaves.length, depth });
  }
  const middle = boundary(update.items, slice);
  const left = apply(update, node.left, { from, to: middle, depth: depth + 1 });
  const right = apply(update, node.right, { from: middle, to, depth: depth + 1 });
  if (left === node.left && right === node.right) return whole;
  return join(update.fresh, left, right, depth);
}

/** The leaves that stand after the slice is applied to at most one old leaf, in order. */
function withLeaf(
  items: readonly TreeUpdate[],
  old: TreeLeaf | null,
  { from, to }: Slice,
): readonly TreeLeaf[] {
  const leaves: TreeLeaf[] = [];
  let rest = old;
  for (let i = from; i < to; i++) {
    let { path, value } = items[i] as TreeUpdate;
    if (rest !== null) {
      const order = compareBytes(rest.path, path);
      if (order < 0) leaves.push(rest);
      // All versions of a leaf share one.
      if (order === 0) path = rest.path;
      if (order <= 0) rest = null;
    }
    if (value !== undefined) leaves.push(makeLeaf(path, value));
  }
  if (rest !== null) leaves.push(rest);
  return leaves;
}

function makeLeaf(path: Hash, value: { bytes: Uint8Array; hash: Hash }): TreeLeaf {
  const hash = keyText(treeLeaf(path, value.hash));
  return { kind: 'leaf', path, value: value.bytes, hash, size: leafSize(value.bytes) };
}

function build(fresh: Fresh[][], leaves: readonly TreeLeaf[], slice: Slice): TreeNode {
  const { from, to, depth } = slice;
  if (from === to) return null;
  if (to - from === 1) return leaves[from] as TreeLeaf;
  assert(depth < TREE_BITS, 'two leaves with one path');
  const middle = boundary(leaves, slice);
  const left = build(fresh, leaves, { from, to: middle, depth: depth + 1 });
  const right = build(fresh, leaves, { from: middle, to, depth: depth + 1 });
  return join(fresh, left, right, depth);
}

/** First index of the slice whose path goes right at its depth. */
function boundary(sorted: readonly { readonly path: Hash }[], { from, to, depth }: Slice): number {
  let [low, high] = [from, to];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (pathBit((sorted[middle] as { path: Hash }).path, depth) === 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A lone leaf is lifted; inner nodes have at least two leaves below. */
function join(fresh: Fresh[][], left: TreeNode, right: TreeNode, depth: number): TreeNode {
  if (left === null || right === null) {
    const only = opened(left ?? right);
    if (only === null || only.kind === 'leaf') return only;
  }
  const size = innerSize(left, right);
  const node: Fresh = { kind: 'inner', left, right, hash: '', size, isQuiet: false };
  while (fresh.length <= depth) fresh.push([]);
  (fresh[depth] as Fresh[]).push(node);
  return node;
}

function putHash(node: TreeNode, to: Uint8Array, at: number): void {
  if (node === null || node.kind === 'packed') to.set(rootOf(node), at);
  else for (let i = 0; i < HASH_BYTES; i++) to[at + i] = node.hash.charCodeAt(i);
}

const slab = new Slab(16_384);

/** Hashes the new inner nodes from the deepest level up, a level in one go. */
function hashLevels(fresh: readonly Fresh[][]): void {
  for (let depth = fresh.length - 1; depth >= 0; depth--) {
    const level = fresh[depth] as Fresh[];
    const pairs = slab.take(level.length * 2 * HASH_BYTES);
    level.forEach(({ left, right }, i) => {
      putHash(left, pairs, i * 2 * HASH_BYTES);
      putHash(right, pairs, (i * 2 + 1) * HASH_BYTES);
    });
    const hashes = sha256Pairs(pairs, slab.take(level.length * HASH_BYTES));
    level.forEach((node, i) => {
      node.hash = hashText(hashes, i * HASH_BYTES);
    });
  }
}

/** The value of the leaf at a path, if any. */
export function findLeaf(root: TreeNode, path: Hash): { readonly value: Uint8Array } | undefined {
  let node = root;
  let depth = 0;
  for (; node?.kind === 'inner'; depth++)
    node = pathBit(path, depth) === 0 ? node.left : node.right;
  if (node?.kind === 'packed') {
    const value = findPacked(node, path, depth);
    return value && { value };
  }
  return node?.kind === 'leaf' && compareBytes(node.path, path) === 0 ? node : undefined;
}
