// Gives the newest state to nodes that join (consensus 8.2f), a piece at a time, out of a file that
// is made when the first one asks, and deleted when nobody has asked for an hour.
import { closeSync, fstatSync, openSync, readSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { encode } from '../../../core/src/codec/codec.js';
import { SNAPSHOT_PIECE_BYTES } from '../../../core/src/limits.js';
import type { PeerEvents } from '../parts.js';
import type { Log } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { readMessage, snapshotAnswer, snapshotRequest } from '../net/wire.js';
import { saveSnapshot } from './save.js';

const FILE = 'shared-snapshot';
const UNUSED_MS = 3_600_000;
/** A node that joins executes all blocks since, so an older one is made anew. */
const OLD_MS = 600_000;
/** A download whose next piece was not asked for in this time is over. */
const DOWNLOAD_PAUSE_MS = 120_000;
/** When making one has failed, the next attempt waits so long. */
const AGAIN_MS = 600_000;

interface Made {
  readonly fd: number;
  readonly size: number;
  readonly height: bigint;
  readonly atMs: number;
  /** When a piece was last given that was not the last one. */
  unfinishedMs: number;
}

const NONE = encode(snapshotAnswer, { height: 0n, size: 0n, piece: new Uint8Array(0) });
/** No answer of this form: who joins turns to another node. */
const REFUSED = new Uint8Array(0);

export class SharedSnapshot {
  readonly #file: string;
  readonly #log: Pick<Log, 'warn'>;
  #made: Made | undefined;
  #making: Promise<void> | undefined;
  #unused: NodeJS.Timeout | undefined;
  #failedMs = Number.NEGATIVE_INFINITY;
  /** Once the node has opened it. */
  store: BlockStore | undefined;

  constructor(dataDir: string, log: Pick<Log, 'warn'>) {
    this.#file = join(dataDir, FILE);
    this.#log = log;
    // A process that was killed left it behind.
    for (const rest of ['', '.part', '.leaves']) rmSync(`${this.#file}${rest}`, { force: true });
  }

  /** The same, and answers to peers that ask this. */
  beside<T extends Pick<PeerEvents, 'onRequest'>>(events: T): T {
    const onRequest: PeerEvents['onRequest'] = (peer, bytes) => {
      const asked = readMessage(snapshotRequest, bytes);
      return asked === undefined ? events.onRequest(peer, bytes) : this.#piece(asked.from);
    };
    return { ...events, onRequest };
  }

  #piece(from: bigint): Uint8Array {
    clearTimeout(this.#unused);
    this.#unused = setTimeout(() => this.#drop(), UNUSED_MS).unref();
    if (from === 0n && this.#made && this.#isOutdated(this.#made)) this.#drop();
    if (this.#made === undefined) {
      // Who joins asks every second, and a full disk does not get better by more writes.
      if (performance.now() - this.#failedMs < AGAIN_MS) return REFUSED;
      this.#making ??= this.#make().finally(() => {
        this.#making = undefined;
      });
      return NONE;
    }
    const { fd, size, height } = this.#made;
    const piece = new Uint8Array(SNAPSHOT_PIECE_BYTES);
    const count = from < BigInt(size) ? readSync(fd, piece, 0, piece.length, Number(from)) : 0;
    if (Number(from) + count < size) this.#made.unfinishedMs = performance.now();
    return encode(snapshotAnswer, { height, size: BigInt(size), piece: piece.subarray(0, count) });
  }

  /** Who is in the middle of one gets the rest of it. */
  #isOutdated({ height, atMs, unfinishedMs }: Made): boolean {
    const nowMs = performance.now();
    if (height < (this.store?.firstBlock() ?? 0n)) return true;
    const isBehind = height !== this.store?.tip()?.height;
    return isBehind && nowMs - atMs > OLD_MS && nowMs - unfinishedMs > DOWNLOAD_PAUSE_MS;
  }

  async #make(): Promise<void> {
    if (this.store === undefined) return;
    try {
      const { height } = await saveSnapshot(this.store, this.#file);
      const fd = openSync(this.#file, 'r');
      // Without a name, the file is gone as soon as it is closed, also after a kill.
      rmSync(this.#file);
      const atMs = performance.now();
      this.#made = { fd, size: fstatSync(fd).size, height, atMs, unfinishedMs: atMs };
    } catch (cause) {
      this.#failedMs = performance.now();
      const { message } = cause as Error;
      this.#log.warn({ error: message }, 'could not create a snapshot for a joining node');
    }
  }

  #drop(): void {
    if (this.#made !== undefined) closeSync(this.#made.fd);
    this.#made = undefined;
    rmSync(this.#file, { force: true });
  }

  async close(): Promise<void> {
    clearTimeout(this.#unused);
    await this.#making;
    this.#drop();
  }
}
