// The records of the bill index (node/src/billIndex), and their deletion. They are derived from
// receipts, so each follows the retention period of the receipts that it came from.
import { largest } from '../../../core/src/amount.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Opened, readSealed, seal, unseal } from './envelope.js';
import { heightKey, keyIn, rangeOf, SPACE, type Space } from './keys.js';
import type { Kv, KvRange, KvWrite, WriteInTurn } from './kv.js';
import type { Kept, Retention } from './retention.js';

/** The keys of these spaces begin with the first height that the record is about. */
const EXPIRING: Readonly<Record<Kept, readonly Space[]>> = {
  events: [SPACE.billTrades],
  bills: [SPACE.billPlaces, SPACE.billExcerpt],
};
/** Segments come first: the other records are not read without them. */
const SPACES = [
  SPACE.billSegment,
  ...EXPIRING.events,
  ...EXPIRING.bills,
  SPACE.billAccountNumber,
  SPACE.billAccount,
  SPACE.billTrimmed,
];
/** A block waits for at most one such batch. */
const BATCH_RECORDS = 512;

const createMarkKey = (kept: Kept): Uint8Array => keyIn(SPACE.billTrimmed, utf8ToBytes(kept));

export class BillRecords {
  /** What a reader has found wrong. The index answers nothing until it is cleared. */
  damage: Error | undefined;
  readonly #kv: Kv;
  readonly #write: WriteInTurn;
  readonly #retention: Pick<Retention, 'findFirst'>;
  /** This process has deleted all records below these heights. */
  readonly #trimmed: Record<Kept, bigint> = { events: 0n, bills: 0n };

  constructor(kv: Kv, write: WriteInTurn, retention: Pick<Retention, 'findFirst'>) {
    this.#kv = kv;
    this.#write = write;
    this.#retention = retention;
  }

  /** Throws STORE_DAMAGED. */
  read(key: Uint8Array): Opened | undefined {
    try {
      return readSealed(this.#kv, key);
    } catch (error) {
      this.noteDamage(error);
      throw error;
    }
  }

  /** Rethrows NOT_READY, which only means that the node is stopping. */
  noteDamage(error: unknown): void {
    if (error instanceof ProtocolError && error.code === 'NOT_READY') throw error;
    this.damage ??= error as Error;
  }

  /** Throws STORE_DAMAGED. */
  async *list(space: Space): AsyncGenerator<Opened & { readonly key: Uint8Array }> {
    for await (const page of this.#kv.pages(rangeOf(space)))
      for (const [key, value] of page) yield { key, ...unseal(key, value) };
  }

  /** In order, in several batches. */
  async write(records: Iterable<KvWrite>, options: { readonly sync: boolean }): Promise<void> {
    let batch: KvWrite[] = [];
    for (const record of records)
      if (batch.push(record) === BATCH_RECORDS) {
        await this.#write(batch, options);
        batch = [];
      }
    if (batch.length > 0) await this.#write(batch, options);
  }

  /**
   * Records that begin below this height were deleted or never written. The index has its own mark,
   * because a crash can lose that of the retention period after the index has acted on it.
   */
  readMark(kept: Kept): bigint {
    return this.read(createMarkKey(kept))?.height ?? 0n;
  }

  /** Only records that begin at this height or later may be used. Throws STORE_DAMAGED. */
  findFirst(kept: Kept): bigint {
    return largest(this.#retention.findFirst(kept), this.readMark(kept));
  }

  /** Deletes what the retention periods have deleted from the archive. */
  async trim(): Promise<void> {
    for (const kept of ['events', 'bills'] as const) {
      const first = this.#retention.findFirst(kept);
      if (first <= this.#trimmed[kept]) continue;
      const mark = seal(createMarkKey(kept), this.findFirst(kept), new Uint8Array(0));
      await this.#write([mark], { sync: true });
      for (const space of EXPIRING[kept])
        await this.#erase({ from: keyIn(space), to: heightKey(space, first) });
      this.#trimmed[kept] = first;
    }
  }

  async clear(): Promise<void> {
    for (const space of SPACES) await this.#erase(rangeOf(space));
    Object.assign(this.#trimmed, { events: 0n, bills: 0n });
    this.damage = undefined;
  }

  async #erase({ from, to }: KvRange): Promise<void> {
    let count = 0;
    for await (const page of this.#kv.pages({ from, to, keysOnly: true })) {
      const deletions = page.map(([key]) => ({ key }));
      await this.#write(deletions, { sync: true });
      count += page.length;
    }
    if (count > 0) await this.#kv.compact({ from, to });
  }
}
