// `busbar points offer|offers|take|release`: points bought from another participant for legal
// money, which moves outside the chain.
import type { Command } from 'commander';
import type { ChainMs } from '../../../core/src/amount.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { CHAIN_HOUR_MS } from '../../../core/src/time.js';
import { moneyIn, wholeOf } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient, scaleOf } from '../../../operator/src/connection/client.js';
import { printJson, printLine, printFound } from '../../../platform/src/print.js';
import { submitAndPrint } from '../printing/submit.js';
import { sends } from '../sends.js';
import { checkSpending } from '../trading/spending.js';
import { chainNow, openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';
import { resolveFilter } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

interface OfferOptions extends SubmitOptions {
  readonly terms: string;
  readonly hours: string;
}
interface OffersOptions extends NodeOptions {
  readonly seller?: string;
  readonly cursor?: string;
  readonly json?: boolean;
}

const NO_MARKET = '';

/** Commands below `busbar points`. */
export function registerOffers(points: Command): void {
  withSubmit(points.command('offer'))
    .description(
      'offer to sell points for ordinary money; the points are locked while the offer is open',
    )
    .argument('<amount>', 'amount in currency, such as "12.5"')
    .requiredOption(
      '--terms <text>',
      'your price and how to pay it; only the hash of this text is public',
    )
    .option('--hours <n>', 'how long the offer stays open, at most 168 hours of chain time', '24')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar points offer 25 --terms "25 EUR to DE00" --key home.json --dir ./net',
    )
    .action(offer);
  withNode(points.command('offers'))
    .description('list points on offer, and who has reserved them')
    .option('--seller <account>', 'only offers of this account')
    .option(
      '--cursor <cursor>',
      'show the next page, using the cursor that the previous page printed',
    )
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar points offers --dir ./net')
    .action(offers);
  const about = {
    take: ['reserve an offer for 24 hours of chain time', 'takePoints'],
    release: ['release reserved points after the buyer has paid', 'releasePoints'],
  } as const;
  for (const name of ['take', 'release'] as const) {
    const [description, kind] = about[name];
    withSubmit(points.command(name))
      .description(description)
      .argument('<offer>', 'id of the offer')
      .addHelpText(
        'after',
        `\nExample:\n  $ busbar points ${name} ID --key home.json --dir ./net --wait`,
      )
      .action(sends(kind));
  }
}

async function offer(amount: string, options: OfferOptions): Promise<void> {
  if (options.terms === '')
    throw new ProtocolError('USAGE', '--terms is missing: state your price and how to pay it');
  const actor = await openActor(options);
  const hours = wholeOf(options.hours, 'hours');
  const body = {
    market: NO_MARKET,
    amount: moneyIn(amount, actor.scale, 'amount'),
    terms: sha256(utf8ToBytes(options.terms)),
    until: ((await chainNow(actor)) + hours * CHAIN_HOUR_MS) as ChainMs,
  };
  const check = () => checkSpending(actor, body.amount, options);
  await submitAndPrint(actor, { kind: 'offerPoints', body, check }, options);
}

async function offers(options: OffersOptions): Promise<void> {
  const client = openClient(options);
  const { cursor } = options;
  const seller = await resolveFilter(options.seller, options);
  const [parameters, page] = await Promise.all([
    client.call('chain_parameters', {}),
    client.call('points_offers', {
      ...(seller !== undefined && { seller }),
      ...(cursor !== undefined && { cursor }),
    }),
  ]);
  if (options.json === true) return printJson(page);
  const { money } = scaleOf(parameters);
  printFound('Points on offer', page.offers, [
    { title: 'amount', of: (o) => printMinimal(BigInt(o.amount), money), right: true },
    { title: 'until', of: (o) => new Date(Number(o.until)).toISOString() },
    { title: 'reserved by', of: (o) => addGivenName(o.taker ?? '') },
    { title: 'seller', of: (o) => addGivenName(o.seller) },
    { title: 'id', of: (o) => o.id },
  ]);
  if (page.cursor !== undefined) printLine(`more results: --cursor ${page.cursor}`);
}
