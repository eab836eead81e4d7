// The options of commands that edit a genesis file or define a market.
import type { Command } from 'commander';
import { setting } from '../../../operator/src/genesis/genesisMarket.js';

export const withFile = (command: Command): Command =>
  command.argument('<file>', 'the genesis file').option('--json', 'one JSON document on stdout');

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
    .option('--period-ms <ms>', 'length of a delivery period, in ms of chain time')
    .option('--param <name=value>', 'market parameter; can be repeated', setting('--param'))
    .option('--module <name=on>', 'switch a module on or off; can be repeated', setting('--module'))
    .option(
      '--offset <name=ms>',
      'end of a trading phase, in ms of chain time; can be repeated',
      setting('--offset'),
    );
