// The options of commands that list the records of one account.
import type { Command } from 'commander';
import { withNode } from './node.js';

/** A subcommand over an account that is named, or whose key file is. */
export const withAccount = (command: Command): Command =>
  withNode(command)
    .argument('[account]', 'account id (bb1...); default: that of --key, or of the home')
    .option('--key <file>', 'key file of the account')
    .option('--json', 'one JSON document on stdout');

/** ... whose answer comes in pages. */
export const withPages = (command: Command): Command =>
  withAccount(command).option('--cursor <cursor>', 'continue after the previous page');
