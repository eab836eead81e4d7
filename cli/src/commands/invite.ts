// `busbar invite`: lets people join from home (joining 2). The one-time keys are made here; the
// node gets their public halves, and each household a file, or a QR code on the screen.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import encodeQr from 'qr';
import { ProtocolError } from '../../../core/src/errors.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { type Invited, invitationFile, invitationName } from '../../../rpc/src/client/inviting.js';
import { moneyPointed, pointed, wholeOption, parsePower } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { checkInvitee, inviteHomes } from '../../../community/src/members/invitations.js';
import { isName, type Member, readMembers } from '../../../community/src/members/memberFile.js';
import { normaliseName } from '../../../community/src/register/normaliseName.js';
import {
  printDiagnostic,
  printFound,
  printJson,
  printLine,
  printPicture,
} from '../../../platform/src/print.js';
import { makeFolder, writeText } from '../../../formats/src/files/write.js';
import { withNode } from '../options/node.js';

const HELP = `
The household enters the invitation in the page of "busbar run", or runs "busbar home join FILE".
Either shows six digits to read out to you. "busbar admit --requests" lists the waiting households,
and "busbar admit --request NUMBER" admits one.

The CSV file must have the column "name". The optional columns "max import" and "max export" (kW),
"green", "grid node", "meter number", "market" and "money" are used when the household is admitted.
Households that this node has already invited are skipped, so you can add new rows to the same file
and repeat the command. A column "first name" is joined to the name. Columns that are left out or
implausible are named before any invitation is made.

Examples:
  $ busbar invite "Anna Berg" --dir ./net
  $ busbar invite --csv members.csv --out invitations --config node.toml
  $ busbar invite --list --dir ./net`;

interface InviteOptions extends NodeOptions {
  readonly csv?: string;
  readonly again?: boolean;
  readonly out: string;
  readonly days: number;
  readonly maxImport?: string;
  readonly maxExport?: string;
  readonly green?: boolean;
  readonly money?: string;
  readonly qr: boolean;
  readonly list?: boolean;
  readonly withdraw?: number;
  readonly json?: boolean;
}

export function register(program: Command): void {
  withNode(program.command('invite'))
    .argument('[name]', 'name of the household to invite')
    .option('--csv <file>', 'invite every household listed in this CSV file')
    .option('--again', 'with --csv: also invite households that have been invited before')
    .option('--out <dir>', 'directory for the invitation files', '.')
    .option(
      '--days <n>',
      'number of days for which the invitation is valid',
      wholeOption('--days', { min: 1, max: 90 }),
      7,
    )
    .option('--max-import <kW>', "import capacity of the household's grid connection")
    .option('--max-export <kW>', "export capacity of the household's grid connection")
    .option('--green', 'the household generates green energy')
    .option('--money <amount>', "the account's opening balance")
    .option('--no-qr', 'do not show a QR code')
    .option('--list', 'list the invitations stored on this node')
    .option(
      '--withdraw <number>',
      'withdraw an invitation',
      wholeOption('--withdraw', { min: 1, max: 1e9 }),
    )
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(invite);
}

async function invite(name: string | undefined, options: InviteOptions): Promise<void> {
  const client = openClient(options);
  if (options.list === true) return list(client, options);
  if (options.withdraw !== undefined) {
    const done = await client.call('home_withdraw', { number: String(options.withdraw) });
    return options.json === true ? printJson(done) : printLine(`withdrawn  ${done.number}`);
  }
  const parameters = await client.call('chain_parameters', {});
  const members = membersOf(name, options).map((member) => checkInvitee(member, parameters));
  const before = await invitedBefore(client, members, options);
  const wanted = members.filter(({ name }) => !before.has(normaliseName(name)));
  const made = wanted.length === 0 ? [] : await inviteHomes(client, wanted, { days: options.days });
  makeFolder(options.out);
  const files = made.map((one) => ({ ...one, file: fileOf(one, options) }));
  const leftOut = [...before.values()].map(({ number, name, state }) => ({ number, name, state }));
  if (options.json === true) return printJson({ invitations: files, leftOut });
  if (leftOut.length > 0) {
    const names = leftOut.map(({ name, state }) => `${name} (${state})`).join(', ');
    printLine(
      `Skipped because they are already invited: ${names}. To invite them again, use --again.`,
    );
  }
  const [first] = files;
  if (first !== undefined && files.length === 1 && options.qr) printQr(first.text);
  for (const { number, name: whose, file } of files) printLine(`${number}  ${whose}  ${file}`);
  if (files.length > 0)
    printLine(
      'Give each file only to its own household, which enters it in the page of busbar run.',
    );
}

/**
 * Whom of a spreadsheet the node has invited, by their names: it is run again when people are added
 * to it, and each invitation comes with money.
 */
async function invitedBefore(
  client: RpcClient,
  members: readonly Member[],
  { csv, again }: InviteOptions,
): Promise<ReadonlyMap<string, Kept>> {
  if (csv === undefined || again === true) return new Map();
  const { invitations } = await client.call('home_invitations', {});
  const names = new Set(members.map(({ name }) => normaliseName(name)));
  const found = invitations.filter(
    ({ name, state }) => state !== 'expired' && names.has(normaliseName(name)),
  );
  return new Map(found.map((one) => [normaliseName(one.name), one]));
}

function membersOf(name: string | undefined, options: InviteOptions): readonly Member[] {
  if ((name === undefined) === (options.csv === undefined))
    throw new ProtocolError(
      'USAGE',
      'give the name of a household, or a list of households with --csv FILE',
    );
  if (options.csv !== undefined) return readMembers(options.csv, printDiagnostic);
  if (!isName(name?.trim() ?? ''))
    throw new ProtocolError(
      'USAGE',
      'give the name of the household to invite, 1 to 64 characters',
    );
  const { maxImport, maxExport, green, money } = options;
  return [
    {
      name: name?.trim() ?? '',
      ...(maxImport !== undefined && { maxImportW: parsePower(pointed(maxImport), 'max-import') }),
      ...(maxExport !== undefined && { maxExportW: parsePower(pointed(maxExport), 'max-export') }),
      ...(green !== undefined && { green }),
      ...(money !== undefined && { money: moneyPointed(money, 'money') }),
    },
  ];
}

/** Invitations of another chain may lie in the same folder. */
function freeName(path: string): string {
  for (let i = 2, free = `${path}.txt`; ; i++) {
    if (!existsSync(free)) return free;
    free = `${path}-${i}.txt`;
  }
}

function fileOf(one: Invited, { out }: InviteOptions): string {
  const file = freeName(join(out, invitationName(one)));
  writeText(file, invitationFile(one), { flag: 'wx', mode: 0o600 });
  return file;
}

/** In capitals the text takes a smaller code. */
const printQr = (text: string): void =>
  printPicture(encodeQr(text.toUpperCase(), 'ascii', { ecc: 'low', border: 2 }));

type Kept = ResultOf<'home_invitations'>['invitations'][number];

async function list(client: RpcClient, { json }: InviteOptions): Promise<void> {
  const { invitations } = await client.call('home_invitations', {});
  if (json === true) return printJson({ invitations });
  printFound('Invitations', invitations, [
    { title: 'number', of: (one: Kept) => one.number, right: true },
    { title: 'name', of: ({ name }) => name },
    { title: 'state', of: ({ state }) => state },
    {
      title: 'until (UTC)',
      of: ({ expiresMs }) => new Date(Number(expiresMs)).toISOString().slice(0, 16),
    },
  ]);
}
