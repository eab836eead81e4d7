// Reads a genesis file. It is apart from process.ts so that a thread need not load a whole node.
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type Genesis,
  type GenesisOptions,
  readGenesis,
} from '../../../state/src/genesis/genesis.js';
import { readTextFile } from '../../../platform/src/textFile.js';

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
