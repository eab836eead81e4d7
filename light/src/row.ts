// Verifies what a proof says of a row, once the state tree is known to lack its key
// (light-clients 2.3).
import { equalBytes } from '../../core/src/bytes.js';
import { type Field, tryDecode } from '../../core/src/codec/codec.js';
import { type Hash, sha256Of, ZERO_HASH } from '../../core/src/hash.js';
import {
  findRowNumber,
  NUMBER_KIND,
  numberField,
  type ProvenLeaf,
  type RowAddress,
  type RowPath,
  SHEET_KIND,
  SHEET_LEVELS,
  sheetField,
  type SheetsProof,
} from '../../core/src/sheets.js';

export interface RowClaim {
  readonly address: RowAddress;
  /** undefined: the row is absent. */
  readonly value: Uint8Array | undefined;
  /** Whether the state tree has this leaf, or lacks it. */
  readonly isInTree: (kind: number, key: Uint8Array, leaf: ProvenLeaf) => boolean;
}

const readLeaf = <V>(field: Field<V>, leaf: ProvenLeaf | undefined): V | undefined =>
  leaf?.value && tryDecode(field, leaf.value, { maxBytes: leaf.value.length });

export function verifyRow({ address, value, isInTree }: RowClaim, proof: SheetsProof): boolean {
  const isNumberProven =
    address.owner === 'index'
      ? proof.number === undefined
      : proof.number !== undefined && isInTree(NUMBER_KIND, address.id, proof.number);
  if (!isNumberProven) return false;
  const isAbsent = value === undefined && proof.row === undefined;
  const number = findRowNumber(address, readLeaf(numberField, proof.number));
  if (number === undefined) return isAbsent && proof.sheet === undefined;
  if (proof.sheet === undefined || !isInTree(SHEET_KIND, address.sheet, proof.sheet)) return false;
  if (proof.sheet.value === undefined) return isAbsent;
  const sheet = readLeaf(sheetField, proof.sheet);
  const root = proof.row && foldRow(proof.row, number, value);
  return sheet !== undefined && root !== undefined && equalBytes(root, sheet.root);
}

function foldRow(
  { salt, bitmap, siblings }: RowPath,
  number: number,
  value: Uint8Array | undefined,
): Hash | undefined {
  if ((salt === undefined) !== (value === undefined) || bitmap >>> SHEET_LEVELS !== 0)
    return undefined;
  let node = salt && value ? sha256Of(salt, value) : ZERO_HASH;
  let next = 0;
  for (let level = 0; level < SHEET_LEVELS; level++) {
    const isGiven = ((bitmap >> level) & 1) === 1;
    const sibling = isGiven ? siblings[next++] : ZERO_HASH;
    if (sibling === undefined || isGiven === equalBytes(sibling, ZERO_HASH)) return undefined;
    // A node above two empty nodes is empty.
    if (!isGiven && node === ZERO_HASH) continue;
    node = ((number >> level) & 1) === 0 ? sha256Of(node, sibling) : sha256Of(sibling, node);
  }
  return next === siblings.length ? node : undefined;
}
