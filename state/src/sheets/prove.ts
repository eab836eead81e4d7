// The state root, values and proofs of a recent height, in either layout (light-clients 2.2, 2.3).
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { decode, encode } from '../../../core/src/codec/codec.js';
import { type Hash, ZERO_HASH } from '../../../core/src/hash.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import {
  findRowAddress,
  findRowNumber,
  type ProvenLeaf,
  type RowPath,
  SALT_BYTES,
  sheetsProofField,
  wrapTreeRoot,
} from '../../../core/src/sheets.js';
import { treePath } from '../../../core/src/treeProof.js';
import type { Table } from '../table.js';
import { proveTree } from '../tree/prove.js';
import { findLeaf, rootOf, type TreeNode } from '../tree/tree.js';
import { LAYOUT, NUMBERS, SHEETS } from './tables.js';
import type { PastSheet, SheetsVersion } from './version.js';

/** The state after one block. */
export interface PastState {
  readonly tree: TreeNode;
  /** Needed only in the layout `sheets`. */
  readonly sheets?: SheetsVersion | undefined;
}

const LAYOUT_PATH = treePath(LAYOUT.kind, new Uint8Array(0));

const hasSheets = (tree: TreeNode): boolean => findLeaf(tree, LAYOUT_PATH) !== undefined;

/** The `stateRoot` of a header. */
export const computeStateRoot = (tree: TreeNode): Hash =>
  hasSheets(tree) ? wrapTreeRoot(rootOf(tree)) : rootOf(tree);

const readTree = (tree: TreeNode, kind: number, key: Uint8Array): Uint8Array | undefined =>
  findLeaf(tree, treePath(kind, key))?.value;

function decodeLeaf<K, V>(tree: TreeNode, table: Table<K, V>, key: Uint8Array): V | undefined {
  const bytes = readTree(tree, table.kind, key);
  return bytes && decode(table.value, bytes, { maxBytes: MAX_LEAF_BYTES });
}

/** The way from a key to its row, as far as it leads. */
interface Way {
  readonly numberKey?: Uint8Array | undefined;
  readonly sheetKey?: Uint8Array;
  readonly row?: { readonly sheet: PastSheet; readonly number: number } | undefined;
}

function findWay({ tree, sheets }: PastState, kind: number, key: Uint8Array): Way {
  const address = findRowAddress(kind, key);
  if (address === undefined) return {};
  const numberKey = address.owner === 'index' ? undefined : address.id;
  const number = findRowNumber(address, numberKey && decodeLeaf(tree, NUMBERS, numberKey));
  if (number === undefined) return { numberKey };
  const leaf = decodeLeaf(tree, SHEETS, address.sheet);
  const sheet = leaf && present(sheets, 'a state with rows has its sheets').open(leaf.serial);
  return { numberKey, sheetKey: address.sheet, row: sheet && { sheet, number } };
}

/** The canonical bytes of a key's value; undefined where it is absent. */
export function readValue(state: PastState, kind: number, key: Uint8Array): Uint8Array | undefined {
  const leaf = readTree(state.tree, kind, key);
  if (leaf !== undefined || !hasSheets(state.tree)) return leaf;
  const { row } = findWay(state, kind, key);
  return row?.sheet.read(row.number)?.slice(SALT_BYTES);
}

function proveRow(sheet: PastSheet, number: number): RowPath {
  const siblings: Hash[] = [];
  let bitmap = 0;
  for (const [level, sibling] of sheet.listSiblings(number).entries()) {
    if (equalBytes(sibling, ZERO_HASH)) continue;
    siblings.push(sibling);
    bitmap |= 1 << level;
  }
  return { salt: sheet.read(number)?.slice(0, SALT_BYTES), bitmap, siblings };
}

/** The proof of what `readValue` gives. */
export function proveValue(state: PastState, kind: number, key: Uint8Array): Uint8Array {
  const { tree } = state;
  const own = proveTree(tree, treePath(kind, key));
  if (!hasSheets(tree)) return own;
  const way: Way = readTree(tree, kind, key) === undefined ? findWay(state, kind, key) : {};
  const proveLeaf = (ofKind: number, ofKey: Uint8Array): ProvenLeaf => ({
    value: readTree(tree, ofKind, ofKey),
    proof: proveTree(tree, treePath(ofKind, ofKey)),
  });
  return encode(sheetsProofField, {
    tag: 'sheets/1',
    own,
    number: way.numberKey && proveLeaf(NUMBERS.kind, way.numberKey),
    sheet: way.sheetKey && proveLeaf(SHEETS.kind, way.sheetKey),
    row: way.row && proveRow(way.row.sheet, way.row.number),
  });
}
