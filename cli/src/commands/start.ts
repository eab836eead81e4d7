// `busbar start`: runs one node from its option file until a signal.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { holdYoungGeneration } from '../../../node/src/process/heap.js';
import { type KeyOptions, passwordGiven } from '../../../operator/src/keys/keystore.js';
import { withPassword } from '../options/signing.js';

const EXAMPLES = `
If you give several configuration files, their nodes run in one process, and all stop when one
stops. Use this only to try out many nodes on one machine. Without --dir and --config, it starts the
node in the default folder (see "busbar help options"), without the pages of "busbar run".

The password of an encrypted key is read from the first line of --password-file, from
BUSBAR_PASSWORD, from the file that BUSBAR_PASSWORD_FILE names, or from "password" beside node.toml.

Exit status:
  0   the node was stopped by a signal
  1   the node could not start or continue; see the log or stderr
  2   wrong usage
  70  the program hit a bug; you can restart it
  74  a write failed; check the disk before you restart

Examples:
  $ busbar start --dir v1
  $ busbar start --config v1/node.toml --password-file secret.txt`;

interface StartOptions extends KeyOptions {
  readonly config?: readonly string[];
  readonly dir?: string;
}

/** As with other commands, --config overrides --dir. Throws USAGE, NOT_FOUND. */
function findConfigFiles({ config, dir }: StartOptions): readonly string[] {
  if (config !== undefined) return config;
  if (dir === undefined)
    throw new ProtocolError('USAGE', 'name the node to start with --dir DIR or --config FILE');
  const path = join(dir, 'node.toml');
  if (existsSync(path)) return [path];
  throw new ProtocolError(
    'NOT_FOUND',
    `${path} does not exist: --dir must be a node's directory, as created by busbar init`,
    { path },
  );
}

export function register(program: Command): void {
  withPassword(program.command('start'))
    .addOption(new Option('--dir <dir>', "the node's directory, with node.toml").env('BUSBAR_DIR'))
    .option('--config <file...>', "the node's configuration file (TOML); overrides --dir")
    .option('--json', 'has no effect: logs are always JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (options: StartOptions) => {
      const config = findConfigFiles(options);
      holdYoungGeneration();
      // The other commands start in a fraction of the time without the node.
      const { repairNodeFiles } = await import('../../../community/src/backups/nodeFiles.js');
      for (const file of config) repairNodeFiles(dirname(file));
      const { restartWithLargeHeap } = await import('../../../node/src/process/largeCommunity.js');
      restartWithLargeHeap(config);
      const cheat = process.env.BUSBAR_DEMO_CHEAT;
      if (cheat) (await import('../../../lab/src/demo/cheat.js')).installCheat(cheat, config);
      const { runNodes } = await import('../../../launcher/src/setup/runNodes.js');
      // Nobody is asked: a node also starts where no person is.
      const status = await runNodes(config, { password: passwordGiven(options) });
      // Sockets of a library may linger; everything that matters is on the disk.
      process.exit(status);
    });
}
