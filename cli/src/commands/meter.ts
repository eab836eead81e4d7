// `busbar meter read|enrol|show`: a reading signed by the meter's key, a change of the market that
// settles it, and what a meter has sent. What the centre does: meterCentre.ts.
import type { Command } from 'commander';
import type { ChainMs } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { energyIn, wholeOf } from '../../../operator/src/arguments.js';
import {
  ENERGY_DECIMALS,
  type NodeOptions,
  openClient,
} from '../../../operator/src/connection/client.js';
import { STALL_ADVICE } from '../../../community/src/meterChecks/gaps.js';
import { fetchStalls } from '../../../community/src/meterChecks/meters.js';
import { resolveMeter } from '../../../community/src/members/chainNumber.js';
import { SIGNERS } from '../../../operator/src/meters/words.js';
import { printJson, printLine, printFound, printTable } from '../../../platform/src/print.js';
import { submitAndPrint } from '../printing/submit.js';
import { sends, type Typed } from '../sends.js';
import {
  chainNow,
  type Actor,
  openActor,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { registerOfCentre } from './meterCentre.js';
import { registerChecks } from './meterChecks.js';
import { registerFeeder } from './meterFeeder.js';
import { registerGateway } from './meterGateway.js';
import { registerSimulate } from './meterSimulate.js';
import { registerTry } from './meterTry.js';
import { registerGaps } from './meterGaps.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';
import { resolveAccount } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

interface ReadOptions extends SubmitOptions {
  readonly import: string;
  readonly export: string;
  readonly end?: string;
  readonly sequence?: string;
}

interface ShowOptions extends NodeOptions {
  readonly from?: string;
  readonly to?: string;
  readonly json?: boolean;
}

export function register(program: Command): void {
  const meter = program.command('meter');
  for (const registerBelow of [registerTry, registerSimulate, registerGateway])
    registerBelow(meter);
  withSubmit(meter.command('read'))
    .description("submit a meter reading for the end of a period, signed with the meter's key")
    .requiredOption('--import <kWh>', 'cumulative import register')
    .requiredOption('--export <kWh>', 'cumulative export register')
    .option(
      '--end <ms>',
      'end of the period, in ms of chain time; default: the period that ended last',
    )
    .option('--sequence <n>', 'sequence number; default: one more than the last')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar meter read --import 120.5 --export 3 --key meter.json --dir ./net',
    )
    .action(read);
  withSubmit(meter.command('enrol'))
    .description('move your meter to another market, or name its first bus in its present market')
    .requiredOption('--market <id>', 'the new market, or the present one')
    .option(
      '--grid-node <id>',
      "bus of the feeder to which the meter is connected; default: your account's bus",
    )
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar meter enrol --market street --key home.json --dir ./net --wait',
    )
    .action(sends('enrol', { read: { node: gridNodeOf } }));
  registerOfCentre(meter);
  registerChecks(meter);
  registerFeeder(meter);
  registerGaps(meter);
  withNode(meter.command('show'))
    .description("show a meter's readings")
    .argument('<meter>', 'meter number as printed, or the name, number or account of its member')
    .option('--from <ms>', 'only periods that end at or after this time, in ms of chain time')
    .option('--to <ms>', 'only periods that end before this time, in ms of chain time')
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
    throw new ProtocolError(
      'UNKNOWN_METER',
      "this key does not belong to a meter that is bound to an account: give a bound meter's " +
        'key with --key FILE',
    );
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

/** The newest end of a period of the market. */
async function lastEnd(actor: Actor, market: string): Promise<bigint> {
  const found = actor.parameters.markets.find(({ id }) => id === market);
  if (found === undefined)
    throw new ProtocolError('NOT_ENROLLED', 'give the end of the period with --end');
  const periodMs = BigInt(found.periodMs);
  return ((await chainNow(actor)) / periodMs) * periodMs;
}

const startOfPeriod = ({ period, endMs }: { readonly period: string; readonly endMs: string }) =>
  (BigInt(endMs) / (BigInt(period) + 1n)) * BigInt(period);

async function show(meter: string, options: ShowOptions): Promise<void> {
  const { from, to } = options;
  const client = openClient(options);
  const found = await client.call('meter_readings', {
    meter: await resolveMeter(client, meter, options).catch(async (error: ProtocolError) => {
      if (error.code !== 'NOT_FOUND') throw error;
      return resolveAccount(meter, options, 'read').then(printAccount, (ofName: ProtocolError) => {
        throw ofName.code === 'NOT_FOUND' ? error : ofName;
      });
    }),
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
  });
  if (options.json === true) return printJson(found);
  const energy = (text: string): string => printMinimal(BigInt(text), ENERGY_DECIMALS);
  printLine(`meter ${found.meter} of ${addGivenName(found.participant)}`);
  const { meter: own } = await client.call('account_get', { account: found.participant });
  const carried = [own?.carriedImportWh ?? '0', own?.carriedExportWh ?? '0'].map(energy);
  if (carried.some((kWh) => kWh !== '0'))
    printLine(
      "the registers below include earlier meters and rollovers, so they exceed the meter's " +
        `display by ${carried[0]} kWh of import and ${carried[1]} kWh of export`,
    );
  printFound('Registers', found.readings, [
    { title: 'end', of: (r) => new Date(Number(r.endMs)).toISOString() },
    { title: 'in kWh', of: (r) => energy(r.importWh), right: true },
    { title: 'out kWh', of: (r) => energy(r.exportWh), right: true },
    { title: 'sequence', of: (r) => r.sequence, right: true },
    { title: 'from', of: (r) => (r.spread ? 'spread over a gap' : (SIGNERS[r.keyHolder] ?? '')) },
  ]);
  const [first, last] = [found.periods[0], found.periods.at(-1)];
  const span = first && last && { from: String(startOfPeriod(first)), to: last.endMs };
  const stalls = span ? await fetchStalls(client, found.participant, span) : [];
  const isStalled = ({ endMs, quality }: (typeof found.periods)[number]): boolean =>
    quality === 'metered' &&
    stalls.some((one) => BigInt(one.startMs) < BigInt(endMs) && BigInt(endMs) <= BigInt(one.endMs));
  printTable('Settled periods', found.periods, [
    { title: 'market', of: (p) => p.market },
    { title: 'period', of: (p) => p.period, right: true },
    { title: 'in kWh', of: (p) => energy(p.importWh), right: true },
    { title: 'out kWh', of: (p) => energy(p.exportWh), right: true },
    { title: 'quality', of: (p) => (isStalled(p) ? 'stalled' : p.quality) },
  ]);
  if (stalls.length > 0)
    printLine(`stalled: the registers stood still and then jumped; ${STALL_ADVICE}`);
}
