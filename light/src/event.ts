// Event proofs (light-clients 4.2): a line of a receipt under a trusted header, however long ago.
// Line -> lines of the receipt -> receipts of its block -> header of its block -> history of the
// trusted header.
import { equalBytes, concatBytes } from '../../core/src/bytes.js';
import { decodeEventProof } from '../../core/src/eventProof.js';
import type { Hash } from '../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../core/src/header.js';
import { foldInclusion, leafHash, verifyInclusion } from '../../core/src/merkle.js';
import { receiptLeafOf } from '../../core/src/receipt.js';

/** What a proof shows: this line stood in the receipt of this transaction in that block. */
export interface ProvenEvent {
  readonly code: 'ok';
  readonly line: Uint8Array;
  readonly lineIndex: number;
  readonly lineCount: number;
  readonly txId: Hash;
  /** Code of the receipt: "ok", or why the transaction was refused. */
  readonly txCode: string;
  readonly receiptIndex: number;
  readonly header: Header;
  readonly headerHash: Hash;
}

const REFUSED = { code: 'BAD_PROOF' } as const;

/** The event, or BAD_PROOF where the proof does not fold to the trusted header. */
export function verifyEventProof(trusted: Header, bytes: Uint8Array): ProvenEvent | typeof REFUSED {
  const proof = decodeEventProof(bytes);
  const header = proof && decodeHeader(proof.header);
  if (proof === undefined || header === undefined) return REFUSED;
  if (!equalBytes(header.chainId, trusted.chainId)) return REFUSED;
  const { salt } = proof;
  const isSalted = salt !== undefined;
  const linesRoot = foldInclusion(
    leafHash(isSalted ? concatBytes(salt, proof.line) : proof.line),
    { index: proof.lineIndex, count: proof.lineCount },
    proof.linePath,
  );
  if (linesRoot === undefined) return REFUSED;
  const leaf = receiptLeafOf({ ...proof, id: proof.txId, linesRoot, isSalted });
  const receiptPlace = { index: proof.receiptIndex, count: proof.receiptCount };
  if (!verifyInclusion(header.receiptRoot, leaf, receiptPlace, proof.receiptPath)) return REFUSED;
  const hash = headerHash(proof.header);
  if (!isInHistory({ trusted, header, hash }, proof)) return REFUSED;
  const { line, lineIndex, lineCount, txId, receiptIndex } = proof;
  const where = { line, lineIndex, lineCount, txId, txCode: proof.code, receiptIndex };
  return { code: 'ok', ...where, header, headerHash: hash };
}

/** Places in a list are counted in numbers. */
const MAX_EXACT = BigInt(Number.MAX_SAFE_INTEGER);

interface HistoryPath {
  readonly historyCount: bigint;
  readonly historyPath: readonly Hash[];
}

function isInHistory(
  { trusted, header, hash: item }: { trusted: Header; header: Header; hash: Hash },
  { historyCount, historyPath }: HistoryPath,
): boolean {
  if (historyCount !== trusted.height - 1n || historyCount > MAX_EXACT) return false;
  const place = { index: Number(header.height - 1n), count: Number(historyCount) };
  return verifyInclusion(trusted.historyRoot, item, place, historyPath);
}
