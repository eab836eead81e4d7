// Backups of a whole community: blocks, register, keys and options (docs/operators/backup.md).
import { dirname, join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain, type Explanation } from '../../../messages/src/explanation.js';
import { type Damage, listDamage } from '../../../node/src/backup/damage.js';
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
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { STORE_DIR } from '../../../node/src/store/storeDir.js';
import { explainDamage } from '../../../operator/src/doctor/damage.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { listHeld } from '../invoices/held.js';
import { findInvitationMs } from '../neighbours/invitations.js';
import { locateRegister, type Register } from '../register/database.js';
import { listSourcesOfHash } from '../register/sources.js';
import { createPrefix, locateFolder } from './claim.js';
import { type BackupOffice, explainProblem, saveContinuous } from './continuous.js';
import { beginDownload } from './offsite.js';
import { backUpRegister } from './register.js';
import { type Backup, formatStamp, sortBackups } from './rotation.js';

export interface ContinuousBackups extends Pick<SavedState, 'bytes' | 'checkedMs'> {
  /** What the checks of the last 30 days have found in the backup itself. */
  readonly damage?: { readonly files: number; readonly lostPoints: number } | undefined;
  /** Why the backup is not up to date. */
  readonly problem?:
    | { readonly kind: BackupProblem['kind']; readonly why: Explanation }
    | undefined;
}

export interface BackupList {
  readonly folder: string;
  /** If so, the backups are lost together with the community's disk. */
  readonly isOnSameDisk: boolean;
  /** Restore points, newest first. Those dated in the future come last. */
  readonly backups: readonly Backup[];
  readonly continuous: ContinuousBackups;
  /** What the checks have found on this machine's disk and on that of the backup. */
  readonly findings: readonly DamageFinding[];
}

export interface DamageFinding extends Pick<Damage, 'subject' | 'foundMs'> {
  readonly isRepaired: boolean;
  readonly why: readonly Explanation[];
}

function describeFinding(register: Register, damage: Damage): DamageFinding | undefined {
  const { subject, foundMs, remaining } = damage;
  const nameImport = (hash: string): string =>
    listSourcesOfHash(register, Buffer.from(hash, 'hex'))[0]?.name || hash;
  const why = explainDamage(damage, subject === 'imports' ? remaining.map(nameImport) : remaining);
  const isRepaired = subject === 'backup' || remaining.length === 0;
  return why.length === 0 ? undefined : { subject, foundMs, isRepaired, why };
}

/** It answers from the node's own disk, because the backup disk may hang. */
export function listBackups({ config, register }: BackupOffice): BackupList {
  const options = loadOptions(config);
  const folder = locateFolder(config, options);
  const found = findState(options.dataDir, 'saved');
  const saved = found !== undefined && dirname(found.repository) === folder ? found : undefined;
  const { points = [], bytes = 0, checkedMs = 0, isOnSameDisk = false } = saved ?? {};
  const notes = listDamage(options.dataDir);
  const own = notes.find(({ subject }) => subject === 'backup');
  const damage = own && { files: own.repaired, lostPoints: own.remaining.length };
  const trouble = findBackupProblem(options.dataDir);
  const problem = trouble && { kind: trouble.kind, why: explainProblem(folder, trouble) };
  const continuous = { bytes, checkedMs, damage, problem };
  const backups = sortBackups(points, register.now());
  const findings = notes.flatMap((note) => describeFinding(register, note) ?? []);
  return { folder, isOnSameDisk, backups, continuous, findings };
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
  const backup = await saveContinuous(office, { what: 'point', isChecked });
  office.onProgress?.('backup', 1, 1);
  return present(backup, 'a point was made');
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

/**
 * Makes a restore point if the last one is a day old, if a document waits for one, and once a
 * neighbour has joined: a restore insists on those that its backup knows.
 */
export async function backUpIfDue(office: BackupOffice): Promise<Backup | undefined> {
  const { config, register } = office;
  if (listHeld(register).runs.length > 0) return backUpCommunity(office);
  const savedMs = findState(loadOptions(config).dataDir, 'saved')?.invitationMs ?? 0;
  return saveContinuous(office, { what: findInvitationMs(config) > savedMs ? 'point' : 'due' });
}
