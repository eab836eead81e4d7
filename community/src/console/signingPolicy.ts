// What the centre's key may sign on behalf of the console. It is an allow list, checked where
// transactions are signed, so that no request can change the validators or a key, and the rules
// only to those of a new community.
import { isDeepStrictEqual } from 'node:util';
import { toHex } from '../../../core/src/bytes.js';
import type { ChangeKind } from '../../../core/src/changes.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { printAccount } from '../../../core/src/ids.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import type { Tx, TxKind } from '../../../core/src/tx.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import { SETTING_PROPOSALS } from '../../../operator/src/governance/proposeSettings.js';
import { accountAt } from '../../../operator/src/signing/submit.js';

export const MARKET_CHANGES: readonly ChangeKind[] = [
  'terms',
  'closeMarket',
  'withdrawTerms',
  'retry',
  'unwind',
  'retention',
];

const ALWAYS_ALLOWED: ReadonlySet<TxKind> = new Set([
  ...MARKET_CHANGES,
  ...(['bindMeter', 'bindHashedMeter', 'describeMeter', 'unbindMeter', 'replaceMeter'] as const),
  ...(['issue', 'redeem', 'correct', 'forget'] as const),
  ...(['sharingTariff', 'sharingIndex', 'sharingPoints', 'sharingDay'] as const),
  ...(['sharingInvoices', 'sharingSources', 'sharingWithheld', 'sharingRun'] as const),
  'correctIndex',
  'sealDocuments',
  'feeList',
  'markInvoiced',
]);

const MEMBER_ROLES: readonly string[] = ['prosumer', 'full'];

async function isAllowed(client: RpcClient, tx: Tx): Promise<boolean> {
  if (tx.kind === 'upgrade') return tx.body.version === NEWEST_VERSION;
  const { kind, body } = tx;
  if (Object.values(SETTING_PROPOSALS).some((one) => isDeepStrictEqual(one, { kind, body })))
    return true;
  if (tx.kind === 'admit') return MEMBER_ROLES.includes(tx.body.role);
  if (tx.kind === 'suspend' || tx.kind === 'readmit') {
    const roles = (await accountAt(client, tx.body.account))?.roles ?? [];
    // A promoted machine keeps the role `full`.
    const { validators } = await client.call('chain_validators', {});
    if (validators.some(({ id }) => id === printAccount(tx.body.account))) return false;
    return roles.every((role) => MEMBER_ROLES.includes(role));
  }
  if (tx.kind !== 'approve' && tx.kind !== 'withdrawProposal') return ALWAYS_ALLOWED.has(tx.kind);
  const id = toHex(tx.body.change);
  const pages = await pagesOf((more) => client.call('chain_changes', { open: true, ...more }));
  const change = pages.flatMap(({ changes }) => changes).find((one) => one.id === id);
  if (change === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.console.voteClosed'));
  return MARKET_CHANGES.some((one) => one === change.kind);
}

/** Throws NOT_ALLOWED. */
export async function checkConsoleTx(
  client: RpcClient,
  tx: Pick<Tx, 'kind' | 'body'>,
): Promise<void> {
  if (await isAllowed(client, tx as Tx)) return;
  throw new ExplainedError('NOT_ALLOWED', explain('errors.console.needsTerminal'));
}
