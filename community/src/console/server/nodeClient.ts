// How the console's threads reach the node in their process.
import type { OwnTokens } from '../../../../node/src/query/ownTokens.js';
import { addressIn } from '../../../../operator/src/connection/client.js';
import { chooseFetch } from '../../../../operator/src/connection/localFetch.js';
import { retryWhenBusy } from '../../../../operator/src/connection/retryWhenBusy.js';
import { createClient, type RpcClient } from '../../../../rpc/src/client/typedClient.js';
import type { ConsoleSetup } from './messages.js';

/** It waits for a busy node without printing. Throws CONFIG. */
export function openNodeClient({ config, tokens }: ConsoleSetup, who: keyof OwnTokens): RpcClient {
  const address = addressIn(config, tokens?.[who]);
  return retryWhenBusy(createClient(address, chooseFetch(address.url)), {});
}
