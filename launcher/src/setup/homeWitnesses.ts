// What homes have told a restored node about blocks that it lacks.
import { equalBytes, fromHex } from '../../../core/src/bytes.js';
import { verifyStrict } from '../../../core/src/ed25519.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { decodeCertificate, PRECOMMIT, voteBytes } from '../../../core/src/vote.js';
import { readSeenHeights, type SeenHeight } from '../../../node/src/backup/seenHeights.js';

export interface RestoredChain {
  readonly chainId: Hash;
  /** The restored node's key. */
  readonly publicKey: PublicKey;
  readonly height: bigint;
  /** The accounts that may run a home program. */
  readonly homes: readonly string[];
}

export interface Testimony {
  readonly silentHomes: number;
  /** Absent unless a home has seen a block above the restored ones. */
  readonly lost?: {
    readonly height: bigint;
    readonly homes: number;
    /** Chain time of that block, if a home has proved it by the restored key's signature. */
    readonly provedMs: bigint | undefined;
  };
}

function verifyHeader({ signed }: SeenHeight, chain: RestoredChain): Header | undefined {
  const [bytes, certificateBytes] = [signed?.header, signed?.certificate].map((text) =>
    text === undefined ? undefined : fromHex(text),
  );
  const header = bytes && decodeHeader(bytes);
  const certificate = certificateBytes && decodeCertificate(certificateBytes);
  if (!bytes || !header || !certificate) return undefined;
  const vote = voteBytes(chain.chainId, { ...certificate, step: PRECOMMIT });
  const isSigned =
    equalBytes(certificate.blockHash, headerHash(bytes)) &&
    certificate.signatures.some((signature) => verifyStrict(chain.publicKey, vote, signature));
  return isSigned && header.height > chain.height ? header : undefined;
}

/** A proved height counts before a higher one that a home only claims. */
export function readTestimony(dataDir: string, chain: RestoredChain): Testimony {
  const seen = readSeenHeights(dataDir);
  const silentHomes = chain.homes.filter((account) => !seen.has(account)).length;
  const ahead = [...seen.values()].filter(({ height }) => BigInt(height) > chain.height);
  const proved = ahead.flatMap((one) => verifyHeader(one, chain) ?? []);
  const claimed = ahead.map(({ height }) => ({ height: BigInt(height), time: undefined }));
  const [top] = [...(proved.length > 0 ? proved : claimed)].sort((a, b) =>
    Number(b.height - a.height),
  );
  if (top === undefined) return { silentHomes };
  return { silentHomes, lost: { height: top.height, homes: ahead.length, provedMs: top.time } };
}
