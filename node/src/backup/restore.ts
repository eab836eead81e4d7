// Makes the folder of a node out of its backup: whole, or not at all. It has no sign-state, so that
// its node listens first, and signs when that is safe (consensus 8.3, 8.4).
import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  createDirectories,
  makeDirectory,
  syncDirectory,
} from '../../../platform/src/directory.js';
import { giveTo, ownerOf } from '../process/owner.js';
import { writeFailed } from '../../../platform/src/trouble.js';
import { decryptFile } from './encryptedFile.js';
import { DATA, isOfNode, isOfRegister, isOfStore, OPTIONS, PASSWORD, SNAPSHOT } from './files.js';
import { findSource } from './findSource.js';
import { readPack, removeHalf, type TakeFile, writeWhole } from './pack.js';
import { completeFile, type Recovered, recoverFromRepository, type Target } from './recover.js';

/** Of everything but snapshot, register and blocks: a genesis file may have thousands of homes. */
const MAX_FILE_BYTES = 64 << 20;
/** The register has one for each file that was imported. */
const MAX_FILES = 10_000_000;

export interface Restored<State> {
  /** Where the password is, if the backup has one. */
  readonly password: string | undefined;
  /** What the node begins with, if the backup has a snapshot. */
  readonly state: State | undefined;
}

/** Begins the node of a folder with a snapshot. */
export type Begin<State> = (folder: string, snapshot: string) => Promise<State>;

interface Backup extends Pick<Target, 'keys' | 'isRegisterSound' | 'onProgress'> {
  readonly file: string;
}

const refuse = (why: string): ProtocolError => new ProtocolError('FILE_FORMAT', why);

/**
 * `backup` is a whole file, a folder of continuous backups, or a restore point in one. `dir` must
 * not be there, or be empty. Throws NOT_FOUND, FILE_FORMAT, USAGE, CONFIG, STORE_WRITE, and what
 * `begin` throws; NOT_ALLOWED for an encrypted backup without the keys of its recovery code.
 */
export async function restoreBackup<State>(
  backup: string | Backup,
  dir: string,
  begin: Begin<State>,
  /** Runs on the unpacked folder, before it gets its name. */
  finish?: (folder: string, recovered: Recovered) => void | Promise<void>,
): Promise<Restored<State>> {
  const { file, ...given }: Backup = typeof backup === 'string' ? { file: backup } : backup;
  const to = resolve(dir);
  if (existsSync(to) && readdirSync(to).length > 0)
    throw new ProtocolError(
      'CONFIG',
      `${to} is not empty: restore the backup into a new or empty folder`,
    );
  const owner = ownerOf(to);
  const beside = `${to}.part`;
  try {
    rmSync(beside, { recursive: true, force: true });
    makeDirectory(join(beside, DATA));
    const source = findSource(file);
    const target = {
      folder: beside,
      dataDir: join(beside, DATA),
      ...given,
      createTake: () => createTake(beside),
    };
    const has = (name: string): boolean => existsSync(join(beside, name));
    if (source.form === 'file') {
      await readPack(file, createTake(beside), decryptFile(file, target));
      if (!has(OPTIONS)) throw refuse(`${file}: not a node backup: it does not contain ${OPTIONS}`);
    }
    const recovered =
      source.form === 'file'
        ? await completeFile(file, target)
        : await recoverFromRepository(source, target);
    // Before it has its name: a folder without the state would not be made again.
    const snapshot = join(beside, SNAPSHOT);
    const state = has(SNAPSHOT) ? await begin(beside, snapshot) : undefined;
    rmSync(snapshot, { force: true });
    await finish?.(beside, recovered);
    rmSync(to, { recursive: true, force: true });
    renameSync(beside, to);
    syncDirectory(dirname(to));
    giveTo(owner, to);
    const password = join(to, PASSWORD);
    return { password: existsSync(password) ? password : undefined, state };
  } catch (cause) {
    removeHalf(beside);
    throw cause instanceof ProtocolError ? cause : writeFailed(to, cause);
  }
}

function createTake(beside: string): TakeFile {
  const names = new Set<string>();
  return async ({ name, size }, content) => {
    const mayBeLarge = name === SNAPSHOT || isOfRegister(name) || isOfStore(name);
    const isLarge = size > MAX_FILE_BYTES && !mayBeLarge;
    if (name !== PASSWORD && !isOfNode(name) && !mayBeLarge)
      throw refuse(`not a node backup: it contains the unexpected file ${name.slice(0, 100)}`);
    if (isLarge || names.has(name) || names.size === MAX_FILES)
      throw refuse(`${name} is too large, or appears twice in the backup`);
    names.add(name);
    const path = join(beside, name);
    createDirectories(dirname(path));
    await writeWhole(path, content);
    syncDirectory(dirname(path));
  };
}
