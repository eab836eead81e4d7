// The form of event proofs (light-clients 4.2), and how a node makes one. Who believes them:
// light/src/event.ts. What a line says: receipt.ts.
import {
  bin,
  encode,
  list,
  record,
  str,
  tryDecode,
  u32,
  u64,
  type ValueOf,
} from './codec/codec.js';
import { hash } from './fields.js';
import type { Receipt } from './block.js';
import type { Hash } from './hash.js';
import {
  MAX_EVENT_PROOF_BYTES,
  MAX_HEADER_BYTES,
  MAX_LINE_BYTES,
  MAX_PATH_HASHES,
} from './limits.js';
import { inclusionPath } from './merkle.js';
import { listReceiptItems, listReceiptLeaves } from './receipt.js';
import { extendRecord } from './codec/extend.js';
import { EVENT_SALT_BYTES } from './eventSalts.js';

const path = list(hash, MAX_PATH_HASHES);

const PROOF_FIELDS = {
  line: bin({ maxLength: MAX_LINE_BYTES }),
  lineIndex: u32,
  lineCount: u32,
  linePath: path,
  txId: hash,
  code: str(32),
  receiptIndex: u32,
  receiptCount: u32,
  receiptPath: path,
  header: bin({ maxLength: MAX_HEADER_BYTES }),
  /** Headers under the trusted historyRoot: trusted height - 1. */
  historyCount: u64,
  historyPath: path,
};

/** The proof of a salted event ends with its salt (light-clients 4.2a). */
export const eventProofField = extendRecord(
  record('event proof', PROOF_FIELDS),
  record('event proof', { ...PROOF_FIELDS, salt: bin({ length: EVENT_SALT_BYTES }) }),
  'salt',
);

export const decodeEventProof = (bytes: Uint8Array): ValueOf<typeof eventProofField> | undefined =>
  tryDecode(eventProofField, bytes, { maxBytes: MAX_EVENT_PROOF_BYTES });

export interface EventParts {
  /** Receipts of the block, in order. */
  readonly receipts: readonly Receipt[];
  readonly receiptIndex: number;
  readonly lineIndex: number;
  /** Header of the block. */
  readonly header: Uint8Array;
  /** Trusted height - 1, and the way from the header to the root of that many (merkle.ts). */
  readonly historyCount: bigint;
  readonly historyPath: readonly Hash[];
}

/** The part of a proof that leads from a line to the header of its own block. */
export type BlockEventProof = Omit<ValueOf<typeof eventProofField>, 'historyCount' | 'historyPath'>;

/** Undefined where there is no such line. */
export function proveInBlock(
  parts: Omit<EventParts, 'historyCount' | 'historyPath'>,
): BlockEventProof | undefined {
  const { receipts, receiptIndex, lineIndex, header } = parts;
  const receipt = receipts[receiptIndex];
  const line = receipt?.lines[lineIndex];
  if (receipt === undefined || line === undefined) return undefined;
  const own = listReceiptItems(receipts, receiptIndex);
  return {
    line,
    lineIndex,
    lineCount: receipt.lines.length,
    linePath: inclusionPath(own, lineIndex),
    txId: receipt.id,
    code: receipt.code,
    receiptIndex,
    receiptCount: receipts.length,
    receiptPath: inclusionPath(listReceiptLeaves(receipts), receiptIndex),
    header,
    ...(receipts[0]?.secret && { salt: own[lineIndex]?.slice(0, EVENT_SALT_BYTES) }),
  };
}

export const encodeEventProof = (
  inBlock: BlockEventProof,
  { historyCount, historyPath }: Pick<EventParts, 'historyCount' | 'historyPath'>,
): Uint8Array => encode(eventProofField, { historyCount, historyPath, ...inBlock });

/** The canonical proof, or undefined where there is no such line. */
export function buildEventProof(parts: EventParts): Uint8Array | undefined {
  const inBlock = proveInBlock(parts);
  return inBlock && encodeEventProof(inBlock, parts);
}
