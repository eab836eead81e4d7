// The options that name the node or home program that a command connects to.
import { type Command, Option } from 'commander';
import { sayWhoTold } from '../../../operator/src/connection/ownHome.js';
import { homeOf, type NodeOptions } from '../../../operator/src/connection/client.js';
import { supplyGivenNames } from '../../../operator/src/givenNames.js';

/** Adds the options by which a node is named. */
export function withNode(command: Command): Command {
  return command
    .addOption(new Option('--rpc <url>', 'URL of the node').env('BUSBAR_RPC'))
    .addOption(new Option('--token <token>', 'access token of the node').env('BUSBAR_TOKEN'))
    .addOption(
      new Option('--dir <dir>', 'directory of a node, a home, or a dev or demo network').env(
        'BUSBAR_DIR',
      ),
    )
    .option('--config <file>', 'node.toml of a node on this machine; contains address and token')
    .option('--node <name>', 'name of a node in the --dir network; default: the first')
    .hook('preAction', (_, action) => preferTyped(action))
    .hook('preAction', (_, action) => prepareNames(action.optsWithGlobals()))
    .hook('postAction', (_, action) => sayWhoTold(action.opts()));
}

/** Loads the register's code only where the output can use its names. */
async function prepareNames(options: NodeOptions & { readonly json?: boolean }): Promise<void> {
  const isLocal = (options.dir ?? options.config) !== undefined && homeOf(options) === undefined;
  const names =
    isLocal && options.json !== true ? await import('../accounts/registerNames.js') : undefined;
  supplyGivenNames(names && (() => names.readGivenNames(options)));
}

/** Who types --dir or --config means it, whatever address and token the environment has. */
function preferTyped(command: Command): void {
  const above: Command[] = [];
  for (let one: Command | null = command; one !== null; one = one.parent) above.push(one);
  const isTyped = (name: string): boolean =>
    above.some((one) => one.getOptionValueSource(name) === 'cli');
  if (!isTyped('dir') && !isTyped('config')) return;
  for (const one of above)
    for (const name of ['rpc', 'token'])
      if (one.getOptionValueSource(name) === 'env') one.setOptionValue(name, undefined);
}
