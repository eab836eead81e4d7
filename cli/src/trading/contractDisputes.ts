// `busbar contract disputes`: what the regulator or a centre has to judge (market-bilateral V4d).
import type { Command } from 'commander';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printJson, printLine, printTable } from '../../../operator/src/print.js';
import { withNode } from '../options/node.js';

const HELP = `
To confirm the recorded delivery, run "busbar contract resolve ID". If a meter reading was wrong,
use "busbar correct". Disputes in reputation markets are listed by "busbar contract waiting".

Example:
  $ busbar contract disputes --dir ./net`;

export function registerDisputes(contract: Command): void {
  withNode(contract.command('disputes'))
    .description('list settled contracts whose delivery a party disputes')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(async (options: NodeOptions & { readonly json?: boolean }) => {
      const { disputes } = await openClient(options).call('contract_disputes', {});
      if (options.json === true) return printJson({ disputes });
      if (disputes.length === 0) return printLine('disputes: none');
      printTable('Disputes', disputes, [
        { title: 'contract', of: ({ id }) => id },
        { title: 'market', of: ({ market }) => market },
        { title: 'period', of: ({ period }) => period, right: true },
        { title: 'by', of: ({ by }) => by },
      ]);
    });
}
