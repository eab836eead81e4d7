// Writes the backup of a node, also while it runs: nothing in it changes with each block.
import { existsSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import { keyFileOf, loadOptions } from '../config.js';
import { readKeyFile } from '../signer/keyfile.js';
import { filesOfNode, PASSWORD, SNAPSHOT } from './files.js';
import { type PackedFile, writePack } from './pack.js';

export interface BackupParts {
  /** The options file of the node. */
  readonly config: string;
  /** To be kept beside the key that it opens. */
  readonly password?: string | undefined;
  /** A file that `snapshot export` made. */
  readonly snapshot?: string | undefined;
  /** The files of the member register. */
  readonly register?: readonly PackedFile[];
}

/** Names of what is in it. Throws CONFIG, KEY_FILE, STORE_WRITE. */
export async function saveBackup(
  file: string,
  { config, password, snapshot, register = [] }: BackupParts,
): Promise<readonly string[]> {
  const key = keyFileOf(loadOptions(config));
  if (!existsSync(key))
    throw new ProtocolError(
      'KEY_FILE',
      `${key}: there is no key file to back up: check keys.file in node.toml`,
    );
  // A password that does not fit would be noticed when it is too late.
  if (password !== undefined) readKeyFile(key, { password, allowPlain: true });
  const files = [
    ...filesOfNode(config),
    ...register,
    ...(password === undefined
      ? []
      : [{ name: PASSWORD, from: new TextEncoder().encode(`${password}\n`) }]),
    ...(snapshot === undefined ? [] : [{ name: SNAPSHOT, from: { path: snapshot } }]),
  ];
  await writePack(file, files);
  return files.map(({ name }) => name);
}
