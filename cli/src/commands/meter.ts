// `busbar meter read|enrol|end|show`: a reading signed by the meter's key, a change of the market
// that settles it, the end of its binding, and what a meter has sent.
import type { Command } from 'commander';
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { energyIn, pointed, wholeOf } from '../arguments.js';
import { ENERGY_DECIMALS, type NodeOptions, openClient, withNode } from '../client.js';
import { accountNamed } from '../keyInfo.js';
import { printJson, printLine, printFound, printTable } from '../print.js';
import { sends, type Typed } from '../sends.js';
import {
  chainNow,
  type Actor,
  openActor,
  submitAndPrint,
  type SubmitOptions,
  withSubmit,
} from '../submit.js';

interface ReadOptions extends SubmitOptions {
  readonly import: string;
  readonly export: string;
  readonly end?: string;
  readonly sequence?: string;
}

interface EndOptions extends SubmitOptions {
  readonly import?: string;
  readonly export?: string;
}

interface ShowOptions extends NodeOptions {
  readonly from?: string;
  readonly to?: string;
  readonly json?: boolean;
}

const END_HELP = `
The home is billed up to these registers. Its meter number is free at once; the home itself can have
another meter as soon as its last period is settled (busbar admit --role meter).

Example:
  $ busbar meter end bb1... --import 40321.5 --export 0 --key centre.json --dir ./net --wait`;

export function register(program: Command): void {
  const meter = program
    .command('meter')
    .description('send and show meter readings, enrol a meter, and end its binding');
  withSubmit(meter.command('read'))
    .description('send the registers at the end of a period, signed with the meter key')
    .requiredOption('--import <kWh>', 'cumulative import register')
    .requiredOption('--export <kWh>', 'cumulative export register')
    .option('--end <ms>', 'end of the period, chain ms; default: the last one that has ended')
    .option('--sequence <n>', 'sequence number; default: one more than the last')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar meter read --import 120.5 --export 3 --key meter.json --dir ./net',
    )
    .action(read);
  withSubmit(meter.command('enrol'))
    .description('move your meter to another market, from the first possible period on')
    .requiredOption('--market <id>', 'the new market')
    .option(
      '--grid-node <id>',
      'its grid node (place on the feeder); default: the one of your account',
    )
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar meter enrol --market street --key home.json --dir ./net --wait',
    )
    .action(sends('enrol', { read: { node: gridNodeOf } }));
  withSubmit(meter.command('end'))
    .description('take the meter from a home that moved out or got another one (centre only)')
    .argument('<account>', 'account of the home (bb1...), or its key file')
    .option('--import <kWh>', 'import register that it showed last; default: the newest reading')
    .option('--export <kWh>', 'export register that it showed last; default: the newest reading')
    .addHelpText('after', END_HELP)
    .action(end);
  withNode(meter.command('show'))
    .description('show readings of a meter')
    .argument('<meter>', 'meter number, account of the meter, or account of its participant')
    .option('--from <ms>', 'from this end of period on, chain ms')
    .option('--to <ms>', 'before this end of period, chain ms')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar meter show 000000000001 --dir ./net')
    .action(show);
}

async function read(options: ReadOptions): Promise<void> {
  const actor = await openActor(options);
  const { meter, market } = await actor.client.call('account_get', {
    account: printAccount(actor.account),
  });
  if (meter === null)
    throw new ProtocolError('UNKNOWN_METER', 'this is not the key of a bound meter');
  const endMs = options.end ? wholeOf(options.end, 'end') : await lastEnd(actor, market ?? '');
  const sequence = options.sequence
    ? wholeOf(options.sequence, 'sequence')
    : BigInt(meter.sequence) + 1n;
  const body = {
    market: '',
    endMs: endMs as ChainMs,
    importWh: energyIn(options.import, 'import'),
    exportWh: energyIn(options.export, 'export'),
    sequence,
  };
  const about = periodThatEnds(actor, { market: market ?? '', endMs });
  await submitAndPrint(actor, { kind: 'reading', body, about }, options);
}

/** The delivery period that a reading counts for; nothing where none ends with it. */
function periodThatEnds(
  { parameters }: Actor,
  { market, endMs }: { readonly market: string; readonly endMs: bigint },
): Readonly<Record<string, string>> {
  const found = parameters.markets.find(({ id }) => id === market);
  const periodMs = BigInt(found?.periodMs ?? 0);
  if (periodMs === 0n || endMs < periodMs || endMs % periodMs !== 0n) return {};
  const [from, to] = [endMs - periodMs, endMs].map((ms) => new Date(Number(ms)).toISOString());
  return { market, period: `${endMs / periodMs - 1n}`, from: from ?? '', to: to ?? '' };
}

async function gridNodeOf({ gridNode }: Typed, { client, account }: Actor): Promise<string> {
  const { connection } = await client.call('account_get', { account: printAccount(account) });
  return gridNode ?? connection?.node ?? '';
}

async function end(text: string, options: EndOptions): Promise<void> {
  const actor = await openActor(options);
  const participant = accountNamed(text, actor.chainId);
  const account = printAccount(participant);
  const { meter } = await actor.client.call('account_get', { account });
  if (meter === null) throw new ProtocolError('UNKNOWN_METER', `${account} has no meter`);
  const body = {
    market: '',
    participant,
    importWh: lastOf(options.import, meter.importWh, 'import'),
    exportWh: lastOf(options.export, meter.exportWh, 'export'),
  };
  const about = { account, number: meter.number ?? '' };
  await submitAndPrint(actor, { kind: 'unbindMeter', body, about }, options);
}

/** Many meters show whole kWh, and their readings are finer: a part of one is no step back. */
function lastOf(typed: string | undefined, known: string | undefined, name: string): WattHour {
  const newest = BigInt(known ?? 0) as WattHour;
  const shown = typed === undefined ? newest : energyIn(pointed(typed), name);
  return shown < newest && newest - shown < 1000n ? newest : shown;
}

/** The newest end of a period of the market. */
async function lastEnd(actor: Actor, market: string): Promise<bigint> {
  const found = actor.parameters.markets.find(({ id }) => id === market);
  if (found === undefined)
    throw new ProtocolError('NOT_ENROLLED', 'give the end of the period with --end');
  const periodMs = BigInt(found.periodMs);
  return ((await chainNow(actor)) / periodMs) * periodMs;
}

async function show(meter: string, options: ShowOptions): Promise<void> {
  const { from, to } = options;
  const found = await openClient(options).call('meter_readings', {
    meter,
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
  });
  if (options.json === true) return printJson(found);
  const energy = (text: string): string => printMinimal(BigInt(text), ENERGY_DECIMALS);
  printLine(`meter ${found.meter} of ${found.participant}`);
  printFound('Registers', found.readings, [
    { title: 'end', of: (r) => new Date(Number(r.endMs)).toISOString() },
    { title: 'in kWh', of: (r) => energy(r.importWh), right: true },
    { title: 'out kWh', of: (r) => energy(r.exportWh), right: true },
    { title: 'sequence', of: (r) => r.sequence, right: true },
  ]);
  printTable('Settled periods', found.periods, [
    { title: 'market', of: (p) => p.market },
    { title: 'period', of: (p) => p.period, right: true },
    { title: 'in kWh', of: (p) => energy(p.importWh), right: true },
    { title: 'out kWh', of: (p) => energy(p.exportWh), right: true },
    { title: 'quality', of: (p) => p.quality },
  ]);
}
