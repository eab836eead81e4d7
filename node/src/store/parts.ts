// What the store keeps of a block, and what a bundle of the archive gives back in either format.
import { decodeBlock } from '../../../core/src/block.js';
import { txIdOf } from '../../../core/src/tx.js';
import { headerBytesIn } from '../../../rpc/src/methods/read.js';
import { ProtocolError } from '../../../core/src/errors.js';

/** Blocks of older rules have an index record for each transaction and each running total. */
export const FIRST_COMPACT_VERSION = 6;

/** All that is stored under a height. */
export interface BlockParts {
  readonly block: Uint8Array | undefined;
  /** Of a pruned block, in its place. */
  readonly header: Uint8Array | undefined;
  readonly certificate: Uint8Array;
  readonly committeeCertificate: Uint8Array | undefined;
  /** undefined after their retention period. */
  readonly receipts: Uint8Array | undefined;
}

export const PART_NAMES = [
  'block',
  'header',
  'certificate',
  'committeeCertificate',
  'receipts',
] as const;

export interface Bundle {
  readonly length: number;
  /** Whether more than headers and certificates is unpacked. */
  readonly isLarge: boolean;
  txIds(place: number): readonly Uint8Array[];
  /** A copy, so that it does not hold the bundle in memory. The header is there for every block. */
  part(place: number, name: keyof BlockParts): Uint8Array | undefined;
  /** The next small piece of unpacking; undefined once reading the part is work on one block. */
  findStep(name: keyof BlockParts, place: number): (() => void) | undefined;
}

export const headerOf = (block: Uint8Array | undefined): Uint8Array | undefined =>
  block && headerBytesIn(block);

export function listTxIds(block: Uint8Array | undefined): readonly Uint8Array[] {
  const decoded = block && decodeBlock(block);
  return decoded?.txs.map((tx) => txIdOf(decoded.head.chainId, tx)) ?? [];
}

const PARTS = {
  block: 'the block',
  header: 'its header',
  certificate: 'its certificate',
  receipts: 'its receipts',
} as const;
export type NamedPart = keyof typeof PARTS;

export const missingPart = (name: NamedPart, height: bigint): ProtocolError =>
  new ProtocolError('STORE_DAMAGED', `block ${height}: ${PARTS[name]} is missing`, {
    height: String(height),
  });
