// `busbar home join`, `home recover`: the first steps of a household (joining 3). Its keys are made
// here and stay here; what the operator gets is signed by them.
import { existsSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Command } from 'commander';
import { invitedIn, PRIVACY_NOTICE } from '../../../rpc/src/client/inviting.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Invitation, INVITATION, RECOVERY } from '../../../core/src/joining.js';
import {
  type HomeKeys,
  hasKeys,
  makeKeys,
  readKeys,
  writeKeys,
} from '../../../home/src/folder/keys.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { joinChain, settleHome } from '../../../home/src/join/join.js';
import type { FirstReading, House } from '../../../home/src/join/request.js';
import type { MeterSettings } from '../../../home/src/meters/settings.js';
import { simulatedHome } from '../../../home/src/meters/simulated.js';
import { energyIn, pointed } from '../../../operator/src/arguments.js';
import { askLine } from '../../../operator/src/signing/askLine.js';
import { type KeyOptions, passwordOf } from '../../../operator/src/signing/keystore.js';
import { printDiagnostic, printJson, printLine } from '../../../operator/src/print.js';
import { readText } from '../../../operator/src/files/read.js';
import { writeText } from '../../../operator/src/files/write.js';
import { withPassword } from '../options/signing.js';

const HELP = `
FILE is the invitation from your operator, or the text of its QR code. You read six digits to the
operator, who then admits your home; until that the command waits. It can be run again at any time.

${PRIVACY_NOTICE.join('\n')}

Your keys are made here. A home starts by itself after a power cut, so they open without a password
that you type; with --password-file you choose one, and give it at each start.

Examples:
  $ busbar home join invitation-1-anna-berg.txt
  $ busbar home join invitation-1-anna-berg.txt --number 000000000001 --import 10234.5 --export 0`;

interface JoinOptions extends KeyOptions {
  readonly dir: string;
  readonly name?: string;
  readonly number?: string;
  readonly import?: string;
  readonly export?: string;
  readonly maxImport: string;
  readonly maxExport: string;
  readonly green?: boolean;
  readonly simulated?: boolean;
  readonly roof: string;
  readonly json?: boolean;
}

export function registerJoin(home: Command): void {
  withPassword(home.command('join'))
    .description('join a community with an invitation')
    .argument('<file>', 'invitation')
    .option('--dir <dir>', 'folder of the home', 'home')
    .option('--name <name>', 'name of the home; default: that of the invitation')
    .option('--number <digits>', 'number on the meter, 12 digits')
    .option('--import <kWh>', 'what the meter shows now as drawn from the grid')
    .option('--export <kWh>', 'what the meter shows now as fed into the grid')
    .option('--max-import <kW>', 'connection of the house; the operator knows it', '0')
    .option('--max-export <kW>', 'connection of the house; the operator knows it', '0')
    .option('--green', 'the house has green generation')
    .option('--simulated', 'no meter: a made-up household, for trying things out')
    .option('--roof <kW>', 'solar power of a made-up household, 0 for none', '5')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(join);
  withPassword(home.command('recover'))
    .description('bring the keys of a home back from its recovery file')
    .argument('<file>', 'recovery file')
    .option('--dir <dir>', 'folder of the home', 'home')
    .addHelpText('after', '\nExample:\n  $ busbar home recover home-recovery-1a2b3c.txt')
    .action(recover);
}

const MAX_TEXT_BYTES = 16 * 1024;
const MOST_ROOF_KW = 1000;

interface Invited {
  readonly invitation: Invitation;
  /** undefined: it does not say for whom it is. */
  readonly whose: string | undefined;
}

/** Who has asked in time may go on with it. */
function invitationIn(given: string, hasAsked: boolean): Invited {
  const text = existsSync(given) ? readText(given, MAX_TEXT_BYTES) : given;
  const found = INVITATION.read(text);
  if (found === undefined)
    throw existsSync(given) || /^busbar1/i.test(given)
      ? new ProtocolError('FILE_FORMAT', 'no invitation, or not all of it: copy it again')
      : new ProtocolError('NOT_FOUND', `${given}: file not found`);
  if (hasAsked || found.expiresMs > BigInt(Date.now()))
    return { invitation: found, whose: invitedIn(text) };
  const until = new Date(Number(found.expiresMs)).toISOString().slice(0, 10);
  const why = `the invitation was good until ${until}: ask the operator for a new one`;
  throw new ProtocolError('INVITATION_OVER', why);
}

async function join(file: string, options: JoinOptions): Promise<void> {
  const dir = resolve(options.dir);
  if (isAtWork(dir))
    throw new ProtocolError(
      'CONFIG',
      `${dir} has joined already: start it with busbar home start, or give another --dir`,
    );
  const { invitation, whose } = invitationIn(file, hasKeys(dir));
  const name = options.name ?? whose ?? basename(dir);
  for (const line of PRIVACY_NOTICE) printDiagnostic(line);
  const { house, reading } = await houseOf(options);
  const meter = meterOf(options, house);
  const keys = await keysOf({ dir, name }, invitation, options);
  let trouble = '';
  const account = await joinChain({
    ...{ dir, name, invitation, keys, house, meter },
    read: async () => reading,
    onWaiting({ number, digits }) {
      printDiagnostic(`Read these six digits to your operator:  ${digits}`);
      printDiagnostic(`Waiting to be admitted as request ${number} ...`);
    },
    onTrouble(why) {
      if (why !== trouble) printDiagnostic(`${why}. Trying again ...`);
      trouble = why;
    },
  });
  // Its one-time key is of no use to anybody now.
  if (existsSync(file)) rmSync(file, { force: true });
  if (options.json === true) return printJson({ account, dir });
  printLine(`Admitted as ${account}.`);
  printLine(`Put ${recoveryOf(dir, keys)} away from this computer: it brings your home back, and`);
  printLine('whoever has it can act for you.');
  printLine(startOf(options.dir));
}

const startOf = (dir: string): string =>
  `Start the home:  busbar home start${dir === 'home' ? '' : ` --dir ${resolve(dir)}`}`;

const isAtWork = (dir: string): boolean => existsSync(homePaths(dir).settings);

function meterOf({ simulated, roof }: JoinOptions, { number }: House): MeterSettings {
  if (simulated !== true) return { kind: 'post' };
  const roofKw = Number(energyIn(pointed(roof), 'roof')) / 1000;
  if (roofKw <= MOST_ROOF_KW) return simulatedHome(number, roofKw);
  throw new ProtocolError('USAGE', `--roof: expected at most ${MOST_ROOF_KW} kW`);
}

/** Each key has a file of its own: none is written over. */
const recoveryOf = (dir: string, { owner }: HomeKeys): string =>
  `${dir}-recovery-${toHex(publicKeyOf(owner)).slice(0, 6)}.txt`;

/** Those of the folder, or new ones. */
async function keysOf(
  { dir, name }: { readonly dir: string; readonly name: string },
  { chainId, checkpoint, nodes }: Invitation,
  options: JoinOptions,
): Promise<HomeKeys> {
  const password = await chosenPassword(options);
  if (hasKeys(dir)) return readKeys(dir, password);
  const keys = makeKeys();
  const text = RECOVERY.print({ chainId, checkpoint, nodes, ...keys });
  const lines = [
    `Recovery of ${name}, the home in ${dir}, on chain ${toHex(chainId).slice(0, 8)}.`,
    'Whoever has this file can act for this home. Print it, or move it to a stick.',
    'On a new computer, once the old one is off:  busbar home recover THIS-FILE',
    '',
    ...(text.match(/.{1,76}/g) ?? []),
  ];
  writeText(recoveryOf(dir, keys), `${lines.join('\n')}\n`, { mode: 0o600, flush: true });
  writeKeys(dir, keys, password);
  return keys;
}

/** Only who asks for a password of his own has one. */
const chosenPassword = async (options: KeyOptions): Promise<string | undefined> =>
  options.passwordFile === undefined && process.env.BUSBAR_PASSWORD === undefined
    ? undefined
    : passwordOf(options);

interface Told {
  readonly house: House;
  readonly reading: FirstReading;
}

async function houseOf(options: JoinOptions): Promise<Told> {
  const { simulated } = options;
  const digits = String(Math.floor(Math.random() * 1e12)).padStart(12, '0');
  const given = options.number ?? (simulated ? digits : undefined);
  const number = await answered(given, 'Number on your meter: ', meterNumber);
  const shown = (told: string | undefined, question: string): Promise<bigint> =>
    answered(told ?? (simulated ? '0' : undefined), question, registerIn);
  const importWh = await shown(options.import, 'It shows as drawn from the grid, kWh: ');
  const exportWh = await shown(options.export, 'And as fed into the grid, kWh (none: Enter): ');
  return {
    house: {
      number,
      maxImportW: energyIn(pointed(options.maxImport), 'max-import'),
      maxExportW: energyIn(pointed(options.maxExport), 'max-export'),
      green: options.green === true,
    },
    reading: { importWh, exportWh, readMs: Date.now() },
  };
}

function meterNumber(text: string): string {
  const bare = text.replace(/[\s-]/g, '');
  if (!/^[0-9]{1,12}$/.test(bare))
    throw new ProtocolError('USAGE', '--number: expected the digits of the meter, 12 at most');
  const padded = bare.padStart(12, '0');
  if (padded !== bare)
    printDiagnostic(
      `Meter numbers have 12 digits here: yours is ${padded}. Wrong? Run this again.`,
    );
  return padded;
}

const registerIn = (text: string): bigint =>
  energyIn(text === '' ? '0' : pointed(text), 'register');

/** Who mistypes at the keyboard is asked again; an option that is wrong ends the command. */
async function answered<T>(
  given: string | undefined,
  question: string,
  read: (text: string) => T,
): Promise<T> {
  if (given !== undefined) return read(given);
  for (;;) {
    const text = await asked(question);
    try {
      return read(text);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      printDiagnostic(error.message.replace(/^--/, ''));
    }
  }
}

async function asked(question: string): Promise<string> {
  const answer = await askLine(question);
  if (answer !== undefined) return answer;
  throw new ProtocolError(
    'USAGE',
    'what does the meter show? Give --number, --import and --export; without a meter: --simulated',
  );
}

const recoveredIn = (file: string): string | undefined =>
  /^Recovery of (.+), the home in /m.exec(file)?.[1];

async function recover(file: string, options: KeyOptions & { readonly dir: string }) {
  const dir = resolve(options.dir);
  const text = readText(file, MAX_TEXT_BYTES);
  const found = RECOVERY.read(text);
  if (found === undefined)
    throw new ProtocolError('FILE_FORMAT', `${file}: no recovery file, or not all of it`, { file });
  const { owner, meter } = found;
  const password = await chosenPassword(options);
  if (!hasKeys(dir)) writeKeys(dir, { owner, meter }, password);
  // Where no node answered, the same command is run again.
  else if (isAtWork(dir) || !equalBytes(readKeys(dir, password).owner, owner))
    throw new ProtocolError('CONFIG', `${dir} is a home already: give another --dir`);
  const own = {
    dir,
    name: recoveredIn(text) ?? basename(dir),
    keys: { owner, meter },
    meter: { kind: 'post' } as const,
  };
  const account = await settleHome({ ...own, chain: found });
  printLine(`This is ${account} again.`);
  printLine(
    'It must run nowhere else: two programs with one key lose each other their bonds. Stop',
  );
  printLine('the old one first, also if it may come back after a power cut.');
  printLine('The file has no settings: enter meter, battery and car in home.json again.');
  printLine(startOf(options.dir));
}
