// Reads a node's genesis file, which arrives in parts. The caller verifies it by its chain id.
import type { RpcClient } from './typedClient.js';

/** Of a million characters each: thousands of homes. */
const MAX_PARTS = 20;

export async function fetchGenesisText(node: Pick<RpcClient, 'call'>): Promise<string> {
  let text = '';
  for (let part = 0; part < MAX_PARTS; part++) {
    const found = await node.call('chain_genesis', { from: String(text.length) });
    text += found.text;
    if (text.length >= Number(found.total) || found.text === '') break;
  }
  return text;
}
