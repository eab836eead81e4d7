// Checks the file that a home saves with an alarm. It runs in the worker.
import { judgeFinding } from '../../../client/src/verify/findingVerdict.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import type { Community, FindingResult } from './results.js';

/** A finding carries no genesis file, so the page must know its community. */
export async function checkFinding(
  text: string,
  communities: readonly Community[],
): Promise<FindingResult> {
  const chainId = /"chainId":\s*"([\da-f]{64})"/.exec(text)?.[1];
  if (chainId === undefined)
    return { kind: 'finding', chainId: '', verdict: { status: 'damaged' } };
  const known = communities.find((one) => one.chainId === chainId);
  const genesis = known && readGenesis(JSON.parse(known.genesis), { checkedBefore: chainId });
  return { kind: 'finding', chainId, verdict: genesis && (await judgeFinding(text, genesis)) };
}
