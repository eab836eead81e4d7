// The copies of imported files on their way into a backup, and back out of it. Each is compared
// with its name, which is its hash, and a damaged one is repaired from a backup (reliability D31).
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Chunks } from '../../../node/src/backup/chunks.js';
import { findDamage, recordDamage } from '../../../node/src/backup/damage.js';
import {
  findManifest,
  formatStamp,
  readFiles,
  type StoredFile,
  type Unlocked,
} from '../../../node/src/backup/manifest.js';
import { listNewestFirst } from '../../../node/src/backup/related.js';
import { findSoundFile, GROUP } from '../../../platform/src/fileGroup.js';
import { locateRegister, type Register } from '../register/database.js';
import { listKeptGroups, listWantedGroups, repairSourceFile } from '../register/sources.js';

const FOLDER = 'register/sources';
const nameGroup = (index: number): string => `${FOLDER}/${index}${GROUP}`;

interface Suspect {
  readonly hash: string;
  /** That of its group. */
  readonly index: number;
}

interface Checking {
  readonly dataDir: string;
  readonly backups: readonly Unlocked[];
  readonly onFile?: (() => void) | undefined;
}

/** Removes from `damaged` each file that it has written again. */
async function fetchSound(register: Register, from: Unlocked, damaged: Map<string, number>) {
  const tried = new Set<string>();
  for (const path of listNewestFirst(from.repository)) {
    const names = new Set(
      [...damaged].flatMap(([hash, at]) => [`${FOLDER}/${hash}`, nameGroup(at)]),
    );
    if (names.size === 0) return;
    for (const file of findManifest(path)?.files.filter(({ name }) => names.has(name)) ?? []) {
      if (tried.size === tried.add(file.chunks.join()).size) continue;
      await readFiles(from, [file], async ({ name }, content) => {
        const hash = name.slice(FOLDER.length + 1);
        if (!damaged.has(hash)) return;
        const repaired = repairSourceFile(register, Buffer.concat(await Array.fromAsync(content)));
        if (repaired === hash) damaged.delete(hash);
      }).catch((error: unknown) => {
        if (!(error instanceof ProtocolError) || error.code !== 'FILE_FORMAT') throw error;
      });
    }
  }
}

/** Returns those that stay damaged. Without `suspects` it reads all, and finds missing ones too. */
export async function checkImported(
  register: Register,
  { dataDir, backups, onFile }: Checking,
  suspects?: readonly Suspect[],
): Promise<readonly string[]> {
  const listAll = (): Suspect[] =>
    [...listWantedGroups(register)].flatMap(({ index, hashes }) =>
      hashes.map((hash) => ({ hash, index })),
    );
  const folder = locateRegister(register.dir).sources;
  const damaged = new Map<string, number>();
  for (const { hash, index } of suspects ?? listAll()) {
    if (findSoundFile(folder, hash) === undefined) damaged.set(hash, index);
    onFile?.();
  }
  // Only the daily check searches the backups again for a file that they did not have.
  const earlier = suspects === undefined ? [] : (findDamage(dataDir, 'imports')?.remaining ?? []);
  for (const hash of earlier) damaged.delete(hash);
  if (damaged.size === 0 && suspects !== undefined) return [];
  const found = damaged.size;
  for (const from of found === 0 ? [] : backups) await fetchSound(register, from, damaged);
  // An erasure may have deleted a file meanwhile.
  const kept = new Set(listAll().map(({ hash }) => hash));
  const remaining = [...new Set([...earlier, ...damaged.keys()])].filter((hash) => kept.has(hash));
  recordDamage(dataDir, 'imports', { repaired: found - damaged.size, remaining: remaining.sort() });
  return remaining;
}

interface Storing extends Checking {
  readonly chunks: Chunks;
  /** The files of the last save. */
  readonly earlier: readonly StoredFile[];
}

/** Stores the sound files: full groups as one content each, and the others one by one. */
export async function storeImported(register: Register, storing: Storing): Promise<StoredFile[]> {
  const { chunks, earlier } = storing;
  const folder = locateRegister(register.dir).sources;
  const byName = new Map(earlier.map((file) => [file.name, file]));
  const isStored = (name: string, stamp: string | undefined): boolean => {
    const file = byName.get(name);
    return file !== undefined && file.stamp === stamp && chunks.hasAll([file]);
  };
  const isUnchanged = (hash: string): boolean => {
    const stats = statSync(join(folder, hash), { throwIfNoEntry: false });
    return isStored(`${FOLDER}/${hash}`, stats && formatStamp(stats));
  };
  let groups = [...listKeptGroups(register)];
  const suspects = groups.flatMap(({ index, hashes, isFull, stamp }) => {
    if (isFull && isStored(nameGroup(index), stamp)) return [];
    return hashes.filter((hash) => isFull || !isUnchanged(hash)).map((hash) => ({ hash, index }));
  });
  if (suspects.length > 0) {
    await checkImported(register, storing, suspects);
    groups = [...listKeptGroups(register)];
  }
  const singles = groups
    .flatMap(({ isFull, hashes }) => (isFull ? [] : hashes))
    .filter((hash) => isUnchanged(hash) || findSoundFile(folder, hash) !== undefined)
    .map((hash) => ({ name: `${FOLDER}/${hash}`, from: { path: join(folder, hash) } }));
  const stored = groups
    .filter(({ isFull }) => isFull)
    .map(({ index, ...group }) =>
      chunks.storeGroup(nameGroup(index), group, byName.get(nameGroup(index))),
    );
  return [...chunks.store(singles, earlier), ...stored];
}
