// A snapshot as a file (consensus 8.2): the parts of the state one after the other, the sheets if
// the chain has any, then the head, which lists the parts, then its length (u32). The header is
// signed by the validators, and everything else leads to one of its roots.
import { MAX_RECEIPTS_BYTES } from '../../../core/src/block.js';
import {
  bin,
  bool,
  decode,
  encode,
  list,
  oneOf,
  record,
  tryDecode,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { account, hash, publicKey } from '../../../core/src/fields.js';
import type { Hash } from '../../../core/src/hash.js';
import {
  MAX_CERTIFICATE_BYTES,
  MAX_ENCODED_BLOCK_BYTES,
  MAX_LEAF_BYTES,
  MAX_VALIDATORS,
} from '../../../core/src/limits.js';
import { SHEET_KIND, sheetField, type SheetLeaf, wrapTreeRoot } from '../../../core/src/sheets.js';
import { foldParts, MAX_PART_BITS } from '../../../state/src/tree/parts.js';

/** Parts are so large on average, at most: who checks one holds up a running node for 10 ms. */
export const PART_BYTES = 256 * 1024;
/** The largest one that is read: leaves are not spread evenly. */
export const MAX_PART_BYTES = 64 * MAX_LEAF_BYTES;
const MAX_PARTS = 2 ** MAX_PART_BITS;
const MAX_KEY_BYTES = 1024;

const headFields = {
  /** The whole block: the next one stands on it, and peers may ask for it. */
  block: bin({ maxLength: MAX_ENCODED_BLOCK_BYTES }),
  certificate: bin({ maxLength: MAX_CERTIFICATE_BYTES }),
  receipts: bin({ maxLength: MAX_RECEIPTS_BYTES }),
  /** The validators of its height, as light clients are given them. */
  set: list(record('validator', { id: account, publicKey }), MAX_VALIDATORS),
  beaconListRoot: hash,
  parts: list(record('part', { hash, isLeaf: bool, bytes: u32 }), MAX_PARTS),
};
const treeHeadField = record('snapshot', { tag: oneOf('snapshot/1'), ...headFields });
const sheetsHeadField = record('snapshot', {
  tag: oneOf('snapshot/2'),
  ...headFields,
  sheetBytes: u64,
});
export type SnapshotHead = Omit<ValueOf<typeof treeHeadField>, 'tag'> & {
  /** Present in the layout `sheets`: the length of what follows the parts. */
  readonly sheetBytes?: bigint | undefined;
};

export const MAX_HEAD_BYTES = MAX_RECEIPTS_BYTES + 2 * MAX_ENCODED_BLOCK_BYTES;

export const encodeHead = ({ sheetBytes, ...head }: SnapshotHead): Uint8Array =>
  sheetBytes === undefined
    ? encode(treeHeadField, { ...head, tag: 'snapshot/1' })
    : encode(sheetsHeadField, { ...head, tag: 'snapshot/2', sheetBytes });

const HEAD_LIMITS = { maxBytes: MAX_HEAD_BYTES, maxItems: 8 * MAX_PARTS };

export const decodeHead = (bytes: Uint8Array): SnapshotHead | undefined =>
  tryDecode(treeHeadField, bytes, HEAD_LIMITS) ?? tryDecode(sheetsHeadField, bytes, HEAD_LIMITS);

/** The state root that the parts of a snapshot lead to. */
export function computeRoot({
  parts,
  sheetBytes,
}: Pick<SnapshotHead, 'parts' | 'sheetBytes'>): Hash {
  return sheetBytes === undefined ? foldParts(parts) : wrapTreeRoot(foldParts(parts));
}

const partField = list(
  record('leaf', {
    kind: u32,
    key: bin({ maxLength: MAX_KEY_BYTES }),
    value: bin({ maxLength: MAX_LEAF_BYTES }),
  }),
  MAX_PART_BYTES / 4,
);
export type SnapshotLeaf = ValueOf<typeof partField>[number];

export const encodePart = (leaves: readonly SnapshotLeaf[]): Uint8Array =>
  encode(partField, leaves);

export const decodePart = (bytes: Uint8Array): readonly SnapshotLeaf[] | undefined =>
  tryDecode(partField, bytes, { maxBytes: MAX_PART_BYTES, maxItems: MAX_PART_BYTES, views: true });

/** The sheets that some leaves name. */
export const findSheets = (leaves: readonly SnapshotLeaf[]): readonly SheetLeaf[] =>
  leaves
    .filter(({ kind }) => kind === SHEET_KIND)
    .map(({ value }) => decode(sheetField, value.slice(), { maxBytes: MAX_LEAF_BYTES }));

/** The order of sheets in a file. */
export const compareSerials = (a: SheetLeaf, b: SheetLeaf): number => a.serial - b.serial;
