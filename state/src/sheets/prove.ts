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
  type RowAddress,
  type RowPath,
  SALT_BYTES,
  type SheetLeaf,
  sheetsProofField,
  wrapTreeRoot,
} from '../../../core/src/sheets.js';
import { treePath } from '../../../core/src/treeProof.js';
import type { Table } from '../table.js';
import { proveTree } from '../tree/prove.js';
import { findLeaf, rootOf, type TreeNode } from '../tree/tree.js';
import { LAYOUT, NUMBERS, SHEETS } from './tables.js';
import type { PastSheet } from './version.js';

type SheetRows = Pick<PastSheet, 'read' | 'listSiblings'>;

/** The state after one block. */
export interface PastState {
  readonly tree: TreeNode;
  /** Needed only in the layout `sheets`. */
  readonly sheets?: { open(serial: number, root: Hash): SheetRows } | undefined;
}

export const LAYOUT_PATH = treePath(LAYOUT.kind, new Uint8Array(0));

export const hasSheets = (tree: TreeNode): boolean => findLeaf(tree, LAYOUT_PATH) !== undefined;

/** The `stateRoot` of a header. */
export const computeStateRoot = (tree: TreeNode): Hash =>
  hasSheets(tree) ? wrapTreeRoot(rootOf(tree)) : rootOf(tree);

/** The paths in the state tree that can decide a key's value. They are the same in every state. */
export interface Route {
  readonly path: Hash;
  /** These three exist only for a key that can have a row. */
  readonly address?: RowAddress;
  readonly numberPath?: Hash | undefined;
  readonly sheetPath?: Hash;
}

export function findRoute(kind: number, key: Uint8Array): Route {
  const [path, address] = [treePath(kind, key), findRowAddress(kind, key)];
  if (address === undefined) return { path };
  const numberPath = address.owner === 'index' ? undefined : treePath(NUMBERS.kind, address.id);
  return { path, address, numberPath, sheetPath: treePath(SHEETS.kind, address.sheet) };
}

function decodeLeaf<K, V>(tree: TreeNode, table: Table<K, V>, path?: Hash): V | undefined {
  const bytes = path && findLeaf(tree, path)?.value;
  return bytes && decode(table.value, bytes, { maxBytes: MAX_LEAF_BYTES });
}

const findNumber = (tree: TreeNode, { address, numberPath }: Route): number | undefined =>
  address && findRowNumber(address, decodeLeaf(tree, NUMBERS, numberPath));

export interface RowPlace extends SheetLeaf {
  readonly number: number;
}

/** Undefined where the state tree alone decides the key's value. */
export function findRow(tree: TreeNode, route: Route): RowPlace | undefined {
  const sheet = decodeLeaf(tree, SHEETS, route.sheetPath);
  const number = sheet && !findLeaf(tree, route.path) ? findNumber(tree, route) : undefined;
  return sheet && number !== undefined ? { ...sheet, number } : undefined;
}

export const openSheet = ({ sheets }: PastState, { serial, root }: RowPlace): SheetRows =>
  present(sheets, 'a state with rows has its sheets').open(serial, root);

/** The canonical bytes of a key's value; undefined where it is absent. */
export const readValue = (
  state: PastState,
  kind: number,
  key: Uint8Array,
): Uint8Array | undefined => readRoute(state, findRoute(kind, key));

export function readRoute(state: PastState, route: Route): Uint8Array | undefined {
  const place = findRow(state.tree, route);
  if (place === undefined) return findLeaf(state.tree, route.path)?.value;
  return openSheet(state, place).read(place.number)?.slice(SALT_BYTES);
}

function proveRow(sheet: SheetRows, number: number): RowPath {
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
  const [{ tree }, route] = [state, findRoute(kind, key)];
  const own = proveTree(tree, route.path);
  if (!hasSheets(tree)) return own;
  const proveLeaf = (path: Hash | undefined): ProvenLeaf | undefined =>
    path && { value: findLeaf(tree, path)?.value, proof: proveTree(tree, path) };
  const [isAbsent, place] = [!findLeaf(tree, route.path), findRow(tree, route)];
  const hasNumber = isAbsent && findNumber(tree, route) !== undefined;
  return encode(sheetsProofField, {
    tag: 'sheets/1',
    own,
    number: isAbsent ? proveLeaf(route.numberPath) : undefined,
    sheet: hasNumber ? proveLeaf(route.sheetPath) : undefined,
    row: place && proveRow(openSheet(state, place), place.number),
  });
}
