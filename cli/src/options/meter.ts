// The options that describe a meter and its connection.
import { type Command, Option } from 'commander';

export const withWire = (command: Command): Command =>
  command
    .option('--port <port>', 'serial device (/dev/ttyUSB0, COM3) or tcp://HOST:PORT')
    .option('--baud <n>', 'speed of the serial device; default: what is usual for the kind')
    .option('--bits <bits>', 'data bits, parity and stop bits, such as 8N1; default: by kind');

export const withMake = (command: Command, unless: string): Command =>
  command
    .option(
      '--resolution <Wh>',
      `smallest step of the meter's registers; default: ${unless || '10'}`,
    )
    .option(
      '--rolls-over <kWh>',
      `value at which the registers roll over, or 0 for never; default: ${unless || '1000000'}`,
    );

export const withFacts = (command: Command, unless = ''): Command =>
  withMake(command, unless).addOption(
    new Option('--key-holder <who>', "who signs the meter's readings").choices([
      'operator',
      'home',
    ]),
  );

export const withHashNumber = (command: Command): Command =>
  command.option('--hash-number', 'keep a number of 12 digits off the chain too, like any other');
