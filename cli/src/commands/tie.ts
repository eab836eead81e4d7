// `busbar tie propose|list|relay|square|close`: trade with another region.
import { type Command, Option } from 'commander';
import { MAX_PAYMENT_NUMBER } from '../../../community/src/bank/tiePayment.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { attachTerminal } from '../printing/service.js';
import {
  closeTie,
  listTies,
  type PeerOptions,
  proposeTie,
  relayTie,
  squareTie,
  type TieOptions,
} from '../ties/commands.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';

const PROPOSE_HELP = `
The validators of each chain approve their own end, under the same name. Between two markets of one
chain, this proposes both ends. Proposing an existing tie changes its terms, and opens it again.

Examples:
  $ busbar tie propose valley --export 50 --import 20 --fee 0.02 --limit 500 \\
      --peer-rpc https://town.example --peer-token TOKEN --dir ./net
  $ busbar tie propose ridge --market spot --peer-market hill --export 50 --import 20 \\
      --fee 0.02 --limit 500 --dir ./net`;

const RELAY_HELP = `
The key needs an account of the role full on both chains. The relay stores nothing, so you can kill
it at any time. Run one for each tie.

Example:
  $ busbar tie relay valley --key relay.json --peer-rpc https://town.example \\
      --peer-token TOKEN --dir ./net`;

const formatExample = (words: string): string => `\nExample:\n  $ busbar tie ${words} --dir ./net`;

const withTie = (command: Command): Command =>
  command
    .argument('<name>', 'name of the tie')
    .option('--market <id>', "this region's market, if the chain has several");

const withPeer = (command: Command): Command =>
  command
    .addOption(
      new Option('--peer-rpc <url>', 'URL of a node of the other chain').env('BUSBAR_PEER_RPC'),
    )
    .addOption(
      new Option('--peer-token <token>', 'access token of that node').env('BUSBAR_PEER_TOKEN'),
    )
    .option('--peer-dir <dir>', 'directory of that node or its network, instead of --peer-rpc');

export function register(program: Command): void {
  const tie = program.command('tie');
  withPeer(withTie(withSubmit(tie.command('propose'))))
    .description('propose a tie to the validators, or new terms for one')
    .option('--peer-market <id>', "the other region's market, if its chain has several")
    .requiredOption('--export <kW>', 'capacity for sales to the other region')
    .requiredOption('--import <kW>', 'capacity for purchases from it')
    .requiredOption('--fee <price>', "what this region's buyers pay to its DSO per kWh")
    .option('--peer-fee <price>', "within one chain, the other market's fee; default: the same")
    .requiredOption('--limit <amount>', 'the most that one region may owe the other')
    .option('--new-checkpoint', 'replace the trusted header, after a freeze or expired trust')
    .option('--dry-run', 'check both regions without sending the proposal')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', PROPOSE_HELP)
    .action(proposeTie);
  withNode(tie.command('list'))
    .description('list the ties with their terms, status and balance')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', formatExample('list'))
    .action(listTies);
  withPeer(withTie(withKey(withNode(tie.command('relay')))))
    .description('carry offers and proofs between the ends of a tie, until Ctrl-C')
    .option('--json', 'one JSON document per event on stdout')
    .addHelpText('after', RELAY_HELP)
    .action((name: string, options: TieOptions & PeerOptions) =>
      relayTie(name, { ...options, ...attachTerminal(options) }),
    );
  withTie(withKey(withNode(tie.command('square'))))
    .description("book a bank payment between the centres on a tie's account (centre only)")
    .option('--paid <amount>', 'redeem what this centre pays to the other')
    .option('--received <amount>', 'issue what the other centre has paid')
    .option('--force', 'book a received payment that exceeds what the other region owes')
    .requiredOption('--day <date>', "the bank's booking date")
    .option(
      '--number <n>',
      'which payment of this amount and day it is; each is booked once; default: 1',
      wholeOption('--number', { min: 1, max: MAX_PAYMENT_NUMBER }),
    )
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', formatExample('square valley --paid 120.50 --day 2025-06-30'))
    .action(squareTie);
  withTie(withSubmit(tie.command('close')))
    .description('propose that a tie takes no new contracts')
    .option('--write-off', 'propose to refund the overdue locks of a closed or frozen tie')
    .option('--yes', 'do not ask before a write-off')
    .addHelpText('after', formatExample('close valley'))
    .action(closeTie);
}
