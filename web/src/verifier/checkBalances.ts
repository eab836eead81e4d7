// Checks a proof file, and returns the balances in it. It runs in the worker.
import type { KnownGenesis } from '../../../bills/src/statement/check.js';
import { readBalances } from '../../../client/src/verify/balanceProof.js';
import { checkEvidence, evidence } from '../../../client/src/verify/evidence.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import type { ProofContent } from './results.js';

export async function checkBalances(
  json: unknown,
  genesis: Genesis,
  known: KnownGenesis,
): Promise<ProofContent> {
  const given = evidence.safeParse(json);
  if (!given.success) return { kind: 'refused', faults: [] };
  const { community, trustingPeriodMs } = known;
  const own = chainOf(genesis);
  const chain = { ...own, consensus: { ...own.consensus, trustingPeriodMs } };
  const { signed, leaves } = await checkEvidence(given.data, { ...known, chain });
  const wallMs = Number(signed.header.time + BigInt(community.aheadMs));
  return { kind: 'balances', community, wallMs, balances: readBalances(leaves) };
}
