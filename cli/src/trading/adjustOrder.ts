// `busbar order adjust`: quotes for the steps of round 2 of a two-round market, taken from the
// price at which somebody would still trade, which stays here (market-two-round 7, 4.12).
import type { Command } from 'commander';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { agentQuotes, quoteDecimals, quotesPerPrice } from '../../../market/src/twoRound/adjust.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { priceIn } from '../../../operator/src/arguments.js';
import { marketThatIs } from '../../../operator/src/participant/marketNow.js';
import type { MarketView } from '../../../client/src/marketConfig.js';
import type { PeriodView } from '../../../operator/src/signing/phaseText.js';
import { submitAndPrint } from '../printing/submit.js';
import { periodOf } from './sealedOrder.js';
import { type Actor, openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { type Scale } from '../../../operator/src/connection/client.js';

interface AdjustOptions extends SubmitOptions {
  readonly market: string;
  readonly period?: string;
  readonly reserve?: string;
  readonly prices?: string;
}

const HELP = `
After round 1, each step moves your quote for the remaining energy part of the way towards the
reference price, but never past the --reserve price. If you send no quotes, the order keeps its
price.

Examples:
  $ busbar order adjust --market spot --reserve 0.12 --key home.json --dir ./net`;

export const registerAdjust = (command: Command): Command =>
  command
    .description(
      'in a two-round market, send round 2 quotes for the energy that round 1 left unmatched',
    )
    .option(
      '--reserve <price>',
      'worst price at which you would still trade; it stays on this machine',
    )
    .option('--prices <price,...>', 'one quote per step instead of --reserve, at most 6 decimals')
    .addHelpText('after', HELP)
    .action(adjust);

interface Standing {
  readonly actor: Actor;
  readonly market: MarketView;
  readonly view: PeriodView;
}

/** Rule 7 from the reserve; 10^-6 currency per kWh, or finer where prices are. */
async function ruleQuotes({ actor, market, view }: Standing, reserve: bigint) {
  const { order } = view;
  if (order?.side === undefined || order.price === undefined)
    throw new ProtocolError(
      'NO_ORDER',
      `this account has no order for period ${view.period}: see busbar order list`,
    );
  const reference = await referenceOf({ actor, market, view }, order.side, order.id);
  const perPrice = quotesPerPrice(actor.scale.price);
  const { betaPpm, mode, maxSteps } = market.params;
  const rule = {
    side: order.side === 'sell' ? ('sell' as const) : ('buy' as const),
    quote: BigInt(order.price) * perPrice,
    reference: reference === undefined ? undefined : BigInt(reference) * perPrice,
    betaPpm: BigInt(String(betaPpm)),
  };
  const steps = mode === 'single' ? 1 : Number(maxSteps);
  return agentQuotes(rule, { reserve: reserve * perPrice, maxSteps: steps });
}

type Book = ResultOf<'market_book'>;

/** Of the generation type of the order, which the book tells. */
async function referenceOf(
  { actor, market, view }: Standing,
  side: string,
  id: string | undefined,
): Promise<string | undefined> {
  const { references = [], period } = view;
  const page = { market: market.id, period };
  let book: Book | undefined;
  do {
    const cursor: string | undefined = book?.cursor;
    book = await actor.client.call('market_book', { ...page, ...(cursor && { cursor }) });
    const own = book.orders.find((order) => order.id === id);
    if (own === undefined) continue;
    const found = references.find(({ type }) => type === own.type);
    return (side === 'sell' ? found?.askMax : found?.bidMin) ?? undefined;
  } while (book.cursor !== undefined);
  return undefined;
}

const MAX_STEPS = 64;

function givenQuotes(text: string, scale: Scale): readonly bigint[] {
  const texts = text.split(',');
  if (texts.length > MAX_STEPS)
    throw new ProtocolError('USAGE', `--prices: at most ${MAX_STEPS} quotes allowed`);
  return texts.map((price) => priceIn(price, scale, 'prices'));
}

async function adjust(options: AdjustOptions): Promise<void> {
  const { reserve, prices: given } = options;
  if ((reserve === undefined) === (given === undefined))
    throw new ProtocolError('USAGE', 'give --reserve PRICE, or --prices with one quote per step');
  const actor = await openActor(options);
  const market = marketThatIs(actor, options.market, 'two-round');
  const view = await periodOf(actor, options);
  const prices =
    given === undefined
      ? await ruleQuotes({ actor, market, view }, priceIn(reserve, actor.scale, 'reserve'))
      : givenQuotes(given, { ...actor.scale, price: quoteDecimals(actor.scale.price) });
  const body = { market: market.id, period: BigInt(view.period) as PeriodIndex, prices };
  await submitAndPrint(actor, { kind: 'adjust', body }, options);
}
