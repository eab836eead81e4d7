// The options that describe the format of a load and PV data file.
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  columnsOption,
  oneOf,
  zoneOption,
  unitOption,
} from '../../../formats/src/portal/options.js';
import { readProfile } from '../../../formats/src/portal/profile.js';

const MAX_NAME_CHARS = 100;

const limitName =
  (option: string) =>
  (text: string): string => {
    if (text.trim() !== '' && text.length <= MAX_NAME_CHARS) return text;
    throw new ProtocolError('USAGE', `${option}: expected 1 to ${MAX_NAME_CHARS} characters`);
  };

function createProfileOption(): Option {
  const help = 'read a table by this profile: a TOML file, or the id of a shipped one';
  const option = new Option('--profile <file>', help).argParser(readProfile);
  option.attributeName = () => 'mapping';
  return option;
}

export const addDataOptions = (command: Command, profile = createProfileOption()): Command =>
  command
    .addOption(profile)
    .option('--point <id>', 'the metering point of a table that names none', limitName('--point'))
    .option('--sheet <name>', 'the sheet of a workbook to read', limitName('--sheet'))
    .option(
      '--columns <pairs>',
      'which columns to use: time=, home=, load=, pv=, net=',
      columnsOption,
    )
    .option(
      '--timezone <zone>',
      'time zone of local times in the data, such as Europe/Vienna',
      zoneOption,
    )
    .option(
      '--unit <unit>',
      'unit of the numbers: kWh, Wh, MWh, kW, W, MW (default: from the column name, or kWh)',
      unitOption,
    )
    .option(
      '--stamps <where>',
      'whether times mark the start or the end of an interval',
      oneOf('--stamps', ['start', 'end'] as const),
    )
    .option('--registers', 'numbers are meter registers: use their differences')
    .option(
      '--dates <order>',
      'order of day and month in 6/12 and 6-12: dmy or mdy',
      oneOf('--dates', ['dmy', 'mdy'] as const),
    )
    .option(
      '--fill <how>',
      'fill gaps of up to a day with zero, or with the last value before them',
      oneOf('--fill', ['zero', 'last'] as const),
    );
