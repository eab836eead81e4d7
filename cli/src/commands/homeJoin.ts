// `busbar home join`: the first steps of a household (joining 3). Its keys are made
// here and stay here; what the operator gets is signed by them.
import { existsSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Command } from 'commander';
import { PRIVACY_NOTICE } from '../../../rpc/src/client/inviting.js';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Invitation, INVITATION } from '../../../core/src/joining.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import type { RetentionPeriods } from '../../../core/src/retention.js';
import {
  type HomeKeys,
  hasKeys,
  makeKeys,
  readKeys,
  writeKeys,
} from '../../../home/src/folder/keys.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { type ReadInvitation, readHomeInvitation } from '../../../home/src/join/invitation.js';
import type { FirstReading, House } from '../../../home/src/join/request.js';
import type { MeterSettings } from '../../../home/src/meters/settings.js';
import { simulatedHome } from '../../../home/src/meters/simulated.js';
import {
  derivePassphrase,
  formatKeyTag,
  formatRecoveryFile,
} from '../../../home/src/recovery/file.js';
import { meterNumberIn } from '../../../community/src/members/meterBinding.js';
import { askForMeter } from '../meters/ask.js';
import { energyIn, pointed, parsePower } from '../../../operator/src/arguments.js';
import { askLine } from '../../../platform/src/askLine.js';
import {
  findHomePassword,
  type KeyOptions,
  passwordOf,
} from '../../../operator/src/keys/keystore.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { readText } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';
import { withPassword } from '../options/signing.js';

const HELP = `
FILE is the invitation from your operator, or the text of its QR code. The command shows six digits,
which you read out to the operator, and waits until the operator has admitted your home. You can
repeat the command at any time. At a terminal it asks for the meter's number and registers, unless
you give all three, and then how the meter is read.

${PRIVACY_NOTICE.join('\n')}

Your keys are created on this computer. So that the home program can restart by itself after a power
cut, you do not have to type a password for them. If you set one with --password-file, you must give
it at every start. BUSBAR_PASSWORD_FILE only opens existing keys; it sets no password for new ones.

The command writes an encrypted recovery file beside the home's directory, and at the end shows the
passphrase that opens it. With --json, they are "recoveryFile" and "recoveryPassphrase".

Examples:
  $ busbar home join invitation-1-anna-berg.txt
  $ busbar home join invitation-1-anna-berg.txt --number 1ABC0012345678 --import 234.5 --export 0`;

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
    .option('--dir <dir>', 'directory of the home', 'home')
    .option('--name <name>', 'name of the home; default: the name in the invitation')
    .option('--number <text>', 'number of the meter, as printed on it or on your bill')
    .option('--import <kWh>', "the meter's current import register: energy drawn from the grid")
    .option('--export <kWh>', "the meter's current export register: energy fed into the grid")
    .option('--max-import <kW>', 'import capacity of your grid connection; ask your operator', '0')
    .option('--max-export <kW>', 'export capacity of your grid connection; ask your operator', '0')
    .option('--green', 'your home generates green energy')
    .option('--simulated', 'simulate a household instead of reading a meter, to try things out')
    .option('--roof <kW>', 'solar power of the simulated household, or 0 for none', '5')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(join);
}

const MAX_TEXT_BYTES = 16 * 1024;
const MOST_ROOF_KW = 1000;

function invitationIn(given: string, hasAsked: boolean): ReadInvitation {
  if (existsSync(given)) return readHomeInvitation(readText(given, MAX_TEXT_BYTES), hasAsked);
  if (/^busbar1/i.test(given) || INVITATION.read(given)) return readHomeInvitation(given, hasAsked);
  throw new ProtocolError('NOT_FOUND', `${given}: file not found`);
}

async function join(file: string, options: JoinOptions): Promise<void> {
  const dir = resolve(options.dir);
  if (isAtWork(dir))
    throw new ProtocolError(
      'CONFIG',
      `the home in ${dir} has already joined: start it with busbar home start, or give another ` +
        '--dir',
    );
  const { invitation, name: whose } = invitationIn(file, hasKeys(dir));
  const name = options.name ?? whose ?? basename(dir);
  for (const line of PRIVACY_NOTICE) printDiagnostic(line);
  const { house, reading } = await houseOf(options);
  const meter = await meterOf(options, house);
  const keys = await keysOf({ dir, name }, invitation, options);
  let trouble = '';
  const { joinChain } = await import('../../../home/src/join/join.js');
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
  await stateRetention(invitation, keys);
  const [recoveryFile, recoveryPassphrase] = [recoveryOf(dir, keys), derivePassphrase(keys)];
  if (options.json === true) {
    printDiagnostic(`${recoveryFile} opens only with "recoveryPassphrase": store the two apart`);
    return printJson({ account, dir, recoveryFile, recoveryPassphrase });
  }
  printLine(`Admitted as ${account}.`);
  printLine(`Store ${recoveryFile} somewhere other than this computer.`);
  printLine("It restores your home's keys, but only with this passphrase:");
  printLine(`  ${recoveryPassphrase}`);
  printLine('Write the passphrase down, and keep it apart from the file.');
  printLine(formatStartAdvice(options.dir));
}

export function describeRetention({ centreDays, nodeDays }: RetentionPeriods): string {
  const describe = (days: number): string => (days === 0 ? 'for good' : `for ${days} days`);
  const others =
    nodeDays === centreDays ? '' : ` on its centre, and ${describe(nodeDays)} elsewhere`;
  return `This community stores your readings and bills ${describe(centreDays)}${others}.`;
}

/** A node reports its chain's retention only to a home that is admitted. */
async function stateRetention({ nodes }: Invitation, keys: HomeKeys): Promise<void> {
  const { openLinks } = await import('../../../home/src/link/link.js');
  const { all, close } = await openLinks({
    seed: keys.owner,
    nodes: nodes
      .slice(0, 1)
      .map(({ publicKey, address }) => ({ name: address, publicKey: toHex(publicKey), address })),
  });
  try {
    const link = present(all[0], 'the invitation names a node');
    if (!(await link.call('chain_parameters', {})).markets.some(takesMeters)) return;
    const kept = await link.call('chain_retention', {});
    const periods = { centreDays: Number(kept.centreDays), nodeDays: Number(kept.nodeDays) };
    printDiagnostic(describeRetention(periods));
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    printDiagnostic(`Ask your operator how long readings are stored: ${error.message}`);
  } finally {
    await close();
  }
}

export const formatStartAdvice = (dir: string): string =>
  'To start the home program, run:  busbar home ' +
  `start${dir === 'home' ? '' : ` --dir ${resolve(dir)}`}`;

const isAtWork = (dir: string): boolean => existsSync(homePaths(dir).settings);

async function meterOf(options: JoinOptions, { number }: House): Promise<MeterSettings> {
  const { simulated, roof } = options;
  // A command line that gives every answer asks nothing, also at a terminal.
  const isScripted = [options.number, options.import, options.export].every((one) => one);
  if (simulated !== true) return isScripted ? { kind: 'post' } : askForMeter();
  const roofKw = Number(parsePower(pointed(roof), 'roof')) / 1000;
  if (roofKw <= MOST_ROOF_KW) return simulatedHome(number, roofKw);
  throw new ProtocolError('USAGE', `--roof: expected at most ${MOST_ROOF_KW} kW`);
}

/** Each key has a file of its own: none is written over. */
const recoveryOf = (dir: string, keys: HomeKeys): string =>
  `${dir}-recovery-${formatKeyTag(keys)}.txt`;

/** Those of the folder, or new ones. Either way, their recovery file is written. */
async function keysOf(
  { dir, name }: { readonly dir: string; readonly name: string },
  { chainId, checkpoint, nodes }: Invitation,
  options: JoinOptions,
): Promise<HomeKeys> {
  const isNew = !hasKeys(dir);
  const password = isNew ? await findChosenPassword(options) : findHomePassword(dir, options);
  const keys = isNew ? makeKeys() : readKeys(dir, password);
  const { text } = formatRecoveryFile({ name, dir, keys, chain: { chainId, checkpoint, nodes } });
  writeText(recoveryOf(dir, keys), text, { mode: 0o600, flush: true });
  if (isNew) writeKeys(dir, keys, password);
  return keys;
}

/** Only who asks for a password of his own has one. */
export const findChosenPassword = async (options: KeyOptions): Promise<string | undefined> =>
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
  const importWh = await shown(
    options.import,
    'Energy drawn from the grid, as your meter shows it, in kWh: ',
  );
  const exportWh = await shown(
    options.export,
    'Energy fed into the grid, in kWh (press Enter if there is none): ',
  );
  return {
    house: {
      number,
      maxImportW: parsePower(pointed(options.maxImport), 'max-import'),
      maxExportW: parsePower(pointed(options.maxExport), 'max-export'),
      green: options.green === true,
    },
    reading: { importWh, exportWh, readMs: Date.now() },
  };
}

function meterNumber(text: string): string {
  const number = meterNumberIn(text);
  if (/^[0-9]{12}$/.test(number) && number !== text.replace(/[\s-]/g, ''))
    printDiagnostic(
      `Your meter number was padded to 12 digits: ${number}. If that is wrong, repeat this ` +
        'command.',
    );
  return number;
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
    "the meter's details are missing: give --number, --import and --export, or --simulated if " +
      'you have no meter',
  );
}
