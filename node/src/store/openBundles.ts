// The bundles of the archive that are in memory, each unpacked as far as its readers have needed.
import type { Pace } from '../../../rpc/src/server/budget.js';
import { COLUMN_BLOCKS } from './columns/bundle.js';
import { readSealed } from './envelope.js';
import { openBundle } from './formats.js';
import { heightKey, SPACE } from './keys.js';
import type { Kv } from './kv.js';
import type { BlockParts, Bundle } from './parts.js';
import { beginSlice, type PartSource, unpackInSlices, unpackUntil } from './reading.js';

/** With transactions or receipts: the node's own walks, a peer that catches up, some clients. */
const MAX_LARGE = 4;
/** With headers only. A search by time passes several, and must not push out the others. */
const MAX_SMALL = 8;
/** All are closed when none was read for so long, wall ms. */
const IDLE_MS = 60_000;

export interface Found {
  readonly first: bigint;
  readonly bundle: Bundle;
}

export const endOf = ({ first, bundle }: Found): bigint => first + BigInt(bundle.length);
const holds = (found: Found, height: bigint): boolean =>
  found.first <= height && height < endOf(found);

export class OpenBundles implements PartSource {
  readonly #kv: Kv;
  /** The one used last comes first. */
  #open: readonly Found[] = [];
  /** How often one was rewritten: a bundle that was opened before may be outdated. */
  #rewrites = 0;
  #idle: NodeJS.Timeout | undefined;

  constructor(kv: Kv) {
    this.#kv = kv;
  }

  /** Opens the bundle that holds a height. Throws STORE_DAMAGED. */
  find(height: bigint): Found | undefined {
    const found = this.#open.find((one) => holds(one, height)) ?? this.#readUpTo(height);
    if (found === undefined || !holds(found, height)) return undefined;
    this.#keepOpen(found);
    return found;
  }

  /** Call it after the record of a bundle was replaced. */
  forget(first: bigint): void {
    this.#rewrites += 1;
    this.#open = this.#open.filter((one) => one.first !== first);
  }

  findOpen(height: bigint): bigint | undefined {
    return this.#open.find((one) => holds(one, height))?.first;
  }

  tryUnpack(height: bigint, name: keyof BlockParts, endMs: number): boolean {
    const found = this.#open.find((one) => holds(one, height));
    if (found === undefined) return false;
    return unpackUntil(found.bundle, { name, place: Number(height - found.first) }, endMs);
  }

  readPart(height: bigint, name: keyof BlockParts): Uint8Array | undefined {
    const found = this.find(height);
    return found?.bundle.part(Number(height - found.first), name);
  }

  async unpack(height: bigint, name: keyof BlockParts, pace: Pace): Promise<bigint | undefined> {
    if (this.findOpen(height) === undefined) await beginSlice(pace);
    const [found, rewrites] = [this.find(height), this.#rewrites];
    if (found === undefined) return undefined;
    const { first, bundle } = found;
    await unpackInSlices(bundle, { name, place: Number(height - first) }, pace);
    if (rewrites !== this.#rewrites) return this.unpack(height, name, pace);
    // Other reads may have closed it meanwhile.
    this.#keepOpen(found);
    return first;
  }

  #keepOpen(found: Found): void {
    const all = [found, ...this.#open.filter(({ first }) => first !== found.first)];
    let [large, small] = [0, 0];
    this.#open = all.filter(({ bundle }) =>
      bundle.isLarge ? ++large <= MAX_LARGE : ++small <= MAX_SMALL,
    );
    this.#idle ??= setTimeout(() => {
      this.#open = [];
    }, IDLE_MS).unref();
    this.#idle.refresh();
  }

  /** Key by key: readers do not wait, and LevelDB has no other way that does not. */
  #readUpTo(height: bigint): Found | undefined {
    for (let first = height; first >= 0n && height - first < COLUMN_BLOCKS; first--) {
      const opened = readSealed(this.#kv, heightKey(SPACE.bundle, first));
      if (opened !== undefined) return { first, bundle: openBundle(opened.payload) };
    }
    return undefined;
  }
}
