// `busbar console`: prints and opens a one-time link to the operator's console.
import { type Command, Option } from 'commander';
import { runConsole } from '../console/command.js';

const HELP = `
The link lets one person choose a name and a password, within a day. Use it to add an operator, or
with an existing name if a password is forgotten. On a neighbour's machine, the link opens the page
for voting on proposals.

Examples:
  $ busbar console
  $ busbar console --dir /var/lib/busbar/node`;

export function register(program: Command): void {
  program
    .command('console')
    .addOption(
      new Option('--dir <dir>', "the centre's directory; default: that of run").env('BUSBAR_DIR'),
    )
    .option('--json', 'one JSON document on stdout')
    .option('--no-open', 'only print the link')
    .addHelpText('after', HELP)
    .action(runConsole);
}
