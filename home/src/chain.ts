// The chain of a home, from the genesis file in its folder.
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { type HomeChain, homeChainOf } from '../../client/src/agent/homeChain.js';
import { readJsonIfThere } from './folder/durable.js';

/** Throws FILE_FORMAT, GENESIS. */
export function readChain(path: string, chainId: string, readSteppedMs?: () => number): HomeChain {
  const json = readJsonIfThere(path);
  if (json === undefined)
    throw new ProtocolError('NOT_FOUND', `${path} is missing: copy the genesis file there`, {
      path,
    });
  const genesis = readGenesis(json);
  if (toHex(genesis.chainId) !== chainId)
    throw new ProtocolError(
      'GENESIS',
      `${path} belongs to a different chain than the one named in home.json: replace the ` +
        "file with your community's genesis file",
      {
        path,
      },
    );
  return homeChainOf(genesis, readSteppedMs);
}
