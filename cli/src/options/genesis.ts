// The options of commands that edit a genesis file or define a market.
import { type Command, Option } from 'commander';
import { setting } from '../../../operator/src/genesis/genesisMarket.js';

export const withFile = (command: Command): Command =>
  command.argument('<file>', 'the genesis file').option('--json', 'one JSON document on stdout');

export const ZONE_HELP = 'time zone of prices by time of day, such as Europe/Vienna';

export const createPaperOption = (replaced: string): Option =>
  new Option(
    '--paper <number>',
    "a published design's mechanism with its bare rules, 000 to 004",
  ).conflicts(replaced);

export const withMarket = (command: Command): Command =>
  command
    .option(
      '--feed-in <price>',
      'feed-in price: what the grid pays for energy, in currency per kWh',
    )
    .option(
      '--retail <price>',
      'retail price: what the grid charges for energy, in currency per kWh',
    )
    .option(
      '--mechanism <name>',
      'market mechanism; all but sharing need both prices (default: call)',
    )
    .addOption(createPaperOption('mechanism'))
    .option('--zone <zone>', ZONE_HELP)
    .option('--period-ms <ms>', 'length of a delivery period, in ms of chain time')
    .option('--param <name=value>', 'market parameter; can be repeated', setting('--param'))
    .option('--module <name=on>', 'switch a module on or off; can be repeated', setting('--module'))
    .option(
      '--offset <name=ms>',
      'end of a trading phase, in ms of chain time; can be repeated',
      setting('--offset'),
    );
