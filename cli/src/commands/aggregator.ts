// `busbar aggregator grant|revoke|show|run`: one account bids for many households.
import type { Command } from 'commander';
import {
  createMandate,
  describeMandate,
  fetchMandate,
  type GrantOptions,
  REVOCATION,
} from '../../../operator/src/aggregator/mandate.js';
import { runAggregator } from '../../../operator/src/aggregator/run.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';
import { resolveAccount } from '../accounts/resolve.js';
import { attachTerminal } from '../printing/service.js';
import { submitAndPrint } from '../printing/submit.js';

const formatExample = (words: string): string =>
  `\nExample:\n  $ busbar aggregator ${words} --dir ./net`;

export function register(program: Command): void {
  const aggregator = program.command('aggregator');
  withSubmit(aggregator.command('grant'))
    .description('allow an account to bid for your household and read its meter')
    .argument('<account>', "the aggregator's account")
    .requiredOption('--energy <kWh>', 'most energy in one period')
    .option('--sell-from <price>', 'it may sell at this price per kWh or more')
    .option('--buy-up-to <price>', 'it may buy at this price per kWh or less')
    .option('--days <n>', 'days until the mandate ends', '365')
    .addHelpText('after', formatExample('grant bb1... --energy 2 --sell-from 0.12 --key home.json'))
    .action(async (to: string, options: GrantOptions & SubmitOptions) => {
      const actor = await openActor(options);
      await submitAndPrint(
        actor,
        {
          kind: 'mandate',
          body: await createMandate(actor, await resolveAccount(to, options), options),
        },
        options,
      );
    });
  withSubmit(aggregator.command('revoke'))
    .description("end your household's mandate; bids already placed remain")
    .addHelpText('after', formatExample('revoke --key home.json'))
    .action(async (options: SubmitOptions) => {
      await submitAndPrint(
        await openActor(options),
        { kind: 'mandate', body: REVOCATION },
        options,
      );
    });
  withKey(withNode(aggregator.command('show')))
    .description("show your household's mandate")
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', formatExample('show --key home.json'))
    .action(async (options: SubmitOptions) => {
      const actor = await openActor(options);
      const found = await fetchMandate(actor);
      if (options.json === true) printJson(found);
      else printLine(describeMandate(actor, found));
    });
  withKey(withNode(aggregator.command('run')))
    .description('bid for every household that has given you a mandate, until Ctrl-C')
    .option('--json', 'one JSON document per event on stdout')
    .addHelpText('after', formatExample('run --key aggregator.json'))
    .action((options: SubmitOptions) => runAggregator({ ...options, ...attachTerminal(options) }));
}
