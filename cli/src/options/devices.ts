// The options that give the homes of a demo their devices.
import type { Command } from 'commander';
import type { Counts } from '../../../lab/src/demo/equip.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { type Settings, setting } from '../../../operator/src/genesis/genesisMarket.js';

export interface DeviceOptions extends Counts {
  readonly device?: Settings;
}

export const countOf = (option: string) => wholeOption(option, { min: 0, max: 1000 });

export const addDeviceOptions = (command: Command): Command =>
  command
    .option('--batteries <n>', 'number of homes with a 10 kWh battery', countOf('--batteries'), 0)
    .option('--cars <n>', 'number of homes with an EV (10 kWh a day)', countOf('--cars'), 0)
    .option('--heat-pumps <n>', 'number of homes with a heat pump', countOf('--heat-pumps'), 0)
    .option('--appliances <n>', 'number of homes with a dishwasher', countOf('--appliances'), 0)
    .option('--generators <n>', 'number of homes with a generator', countOf('--generators'), 0)
    .option(
      '--device <name=value>',
      'a setting of "devices" in home.json, such as battery.sellToNeighbours=true (repeatable)',
      setting('--device'),
    );
