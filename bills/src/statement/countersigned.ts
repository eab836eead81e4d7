// Verifies the neighbours' countersignatures that a statement carries (confirmation 9).
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { MAX_KNOWN_NEIGHBOURS } from '../../../core/src/countersigningLimits.js';
import { verifyStrict } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeEventProof } from '../../../core/src/eventProof.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { type BodyOf, decodeTx } from '../../../core/src/tx.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { verifyDescent } from '../../../light/src/history.js';
import type { Checked } from './check.js';
import { bytesOf } from './form.js';

/** Returns what the key has signed, or undefined if the bytes are not its countersignature. */
export function readCountersignature(
  chainId: Hash,
  { publicKey, tx: bytes }: { readonly publicKey: PublicKey; readonly tx: Uint8Array },
  verify: VerifySignature = verifyStrict,
): BodyOf<'countersign'> | undefined {
  const tx = decodeTx(chainId, bytes);
  return tx?.kind === 'countersign' && verify(publicKey, tx.signedBytes, tx.signature)
    ? tx.body
    : undefined;
}

export interface Countersigned {
  /** The header of the checkpoint. */
  readonly checkpoint: Header;
  /** In hex, each once. */
  readonly keys: readonly string[];
  /** Whether every event of the statement is in a block up to the checkpoint. */
  readonly coversAll: boolean;
}

/** Returns undefined if the statement carries none. Throws BAD_PROOF. */
export function verifyCountersigned({
  statement,
  header,
}: Pick<Checked, 'statement' | 'header'>): Countersigned | undefined {
  const { countersigned: given, marks } = statement.proof;
  if (given === undefined) return undefined;
  const field = 'proof.countersigned';
  const refuse = (why: string): never => {
    throw new ProtocolError('BAD_PROOF', `${field}: ${why}`, { field });
  };
  const proof = {
    header: bytesOf(given.header, field),
    path: given.path.map((hex) => bytesOf<Hash>(hex, field)),
  };
  const checkpoint = decodeHeader(proof.header) ?? refuse('expected a block header');
  const id = { height: checkpoint.height, hash: headerHash(proof.header) };
  if (verifyDescent(id, header, proof) !== 'continued')
    refuse("the checkpoint is not in the statement's history");
  if (given.signatures.length > MAX_KNOWN_NEIGHBOURS) refuse('too many signatures');
  const keys = given.signatures.map((one) => {
    const publicKey = bytesOf<PublicKey>(one.publicKey, field);
    const body = readCountersignature(header.chainId, { publicKey, tx: bytesOf(one.tx, field) });
    return body && equalBytes(body.hash, id.hash)
      ? toHex(publicKey)
      : refuse('a signature is not of this checkpoint');
  });
  const heights = marks.map(({ lines }) => {
    const event = decodeEventProof(bytesOf(lines.at(-1) ?? '', field));
    return (event && decodeHeader(event.header)?.height) ?? header.height;
  });
  return {
    checkpoint,
    keys: [...new Set(keys)],
    coversAll: heights.every((one) => one <= id.height),
  };
}
