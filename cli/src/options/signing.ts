// The options of commands that sign and submit transactions.
import { type Command, Option } from 'commander';
import { withNode } from './node.js';

export function withKey(command: Command): Command {
  return withPassword(
    command.addOption(new Option('--key <file>', 'key file used to sign').env('BUSBAR_KEY')),
  );
}

export const withPassword = (command: Command): Command =>
  command.option('--password-file <file>', 'file whose first line is the password of the key file');

export const withSubmit = (command: Command): Command =>
  withKey(withNode(command))
    .option('--wait', 'wait until it is in a final block')
    .option('--json', 'one JSON document on stdout');

export const withPreview = (command: Command): Command =>
  withSubmit(command)
    .option('--dry-run', 'show what would change without sending the proposal')
    .option('--ask', 'show what would change, and send the proposal only after you type yes');
