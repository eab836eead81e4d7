// `busbar home phone`: lets a phone open the page of the home in the network at home, shows those
// that may, and puts one out.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import encodeQr from 'qr';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MyMethods } from '../../../home/src/methodTypes.js';
import { askOwnHome } from '../../../operator/src/connection/ownHome.js';
import { printJson, printLine, printPicture } from '../../../platform/src/print.js';

interface PhoneOptions {
  readonly dir: string;
  readonly json?: boolean;
  readonly list?: boolean;
  readonly remove?: string;
}

type Phones = MyMethods['my_phones']['result'];
type Code = MyMethods['my_phone_add']['result'];

const HELP = `
The command shows a pairing code. Scan it or type it on a phone in the same network; that phone can
then open your home's web UI. A code works for one phone and expires after five minutes. Under
"busbar home start", the program listens on your local network only while it has phones.

Examples:
  $ busbar home phone
  $ busbar home phone --list
  $ busbar home phone --remove "Anna's phone"`;

export function registerPhone(home: Command, withHome: (command: Command) => Command): void {
  withHome(home.command('phone'))
    .description("pair a phone so that it can open your home's web UI")
    .option('--list', 'list the paired phones')
    .option('--remove <name>', "remove a phone's access")
    .addHelpText('after', HELP)
    .action(phone);
}

async function phone(options: PhoneOptions): Promise<void> {
  if (options.remove !== undefined) return remove(options, options.remove);
  if (options.list === true) return list(options);
  const before = await askOwnHome(options.dir, 'my_phones', {});
  const code = await askOwnHome(options.dir, 'my_phone_add', {});
  if (options.json === true) return printJson(code);
  show(code);
  if (process.stdout.isTTY) await wait(options.dir, before);
}

/** In groups: so people read them out, and type them. */
const grouped = (code: string): string => code.replace(/...(?=.)/g, '$& ');

function show({ link, address, code, fingerprint }: Code): void {
  printPicture(encodeQr(link, 'ascii', { ecc: 'low', border: 2 }));
  printLine('Scan this code with a phone in the same network. Or open this address on the phone:');
  printLine(`  ${address}`);
  printLine(`and type ${grouped(code)}`);
  printLine();
  sayHowToKnow(fingerprint);
}

function sayHowToKnow(fingerprint: string): void {
  printLine(
    'The phone will warn that the certificate is self-signed. Continue only if the SHA-256',
  );
  printLine('fingerprint of the certificate that the phone shows begins with');
  printLine(`  ${fingerprint}`);
  printLine();
}

const LOOK_MS = 1000;

/** Until the phone is there, or the code is over. */
async function wait(dir: string, before: Phones): Promise<void> {
  const known = new Set(before.phones.map(({ id }) => id));
  for (;;) {
    await sleep(LOOK_MS);
    const { phones, until } = await askOwnHome(dir, 'my_phones', {});
    const added = phones.find(({ id }) => !known.has(id));
    if (added !== undefined)
      return printLine(`${added.name} is paired and can now open the web UI`);
    if (until === null)
      throw new ProtocolError(
        'PHONE_CODE',
        'no phone was paired before the code expired: repeat the command to get a new code',
      );
  }
}

const dayOf = (ms: string): string => new Date(Number(ms)).toISOString().slice(0, 10);

async function list({ dir, json }: PhoneOptions): Promise<void> {
  const found = await askOwnHome(dir, 'my_phones', {});
  if (json === true) return printJson(found);
  for (const { name, seen } of found.phones) printLine(`${dayOf(seen)}  ${name}`);
  if (found.phones.length === 0)
    return printLine('No phone is paired. To pair one, run: busbar home phone');
  if (found.address === null || found.fingerprint === null) return;
  printLine();
  printLine(`Paired phones reach the home at ${found.address}`);
  sayHowToKnow(found.fingerprint);
}

async function remove({ dir, json }: PhoneOptions, wanted: string): Promise<void> {
  const { phones } = await askOwnHome(dir, 'my_phones', {});
  const found = phones.filter(({ id, name }) => id === wanted || name === wanted);
  const [one, ...others] = found;
  if (one === undefined)
    throw new ProtocolError('NOT_FOUND', `no paired phone is called ${wanted}: see --list`);
  if (others.length > 0) {
    const ids = found.map(({ id }) => id).join(', ');
    throw new ProtocolError(
      'USAGE',
      `${found.length} phones have that name: give one of the ids ${ids}`,
    );
  }
  const removed = await askOwnHome(dir, 'my_phone_remove', { id: one.id });
  if (json === true) printJson({ id: one.id, ...removed });
  else printLine(`${one.name} no longer has access`);
}
