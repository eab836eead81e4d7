// The state as memory has it, in pieces of bytes: the packed tree with its hashes, then the keys of
// each group (decision 0039). To read it back hashes next to nothing, so whoever keeps the pieces
// answers for their being unchanged.
import { assert, present } from '../../core/src/assert.js';
import { keyBytes, keyText } from '../../core/src/bytes.js';
import { bin, decode, encode, optional, record, u32 } from '../../core/src/codec/codec.js';
import { MAX_LEAF_BYTES } from '../../core/src/limits.js';
import { treeInner, treePath } from '../../core/src/treeProof.js';
import { BaseState, canBeQuiet, type GroupKeys, groupOfKey } from './base.js';
import { keysIn } from './keyList.js';
import { TABLE_BY_KIND } from './restore.js';
import type { AnyTable } from './table.js';
import type { StateAt } from './transition.js';
import { bytesOfTree, innerSize, treeOfBytes } from './tree/packed.js';
import { findLeaf, rootOf, type TreeNode, updateOf, updateTree } from './tree/tree.js';
import type { LeafWrite } from './world.js';

export type HeldState = Pick<StateAt, 'base' | 'tree'>;

/** A subtree up to this size is one piece. */
const PIECE_BYTES = 256 * 1024;
/** Pieces that are shorter than any subtree: an inner node before its two sides, and no node. */
const INNER = Uint8Array.of(1);
const EMPTY = new Uint8Array(0);

const MOST = 2 ** 30;
const text = bin({ maxLength: MOST });
const keysField = record('keys of a group', {
  kind: u32,
  group: text,
  head: text,
  tail: text,
  /** Absent: those of the piece before. */
  middles: optional(text),
});

/** Of the state as it is now, whatever blocks come while the pieces are taken. */
export function imageOf({ base, tree }: HeldState): Iterable<Uint8Array> {
  const groups = base.allKeys();
  return (function* () {
    yield* treePieces(tree);
    yield* keyPieces(groups);
    yield EMPTY;
  })();
}

function* treePieces(node: TreeNode): Generator<Uint8Array> {
  if (node?.kind === 'inner' && node.size > PIECE_BYTES) {
    yield INNER;
    yield* treePieces(node.left);
    yield* treePieces(node.right);
  } else yield node === null ? EMPTY : bytesOfTree(node);
}

function* keyPieces(groups: readonly GroupKeys[]): Generator<Uint8Array> {
  let before = '';
  for (const { table, group, keys } of groups) {
    const { head, tail, middles } = keys();
    yield encode(keysField, {
      kind: table.kind,
      group: keyBytes(group),
      head: keyBytes(head),
      tail: keyBytes(tail),
      middles: middles === before ? undefined : keyBytes(middles),
    });
    before = middles;
  }
}

/** A piece need last only until the next. Throws where this program has other tables or groups. */
export function stateOfImage(next: () => Uint8Array): HeldState {
  const [base, tree] = [new BaseState(), treeFrom(next)];
  let middles = '';
  for (let piece = next(); piece.length > 0; piece = next()) {
    const read = decode(keysField, piece, { maxBytes: MOST });
    const [table, group] = [tableOf(read.kind), keyText(read.group)];
    if (read.middles !== undefined) middles = keyText(read.middles);
    const keys = { head: keyText(read.head), tail: keyText(read.tail), middles };
    if (canBeQuiet(table)) {
      const [first = ''] = keysIn(keys);
      assert(groupOfKey(table, keyBytes(first)) === group, 'groups are those of the image');
      base.addKeys(table, group, keys);
    } else
      for (const key of Array.from(keysIn(keys), keyBytes)) {
        const leaf = present(findLeaf(tree, treePath(table.kind, key)), 'a key has its leaf');
        base.put(table, entryOf(table, key, leaf.value));
      }
  }
  base.beginOn(tree);
  return { base, tree };
}

function treeFrom(next: () => Uint8Array): TreeNode {
  const piece = next();
  if (piece.length === EMPTY.length) return null;
  if (piece.length > INNER.length) return treeOfBytes(piece);
  const [left, right] = [treeFrom(next), treeFrom(next)];
  const hash = keyText(treeInner(rootOf(left), rootOf(right)));
  return { kind: 'inner', left, right, hash, size: innerSize(left, right), isQuiet: true };
}

/** With the leaves that have changed since, each of them once. The base is changed in place. */
export function caughtUp({ base, tree }: HeldState, writes: readonly LeafWrite[]): HeldState {
  for (const { kind, key } of writes) base.remove(tableOf(kind), keyText(key));
  for (const { kind, key, value } of writes)
    if (value !== undefined) base.put(tableOf(kind), entryOf(tableOf(kind), key, value));
  const now = updateTree(tree, writes.map(updateOf));
  base.standOn(now);
  return { base, tree: now };
}

const tableOf = (kind: number): AnyTable =>
  present(TABLE_BY_KIND.get(kind), 'a known kind of leaf');

function entryOf(table: AnyTable, key: Uint8Array, bytes: Uint8Array) {
  const value = decode(table.value, bytes, { maxBytes: MAX_LEAF_BYTES });
  return { key: table.readKey(key, value), keyBytes: key, value };
}
