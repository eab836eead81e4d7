// `busbar setup`: a community on this one machine, from a few answers to its console.
import { type Command, Option } from 'commander';
import { LANGUAGES } from '../../../messages/generated/languages.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { MARKETS } from '../../../launcher/src/setup/answers.js';
import type { AddressOptions } from '../neighbours/address.js';

const HELP = `
At a terminal it asks for what is missing. An existing community is never overwritten: it is started
again, and only --url, --backups and --service change it. Without a service, the community runs
until you press Ctrl-C.

Examples:
  $ busbar setup
  $ busbar setup --name "Energy Community" --country AT --market sharing --price 0.12 --service
  $ busbar setup --url https://energy.example.org/ --backups usb-disk/busbar
  $ busbar setup --join busbarnode1...
  $ busbar setup --address oak.example.org
  $ busbar setup --restore usb-disk/busbar`;

export function register(program: Command): void {
  const dir = new Option('--dir <dir>', "the community's folder; default: ~/busbar-community");
  program
    .command('setup')
    .addOption(dir.env('BUSBAR_DIR'))
    .option('--name <name>', 'name of the community')
    .option('--country <code>', 'two letters, such as AT')
    .option('--zone <zone>', "time zone; default: the country's, if it has one")
    .option('--market <kind>', `${MARKETS.join(', ')}; on a public grid: sharing`)
    .option('--price <price>', 'price of a shared kWh, before VAT; optional for auctions')
    .option('--retail <price>', 'price of a kWh from the grid; not for sharing')
    .option('--feed-in <price>', 'price that the grid pays for a kWh; not for sharing')
    .option('--feeder <file>', 'JSON file with the branches; reputation and neighbourhood need it')
    .option('--from <day>', 'first day of the sharing price; default: 1 January of last year')
    .option('--currency <code>', "default: the country's")
    .option(
      '--language <code>',
      `of invoices: ${LANGUAGES.join(', ')}; default: the country's, or en`,
    )
    .option(
      '--interval <minutes>',
      "length of a metering interval; default: the market's own, for sharing the country's",
      wholeOption('--interval', { min: 1, max: 1440 }),
    )
    .option('--url <url>', 'address of a TLS proxy at which members reach their pages')
    .option('--backups <dir>', 'folder for backups, best on another disk; they are encrypted there')
    .option(
      '--port <port>',
      'port of the console; default: the first free one from 9300; 0: any free ports',
      wholeOption('--port', { min: 0, max: 65_535 }),
    )
    .option(
      '--host <ip>',
      "IP address on which neighbours' nodes and homes connect; default: :: (all of IPv4 and " +
        'IPv6); 0.0.0.0: all of IPv4',
    )
    .option('--service', 'install and start a service of systemd or launchd')
    .option('--no-service', 'run in the foreground; the default without a terminal')
    .option('--join <invitation>', "check the books of a neighbour's community, as a full node")
    .option(
      '--address <host>',
      'with --join, or later: name or IP address at which other machines and homes reach this ' +
        'one; none: it only dials out',
    )
    .option('--restore <file>', 'bring a community back from its backup folder, point or file')
    .option('--old-machine-off', 'confirm for --restore that the old machine never runs again')
    .option(
      '--recovery-code <code>',
      "encrypts the backups; with --restore, opens one and a neighbour's copy of the register",
    )
    .option('--erasures <file>', 'for --restore: the newest erasures.txt of the register')
    .option('--without-neighbours', "do not wait for neighbours' newer blocks after --restore")
    .option('--accept-loss', 'finish a restore although homes have seen newer blocks')
    .option('--no-open', 'do not open a browser')
    .option('--json', 'one JSON document on stdout, once the community runs')
    .addHelpText('after', HELP)
    .action(async (options: AddressOptions & { readonly join?: string }) => {
      if (options.join !== undefined) {
        const { runJoin } = await import('../neighbours/command.js');
        return runJoin(options.join, options);
      }
      if (options.address !== undefined) {
        const { runSetAddress } = await import('../neighbours/address.js');
        return runSetAddress(options);
      }
      const { runSetUp } = await import('../setup/command.js');
      await runSetUp(options);
    });
}
