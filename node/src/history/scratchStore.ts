// The store of the second state, in which a node executes its history. A block changes only memory:
// the state reaches the disk at checkpoints, which have the form of a store that began with a
// snapshot. What the node keeps of each block is handed on (store/earlier.ts).
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { keyBytes, keyText } from '../../../core/src/bytes.js';
import { listNotes } from '../query/forgotten.js';
import { type BlockBatch, sealBlock, sealWithin } from '../store/blockBatch.js';
import type { EarlierBlock } from '../store/earlier.js';
import { isCompact } from '../store/formats.js';
import { INDEX, keyIn, SPACE } from '../store/keys.js';
import type { Kv, KvWrite } from '../store/kv.js';
import { headerOf } from '../store/parts.js';
import { BlockStore } from '../store/store.js';
import { tipWrite } from '../store/tip.js';
import { type RunLimits, TxIndex } from '../store/txIndex.js';

/** About what an entry of a map takes beside its key and value. */
const ENTRY_BYTES = 160;

/** A checkpoint hands the event loop back after so many records: some 5 ms. */
export const CHECKPOINT_SLICE = 1000;

/** The newest value of each changed key, until a checkpoint takes them. */
class Unsaved {
  /** undefined: deleted. */
  readonly values = new Map<string, Uint8Array | undefined>();
  bytes = 0;
  readonly #isOnDisk: (key: Uint8Array) => boolean;

  constructor(isOnDisk: (key: Uint8Array) => boolean) {
    this.#isOnDisk = isOnDisk;
  }

  put(writes: readonly KvWrite[]): void {
    for (const { key, value } of writes) {
      const text = keyText(key);
      const overhead = ENTRY_BYTES + key.length;
      if (this.values.has(text)) this.bytes -= overhead + (this.values.get(text)?.length ?? 0);
      // What comes and goes between two checkpoints is never written.
      if (value === undefined && !this.#isOnDisk(key)) this.values.delete(text);
      else {
        // A copy, because a view would keep its whole buffer alive.
        this.values.set(text, value && new Uint8Array(value));
        this.bytes += overhead + (value?.length ?? 0);
      }
    }
  }

  *listSlices(): Generator<readonly KvWrite[]> {
    const slice: KvWrite[] = [];
    for (const [text, value] of this.values)
      if (slice.push({ key: keyBytes(text), value }) === CHECKPOINT_SLICE) yield slice.splice(0);
    yield slice;
  }

  clear(): void {
    this.values.clear();
    this.bytes = 0;
  }
}

/** Ranges are read only by a start, when nothing is unsaved. */
const overlay = (disk: Kv, { values }: Unsaved): Kv => ({
  logBytes: disk.logBytes,
  get: (key) => (values.has(keyText(key)) ? values.get(keyText(key)) : disk.get(key)),
  write: (writes, sync) => disk.write(writes, sync),
  pages: (range) => disk.pages(range),
  compact: (range) => disk.compact(range),
  waitForReaders: () => disk.waitForReaders(),
  size: () => disk.size(),
  close: () => disk.close(),
});

const isForgottenNote = ({ key }: KvWrite): boolean => key[0] === INDEX.forgotten;
const isTxPage = ({ key }: KvWrite): boolean => key[0] === SPACE.txPage;

export class ScratchStore extends BlockStore {
  readonly txIndex: TxIndex;
  readonly #disk: Kv;
  readonly #records: Unsaved;
  /** Leaves are sealed only when they are saved: most are replaced before. */
  readonly #leaves: Unsaved;
  /** Keys of the notes about forgotten periods that this process has written. */
  readonly #noted = new Set<string>();
  #newest: EarlierBlock | undefined;

  /** Throws STORE_DAMAGED. */
  constructor(disk: Kv, txRuns?: RunLimits) {
    const records = new Unsaved((key) => disk.get(key) !== undefined);
    const kv = overlay(disk, records);
    // Damage is thrown to the reader too, and must not stop the node.
    super(kv, () => undefined);
    this.#disk = disk;
    this.#records = records;
    this.#leaves = new Unsaved((key) => disk.get(keyIn(SPACE.state, key)) !== undefined);
    this.txIndex = new TxIndex(kv, this.tip()?.height ?? 0n, txRuns);
  }

  get newest(): EarlierBlock {
    return present(this.#newest, 'a block has been committed');
  }

  get unsavedBytes(): number {
    return this.#records.bytes + this.#leaves.bytes;
  }

  override async commitBlock(batch: BlockBatch): Promise<void> {
    const { stateWrites, sheetWrites = [], indexWrites, ...block } = batch;
    const { height, blockBytes, txIds } = block;
    const indexed = isCompact(headerOf(blockBytes))
      ? this.txIndex.prepare(height, txIds)
      : undefined;
    indexed?.finish();
    const txWrites = indexed?.writes ?? [];
    const notes = indexWrites.filter(isForgottenNote);
    this.#leaves.put(stateWrites);
    this.#records.put([
      ...sheetWrites,
      ...txWrites.filter((write) => !isTxPage(write)),
      // These notes replace each other. With height 0, a checkpoint's base does not hide them.
      ...sealWithin(SPACE.index, 0n, notes),
    ]);
    for (const { key } of notes) this.#noted.add(keyText(key));
    this.#newest = {
      txPages: txWrites.filter(isTxPage),
      indexWrites: indexWrites.filter((write) => !isForgottenNote(write)),
      ...block,
    };
  }

  async listForgottenNotes(): Promise<readonly KvWrite[]> {
    const saved = (await listNotes(this)).map(({ key }) => keyText(key));
    const keys = Array.from(new Set([...saved, ...this.#noted]), (text) => keyBytes(text));
    return keys.map((key) => ({ key, value: this.index(key) }));
  }

  /** One atomic write, after which a start goes on from the newest block. Throws STORE_WRITE. */
  async saveCheckpoint(): Promise<void> {
    const { height, hash, stateRoot } = this.newest;
    const writes = [
      ...sealBlock({ ...this.newest, stateWrites: [], indexWrites: [] }),
      tipWrite({ height, hash, stateRoot, base: height }),
    ];
    for (const records of this.#records.listSlices()) writes.push(...records);
    for (const leaves of this.#leaves.listSlices()) {
      writes.push(...sealWithin(SPACE.state, height, leaves));
      await pause();
    }
    await this.#disk.write(writes, true);
    this.#records.clear();
    this.#leaves.clear();
  }
}
