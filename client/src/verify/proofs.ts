// `busbar/proofs`: whether to believe what a node says, for programs outside this repository. It
// asks nobody and reads no clock. (light-clients 2 to 4)
import { fromHex } from '../../../core/src/bytes.js';
import { tryDecode } from '../../../core/src/codec/codec.js';
import { verifyStrict } from '../../../core/src/ed25519.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { accountIdOf, parseAccount, type PublicKey } from '../../../core/src/ids.js';
import { sortById } from '../../../core/src/validators.js';
import { checkCertificate, decodeCertificate, PRECOMMIT } from '../../../core/src/vote.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import { BALANCES } from '../../../state/src/tables/accounts.js';

export { believeHeader, conflictOf, trustedFrom } from '../../../light/src/believe.js';
export { verifyEventProof } from '../../../light/src/event.js';
export { findConflict, follow, isStale } from '../../../light/src/follow.js';
export { prove } from '../../../light/src/prove.js';
export { trustedCheckpoint, trustedGenesis } from '../../../light/src/start.js';
export { verifyTreeProof };

/** What has to be known without any node: both are in the genesis file. */
export interface Trust {
  /** `busbar genesis hash FILE` */
  readonly chainId: Uint8Array;
  /** Public keys of the validators. */
  readonly validators: readonly Uint8Array[];
}

/** `proof` of `account_get`. */
export type AccountProof = NonNullable<ResultOf<'account_get'>['proof']>;

export interface ProvenBalance {
  /** Where it stood so; whoever shows an old proof shows an old balance. */
  readonly height: bigint;
  /** Chain ms. */
  readonly time: bigint;
  readonly available: bigint;
  readonly locked: bigint;
  readonly arrears: bigint;
}

/** Number of the table of balances (docs/reference/state.md). */
const BALANCES_KIND = 2;
const MAX_BALANCE_BYTES = 100;

/** A missing text is no proof of anything. */
const bytesOf = (hex: string | null): Uint8Array => fromHex(hex ?? '') ?? new Uint8Array(0);

/** The balance of an account (bb1...), or undefined where not everything holds. */
export function provenBalance(
  trust: Trust,
  account: string,
  proof: AccountProof,
): ProvenBalance | undefined {
  const header = signedHeader(trust, proof);
  if (header === undefined) return undefined;
  const value = bytesOf(proof.balance.value);
  const key = parseAccount(account);
  const claim = { root: header.stateRoot, kind: BALANCES_KIND, key, value };
  if (!verifyTreeProof(claim, bytesOf(proof.balance.proof))) return undefined;
  const balance = tryDecode(BALANCES.value, value, { maxBytes: MAX_BALANCE_BYTES });
  return balance && { height: header.height, time: header.time, ...balance };
}

/** The header, where more than two thirds of the validators have signed it. */
function signedHeader(
  { chainId, validators }: Trust,
  proof: Pick<AccountProof, 'headerBytes' | 'certificateBytes'>,
): Header | undefined {
  const bytes = bytesOf(proof.headerBytes);
  const header = decodeHeader(bytes);
  const certificate = decodeCertificate(bytesOf(proof.certificateBytes));
  if (header === undefined || certificate === undefined) return undefined;
  const chain = chainId as Hash;
  const set = sortById(
    (validators as readonly PublicKey[]).map((publicKey) => ({
      id: accountIdOf(chain, publicKey),
      publicKey,
    })),
  );
  const place = { height: header.height, round: certificate.round };
  const subject = { step: PRECOMMIT, ...place, blockHash: headerHash(bytes) } as const;
  const fault = checkCertificate(certificate, {
    chainId: chain,
    set,
    subject,
    verify: verifyStrict,
  });
  return fault === undefined ? header : undefined;
}
