// `busbar forecast`: the net energy that a home expects for the next delivery, which settlement
// holds against its meter (market-neighbourhood 1.2).
import type { Command } from 'commander';
import { flowIn, periodIn } from '../../../operator/src/arguments.js';
import { marketOf, periodNow } from '../../../operator/src/participant/marketNow.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { submitAndPrint } from '../printing/submit.js';

interface ForecastOptions extends SubmitOptions {
  readonly market: string;
  readonly period?: string;
  readonly net: string;
}

const HELP = `
You can send a forecast from the time when bids are final until delivery begins. The last forecast
counts, and each costs one information token. If you send none, your revealed bid is used. Import is
positive and export is negative.

Examples:
  $ busbar forecast --market street --net -0.35 --key home.json --dir ./net`;

export function register(program: Command): void {
  withSubmit(program.command('forecast'))
    .requiredOption('--market <id>', 'a neighbourhood market')
    .requiredOption('--net <kWh>', 'import minus export in the period; may be negative')
    .option('--period <n>', 'delivery period; default: the period being traded now')
    .addHelpText('after', HELP)
    .action(forecast);
}

async function forecast(options: ForecastOptions): Promise<void> {
  const netWh = flowIn(options.net, 'net');
  const actor = await openActor(options);
  const market = marketOf(actor, options.market).id;
  const period = periodIn(options.period ?? (await periodNow(actor, market)));
  await submitAndPrint(actor, { kind: 'forecast', body: { market, period, netWh } }, options);
}
