// Writes the backup of a node, also while it runs.
import { existsSync, statSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import { keyFileOf, loadOptions } from '../config.js';
import { readKeyFile } from '../../../platform/src/keyfile.js';
import { withWayOut } from '../../../platform/src/trouble.js';
import { readOwnGenesis } from '../process/genesisFile.js';
import { recordDamage } from './damage.js';
import { encryptFile } from './encryptedFile.js';
import { filesOfNode, PASSWORD, SNAPSHOT } from './files.js';
import { isKeyDamaged } from './lock.js';
import { type PackedFile, writePack } from './pack.js';
import { useStoreFiles } from './store.js';

export interface BackupParts {
  /** The options file of the node. */
  readonly config: string;
  /** To be kept beside the key that it opens. */
  readonly password?: string | undefined;
  /** A file that `snapshot export` made. */
  readonly snapshot?: string | undefined;
  /** The files of the member register. */
  readonly register?: readonly PackedFile[];
  /** For a node whose blocks no peer could give back. */
  readonly hasBlocks?: boolean;
}

/** The key file and password that fitted last: scrypt is too costly for every continuous save. */
let lastChecked = '';

/** A password that does not fit would be noticed when it is too late. Throws KEY_FILE. */
function checkPassword(key: string, password: string): void {
  const { ino, size, ctimeMs } = statSync(key);
  const pair = JSON.stringify([key, ino, size, ctimeMs, password]);
  if (pair === lastChecked) return;
  readKeyFile(key, { password, allowPlain: true });
  lastChecked = pair;
}

/** The node's own files and its password. Throws CONFIG, KEY_FILE. */
export function gatherNodeFiles(config: string, password: string | undefined): PackedFile[] {
  const key = keyFileOf(loadOptions(config));
  if (!existsSync(key))
    throw new ProtocolError(
      'KEY_FILE',
      `${key}: there is no key file to back up: check keys.file in node.toml`,
    );
  if (password !== undefined) checkPassword(key, password);
  return [
    ...filesOfNode(config),
    ...(password === undefined
      ? []
      : [{ name: PASSWORD, from: new TextEncoder().encode(`${password}\n`) }]),
  ];
}

/** A damaged store is saved only if a node can run on it, and never over an older file. */
async function checkBlocks(
  file: string,
  config: string,
  blocks: readonly PackedFile[],
): Promise<void> {
  const options = loadOptions(config);
  const { inspectStoreFiles } = await import('./checkStore.js');
  const genesis = readOwnGenesis(options);
  const damage = await inspectStoreFiles(options.dataDir, blocks, { genesis });
  if (damage === undefined) return;
  recordDamage(options.dataDir, 'store', { remaining: [damage] });
  const brief = { genesis, isBrief: true };
  if (!existsSync(file) && !(await inspectStoreFiles(options.dataDir, blocks, brief))) return;
  throw withWayOut(new ProtocolError('STORE_DAMAGED', damage), options.dataDir, {
    hasBackup: true,
  });
}

/** Names of what is in it. Throws CONFIG, KEY_FILE, STORE_WRITE, STORE_DAMAGED. */
export async function saveBackup(
  file: string,
  { config, password, snapshot, register = [], hasBlocks }: BackupParts,
): Promise<readonly string[]> {
  const { dataDir } = loadOptions(config);
  if (isKeyDamaged(dataDir))
    throw new ProtocolError(
      'KEY_FILE',
      "the key for encrypted backups is damaged: enter the recovery code in the console's settings",
    );
  const files = [
    ...gatherNodeFiles(config, password),
    ...register,
    ...(snapshot === undefined ? [] : [{ name: SNAPSHOT, from: { path: snapshot } }]),
  ];
  const save = async (blocks: readonly PackedFile[]): Promise<readonly string[]> => {
    if (blocks.length > 0) await checkBlocks(file, config, blocks);
    const all = [...files, ...blocks];
    await writePack(file, all, (archive) => encryptFile(archive, dataDir));
    return all.map(({ name }) => name);
  };
  return hasBlocks === true ? useStoreFiles(dataDir, save) : save([]);
}
