// One save into a repository: the store, the other files, and the upkeep that follows. Only one may
// be under way, and never in the node's thread. It writes chunks first, then the manifests that
// name them, and deletes last, so a crash leaves at most chunks that nothing needs.
import { readdirSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { STORE_DIR } from '../store/storeDir.js';
import { Chunks } from './chunks.js';
import { copyAndVerify } from './copyStore.js';
import { findStoreDamage, recordDamage } from './damage.js';
import type { BackupKey } from './encryption.js';
import { listPointPaths } from './findSource.js';
import { findNewestHeight, trimLog } from './logFile.js';
import { findManifest, type Manifest, type Unlocked, writeManifest } from './manifest.js';
import type { PackedFile } from './pack.js';
import { PART } from './replaceShared.js';
import {
  checkOwnership,
  findOwner,
  LATEST,
  listChains,
  listStoreCopies,
  locateChain,
  measureSpace,
  prepareWriting,
  takeRepository,
} from './repository.js';
import { BackupError, type Claim, findState } from './state.js';
import { useStoreFiles } from './store.js';

/** Backups stay below twice the node's data. The rest is left for the next day's block log. */
const MAX_SIZE_RATIO = 1.75;

export interface SavingOptions {
  readonly dataDir: string;
  readonly claim: Claim;
  /** The highest that this machine has used. */
  readonly lastSequence: number;
  readonly madeMs: number;
  readonly onChunk?: (() => void) | undefined;
  /** Called before a long step that reports no progress, and does not touch the backup's disk. */
  readonly onSilence?: (() => void) | undefined;
}

export function measureFolder(folder: string): number {
  if (statSync(folder, { throwIfNoEntry: false }) === undefined) return 0;
  return readdirSync(folder, { withFileTypes: true }).reduce((sum, entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sum + measureFolder(path);
    return sum + (statSync(path, { throwIfNoEntry: false })?.size ?? 0);
  }, 0);
}

/** A machine makes its generation's folder before it takes over, so any other owner is damage. */
async function repairOwner(dataDir: string, claim: Claim): Promise<void> {
  const { repository, generation, isTaken } = claim;
  const owner = await findOwner(repository);
  if (!isTaken || owner === undefined || owner === generation) return;
  if ((await listChains(repository)).some((chain) => basename(chain) === owner)) return;
  if (findManifest(join(repository, LATEST))?.generation !== generation) return;
  await takeRepository(dataDir, claim);
  recordDamage(dataDir, 'backup', { repaired: 1 });
}

export class Saving {
  readonly chunks: Chunks;
  readonly from: Unlocked;
  readonly isOnSameDisk: boolean;
  /** As it was before this save. */
  readonly latest: Manifest | undefined;
  /** Above that of every earlier save, also of other machines. */
  readonly sequence: number;
  readonly #options: SavingOptions;
  readonly #repository: string;
  readonly #chain: string;

  private constructor(
    options: SavingOptions,
    space: Awaited<ReturnType<typeof measureSpace>>,
    key: BackupKey,
  ) {
    const { claim, onChunk } = options;
    this.#options = options;
    this.#repository = claim.repository;
    this.from = { repository: claim.repository, key };
    this.#chain = locateChain(claim);
    this.isOnSameDisk = space.isOnSameDisk;
    this.chunks = new Chunks(claim.repository, { spareBytes: space.spareBytes, key, onChunk });
    this.latest = findManifest(join(claim.repository, LATEST));
    this.sequence = Math.max(options.lastSequence, this.latest?.sequence ?? 0) + 1;
  }

  /** All methods throw BACKUP_FAILING, and what the disk says. */
  static async begin(options: SavingOptions): Promise<Saving> {
    const { dataDir, claim, lastSequence } = options;
    await repairOwner(dataDir, claim);
    const key = await prepareWriting(dataDir, claim);
    const saving = new Saving(options, await measureSpace(dataDir, claim.repository), key);
    const { latest } = saving;
    if (latest?.generation === claim.generation && latest.sequence > lastSequence)
      throw new BackupError(claim.repository, { kind: 'ahead' });
    saving.chunks.encryptEarlier();
    return saving;
  }

  /** Whether a restore would find a copy of the store. */
  async hasStore(): Promise<boolean> {
    const [copy] = await listStoreCopies(this.#chain);
    const files = copy && findManifest(copy.path)?.files;
    return files !== undefined && this.chunks.hasAll(files);
  }

  /** Returns a manifest that `commit` can write. */
  storeFiles(files: readonly PackedFile[], earlier = this.latest): Manifest {
    const { claim, madeMs } = this.#options;
    const stored = this.chunks.store(files, earlier?.files ?? []);
    return { generation: claim.generation, sequence: this.sequence, madeMs, files: stored };
  }

  async commit(path: string, manifest: Manifest): Promise<void> {
    await checkOwnership(this.#options.dataDir, this.#options.claim);
    writeManifest(path, manifest);
  }

  /** The newest copy of the store that was verified, or else the oldest. */
  async #findAnchor() {
    const copies = (await listStoreCopies(this.#chain)).map((copy) => ({
      ...copy,
      manifest: findManifest(copy.path),
    }));
    return copies.find(({ manifest }) => manifest?.isVerified) ?? copies.at(-1);
  }

  async #storeCopy(height: bigint, genesis: Genesis | undefined): Promise<Manifest> {
    const { dataDir, onChunk, onSilence } = this.#options;
    if (genesis === undefined) {
      const [newest] = await listStoreCopies(this.#chain);
      const earlier = newest && findManifest(newest.path);
      return useStoreFiles(dataDir, async (files) => this.storeFiles(files, earlier));
    }
    const anchor = (await this.#findAnchor())?.manifest;
    const sound = anchor?.isVerified ? anchor : undefined;
    return copyAndVerify({
      dataDir,
      genesis,
      height,
      sound,
      from: this.from,
      store: (files) => this.storeFiles(files, sound),
      onStep: (isSilent) => (isSilent ? onSilence?.() : onChunk?.()),
    });
  }

  /**
   * Afterwards the backup holds every block that the store had when this began. With `genesis`, it
   * verifies the new copy, which only then can replace the last sound one.
   */
  async copyStore(genesis?: Genesis): Promise<void> {
    const { dataDir } = this.#options;
    const found = findState(dataDir, 'log');
    const log = found?.name === basename(this.#repository) ? found : undefined;
    const hadCopy = await this.hasStore();
    // While the log has all blocks, a damaged store has nothing to add.
    const isNeedless = (): boolean =>
      hadCopy && log !== undefined && !log.problem && findStoreDamage(dataDir) !== undefined;
    if (genesis === undefined && isNeedless()) return;
    const noted = BigInt(log?.height ?? 0);
    const manifest = await this.#storeCopy(noted, genesis).catch((error: unknown) => {
      if (!(error instanceof ProtocolError) || error.code !== 'STORE_DAMAGED') throw error;
      recordDamage(dataDir, 'store', { remaining: [error.message] });
      if (!isNeedless()) throw error;
    });
    if (!manifest || (!manifest.isVerified && isNeedless())) return;
    // The store was deleted, so that the node fetches its blocks again.
    if (manifest.files.length === 0 && (await listStoreCopies(this.#chain)).length > 0) return;
    const height = manifest.files.length === 0 ? 0n : noted;
    await this.commit(join(this.#chain, `${this.sequence}-${height}.copy`), manifest);
    await this.keepCopies(2);
    if (!manifest.isVerified) return;
    // The run of an earlier machine is needless once this one has passed it.
    for (const chain of await listChains(this.#repository))
      if (chain !== this.#chain && (await findNewestHeight(chain)) <= height)
        rmSync(chain, { recursive: true, force: true });
  }

  /** Keeps so many copies of the store, the last sound one, and the log since the oldest. */
  async keepCopies(count: number): Promise<void> {
    const [copies, anchor] = [await listStoreCopies(this.#chain), await this.#findAnchor()];
    const kept = copies.filter(({ path }, i) => i < count || path === anchor?.path);
    for (const copy of copies) if (!kept.includes(copy)) rmSync(copy.path, { force: true });
    const oldest = kept.at(-1);
    if (oldest !== undefined) await trimLog(this.#chain, oldest.height);
  }

  async #listManifests(): Promise<string[]> {
    const paths = [join(this.#repository, LATEST), ...listPointPaths(this.#repository)];
    for (const chain of await listChains(this.#repository))
      for (const { path } of await listStoreCopies(chain)) paths.push(path);
    return paths;
  }

  /** Deletes what no manifest needs. */
  async sweep(): Promise<void> {
    const needed = (await this.#listManifests()).flatMap((path) => findManifest(path)?.files ?? []);
    // A disk that vanished meanwhile, or another machine, would make needed chunks look unused.
    await checkOwnership(this.#options.dataDir, this.#options.claim);
    this.chunks.sweep(needed);
    for (const folder of [this.#repository, this.#chain])
      for (const name of readdirSync(folder))
        if (name.endsWith(PART)) rmSync(join(folder, name), { force: true });
  }

  /** The manifests that cannot be restored. */
  async listBroken(): Promise<string[]> {
    return (await this.#listManifests()).filter((path) => {
      const files = findManifest(path)?.files;
      if (files !== undefined) return !this.chunks.hasAll(files);
      return statSync(path, { throwIfNoEntry: false }) !== undefined;
    });
  }

  /**
   * Gives up the older copy of the store, and then calls `dropPoint` while it returns true, until
   * the backups are small enough. Returns their size.
   */
  async limitSize(registerBytes: number, dropPoint: () => boolean): Promise<number> {
    const dataBytes = measureFolder(join(this.#options.dataDir, STORE_DIR)) + registerBytes;
    for (let step = 0; ; step++) {
      await this.sweep();
      const bytes = measureFolder(this.#repository);
      if (bytes <= MAX_SIZE_RATIO * dataBytes) return bytes;
      if (step === 0) await this.keepCopies(1);
      else if (!dropPoint()) return bytes;
    }
  }
}
