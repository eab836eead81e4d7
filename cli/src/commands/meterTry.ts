// `busbar meter try`: what a meter says, before anything is bound. It is read as a home reads it,
// so what works here works there.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { countIn } from '../../../operator/src/arguments.js';
import { KINDS, type MeterFlags, runTrial } from '../../../operator/src/meters/trial.js';
import { countsText, kWhText } from '../../../operator/src/meters/words.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { withWire } from '../options/meter.js';

interface TryOptions extends MeterFlags {
  readonly unit?: string;
  readonly roof?: boolean;
  readonly seconds: string;
  readonly json?: boolean;
}

/** Some meters send their registers once an hour. */
const MOST_SECONDS = 4000;

const HELP = `
Without a kind, the command finds it out: on a port it listens, then sends read requests; at a web
address or an MQTT server it looks for registers by their names. A file can be a home.json, or
contain only the value of its field "meter". First stop any home program that reads the same port.
Sensors of Home Assistant need such a file: see docs/households/meter-adapters.md.

Examples:
  $ busbar meter try --port /dev/ttyUSB0
  $ busbar meter try http://192.168.1.20/api/v1/data
  $ busbar meter try mqtt://192.168.1.10 --user busbar --password-file mqtt-password.txt
  $ busbar meter try p1 --port tcp://192.168.1.20:8088
  $ busbar meter try dlms --port /dev/ttyUSB0 --key-file meter-key.txt
  $ busbar meter try modbus --port /dev/ttyUSB0 --address 1 --map sdm630.json
  $ busbar meter try home/home.json`;

export function registerTry(meter: Command): void {
  withWire(meter.command('try'))
    .description('read a meter once, and print the settings to put into home.json')
    .argument('[meter]', `kind (${KINDS.join(', ')}), web or MQTT address, or settings file`)
    .option('--address <address>', "the meter's address, if several meters share the connection")
    .option('--map <file>', 'modbus: file that lists the addresses of the registers')
    .option('--key-file <file>', "dlms, p1: file with the DSO's key for an encrypted port")
    .option('--scaler <n>', 'dlms: a register without a scaler counts in steps of 10^n Wh')
    .option('--server <url>', 'mqtt: mqtt://HOST or mqtts://HOST')
    .option('--topic <topic>', 'mqtt: topic with both registers as JSON; no kind: topics to search')
    .option('--user <name>', 'web or MQTT address: user name')
    .option('--password-file <file>', "web or MQTT address: file with the user's password")
    .option('--token-file <file>', 'web address: file with a bearer token')
    .option('--certificate-file <file>', "web or MQTT address: the server's own certificate")
    .option('--unit <unit>', 'web or MQTT address: kWh or Wh, if the source states no unit')
    .option('--roof', 'the meter measures a PV system or a battery, so it must report export')
    .option('--seconds <n>', 'how long to wait for a value', '330')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(tryMeter);
}

async function tryMeter(what: string | undefined, options: TryOptions): Promise<void> {
  const seconds = countIn(options.seconds, 'seconds');
  if (seconds < 1 || seconds > MOST_SECONDS)
    throw new ProtocolError('USAGE', `--seconds: expected 1 to ${MOST_SECONDS}`);
  const {
    shown,
    about,
    counts,
    written: meter,
    notes,
  } = await runTrial(what, {
    ...{ flags: options, seconds, needs: options.roof ? 'export' : 'import' },
    unit: options.unit,
    onProgress: printDiagnostic,
  });
  const { importWh, exportWh } = shown;
  if (options.json === true) {
    const registers = { importWh: `${importWh}`, exportWh: `${exportWh}` };
    return printJson({ about, ...registers, counts, meter, ...(notes.length > 0 && { notes }) });
  }
  printLine(`meter   ${about}`);
  printLine(`import  ${kWhText(importWh)} kWh`);
  printLine(`export  ${kWhText(exportWh)} kWh`);
  if (counts !== undefined) printLine(`frames  ${countsText(counts)}`);
  printLine();
  for (const note of notes) printLine(note);
  printLine(
    "If the meter's display shows the same values, put this into home.json and restart the " +
      'home program:',
  );
  const text = meter === undefined ? `the settings in ${what}` : JSON.stringify(meter);
  printLine(`  "${options.roof ? 'roof' : 'meter'}": ${text}`);
}
