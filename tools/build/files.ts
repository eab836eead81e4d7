// Lists and hashes the files that the build reads and writes. Paths are relative to the working
// directory, which is the root of the repository.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { dirname } from 'node:path';

/** The hash of each file's content, by its path. */
export type Hashes = Readonly<Record<string, string>>;

const SKIPPED_FOLDER = /^(\..*|node_modules|target)$/;

export const STAMPS = 'dist/.stamps';
const KNOWN_HASHES = `${STAMPS}/hashes.json`;

/** A file that is written twice within this span may keep its time. */
const TIME_RESOLUTION_MS = 2000;

let known: Record<string, readonly [identity: string, hash: string]> | undefined;
let hasNewHashes = false;

/** Lists the files at or below each path that exists. */
export function listFiles(...paths: readonly string[]): string[] {
  const walk = (folder: string): string[] =>
    fs.readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      if (!entry.isDirectory()) return [path];
      return SKIPPED_FOLDER.test(entry.name) ? [] : walk(path);
    });
  return paths.flatMap((path) => {
    const stats = fs.statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return [];
    return stats.isDirectory() ? walk(path) : [path];
  });
}

/** Replaces the file at once, so that an interrupted build leaves no half of it. */
export function writeJson(path: string, value: unknown): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(`${path}.${process.pid}`, JSON.stringify(value));
  fs.renameSync(`${path}.${process.pid}`, path);
}

export const readJson = <T>(path: string): T | undefined =>
  fs.existsSync(path) ? JSON.parse(fs.readFileSync(path, 'utf8')) : undefined;

/** As git does, this skips reading a file whose inode, size and time of last change are known. */
function hashFile(path: string, { ino, size, ctimeMs }: fs.Stats): string {
  known ??= readJson(KNOWN_HASHES) ?? {};
  const identity = `${ino} ${size} ${ctimeMs}`;
  const [knownIdentity, knownHash = ''] = known[path] ?? [];
  if (knownIdentity === identity) return knownHash;
  const isSettled = Date.now() - ctimeMs > TIME_RESOLUTION_MS;
  const hash = createHash('sha1').update(fs.readFileSync(path)).digest('base64');
  if (isSettled) known[path] = [identity, hash];
  hasNewHashes ||= isSettled;
  return hash;
}

/** Leaves out a path that holds no file, such as the dangling link that is an editor's lock. */
export function hashFiles(paths: readonly string[]): Hashes {
  const hashes: Record<string, string> = {};
  for (const path of paths) {
    const stats = fs.statSync(path, { throwIfNoEntry: false });
    if (stats !== undefined) hashes[path] = hashFile(path, stats);
  }
  return hashes;
}

export function saveKnownHashes(): void {
  if (hasNewHashes) writeJson(KNOWN_HASHES, known);
}

/** Lists the files that were changed, added or deleted. */
export const listChanges = (before: Hashes, after: Hashes): string[] =>
  Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
