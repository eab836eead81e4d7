// `busbar/proofs`: whether to believe what a node says, for programs outside this repository. It
// asks nobody and reads no clock. (light-clients 2 to 4)
import { FAR_FUTURE, NEVER } from '../../../light/src/follow.js';
import { fromHex } from '../../../core/src/bytes.js';
import { tryDecode } from '../../../core/src/codec/codec.js';
import { verifyStrict } from '../../../core/src/ed25519.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { accountIdOf, parseAccount, type PublicKey } from '../../../core/src/ids.js';
import { sortById } from '../../../core/src/validators.js';
import { checkCertificate, decodeCertificate, PRECOMMIT } from '../../../core/src/vote.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { BALANCES } from '../../../state/src/tables/accounts.js';
import { readGenesisContent } from './genesisFile.js';
import {
  type Bytes,
  follow,
  type PlainHop,
  trustedGenesis,
  verifyTreeProof,
} from './plainInput.js';

export { conflictOf } from '../../../light/src/believe.js';
export { findConflict, isStale } from '../../../light/src/follow.js';
export { type ChainEvent, decodeEvent } from './decodeEvent.js';
export {
  believeHeader,
  prove,
  trustedCheckpoint,
  trustedFrom,
  verifyEventProof,
} from './plainInput.js';
export { type Bytes, follow, trustedGenesis, verifyTreeProof };

/** It serves as the genesis of `trustedGenesis`, and as the options of the other functions. */
export interface ParsedGenesis {
  readonly chainId: Uint8Array;
  /** Chain ms. */
  readonly time: bigint;
  readonly validators: readonly Uint8Array[];
  readonly trustingPeriodMs: bigint;
  readonly priceDecimals: number;
}

/** `content` is that of a genesis file, from which it computes the chain id. Throws GENESIS. */
export function parseGenesis(content: string | Uint8Array): ParsedGenesis {
  const { chainId, time, validators, consensus, priceDecimals } = readGenesisContent(content);
  return {
    chainId,
    time,
    validators: validators.map(({ publicKey }) => publicKey),
    trustingPeriodMs: BigInt(consensus.trustingPeriodMs),
    priceDecimals,
  };
}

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

/**
 * The balance of an account (bb1...), or undefined where not everything holds. Once the validators
 * have changed, it needs the `hops` of `light_path` from the genesis to the proof's height.
 */
export function provenBalance(
  trust: Trust,
  account: string,
  proof: AccountProof,
  hops?: readonly PlainHop[],
): ProvenBalance | undefined {
  const header = hops === undefined ? signedHeader(trust, proof) : followHops(trust, hops);
  if (header === undefined) return undefined;
  const value = bytesOf(proof.balance.value);
  const key = parseAccount(account);
  const claim = { root: header.stateRoot, kind: BALANCES_KIND, key, value };
  if (!verifyTreeProof(claim, bytesOf(proof.balance.proof))) return undefined;
  const balance = tryDecode(BALANCES.value, value, { maxBytes: MAX_BALANCE_BYTES });
  return balance && { height: header.height, time: header.time, ...balance };
}

/** `provenBalance` reads no clock, so it cannot apply a trusting period. */
function followHops({ chainId, validators }: Trust, hops: readonly PlainHop[]): Header | undefined {
  const genesis = trustedGenesis({ chainId, validators, time: 0n });
  const way = follow(genesis, hops, FAR_FUTURE, { chainId, trustingPeriodMs: NEVER });
  return way.code === 'ok' ? way.believed.at(-1)?.header : undefined;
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
