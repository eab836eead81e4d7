// Looks through a chain's repositories of backups. Commands that only save a change use it too,
// so it must not load the code that replays blocks.
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { loadOptions } from '../config.js';
import { readGenesisFile } from '../process/genesisFile.js';
import { GENESIS } from './files.js';
import { listPointPaths, listRepositories } from './findSource.js';
import { findChunk, findManifest, type Unlocked } from './manifest.js';
import { LATEST } from './repository.js';

export const ERASURES = 'register/erasures.txt';

/** The paths of the manifests of the node's files. */
export function listNewestFirst(repository: string): string[] {
  const points = listPointPaths(repository)
    .map((path) => ({ path, sequence: findManifest(path)?.sequence ?? 0 }))
    .sort((a, b) => b.sequence - a.sequence);
  return [join(repository, LATEST), ...points.map((point) => point.path)];
}

/** The repositories of the same chain, in the community's backup folder and beside the source. */
export function listRelated(file: string, folder: string): string[] {
  if (!existsSync(join(folder, GENESIS))) return [];
  const suffix = `-${toHex(readGenesisFile(join(folder, GENESIS)).chainId).slice(0, 8)}`;
  const places = new Set([dirname(resolve(file)), loadOptions(folder).console?.backups]);
  return [...places]
    .flatMap((place) => (place === undefined ? [] : listRepositories(place)))
    .filter((repository) => repository.endsWith(suffix) && repository !== resolve(file));
}

/** The text of a repository's newest list of erasures that is whole. */
export function findNewestErasures(from: Unlocked): string | undefined {
  for (const path of listNewestFirst(from.repository)) {
    const file = findManifest(path)?.files.find(({ name }) => name === ERASURES);
    const chunks = file?.chunks.map((hash) => findChunk(from, hash));
    if (chunks?.every((chunk) => chunk !== undefined)) return Buffer.concat(chunks).toString();
  }
  return undefined;
}
