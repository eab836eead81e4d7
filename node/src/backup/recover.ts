// Takes a node's files and its newest blocks out of a repository. Whichever register is asked for,
// the blocks are the newest, because a sole validator would otherwise sign their heights again.
import { copyFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader } from '../../../core/src/header.js';
import { readGenesisFile } from '../process/genesisFile.js';
import { hasStore, withStore } from '../store/stopped.js';
import { type Assembled, assembleStore, type Replayed } from './assemble.js';
import { inspectStore } from './checkStore.js';
import { DATA, GENESIS, isOfRegister, STORE } from './files.js';
import type { Source } from './findSource.js';
import { adoptKey, readLocks, requireKey, type Unlocking } from './lock.js';
import { findNewestHeight } from './logFile.js';
import {
  findChunk,
  findManifest,
  type Manifest,
  readFiles,
  type StoredFile,
  type Unlocked,
} from './manifest.js';
import type { TakeFile } from './pack.js';
import { ERASURES, listNewestFirst, listRelated } from './related.js';
import { LATEST, listChains } from './repository.js';

export interface Recovered extends Assembled {
  readonly form: Source['form'];
  /** When the restored register was saved; undefined for a whole file. */
  readonly registerMs: number | undefined;
  /** The register is the last one that reached the backup. */
  readonly isRegisterNewest: boolean;
}

/** The folder that is being restored. */
export interface Target extends Unlocking {
  readonly folder: string;
  /** Each call gives a writer for one more set of files. */
  readonly createTake: () => TakeFile;
  readonly isRegisterSound?: ((folder: string) => boolean) | undefined;
  /** Called for each block that is executed again. */
  readonly onProgress?: ((height: bigint) => void) | undefined;
}

/** Undefined if no store can be made. */
function recoverChain(
  backup: Unlocked,
  { folder, onProgress }: Target,
): Promise<Assembled | undefined> {
  const genesis = readGenesisFile(join(folder, GENESIS));
  return assembleStore({
    genesis,
    backup,
    dataDir: join(folder, DATA),
    target: join(folder, STORE),
    onProgress,
  });
}

function findWholeManifest(from: Unlocked, path: string): Manifest | undefined {
  const manifest = findManifest(path);
  const isWhole = (hash: string): boolean => findChunk(from, hash) !== undefined;
  return manifest?.files.every(({ chunks }) => chunks.every(isWhole)) ? manifest : undefined;
}

/** Lists the manifests of the node's files that are whole, newest first, and notes the others. */
function* listWhole(from: Unlocked, damaged: string[]): Generator<readonly [string, Manifest]> {
  for (const path of listNewestFirst(from.repository)) {
    const manifest = findWholeManifest(from, path);
    if (manifest === undefined) damaged.push(path);
    else yield [path, manifest];
  }
}

/** The newest list of erasures applies to an older register too. */
const isFromPoint = ({ name }: StoredFile): boolean => isOfRegister(name) && name !== ERASURES;

/** Unpacks the node's newest files, with the register of `point` or else the newest sound one. */
async function unpackFiles(from: Unlocked, point: string | undefined, target: Target) {
  const damaged: string[] = [];
  let newest: Manifest | undefined;
  for (const [path, manifest] of listWhole(from, damaged)) {
    newest ??= manifest;
    const wanted = point === undefined ? manifest : findWholeManifest(from, point);
    if (wanted === undefined) break;
    await readFiles(from, wanted.files.filter(isFromPoint), target.createTake());
    if (target.isRegisterSound?.(target.folder) !== false) {
      const others = newest.files.filter((file) => !isFromPoint(file));
      await readFiles(from, others, target.createTake());
      return { wanted, damaged, isNewest: wanted.sequence === newest.sequence };
    }
    if (point !== undefined) break;
    rmSync(join(target.folder, 'register'), { recursive: true });
    damaged.push(path);
  }
  throw refuseBackup(point ?? from.repository);
}

const refuseBackup = (path: string): ProtocolError =>
  new ProtocolError('FILE_FORMAT', `${path} is damaged or incomplete: restore another backup`);

/** Throws FILE_FORMAT, NOT_ALLOWED, STORE_WRITE. */
export async function recoverFromRepository(
  source: Exclude<Source, { form: 'file' }>,
  target: Target,
): Promise<Recovered> {
  const { repository, form } = source;
  const locks = await readLocks(repository);
  const from = { repository, key: locks[0] && requireKey(repository, locks, target) };
  const point = source.form === 'point' ? source.file : undefined;
  const { wanted, damaged, isNewest } = await unpackFiles(from, point, target);
  const chain = await recoverChain(from, target);
  if (chain === undefined) throw refuseBackup(repository);
  // The source may be an old copy of the folder that the community goes on using.
  const best = await takeNewerBlocks(chain, repository, target);
  return {
    ...best,
    form,
    registerMs: wanted.madeMs,
    isRegisterNewest: best === chain && damaged.length === 0 && isNewest,
    damaged: [...damaged, ...best.damaged],
  };
}

function readTip(dataDir: string): Promise<Replayed> {
  return withStore(dataDir, async (store) => {
    const height = store.tip()?.height ?? 0n;
    const header = store.header(height);
    return { height, blockTimeMs: header && decodeHeader(header)?.time, replayed: 0 };
  });
}

/** Earlier releases wrote a file without checking the store. Its blocks may still be sound. */
async function rebuildIfDamaged({ folder, onProgress }: Target): Promise<Replayed> {
  const [dataDir, store] = [join(folder, DATA), join(folder, STORE)];
  const [genesis, target] = [readGenesisFile(join(folder, GENESIS)), `${store}.rebuilt`];
  const isSound = (await inspectStore(dataDir, { genesis })) === undefined;
  const found =
    isSound || (await assembleStore({ genesis, dataDir, target, hasOwnStore: true, onProgress }));
  if (typeof found !== 'object') return readTip(dataDir);
  rmSync(store, { recursive: true });
  renameSync(target, store);
  return found;
}

/** Replaces the blocks of an unpacked file by newer ones, if a repository is at hand. */
export async function completeFile(file: string, target: Target): Promise<Recovered> {
  const { folder } = target;
  const register = { form: 'file', registerMs: undefined, isRegisterNewest: false } as const;
  if (target.isRegisterSound?.(folder) === false) throw refuseBackup(file);
  const none = { height: 0n, blockTimeMs: undefined, replayed: 0, newestHeight: 0n, damaged: [] };
  if (!hasStore(join(folder, DATA))) return { ...register, ...none };
  const own = await rebuildIfDamaged(target);
  const chain = { ...none, ...own, newestHeight: own.height };
  return { ...register, ...(await takeNewerBlocks(chain, file, target)) };
}

async function takeNewerBlocks(own: Assembled, source: string, target: Target) {
  const { folder } = target;
  let best = own;
  // The genesis file belongs to the blocks, because a repair of the clock adds to it.
  const paths = [STORE, GENESIS].map((name) => join(folder, name));
  for (const repository of listRelated(source, folder)) {
    // Without its key it counts as damaged, so the operator decides about its newer blocks.
    const from = { repository, key: adoptKey(await readLocks(repository), target) };
    const [chain] = await listChains(repository);
    const newestHeight = chain === undefined ? 0n : await findNewestHeight(chain);
    if (newestHeight <= best.newestHeight) continue;
    for (const path of paths) renameSync(path, `${path}.file`);
    const { files = [] } = findWholeManifest(from, join(repository, LATEST)) ?? {};
    const genesis = files.filter(({ name }) => name === GENESIS);
    if (genesis.length > 0) await readFiles(from, genesis, target.createTake());
    else copyFileSync(join(folder, `${GENESIS}.file`), join(folder, GENESIS));
    const found = await recoverChain(from, target);
    const isNewer = found !== undefined && found.height > best.height;
    for (const path of paths) {
      rmSync(isNewer ? `${path}.file` : path, { recursive: true, force: true });
      if (!isNewer) renameSync(`${path}.file`, path);
    }
    best = isNewer ? found : { ...best, newestHeight, damaged: [repository] };
  }
  return best;
}
