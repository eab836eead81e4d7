// Makes a command fail with NODE_OUTDATED where a node before release 0.10.0 cannot serve it.
import { ProtocolError } from '../../../core/src/errors.js';
import { createOutdatedError, requireCurrent } from '../../../rpc/src/client/outdated.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

const OUTDATED_VERSION = /^0\.[1-9]\./;

/** `callAny` stays as it is, because its method names are typed by users. */
export function refuseOutdated(client: RpcClient): RpcClient {
  const node = `the node at ${client.endpoint.url}`;
  const checkVersion = (status: unknown): void => {
    const { version } = Object(status) as { readonly version?: string };
    if (OUTDATED_VERSION.test(version ?? '')) throw createOutdatedError(node, `version ${version}`);
  };
  const call: RpcClient['call'] = async (method, params) => {
    try {
      const result = await requireCurrent(node, method, client.call(method, params));
      if (method === 'node_status') checkVersion(result);
      return result;
    } catch (error) {
      // An older node refuses a parameter that it does not know.
      if (error instanceof ProtocolError && error.code === 'RPC_FAULT' && 'param' in error.data)
        checkVersion(await client.call('node_status', {}).catch(() => undefined));
      throw error;
    }
  };
  return { ...client, call };
}
