// `busbar parked`: lists the periods that a bug has parked, saves and replays the case, and
// proposes to retry or unwind them (consensus 5b).
import type { Command } from 'commander';
import { listParked } from '../parked/list.js';
import { type RemedyOptions, proposeRemedy } from '../parked/propose.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';

const HELP = `
A delivery period is parked when one of its steps hits a bug. The chain keeps producing blocks, and
the period's money stays locked until the validators vote. See docs/operators/parked-periods.md.

Example:
  $ busbar parked --config /etc/busbar/node.toml`;

const RETRY_HELP = `
Update the validators' software first: if a step fails again, its period is parked again. The
proposal covers the periods that are parked when you send it.

Examples:
  $ busbar parked retry spot --config /etc/busbar/node.toml
  $ busbar parked retry --expire --config /etc/busbar/node.toml`;

const UNWIND_HELP = `
Unwinding cancels unpaid trades, releases their locked money, and bills the meters at grid prices.
It cannot be undone once the validators have approved it, so prefer a retry if a fix exists.

Example:
  $ busbar parked unwind spot --period 1995648 --config /etc/busbar/node.toml`;

const EXPORT_HELP = `
Run the command on the node's machine. It works whether the node is running or stopped, even if the
chain cannot produce blocks. The file contains the readings, bills and meter numbers of all
households: only its owner can read it, and you must not attach it to a public bug report.

Example:
  $ busbar parked export case.replay --config /etc/busbar/node.toml`;

const REPLAY_HELP = `
The command needs no node and writes nothing. Run it with a new release before you vote for a retry.

Exit status: 0 if no step hits a bug; 1 if a step does, or if the file cannot be read.

Example:
  $ busbar parked replay case.replay --trace`;

const JSON_OPTION = ['--json', 'one JSON document on stdout'] as const;

const addRange = (command: Command): Command =>
  withSubmit(command)
    .argument('[market]', 'id of the market; default: the only one with parked periods')
    .option('--period <number>', 'only this period; default: all parked periods of the market')
    .option('--dry-run', 'show which periods the proposal would cover, without sending it');

export function register(program: Command): void {
  const parked = program.command('parked').addHelpText('after', HELP);
  withNode(parked.command('list', { isDefault: true }))
    .description('list the parked periods (the default)')
    .option(...JSON_OPTION)
    .addHelpText('after', '\nExample:\n  $ busbar parked list --config /etc/busbar/node.toml')
    .action(listParked);
  addRange(parked.command('retry'))
    .description('propose that parked periods resume at the step that failed')
    .option('--expire', 'retry the parked boundary step "expire", which belongs to no market')
    .addHelpText('after', RETRY_HELP)
    .action((market: string | undefined, options: RemedyOptions) =>
      proposeRemedy({ kind: 'retry' }, market, options),
    );
  addRange(parked.command('unwind'))
    .description('propose that parked periods end without trading and are billed at grid prices')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', UNWIND_HELP)
    .action((market: string | undefined, options: RemedyOptions) =>
      proposeRemedy({ kind: 'unwind' }, market, options),
    );
  withNode(parked.command('export'))
    .description('write a replay file with which the failing steps can be reproduced')
    .argument('<file>', 'replay file to write')
    .option(...JSON_OPTION)
    .addHelpText('after', EXPORT_HELP)
    .action(async (file, options) =>
      (await import('../parked/export.js')).exportCase(file, options),
    );
  parked
    .command('replay')
    .description('run the parked steps and the next block of a replay file with this program')
    .argument('<file>', 'replay file written by `parked export`')
    .option('--unwind', 'run an unwind of the parked periods instead of a retry')
    .option('--trace', 'list the tables that each step writes, in order')
    .option(...JSON_OPTION)
    .addHelpText('after', REPLAY_HELP)
    .action(async (file, options) =>
      (await import('../parked/replay.js')).replayCase(file, options),
    );
}
