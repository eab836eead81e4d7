// Checks that Busbar can write to a folder for backups, and names the cause and the cure if not.
import { accessSync, constants, existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { isInContainer } from '../../../platform/src/container.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { MOUNT_TABLE, parseMountTable } from './mounts.js';

/** Their files all belong to the user that the mount names. `fuseblk` is exFAT or NTFS. */
const TYPES_WITHOUT_OWNERS = ['exfat', 'vfat', 'msdos', 'ntfs', 'fuseblk', 'cifs', 'smb3'];

function findRefusal(path: string, mode: number): string | undefined {
  try {
    accessSync(path, mode);
    return undefined;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

/** The folder itself, or the one above it that hides it from this user. */
const findLastVisible = (path: string): string =>
  findRefusal(path, constants.F_OK) === undefined ? path : findLastVisible(dirname(path));

function hasOwners(path: string): boolean {
  const table = existsSync(MOUNT_TABLE) ? readTextFile(MOUNT_TABLE) : '';
  const inside = join(realpathSync(path), '/');
  // A later mount covers an earlier one.
  const mount = parseMountTable(table).findLast(({ folder }) =>
    inside.startsWith(join(folder, '/')),
  );
  return !TYPES_WITHOUT_OWNERS.includes(mount?.type ?? '');
}

function explainRefusal(folder: string, code: string): Explanation {
  const place = { folder, isInContainer: isInContainer() };
  if (code === 'EROFS') return explain('errors.firstStart.backupFolderReadOnly', place);
  if (code !== 'EACCES' && code !== 'EPERM')
    return explain('errors.firstStart.backupFolder', place);
  const user = { uid: `${process.getuid?.()}`, gid: `${process.getgid?.()}` };
  const visible = findLastVisible(folder);
  if (!hasOwners(visible))
    return explain('errors.firstStart.backupFolderNoOwners', { ...place, ...user });
  if (visible !== folder)
    return explain('errors.firstStart.backupFolderClosed', { folder, above: visible });
  return explain('errors.firstStart.backupFolderOtherOwner', { ...place, ...user });
}

/** Throws USAGE. */
export function checkBackupFolder(folder: string): void {
  const isFile = existsSync(folder) && !statSync(folder).isDirectory();
  const code =
    isAbsolute(folder) && !isFile ? findRefusal(folder, constants.W_OK | constants.X_OK) : 'ENOENT';
  if (code !== undefined) throw new ExplainedError('USAGE', explainRefusal(folder, code));
}
