// What nodes give to those who believe nothing unproven: headers that lead to newer ones, and
// leaves with proofs (light-clients 3.5, 4.3). From text to bytes; whether they hold is for light/
// to say.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { GivenHeader, GivenSet, TrustedHeader } from '../../../light/src/believe.js';
import type { Hop } from '../../../light/src/follow.js';
import type { AncestorProof } from '../../../light/src/history.js';
import type { LeafKey } from '../../../light/src/leaf.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import type { ResultOf, RpcClient } from './typedClient.js';

/** A node, by its name in messages. */
export interface Asked extends Pick<RpcClient, 'call'> {
  readonly name: string;
  readonly witnesses?: LeafCache | undefined;
}

/** Gets leaves with less traffic (light-clients 4.8). */
export interface LeafCache {
  findLeaf(height: bigint, key: LeafKey): GivenLeaf | undefined;
  fetchLeaves(node: Asked, height: bigint, keys: readonly LeafKey[]): Promise<readonly GivenLeaf[]>;
}

/** The methods in which a client names the header that it trusts. */
export const HEADER_METHODS: readonly string[] = ['light_path', 'light_update'];

/** Answers that an honest node does not give. */
const FALSE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'BAD_HEADER',
  'WRONG_CHAIN',
  'NOT_NEWER',
  'TIME_NOT_AFTER',
  'SET_MISMATCH',
  'BAD_CERTIFICATE',
  'NO_QUORUM',
  'TOO_LITTLE_OVERLAP',
  'BAD_PROOF',
]);
export const isFalse = (code: string): code is ErrorCode =>
  (FALSE as ReadonlySet<string>).has(code);

type Path = ResultOf<'light_path'>;
type Standing = Pick<TrustedHeader, 'height' | 'hash'>;

export const nonsense = (name = 'the node'): ProtocolError =>
  new ProtocolError('RPC_FAULT', `${name} does not respond like a Busbar node`);

/** Reads an answer. A node that gives something else than it should is one that has failed. */
function readAnswer<T>({ name }: Asked, read: () => T): T {
  try {
    return read();
  } catch {
    throw nonsense(name);
  }
}

export function givenBytes<T extends Uint8Array>(hex: string): T {
  const bytes = fromHex(hex);
  if (bytes === undefined) throw nonsense();
  return bytes as T;
}

const setOf = ({ set, beaconListRoot }: Path['hops'][number]['next'] & object): GivenSet => ({
  set: set.map(({ id, publicKey }) => ({ id: givenBytes(id), publicKey: givenBytes(publicKey) })),
  beaconListRoot: givenBytes(beaconListRoot),
});

const questionOf = ({ height, hash }: Standing) => ({
  fromHeight: String(height),
  fromHash: toHex(hash),
});

export interface Way {
  readonly hops: readonly Hop[];
  /** The newest height that the node has. */
  readonly tip: bigint;
}

/**
 * To the newest header, or to that of a height. Throws CONFLICT where the node has another header
 * than the one to begin with.
 */
export async function askWay(link: Asked, from: Standing, to?: bigint): Promise<Way> {
  const until = to === undefined ? {} : { toHeight: String(to) };
  const { hops, at } = await link.call('light_path', { ...questionOf(from), ...until });
  return readAnswer(link, () => ({
    tip: BigInt(at.height),
    hops: hops.map(({ header, certificate, next, ...set }) => ({
      ...setOf(set),
      header: givenBytes(header),
      certificate: givenBytes(certificate),
      next: next && setOf(next),
    })),
  }));
}

/** An ancestor proof with the newer header that it leads to. */
export interface HistoryProof extends AncestorProof {
  readonly newer: Uint8Array;
}

const TRANSIENT: ReadonlySet<string> = new Set(['RPC_UNREACHABLE', 'RPC_LIMIT', 'NOT_READY']);

/**
 * Requests what the history of `newer` holds at a height. Undefined: the node does not show it, as
 * one that began from a snapshot cannot.
 */
export async function fetchHistoryProof(
  link: Asked,
  height: bigint,
  newer: Standing,
): Promise<HistoryProof | undefined> {
  const heights = { toHeight: String(newer.height), ancestorHeight: String(height) };
  try {
    const path = await link.call('light_path', { ...questionOf(newer), ...heights, start: true });
    return readAnswer(
      link,
      () =>
        path.ancestor && {
          newer: givenBytes(path.start?.header ?? ''),
          header: givenBytes(path.ancestor.header),
          path: path.ancestor.path.map((hex) => givenBytes<Hash>(hex)),
        },
    );
  } catch (error) {
    if (error instanceof ProtocolError && !TRANSIENT.has(error.code)) return undefined;
    throw error;
  }
}

/** The header of a checkpoint, and the set after it. */
export async function askStart(
  link: Asked,
  from: Standing,
): Promise<{ readonly header: Uint8Array; readonly next: GivenSet }> {
  const { start } = await link.call('light_path', { ...questionOf(from), start: true });
  return readAnswer(link, () => {
    if (start === undefined) throw nonsense();
    return { header: givenBytes(start.header), next: setOf(start.next) };
  });
}

/** What a node has at a height, as far as it goes without its set. */
export async function askHeader(
  link: Asked,
  height: bigint,
): Promise<Pick<GivenHeader, 'header' | 'certificate'>> {
  const found = await link.call('chain_header', { height: String(height), raw: true });
  return readAnswer(link, () => ({
    header: givenBytes(found.headerBytes ?? ''),
    certificate: givenBytes(found.certificateBytes ?? ''),
  }));
}

/**
 * For a node that lacks a trusted header: whether its newest block is dated later. Such a node is
 * not catching up, but continues a shorter chain (light-clients 3.7).
 */
export async function hasLaterTip(
  link: Asked,
  trusted: Pick<TrustedHeader, 'height' | 'time'>,
): Promise<boolean> {
  const { at } = await link.call('chain_parameters', {});
  const height = readAnswer(link, () => BigInt(at.height));
  if (height === 0n || height >= trusted.height) return false;
  const tip = decodeHeader((await askHeader(link, height)).header);
  return tip !== undefined && tip.time >= trusted.time;
}

/** At most MAX_LIGHT_LEAVES at a time. */
export async function askLeaves(
  link: Asked,
  height: bigint,
  keys: readonly LeafKey[],
): Promise<readonly GivenLeaf[]> {
  if (link.witnesses !== undefined) return link.witnesses.fetchLeaves(link, height, keys);
  const asked = keys.map(({ kind, key }) => ({ kind: String(kind), key: toHex(key) }));
  const { leaves } = await link.call('light_leaves', { height: String(height), leaves: asked });
  return readAnswer(link, () =>
    leaves.map(({ kind, key, value, proof }) => ({
      kind: Number(kind),
      key: givenBytes(key),
      value: value === null ? null : givenBytes(value),
      proof: givenBytes(proof),
    })),
  );
}
