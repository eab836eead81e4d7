// The layout of a repository of continuous backups, and who may write to it (reliability D30).
//
//   owner                                the generation that writes here
//   lock, lock.spare                     the key of chunks and blocks, if they are encrypted
//   chunks/H/HASH                        the content of all files, shared between manifests
//   latest, TIME.point                   manifests of the register and the node's files
//   chain/GENERATION/NUMBER-HEIGHT.copy  manifests of the store
//   chain/GENERATION/HEIGHT.log          the blocks since then
//
// The node's thread calls these functions, so all access to the backup disk is asynchronous.
import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { lchown, mkdir, open, readdir, readFile, rename, stat, statfs } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ownerOf } from '../process/owner.js';
import { imageIn } from '../image/file.js';
import { recordDamage } from './damage.js';
import type { BackupKey } from './encryption.js';
import { adoptKey, findClosedLock, isKeyDamaged, LOCK_FILES, readLocks } from './lock.js';
import { BackupError, type Claim, findState, writeState } from './state.js';

export const OWNER = 'owner';
export const LATEST = 'latest';
export const POINT = '.point';
export const CHAIN = 'chain';
const LOCK_SETTLED_MS = 60_000;
const OWNER_HEAD = 'busbar backups 1 ';

/** Of the node's own disk, backups leave this part free, and at most so many bytes. */
const RESERVED_PART = 0.1;
const MAX_RESERVED_BYTES = 1e9;

export const locateChain = ({ repository, generation }: Omit<Claim, `is${string}`>): string =>
  join(repository, CHAIN, generation);

/** Gives `fallback` where the path does not exist. */
export const ifAbsent =
  <Value>(fallback: Value) =>
  (error: NodeJS.ErrnoException): Value => {
    if (error.code === 'ENOENT') return fallback;
    throw error;
  };

export const listNames = (folder: string): Promise<string[]> =>
  readdir(folder).catch(ifAbsent<string[]>([]));

export async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r');
  await handle.sync().finally(() => handle.close());
}

/** The generation that owns the repository: empty if the file is damaged, undefined if absent. */
export async function findOwner(repository: string): Promise<string | undefined> {
  const text = await readFile(join(repository, OWNER), 'utf8').catch(ifAbsent(undefined));
  if (text === undefined) return undefined;
  return text.startsWith(OWNER_HEAD) ? text.slice(OWNER_HEAD.length).trim() : '';
}

/** Root gives what it creates to the node's user. File systems without owners refuse that. */
async function handOver(path: string, dataDir: string): Promise<void> {
  const { uid, gid } = ownerOf(dataDir);
  if (process.getuid?.() === 0 && uid !== 0) await lchown(path, uid, gid).catch(() => undefined);
}

async function createFolder(path: string, dataDir: string): Promise<void> {
  if ((await stat(path).catch(ifAbsent(undefined))) !== undefined) return;
  await createFolder(dirname(path), dataDir);
  await mkdir(path, 0o700).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error;
  });
  await handOver(path, dataDir);
  await syncFolder(dirname(path));
}

async function writeSynced(path: string, text: string, dataDir: string): Promise<void> {
  const part = `${path}.${randomBytes(4).toString('hex')}.next`;
  const handle = await open(part, 'w', 0o600);
  await handle
    .writeFile(text)
    .then(() => handle.sync())
    .finally(() => handle.close());
  await handOver(part, dataDir);
  await rename(part, path);
  await syncFolder(dirname(path));
}

/** Names end with this many digits of the chain's id, and begin with a part of the node's key. */
const CHAIN_DIGITS = 8;

/**
 * Outside the node's folder, only encrypted backups begin. Those that an earlier release has begun
 * there go on until the operator has typed the recovery code.
 */
async function checkEncrypted(dataDir: string, { repository, isInside }: Claim): Promise<void> {
  if (findClosedLock(dataDir) !== undefined) return;
  const [folder, prefix] = [dirname(repository), basename(repository).slice(0, -CHAIN_DIGITS)];
  const place = await stat(folder).catch(ifAbsent(undefined));
  if (isInside && (place === undefined || place.dev === statSync(dataDir).dev)) return;
  if ((await listNames(folder)).some((name) => name.startsWith(prefix))) return;
  throw new BackupError(repository, { kind: 'unencrypted' });
}

export async function takeRepository(dataDir: string, claim: Claim): Promise<void> {
  await checkEncrypted(dataDir, claim);
  await createFolder(locateChain(claim), dataDir);
  await writeSynced(join(claim.repository, OWNER), `${OWNER_HEAD}${claim.generation}\n`, dataDir);
  const now = findState(dataDir, 'claim');
  if (now?.repository === claim.repository && now.generation === claim.generation)
    writeState(dataDir, 'claim', { ...claim, isTaken: true });
}

/**
 * Makes sure that this machine may write to the repository, and creates it at the first use. An
 * unmounted disk leaves an empty folder, which must not fill up with backups. Throws BACKUP_FAILING
 * and what the disk says.
 */
export async function checkOwnership(dataDir: string, claim: Claim): Promise<void> {
  const owner = await findOwner(claim.repository);
  if (owner === claim.generation && claim.isTaken) return;
  const isMounted = owner !== undefined || claim.mustExist !== true;
  if ((!claim.isTaken && isMounted) || (claim.isInside && owner === undefined))
    return takeRepository(dataDir, claim);
  throw new BackupError(claim.repository, { kind: owner === undefined ? 'missing' : 'taken' });
}

/** As `checkOwnership`. It also keeps the lock up to date, and returns the key for new contents. */
export async function prepareWriting(dataDir: string, claim: Claim): Promise<BackupKey> {
  const { repository } = claim;
  const locks = await readLocks(repository);
  // A machine from an older backup takes the folder's later lock, but never gives up its own key.
  const before = findState(dataDir, 'key');
  const usable = locks.filter(({ id }) => id === (before?.lock.id ?? id));
  if (locks.length > 0 ? adoptKey(usable, { dataDir }) === undefined : isKeyDamaged(dataDir))
    throw new BackupError(repository, { kind: 'locked' });
  await checkOwnership(dataDir, claim);
  const own = findState(dataDir, 'key');
  if (own === undefined) return undefined;
  const text = JSON.stringify(own.lock);
  const sound = locks.filter((lock) => JSON.stringify(lock) === text).length;
  if (sound < LOCK_FILES.length) {
    const names = await listNames(repository);
    // Otherwise another thread may be between the two files.
    const isSettled =
      LOCK_FILES.every((name) => names.includes(name)) &&
      Date.now() - own.lock.changedMs > LOCK_SETTLED_MS;
    if (sound > 0 && isSettled) recordDamage(dataDir, 'backup', { repaired: 1 });
    for (const name of LOCK_FILES) await writeSynced(join(repository, name), text, dataDir);
  }
  return Buffer.from(own.key, 'hex');
}

/** How much backups may still write before they take the node's space. */
export async function measureSpace(dataDir: string, repository: string) {
  const isOnSameDisk = (await stat(repository)).dev === statSync(dataDir).dev;
  if (!isOnSameDisk) return { isOnSameDisk, spareBytes: Number.POSITIVE_INFINITY };
  const { bavail, blocks, bsize } = await statfs(dataDir);
  // The next state checkpoint is written beside the present one.
  const imageBytes = statSync(imageIn(dataDir), { throwIfNoEntry: false })?.size ?? 0;
  const reservedBytes = Math.min(MAX_RESERVED_BYTES, blocks * bsize * RESERVED_PART) + imageBytes;
  return { isOnSameDisk, spareBytes: bavail * bsize - reservedBytes };
}

export interface StoreCopy {
  readonly path: string;
  readonly sequence: number;
  /** It has at least the blocks up to this height. */
  readonly height: bigint;
}

/** Newest first. */
export async function listStoreCopies(chain: string): Promise<StoreCopy[]> {
  const copies = (await listNames(chain)).flatMap((name) => {
    const [, sequence, height] = /^(\d+)-(\d+)\.copy$/.exec(name) ?? [];
    if (height === undefined) return [];
    return [{ path: join(chain, name), sequence: Number(sequence), height: BigInt(height) }];
  });
  return copies.sort((a, b) => b.sequence - a.sequence);
}

/** The folders of all generations, the owner's first. */
export async function listChains(repository: string): Promise<string[]> {
  const owner = await findOwner(repository);
  const names = await listNames(join(repository, CHAIN));
  return names
    .filter((name) => /^[0-9a-f]{16}$/.test(name))
    .sort((a, b) => Number(b === owner) - Number(a === owner))
    .map((generation) => locateChain({ repository, generation }));
}
