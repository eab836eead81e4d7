// What a node's answers can say about a transaction that was sent earlier.
import { ProtocolError } from '../../../core/src/errors.js';
import { isUnknownMethod } from '../../../rpc/src/client/http.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

/** Refusals that say nothing about a copy that was sent before. */
export const BUSY: ReadonlySet<string | undefined> = new Set([
  'NOT_READY',
  'MEMPOOL_FULL',
  'QUOTA',
]);

type Caller = Pick<RpcClient, 'call'>;

/** Undefined: the node does not keep the block. */
async function readBlockTime(client: Caller, height: bigint): Promise<bigint | undefined> {
  const params = { height: String(height) };
  try {
    const header = await client.call('chain_block', params).then(
      (block) => block.header,
      (error) => {
        if (!isUnknownMethod(error)) throw error;
        // The port for homes serves only headers. They show a snapshot's start, but no pruning.
        return client.call('chain_header', params);
      },
    );
    return BigInt(header.time);
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'HISTORY_PRUNED') return undefined;
    throw error;
  }
}

/** Whether the node keeps all blocks from chain time `fromMs` on. */
export async function hasHistory(client: Caller, fromMs: bigint): Promise<boolean> {
  let high = BigInt((await client.call('node_status', {})).height.final);
  if (high === 0n || (await readBlockTime(client, 1n)) !== undefined) return true;
  for (let low = 2n; low <= high; ) {
    const middle = (low + high) / 2n;
    const time = await readBlockTime(client, middle);
    if (time === undefined) low = middle + 1n;
    else if (time < fromMs) return true;
    else high = middle - 1n;
  }
  return false;
}
