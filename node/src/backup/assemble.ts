// Makes a store out of what is sound (reliability D31): it begins with a copy from the backup, or
// with the genesis state, and executes the later blocks from the backup's log and from damaged
// stores. Each block is verified like one from a peer, so its source need not be trusted.
import { renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { largest } from '../../../core/src/amount.js';
import { decodeBlock } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import { makeDirectory, syncDirectory } from '../../../platform/src/directory.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { openOfflineEngine } from '../engine/offline.js';
import { openStore } from '../store/open.js';
import { withStore } from '../store/stopped.js';
import type { BlockStore } from '../store/store.js';
import { STORE_DIR } from '../store/storeDir.js';
import { listDamagedTables } from '../store/tables.js';
import { cloneMasked, inspectStore, isStoreDamage } from './checkStore.js';
import { isOfStore } from './files.js';
import { findNewestHeight, type LoggedBlock, readLog } from './logFile.js';
import { findManifest, readFiles, type Unlocked } from './manifest.js';
import { writeWhole } from './pack.js';
import { listChains, listStoreCopies } from './repository.js';

export interface Replayed {
  readonly height: bigint;
  /** The chain time of that block; undefined before block 1. */
  readonly blockTimeMs: bigint | undefined;
  /** How many blocks were executed again. */
  readonly replayed: number;
}

export interface Assembled extends Replayed {
  /** The highest block that is known to have been there. Above `height`, blocks are lost. */
  readonly newestHeight: bigint;
  /** The copies that were skipped. */
  readonly damaged: readonly string[];
}

export interface Assembly {
  readonly genesis: Genesis;
  /** It has the approvals of upgrades, and room for the work. */
  readonly dataDir: string;
  /** Where the new store goes. */
  readonly target: string;
  readonly backup?: Unlocked | undefined;
  /** Takes blocks from the store in `dataDir` too, which is damaged. */
  readonly hasOwnStore?: boolean;
  /** That store still serves a node, so only a sound copy is worth the wait. */
  readonly needsSoundCopy?: boolean;
  readonly onProgress?: ((height: bigint) => void) | undefined;
}

interface Copy {
  readonly path: string;
  /** The generations whose logs continue it. */
  readonly logs: readonly string[];
}

async function listCopies(backup: Unlocked | undefined): Promise<Copy[]> {
  const chains = backup === undefined ? [] : await listChains(backup.repository);
  const copies: Copy[] = [];
  // A restored machine may have logged blocks before it had copied its store.
  for (const chain of chains)
    for (const { path } of await listStoreCopies(chain))
      copies.push({ path, logs: [...new Set([chain, chains[0] ?? chain])] });
  return copies;
}

/** The blocks after a height, up to the first that cannot be read. */
async function* readStored(store: BlockStore, after: bigint): AsyncGenerator<LoggedBlock> {
  for (let height = after + 1n; height <= (store.tip()?.height ?? 0n); height++) {
    const read = () => [store.block(height), store.certificate(height)];
    try {
      const [block, certificate] = await store.archive.read(read);
      if (block === undefined || certificate === undefined) return;
      yield { height, block, certificate };
    } catch (error) {
      if (isStoreDamage(error)) return;
      throw error;
    }
  }
}

class Assembler {
  readonly damaged: string[] = [];
  /** The damaged stores that still open. */
  readonly salvaged: BlockStore[] = [];
  readonly work: string;
  /** The data directory of the new store. */
  readonly fresh: string;
  readonly #given: Assembly;

  constructor(given: Assembly) {
    this.#given = given;
    this.work = join(given.dataDir, 'rebuild');
    this.fresh = join(this.work, 'fresh');
  }

  async addSalvaged(dataDir: string): Promise<void> {
    try {
      const tables = await listDamagedTables(join(dataDir, STORE_DIR));
      const masked = join(this.work, `masked-${this.damaged.length}`);
      if (tables.length > 0) await cloneMasked(dataDir, masked, tables);
      this.salvaged.push(await openStore(tables.length > 0 ? masked : dataDir, () => undefined));
    } catch (error) {
      if (!isStoreDamage(error)) throw error;
    }
  }

  /** Returns false if the backup lacks a part of it. Without a copy, the store is empty. */
  async unpack(copy?: Copy): Promise<boolean> {
    const [folder, { backup }] = [join(this.fresh, STORE_DIR), this.#given];
    rmSync(this.fresh, { recursive: true, force: true });
    makeDirectory(folder);
    if (copy === undefined || backup === undefined) return true;
    const files = findManifest(copy.path)?.files;
    if (files?.every(({ name }) => isOfStore(name)) !== true) return false;
    try {
      await readFiles(backup, files, ({ name }, content) =>
        writeWhole(join(folder, basename(name)), content),
      );
    } catch (error) {
      if (error instanceof ProtocolError && error.code === 'FILE_FORMAT') return false;
      throw error;
    }
    syncDirectory(folder);
    return true;
  }

  /** Unpacks a copy, and keeps a damaged one for its blocks. */
  async trySound(copy: Copy): Promise<boolean> {
    const isWhole = await this.unpack(copy);
    if (isWhole && (await inspectStore(this.fresh, this.#given)) === undefined) return true;
    const kept = join(this.work, `${this.damaged.push(copy.path)}`);
    if (!isWhole) return false;
    renameSync(this.fresh, kept);
    await this.addSalvaged(kept);
    return false;
  }

  /** Executes blocks until no source has the next one. */
  async replay(logs: readonly string[]): Promise<Assembled> {
    const { genesis, dataDir, backup, onProgress } = this.#given;
    const sources = [
      ...logs.map((chain) => (after: bigint) => readLog(chain, after, backup?.key)),
      ...this.salvaged.map((store) => (after: bigint) => readStored(store, after)),
    ];
    const replayed = await withStore(this.fresh, async (store): Promise<Replayed> => {
      const { executor, append } = await openOfflineEngine(store, genesis, { dataDir });
      const first = executor.at.parent.height;
      for (let before = -1n; before < executor.at.parent.height;) {
        before = executor.at.parent.height;
        for (const read of sources)
          for await (const found of read(executor.at.parent.height)) {
            const block = decodeBlock(found.block);
            const certificate = decodeCertificate(found.certificate);
            if (!block || !certificate || (await append(block, certificate)) !== undefined) break;
            onProgress?.(found.height);
          }
      }
      await this.#takeJournal(store);
      const { height, timeMs } = executor.at.parent;
      const blockTimeMs = height === 0n ? undefined : timeMs;
      return { height, blockTimeMs, replayed: Number(height - first) };
    });
    const known = await Promise.all(logs.map(findNewestHeight));
    const newestHeight = known.reduce(largest, largest(replayed.height, this.findSalvagedHeight()));
    return { ...replayed, newestHeight, damaged: this.damaged };
  }

  findSalvagedHeight(): bigint {
    return this.salvaged.map((store) => store.tip()?.height ?? 0n).reduce(largest, 0n);
  }

  /** The transactions that the newest store had accepted, and not yet put into a block. */
  async #takeJournal(store: BlockStore): Promise<void> {
    const entries = await this.salvaged[0]?.readJournal().catch((error: unknown) => {
      if (!isStoreDamage(error)) throw error;
    });
    if (!entries) return;
    await store.dropJournal((await store.readJournal()).map(({ id }) => id));
    await store.journalTxs(entries, true);
  }

  async run(): Promise<Assembled | undefined> {
    const { genesis, backup, needsSoundCopy } = this.#given;
    const copies = await listCopies(backup);
    for (const copy of copies) {
      if (!(await this.trySound(copy))) continue;
      const found = await this.replay(copy.logs);
      if (found.height >= this.findSalvagedHeight()) return found;
    }
    if (needsSoundCopy) return undefined;
    await this.unpack();
    const logs = backup === undefined ? [] : (await listChains(backup.repository)).slice(0, 1);
    const anew = await this.replay(logs);
    if (anew.height > 0n && anew.height === anew.newestHeight) return anew;
    // A node can go on with a damaged old block, which is better than losing the later ones.
    for (const copy of copies) {
      if (!(await this.unpack(copy))) continue;
      const damage = await inspectStore(this.fresh, { genesis, isBrief: true });
      if (damage === undefined) return this.replay(copy.logs);
    }
    return undefined;
  }
}

/** Undefined if no store can be made. Throws STORE_WRITE, WRONG_CHAIN, and what the disks say. */
export async function assembleStore(given: Assembly): Promise<Assembled | undefined> {
  const assembler = new Assembler(given);
  const removeWork = (): void => rmSync(assembler.work, { recursive: true, force: true });
  removeWork();
  try {
    if (given.hasOwnStore) await assembler.addSalvaged(given.dataDir);
    const found = await assembler.run();
    if (found !== undefined) renameSync(join(assembler.fresh, STORE_DIR), given.target);
    return found;
  } finally {
    for (const store of assembler.salvaged) await store.close();
    removeWork();
  }
}
