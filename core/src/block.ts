// A block on the wire and on disk: header, the parent's commit certificate, the boundary
// transactions that are due, then the ordinary ones. Receipts stand beside it.
import { equalBytes } from './bytes.js';
import { bin, encode, list, record, str, tryDecode, type ValueOf } from './codec/codec.js';
import { encodeLong } from './codec/write.js';
import { hash } from './fields.js';
import { type Hash, sha256 } from './hash.js';
import { decodeHeader, type Header, headerHash } from './header.js';
import {
  MAX_CERTIFICATE_BYTES,
  MAX_ENCODED_BLOCK_BYTES,
  MAX_HEADER_BYTES,
  MAX_LINE_BYTES,
  MAX_RECEIPT_LINES,
  MAX_SYSTEM_TXS_PER_BLOCK,
  MAX_TX_BYTES,
  MAX_TXS_PER_BLOCK,
} from './limits.js';
import { listRoot } from './merkle.js';
import { systemTxField } from './systemTx.js';
import { extendRecord } from './codec/extend.js';

export const blockField = record('block', {
  header: bin({ maxLength: MAX_HEADER_BYTES }),
  /** Commit certificate of the parent; no bytes in block 1. */
  parentCertificate: bin({ maxLength: MAX_CERTIFICATE_BYTES }),
  systemTxs: list(bin({ maxLength: 256 }), MAX_SYSTEM_TXS_PER_BLOCK),
  txs: list(bin({ maxLength: MAX_TX_BYTES }), MAX_TXS_PER_BLOCK),
});
export type BlockBody = ValueOf<typeof blockField>;

export interface Block extends BlockBody {
  readonly hash: Hash;
  readonly head: Header;
  readonly bytes: Uint8Array;
}

function createBlock(body: BlockBody, head: Header, bytes: Uint8Array): Block {
  const { header, parentCertificate, systemTxs, txs } = body;
  return { header, parentCertificate, systemTxs, txs, head, hash: headerHash(header), bytes };
}

export function encodeBlock(body: BlockBody, head: Header): Block {
  return createBlock(body, head, encode(blockField, body));
}

/** The block, or undefined where its bytes or its header are not canonical. */
export function decodeBlock(bytes: Uint8Array): Block | undefined {
  const maxBytes = MAX_ENCODED_BLOCK_BYTES;
  const body = tryDecode(blockField, bytes, { maxBytes, views: true });
  if (body === undefined) return undefined;
  const head = decodeHeader(body.header);
  return head && createBlock(body, head, bytes);
}

/** A validator needs the root when a block arrives, and again when it has executed the block. */
const txRoots = new WeakMap<object, Hash>();

/** txRoot: system transactions first, then the ordinary ones. */
export function txRootOf(body: Pick<BlockBody, 'systemTxs' | 'txs'>): Hash {
  const root = txRoots.get(body) ?? listRoot([...body.systemTxs, ...body.txs]);
  txRoots.set(body, root);
  return root;
}

/** commitHash: SHA-256 of the certificate bytes that the body carries. */
export const commitHashOf = (parentCertificate: Uint8Array): Hash => sha256(parentCertificate);

const isStep = (bytes: Uint8Array | undefined): boolean =>
  bytes !== undefined && tryDecode(systemTxField, bytes, { maxBytes: MAX_TX_BYTES }) !== undefined;

/**
 * Whether the body is the one that the header names. The block's hash covers only the header, and
 * `txRoot` does not say where the steps end.
 */
export const fitsHeader = (block: Block): boolean =>
  (block.systemTxs.length === 0 || isStep(block.systemTxs.at(-1))) &&
  !isStep(block.txs[0]) &&
  equalBytes(txRootOf(block), block.head.txRoot) &&
  equalBytes(commitHashOf(block.parentCertificate), block.head.commitHash);

const lines = list(bin({ maxLength: MAX_LINE_BYTES }), MAX_RECEIPT_LINES);

const RECEIPT_FIELDS = { id: hash, code: str(32), lines };

/**
 * Stored form of a receipt: its leaf is made of it (light-clients 4.2). From rules version 8, the
 * first receipt of a block has the secret of all its salts, which no RPC method may return.
 */
const receiptField = extendRecord(
  record('receipt', RECEIPT_FIELDS),
  record('receipt', { ...RECEIPT_FIELDS, secret: hash }),
  'secret',
);
export type Receipt = ValueOf<typeof receiptField>;

export const receiptsField = list(receiptField, MAX_TXS_PER_BLOCK + MAX_SYSTEM_TXS_PER_BLOCK);

/** The bytes of `receiptsField`, for receipts whose limits execution has checked. */
export function encodeReceipts(receipts: readonly Receipt[]): Uint8Array {
  // No value has a head of more than five bytes.
  let maxBytes = 5;
  const wire = receipts.map(({ id, code, lines, secret }) => {
    maxBytes += 5 * (5 + lines.length) + id.length + code.length + (secret?.length ?? 0);
    for (const line of lines) maxBytes += line.length;
    return secret === undefined ? [id, code, lines] : [id, code, lines, secret];
  });
  return encodeLong(wire, maxBytes);
}

/** Receipts of the largest block: bounded by its work. */
export const MAX_RECEIPTS_BYTES = 256 * 1024 * 1024;
/** With `views` the lines are parts of the bytes, not copies. */
export function decodeReceipts(bytes: Uint8Array, views = false): readonly Receipt[] | undefined {
  const limits = { maxBytes: MAX_RECEIPTS_BYTES, maxItems: 10_000_000, views };
  const receipts = tryDecode(receiptsField, bytes, limits);
  // No root would bind a second secret.
  return receipts?.some(({ secret }, index) => secret && index > 0) ? undefined : receipts;
}
