// The options of commands that list the records of one account.
import type { Command } from 'commander';
import { withNode } from './node.js';

export const ACCOUNT_HELP = "a member's name or number, an account id (bb1...) or a key file";

/** A subcommand over an account that is named, or whose key file is. */
export const withAccount = (command: Command): Command =>
  withNode(command)
    .argument('[account]', `${ACCOUNT_HELP}; default: that of --key, or your home's`)
    .option('--key <file>', 'key file of the account')
    .option('--json', 'one JSON document on stdout');

/** ... whose answer comes in pages. */
export const withPages = (command: Command): Command =>
  withAccount(command).option(
    '--cursor <cursor>',
    'show the next page, using the cursor that the previous page printed',
  );
