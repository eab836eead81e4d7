// Asks a person at a terminal how their meter is read, for `busbar home join`.
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { readMeterKeys } from '../../../home/src/meters/keyFile.js';
import { type MeterSettings, meterForm } from '../../../home/src/meters/settings.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { askLine } from '../../../platform/src/askLine.js';
import { issueText } from '../../../operator/src/meters/words.js';

const CHOICES = [
  { kind: 'post', about: 'decide later in the web UI, or let another program post the values' },
  { kind: 'p1', about: 'P1 port (Netherlands, Belgium, Scandinavia)' },
  { kind: 'sml', about: 'optical reading head, SML (Germany)' },
  { kind: 'iec62056', about: 'optical reading head, IEC 62056-21' },
  { kind: 'dlt645', about: 'RS-485, DL/T 645 (China)' },
  { kind: 'poll', about: 'a device or program with a web address that answers with JSON' },
  { kind: 'mqtt', about: 'an MQTT server' },
  { kind: 'dlms', about: 'DLMS on a HAN or M-Bus port (Austria, Switzerland, Nordic countries)' },
  { kind: 'tic', about: 'Linky TIC (France)' },
  { kind: 'dlt698', about: 'RS-485, DL/T 698.45 (China)' },
] as const;

type Ask = (question: string) => Promise<string | undefined>;

/** A home with an unreadable key would not start, and a key typed here must not reach home.json. */
async function askKeyFile(ask: (question: string) => Promise<string>): Promise<object> {
  for (;;) {
    const name = await ask("File with your DSO's key (Enter if there is none yet): ");
    if (name === '') return {};
    const keyFile = resolve(name.replace(/^~(?=\/)/, homedir));
    try {
      readMeterKeys('.', keyFile);
      return { keyFile };
    } catch (error) {
      printDiagnostic((error as Error).message);
    }
  }
}

async function askFields(kind: string, ask: (question: string) => Promise<string>) {
  if (kind === 'post') return {};
  if (kind === 'mqtt')
    return {
      server: await ask('MQTT server, as mqtt://HOST: '),
      topic: await ask('Topic on which both registers are published as JSON: '),
    };
  if (kind !== 'poll') {
    const port = (await ask('Serial device or tcp://HOST:PORT [/dev/ttyUSB0]: ')) || '/dev/ttyUSB0';
    return { port, ...(kind === 'dlms' && (await askKeyFile(ask))) };
  }
  const url = await ask('Web address: ');
  const imported = await ask('Field with the kWh drawn from the grid, such as energy.import: ');
  const exported = await ask('Field with the kWh fed into the grid (Enter if there is none): ');
  return {
    import: { url, path: imported },
    ...(exported !== '' && { export: { url, path: exported } }),
  };
}

/** Without a terminal nothing is asked, and the home waits for posted values. */
export async function askForMeter(
  ask: Ask | undefined = process.stdin.isTTY ? askLine : undefined,
): Promise<MeterSettings> {
  if (ask === undefined) return { kind: 'post' };
  const answer = async (question: string): Promise<string> => {
    const text = await ask(question);
    if (text === undefined) throw new ProtocolError('USAGE', 'cancelled: repeat the command');
    return text;
  };
  printDiagnostic('How is your meter read?');
  for (const [i, { about }] of CHOICES.entries()) printDiagnostic(`  ${i + 1}  ${about}`);
  for (;;) {
    const choice = CHOICES[Number((await answer('Your choice [1]: ')) || '1') - 1];
    if (choice === undefined) {
      printDiagnostic(`Enter a number from 1 to ${CHOICES.length}.`);
      continue;
    }
    const { kind } = choice;
    const parsed = meterForm.safeParse({ kind, ...(await askFields(kind, answer)) });
    if (parsed.success) {
      printDiagnostic('You can test and change this in the web UI, under Settings.');
      return parsed.data;
    }
    printDiagnostic(issueText(parsed.error));
  }
}
