// Reads the content of a genesis file that a program has passed to an exported function.
import { ProtocolError } from '../../../core/src/errors.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ProtocolError('GENESIS', "not a genesis file: pass the file's content, not its path");
  }
}

/** Throws GENESIS. */
export function readGenesisContent(content: string | Uint8Array): Genesis {
  const text = content instanceof Uint8Array ? new TextDecoder().decode(content) : content;
  return readGenesis(parseJson(text));
}
