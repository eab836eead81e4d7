// Snapshots of a running node: one at a time, and no more than the newest is kept.
import { resolve } from 'node:path';
import type { SnapshotFile } from '../../../rpc/src/methods/view.js';
import type { BlockStore } from '../store/store.js';
import { saveSnapshot } from './save.js';

const FILE = 'snapshot';

export class Snapshots {
  readonly #store: BlockStore;
  readonly #file: string;
  #running: Promise<SnapshotFile> | undefined;

  constructor({ store, dataDir }: { readonly store: BlockStore; readonly dataDir: string }) {
    this.#store = store;
    this.#file = resolve(dataDir, FILE);
  }

  /** Who asks while one is made gets that one. */
  take(): Promise<SnapshotFile> {
    this.#running ??= this.#save().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #save(): Promise<SnapshotFile> {
    const { height, hash, bytes } = await saveSnapshot(this.#store, this.#file);
    return { file: this.#file, height, hash, bytes };
  }
}
