// Where belief begins: the chain of the link, and the genesis file that any node gives, which is
// right if it has that id (light-clients 3.1).
import type { Asked } from '../../../rpc/src/client/given.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type HomeChain, homeChainOf } from '../../../home/src/agent/homeChain.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';

/** Of a million characters each: thousands of homes. */
const MAX_PARTS = 20;

async function genesisText(node: Asked): Promise<string> {
  let text = '';
  for (let part = 0; part < MAX_PARTS; part++) {
    const found = await node.call('chain_genesis', { from: String(text.length) });
    text += found.text;
    if (text.length >= Number(found.total) || found.text === '') break;
  }
  return text;
}

export const homeChainFrom = async (node: Asked, chain: string): Promise<HomeChain> =>
  homeChainOf(await genesisFrom(node, chain));

/** `chain`: hex; empty: whatever chain the node has. Throws WRONG_CHAIN. */
export async function genesisFrom(node: Asked, chain: string): Promise<Genesis> {
  const text = await genesisText(node);
  const genesis = readGenesis(JSON.parse(text));
  if (chain === '' || toHex(genesis.chainId) === chain) return genesis;
  throw new ProtocolError('WRONG_CHAIN', `${node.name} sent the genesis file of a different chain`);
}
