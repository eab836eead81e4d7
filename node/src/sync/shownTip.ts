// Whether a peer can show the block of the height that it tells of. A height is believed of one
// peer only with signatures of more validators than may lie (consensus 8.4).
import { decodeBlock } from '../../../core/src/block.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { faultyOf, type Validator } from '../../../core/src/validators.js';
import {
  checkCertificate,
  decodeCertificate,
  PRECOMMIT,
  type VerifySignature,
} from '../../../core/src/vote.js';
import type { Links } from '../ports.js';
import { readMessage, syncAnswer, syncRequest } from '../net/wire.js';

export interface ShownTipNeeds {
  readonly links: Pick<Links, 'request'>;
  readonly signatures: { readonly verify: VerifySignature };
  readonly chainId: Hash;
  /** Who votes at a height near the one under way. */
  readonly set: (height: bigint) => readonly Validator[];
}

export async function showsTip(
  { links, signatures, chainId, set }: ShownTipNeeds,
  peer: PublicKey,
  height: bigint,
): Promise<boolean> {
  const question = encode(syncRequest, { from: height, count: 1 });
  const answer = await links.request(peer, question).catch(() => undefined);
  const [shown] = (answer && readMessage(syncAnswer, answer))?.blocks ?? [];
  const block = shown && decodeBlock(shown.block);
  const certificate = shown && decodeCertificate(shown.certificate);
  if (block?.head.height !== height || certificate === undefined) return false;
  const validators = set(height);
  const refusal = checkCertificate(certificate, {
    ...{ chainId, set: validators, verify: signatures.verify },
    subject: { step: PRECOMMIT, height, round: certificate.round, blockHash: block.hash },
    threshold: faultyOf(validators.length) + 1,
  });
  return refusal === undefined;
}
