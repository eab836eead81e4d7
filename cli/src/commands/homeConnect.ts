// `busbar home connect evcc`: makes evcc the driver of the home's battery and car.
import type { Command } from 'commander';
import type { ConnectOptions } from '../../../home/src/devices/evcc/connect.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import type { HomeOptions } from './homeRun.js';

const EXAMPLE = '\nExample:\n  $ busbar home connect evcc http://evcc.local:7070';
const ASSUMED = "evcc does not know these values; check them in home.json (this computer's time):";

export function registerConnect(home: Command, withHome: (command: Command) => Command): void {
  const connect = home
    .command('connect')
    .description('connect the home to a program that controls your devices')
    .addHelpText('after', EXAMPLE);
  withHome(connect.command('evcc'))
    .description('read roof, battery and car from evcc, and control battery and car through it')
    .argument('<url>', 'address of evcc')
    .option(
      '--loadpoint <n>',
      "the car's charging point",
      wholeOption('--loadpoint', { min: 1, max: 99 }),
    )
    .option('--meter', "bill by evcc's grid meter, in place of the home's meter")
    .option('--token-file <file>', 'file whose first line is a bearer token, if a proxy needs one')
    .option('--certificate-file <file>', 'certificate of a self-signed https:// server')
    .addHelpText('after', EXAMPLE)
    .action(evcc);
}

async function evcc(url: string, options: HomeOptions & ConnectOptions): Promise<void> {
  const { connectEvcc } = await import('../../../home/src/devices/evcc/connect.js');
  const connected = await connectEvcc(url, options);
  if (options.json === true) return printJson(connected);
  printLine(`Connected to evcc ${connected.version}`);
  for (const [name, text] of Object.entries(connected.found)) printLine(`${name.padEnd(9)}${text}`);
  const assumed = Object.entries(connected.assumed);
  if (assumed.length > 0) printLine(ASSUMED);
  for (const [key, value] of assumed) printLine(`  ${key}: ${value}`);
  printLine('Restart the home program. For the prices that evcc plans by, run: busbar home signal');
}
