// Runs any function that reads leaves of the state over leaves with proofs (light-clients 4.3): it
// answers what it would answer on a node, and nothing that the state root does not hold. What it
// still lacks it asks for by `yield`, all at once as far as that can be told.
import { keyText } from '../../core/src/bytes.js';
import { type Field, tryDecode } from '../../core/src/codec/codec.js';
import type { Hash } from '../../core/src/hash.js';
import { MAX_LEAF_BYTES, MAX_LIGHT_LEAVES } from '../../core/src/limits.js';
import { type LeafKey, verifyTreeProof } from './leaf.js';

/** What a table of the state (state/src/schema.ts) says of its leaves. */
export interface LeafTable<K, V> {
  readonly kind: number;
  readonly keyBytes: (key: K) => Uint8Array;
  readonly value: Field<V>;
}

/** undefined: there is no such leaf. */
export type ReadLeaf = <K, V>(table: LeafTable<K, V>, key: NoInfer<K>) => V | undefined;

/** A leaf as a node gives it. */
export interface GivenLeaf extends LeafKey {
  /** null: the key is absent. */
  readonly value: Uint8Array | null;
  readonly proof: Uint8Array;
}

export interface Proved<T> {
  readonly code: 'ok';
  readonly value: T;
}

/** The leaf that was not given, does not hold, or is of a form that this program does not know. */
export interface Unproved extends LeafKey {
  readonly code: 'BAD_PROOF';
}

/** The values of leaves that are proved under one state root, by kind and key. */
export type ProvedValues = Map<string, Uint8Array | undefined>;

/** Returns a leaf that needs no request. It is verified like any other. */
export type FindLeaf = (leaf: LeafKey) => GivenLeaf | undefined;

/** Leaves that hold under one state root, and what a run has asked for besides. */
class Leaves {
  readonly #root: Hash;
  readonly #known: ProvedValues;
  readonly #find: FindLeaf | undefined;
  readonly missing = new Map<string, LeafKey>();
  unreadable: LeafKey | undefined;

  constructor(root: Hash, known: ProvedValues, find: FindLeaf | undefined) {
    this.#root = root;
    this.#find = find;
    this.#known = known;
  }

  /** Takes an answer over; the first of the missing leaves that it does not prove. */
  take(given: readonly GivenLeaf[]): LeafKey | undefined {
    for (const leaf of given) if (!this.#verify(leaf)) return { kind: leaf.kind, key: leaf.key };
    const [lacking] = [...this.missing].filter(([name]) => !this.#known.has(name));
    this.missing.clear();
    return lacking?.[1];
  }

  #verify({ kind, key, value, proof }: GivenLeaf): boolean {
    const claim = { root: this.#root, kind, key, value: value ?? undefined };
    const isProved = verifyTreeProof(claim, proof);
    if (isProved) this.#known.set(nameOf({ kind, key }), claim.value);
    return isProved;
  }

  readonly read: ReadLeaf = (table, key) => {
    const leaf = { kind: table.kind, key: table.keyBytes(key) };
    const name = nameOf(leaf);
    const found = this.#known.has(name) || this.missing.has(name) ? undefined : this.#find?.(leaf);
    if (found !== undefined && !this.#verify(found)) this.unreadable ??= leaf;
    if (!this.#known.has(name)) {
      this.missing.set(name, leaf);
      if (this.missing.size >= MAX_LIGHT_LEAVES) throw new EnoughAsked();
      return undefined;
    }
    const bytes = this.#known.get(name);
    const value = bytes && tryDecode(table.value, bytes, { maxBytes: MAX_LEAF_BYTES });
    if (bytes !== undefined && value === undefined) this.unreadable ??= leaf;
    return value;
  };
}

/** Ends a run whose answer does not count anyway. */
class EnoughAsked extends Error {
  override name = 'EnoughAsked';
}

export const nameOf = ({ kind, key }: LeafKey): string => `${kind}/${keyText(key)}`;

/**
 * What `question` answers in the state with that root. A leaf that is not known yet reads as
 * absent, and the run goes on to find what else it wants; its answer, or its failure, is then
 * forgotten.
 */
export function* prove<T>(
  question: (read: ReadLeaf) => T,
  stateRoot: Hash,
  known: ProvedValues = new Map(),
  find?: FindLeaf,
): Generator<readonly LeafKey[], Proved<T> | Unproved, readonly GivenLeaf[]> {
  const leaves = new Leaves(stateRoot, known, find);
  for (;;) {
    const run = attempt(question, leaves.read);
    if (leaves.unreadable !== undefined) return { code: 'BAD_PROOF', ...leaves.unreadable };
    if (leaves.missing.size === 0) return { code: 'ok', value: run() };
    const wrong = leaves.take(yield [...leaves.missing.values()]);
    if (wrong !== undefined) return { code: 'BAD_PROOF', ...wrong };
  }
}

/** The answer, or what was thrown, for whoever wants it. */
function attempt<T>(question: (read: ReadLeaf) => T, read: ReadLeaf): () => T {
  try {
    const value = question(read);
    return () => value;
  } catch (cause) {
    return () => {
      throw cause;
    };
  }
}
