// Where backups can go: the disks of this machine, and the choice of a folder.
import { constants, statSync } from 'node:fs';
import { access, readdir, readFile, stat, statfs } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { editNodeFile } from '../office/nodeFile.js';
import { acceptFolder } from './claim.js';
import { MOUNT_TABLE, parseMountTable } from './mounts.js';

export interface Disk {
  readonly folder: string;
  readonly freeBytes: number;
}

const TYPES_WITHOUT_DEVICE = ['nfs', 'nfs4', 'cifs', 'smb3', 'fuse.sshfs', '9p', 'virtiofs', 'zfs'];
const SYSTEM_FOLDER = /^\/($|(boot|efi|etc|usr|tmp|var\/tmp|snap)(\/|$))/;
/** A network disk may not answer at all. */
const MAX_WAIT_MS = 2000;

/** The mount points of storage in a table of mounts. */
export const parseMounts = (table: string): string[] =>
  parseMountTable(table)
    .filter(({ source, type }) => source.startsWith('/dev/') || TYPES_WITHOUT_DEVICE.includes(type))
    .map(({ folder }) => folder)
    .filter((folder) => !SYSTEM_FOLDER.test(folder));

async function listMountPoints(): Promise<string[]> {
  if (process.platform !== 'darwin') return parseMounts(await readFile(MOUNT_TABLE, 'utf8'));
  return (await readdir('/Volumes')).map((name) => join('/Volumes', name));
}

async function inspectDisk(folder: string, ownDevice: number): Promise<Disk[]> {
  await access(folder, constants.W_OK);
  const [found, { bavail, bsize }] = [await stat(folder), await statfs(folder)];
  return found.isDirectory() && found.dev !== ownDevice
    ? [{ folder, freeBytes: bavail * bsize }]
    : [];
}

/** A disk that hangs holds a thread of the node's pool, so it is never asked twice at once. */
const inspections = new Map<string, Promise<Disk[]>>();

/** The mounted disks that this process can write to, other than that of `dir`. */
export async function listDisks(dir: string): Promise<Disk[]> {
  const disks: Disk[] = [];
  for (const folder of new Set(await listMountPoints().catch(() => []))) {
    const inspection =
      inspections.get(folder) ??
      inspectDisk(folder, statSync(dir).dev)
        .catch(() => [])
        .finally(() => inspections.delete(folder));
    inspections.set(folder, inspection);
    const found = await Promise.race([
      inspection,
      setTimeout(MAX_WAIT_MS, undefined, { ref: false }),
    ]);
    if (found === undefined) break;
    disks.push(...found);
  }
  return disks;
}

/** A running community follows within seconds. The backups in the old folder stay there. */
export function setBackupFolder(config: string, folder: string): void {
  editNodeFile(config, (file) => {
    file.console = { ...file.console, backups: resolve(folder) };
  });
  acceptFolder(config);
}
