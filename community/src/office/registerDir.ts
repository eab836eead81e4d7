// Finds the folder that holds the member register.
import { existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { homeOf, type NodeOptions } from '../../../operator/src/connection/client.js';
import { networkPaths } from '../../../operator/src/connection/networkPaths.js';
import { hasRegister } from './openRegister.js';

/** The folder whose register the options mean. The centre of a local network uses the network's. */
export function findRegisterDir(options: NodeOptions): string | undefined {
  if (homeOf(options) !== undefined) return undefined;
  const dir = options.config === undefined ? options.dir : dirname(options.config);
  if (dir === undefined || hasRegister(dir)) return dir;
  const parent = dirname(resolve(dir));
  const isOfNetwork = basename(resolve(dir)) === 'centre' && existsSync(networkPaths(parent).plan);
  return isOfNetwork ? parent : dir;
}
