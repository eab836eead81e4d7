// Tells cheaply whether the register or a file of the node has changed, without opening one.
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { locateNodeFiles } from '../../../node/src/backup/files.js';
import { locateState } from '../../../node/src/backup/state.js';
import type { NodeOptions } from '../../../node/src/config.js';
import { locateRegister } from '../register/database.js';

function stampFile(path: string | undefined): string {
  const file = path === undefined ? undefined : statSync(path, { throwIfNoEntry: false });
  return file?.size ? `${file.size} ${file.mtimeMs}` : '';
}

/** `dir` is the folder that has the register. */
export function computeStamp(config: string, options: NodeOptions, dir: string): string {
  const { database, log, erasures, passwords } = locateRegister(dir);
  const ofNode = locateNodeFiles(config, options).map(([, path]) => path);
  const key = locateState(options.dataDir, 'key');
  const paths = [config, database, log, erasures, passwords, key, ...ofNode];
  return createHash('sha256').update(paths.map(stampFile).join()).digest('hex');
}
