// Backups of a whole community: blocks, register, keys and options (docs/operators/backup.md). They
// are continuous where node.toml says so, and whole files otherwise.
import { existsSync, readdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { DAY_MS } from '../../../core/src/time.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain, type Explanation } from '../../../messages/src/explanation.js';
import { findClosedLock } from '../../../node/src/backup/lock.js';
import { measureSpace } from '../../../node/src/backup/repository.js';
import { saveBackup } from '../../../node/src/backup/save.js';
import { measureFolder } from '../../../node/src/backup/saving.js';
import {
  type BackupProblem,
  findBackupProblem,
  findState,
  type SavedState,
} from '../../../node/src/backup/state.js';
import { keyFileOf, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { giveTo, ownerOf } from '../../../node/src/process/owner.js';
import { STORE_DIR } from '../../../node/src/store/storeDir.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { listHeld } from '../invoices/held.js';
import { findInvitationMs } from '../neighbours/invitations.js';
import { locateRegister, type Register } from '../register/database.js';
import { findSettings } from '../register/settings.js';
import { isDateTrusted } from '../register/trustedDate.js';
import { createPrefix, findDevice, isContinuous, locateFolder } from './claim.js';
import { type BackupOffice, explainProblem, removeBackup, saveContinuous } from './continuous.js';
import { beginDownload } from './offsite.js';
import { backUpRegister } from './register.js';
import {
  type Backup,
  chooseDateMs,
  computeAgeMs,
  formatStamp,
  parseStamp,
  selectExpired,
  sortBackups,
} from './rotation.js';

export interface ContinuousBackups extends Pick<SavedState, 'bytes' | 'checkedMs' | 'damage'> {
  /** Why the backup is not up to date. */
  readonly problem?:
    | { readonly kind: BackupProblem['kind']; readonly why: Explanation }
    | undefined;
}

export interface BackupList {
  readonly folder: string;
  /** If so, the backups are lost together with the community's disk. */
  readonly isOnSameDisk: boolean;
  /** Whole files or restore points, newest first. Those dated in the future come last. */
  readonly backups: readonly Backup[];
  readonly continuous?: ContinuousBackups;
}

/** After this long a backup is made for the sake of the idle blocks alone. */
const MAX_AGE_MS = 7 * DAY_MS;

/** It answers from the node's own disk, because the backup disk may hang. */
function listContinuous(folder: string, { dataDir }: NodeOptions, nowMs: number): BackupList {
  const found = findState(dataDir, 'saved');
  const saved = found !== undefined && dirname(found.repository) === folder ? found : undefined;
  const { points = [], bytes = 0, checkedMs = 0, isOnSameDisk = false, damage } = saved ?? {};
  const trouble = findBackupProblem(dataDir);
  const problem = trouble && { kind: trouble.kind, why: explainProblem(folder, trouble) };
  const continuous = { bytes, checkedMs, damage, problem };
  return { folder, isOnSameDisk, backups: sortBackups(points, nowMs), continuous };
}

export function listWholeFiles(folder: string, options: NodeOptions): Backup[] {
  const form = new RegExp(`^${createPrefix(options)}([-0-9T.]{23}Z)\\.backup$`);
  const isFolder = existsSync(`${folder}/`);
  return (isFolder ? readdirSync(folder) : []).flatMap((name) => {
    const madeMs = parseStamp(form.exec(name)?.[1] ?? '');
    if (Number.isNaN(madeMs)) return [];
    const bytes = statSync(join(folder, name), { throwIfNoEntry: false })?.size;
    return bytes === undefined ? [] : [{ name, madeMs, bytes }];
  });
}

export function listBackups({ config, register }: BackupOffice): BackupList {
  const options = loadOptions(config);
  const folder = locateFolder(config, options);
  if (isContinuous(options)) return listContinuous(folder, options, register.now());
  return {
    folder,
    isOnSameDisk: findDevice(folder) === findDevice(resolve(register.dir)),
    backups: sortBackups(listWholeFiles(folder, options), register.now()),
  };
}

function rotate(office: BackupOffice): void {
  const { register } = office;
  if (!isDateTrusted(register)) return;
  const { folder, backups } = listBackups(office);
  for (const { name } of selectExpired(backups, register.now()))
    removeBackup(register, join(folder, name));
}

/** An interrupted backup leaves its part behind. */
function removeParts(folder: string, prefix: string): void {
  for (const name of readdirSync(folder))
    if (name.startsWith(prefix) && name.endsWith('.backup.part')) rmSync(join(folder, name));
}

async function writeWholeFile(office: BackupOffice, options: NodeOptions): Promise<Backup> {
  const { config, register } = office;
  const { folder, backups } = listBackups(office);
  const madeMs = chooseDateMs(backups, register.now());
  const prefix = createPrefix(options);
  const name = `${prefix}${formatStamp(madeMs)}.backup`;
  const file = join(folder, name);
  const isNewFolder = !existsSync(folder);
  makeFolder(folder);
  const password = findKeptPassword(keyFileOf(options));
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
  return { name, madeMs, bytes: statSync(file).size };
}

/**
 * When it resolves, a backup holds the register and all blocks. The node may be running. Throws
 * BACKUP_FAILING, STORE_WRITE, FILE_FORMAT, NOT_READY, KEY_FILE.
 */
export async function backUpCommunity(
  office: BackupOffice,
  { isChecked = false } = {},
): Promise<Backup> {
  office.onProgress?.('backup', 0, 1);
  const options = loadOptions(office.config);
  const backup = isContinuous(options)
    ? present(await saveContinuous(office, { what: 'point', isChecked }), 'a point was made')
    : await writeWholeFile(office, options);
  office.onProgress?.('backup', 1, 1);
  return backup;
}

/**
 * Returns a temporary whole backup. It lies among the uploads, which an erasure and each start of
 * the console delete. Throws NOT_READY unless backups are encrypted, and STORE_WRITE.
 */
export async function writeDownload({ config, register }: BackupOffice) {
  const options = loadOptions(config);
  if (findClosedLock(options.dataDir) === undefined)
    throw new ExplainedError('NOT_READY', explain('errors.backup.notEncrypted'));
  const { folder, uploads } = locateRegister(register.dir);
  const bytes = measureFolder(join(options.dataDir, STORE_DIR)) + 2 * measureFolder(folder);
  if (bytes > (await measureSpace(options.dataDir, folder)).spareBytes)
    throw new ExplainedError('STORE_WRITE', explain('errors.console.diskFull'));
  const name = `${createPrefix(options)}${formatStamp(register.now())}.backup`;
  const [file, password] = [join(uploads, name), findKeptPassword(keyFileOf(options))];
  makeFolder(uploads);
  const recordDownload = beginDownload(register);
  // The download may never arrive, so it releases no document.
  await backUpRegister({ config, file, dir: register.dir, releases: false }, (files) =>
    saveBackup(file, { config, password, register: files, hasBlocks: true }),
  );
  recordDownload();
  return { name, file };
}

function findChangeMs({ dir }: Register): number {
  const { database, log } = locateRegister(dir);
  const files = [database, log].map((path) => statSync(path, { throwIfNoEntry: false }));
  return Math.ceil(Math.max(...files.map((file) => (file?.size ? file.mtimeMs : 0))));
}

/**
 * Makes a backup if the last one is a day old and something has changed since, if a document waits
 * for one, and once a neighbour has joined: a restore insists on those that its backup knows.
 */
export async function backUpIfDue(office: BackupOffice): Promise<Backup | undefined> {
  const { config, register } = office;
  const options = loadOptions(config);
  if (listHeld(register).runs.length > 0) return backUpCommunity(office);
  if (isContinuous(options)) {
    const savedMs = findState(options.dataDir, 'saved')?.invitationMs ?? 0;
    return saveContinuous(office, { what: findInvitationMs(config) > savedMs ? 'point' : 'due' });
  }
  const { folder, backups } = listBackups(office);
  const [last] = backups;
  if (last === undefined) return backUpCommunity(office);
  const ageMs = computeAgeMs(backups, register.now());
  const savedMs = statSync(join(folder, last.name)).mtimeMs;
  if (findInvitationMs(config) > savedMs) return backUpCommunity(office);
  if (ageMs < DAY_MS) return undefined;
  // In a prepaid market every period moves money on the chain.
  const hasChanged = findSettings(register) === undefined || findChangeMs(register) > savedMs;
  return hasChanged || ageMs >= MAX_AGE_MS ? backUpCommunity(office) : undefined;
}
