// Keeps a machine whose role as the centre has moved from acting on its outdated register
// (consensus 8.5o). The chain refuses its transactions, but cannot stop its mail and bank files.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { pause } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

/** A node that has missed a block or two catches up within this time. */
const CATCH_UP_MS = 5000;
const POLL_MS = 250;

/** The name of the present centre if `key` has lost that role; otherwise undefined. */
export async function findSuccessor(
  client: RpcClient,
  key: PublicKey,
): Promise<string | undefined> {
  const { centres, formerCentres } = await client.call('chain_validators', {});
  const former = formerCentres.find(({ publicKey }) => publicKey === toHex(key));
  if (former === undefined) return undefined;
  return (centres.find(({ account }) => account === former.successor) ?? centres[0])?.name;
}

/** Throws CENTRE_MOVED. Work that needs no node goes on while the node is stopped. */
export async function checkNotMoved(client: RpcClient, key: PublicKey): Promise<void> {
  const name = await findSuccessor(client, key).catch((error: unknown) => {
    if (error instanceof ProtocolError && error.code === 'RPC_UNREACHABLE') return undefined;
    throw error;
  });
  if (name !== undefined)
    throw new ExplainedError('CENTRE_MOVED', explain('errors.neighbours.centreMoved', { name }));
}

/** Whether other validators could have approved a handover that this node has not seen. */
async function mayHaveMissedHandover(client: RpcClient): Promise<boolean> {
  const status = await client.call('node_status', {}).catch(() => undefined);
  if (status?.trouble === undefined) return false;
  if (!supports(Number(status.rules.version), 'handOver')) return false;
  return (await client.call('chain_validators', {})).validators.length > 1;
}

/** For what leaves the machine without a transaction. Throws CENTRE_MOVED, NOT_READY. */
export async function requireCentreRole(client: RpcClient, key: PublicKey): Promise<void> {
  const endMs = performance.now() + CATCH_UP_MS;
  for (;;) {
    const isUnsure = await mayHaveMissedHandover(client);
    await checkNotMoved(client, key);
    if (!isUnsure) return;
    if (performance.now() > endMs)
      throw new ExplainedError('NOT_READY', explain('errors.neighbours.roleUnknown'));
    await pause(POLL_MS);
  }
}
