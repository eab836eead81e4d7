// `busbar clock`: confirms the date after a jump of the clock, and repairs a chain that is ahead.
import { type Command, Option } from 'commander';
import { findCentreConfig } from '../../../community/src/office/open.js';
import { confirmDate } from '../../../community/src/register/trustedDate.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';
import { type RepairOptions, runRepair } from '../clock/repair.js';

const CONFIRM_HELP = `
After its clock has jumped by more than maxClockJumpDays, a sole validator waits until a second
source agrees. Take the date from a calendar or a phone, not from this machine. The node may be
running or stopped.

Examples:
  $ busbar clock confirm 2027-03-01`;

const REPAIR_HELP = `
Stop the node first. Blocks that are dated in the future lose their date and keep their
transactions, and the chain goes on with the next height. All blocks are executed again into a new
store, which needs as much space as the old one. After an interruption, run the command again.

Examples:
  $ busbar clock repair
  $ busbar clock repair --today 2027-03-01
  $ busbar clock repair --blocks 812-845-1803859200000`;

type Options = JsonOption & { readonly dir?: string };

function runConfirm(day: string, options: Options): void {
  confirmDate(findCentreConfig(options), day, Date.now());
  if (options.json === true) printJson({ confirmed: day });
  else {
    printLine(`Confirmed: today is ${day}. A node that was waiting continues by itself.`);
    printLine('If the date is wrong: set the clock, stop the node and run busbar clock repair.');
  }
}

const addOptions = (command: Command): Command =>
  command
    .addOption(
      new Option('--dir <dir>', "the node's directory; default: that of run").env('BUSBAR_DIR'),
    )
    .option('--json', 'one JSON document on stdout');

export function register(program: Command): void {
  const clock = program.command('clock');
  addOptions(clock.command('confirm').description("confirm that this machine's date is right"))
    .argument('<day>', "today's date, as YYYY-MM-DD")
    .addHelpText('after', CONFIRM_HELP)
    .action(runConfirm);
  addOptions(clock.command('repair').description('annul blocks that are dated in the future'))
    .option('--today <day>', "today's date, as YYYY-MM-DD; without it, nothing is changed")
    .option('--blocks <code>', "on another node: the code that the centre's repair printed")
    .addHelpText('after', REPAIR_HELP)
    .action((options: Options & RepairOptions) => runRepair(findCentreConfig(options), options));
}
