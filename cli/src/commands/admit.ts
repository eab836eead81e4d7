// `busbar admit`, `suspend`, `readmit`: the centre lets accounts in and out (consensus 1.3, 1.5),
// and binds meters to homes.
import type { Command } from 'commander';
import type { ChainMs } from '../../../core/src/amount.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { submitAndPrint } from '../printing/submit.js';
import {
  admitHome,
  printRequests,
  replaceHomeKeys,
  warnOfUnknownBus,
} from '../register/admission.js';
import {
  energyIn,
  moneyPointed,
  pointed,
  wholeOf,
  wholeOption,
  parsePower,
} from '../../../operator/src/arguments.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { isUnknownBus } from '../../../operator/src/grid/feeder.js';
import { givenKey } from '../../../operator/src/keys/keyInfo.js';
import type { FactOptions } from '../../../community/src/members/meterBinding.js';
import { bindMeter } from '../meters/bind.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { sends, type Typed } from '../sends.js';
import {
  type Actor,
  openCentre,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { withFacts, withHashNumber } from '../options/meter.js';
import { resolveAccount } from '../accounts/resolve.js';
import { ACCOUNT_HELP } from '../options/account.js';

interface AdmitOptions extends SubmitOptions, FactOptions {
  readonly publicKey?: string;
  readonly keyOf?: string;
  readonly role: string;
  readonly organisation: string;
  readonly maxImport: string;
  readonly maxExport: string;
  readonly green?: boolean;
  readonly gridNode: string;
  readonly expires: string;
  readonly commitment?: string;
  readonly participant?: string;
  readonly number?: string;
  readonly market: string;
  readonly import?: string;
  readonly export?: string;
  readonly request?: number;
  readonly requests?: boolean;
  readonly money?: string;
  readonly account?: string;
}

const HELP = `
Admit an invited household (see "busbar invite") by the number of its request. This also binds its
meter and issues its opening balance. Give only the options that should differ from the invitation.

Examples:
  $ busbar admit --requests --dir ./net
  $ busbar admit --request 1 --key centre.json --dir ./net
  $ busbar admit --request 2 --account bb1... --key centre.json --dir ./net   # lost keys
  $ busbar admit --key-of home.json --max-import 17 --max-export 10 --key centre.json --dir ./net
  $ busbar admit --role meter --key-of meter.json --participant bb1... --number 000000000001 \\
      --market spot --import 10234.5 --export 0 --key centre.json --dir ./net --wait`;

export function register(program: Command): void {
  withHashNumber(withFacts(withSubmit(program.command('admit'))))
    .option('--public-key <hex>', 'public key of the account or meter')
    .option('--key-of <file>', 'key file to read the public key from, instead of --public-key')
    .option('--role <role>', 'prosumer, full (a full node) or meter', 'prosumer')
    .option('--organisation <name>', 'organisation that runs the account', '')
    .option('--max-import <kW>', 'connection', '0')
    .option('--max-export <kW>', 'connection', '0')
    .option('--green', 'the household generates green energy')
    .option('--grid-node <id>', 'bus of the feeder to which the account is connected', '')
    .option('--expires <ms>', 'when the admission expires, in ms of chain time; 0 for never', '0')
    .option('--commitment <hex>', 'salted hash of personal data, 32 bytes')
    .option(
      '--participant <account>',
      'household that the meter belongs to (bb1..., or its key file)',
    )
    .option('--number <text>', 'meter number, as printed')
    .option('--market <id>', 'market in which to enrol the meter', '')
    .option('--import <kWh>', 'current import register of the meter')
    .option('--export <kWh>', 'current export register of the meter')
    .option('--requests', 'list the households that are waiting for admission')
    .option(
      '--request <number>',
      'admit the household that made this request',
      wholeOption('--request', { min: 1, max: 999_999_999 }),
    )
    .option('--money <amount>', "with --request: the account's opening balance")
    .option(
      '--account <account>',
      'with --request: the existing account whose keys the household has lost',
    )
    .addHelpText('after', HELP)
    .action(admit);
  withSubmit(program.command('suspend'))
    .argument('<account>', ACCOUNT_HELP)
    .requiredOption('--reason <text>', 'public reason, at most 64 characters')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar suspend bb1... --reason "moved" --key centre.json --dir ./net',
    )
    .action(sends('suspend', { open: openCentre, about: whom }));
  withSubmit(program.command('readmit'))
    .argument('<account>', ACCOUNT_HELP)
    .addHelpText('after', '\nExample:\n  $ busbar readmit bb1... --key centre.json --dir ./net')
    .action(sends('readmit', { open: openCentre, about: whom }));
}

const whom = (_: Typed, { account }: BodyOf<'readmit'>) => ({ account: printAccount(account) });

/** A validator is refused with what to do instead (submit.ts). */
function roleOf(text: string): 'prosumer' | 'full' | 'validator' {
  if (text === 'prosumer' || text === 'full' || text === 'validator') return text;
  throw new ProtocolError('USAGE', '--role: expected prosumer, full or meter');
}

function commitmentOf(text: string | undefined) {
  if (text === undefined) return undefined;
  const bytes = fromHex(text, 32);
  if (bytes === undefined) throw new ProtocolError('USAGE', '--commitment: expected 64 hex digits');
  return asHash(bytes);
}

async function admit(options: AdmitOptions, command: Command): Promise<void> {
  if (options.requests === true) return printRequests(openClient(options), options.json === true);
  if (options.request !== undefined) return admitWaiting(options.request, options, command);
  if (options.account !== undefined)
    throw new ProtocolError(
      'USAGE',
      "--account also needs the household's request: give --request NUMBER",
    );
  if (options.role === 'meter') return admitMeter(options);
  const actor = await openCentre(options);
  const publicKey = givenKey(options);
  const body = {
    market: '',
    publicKey,
    role: roleOf(options.role),
    organisation: options.organisation,
    pMaxImportW: parsePower(options.maxImport, 'max-import'),
    pMaxExportW: parsePower(options.maxExport, 'max-export'),
    green: options.green === true,
    node: options.gridNode,
    expiresMs: wholeOf(options.expires, 'expires') as ChainMs,
    commitment: commitmentOf(options.commitment),
  };
  await warn(actor, body);
  const about = { account: printAccount(accountIdOf(actor.chainId, publicKey)) };
  await submitAndPrint(actor, { kind: 'admit', body, about }, options);
}

/** What was not typed, the invitation and the household say. */
async function admitWaiting(
  number: number,
  options: AdmitOptions,
  command: Command,
): Promise<void> {
  const typed = <T>(name: string, value: T): T | undefined =>
    command.getOptionValueSource(name) === 'cli' ? value : undefined;
  const energy = (name: 'maxImport' | 'maxExport' | 'import' | 'export'): bigint | undefined => {
    const text = typed(name, options[name]);
    return text === undefined ? undefined : energyIn(pointed(text), name);
  };
  const actor = await openCentre(options);
  const account = options.account && printAccount(await resolveAccount(options.account, options));
  if (account !== undefined) return replaceHomeKeys(actor, number, { ...options, account });
  return admitHome(actor, number, {
    ...options,
    maxImportW: energy('maxImport'),
    maxExportW: energy('maxExport'),
    green: options.green,
    gridNode: typed('gridNode', options.gridNode),
    market: typed('market', options.market),
    money: options.money === undefined ? undefined : moneyPointed(options.money, 'money'),
    importWh: energy('import'),
    exportWh: energy('export'),
  });
}

/** An admission is final: what would be of little use is said before it is signed. */
async function warn(actor: Actor, body: BodyOf<'admit'>): Promise<void> {
  const { role, pMaxImportW, pMaxExportW, node } = body;
  if (role === 'prosumer' && pMaxImportW === 0n && pMaxExportW === 0n)
    printDiagnostic(
      'the grid connection is permanently set to 0 kW in both directions, so the account can ' +
        'hold points but cannot trade (see --max-import and --max-export)',
    );
  if ((role === 'prosumer' || node !== '') && (await isUnknownBus(actor, node)))
    warnOfUnknownBus(node);
}

function admitMeter({ participant, number, ...options }: AdmitOptions): Promise<void> {
  if (participant === undefined || number === undefined)
    throw new ProtocolError('USAGE', 'a meter needs --participant and --number');
  return bindMeter(participant, { ...options, number });
}
