// Repeats the finding of a neighbour's home. It is loaded when the first one is dropped.
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { judgeFinding } from '../../../client/src/verify/findingVerdict.js';
import { toHex } from '../../../core/src/bytes.js';
import type { Asked } from '../../../rpc/src/client/given.js';
import { genesisFrom } from './genesis.js';
import type { Answer, Verdict } from './messages.js';

/** The node gives only the genesis file, which must be that of the page's chain. */
export async function checkFinding(text: string, node: Asked, home: HomeChain): Promise<Verdict> {
  const genesis = await genesisFrom(node, toHex(home.chain.chainId));
  return { is: 'told', value: (await judgeFinding(text, genesis)) as unknown as Answer };
}
