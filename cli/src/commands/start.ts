// `busbar start`: runs one node from its option file until a signal.
import { setFlagsFromString } from 'node:v8';
import type { Command } from 'commander';
import { programVersion } from '../installation.js';
import { type KeyOptions, passwordGiven, withPassword } from '../keystore.js';

const EXAMPLES = `
Several option files run their nodes in one process, and what ends one of them ends all: for trying
out many nodes on one machine.

The password of an encrypted key is the first line of --password-file, or BUSBAR_PASSWORD, or the
first line of the file that BUSBAR_PASSWORD_FILE names.

Exit status: 0 stopped by a signal; 1 could not start or go on, see log or stderr; 2 wrong usage;
70 bug in the program, can be restarted; 74 write error, check the disk before restarting.

Example:
  $ busbar start --config v1/node.toml --password-file secret.txt`;

interface StartOptions extends KeyOptions {
  readonly config: readonly string[];
}

export function register(program: Command): void {
  withPassword(program.command('start'))
    .description('run a node (centre, standby, validator, full)')
    .requiredOption('--config <file...>', 'options file of the node (TOML)')
    .option('--json', 'has no effect: logs are JSON anyway')
    .addHelpText('after', EXAMPLES)
    .action(async ({ config, ...options }: StartOptions) => {
      // The other commands start in a fraction of the time without the node.
      const [{ loadOptions }, { runProcess }] = await Promise.all([
        import('../../../node/src/config.js'),
        import('../../../node/src/process.js'),
      ]);
      // On a large machine V8 lets garbage grow to three times what is alive.
      setFlagsFromString('--heap-growing-percent=100');
      const version = programVersion();
      // Nobody is asked: a node also starts where no person is.
      const password = passwordGiven(options);
      const status = await runProcess(
        config.map((file) => ({ options: loadOptions(file), version, password })),
      );
      // Sockets of a library may linger; everything that matters is on the disk.
      process.exit(status);
    });
}
