// Reads the records of a store whatever they mean, to find damage, and writes leaves of the state
// again (reliability D17, D31).
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { seal, tryOpen, unseal } from './envelope.js';
import { keyIn, rangeOf, restOf, SPACE } from './keys.js';
import type { Kv, KvWrite, WriteInTurn } from './kv.js';
import { readTip } from './tip.js';

const EVERYTHING = { from: new Uint8Array(0), to: new Uint8Array(64).fill(0xff) };

export interface StoredLeaf {
  readonly key: Uint8Array;
  /** Undefined if the record does not match its checksum. */
  readonly value: Uint8Array | undefined;
}

const refuse = (key: Uint8Array): ProtocolError =>
  new ProtocolError('STORE_DAMAGED', 'a record cannot be found by its key', {
    key: toHex(key.subarray(0, 40)),
  });

export class Records {
  readonly #kv: Kv;
  readonly #write: WriteInTurn;

  constructor(kv: Kv, write: WriteInTurn) {
    this.#kv = kv;
    this.#write = write;
  }

  /** For a store that nobody writes to. Throws STORE_DAMAGED. */
  async checkAll(): Promise<void> {
    for await (const page of this.#kv.pages(EVERYTHING))
      for (const [key, value] of page) {
        if (key[0] !== SPACE.shortLocation) unseal(key, value);
        // A look-up uses a table's index and Bloom filter, which a scan passes by.
        const found = this.#kv.get(key);
        if (found === undefined || !equalBytes(found, value)) throw refuse(key);
      }
  }

  /**
   * The next leaves from a key on. No iterator stays open, because LevelDB 1.20 can then bring
   * back old values in a later compaction (google/leveldb issue 320). Throws STORE_DAMAGED.
   */
  async listLeaves(from: Uint8Array, limit: number): Promise<StoredLeaf[]> {
    const leaves: StoredLeaf[] = [];
    const range = { ...rangeOf(SPACE.state), from: keyIn(SPACE.state, from), limit };
    for await (const page of this.#kv.pages(range))
      for (const [key, value] of page) {
        if (Buffer.compare(key, range.from) < 0) throw refuse(key);
        leaves.push({ key: restOf(key), value: tryOpen(key, value)?.payload });
      }
    return leaves;
  }

  /** Whether the store has this value of a leaf, or none if it is undefined. */
  hasLeaf(key: Uint8Array, value: Uint8Array | undefined): boolean {
    const name = keyIn(SPACE.state, key);
    const stored = this.#kv.get(name);
    if (stored === undefined || value === undefined) return stored === value;
    const payload = tryOpen(name, stored)?.payload;
    return payload !== undefined && equalBytes(payload, value);
  }

  /** `choose` gets the height of the stored state, and no block is written meanwhile. */
  async rewriteLeaves(choose: (height: bigint) => readonly KvWrite[]): Promise<void> {
    let failure: unknown;
    const listWrites = (): readonly KvWrite[] => {
      try {
        const height = readTip(this.#kv)?.height ?? 0n;
        return choose(height).map(({ key, value }) => {
          const name = keyIn(SPACE.state, key);
          return value === undefined ? { key: name } : seal(name, height, value);
        });
      } catch (error) {
        // The store would take it for a failed write, and stop the node.
        failure = error;
        return [];
      }
    };
    await this.#write(listWrites, { sync: true });
    if (failure !== undefined) throw failure;
  }

  /** Replaces the tables that hold the state, and so drops its old records. */
  rewriteState(): Promise<void> {
    return this.#kv.compact(rangeOf(SPACE.state));
  }

  /** Any compaction writes what LevelDB has in memory to a table, and deletes its log. */
  replaceLog(): Promise<void> {
    return this.#kv.compact({ from: Uint8Array.of(0xff), to: Uint8Array.of(0xff) });
  }
}
