// `busbar meter bind|describe|replace|end`: what the centre does with the meter of a home, from its
// first day to its last.
import type { Command } from 'commander';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { energyIn, pointed } from '../../../operator/src/arguments.js';
import { momentIn, timeOf } from '../../../operator/src/chainTime.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { accountNamed } from '../../../operator/src/keys/keyInfo.js';
import {
  type FactOptions,
  isDescribed,
  makeIn,
  chooseLastRegister,
  makeOf,
  type MakeOptions,
  meterNumberIn,
} from '../../../community/src/members/meterBinding.js';
import { bindMeter, type BindOptions } from '../meters/bind.js';
import { prepareNumber } from '../../../community/src/members/chainNumber.js';
import { readMeterBook } from '../../../community/src/members/meterBook.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import {
  type Actor,
  finalTime,
  openCentre,
  submitAndPrint,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { withFacts, withHashNumber, withMake } from '../options/meter.js';

interface EndOptions extends SubmitOptions {
  readonly import?: string;
  readonly export?: string;
}

interface ReplaceOptions extends SubmitOptions, MakeOptions {
  readonly number: string;
  readonly at?: string;
  readonly oldImport: string;
  readonly oldExport: string;
  readonly import: string;
  readonly export: string;
}

const HOME = 'account of the household (bb1...), or its key file';

const BIND_HELP = `
If you omit --key-holder, --resolution and --rolls-over, the chain records none of them; add them
later with "busbar meter describe". For an invited household, "busbar admit --request" binds the
meter.

Example:
  $ busbar meter bind bb1... --number 000000000001 --key-of meter.json --key-holder operator \\
      --market spot --import 10234.5 --export 0 --key centre.json --dir ./net --wait`;

const REPLACE_HELP = `
The household keeps trading, and its home program or gateway continues with the new meter. If a
meter was reset, or you mistyped the new meter's first reading, give the same meter number again.

Example:
  $ busbar meter replace bb1... --at 2026-12-22T10:40+01:00 --old-import 40321.5 --old-export 0 \\
      --number 000000000077 --import 0.2 --export 0 --key centre.json --dir ./net --wait`;

const END_HELP = `
The household is billed up to these register values. The meter number can be reused at once. The
household can get another meter ("busbar meter bind") as soon as its last period is settled.

Example:
  $ busbar meter end bb1... --import 40321.5 --export 0 --key centre.json --dir ./net --wait`;

export function registerOfCentre(meter: Command): void {
  withHashNumber(withFacts(withSubmit(meter.command('bind'))))
    .description('bind a meter to a household, and record who holds its key (centre only)')
    .argument('<account>', HOME)
    .requiredOption('--number <text>', 'meter number, as printed')
    .option('--public-key <hex>', "public key of the meter; default: the previous meter's key")
    .option('--key-of <file>', 'key file to read the public key from, instead of --public-key')
    .option('--market <id>', 'market in which to enrol the meter', '')
    .option('--import <kWh>', 'current import register of the meter', '0')
    .option('--export <kWh>', 'current export register of the meter', '0')
    .addHelpText('after', BIND_HELP)
    .action((whose: string, options: BindOptions) => bindMeter(whose, options));
  withFacts(withSubmit(meter.command('describe')), 'unchanged')
    .description("record a bound meter's key holder, resolution and rollover value (centre only)")
    .argument('<account>', HOME)
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar meter describe bb1... --key-holder home --dir ./net --wait',
    )
    .action(describe);
  withHashNumber(withMake(withSubmit(meter.command('replace')), 'as for the old meter'))
    .description("record that a household's meter was replaced (centre only)")
    .argument('<account>', HOME)
    .option(
      '--at <time>',
      'time of the replacement, such as 2026-12-22T10:40+01:00, or in ms of chain time; ' +
        'default: now',
    )
    .requiredOption('--old-import <kWh>', 'last import register of the old meter')
    .requiredOption('--old-export <kWh>', 'last export register of the old meter')
    .requiredOption('--number <text>', 'number of the new meter, as printed')
    .requiredOption('--import <kWh>', 'first import register of the new meter')
    .requiredOption('--export <kWh>', 'first export register of the new meter')
    .addHelpText('after', REPLACE_HELP)
    .action(replace);
  withSubmit(meter.command('end'))
    .description("end a meter's binding to a household that has moved out (centre only)")
    .argument('<account>', HOME)
    .option('--import <kWh>', 'last import register of the meter; default: its newest reading')
    .option('--export <kWh>', 'last export register of the meter; default: its newest reading')
    .addHelpText('after', END_HELP)
    .action(end);
}

/** Throws NOT_FOUND, UNKNOWN_METER. */
async function meterOf({ client, chainId }: Actor, text: string, options: SubmitOptions) {
  const participant = accountNamed(text, chainId);
  const account = printAccount(participant);
  const { meter } = await client.call('account_get', { account });
  if (meter === null)
    throw new ProtocolError(
      'UNKNOWN_METER',
      `${account} has no meter: bind one with busbar meter bind`,
    );
  const make = makeOf(meter);
  const number = readMeterBook(options).printNumber(meter.number ?? '');
  return { participant, meter, make, about: { account, number } };
}

async function describe(text: string, options: SubmitOptions & FactOptions): Promise<void> {
  const actor = await openCentre(options);
  needKind(actor, 'describeMeter');
  const { participant, meter, make, about } = await meterOf(actor, text, options);
  if (!isDescribed(options))
    throw new ProtocolError('USAGE', 'give --key-holder, --resolution or --rolls-over');
  const keyHolder = options.keyHolder ?? meter.keyHolder;
  const body = { market: '', participant, keyHolder, ...makeIn(options, make) };
  await submitAndPrint(actor, { kind: 'describeMeter', body, about }, options);
}

async function replace(text: string, options: ReplaceOptions): Promise<void> {
  const actor = await openCentre(options);
  needKind(actor, 'replaceMeter');
  const { participant, meter, make, about } = await meterOf(actor, text, options);
  const number = meterNumberIn(options.number);
  const fields = {
    ...{ market: '', participant },
    atMs:
      options.at === undefined ? await finalTime(actor.client) : momentIn(actor, options.at, 'at'),
    finalImportWh: chooseLastRegister(options.oldImport, meter.importWh, 'old-import'),
    finalExportWh: chooseLastRegister(options.oldExport, meter.exportWh, 'old-export'),
    firstImportWh: energyIn(pointed(options.import), 'import'),
    firstExportWh: energyIn(pointed(options.export), 'export'),
    ...makeIn(options, make),
  };
  const onChain = await prepareNumber(actor, { account: about.account, number }, options);
  const body = { number: onChain.stored, ...fields };
  const told = { ...about, number, replaces: about.number };
  const wait = onChain.numberHash !== undefined || options.wait === true;
  try {
    await submitAndPrint(actor, { kind: 'replaceMeter', body, about: told }, { ...options, wait });
  } catch (error) {
    if (!(error instanceof ProtocolError) || !error.code.startsWith('READING_')) throw error;
    const [drawn, fed] = [meter.importWh, meter.exportWh].map((wh) =>
      printMinimal(BigInt(wh ?? 0), ENERGY_DECIMALS),
    );
    const read = timeOf(actor, meter.endMs);
    throw new ProtocolError(
      error.code,
      `the meter was not replaced: the old meter showed ${drawn} kWh of import and ${fed} kWh ` +
        `of export at ${read}. --at must be between then and now, and --old-import and ` +
        '--old-export must be consistent with that reading',
    );
  }
}

async function end(text: string, options: EndOptions): Promise<void> {
  const actor = await openCentre(options);
  const { participant, meter, about } = await meterOf(actor, text, options);
  const body = {
    market: '',
    participant,
    importWh: chooseLastRegister(options.import, meter.importWh, 'import'),
    exportWh: chooseLastRegister(options.export, meter.exportWh, 'export'),
  };
  await submitAndPrint(actor, { kind: 'unbindMeter', body, about }, options);
}
