// Finds files that were damaged since their backup, and writes them again from it (reliability
// D31). A program that changes a file also changes its time; a failing disk does not.
import { closeSync, fstatSync, openSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { readBoundedFile } from '../../../platform/src/textFile.js';
import type { DamageFound } from './damage.js';
import { findChunk, formatStamp, type StoredFile, type Unlocked } from './manifest.js';
import { hashContent } from '../../../platform/src/fileGroup.js';
import type { PackedFile } from './pack.js';
import { splitFile } from './split.js';

/** Undefined for a time in whole seconds, which FAT and package stores give to several contents. */
function findExactStamp(path: string): string | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats === undefined || stats.mtimeMs % 1000 === 0 ? undefined : formatStamp(stats);
}

/** Adds the stamp to each file that lies in `dir` just as the backup will have it. */
export const stampFiles = (dir: string, files: readonly PackedFile[]): PackedFile[] =>
  files.map((file) => {
    const path = join(dir, file.name);
    const stamp = findExactStamp(path);
    const isSame =
      stamp && file.from instanceof Uint8Array && readBoundedFile(path).equals(file.from);
    return isSame ? { ...file, stamp } : file;
  });

/** Whether an open file begins with the stored content. A bad sector counts as a difference. */
export function hasContent(descriptor: number, { size, chunks }: StoredFile): boolean {
  try {
    return isDeepStrictEqual(Array.from(splitFile(descriptor, size), hashContent), chunks);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') return false;
    throw error;
  }
}

/** Undefined if the file is not the one that was stored: it may be replaced at any moment. */
function useStamped<Result>(
  { path, flags, stamp }: { path: string; flags: string; stamp: string | undefined },
  use: (descriptor: number) => Result,
): Result | undefined {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, flags);
    return formatStamp(fstatSync(descriptor)) === stamp ? use(descriptor) : undefined;
  } catch (error) {
    if (['ENOENT', 'EACCES', 'EROFS'].includes((error as NodeJS.ErrnoException).code ?? ''))
      return undefined;
    throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Whether the file at `path` has the size and time of the stored one, but another content. */
export function isSilentlyDamaged(path: string, file: StoredFile): boolean {
  const { stamp } = file;
  if (stamp === undefined || findExactStamp(path) !== stamp) return false;
  return useStamped({ path, flags: 'r', stamp }, (fd) => hasContent(fd, file)) === false;
}

export interface Repairing {
  readonly from: Unlocked;
  readonly locate: (name: string) => string;
  readonly onFile?: (() => void) | undefined;
}

/** It writes in place, because LevelDB keeps its tables open. */
export function repairFiles(files: readonly StoredFile[], repairing: Repairing): DamageFound {
  const remaining: string[] = [];
  let repaired = 0;
  for (const file of files) {
    const [path, { stamp }] = [repairing.locate(file.name), file];
    repairing.onFile?.();
    if (!isSilentlyDamaged(path, file)) continue;
    const chunks = file.chunks.flatMap((hash) => findChunk(repairing.from, hash) ?? []);
    const write = (descriptor: number): boolean => {
      writeFileSync(descriptor, Buffer.concat(chunks), { flush: true });
      return true;
    };
    const isWhole = chunks.length === file.chunks.length;
    if (isWhole && useStamped({ path, flags: 'r+', stamp }, write)) repaired += 1;
    else remaining.push(file.name);
  }
  return { repaired, remaining };
}
