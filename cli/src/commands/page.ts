// `busbar page`: the page of a node in a browser, for its operator, or for a household that has a
// token there. That of a home: `busbar home page`.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import {
  addressOf,
  connectTo,
  homeOf,
  type NodeAddress,
  type NodeOptions,
} from '../../../operator/src/connection/client.js';
import type { NetworkPlan } from '../../../lab/src/network/plan.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { linkTo, showPage } from '../../../operator/src/connection/showPage.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { withNode } from '../options/node.js';
import { networkPaths, readJson } from '../../../operator/src/connection/networkPaths.js';

interface PageOptions extends NodeOptions {
  readonly open: boolean;
  readonly json?: boolean;
}

const HELP = `
The link contains an access token: anybody who has the link has that token's permissions.

Examples:
  $ busbar page --config /var/lib/busbar/node/node.toml
  $ busbar page --dir dev-data
  $ busbar page --rpc https://node.example --token 4c1d...`;

export function register(program: Command): void {
  withNode(program.command('page'))
    .option('--no-open', 'only print the address')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(page);
}

/** The token of a local network for pages holds at each of its nodes. */
function sharedToken({ dir, rpc, config, token }: NodeOptions): string | undefined {
  if (dir === undefined || (rpc ?? config ?? token) !== undefined) return undefined;
  return (readJson(networkPaths(dir).plan) as NetworkPlan | undefined)?.pageToken;
}

/** A folder that its owner alone can read, where the address comes from one. */
function fileFor({ rpc, config, dir }: NodeOptions): string | undefined {
  if (rpc !== undefined) return undefined;
  const folder = config === undefined ? dir : existsSync(`${config}/`) ? config : dirname(config);
  return folder && join(folder, 'page.html');
}

async function page(options: PageOptions): Promise<void> {
  const { open, json } = options;
  const home = homeOf(options);
  if (home !== undefined)
    throw new ProtocolError(
      'USAGE',
      `${home} is the directory of a home, not of a node: run busbar home page --dir ${home}`,
    );
  const { url, token }: NodeAddress = addressOf(options);
  // Before a browser does: whether anybody answers, and takes the token.
  const { chainId } = await connectTo({ url, token }).call('node_status', {});
  const link = linkTo({ url, token: sharedToken(options) ?? token, chain: chainId });
  if (json === true) printJson({ url: link });
  else printLine(link);
  await showPage(link, { open: open && json !== true, file: fileFor(options) });
}
