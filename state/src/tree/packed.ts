// A subtree in one run of bytes. As objects, each with its hash, a leaf and the nodes above it take
// some 900 bytes of memory; packed they take 75 more than the value. What is packed never
// changes: a node is opened when an update goes there, and what lies beside it stays packed.
//
// Layout, from the top down, the left side before the right one:
//   leaf        0, length of the value (4 bytes), path, value
//   both sides  1, length of the left side (4 bytes), hash, left, right
//   one side    2 (left) or 3 (right), that side
import { keyBytes, keyText } from '../../../core/src/bytes.js';
import { type Hash, HASH_BYTES, sha256, ZERO_HASH } from '../../../core/src/hash.js';
import { pathBit, treeInner, treeLeaf } from '../../../core/src/treeProof.js';

const LEAF = 0;
const BOTH = 1;
const LEFT = 2;
const RIGHT = 3;

const HEAD_BYTES = 5 + HASH_BYTES;

export interface PackedNode {
  readonly kind: 'packed';
  readonly bytes: Uint8Array;
  readonly at: number;
  /** Bytes of the node and all below it. */
  readonly size: number;
}

/**
 * A hash as `keyText` gives it: 48 bytes of memory where an array takes 230. Each block leaves
 * hundreds of nodes behind, which live as long as its height can be proved.
 */
export type HashText = string;

export interface TreeLeaf {
  readonly kind: 'leaf';
  readonly path: Hash;
  readonly value: Uint8Array;
  /** Only in a partial tree, which may lack the value itself (witness.ts). */
  readonly valueHash?: Hash;
  readonly hash: HashText;
  readonly size: number;
}

export interface TreeInner {
  readonly kind: 'inner';
  readonly left: TreeNode;
  readonly right: TreeNode;
  readonly hash: HashText;
  readonly size: number;
  /** Nothing below has changed since `packQuiet` came by. */
  readonly isQuiet: boolean;
}

/** null is the empty subtree. */
export type TreeNode = TreeLeaf | TreeInner | PackedNode | null;

/** Bytes that nodes take when they are packed. */
export const leafSize = (value: Uint8Array): number => HEAD_BYTES + value.length;
export const innerSize = (left: TreeNode, right: TreeNode): number =>
  left === null || right === null
    ? 1 + (left ?? right ?? { size: 0 }).size
    : HEAD_BYTES + left.size + right.size;

const packedAt = (bytes: Uint8Array, at: number, size: number): PackedNode => {
  return { kind: 'packed', bytes, at, size };
};

function lengthAt(bytes: Uint8Array, at: number): number {
  const [a, b, c, d] = [bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]];
  return (a as number) + (b as number) * 2 ** 8 + (c as number) * 2 ** 16 + (d as number) * 2 ** 24;
}

const hashIn = (bytes: Uint8Array, at: number): Hash => bytes.slice(at, at + HASH_BYTES) as Hash;

/** Both sides of an inner node. */
function sidesOf({ bytes, at, size }: PackedNode): readonly [PackedNode | null, PackedNode | null] {
  const tag = bytes[at];
  if (tag === LEFT) return [packedAt(bytes, at + 1, size - 1), null];
  if (tag === RIGHT) return [null, packedAt(bytes, at + 1, size - 1)];
  const left = lengthAt(bytes, at + 1);
  const begin = at + HEAD_BYTES;
  return [packedAt(bytes, begin, left), packedAt(bytes, begin + left, size - HEAD_BYTES - left)];
}

export function packedHash(node: PackedNode): Hash {
  const { bytes, at } = node;
  if (bytes[at] === BOTH) return hashIn(bytes, at + 5);
  if (bytes[at] === LEAF) return treeLeaf(pathIn(node), sha256(valueIn(node)));
  const [left, right] = sidesOf(node);
  return treeInner(
    left === null ? ZERO_HASH : packedHash(left),
    right === null ? ZERO_HASH : packedHash(right),
  );
}

const pathIn = ({ bytes, at }: PackedNode): Hash => hashIn(bytes, at + 5);
const valueIn = ({ bytes, at, size }: PackedNode): Uint8Array =>
  bytes.slice(at + HEAD_BYTES, at + size);

/** The node itself as an object; what is below it stays packed. */
export function openNode(node: PackedNode): TreeLeaf | TreeInner {
  const { size } = node;
  const hash = keyText(packedHash(node));
  if (node.bytes[node.at] === LEAF)
    return { kind: 'leaf', path: pathIn(node), value: valueIn(node), hash, size };
  const [left, right] = sidesOf(node);
  return { kind: 'inner', left, right, hash, size, isQuiet: false };
}

/** Value of the leaf with the path below a node at a depth. */
export function findPacked(node: PackedNode, path: Hash, from: number): Uint8Array | undefined {
  const { bytes } = node;
  let { at, size } = node;
  for (let depth = from; bytes[at] !== LEAF; depth++) {
    const goesLeft = pathBit(path, depth) === 0;
    const tag = bytes[at];
    if (tag === BOTH) {
      const left = lengthAt(bytes, at + 1);
      at += HEAD_BYTES + (goesLeft ? 0 : left);
      size = goesLeft ? left : size - HEAD_BYTES - left;
    } else {
      if (goesLeft !== (tag === LEFT)) return undefined;
      at += 1;
      size -= 1;
    }
  }
  for (let i = 0; i < HASH_BYTES; i++) if (bytes[at + 5 + i] !== path[i]) return undefined;
  return bytes.slice(at + HEAD_BYTES, at + size);
}

/** Writes a node and all below it from `at` on. */
function write(node: Exclude<TreeNode, null>, to: Uint8Array, at: number): void {
  if (node.kind === 'packed') {
    to.set(node.bytes.subarray(node.at, node.at + node.size), at);
    return;
  }
  if (node.kind === 'leaf') {
    writeHead(to, at, { tag: LEAF, length: node.value.length, hash: node.path });
    to.set(node.value, at + HEAD_BYTES);
    return;
  }
  const { left, right, hash } = node;
  if (left !== null && right !== null) {
    writeHead(to, at, { tag: BOTH, length: left.size, hash: keyBytes(hash) as Hash });
    write(left, to, at + HEAD_BYTES);
    write(right, to, at + HEAD_BYTES + left.size);
    return;
  }
  to[at] = left === null ? RIGHT : LEFT;
  const side = left ?? right;
  if (side !== null) write(side, to, at + 1);
}

interface Head {
  readonly tag: number;
  readonly length: number;
  readonly hash: Hash;
}
function writeHead(to: Uint8Array, at: number, { tag, length, hash }: Head): void {
  to[at] = tag;
  for (let i = 0; i < 4; i++) to[at + 1 + i] = length >>> (8 * i);
  to.set(hash, at + 5);
}

/** So much is packed into one run of bytes: opening a few of its nodes holds all of it. */
export const PAGE_BYTES = 8192;
/** Less is not worth an array of its own. */
const LEAST_BYTES = 1024;

/** The same tree, with everything below its upper nodes packed. */
export function packTree(node: TreeNode): TreeNode {
  if (node === null || node.kind !== 'inner') return node;
  if (node.size <= PAGE_BYTES) {
    if (node.size < LEAST_BYTES) return node;
    return packedAt(bytesOfTree(node), 0, node.size);
  }
  const [left, right] = [packTree(node.left), packTree(node.right)];
  if (left === node.left && right === node.right) return node;
  return { kind: 'inner', left, right, hash: node.hash, size: node.size, isQuiet: true };
}

/**
 * The same tree, with those parts packed that have not changed since the last time. To pack what
 * every block writes, and to open it again, took up to a tenth of a block's time.
 */
export function packQuiet(node: TreeNode): TreeNode {
  if (node?.kind !== 'inner') return node;
  const { hash, size, isQuiet } = node;
  if (isQuiet && size <= PAGE_BYTES) return packTree(node);
  const [left, right] = [packQuiet(node.left), packQuiet(node.right)];
  if (isQuiet && left === node.left && right === node.right) return node;
  return { kind: 'inner', left, right, hash, size, isQuiet: true };
}

/** A whole subtree in the layout above. Images keep it on the disk: see FORM of their file. */
export function bytesOfTree(node: Exclude<TreeNode, null>): Uint8Array {
  const bytes = new Uint8Array(node.size);
  write(node, bytes, 0);
  return bytes;
}

/** Each page is a copy, so that it can go when it is replaced. */
export const treeOfBytes = (bytes: Uint8Array): TreeNode => paged(packedAt(bytes, 0, bytes.length));

function paged(node: PackedNode | null): TreeNode {
  if (node === null) return null;
  const { bytes, at, size } = node;
  if (bytes[at] === LEAF) return openNode(node);
  if (size <= PAGE_BYTES) return packedAt(bytes.slice(at, at + size), 0, size);
  const [[left, right], hash] = [sidesOf(node), keyText(packedHash(node))];
  return { kind: 'inner', left: paged(left), right: paged(right), hash, size, isQuiet: true };
}
