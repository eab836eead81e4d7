// Checks a statement or a file of balances with the code of `busbar verify`. It runs in the worker.
// Neither carries a genesis file, so the page must know its community.
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { embeddedIn } from '../../../bills/src/statement/markup.js';
import { readPageTemplate } from '../../../bills/src/templates/versions.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { FAR_FUTURE, NEVER } from '../../../light/src/follow.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { checkBalances } from './checkBalances.js';
import { checkStatementFile } from './checkStatement.js';
import type { Community, ProofResult } from './results.js';

export const isProofText = (text: string): boolean => /"busbar-(statement|proof)\/1"/.test(text);

export async function checkProofs(
  text: string,
  communities: readonly Community[],
): Promise<ProofResult> {
  const inPage = embeddedIn(text);
  if (inPage !== undefined) readPageTemplate(text);
  const chainId = /"chainId":\s*"([\da-f]{64})"/.exec(inPage ?? text)?.[1];
  const result = { kind: 'proof', chainId: chainId ?? '', hasFormerValidators: false } as const;
  const refused = { ...result, content: { kind: 'refused', faults: [] } } as const;
  if (chainId === undefined) return refused;
  const community = communities.find((one) => one.chainId === chainId);
  if (community === undefined) return { ...result, content: undefined };
  const genesis = readGenesis(JSON.parse(community.genesis), { checkedBefore: chainId });
  const check = async (trustingPeriodMs: number): Promise<ProofResult['content']> => {
    const json: unknown = JSON.parse(inPage ?? text);
    const known = { ...knownGenesis(genesis, FAR_FUTURE), trustingPeriodMs };
    return text.includes('"busbar-statement/1"')
      ? checkStatementFile({ json, html: inPage === undefined ? undefined : text }, known)
      : checkBalances(json, genesis, known);
  };
  try {
    return await check(genesis.consensus.trustingPeriodMs).then(
      (content) => ({ ...result, content }),
      async (error: unknown) => {
        // The command would ask for a trusted header, which a member cannot get.
        if (!(error instanceof ProtocolError && error.code === 'TRUST_EXPIRED')) throw error;
        return { ...result, content: await check(Number(NEVER)), hasFormerValidators: true };
      },
    );
  } catch (error) {
    const isFalse = error instanceof ProtocolError && error.code !== 'UNKNOWN_VERSION';
    if (isFalse || error instanceof SyntaxError) return refused;
    throw error;
  }
}
