// `busbar changes`: what is proposed to change on the chain, and who has voted how (consensus 8.5).
import type { Command } from 'commander';
import { changesOf } from '../../../operator/src/governance/changeList.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { printChange } from '../printing/proposal.js';

interface ChangesOptions extends NodeOptions {
  readonly all?: boolean;
  readonly json?: boolean;
}

export function register(program: Command): void {
  withNode(program.command('changes'))
    .option('--all', 'also list the proposals decided in the last 30 days')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar changes --config node.toml')
    .action(changes);
}

async function changes(options: ChangesOptions): Promise<void> {
  const found = await changesOf(openClient(options), { open: options.all !== true });
  if (options.json === true) return printJson({ changes: found });
  if (found.length === 0) printLine('proposals: none');
  found.forEach((change, i) => {
    if (i > 0) printLine();
    printChange(change);
  });
}
