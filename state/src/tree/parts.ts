// The state in parts, each of which can be checked alone (consensus 8.2): part i of 2^d holds the
// leaves whose path begins with the d bits of i. What stands for a part is the node of the tree
// above its leaves; all of them together fold to the state root.
import { assert } from '../../../core/src/assert.js';
import { type Hash, ZERO_HASH } from '../../../core/src/hash.js';
import { pathBit, treeInner } from '../../../core/src/treeProof.js';
import { opened, rootOf, type TreeUpdate, updateTree } from './tree.js';

/** More parts than any state needs, and few enough to list. */
export const MAX_PART_BITS = 16;

/** What stands for a part in a list of all: a lone leaf is lifted when they are folded. */
export interface PartRoot {
  /** Zeros where it has no leaf. */
  readonly hash: Hash;
  readonly isLeaf: boolean;
}

const EMPTY_PART: PartRoot = { hash: ZERO_HASH, isLeaf: true };

/** The part that a path is in. */
export function partOf(path: Hash, bits: number): number {
  let part = 0;
  for (let depth = 0; depth < bits; depth++) part = 2 * part + pathBit(path, depth);
  return part;
}

/** Of the leaves of one part and no others. */
export function partRoot(leaves: readonly TreeUpdate[], bits: number): PartRoot {
  let node = opened(updateTree(null, leaves));
  const [first] = leaves;
  for (let depth = 0; first !== undefined && depth < bits; depth++) {
    if (node?.kind !== 'inner') break;
    node = opened(pathBit(first.path, depth) === 0 ? node.left : node.right);
  }
  return node === null ? EMPTY_PART : { hash: rootOf(node), isLeaf: node.kind === 'leaf' };
}

/** The state root that all parts lead to, in their order. */
export function foldParts(parts: readonly PartRoot[]): Hash {
  let level = parts;
  while (level.length > 1) {
    assert(level.length % 2 === 0, 'there are 2^d parts');
    const above: PartRoot[] = [];
    for (let i = 0; i < level.length; i += 2)
      above.push(joined(level[i] as PartRoot, level[i + 1] as PartRoot));
    level = above;
  }
  return (level[0] ?? EMPTY_PART).hash;
}

const isEmpty = ({ hash }: PartRoot): boolean => hash.every((byte) => byte === 0);

function joined(left: PartRoot, right: PartRoot): PartRoot {
  if (isEmpty(left) && right.isLeaf) return right;
  if (isEmpty(right) && left.isLeaf) return left;
  return { hash: treeInner(left.hash, right.hash), isLeaf: false };
}
