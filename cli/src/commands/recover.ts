// `busbar recover` and `busbar recovery-code`: the neighbours' encrypted copy of the register.
import { type Command, Option } from 'commander';
import { wholeOption } from '../../../operator/src/arguments.js';
import type { CodeOptions } from '../recovery/code.js';
import type { RecoverOptions } from '../recovery/command.js';

const RECOVER_HELP = `
Run it on a neighbour's machine after the centre is lost. It opens the newest copy, asks the
validators to make this machine the centre, and starts the console. On a centre that was restored
from an older backup, it only takes a newer copy. It can be repeated after an interruption.

Examples:
  $ busbar recover
  $ busbar recover --out saved-register`;

const CODE_HELP = `
Without options it shows which neighbours hold a copy. A code is shown only when it is made.

Examples:
  $ busbar recovery-code
  $ busbar recovery-code --new`;

const createDirOption = (whose: string): Option =>
  new Option('--dir <dir>', `${whose} folder; default: that of run`).env('BUSBAR_DIR');

export function register(program: Command): void {
  const code = new Option('--recovery-code <code>', 'the recovery code; default: ask for it');
  program
    .command('recover')
    .addOption(createDirOption("this machine's"))
    .addOption(code.env('BUSBAR_RECOVERY_CODE'))
    .option('--copy <id>', 'take this copy instead of the newest')
    .option('--out <dir>', 'only write the register into this new folder')
    .option('--url <url>', "address at which members reach their pages; default: the old centre's")
    .option('--backups <dir>', 'folder for backups, best on another disk')
    .option('--host <ip>', "IP address on which neighbours' nodes and homes connect")
    .option(
      '--port <port>',
      'port of the console; 0: any free ports',
      wholeOption('--port', { min: 0, max: 65_535 }),
    )
    .option('--service', 'install and start a service of systemd or launchd')
    .option('--no-service', 'run in the foreground')
    .option('--yes', 'do not ask for confirmation')
    .option('--no-open', 'do not open a browser')
    .option('--json', 'one JSON document on stdout, once the community runs')
    .addHelpText('after', RECOVER_HELP)
    .action(async (options: RecoverOptions) => {
      const { runRecover } = await import('../recovery/command.js');
      await runRecover(options);
    });
  program
    .command('recovery-code')
    .addOption(createDirOption("the centre's"))
    .addOption(new Option('--new', 'make a code; an earlier one stops working').conflicts('off'))
    .option('--off', 'have the neighbours delete their copies, and send no more')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', CODE_HELP)
    .action(async (options: CodeOptions) => {
      const { runRecoveryCode } = await import('../recovery/code.js');
      await runRecoveryCode(options);
    });
}
