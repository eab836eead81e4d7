// Takes a node's files and its newest blocks out of a repository. Whichever register is asked for,
// the blocks are the newest, because a sole validator would otherwise sign their heights again.
import { copyFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader } from '../../../core/src/header.js';
import { readGenesisFile } from '../process/genesisFile.js';
import { hasStore, withStore } from '../store/stopped.js';
import { DATA, GENESIS, isOfRegister, STORE } from './files.js';
import type { Source } from './findSource.js';
import { adoptKey, readLocks, requireKey, type Unlocking } from './lock.js';
import { findNewestHeight } from './logFile.js';
import { findChunk, findManifest, type Manifest, readFiles, type Unlocked } from './manifest.js';
import type { TakeFile } from './pack.js';
import { ERASURES, listNewestFirst, listRelated } from './related.js';
import { type Replayed, replayLogs } from './replay.js';
import { LATEST, listChains, listStoreCopies } from './repository.js';

export interface Recovered extends Replayed {
  readonly form: Source['form'];
  /** The highest block that the backup is known to have held. Above `height`, blocks are lost. */
  readonly newestHeight: bigint;
  /** When the restored register was saved; undefined for a whole file. */
  readonly registerMs: number | undefined;
  /** The register is the last one that reached the backup. */
  readonly isRegisterNewest: boolean;
  /** Parts of the repository that were skipped. */
  readonly damaged: readonly string[];
}

/** The folder that is being restored. */
export interface Target extends Unlocking {
  readonly folder: string;
  /** Each call gives a writer for one more set of files. */
  readonly createTake: () => TakeFile;
}

type RecoveredChain = Replayed & Pick<Recovered, 'newestHeight' | 'damaged'>;

const isDamage = (error: unknown): boolean =>
  error instanceof ProtocolError && ['FILE_FORMAT', 'STORE_DAMAGED'].includes(error.code);

/** Undefined if no copy of the store is whole. */
async function recoverChain(from: Unlocked, target: Target) {
  const { folder, createTake } = target;
  const genesis = readGenesisFile(join(folder, GENESIS));
  const chains = await listChains(from.repository);
  const damaged: string[] = [];
  for (const chain of chains)
    for (const { path } of await listStoreCopies(chain)) {
      try {
        const files = findManifest(path)?.files;
        if (files === undefined) throw new ProtocolError('FILE_FORMAT', `${path} is damaged`);
        await readFiles(from, files, createTake());
        // A restored machine may have logged blocks before it had copied its store.
        const logs = [...new Set([chain, chains[0] ?? chain])];
        const replayed = await replayLogs(join(folder, DATA), genesis, logs);
        let newestHeight = replayed.height;
        for (const height of await Promise.all(logs.map(findNewestHeight)))
          if (height > newestHeight) newestHeight = height;
        return { ...replayed, newestHeight, damaged } satisfies RecoveredChain;
      } catch (error) {
        if (!isDamage(error)) throw error;
        damaged.push(path);
        rmSync(join(folder, STORE), { recursive: true, force: true });
      }
    }
  return undefined;
}

function findWholeManifest(from: Unlocked, path: string): Manifest | undefined {
  const manifest = findManifest(path);
  const isWhole = (hash: string): boolean => findChunk(from, hash) !== undefined;
  return manifest?.files.every(({ chunks }) => chunks.every(isWhole)) ? manifest : undefined;
}

/** The newest manifest of the node's files that is whole. */
function selectNewest(from: Unlocked) {
  const damaged: string[] = [];
  for (const path of listNewestFirst(from.repository)) {
    const manifest = findWholeManifest(from, path);
    if (manifest !== undefined) return { manifest, damaged };
    damaged.push(path);
  }
  throw refuseDamaged(from.repository);
}

const refuseDamaged = (path: string): ProtocolError =>
  new ProtocolError('FILE_FORMAT', `${path} is damaged or incomplete: restore another backup`);

/** Throws FILE_FORMAT, NOT_ALLOWED, STORE_WRITE. */
export async function recoverFromRepository(
  source: Exclude<Source, { form: 'file' }>,
  target: Target,
): Promise<Recovered> {
  const { repository, form } = source;
  const locks = await readLocks(repository);
  const from = { repository, key: locks[0] && requireKey(repository, locks, target) };
  const { manifest: newest, damaged } = selectNewest(from);
  const wanted = source.form === 'point' ? findWholeManifest(from, source.file) : newest;
  if (wanted === undefined) throw refuseDamaged(source.form === 'point' ? source.file : repository);
  // The newest list of erasures applies to an older register too.
  const isFromPoint = (name: string): boolean => isOfRegister(name) && name !== ERASURES;
  const files = [
    ...newest.files.filter(({ name }) => !isFromPoint(name)),
    ...wanted.files.filter(({ name }) => isFromPoint(name)),
  ];
  await readFiles(from, files, target.createTake());
  const chain = await recoverChain(from, target);
  if (chain === undefined) throw refuseDamaged(repository);
  // The source may be an old copy of the folder that the community goes on using.
  const best = await takeNewerBlocks(chain, repository, target);
  return {
    ...best,
    form,
    registerMs: wanted.madeMs,
    isRegisterNewest: best === chain && damaged.length === 0 && wanted.sequence === newest.sequence,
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

/** Replaces the blocks of an unpacked file by newer ones, if a repository is at hand. */
export async function completeFile(file: string, target: Target): Promise<Recovered> {
  const { folder } = target;
  const register = { form: 'file', registerMs: undefined, isRegisterNewest: false } as const;
  const none = { height: 0n, blockTimeMs: undefined, replayed: 0, newestHeight: 0n, damaged: [] };
  if (!hasStore(join(folder, DATA))) return { ...register, ...none };
  const own = await readTip(join(folder, DATA));
  const chain = { ...none, ...own, newestHeight: own.height };
  return { ...register, ...(await takeNewerBlocks(chain, file, target)) };
}

async function takeNewerBlocks(own: RecoveredChain, source: string, target: Target) {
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
