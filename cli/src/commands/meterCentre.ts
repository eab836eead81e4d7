// `busbar meter bind|describe|replace|end`: what the centre does with the meter of a home, from its
// first day to its last.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { momentIn } from '../../../operator/src/chainTime.js';
import {
  type FactOptions,
  isDescribed,
  makeIn,
  makeOf,
} from '../../../community/src/members/meterBinding.js';
import {
  type BindOptions,
  endMeter,
  type RegisterOptions,
  replaceMeter,
  type ReplaceOptions,
  requireMeter,
} from '../../../community/src/members/meterChanges.js';
import { bindMeter, openMeterWork } from '../meters/bind.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { withFacts, withHashNumber, withMake } from '../options/meter.js';
import { ACCOUNT_HELP } from '../options/account.js';
import { submitAndPrint } from '../printing/submit.js';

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
    .argument('<account>', ACCOUNT_HELP)
    .requiredOption('--number <text>', 'meter number, as printed')
    .option('--public-key <hex>', "public key of the meter; default: the previous meter's key")
    .option('--key-of <file>', 'key file to read the public key from, instead of --public-key')
    .option('--market <id>', 'market in which to enrol the meter', '')
    .option('--import <kWh>', 'current import register of the meter')
    .option('--export <kWh>', 'current export register of the meter')
    .addHelpText('after', BIND_HELP)
    .action((whose: string, options: BindOptions) => bindMeter(whose, options));
  withFacts(withSubmit(meter.command('describe')), 'unchanged')
    .description("record a bound meter's key holder, resolution and rollover value (centre only)")
    .argument('<account>', ACCOUNT_HELP)
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar meter describe bb1... --key-holder home --dir ./net --wait',
    )
    .action(describe);
  withHashNumber(withMake(withSubmit(meter.command('replace')), 'as for the old meter'))
    .description("record that a household's meter was replaced (centre only)")
    .argument('<account>', ACCOUNT_HELP)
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
    .argument('<account>', ACCOUNT_HELP)
    .option('--import <kWh>', 'last import register of the meter; default: its reading, if recent')
    .option('--export <kWh>', 'last export register of the meter; default: its reading, if recent')
    .addHelpText('after', END_HELP)
    .action(end);
}

async function describe(text: string, options: SubmitOptions & FactOptions): Promise<void> {
  const work = await openMeterWork(text, options);
  const { actor, participant } = work;
  needKind(actor, 'describeMeter');
  const { meter, about } = await requireMeter(work, options);
  if (!isDescribed(options))
    throw new ProtocolError('USAGE', 'give --key-holder, --resolution or --rolls-over');
  const keyHolder = options.keyHolder ?? meter.keyHolder;
  const body = { market: '', participant, keyHolder, ...makeIn(options, makeOf(meter)) };
  await submitAndPrint(actor, { kind: 'describeMeter', body, about }, options);
}

async function replace(text: string, options: ReplaceOptions & { at?: string }): Promise<void> {
  const work = await openMeterWork(text, options);
  const atMs = options.at === undefined ? undefined : momentIn(work.actor, options.at, 'at');
  await replaceMeter(work, { ...options, atMs });
}

async function end(text: string, options: RegisterOptions): Promise<void> {
  await endMeter(await openMeterWork(text, options), options);
}
