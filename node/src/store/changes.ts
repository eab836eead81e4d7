// Which leaves each block has written since the image of the state was made (decision 0039). Keys
// alone: their values are in the store. A node without an image notes nothing.
import { keyText } from '../../../core/src/bytes.js';
import { bin, decode, encode, list } from '../../../core/src/codec/codec.js';
import { seal, unseal } from './envelope.js';
import { heightKey, SPACE } from './keys.js';
import type { Kv, KvWrite, WriteInTurn } from './kv.js';

const MOST = 2 ** 30;
const keysField = list(bin({ maxLength: MOST }), MOST);

const between = (first: bigint, last: bigint) => ({
  from: heightKey(SPACE.changes, first),
  to: heightKey(SPACE.changes, last + 1n),
});

export class Changes {
  readonly #kv: Kv;
  readonly #write: WriteInTurn;
  /** Writes of leaves since the image; undefined: they are not noted. */
  count: number | undefined;

  constructor(kv: Kv, write: WriteInTurn) {
    this.#kv = kv;
    this.#write = write;
  }

  /** For the batch of a block. */
  notesOf(height: bigint, leaves: readonly KvWrite[]): readonly KvWrite[] {
    if (this.count === undefined) return [];
    this.count += leaves.length;
    const keys = leaves.map(({ key }) => key);
    return [seal(heightKey(SPACE.changes, height), height, encode(keysField, keys))];
  }

  /**
   * Keys, as texts, that the blocks after a height have written, and how many writes that were.
   * undefined where a block has no note, or the keys are more than `most`.
   */
  async since(height: bigint, { tip, most }: { readonly tip: bigint; readonly most: number }) {
    const keys = new Set<string>();
    let [blocks, count] = [0n, 0];
    for await (const page of this.#kv.pages(between(height + 1n, tip)))
      for (const [key, value] of page) {
        const limits = { maxBytes: MOST, maxItems: MOST, views: true };
        const written = decode(keysField, unseal(key, value).payload, limits);
        for (const one of written) keys.add(keyText(one));
        if (keys.size > most) return undefined;
        blocks += 1n;
        count += written.length;
      }
    return height + blocks === tip ? { keys, count } : undefined;
  }

  async dropUpTo(height: bigint): Promise<void> {
    for await (const page of this.#kv.pages({ ...between(0n, height), keysOnly: true })) {
      const drops = page.map(([key]) => ({ key }));
      await this.#write(drops, { sync: false });
    }
  }
}
