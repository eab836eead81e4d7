// The layout `sheets` as both the state and a verifier need it (light-clients 2.3): which keys have
// a row, the leaves that lead to it, and the form of its proof.
import { concatBytes } from './bytes.js';
import { bin, list, oneOf, optional, record, u32, type ValueOf } from './codec/codec.js';
import { hash } from './fields.js';
import { type Hash, sha256Of } from './hash.js';

export const LAYOUTS = ['tree', 'sheets'] as const;
export type Layout = (typeof LAYOUTS)[number];

/** Levels of a sheet's Merkle tree. A key with a higher number stays in the state tree. */
export const SHEET_LEVELS = 20;
export const SHEET_ROWS = 2 ** SHEET_LEVELS;
export const SALT_BYTES = 16;

/** Kinds of the leaves that give an account's number and a sheet's root. */
export const NUMBER_KIND = 181;
export const SHEET_KIND = 182;

export const numberField = record('row number', { owner: oneOf('home', 'meter'), number: u32 });
export type RowNumber = ValueOf<typeof numberField>;

export const sheetField = record('sheet', {
  /** Names the sheet's pages in a store; never used again. */
  serial: u32,
  /** Rows that are present. */
  rows: u32,
  root: hash,
});
export type SheetLeaf = ValueOf<typeof sheetField>;

/** The part of a key that gives its row. The rest of the key names the sheet. */
export interface RowForm {
  readonly owner: RowNumber['owner'] | 'index';
  readonly bytes: number;
  /** Bytes of the key after the part; undefined where the part stands at the start of the key. */
  readonly tail: number | undefined;
}

const BY_HOME: RowForm = { owner: 'home', bytes: 20, tail: 0 };
const BY_HOME_BEFORE_PERIOD: RowForm = { owner: 'home', bytes: 20, tail: 8 };
const BY_METER: RowForm = { owner: 'meter', bytes: 20, tail: undefined };
const BY_INDEX: RowForm = { owner: 'index', bytes: 8, tail: 0 };

/** By kind of table (docs/reference/state.md). */
export const ROW_FORMS: ReadonlyMap<number, RowForm> = new Map([
  ...[2, 16, 18, 19, 24, 26, 40, 41, 45, 60, 61, 63, 95, 145].map(
    (kind) => [kind, BY_HOME] as const,
  ),
  [96, BY_HOME_BEFORE_PERIOD],
  ...[10, 12, 184].map((kind) => [kind, BY_METER] as const),
  ...[17, 27, 52, 91, 148].map((kind) => [kind, BY_INDEX] as const),
]);

/** Where the part begins in a key of this length. */
export const locatePart = ({ bytes, tail }: RowForm, keyLength: number): number =>
  tail === undefined ? 0 : keyLength - bytes - tail;

export interface RowAddress {
  readonly owner: RowForm['owner'];
  /** An account id, or an index of eight bytes. */
  readonly id: Uint8Array;
  /** Key of the sheet's leaf. */
  readonly sheet: Uint8Array;
}

/** Where the row of a key would be; undefined for a key that is always in the state tree. */
export function findRowAddress(kind: number, key: Uint8Array): RowAddress | undefined {
  // A path of the state tree takes only the lowest byte of a kind.
  const form = ROW_FORMS.get(kind & 0xff);
  if (form === undefined || key.length < form.bytes + (form.tail ?? 0)) return undefined;
  const from = locatePart(form, key.length);
  const to = from + form.bytes;
  const sheet = concatBytes(Uint8Array.of(kind), key.slice(0, from), key.slice(to));
  return { owner: form.owner, id: key.slice(from, to), sheet };
}

/** The row of an address, given the number leaf of its account; undefined: it has no row. */
export function findRowNumber(at: RowAddress, leaf: RowNumber | undefined): number | undefined {
  if (at.owner !== 'index') return leaf?.owner === at.owner ? leaf.number : undefined;
  const index = at.id.reduce((sum, byte) => sum * 256 + byte, 0);
  return index < SHEET_ROWS ? index : undefined;
}

/**
 * The state root of a chain with sheets. No node of the state tree has a preimage of 33 bytes, so a
 * proof of the tree alone, which would show a row's key as absent, cannot lead to this root.
 */
export const wrapTreeRoot = (treeRoot: Hash): Hash => sha256Of(Uint8Array.of(5), treeRoot);

export const MAX_SHEETS_PROOF_BYTES = 32 * 1024;

const treeProof = bin({ maxLength: MAX_SHEETS_PROOF_BYTES });
const provenLeaf = record('leaf', { value: optional(bin({ maxLength: 64 })), proof: treeProof });
export type ProvenLeaf = ValueOf<typeof provenLeaf>;

const rowPath = record('row', {
  /** Absent where the row is. */
  salt: optional(bin({ length: SALT_BYTES })),
  /** Bit i: the sibling at level i, counted from the row, is not empty. */
  bitmap: u32,
  siblings: list(hash, SHEET_LEVELS),
});
export type RowPath = ValueOf<typeof rowPath>;

/** Each part is there only if the parts before it leave the answer open. */
export const sheetsProofField = record('sheets proof', {
  tag: oneOf('sheets/1'),
  /** Of the key itself in the state tree. */
  own: treeProof,
  number: optional(provenLeaf),
  sheet: optional(provenLeaf),
  row: optional(rowPath),
});
export type SheetsProof = ValueOf<typeof sheetsProofField>;
