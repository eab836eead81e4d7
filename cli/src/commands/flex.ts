// `busbar flex`: what a home brings into the internal-price game of a neighbourhood market: energy
// for use or sale, or a demand (market-neighbourhood 1.7).
import type { Command } from 'commander';
import { type Money, NO_ENERGY, NO_MONEY } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { energyIn, moneyIn, periodIn } from '../../../operator/src/arguments.js';
import type { Scale } from '../../../operator/src/connection/client.js';
import {
  fetchMarketFor,
  marketThatIs,
  periodNow,
} from '../../../operator/src/participant/marketNow.js';
import type { MarketView } from '../../../client/src/marketConfig.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { submitAndPrint } from '../printing/submit.js';

interface FlexOptions extends SubmitOptions {
  readonly market: string;
  readonly period?: string;
  readonly demand?: string;
  readonly g?: string;
  readonly k?: string;
  readonly usual?: string;
  readonly emin: string;
  readonly emax?: string;
}

const HELP = `
A seller has the energy --g and consumes between --emin and --emax of it, depending on the resulting
price. --k is the value that the seller puts on its own consumption. --usual computes that value
from the energy that the seller would consume at the feed-in price.

Examples:
  $ busbar flex --market street --g 2.5 --usual 0.8 --emin 0.3 --emax 1.5 --key sun.json --dir ./net
  $ busbar flex --market street --demand 1.2 --key home.json --dir ./net`;

export function register(program: Command): void {
  withSubmit(program.command('flex'))
    .requiredOption('--market <id>', 'a neighbourhood market with pricing "internal"')
    .option('--period <n>', 'delivery period; default: the period being traded now')
    .option('--demand <kWh>', 'buyer: energy needed')
    .option('--g <kWh>', 'seller: energy available to use or sell')
    .option('--k <money>', 'seller: weight of its own consumption')
    .option('--usual <kWh>', 'seller: usual own consumption, instead of --k')
    .option('--emin <kWh>', 'seller: minimum own consumption', '0')
    .option('--emax <kWh>', 'seller: maximum own consumption; default: --g')
    .addHelpText('after', HELP)
    .action(flex);
}

/** A seller's k, or p_f x (E1 + usual own use) (market-neighbourhood 1.7). */
function weightOf({ k, usual }: FlexOptions, { params }: MarketView, scale: Scale): Money {
  if ((k === undefined) === (usual === undefined))
    throw new ProtocolError(
      'USAGE',
      'a seller must give --k or --usual, but not both: the weight of its own consumption, or ' +
        'that consumption in kWh',
    );
  if (k !== undefined) return moneyIn(k, scale, 'k');
  const [feedIn, e1Wh] = [BigInt(String(params.feedIn)), BigInt(String(params.e1Wh))];
  return (feedIn * (e1Wh + energyIn(usual, 'usual'))) as Money;
}

function energiesOf(options: FlexOptions, market: MarketView, scale: Scale) {
  const { demand, g, k, usual, emin, emax = g } = options;
  if ((demand === undefined) === (g === undefined))
    throw new ProtocolError(
      'USAGE',
      'give --demand as a buyer, or --g as a seller (the energy needed, or the energy ' +
        'available, in kWh)',
    );
  if (g !== undefined)
    return {
      g: energyIn(g, 'g'),
      k: weightOf(options, market, scale),
      emin: energyIn(emin, 'emin'),
      emax: energyIn(emax, 'emax'),
      demand: NO_ENERGY,
    };
  if ([k, usual, options.emax].some((one) => one !== undefined) || emin !== '0')
    throw new ProtocolError(
      'USAGE',
      'a buyer gives only --demand: leave out --k, --usual, --emin and --emax',
    );
  const own = { g: NO_ENERGY, k: NO_MONEY, emin: NO_ENERGY, emax: NO_ENERGY };
  return { ...own, demand: energyIn(demand, 'demand') };
}

async function flex(options: FlexOptions): Promise<void> {
  const actor = await openActor(options);
  const market = marketThatIs(actor, options.market, 'neighbourhood');
  const period = periodIn(options.period ?? (await periodNow(actor, market.id)));
  const own = await fetchMarketFor(actor, { market: market.id, period });
  const energies = energiesOf(options, own, actor.scale);
  await submitAndPrint(
    actor,
    { kind: 'flex', body: { market: market.id, period, ...energies } },
    options,
  );
}
