// Roots over the headers of this chain, from which a path leads from an old header to the
// historyRoot of a newer one (light-clients 1.4) by some look-ups. The state keeps no more than the
// newest of them, so each block stores those that its parent made whole: one for every block.
import { present } from '../../../core/src/assert.js';
import { concatBytes, u64be } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Hash, HASH_BYTES } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import {
  appendPeak,
  completedBy,
  innerHash,
  leafHash,
  NO_PEAKS,
  pathBy,
  type Peaks,
  rootOfWhole,
} from '../../../core/src/merkle.js';
import type { Pace } from '../../../rpc/src/server/budget.js';
import { HISTORY } from '../../../state/src/schema.js';
import type { StateAt } from '../../../state/src/transition.js';
import { World } from '../../../state/src/world.js';
import { INDEX } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import type { BlockStore } from '../store/store.js';

const keyOf = (height: bigint): Uint8Array =>
  concatBytes(Uint8Array.of(INDEX.history), u64be(height));

/** Of the last 2, 4, 8, ... headers up to a height, one after the other. */
export const listRootWrites = (
  height: bigint,
  { count, roots }: Peaks,
  hash: Hash,
): readonly KvWrite[] => {
  const [, ...whole] = completedBy({ count, roots }, hash);
  return whole.length === 0 ? [] : [{ key: keyOf(height), value: concatBytes(...whole) }];
};

const peakKey = (end: bigint): Uint8Array => concatBytes(Uint8Array.of(INDEX.peaks), u64be(end));

/**
 * For a store that begins in the middle of the chain (consensus 8.2): the roots that the state has
 * over all headers before its first block. No way from a newer header needs more of them.
 */
export function peaksIn(world: World): readonly KvWrite[] {
  const { count, peaks } = present(world.get(HISTORY, ''), 'history is there');
  const writes: KvWrite[] = [];
  let end = count;
  for (const root of [...peaks].reverse()) {
    writes.push({ key: peakKey(end), value: root });
    end -= end & -end;
  }
  return writes;
}

/** Headers of an older version's blocks that are read before the node does something else. */
const AT_ONCE = 64n;

type Store = Pick<BlockStore, 'header' | 'index' | 'noteIndex' | 'tip' | 'archive'>;

interface KnownHashes {
  findBlockHash(height: bigint): Hash | undefined;
}

export class HeaderHistory {
  readonly #store: Store;
  readonly #bills: KnownHashes | undefined;
  #whole: Promise<void> | undefined;

  constructor(store: Store, bills?: KnownHashes) {
    this.#store = store;
    this.#bills = bills;
  }

  /** For the batch of the block after a state. */
  writesAfter({ base, parent }: Pick<StateAt, 'base' | 'parent'>): readonly KvWrite[] {
    if (parent.height === 0n) return [];
    const { count, peaks } = present(new World(base).get(HISTORY, ''), 'history is there');
    return listRootWrites(parent.height, { count, roots: peaks }, parent.hash);
  }

  /** From the header of a height up to the root over the first `count`. Throws HISTORY_PRUNED. */
  async path(height: bigint, count: bigint, pace?: Pace): Promise<readonly Hash[]> {
    await (this.#whole ??= this.#makeWhole().catch((error: unknown) => {
      this.#whole = undefined;
      throw error;
    }));
    const place = { index: Number(height - 1n), count: Number(count) };
    const findPath = (): readonly Hash[] =>
      pathBy(place, (from, to) => rootOfWhole(from, to, (...of) => this.#root(...of)));
    return this.#store.archive.read(findPath, pace);
  }

  #root(size: number, end: number): Hash {
    if (size === 1)
      return leafHash(this.#bills?.findBlockHash(BigInt(end)) ?? this.#hashOf(BigInt(end)));
    const roots = this.#store.index(keyOf(BigInt(end)));
    const at = (Math.log2(size) - 1) * HASH_BYTES;
    if (roots !== undefined) return roots.slice(at, at + HASH_BYTES) as Hash;
    const peak =
      BigInt(size) === (BigInt(end) & -BigInt(end)) && this.#store.index(peakKey(BigInt(end)));
    if (peak) return peak as Hash;
    // Not stored: an older version was running here when that block came.
    return innerHash(this.#root(size / 2, end - size / 2), this.#root(size / 2, end));
  }

  /** The next header names it: that of the newest is in no history yet. */
  #hashOf(height: bigint): Hash {
    const next = this.#store.header(height + 1n);
    if (next === undefined)
      throw new ProtocolError('HISTORY_PRUNED', 'this node no longer keeps the first blocks');
    return present(decodeHeader(next), 'a stored header decodes').parentHash;
  }

  /**
   * Blocks that a version before this stored have left no roots. The first one of all is written
   * last: where it is, all are.
   */
  async #makeWhole(): Promise<void> {
    const { height: end = 0n, base = 0n } = this.#store.tip() ?? {};
    if (end < 3n || base > 1n || this.#store.index(keyOf(2n)) !== undefined) return;
    let peaks = NO_PEAKS;
    let first: readonly KvWrite[] = [];
    let writes: KvWrite[] = [];
    for (let height = 1n; height < end; height++) {
      const hash = this.#hashOf(height);
      const made = listRootWrites(height, peaks, hash);
      if (height === 2n) first = made;
      else writes.push(...made);
      peaks = appendPeak(peaks, hash);
      if (height % AT_ONCE !== 0n) continue;
      await this.#store.noteIndex(writes);
      writes = [];
      await new Promise((resolve) => setImmediate(resolve));
    }
    await this.#store.noteIndex([...writes, ...first]);
  }
}
