// What the store needs of a database: ordered keys, synchronous reads, atomic batches. Two of them:
// level.ts (disk) and memory.ts (tests, simulator). Nothing here knows what is stored.

export interface KvWrite {
  readonly key: Uint8Array;
  /** Absent: the key is deleted. */
  readonly value?: Uint8Array | undefined;
}

/** Writes a batch after those given before; a function is asked when its turn has come. */
export type WriteInTurn = (
  writes: readonly KvWrite[] | (() => readonly KvWrite[]),
  options: { readonly sync: boolean },
) => Promise<void>;

export interface KvRange {
  /** First key. */
  readonly from: Uint8Array;
  /** First key after the range. */
  readonly to: Uint8Array;
  readonly reverse?: boolean;
  /** At most so many; default all. */
  readonly limit?: number;
  /** Values are left empty. */
  readonly keysOnly?: boolean;
}

export type KvEntry = readonly [key: Uint8Array, value: Uint8Array];

export interface Kv {
  /**
   * What was written last lies in logs, and damage to those takes whole batches away without an
   * error. After so many more bytes a log is given up for a table, whose loss is an error.
   */
  readonly logBytes: number;
  get(key: Uint8Array): Uint8Array | undefined;
  /** All or nothing. With `sync` it is on the disk when the promise resolves. */
  write(writes: readonly KvWrite[], sync: boolean): Promise<void>;
  /** In key order (reverse: descending), in pages of some hundred entries. */
  pages(range: KvRange): AsyncIterable<readonly KvEntry[]>;
  /** Gives back the space of what was deleted in a range. */
  compact(range: Pick<KvRange, 'from' | 'to'>): Promise<void>;
  /**
   * Waits some seconds for the `pages` that are being read now, and returns whether they ended.
   * While one is open, a compaction keeps the records and the files that it can see.
   */
  waitForReaders(): Promise<boolean>;
  /** Bytes on the disk, or in memory. */
  size(): number;
  close(): Promise<void>;
}
