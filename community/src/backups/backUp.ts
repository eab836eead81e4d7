// Backups of a whole community: blocks, register, keys and options (docs/operators/backup.md).
import { existsSync, readdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { DAY_MS } from '../../../core/src/time.js';
import { toHex } from '../../../core/src/bytes.js';
import { saveBackup } from '../../../node/src/backup/save.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { giveTo, ownerOf } from '../../../node/src/process/owner.js';
import type { Office } from '../register/office.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { findInvitationMs } from '../neighbours/invitations.js';
import { backUpRegister } from './register.js';
import { locateRegister, type Register } from '../register/database.js';
import { locateBackupErasures } from '../register/erasureList.js';
import { findSettings } from '../register/settings.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { selectSurplus } from './rotation.js';

type BackupOffice = Pick<Office, 'config' | 'register' | 'onProgress'>;

export interface Backup {
  /** The name of the file in the folder. */
  readonly name: string;
  readonly madeMs: number;
  readonly bytes: number;
}

export interface BackupList {
  readonly folder: string;
  /** If so, the backups are lost together with the community's disk. */
  readonly isOnSameDisk: boolean;
  /** Newest first. */
  readonly backups: readonly Backup[];
}

/** After this long a backup is made for the sake of the idle blocks alone. */
const MAX_AGE_MS = 7 * DAY_MS;

function locateFolder(config: string): string {
  return resolve(loadOptions(config).console?.backups ?? join(dirname(config), 'backups'));
}

/** Communities may share a folder, so names begin with a part of the centre's public key. */
function createPrefix(config: string): string {
  return `busbar-${toHex(readKeyInfo(keyFileOf(loadOptions(config))).publicKey).slice(0, 8)}-`;
}

const formatStamp = (ms: number): string => new Date(ms).toISOString().replaceAll(':', '-');
const parseStamp = (stamp: string): number => Date.parse(stamp.replace(/T(..)-(..)-/, 'T$1:$2:'));

function findDevice(path: string): number {
  return existsSync(path) ? statSync(path).dev : findDevice(dirname(path));
}

export function listBackups({ config, register }: BackupOffice): BackupList {
  const folder = locateFolder(config);
  const form = new RegExp(`^${createPrefix(config)}([-0-9T.]{23}Z)\\.backup$`);
  const isFolder = existsSync(`${folder}/`);
  const backups = (isFolder ? readdirSync(folder) : []).flatMap((name) => {
    const madeMs = parseStamp(form.exec(name)?.[1] ?? '');
    if (Number.isNaN(madeMs)) return [];
    const bytes = statSync(join(folder, name), { throwIfNoEntry: false })?.size;
    return bytes === undefined ? [] : [{ name, madeMs, bytes }];
  });
  return {
    folder,
    isOnSameDisk: findDevice(folder) === findDevice(resolve(register.dir)),
    backups: backups.sort((a, b) => b.madeMs - a.madeMs),
  };
}

function rotate(office: BackupOffice): void {
  const { register } = office;
  const { folder, backups } = listBackups(office);
  for (const { name } of selectSurplus(backups)) {
    const file = join(folder, name);
    for (const path of [file, locateBackupErasures(file)]) rmSync(path, { force: true });
    register.transact(() => register.run('DELETE FROM backups WHERE path = ?', file));
  }
}

/** An interrupted backup leaves its part behind. */
function removeParts(folder: string, prefix: string): void {
  for (const name of readdirSync(folder))
    if (name.startsWith(prefix) && name.endsWith('.backup.part')) rmSync(join(folder, name));
}

/** The node may be running. Throws STORE_WRITE, FILE_FORMAT, NOT_READY, KEY_FILE. */
export async function backUpCommunity(office: BackupOffice): Promise<Backup> {
  const { config, register, onProgress } = office;
  onProgress?.('backup', 0, 1);
  const { folder, backups } = listBackups(office);
  // The newest backup must sort first, even after the clock was set back.
  const madeMs = Math.max(register.now(), (backups[0]?.madeMs ?? 0) + 1);
  const prefix = createPrefix(config);
  const name = `${prefix}${formatStamp(madeMs)}.backup`;
  const file = join(folder, name);
  const isNewFolder = !existsSync(folder);
  makeFolder(folder);
  const password = findKeptPassword(keyFileOf(loadOptions(config)));
  // The register is copied first, so the blocks hold every run that it knows as closed.
  await backUpRegister({ config, file, dir: register.dir }, (files) => {
    removeParts(folder, prefix);
    return saveBackup(file, { config, password, register: files, hasBlocks: true });
  });
  // A command that root runs must not lock the node's own user out of the folder.
  if (isNewFolder) giveTo(ownerOf(register.dir), folder);
  rotate(office);
  // The backup's own entries in the register do not count as a change.
  register.emptyLog();
  utimesSync(file, new Date(), new Date(findChangeMs(register) + 1));
  onProgress?.('backup', 1, 1);
  return { name, madeMs, bytes: statSync(file).size };
}

function findChangeMs({ dir }: Register): number {
  const { database } = locateRegister(dir);
  const files = [database, `${database}-wal`].map((path) =>
    statSync(path, { throwIfNoEntry: false }),
  );
  return Math.ceil(Math.max(...files.map((file) => (file?.size ? file.mtimeMs : 0))));
}

/**
 * Makes a backup if the last one is a day old and something has changed since, and also once a
 * neighbour has joined: a restore waits only for the neighbours that its backup knows.
 */
export async function backUpIfDue(office: BackupOffice): Promise<Backup | undefined> {
  const { register } = office;
  const { folder, backups } = listBackups(office);
  const [last] = backups;
  if (last === undefined) return backUpCommunity(office);
  const ageMs = register.now() - last.madeMs;
  const savedMs = statSync(join(folder, last.name)).mtimeMs;
  if (findInvitationMs(office.config) > savedMs) return backUpCommunity(office);
  if (ageMs < DAY_MS) return undefined;
  // In a prepaid market every period moves money on the chain.
  const hasChanged = findSettings(register) === undefined || findChangeMs(register) > savedMs;
  return hasChanged || ageMs >= MAX_AGE_MS ? backUpCommunity(office) : undefined;
}
