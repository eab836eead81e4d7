// `busbar run`: the entry point of every package.
import { existsSync } from 'node:fs';
import { isIPv4, isIPv6 } from 'node:net';
import { join, resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { findRunDir } from '../../../launcher/src/setup/defaultDir.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { holdYoungGeneration } from '../../../node/src/process/heap.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { type KeyOptions, passwordGiven } from '../../../operator/src/keys/keystore.js';
import { printLine } from '../../../platform/src/print.js';
import { STOP_ADVICE } from '../help/redirects.js';

const HELP = `
With an empty folder, it prints an address and a one-time code. Open the address in a browser to
found a community, join one as a household, check a neighbour's books, or restore. Later starts run
what you chose, at the same address. A folder made by "setup" or "home join" is run as it is.

The password of an encrypted key is read as by "busbar start", and the exit statuses are the same.
If the community or home cannot start, the program keeps running and its page says why.

${STOP_ADVICE}

Examples:
  $ busbar run
  $ busbar run --dir /var/lib/busbar --allow-host busbar.example.org`;

interface RunOptions extends KeyOptions {
  readonly dir?: string;
  readonly host: string;
  readonly port: number;
  readonly allowHost?: readonly string[];
  readonly allowPublic?: boolean;
  readonly ingress?: number;
}

const PORTS = { min: 0, max: 65_535 };

function parseListenAddress(text: string): string {
  if (isIPv4(text) || text === '::') return text;
  throw new ProtocolError('USAGE', '--host: expected an IPv4 address of this machine, or ::');
}

function addHost(text: string, earlier: readonly string[] = []): readonly string[] {
  const isAddress = isIPv6(text) && /^[\da-f:]+$/i.test(text);
  if (isAddress || /^[a-z0-9][a-z0-9.-]{0,252}$/i.test(text))
    return [...earlier, text.toLowerCase()];
  throw new ProtocolError('USAGE', '--allow-host: expected a host name or IP address, no port');
}

async function run(options: RunOptions): Promise<void> {
  holdYoungGeneration();
  const dir = resolve(options.dir ?? findRunDir());
  const { findFolders } = await import('../../../launcher/src/server/folders.js');
  const config = join(findFolders(dir).community, 'node.toml');
  if (existsSync(config))
    (await import('../../../node/src/process/largeCommunity.js')).restartWithLargeHeap([config]);
  const { runLauncher } = await import('../../../launcher/src/server/launcher.js');
  const status = await runLauncher({
    dir,
    host: options.host,
    port: options.port,
    allowedHosts: options.allowHost ?? [],
    allowsPublic: options.allowPublic === true,
    ingressPort: options.ingress,
    password: passwordGiven(options),
    log: printLine,
    loadFirstStart: async () =>
      (await import('../../../launcher/src/firstStart/firstStart.js')).firstStart,
  });
  // Sockets and threads linger; everything that matters is on the disk.
  process.exit(status);
}

export function register(program: Command): void {
  program
    .command('run')
    .addOption(new Option('--dir <dir>', 'the data folder; default: ~/busbar').env('BUSBAR_DIR'))
    .option('--port <port>', 'port of the pages; 0: any', wholeOption('--port', PORTS), 9500)
    .option(
      '--host <address>',
      'IPv4 address to listen on, or :: to add IPv6',
      parseListenAddress,
      '0.0.0.0',
    )
    .option('--allow-host <name...>', 'further names or addresses of this machine', addHost)
    .option('--allow-public', 'also accept connections from outside private networks')
    .addOption(
      new Option(
        '--ingress [port]',
        'run as a Home Assistant add-on, with this port for its ingress',
      )
        .preset('8099')
        .argParser(wholeOption('--ingress', PORTS)),
    )
    .option('--password-file <file>', 'file whose first line is the password of the key file')
    .addHelpText('after', HELP)
    .action(run);
}
