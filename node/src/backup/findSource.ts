// Says which form of backup a path names: a whole file, a restore point, or a folder.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { CHUNKS } from './manifest.js';
import { LATEST, POINT } from './repository.js';

export type Source =
  | { readonly form: 'file'; readonly file: string }
  | { readonly form: 'folder'; readonly repository: string }
  | { readonly form: 'point'; readonly repository: string; readonly file: string };

const isFolder = (path: string): boolean =>
  existsSync(path) && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

const isRepository = (path: string): boolean => isFolder(join(path, CHUNKS));

export const listRepositories = (folder: string): string[] =>
  (isFolder(folder) ? readdirSync(folder) : [])
    .map((name) => join(folder, name))
    .filter(isRepository);

/** macOS keeps a file's attributes in a hidden file beside it, `._NAME`, on exFAT and on shares. */
export const listPointPaths = (repository: string): string[] =>
  readdirSync(repository)
    .filter((name) => name.endsWith(POINT) && !name.startsWith('.'))
    .map((name) => join(repository, name));

/** Throws NOT_FOUND, FILE_FORMAT, USAGE. */
export function findSource(given: string): Source {
  const path = resolve(given);
  if (!isFolder(path)) {
    const [repository, isPoint] = [dirname(path), path.endsWith(POINT)];
    if (!existsSync(path)) return { form: 'file', file: given };
    if (isRepository(repository) && path === join(repository, LATEST))
      return { form: 'folder', repository };
    if (!isPoint) return { form: 'file', file: given };
    if (isRepository(repository)) return { form: 'point', repository, file: path };
    const why = 'a restore point needs the folder in which it was made: copy that whole folder';
    throw new ProtocolError('FILE_FORMAT', `${given}: ${why}`);
  }
  const [repository, ...others] = isRepository(path) ? [path] : listRepositories(path);
  if (repository === undefined) {
    const advice = 'check that its disk is mounted, or name a .backup file';
    throw new ProtocolError('NOT_FOUND', `${given} holds no continuous backup: ${advice}`);
  }
  if (others.length === 0) return { form: 'folder', repository };
  const choices = [repository, ...others].map((one) => {
    const savedAt = statSync(join(one, LATEST), { throwIfNoEntry: false })?.mtime.toISOString();
    return `${one} (last saved ${savedAt ?? 'never'})`;
  });
  const why = `${given} holds the backups of several chains: name one of ${choices.join(', ')}`;
  throw new ProtocolError('USAGE', why);
}
