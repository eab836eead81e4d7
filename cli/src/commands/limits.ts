// `busbar limits`: the prices at which a home shares with its neighbours, in a metered market
// (market-metered 1) or by residual sharing (settlement 12).
// What no option names stays as it is.
import type { Command } from 'commander';
import type { Price } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { pointed, priceIn } from '../../../operator/src/arguments.js';
import type { Scale } from '../../../operator/src/connection/client.js';
import { marketOf, periodNow } from '../../../operator/src/participant/marketNow.js';
import type { MarketView } from '../../../client/src/marketConfig.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { type Actor, openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { hasPool } from '../../../core/src/mechanismTraits.js';
import { submitAndPrint } from '../printing/submit.js';

interface LimitsOptions extends SubmitOptions {
  readonly market?: string;
  readonly sellFrom?: string;
  readonly buyUpTo?: string;
  readonly pauseSelling?: boolean;
  readonly pauseBuying?: boolean;
  readonly preferGreen?: boolean;
}

const HELP = `
The limits apply from the next delivery period until you change them. A household that has never set
limits trades at any price. While selling or buying is paused, that side trades only with the grid;
set a price to resume it. In a market with bids, they apply to the energy that is shared after the
contracts, and not to the bids.

Examples:
  $ busbar limits --key home.json --dir ./net                     # what holds now
  $ busbar limits --sell-from 0.14 --buy-up-to 0.24 --key home.json --dir ./net
  $ busbar limits --pause-selling --prefer-green --key home.json --dir ./net`;

export function register(program: Command): void {
  withSubmit(program.command('limits'))
    .option('--market <id>', 'a market that shares energy; required if the chain has several')
    .option('--sell-from <price>', 'sell to neighbours only at this price per kWh or more')
    .option(
      '--buy-up-to <price>',
      'buy from neighbours only at this price per kWh or less, including fees',
    )
    .option('--pause-selling', 'sell only to the grid')
    .option('--pause-buying', 'buy only from the grid')
    .option('--prefer-green', "buy neighbours' green energy first")
    .option('--no-prefer-green', 'buy energy from any source')
    .addHelpText('after', HELP)
    .action(limits);
}

interface Limits {
  readonly sellFrom: Price | undefined;
  readonly buyUpTo: Price | undefined;
  readonly preferGreen: boolean;
}

function findMarketWithPool(actor: Actor, name: string | undefined): MarketView {
  const named = name === undefined ? actor.parameters.markets : [marketOf(actor, name)];
  const all = named.filter(hasPool);
  const [first] = all;
  if (first === undefined)
    throw new ProtocolError(
      'WRONG_MECHANISM',
      `${name === undefined ? 'no market of this chain shares' : `${name} does not share`} ` +
        'energy by meter: price limits apply only to a metered market, or to one with ' +
        'residualSharing',
    );
  if (all.length === 1) return first;
  const ids = all.map(({ id }) => id).join(', ');
  throw new ProtocolError(
    'USAGE',
    `several markets of this chain share energy: use --market to choose one of ${ids}`,
  );
}

/** Those that hold from the next period on. */
async function limitsNow(actor: Actor, market: string): Promise<Limits> {
  const period = await periodNow(actor, market);
  const account = printAccount(actor.account);
  const found = await actor.client.call('market_period', { market, period, account });
  const pool = found.metered ?? found.residualSharing;
  if (pool === undefined)
    throw new ProtocolError(
      'WRONG_MECHANISM',
      `${market} does not share energy yet: set limits once its residual sharing has begun`,
    );
  const now = pool.limits;
  if (now === undefined)
    throw new ProtocolError(
      'RPC_TOKEN',
      "this access token is not allowed to read the account's price limits",
    );
  const price = (text: string | null): Price | undefined =>
    text === null ? undefined : (BigInt(text) as Price);
  return {
    sellFrom: price(now.sellFrom),
    buyUpTo: price(now.buyUpTo),
    preferGreen: now.preferGreen,
  };
}

function changed(now: Limits, options: LimitsOptions, scale: Scale): Limits {
  const { sellFrom, buyUpTo, pauseSelling, pauseBuying, preferGreen = now.preferGreen } = options;
  if (pauseSelling === true && sellFrom !== undefined)
    throw new ProtocolError('USAGE', 'give --sell-from or --pause-selling, not both');
  if (pauseBuying === true && buyUpTo !== undefined)
    throw new ProtocolError('USAGE', 'give --buy-up-to or --pause-buying, not both');
  const given = (text: string | undefined, name: string, before: Price | undefined) =>
    text === undefined ? before : priceIn(pointed(text), scale, name);
  return {
    sellFrom: pauseSelling === true ? undefined : given(sellFrom, 'sell-from', now.sellFrom),
    buyUpTo: pauseBuying === true ? undefined : given(buyUpTo, 'buy-up-to', now.buyUpTo),
    preferGreen,
  };
}

function wordsOf({ sellFrom, buyUpTo, preferGreen }: Limits, scale: Scale) {
  const price = (value: Price | undefined): string =>
    value === undefined ? 'paused' : printFixed(value, scale.price);
  return {
    sellFrom: price(sellFrom),
    buyUpTo: price(buyUpTo),
    preferGreen: preferGreen ? 'yes' : 'no',
  };
}

async function limits(options: LimitsOptions): Promise<void> {
  const actor = await openActor(options);
  const market = findMarketWithPool(actor, options.market).id;
  const now = await limitsNow(actor, market);
  const { sellFrom, buyUpTo, pauseSelling, pauseBuying, preferGreen } = options;
  const asked = [sellFrom, buyUpTo, pauseSelling, pauseBuying, preferGreen];
  if (asked.every((one) => one === undefined)) {
    const words = wordsOf(now, actor.scale);
    if (options.json === true) printJson({ market, ...words });
    else for (const [name, value] of Object.entries(words)) printLine(`${name} ${value}`);
    return;
  }
  const next = changed(now, options, actor.scale);
  const about = wordsOf(next, actor.scale);
  await submitAndPrint(actor, { kind: 'limits', body: { market, ...next }, about }, options);
}
