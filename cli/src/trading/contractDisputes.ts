// `busbar contract disputes`: what the regulator or a centre has to judge (market-bilateral V4d).
import type { Command } from 'commander';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printJson, printLine, printTable } from '../../../operator/src/print.js';
import { withNode } from '../options/node.js';

const HELP = `
What was delivered stands: busbar contract resolve ID. The meter was read wrong: busbar correct.
Disputes in markets of reputation: busbar contract waiting.

Example:
  $ busbar contract disputes --dir ./net`;

export function registerDisputes(contract: Command): void {
  withNode(contract.command('disputes'))
    .description('settled contracts of which a party says that something else was delivered')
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
