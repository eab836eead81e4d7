// `busbar parked`: lists the periods that a bug has parked, saves and replays the case, and
// proposes to retry or unwind them (consensus 5b).
import type { Command } from 'commander';
import { listParked } from '../parked/list.js';
import { type RemedyOptions, proposeRemedy } from '../parked/propose.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';

const HELP = `
A period is parked when one of its steps hits a bug. Blocks go on, and its money stays locked until
the validators vote. See docs/operators/parked-periods.md.

Example:
  $ busbar parked --config /etc/busbar/node.toml`;

const RETRY_HELP = `
Update the validators first: a step that fails again is parked again. The proposal covers the
periods that are parked when it is sent.

Examples:
  $ busbar parked retry spot --config /etc/busbar/node.toml
  $ busbar parked retry --expire --config /etc/busbar/node.toml`;

const UNWIND_HELP = `
Trades that are not paid yet end, their locks return, and the meters are billed at grid prices. This
cannot be undone once the validators have approved it: prefer retry where a fix exists.

Example:
  $ busbar parked unwind spot --period 1995648 --config /etc/busbar/node.toml`;

const EXPORT_HELP = `
Run it on the machine of the node, which may be running or stopped. It also works where no block can
be made. The file holds the readings, bills and meter numbers of all homes: only its owner can read
it, and it must not be attached to a public bug report.

Example:
  $ busbar parked export case.replay --config /etc/busbar/node.toml`;

const REPLAY_HELP = `
Needs no node and writes nothing. Run it with a new version before you vote for a retry.

Exit status: 0 no step hits a bug; 1 one does, or the file cannot be read.

Example:
  $ busbar parked replay case.replay --trace`;

const JSON_OPTION = ['--json', 'one JSON document on stdout'] as const;

const addRange = (command: Command): Command =>
  withSubmit(command)
    .argument('[market]', 'id of the market; default: the only one with parked periods')
    .option('--period <number>', 'only this period; default: all parked periods of the market')
    .option('--dry-run', 'show which periods the proposal would cover, and send nothing');

export function register(program: Command): void {
  const parked = program
    .command('parked')
    .description('list, replay, retry or unwind delivery periods that a bug has parked')
    .addHelpText('after', HELP);
  withNode(parked.command('list', { isDefault: true }))
    .description('list the parked periods (the default)')
    .option(...JSON_OPTION)
    .addHelpText('after', '\nExample:\n  $ busbar parked list --config /etc/busbar/node.toml')
    .action(listParked);
  addRange(parked.command('retry'))
    .description('propose that parked periods resume at the step that failed')
    .option('--expire', 'retry the parked step expire, which belongs to no market')
    .addHelpText('after', RETRY_HELP)
    .action((market: string | undefined, options: RemedyOptions) =>
      proposeRemedy({ kind: 'retry' }, market, options),
    );
  addRange(parked.command('unwind'))
    .description('propose that parked periods end without trading and are billed at grid prices')
    .addHelpText('after', UNWIND_HELP)
    .action((market: string | undefined, options: RemedyOptions) =>
      proposeRemedy({ kind: 'unwind' }, market, options),
    );
  withNode(parked.command('export'))
    .description('write one file that replays the steps that fail')
    .argument('<file>', 'where to write it')
    .option(...JSON_OPTION)
    .addHelpText('after', EXPORT_HELP)
    .action(async (file, options) =>
      (await import('../parked/export.js')).exportCase(file, options),
    );
  parked
    .command('replay')
    .description('run the parked steps and the next block of such a file with this program')
    .argument('<file>', 'what `parked export` has written')
    .option('--unwind', 'run an unwind of the parked periods instead of a retry')
    .option('--trace', 'list the tables that each step writes, in order')
    .option(...JSON_OPTION)
    .addHelpText('after', REPLAY_HELP)
    .action(async (file, options) =>
      (await import('../parked/replay.js')).replayCase(file, options),
    );
}
