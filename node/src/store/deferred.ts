// Lets a node that is far behind write many blocks in one batch (consensus 8.1). A deferred block
// is readable at once but not durable; of several writes to one key only the last reaches the disk.
// Any other write, and any scan, first writes what is deferred, so the order of writes is kept.
import { keyText } from '../../../core/src/bytes.js';
import type { Kv, KvEntry, KvRange, KvWrite } from './kv.js';

/** Counted before writes replace each other, because a replaced one may keep its memory. */
const MAX_DEFERRED_BYTES = 16 * 2 ** 20;

export const countBytes = (writes: readonly KvWrite[]): number =>
  writes.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);

export class DeferringKv implements Kv {
  readonly logBytes: number;
  readonly #kv: Kv;
  readonly #onFlushed: (bytes: number) => void;
  /** What is not durable yet, newest batch first. A batch whose write has failed stays. */
  readonly #batches: Map<string, KvWrite>[] = [];
  /** The newest batch, until its write begins. */
  #open: Map<string, KvWrite> | undefined;
  #openBytes = 0;
  #openHeight = 0n;
  #durableHeight = 0n;
  #flushed: Promise<void> = Promise.resolve();

  constructor(kv: Kv, onFlushed: (bytes: number) => void) {
    this.#kv = kv;
    this.#onFlushed = onFlushed;
    this.logBytes = kv.logBytes;
  }

  /** While blocks are deferred, the height of the newest one that is durable. */
  get durableHeight(): bigint | undefined {
    return this.#batches.length === 0 ? undefined : this.#durableHeight;
  }

  /** Takes all writes of one block. No other write may be under way. */
  async defer(height: bigint, writes: readonly KvWrite[]): Promise<void> {
    if (this.#batches.length === 0) this.#durableHeight = height - 1n;
    if (this.#open === undefined) {
      this.#open = new Map();
      this.#openBytes = 0;
      this.#batches.unshift(this.#open);
    }
    for (const write of writes) this.#open.set(keyText(write.key), write);
    this.#openBytes += countBytes(writes);
    this.#openHeight = height;
    if (this.#openBytes >= MAX_DEFERRED_BYTES) await this.#flush();
  }

  #flush(): Promise<void> {
    if (this.#open === undefined) return this.#flushed;
    const [writes, height] = [[...this.#open.values()], this.#openHeight];
    this.#open = undefined;
    this.#flushed = this.#flushed.then(async () => {
      await this.#kv.write(writes, true);
      this.#batches.pop();
      this.#durableHeight = height;
      this.#onFlushed(countBytes(writes));
    });
    return this.#flushed;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    for (const batch of this.#batches) {
      const write = batch.get(keyText(key));
      if (write !== undefined) return write.value;
    }
    return this.#kv.get(key);
  }

  async write(writes: readonly KvWrite[], sync: boolean): Promise<void> {
    if (this.#batches.length > 0) await this.#flush();
    if (writes.length > 0 || sync) await this.#kv.write(writes, sync);
  }

  async *pages(range: KvRange): AsyncGenerator<readonly KvEntry[]> {
    if (this.#batches.length > 0) await this.#flush();
    yield* this.#kv.pages(range);
  }

  compact(range: Pick<KvRange, 'from' | 'to'>): Promise<void> {
    return this.#kv.compact(range);
  }

  waitForReaders(): Promise<boolean> {
    return this.#kv.waitForReaders();
  }

  size(): number {
    return this.#kv.size();
  }

  /** What is still deferred is lost, as after a kill. */
  async close(): Promise<void> {
    await this.#flushed.catch(() => undefined);
    await this.#kv.close();
  }
}
