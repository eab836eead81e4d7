// The register's part in `busbar backup` and `busbar restore`.
import { chmodSync, existsSync, rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { DATA } from '../../../node/src/backup/files.js';
import { findSource, listPointPaths } from '../../../node/src/backup/findSource.js';
import { findBackupKey, findClosedLock } from '../../../node/src/backup/lock.js';
import type { Unlocked } from '../../../node/src/backup/manifest.js';
import { findNewestErasures, listRelated } from '../../../node/src/backup/related.js';
import { findBackupProblem, findState } from '../../../node/src/backup/state.js';
import { loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { listHeld, releaseHeld } from '../invoices/held.js';
import { recordRestore } from '../invoices/runTable.js';
import { findRegisterDir } from '../office/registerDir.js';
import { checkRegister, isRegisterDamage, repairIndexes } from '../register/checksums.js';
import { locateRegister, Register } from '../register/database.js';
import {
  addErasures,
  locateBackupErasures,
  parseErasures,
  readErasures,
} from '../register/erasureList.js';
import { BACKUP_BUSY_MS } from '../register/limits.js';
import { hasRegister, openRegister, useRegister } from '../office/openRegister.js';
import { listKeptGroups } from '../register/sources.js';
import { checkImported } from './importedFiles.js';
import { repairNodeFiles } from './nodeFiles.js';

/** A file of the backup, under its name in the restored folder. */
interface BackupFile {
  readonly name: string;
  readonly from: { readonly path: string };
}

export function recordBackup(register: Register, file: string, verb: 'REPLACE' | 'IGNORE'): void {
  const sql = `INSERT OR ${verb} INTO backups VALUES (?, ?)`;
  register.transact(() => register.run(sql, resolve(file), register.now()));
}

const LOCK_AGAIN_MS = 100;

/** Waits for a backup that another thread or process is making. Throws NOT_READY. */
export async function holdLock<Result>(
  dir: string,
  work: () => Promise<Result>,
  maxWaitMs = BACKUP_BUSY_MS,
): Promise<Result> {
  const lock = new Register(join(locateRegister(dir).folder, 'backup.lock'), Date.now);
  try {
    for (let waitedMs = 0; ; waitedMs += LOCK_AGAIN_MS) {
      try {
        lock.exec('PRAGMA busy_timeout = 0; BEGIN IMMEDIATE');
        break;
      } catch (error) {
        const isHeld = error instanceof ProtocolError && error.code === 'NOT_READY';
        if (!isHeld || waitedMs >= maxWaitMs) throw error;
        await setTimeout(LOCK_AGAIN_MS);
      }
    }
    return await work().finally(() => lock.exec('ROLLBACK'));
  } finally {
    lock.close();
  }
}

/** The register's small files. Its passwords go only into an encrypted backup. */
export function listFilesBeside(register: Register, { dataDir }: NodeOptions): BackupFile[] {
  const { erasures, passwords } = locateRegister(register.dir);
  const own = [erasures, ...(findClosedLock(dataDir) === undefined ? [] : [passwords])];
  return own.filter((path) => existsSync(path)).map((path) => nameFile(register, path));
}

const nameFile = ({ dir }: Register, path: string): BackupFile => ({
  name: relative(dir, path),
  from: { path },
});

/** The imported files for a whole backup, after it has repaired those that it can. */
async function listSoundImports(register: Register, { dataDir }: NodeOptions) {
  const repository = findState(dataDir, 'claim')?.repository;
  const hasBackup = repository !== undefined && findBackupProblem(dataDir) === undefined;
  const backups = hasBackup ? [{ repository, key: findBackupKey(dataDir) }] : [];
  const damaged = new Set(await checkImported(register, { dataDir, backups }));
  const kept = new Set(listKeptGroups(register).flatMap(({ hashes }) => hashes));
  const { sources } = locateRegister(register.dir);
  return [...kept.difference(damaged)].map((hash) => nameFile(register, join(sources, hash)));
}

/** Calls `save` with a consistent copy of the node's register, or with no files if it has none. */
export async function backUpRegister<Result>(
  from: {
    readonly config: string;
    readonly file: string;
    readonly dir?: string;
    readonly releases?: boolean;
  },
  save: (files: readonly BackupFile[]) => Promise<Result>,
): Promise<Result> {
  const { config, file, dir = findRegisterDir({ config }) } = from;
  if (dir === undefined || !hasRegister(dir)) return save([]);
  repairNodeFiles(dir);
  const { database, backupCopy } = locateRegister(dir);
  const copyAndSave = async (register: Register): Promise<Result> => {
    recordBackup(register, file, 'REPLACE');
    rmSync(backupCopy, { recursive: true, force: true });
    makeFolder(backupCopy);
    try {
      const copy = join(backupCopy, 'register.db');
      const held = listHeld(register);
      checkRegister(dir);
      register.run('VACUUM INTO ?', copy);
      chmodSync(copy, 0o600);
      const options = loadOptions(config);
      const result = await save([
        { name: relative(dir, database), from: { path: copy } },
        ...listFilesBeside(register, options),
        ...(await listSoundImports(register, options)),
      ]);
      if (from.releases !== false) releaseHeld(register, held);
      return result;
    } finally {
      rmSync(backupCopy, { recursive: true, force: true });
    }
  };
  return holdLock(dir, () => useRegister(dir, copyAndSave));
}

const listErasureFiles = (backups: readonly string[]): string[] =>
  backups.map(locateBackupErasures).filter((path) => existsSync(path));

/** Skips damaged lists, because a failing disk may be the reason to restore another copy. */
function salvageErasures(from: Unlocked): string[] {
  const beside = listErasureFiles(listPointPaths(from.repository)).flatMap((path) => {
    try {
      return readErasures(path);
    } catch (error) {
      if (error instanceof ProtocolError) return [];
      throw error;
    }
  });
  return [...beside, ...(parseErasures(findNewestErasures(from) ?? '') ?? [])];
}

/** For a restore: whether the register in an unpacked backup is sound, or could be repaired. */
export function isRegisterSound(dir: string): boolean {
  try {
    if (hasRegister(dir)) checkRegister(dir);
    return true;
  } catch (error) {
    if (!isRegisterDamage(error)) throw error;
    return repairIndexes(dir);
  }
}

/**
 * Erases again, in the unpacked backup in `dir`, whoever is on the list beside the backup or on the
 * given one. Returns the lists that it applied, or undefined if the backup has no register. Throws
 * NOT_FOUND, FILE_FORMAT.
 */
export async function restoreRegister(
  dir: string,
  { file, erasures }: { readonly file: string; readonly erasures?: string | undefined },
): Promise<readonly string[] | undefined> {
  if (!hasRegister(dir)) return undefined;
  const source = findSource(file);
  const beside = source.form === 'file' ? listErasureFiles([file]) : [];
  const lists = [...beside, ...(erasures === undefined ? [] : [erasures])];
  // The source may be an old copy, whose lists lack what the folder in use has recorded since.
  const dataDir = join(dir, DATA);
  const backups = [
    ...(source.form === 'file' ? [] : [source.repository]),
    ...listRelated(file, dir),
  ].map((repository) => ({ repository, key: findBackupKey(dataDir) }));
  const later = backups.flatMap(salvageErasures);
  addErasures(locateRegister(dir).erasures, [...lists.flatMap(readErasures), ...later]);
  const register = openRegister(dir);
  // Retention waits until the restored node has checked its clock.
  register.afterWrite = () => undefined;
  try {
    if (source.form !== 'folder') recordBackup(register, file, 'IGNORE');
    recordRestore(register);
    await checkImported(register, { dataDir, backups });
  } finally {
    register.close();
  }
  // A repository has brought its own newest list.
  return source.form === 'file' ? lists : [source.repository, ...lists];
}
