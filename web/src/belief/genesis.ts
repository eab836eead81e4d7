// Where belief begins: the chain of the link, and the genesis file that any node gives, which is
// right if it has that id (light-clients 3.1).
import { fetchGenesisText } from '../../../rpc/src/client/genesisText.js';
import type { Asked } from '../../../rpc/src/client/given.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseClock } from '../../../client/src/agent/clock.js';
import { type HomeChain, homeChainOf } from '../../../client/src/agent/homeChain.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';

export async function homeChainFrom(node: Asked, chain: string): Promise<HomeChain> {
  const genesis = await genesisFrom(node, chain);
  const home = homeChainOf(genesis);
  // Only on a demo chain may a node say what time it is.
  if (!genesis.demo) return home;
  const clock = parseClock((await node.call('chain_parameters', {})).clock);
  return clock.isStepped ? { ...home, clock } : home;
}

/** `chain`: hex; empty: whatever chain the node has. Throws WRONG_CHAIN. */
export async function genesisFrom(node: Asked, chain: string): Promise<Genesis> {
  const text = await fetchGenesisText(node);
  const genesis = readGenesis(JSON.parse(text));
  if (chain === '' || toHex(genesis.chainId) === chain) return genesis;
  throw new ProtocolError('WRONG_CHAIN', `${node.name} sent the genesis file of a different chain`);
}
