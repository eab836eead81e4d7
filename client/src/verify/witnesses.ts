// What one node has shown of its newest states (light-clients 4.8). The keys that were read lately
// come with each new header, so most questions need no request. Nothing here is trusted: it returns
// ordinary hops and proofs, which the caller verifies as those of `light_path` and `light_leaves`.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { decode, encode, type Field } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { HOME_MAX_ANSWER_BYTES } from '../../../core/src/limits.js';
import { MAX_WITNESS_KEYS } from '../../../core/src/linkLimits.js';
import { present } from '../../../core/src/assert.js';
import type { Hop } from '../../../light/src/follow.js';
import { type BlockId, verifyDescent } from '../../../light/src/history.js';
import type { LeafKey } from '../../../light/src/leaf.js';
import { type GivenLeaf, nameOf } from '../../../light/src/prove.js';
import {
  type Asked,
  givenBytes,
  type HistoryProof,
  type LeafCache,
  type Way,
} from '../../../rpc/src/client/given.js';
import { keysField, type Update, updateField } from '../../../rpc/src/methods/witnessForm.js';
import { proveValue, readValue } from '../../../state/src/sheets/prove.js';
import { PartialState, witnessField } from '../../../state/src/sheets/witness.js';

/** A key comes with so many headers after it was last read. A period brings about eight. */
const KEPT_HEADERS = 9;

interface FollowedKey extends LeafKey {
  /** Headers since it was last read. */
  readonly age: number;
}

/** The state under one header, as far as the node has shown it. */
interface Shown extends BlockId {
  readonly hop: Hop;
  readonly history?: (HistoryProof & { readonly height: bigint }) | undefined;
  state: PartialState;
  /** Those that `state` proves, by name. */
  readonly keys: Map<string, FollowedKey>;
}

const encodeKeys = (keys: readonly LeafKey[]): string =>
  toHex(
    encode(
      keysField,
      keys.map(({ kind, key }) => ({ kind, key })),
    ),
  );

/** A home's link gives the bytes that follow a response; HTTP gives them in hex. */
function decodeResult<T>(field: Field<T>, bytes: string | Uint8Array = ''): T {
  const message = typeof bytes === 'string' ? givenBytes(bytes) : bytes;
  return decode(field, message, { maxBytes: HOME_MAX_ANSWER_BYTES });
}

/** Throws BAD_PROOF in place of whatever a malformed witness causes. */
function unpack<T>({ name }: Asked, read: () => T): T {
  try {
    return read();
  } catch {
    throw new ProtocolError('BAD_PROOF', `${name} sent an incomplete or malformed witness`);
  }
}

const listHops = ({ hops }: Update, known: Hop | undefined): Hop[] =>
  hops.map(({ validators = known, ...hop }) => {
    const { set, beaconListRoot } = present(validators, 'a hop has its validators');
    return { ...hop, set, beaconListRoot };
  });

/** Returns the proof only if it holds: evidence of a fork needs the node's own older header. */
function checkHistory(
  base: Shown,
  { header: newer }: Hop,
  path: readonly Hash[],
): Shown['history'] {
  const [head, proof] = [decodeHeader(newer), { header: base.hop.header, path }];
  const isContinued = head !== undefined && verifyDescent(base, head, proof) === 'continued';
  return isContinued ? { ...proof, newer, height: base.height } : undefined;
}

/** Returns the ordinary proof of a key, and notes that it was read. */
function expand({ state, keys }: Pick<Shown, 'state' | 'keys'>, { kind, key }: LeafKey): GivenLeaf {
  keys.set(nameOf({ kind, key }), { kind, key, age: 0 });
  const value = readValue(state, kind, key) ?? null;
  return { kind, key, value, proof: proveValue(state, kind, key) };
}

export class Witnesses implements LeafCache {
  /** The newest first. An audit may still be reading the one before it. */
  #shown: readonly Shown[] = [];

  /** Call it when the node may have changed, or has sent something false. */
  clear(): void {
    this.#shown = [];
  }

  /** As `askWay` to the newest header. */
  async fetchHops(node: Asked, from: BlockId): Promise<Way> {
    const base = this.#shown.find(({ hash }) => equalBytes(hash, from.hash));
    const { state = new PartialState() } = base ?? {};
    const keys = [...((base ?? this.#shown[0])?.keys.values() ?? [])]
      .filter(({ age }) => age < KEPT_HEADERS)
      .sort((a, b) => a.age - b.age)
      .slice(0, MAX_WITNESS_KEYS);
    const asked = { fromHeight: `${from.height}`, fromHash: toHex(from.hash) };
    const params = { ...asked, keys: encodeKeys(keys), hasWitness: state.tree !== null };
    const result = await node.call('light_update', params);
    return unpack(node, () => {
      const update = decodeResult(updateField, result.bytes);
      const [hops, { witness, history }] = [listHops(update, base?.hop), update];
      const hop = hops.at(-1);
      const newest = hop && {
        hop,
        height: decodeHeader(hop.header)?.height ?? 0n,
        hash: headerHash(hop.header),
        history: base && history && checkHistory(base, hop, history),
        state: witness ? state.advance(witness) : new PartialState(),
        keys: new Map(witness && keys.map((one) => [nameOf(one), { ...one, age: one.age + 1 }])),
      };
      if (newest || !base) this.#shown = [newest, base].filter((one) => one !== undefined);
      return { hops, tip: BigInt(result.at.height) };
    });
  }

  /** As `fetchHistoryProof`, if the proof came with the newer header. */
  findHistory(height: bigint, newer: BlockId): HistoryProof | undefined {
    const { history } = this.#shown.find(({ hash }) => equalBytes(hash, newer.hash)) ?? {};
    return history?.height === height ? history : undefined;
  }

  findLeaf(height: bigint, key: LeafKey): GivenLeaf | undefined {
    const shown = this.#shown.find((one) => one.height === height);
    try {
      return shown?.keys.has(nameOf(key)) ? expand(shown, key) : undefined;
    } catch {
      // `fetchLeaves` reports it, outside the question that is reading.
      return undefined;
    }
  }

  async fetchLeaves(
    node: Asked,
    height: bigint,
    keys: readonly LeafKey[],
  ): Promise<readonly GivenLeaf[]> {
    const shown: Pick<Shown, 'state' | 'keys'> = this.#shown.find(
      (one) => one.height === height,
    ) ?? { state: new PartialState(), keys: new Map() };
    const missing = keys.filter((one) => !shown.keys.has(nameOf(one)));
    if (missing.length > 0) {
      const params = { height: `${height}`, keys: encodeKeys(missing) };
      const result = await node.call('light_witness', params);
      shown.state = unpack(node, () =>
        shown.state.extend(decodeResult(witnessField, result.bytes)),
      );
    }
    return unpack(node, () => keys.map((key) => expand(shown, key)));
  }
}
