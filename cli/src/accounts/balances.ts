// `busbar account balances`: every balance of a node's newest block, proved. It asks only that
// node, so it also works on a neighbour's machine that has refused the centre's next block.
import {
  createBalanceKey,
  formatBalanceProof,
  readBalances,
} from '../../../client/src/verify/balanceProof.js';
import { checkEvidence, lastHeader } from '../../../client/src/verify/evidence.js';
import { parseAccount } from '../../../core/src/ids.js';
import { MAX_LIGHT_LEAVES } from '../../../core/src/limits.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { type GenesisPlace, ownGenesisOf } from '../../../operator/src/connection/ownGenesis.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { askLeaves, askWay } from '../../../rpc/src/client/given.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { printBalances } from '../verify/balances.js';
import {
  printProved,
  provedAt,
  readEvidence,
  writeEvidence,
  type EvidenceJson,
} from '../verify/evidence.js';

export interface BalancesOptions extends NodeOptions, GenesisPlace {
  readonly out?: string;
  readonly json?: boolean;
}

export async function exportBalances(options: BalancesOptions): Promise<void> {
  const known = ownGenesisOf(options);
  const client = openClient(options);
  const node = { name: 'the node', call: client.call };
  const { chainId, system } = known.chain;
  const { hops } = await askWay(node, known.genesis);
  const format = (leaves: readonly GivenLeaf[]): EvidenceJson =>
    formatBalanceProof({ chainId, hops, leaves }) as EvidenceJson;
  const { header } = lastHeader(readEvidence(format([]), "the node's response"), known);
  // The list is read after the header, so it lacks no account of that block.
  const listed = (await accountsOf(client)).map(({ account }) => parseAccount(account));
  const keys = [...listed, ...Object.values(system)].map(createBalanceKey);
  const leaves: GivenLeaf[] = [];
  for (let at = 0; at < keys.length; at += MAX_LIGHT_LEAVES)
    leaves.push(...(await askLeaves(node, header.height, keys.slice(at, at + MAX_LIGHT_LEAVES))));
  const proof = format(leaves.filter(({ value }) => value !== null));
  const shown = await checkEvidence(readEvidence(proof, "the node's response"), known);
  const balances = readBalances(shown.leaves);
  if (options.out !== undefined) writeEvidence(options.out, proof);
  if (options.json === true)
    return printJson({ balances: toJson(balances), proved: provedAt(shown, known) });
  printBalances(balances, known);
  printProved(shown, known);
  if (options.out !== undefined)
    printLine(`Anybody who has the genesis file can check it: busbar verify ${options.out}`);
}
