// Asks a node how long it keeps blocks, and where its history begins.
import { isUnknownMethod } from './http.js';
import type { ResultOf, RpcClient } from './typedClient.js';

export type NodeRetention = ResultOf<'chain_retention'>;

/** Undefined for the node of an earlier release. */
export const fetchRetention = (node: Pick<RpcClient, 'call'>): Promise<NodeRetention | undefined> =>
  node.call('chain_retention', {}).catch((error: unknown) => {
    if (isUnknownMethod(error)) return undefined;
    throw error;
  });
