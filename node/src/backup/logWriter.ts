// Appends blocks to the log of one generation. No file stays open, so the disk can be unmounted.
import { open, rm } from 'node:fs/promises';
import { decodeBlock } from '../../../core/src/block.js';
import { concatBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { BackupKey } from './encryption.js';
import {
  encodeRecord,
  type LoggedBlock,
  listSegments,
  locateSegment,
  readLog,
  type Segment,
} from './logFile.js';
import { listStoreCopies, syncFolder } from './repository.js';

/** Small, because only whole segments are deleted. */
export const SEGMENT_BYTES = 256 * 1024;

export class LogWriter {
  readonly chain: string;
  readonly key: BackupKey;
  /** A restore from this generation would reach this height. */
  end = 0n;
  /** The hash of the block at `end`, if it was read from the log and nobody has compared it yet. */
  unchecked: Hash | undefined;
  /** The log once held this height. It is above `end` where the log is damaged. */
  highest = 0n;
  hasCopy = false;
  #segment: (Segment & { readonly bytes: number }) | undefined;

  private constructor(chain: string, key: BackupKey) {
    this.key = key;
    this.chain = chain;
  }

  /** Reads the log back. A new one begins after `tip`. */
  static async open(chain: string, tip: bigint, key: BackupKey): Promise<LogWriter> {
    const writer = new LogWriter(chain, key);
    const segments = await listSegments(chain);
    await writer.skipToCopy();
    if (!writer.hasCopy) writer.end = (segments[0]?.first ?? tip + 1n) - 1n;
    let last: LoggedBlock | undefined;
    for await (const record of readLog(chain, writer.end, key)) last = record;
    writer.end = last?.height ?? writer.end;
    writer.unchecked = last && decodeBlock(last.block)?.hash;
    writer.highest = (segments.at(-1)?.first ?? 1n) - 1n;
    return writer;
  }

  /** The log need not hold what the newest copy of the store has. */
  async skipToCopy(): Promise<void> {
    const [copy] = await listStoreCopies(this.chain);
    this.hasCopy = copy !== undefined;
    if (copy === undefined || copy.height <= this.end) return;
    this.end = copy.height;
    this.unchecked = undefined;
    this.#segment = undefined;
  }

  /** Ends a segment with blocks that the store has dropped, so that it can be deleted too. */
  endSegmentBefore(height: bigint): void {
    if (this.#segment !== undefined && this.#segment.first < height) this.#segment = undefined;
  }

  /** Durable when it resolves. False if somebody has changed the segment: open the log again. */
  async append(blocks: readonly LoggedBlock[]): Promise<boolean> {
    const bytes = concatBytes(...blocks.map((block) => encodeRecord(block, this.key)));
    const current = this.#segment;
    // After a failure the segment may have a torn tail, and is never continued.
    this.#segment = undefined;
    const isNew = current === undefined || current.bytes >= SEGMENT_BYTES;
    const segment = isNew ? await this.#prepareSegment() : current;
    const handle = await open(segment.path, isNew ? 'w' : 'a', 0o600);
    try {
      if (!isNew && (await handle.stat()).size !== segment.bytes) return false;
      await handle.writeFile(bytes);
      await handle.datasync();
    } finally {
      await handle.close();
    }
    if (isNew) await syncFolder(this.chain);
    this.#segment = { ...segment, bytes: segment.bytes + bytes.length };
    this.end += BigInt(blocks.length);
    return true;
  }

  /** Segments beyond a damaged part are written again. */
  async #prepareSegment() {
    for (const { path, first } of await listSegments(this.chain))
      if (first > this.end + 1n) await rm(path, { force: true });
    return { path: locateSegment(this.chain, this.end + 1n), first: this.end + 1n, bytes: 0 };
  }
}
