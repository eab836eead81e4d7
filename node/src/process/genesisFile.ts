// Reads a genesis file. It is apart from process.ts so that a thread need not load a whole node.
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type Genesis,
  type GenesisOptions,
  readGenesis,
} from '../../../state/src/genesis/genesis.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import type { NodeOptions } from '../config.js';
import { checkedBefore } from './checkedGenesis.js';

/** Throws GENESIS where the file is no genesis. */
export function readGenesisFile(path: string, options: GenesisOptions = {}): Genesis {
  let json: unknown;
  try {
    json = JSON.parse(readTextFile(path));
  } catch (cause) {
    throw new ProtocolError('GENESIS', `${path}: ${(cause as Error).message}`, { path });
  }
  return readGenesis(json, options);
}

/** That of the node with these options. Throws GENESIS. */
export const readOwnGenesis = ({ genesis, dataDir }: NodeOptions): Genesis =>
  readGenesisFile(genesis ?? join(dataDir, 'genesis.json'), {
    checkedBefore: checkedBefore(dataDir),
  });

/** Whether the node runs a demo chain with an unencrypted key. Throws GENESIS. */
export const isDemoNode = (options: NodeOptions): boolean =>
  options.keys.allowPlain && readOwnGenesis(options).demo;
