// Chooses the repository of a community's continuous backups. Only a restore looks at its disk.
import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { replaceShared } from '../../../node/src/backup/replaceShared.js';
import {
  type Claim,
  createGeneration,
  findBackupProblem,
  findState,
  formatState,
  locateState,
  writeState,
} from '../../../node/src/backup/state.js';
import { keyFileOf, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { makeDirectory } from '../../../platform/src/directory.js';
import { isDemoNode, readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { locateRegister } from '../register/database.js';

/**
 * Whether the node has a register, whose changes and blocks are then backed up as they happen. The
 * node of a demo makes only the restore points that release its documents.
 */
export const isFollowed = (config: string, options: NodeOptions): boolean =>
  (options.console !== undefined || existsSync(locateRegister(dirname(config)).database)) &&
  !isDemoNode(options);

/** Marks a restored folder whose node has not yet been told from which height it may sign. */
export const RESTORED = 'restore.part';

/** Until then it leaves the backup alone: the operator may give up, and restore a newer one. */
export const isRestoreUnfinished = (dir: string): boolean => existsSync(join(dir, RESTORED));

export const locateFolder = (config: string, options: NodeOptions): string =>
  resolve(options.console?.backups ?? join(dirname(config), 'backups'));

/** Communities may share a folder, so names begin with a part of the centre's public key. */
export const createPrefix = (options: NodeOptions): string =>
  `busbar-${toHex(readKeyInfo(keyFileOf(options)).publicKey).slice(0, 8)}-`;

export function locateRepository(config: string, options = loadOptions(config)): string {
  const { chainId } = readOwnGenesis(options);
  const name = `${createPrefix(options)}${toHex(chainId).slice(0, 8)}`;
  return join(locateFolder(config, options), name);
}

/** The claim for the folder that the options name now. Throws what the node's disk says. */
export function updateClaim(config: string, options = loadOptions(config)): Claim {
  const [{ dataDir }, repository] = [options, locateRepository(config, options)];
  const before = findState(dataDir, 'claim');
  if (before?.repository === repository) return before;
  const generation = before?.generation ?? createGeneration();
  const isInside = options.console?.backups === undefined;
  const claim = { repository, generation, isTaken: false, isInside };
  makeDirectory(dataDir);
  // Of two processes that begin at once, the first one chooses the generation.
  replaceShared(locateState(dataDir, 'claim'), formatState(claim), { keepsExisting: !before });
  if (findState(dataDir, 'claim') === undefined) writeState(dataDir, 'claim', claim);
  return present(findState(dataDir, 'claim'), 'the claim was just written');
}

function findDevice(path: string): number {
  return existsSync(path) ? statSync(path).dev : findDevice(dirname(path));
}

/** On a restored machine, a folder without the repository may be an empty mount point. */
export function expectEarlierBackups(config: string): void {
  const options = loadOptions(config);
  if (options.console?.backups === undefined) return;
  const isMounted = !['/', options.dataDir]
    .map(findDevice)
    .includes(findDevice(locateFolder(config, options)));
  if (isMounted) return;
  writeState(options.dataDir, 'claim', { ...updateClaim(config, options), mustExist: true });
}

/** The operator's word that the folder is the right one, though it is empty or somebody else's. */
export function acceptFolder(config: string): void {
  const options = loadOptions(config);
  const { dataDir } = options;
  const claim = updateClaim(config, options);
  // What a newer run has written stays beside this machine's, until the chain has passed it.
  const isAhead = findBackupProblem(dataDir)?.kind === 'ahead';
  const generation = isAhead ? createGeneration() : claim.generation;
  writeState(dataDir, 'claim', { ...claim, generation, isTaken: false, mustExist: false });
  // Another disk may be at the same path, so the next save is a whole restore point.
  const saved = findState(dataDir, 'saved');
  writeState(dataDir, 'saved', saved && { ...saved, repository: '' });
  const log = findState(dataDir, 'log');
  writeState(dataDir, 'log', log && { ...log, problem: undefined });
  writeState(dataDir, 'problem', undefined);
}
