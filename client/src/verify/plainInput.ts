// The light client's functions as `busbar/proofs` exports them. Programs cannot make the branded
// types of `light`, so these take bytes as a Uint8Array or as the hex of JSON-RPC.
import * as believe from '../../../light/src/believe.js';
import * as event from '../../../light/src/event.js';
import * as following from '../../../light/src/follow.js';
import * as leaf from '../../../light/src/leaf.js';
import * as proving from '../../../light/src/prove.js';
import * as start from '../../../light/src/start.js';
import type { Header } from '../../../core/src/header.js';
import type { Validator } from '../../../core/src/validators.js';
import { bytesOf } from '../sending/transactions.js';

/** A string is lower-case hex; any other string throws FILE_FORMAT. */
export type Bytes = Uint8Array | string;

interface PlainValidator {
  readonly id: Bytes;
  readonly publicKey: Bytes;
}

interface PlainSet {
  readonly set: readonly PlainValidator[];
  readonly beaconListRoot: Bytes;
}

/** An element of the `hops` of `light_path`. */
export interface PlainHop extends PlainSet {
  readonly header: Bytes;
  readonly certificate: Bytes;
  readonly next?: PlainSet | undefined;
}

interface PlainTrusted extends Pick<believe.TrustedHeader, 'height' | 'time'> {
  readonly hash: Bytes;
  readonly nextSet: readonly PlainValidator[];
}

interface PlainOptions extends Omit<believe.BelieveOptions, 'chainId'> {
  readonly chainId: Bytes;
}

const parseBytes = <T extends Uint8Array>(given: Bytes): T =>
  (typeof given === 'string' ? bytesOf(given) : given) as T;

const parseValidator = ({ id, publicKey }: PlainValidator): Validator => ({
  id: parseBytes(id),
  publicKey: parseBytes(publicKey),
});

const parseSet = ({ set, beaconListRoot }: PlainSet): believe.GivenSet => ({
  set: set.map(parseValidator),
  beaconListRoot: parseBytes(beaconListRoot),
});

const parseHop = (hop: PlainHop): following.Hop => ({
  header: parseBytes(hop.header),
  certificate: parseBytes(hop.certificate),
  next: hop.next && parseSet(hop.next),
  ...parseSet(hop),
});

const parseTrusted = ({ height, time, hash, nextSet }: PlainTrusted): believe.TrustedHeader => ({
  height,
  time,
  hash: parseBytes(hash),
  nextSet: nextSet.map(parseValidator),
});

/** A genesis file from `busbar setup` has the time 0, which says nothing about its age. */
function parseOptions(from: PlainTrusted, options: PlainOptions): believe.BelieveOptions {
  const parsed: believe.BelieveOptions = { ...options, chainId: parseBytes(options.chainId) };
  return following.isOfUnknownAge(from) ? following.withoutExpiry(parsed) : parsed;
}

export const trustedGenesis = (genesis: {
  readonly chainId: Bytes;
  readonly time: bigint;
  readonly validators: readonly Bytes[];
}): believe.TrustedHeader =>
  start.trustedGenesis({
    chainId: parseBytes(genesis.chainId),
    time: genesis.time,
    validators: genesis.validators.map(parseBytes<Validator['publicKey']>),
  });

/** The header of a checkpoint, with the set after it, from any source. */
export const trustedCheckpoint = (
  { chainId, height, hash }: Readonly<{ chainId: Bytes; height: bigint; hash: Bytes }>,
  header: Bytes,
  next: PlainSet,
): ReturnType<typeof start.trustedCheckpoint> =>
  start.trustedCheckpoint(
    { chainId: parseBytes(chainId), height, hash: parseBytes(hash) },
    parseBytes(header),
    parseSet(next),
  );

/** Verifies one hop after the other at the chain time `now`, in ms. */
export const follow = (
  from: PlainTrusted,
  hops: readonly PlainHop[],
  now: bigint,
  options: PlainOptions,
): following.Followed | following.Refused =>
  following.follow(parseTrusted(from), hops.map(parseHop), now, parseOptions(from, options));

/** Verifies one header at the chain time `now`, in ms. */
export const believeHeader = (
  given: PlainHop,
  trusted: PlainTrusted,
  now: bigint,
  options: PlainOptions,
): ReturnType<typeof believe.believeHeader> =>
  believe.believeHeader(
    parseHop(given),
    parseTrusted(trusted),
    now,
    parseOptions(trusted, options),
  );

/** A verified header to continue from, given the set after it. */
export const trustedFrom = (
  verified: Pick<believe.BelievedHeader, 'header' | 'hash'>,
  next: PlainSet,
): ReturnType<typeof believe.trustedFrom> => believe.trustedFrom(verified, parseSet(next));

/** `trusted` must be newer than the event's block. */
export const verifyEventProof = (
  trusted: Header,
  proof: Bytes,
): ReturnType<typeof event.verifyEventProof> => event.verifyEventProof(trusted, parseBytes(proof));

interface PlainClaim {
  readonly root: Bytes;
  readonly kind: number;
  readonly key: Bytes;
  /** Null or undefined: the key is absent. */
  readonly value: Bytes | null | undefined;
}

/** Whether the proof shows exactly what is claimed. */
export const verifyTreeProof = ({ root, kind, key, value }: PlainClaim, proof: Bytes): boolean =>
  leaf.verifyTreeProof(
    {
      root: parseBytes(root),
      kind,
      key: parseBytes(key),
      value: value === undefined || value === null ? undefined : parseBytes(value),
    },
    parseBytes(proof),
  );

/** Runs `question` on the state with that root, and yields the keys of the leaves that it needs. */
export const prove = <T>(
  question: (read: proving.ReadLeaf) => T,
  stateRoot: Bytes,
): ReturnType<typeof proving.prove<T>> => proving.prove(question, parseBytes(stateRoot));
