// `busbar contract disputes`: what the regulator or a centre has to judge (settlement 10).
import type { Command } from 'commander';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { printDeliveries } from '../regulator/deliveries.js';
import { withPages } from '../options/account.js';
import { withNode } from '../options/node.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

const HELP = `
To confirm the recorded delivery, run "busbar contract resolve ID". If a meter reading was wrong,
use "busbar correct". "busbar regulator" also lists the disputes that hold a payment in a
reputation market, and shows both meters.

Example:
  $ busbar contract disputes --dir ./net`;

export function registerDisputes(contract: Command): void {
  withPages(contract.command('deliveries'))
    .description("list an account's settled contracts and pairs, with the ids to dispute them")
    .addHelpText('after', '\nExample:\n  $ busbar contract deliveries --key home.json --dir ./net')
    .action(printDeliveries);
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
        { title: 'by', of: ({ by }) => addGivenName(by) },
      ]);
    });
}
