// `busbar meter try`: what a meter says, before anything is bound. It is read as a home reads it,
// so what works here works there.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { readFirstValue } from '../../../home/src/meters/firstValue.js';
import { countIn } from '../../../operator/src/arguments.js';
import { readMeterFile, type WrittenMeter } from '../../../operator/src/meters/file.js';
import {
  numberIn,
  settingsOfFlags,
  type WireFlags,
  wireFields,
  withoutMissing,
} from '../../../operator/src/meters/flags.js';
import { countsText, kWhText } from '../../../operator/src/meters/words.js';
import { printDiagnostic, printJson, printLine } from '../../../operator/src/print.js';
import { withWire } from '../options/meter.js';

interface TryOptions extends WireFlags {
  readonly address?: string;
  readonly map?: string;
  readonly server?: string;
  readonly topic?: string;
  readonly roof?: boolean;
  readonly seconds: string;
  readonly json?: boolean;
}

const KINDS = ['dlt645', 'p1', 'sml', 'iec62056', 'modbus', 'mqtt'];
const MOST_SECONDS = 3600;

const HELP = `
Give either a kind of meter or a file. The file can be a home.json, or contain only the value of its
field "meter". First stop any home program that reads the same serial device.

Examples:
  $ busbar meter try dlt645 --port /dev/ttyUSB0
  $ busbar meter try p1 --port tcp://192.168.1.20:8088
  $ busbar meter try modbus --port /dev/ttyUSB0 --address 1 --map sdm630.json
  $ busbar meter try home/home.json`;

export function registerTry(meter: Command): void {
  withWire(meter.command('try'))
    .description('read a meter once, and print the settings to put into home.json')
    .argument('<meter>', `kind of meter (${KINDS.join(', ')}), or a JSON file with its settings`)
    .option('--address <address>', "the meter's address, if several meters share the connection")
    .option('--map <file>', 'modbus: file that lists the addresses of the registers')
    .option('--server <url>', 'mqtt: mqtt://HOST or mqtts://HOST')
    .option('--topic <topic>', 'mqtt: topic on which both registers are published as JSON')
    .option('--roof', 'the meter measures a PV system or a battery, so it must report export')
    .option('--seconds <n>', 'how long to wait for a value', '330')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(tryMeter);
}

function flagFields(kind: string, options: TryOptions): object {
  const { address, map, server, topic } = options;
  return withoutMissing({
    ...wireFields(options),
    address: kind === 'modbus' ? numberIn(address) : address,
    // The home has another folder than this command.
    ...{ map: map && resolve(map), server, topic },
  });
}

function byFlags(kind: string, options: TryOptions): WrittenMeter {
  const written = { kind, ...flagFields(kind, options) };
  return { written, settings: settingsOfFlags(written), dir: '.' };
}

function byFile(file: string, options: TryOptions): WrittenMeter {
  if (!existsSync(file))
    throw new ProtocolError('USAGE', `expected one of ${KINDS.join(', ')}, or an existing file`);
  const [flag] = Object.keys(flagFields('', options));
  if (flag !== undefined)
    throw new ProtocolError(
      'USAGE',
      `--${flag} cannot be combined with a settings file: put the setting into ${file}`,
    );
  return readMeterFile(file);
}

async function tryMeter(what: string, options: TryOptions): Promise<void> {
  const named = KINDS.includes(what) ? byFlags(what, options) : byFile(what, options);
  const seconds = countIn(options.seconds, 'seconds');
  if (seconds < 1 || seconds > MOST_SECONDS)
    throw new ProtocolError('USAGE', `--seconds: expected 1 to ${MOST_SECONDS}`);
  const { shown, about, counts } = await readFirstValue(named.settings, {
    ...{ dir: named.dir, seconds, needs: options.roof ? 'export' : 'import' },
    advice: 'check the settings, or wait longer with --seconds',
    onSlow: (meter) => printDiagnostic(`Waiting for ${meter} ...`),
  });
  const { importWh, exportWh } = shown;
  // Addresses of devices may hold passwords, and this output gets pasted into questions.
  const meter = named.settings.kind === 'poll' ? undefined : named.written;
  if (options.json === true)
    return printJson({ about, importWh: `${importWh}`, exportWh: `${exportWh}`, counts, meter });
  printLine(`meter   ${about}`);
  printLine(`import  ${kWhText(importWh)} kWh`);
  printLine(`export  ${kWhText(exportWh)} kWh`);
  if (counts !== undefined) printLine(`frames  ${countsText(counts)}`);
  printLine();
  printLine(
    "If the meter's display shows the same values, put this into home.json and restart the " +
      'home program:',
  );
  const text = meter === undefined ? `the settings in ${what}` : JSON.stringify(meter);
  printLine(`  "${options.roof ? 'roof' : 'meter'}": ${text}`);
}
