// Waits until a node has the chain's newest blocks, before work that must not rest on older ones.
import { setTimeout } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

/** Nodes that only dial out may take this long to find a centre that was away. */
const CURRENT_WITHIN_MS = 120_000;
const POLL_MS = 200;

async function isCurrent(client: RpcClient): Promise<boolean> {
  const { peers } = await client.call('node_peers', {}).catch((error: unknown) => {
    // Without the scope `operate`, the node's own account of itself has to do.
    if (error instanceof ProtocolError && error.code === 'RPC_TOKEN') return { peers: [] };
    throw error;
  });
  const { height, syncing, trouble } = await client.call('node_status', {});
  const own = BigInt(height.final);
  const heights = peers.flatMap((peer) => (peer.role === 'validator' ? [BigInt(peer.height)] : []));
  // A peer that has not yet reported its height is listed with 0. One peer alone may be wrong.
  const agreeing = heights.filter((one) => one <= own && (one > 0n || own === 0n));
  const isConfirmed = heights.length === 0 || agreeing.length * 2 > heights.length;
  return !syncing && trouble === undefined && isConfirmed;
}

/** Throws NOT_READY if the node stays cut off or behind, or the chain has halted. */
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
