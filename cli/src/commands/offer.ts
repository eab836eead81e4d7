// `busbar offer`: publish what you would sell or buy, so that somebody talks to you; `offer list`:
// what others have published.
import type { Command } from 'commander';
import type { ChainMs } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { energyIn, periodIn, priceIn, sideOf } from '../../../operator/src/arguments.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { marketOf } from '../../../operator/src/participant/marketNow.js';
import { submitAndPrint } from '../printing/submit.js';
import { type FilterOptions, openList, withFilter } from '../trading/offerList.js';
import { printFound, printJson, printMore } from '../../../platform/src/print.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

interface OfferOptions extends SubmitOptions {
  readonly market?: string;
  readonly side?: string;
  readonly energy?: string;
  readonly price?: string;
  readonly first?: string;
  readonly last?: string;
}

const HELP = `
An offer is not binding. Interested parties contact you; to make the contract, use
\`busbar contract\`.

Examples:
  $ busbar offer --market pairs --side sell --energy 5 --price 0.6 --first 500 --last 520 \\
      --key home.json --dir ./net`;

export function register(program: Command): void {
  const command = withSubmit(program.command('offer'))
    .option('--market <id>', 'a bilateral market')
    .option('--side <side>', 'sell or buy')
    .option('--energy <kWh>', 'energy in each period')
    .option('--price <price>', 'currency per kWh; leave it out to negotiate the price')
    .option('--first <n>', 'first delivery period')
    .option('--last <n>', 'last delivery period; default: the first')
    .addHelpText('after', HELP)
    .action(offer);
  withFilter(command.command('list'))
    .description('list open offers and requests')
    .option('--side <side>', 'sell: offers; buy: requests')
    .addHelpText('after', '\nExample:\n  $ busbar offer list --side sell --period 500 --dir ./net')
    // What `offer` knows too is taken by it, wherever it stands.
    .action((_: object, command: Command) => list(command.optsWithGlobals()));
}

/** What a new offer wants; `list` wants none of it. */
function needed(option: string, value: string | undefined): string {
  if (value !== undefined) return value;
  throw new ProtocolError('USAGE', `${option} is missing; to see open offers: busbar offer list`);
}

async function list(options: FilterOptions & { readonly side?: string }): Promise<void> {
  const side = options.side === undefined ? undefined : sideOf(options.side);
  const { client, scale, filter } = await openList(options);
  const page = await client.call('offer_list', { ...filter, ...(side && { side }) });
  if (options.json === true) return printJson(page);
  const priceOf = (price: string | null): string =>
    price === null ? '' : printMinimal(BigInt(price), scale.price);
  printFound('Offers and requests', page.offers, [
    { title: 'market', of: (o) => o.market },
    { title: 'side', of: (o) => o.side },
    { title: 'kWh', of: (o) => printMinimal(BigInt(o.energyWh), ENERGY_DECIMALS), right: true },
    { title: 'price', of: (o) => priceOf(o.price), right: true },
    { title: 'source', of: (o) => o.source ?? (o.greenRole ? `${o.greenRole} green` : '') },
    { title: 'first', of: (o) => o.firstPeriod, right: true },
    { title: 'last', of: (o) => o.lastPeriod, right: true },
    { title: 'of', of: (o) => addGivenName(o.account ?? 'anonymous') },
    { title: 'id', of: (o) => o.id },
  ]);
  printMore(page);
}

async function offer(options: OfferOptions): Promise<void> {
  const id = needed('--market', options.market);
  const side = sideOf(needed('--side', options.side));
  const energy = needed('--energy', options.energy);
  const first = needed('--first', options.first);
  const { price, last = first } = options;
  const actor = await openActor(options);
  const market = marketOf(actor, id);
  const lastPeriod = periodIn(last, 'last');
  const body = {
    market: id,
    side,
    energyWh: energyIn(energy),
    price: price === undefined ? undefined : priceIn(price, actor.scale),
    firstPeriod: periodIn(first, 'first'),
    lastPeriod,
    // It is of no use once its last delivery begins.
    until: (lastPeriod * BigInt(market.periodMs)) as ChainMs,
  };
  await submitAndPrint(actor, { kind: 'offer', body }, options);
}
