// Waits until a restored node has the chain's newest blocks, before work that needs them.
import { setTimeout } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { quorumOf } from '../../../core/src/validators.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

/** Nodes that only dial out may take this long to find a centre that was away. */
const CURRENT_WITHIN_MS = 120_000;
const POLL_MS = 200;

/** A node that has lost its record of signatures may also lack blocks that it once made. */
async function isCurrent(client: RpcClient): Promise<boolean> {
  if (!(await client.call('node_status', {})).degraded.includes('SIGN_STATE')) return true;
  const { peers } = await client.call('node_peers', {});
  const { height, trouble } = await client.call('node_status', {});
  // Transactions are dated by the newest block, so they would expire on a chain that has halted.
  if (trouble !== undefined) return false;
  const { validators } = await client.call('chain_validators', {});
  // A peer that has not yet reported its height is listed with 0.
  const level = peers.filter(
    (peer) =>
      peer.role === 'validator' &&
      peer.height !== '0' &&
      BigInt(peer.height) <= BigInt(height.final),
  );
  // So many include one that has signed the newest block.
  return level.length > validators.length - quorumOf(validators.length);
}

/** Throws NOT_READY if too few validators confirm in time that they are not ahead. */
export async function awaitCurrentNode(client: RpcClient): Promise<void> {
  const endMs = performance.now() + CURRENT_WITHIN_MS;
  while (!(await isCurrent(client))) {
    if (performance.now() > endMs)
      throw new ProtocolError(
        'NOT_READY',
        'nothing was changed, because this node may lack the newest blocks: see `busbar why`, ' +
          'and try again when the other machines are connected',
      );
    await setTimeout(POLL_MS);
  }
}
