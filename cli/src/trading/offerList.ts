// What `busbar offer list` and `busbar right list` have in common: by what they are filtered.
import type { Command } from 'commander';
import {
  type NodeOptions,
  openClient,
  type Scale,
  scaleOf,
} from '../../../operator/src/connection/client.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { periodIn } from '../../../operator/src/arguments.js';
import { withNode } from '../options/node.js';
import { resolveFilter } from '../accounts/resolve.js';

export interface FilterOptions extends NodeOptions {
  readonly market?: string;
  readonly period?: string;
  readonly account?: string;
  readonly cursor?: string;
  readonly json?: boolean;
}

export const withFilter = (command: Command): Command =>
  withNode(command)
    .option('--market <id>', 'only this market')
    .option('--period <n>', 'only this delivery period')
    .option('--account <account>', 'only this account')
    .option(
      '--cursor <cursor>',
      'show the next page, using the cursor that the previous page printed',
    )
    .option('--json', 'one JSON document on stdout');

export interface Listed {
  readonly client: RpcClient;
  readonly scale: Scale;
  readonly filter: Pick<FilterOptions, 'market' | 'period' | 'account' | 'cursor'>;
}

/** Throws USAGE, NOT_FOUND for what is no period or account. */
export async function openList(options: FilterOptions): Promise<Listed> {
  const { market, period, cursor } = options;
  const account = await resolveFilter(options.account, options);
  const client = openClient(options);
  const scale = scaleOf(await client.call('chain_parameters', {}));
  const filter = {
    ...(market !== undefined && { market }),
    ...(period !== undefined && { period: periodIn(period).toString() }),
    ...(account !== undefined && { account }),
    ...(cursor !== undefined && { cursor }),
  };
  return { client, scale, filter };
}
