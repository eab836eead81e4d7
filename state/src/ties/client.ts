// The light client that a chain runs for the other end of a tie (ties 3). Block time is its clock.
import type { ChainMs } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { MAX_TIE_HEADERS } from '../../../core/src/limits.js';
import { verifyInclusion } from '../../../core/src/merkle.js';
import {
  computeTieAccount,
  contractField,
  type HeaderUpdate,
  type PeerProof,
  type TieContract,
} from '../../../core/src/ties.js';
import type { BodyOf, Tx } from '../../../core/src/tx.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { believeHeader, trustedFrom } from '../../../light/src/believe.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import type { CheckContext, TxRule } from '../tx/context.js';
import { type End, findEnd, isLocal, listKnownVersions } from './ends.js';
import { type PeerHeader, TIE_CLIENTS, type TIE_LOCKS, type TieClient } from './tables.js';

/** Positions in the header history are numbers, which are exact below this height. */
const MAX_PEER_HEIGHT = 1n << 48n;

/** Verifies signatures that a transaction carries with the node's own verifier. */
export const createVerifier =
  ({ verify }: CheckContext, tx: Tx): VerifySignature =>
  (key, message, signature) =>
    verify(key, { ...tx, bytes: message, signedBytes: message, signature });

const summarise = ({ height, time, stateRoot, historyRoot }: Header, hash: Hash): PeerHeader => ({
  height,
  hash,
  time,
  stateRoot,
  historyRoot,
});

/** The client that trusts a checkpoint on which the validators vote. */
export function startClient(
  { chain }: CheckContext,
  peerChain: Hash,
  checkpoint: NonNullable<BodyOf<'tie'>['checkpoint']>,
): TieClient | ErrorCode {
  const header = decodeHeader(checkpoint.header);
  if (header === undefined || header.height < 1n || header.height > MAX_PEER_HEIGHT)
    return 'BAD_HEADER';
  if (!equalBytes(header.chainId, peerChain)) return 'WRONG_CHAIN';
  if (!listKnownVersions(chain).includes(header.version)) return 'UNKNOWN_VERSION';
  const hash = headerHash(checkpoint.header);
  const { nextSet, nextBeaconListRoot: beaconListRoot } = checkpoint;
  const trusted = trustedFrom({ header, hash }, { set: nextSet, beaconListRoot });
  if ('code' in trusted) return trusted.code;
  const headers = [summarise(header, hash)];
  return {
    headers,
    nextSet,
    peerVersion: header.version,
    frozenAt: undefined,
    thawedMs: 0n as ChainMs,
  };
}

/** Whether two final headers are of one history; undefined where the path shows neither. */
function isOneHistory(a: PeerHeader, b: PeerHeader, update: HeaderUpdate): boolean | undefined {
  if (a.height === b.height) return equalBytes(a.hash, b.hash);
  const [low, high] = a.height < b.height ? [a, b] : [b, a];
  const place = { index: Number(low.height - 1n), count: Number(high.height - 1n) };
  const isProved = verifyInclusion(high.historyRoot, update.ancestor, place, update.path);
  return isProved ? equalBytes(update.ancestor, low.hash) : undefined;
}

interface Updating {
  readonly end: End;
  readonly client: TieClient;
  readonly update: HeaderUpdate;
}

/** The client after a header: advanced, paused or frozen. */
function updateClient(context: CheckContext, tx: Tx, of: Updating): TieClient | ErrorCode {
  const { chain, timeMs } = context;
  const { end, client, update } = of;
  const header = decodeHeader(update.header);
  if (header === undefined || header.height > MAX_PEER_HEIGHT) return 'BAD_HEADER';
  const newest = present(client.headers.at(-1), 'a client has its checkpoint');
  const isNewer = header.height > newest.height;
  // An older header can only be evidence of a fork, and the trusted validators must have signed it.
  const from = isNewer ? newest : { ...newest, height: 0n, time: header.time - 1n };
  const { set = client.nextSet, nextSet = set } = update;
  const believed = believeHeader({ ...update, set }, { ...from, nextSet: client.nextSet }, timeMs, {
    chainId: end.peer.chainId,
    trustingPeriodMs: BigInt(chain.consensus.trustingPeriodMs),
    knownVersions: [header.version],
    verify: createVerifier(context, tx),
  });
  if (believed.code !== 'ok') return believed.code;
  const given = summarise(header, believed.hash);
  // Nothing but the version is read from a header of unknown rules.
  if (!listKnownVersions(chain).includes(header.version))
    return isNewer && header.version > client.peerVersion
      ? { ...client, peerVersion: header.version }
      : 'UNKNOWN_VERSION';
  const known = client.headers.find(({ height }) => height === header.height) ?? newest;
  const isConsistent = isOneHistory(given, known, update);
  if (isConsistent === undefined) return 'BAD_PROOF';
  // Otherwise anybody could undo the validators' vote with the evidence that they have judged.
  if (!isConsistent && header.time <= client.thawedMs) return 'CONFLICT';
  if (!isConsistent) return { ...client, frozenAt: isNewer ? newest.height : header.height };
  if (!isNewer) return 'NOT_NEWER';
  const next = trustedFrom(believed, { set: nextSet, beaconListRoot: update.nextBeaconListRoot });
  if ('code' in next) return next.code;
  const headers = [...client.headers, given].slice(-MAX_TIE_HEADERS);
  const peerVersion = Math.max(client.peerVersion, header.version);
  return { ...client, headers, nextSet, peerVersion };
}

export const tieHeader: TxRule<'tieHeader'> = (context, tx) => {
  const { world } = context;
  const end = findEnd(context, tx.body);
  if (end === undefined) return 'UNKNOWN_TIE';
  const client = world.get(TIE_CLIENTS, end.id);
  if (client === undefined) return 'NOT_SUPPORTED';
  if (client.frozenAt !== undefined) return 'TIE_FROZEN';
  const next = updateClient(context, tx, { end, client, update: tx.body.update });
  return typeof next === 'string' ? next : () => world.set(TIE_CLIENTS, end.id, next);
};

/** What a transaction says of a contract at the other end. */
export interface PeerClaim {
  readonly end: End;
  readonly table: typeof TIE_LOCKS;
  readonly id: Hash;
  /** undefined: the table does not have the contract. */
  readonly contract: TieContract | undefined;
  /** The claim counts only under a header from this time on. */
  readonly fromMs: bigint;
  readonly proof: PeerProof | undefined;
}

/** Verifies a claim; returns what stores the header that came with it. */
export function verifyClaim(
  context: CheckContext,
  tx: Tx,
  claim: PeerClaim,
): ErrorCode | (() => void) {
  const { world, timeMs } = context;
  const { end, table, contract, fromMs, proof } = claim;
  const key = { tie: computeTieAccount(end.peer, end.tie.tie), contract: claim.id };
  if (isLocal(end)) {
    if (timeMs < fromMs) return 'TIE_UNDECIDED';
    const isTrue = (world.get(table, key) === undefined) === (contract === undefined);
    return isTrue && proof === undefined ? () => undefined : 'BAD_PROOF';
  }
  const old = present(world.get(TIE_CLIENTS, end.id), 'a tie between chains has its client');
  if (old.frozenAt !== undefined) return 'TIE_FROZEN';
  if (proof === undefined) return 'BAD_PROOF';
  const isProofHeight = ({ height }: PeerHeader): boolean => height === proof.height;
  const client =
    proof.update === undefined || old.headers.some(isProofHeight)
      ? old
      : updateClient(context, tx, { end, client: old, update: proof.update });
  if (typeof client === 'string') return client;
  // Only `tieHeader` freezes or pauses a tie.
  if (client.frozenAt !== undefined) return 'CONFLICT';
  const header = client.headers.find(isProofHeight);
  if (header === undefined) return 'TIE_HEADER_MISSING';
  if (header.time < fromMs) return 'TIE_UNDECIDED';
  const value = contract && encode(contractField, contract);
  const leaf = { root: header.stateRoot, kind: table.kind, key: table.keyBytes(key), value };
  if (!verifyTreeProof(leaf, proof.proof)) return 'BAD_PROOF';
  return () => {
    if (client !== old) world.set(TIE_CLIENTS, end.id, client);
  };
}
