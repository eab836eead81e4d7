// `busbar order submit|reveal|reduce|adjust|cancel|list`. What is sealed, and how it is opened:
// ../sealedOrder.ts. In an open market the order stands in the book at once.
import type { Command } from 'commander';
import { type PeriodIndex, sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { BodyOf } from '../../../core/src/tx.js';
import type { PageOptions } from '../../../operator/src/participant/accountPage.js';
import { energyIn, idOf, periodIn, priceIn, sideOf } from '../../../operator/src/arguments.js';
import { submitAndPrint } from '../printing/submit.js';
import { checkBid } from '../trading/bidCheck.js';
import { registerAdjust } from '../trading/adjustOrder.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import {
  marketOf,
  periodNow,
  periodWhenOpen,
} from '../../../operator/src/participant/marketNow.js';
import { printFound, printJson, printMore } from '../../../platform/src/print.js';
import {
  bidOf,
  isSealed,
  periodOf,
  revealOrder,
  roundOf,
  type SealedOptions,
  sealOrder,
} from '../trading/sealedOrder.js';
import { type Actor, bytesOf, openActor } from '../../../operator/src/signing/submit.js';
import type { PeriodView } from '../../../operator/src/signing/phaseText.js';
import { withSubmit } from '../options/signing.js';
import { withPages } from '../options/account.js';
import { openNamedAccount } from '../accounts/resolve.js';

interface OrderOptions extends SealedOptions {
  readonly side?: string;
  readonly energy?: string;
  readonly price?: string;
  readonly type?: string;
  readonly right?: string;
  readonly atMarket?: boolean;
  readonly whenOpen?: boolean;
}

const ROUND = 'in a reputation market, the bidding round of a sealed bid; default: 1';
const SUBMIT_HELP = `
In two-round, uniform and continuous markets an order is public immediately. In the other markets it
is sealed (in call markets, only its price): the chain sees only a hash until you reveal the order.
The data needed to reveal it is kept in FILE.bids.json beside your key file. Reveal the order in the
same period, or you can lose its bond. Where the bond follows the bid (bondByBid), the side and a
rounded limit of the energy are public.

Examples:
  $ busbar order submit --market spot --side sell --energy 1.5 --price 0.15 \\
      --key home.json --dir ./net
  $ busbar order reveal --market spot --key home.json --dir ./net --wait`;

export function register(program: Command): void {
  const order = program.command('order');
  const common = (command: Command): Command =>
    withSubmit(command)
      .requiredOption('--market <id>', 'id of the market')
      .option('--period <n>', 'delivery period; default: the period that is accepting orders now');
  common(order.command('submit'))
    .description('place an order; it is sealed if the market requires that')
    .requiredOption('--side <side>', 'sell or buy')
    .requiredOption('--energy <kWh>', 'energy in the period')
    .option('--price <price>', 'currency per kWh; required without --at-market')
    .option(
      '--at-market',
      'in a continuous market, take resting orders up to --price and cancel the rest',
    )
    .option('--type <type>', 'generation type; only orders of the same type are matched')
    .option(
      '--right <contract>',
      'in a continuous market, resell energy that you bought with this contract',
    )
    .option('--round <n>', ROUND)
    .option('--bids <file>', 'file in which to keep the data needed to reveal sealed bids')
    .option('--when-open', 'without --period: wait until the market accepts orders')
    .addHelpText('after', SUBMIT_HELP)
    .action(submit);
  common(order.command('reduce'))
    .description('reduce the energy of an open order; it keeps its place in the queue')
    .requiredOption('--energy <kWh>', 'energy that remains in the order')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar order reduce --market spot --energy 1.2 --key home.json --dir ./net',
    )
    .action(reduce);
  registerAdjust(common(order.command('adjust')));
  common(order.command('reveal'))
    .description('reveal a sealed order; with --wait, first wait until bidding has closed')
    .option('--round <n>', ROUND)
    .option('--activate', 'in a neighbourhood market, also activate the resulting contracts')
    .option('--bids <file>', 'file with the data needed to reveal sealed bids')
    .addHelpText('after', SUBMIT_HELP)
    .action(reveal);
  common(order.command('cancel'))
    .description('cancel an order while the market is still accepting orders')
    .option('--round <n>', ROUND)
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar order cancel --market spot --key home.json --dir ./net',
    )
    .action(cancel);
  withPages(order.command('list'))
    .description("list an account's orders and their results")
    .addHelpText('after', '\nExample:\n  $ busbar order list --key home.json --dir ./net')
    .action(list);
}

async function submit(options: OrderOptions): Promise<void> {
  if (options.price === undefined && options.atMarket !== true)
    throw new ProtocolError('USAGE', "required option '--price <price>' not specified");
  const side = sideOf(options.side);
  const actor = await openActor(options);
  const { market } = options;
  const periodOfNow = options.whenOpen === true ? periodWhenOpen : periodNow;
  const period = options.period ?? (await periodOfNow(actor, market));
  const bid = { market, period: periodIn(period), side, energyWh: energyIn(options.energy) };
  if (options.atMarket === true) return submitAtMarket(actor, bid, options);
  const price = priceIn(options.price, actor.scale);
  const { type = '' } = options;
  const view = await periodOf(actor, { market, period });
  if (isSealed(view)) {
    if (type !== '' || options.right !== undefined)
      throw new ProtocolError(
        'USAGE',
        '--type and --right cannot be used in markets with sealed orders: leave both options ' +
          'out',
      );
    return sealOrder(actor, { ...bid, price, view }, options);
  }
  const right = options.right === undefined ? undefined : idOf(options.right);
  // A right is bounded and paid for by its contract.
  const check = () => right ?? checkBid(actor, { ...bid, price }, { view, isSealed: false });
  const body = { ...bid, price, type, reserve: undefined, right };
  await submitAndPrint(actor, { kind: 'order', body, check }, options);
}

async function submitAtMarket(
  actor: Actor,
  bid: Omit<BodyOf<'marketOrder'>, 'price' | 'type'>,
  options: OrderOptions,
): Promise<void> {
  if (!hasTrait(marketOf(actor, bid.market).mechanism, 'tradesAtOnce'))
    throw new ProtocolError(
      'WRONG_MECHANISM',
      '--at-market needs a continuous market: give --price instead',
    );
  if (options.right !== undefined)
    throw new ProtocolError('USAGE', 'give --at-market or --right, not both');
  const price = options.price === undefined ? undefined : priceIn(options.price, actor.scale);
  const body = { ...bid, price, type: options.type ?? '' };
  const fetchOutcome = async (id: string) => {
    const { lines = [] } = (await actor.client.call('tx_get', { id })).receipt ?? {};
    const own = lines.filter(
      (line) => line.kind === 'trade' && line.account === printAccount(actor.account),
    );
    const tradedWh = sumOf(own.map(({ fields }) => BigInt(String(fields.energyWh))));
    return { tradedKwh: printMinimal(tradedWh, ENERGY_DECIMALS) };
  };
  await submitAndPrint(actor, { kind: 'marketOrder', body, fetchOutcome }, options);
}

async function reveal(options: OrderOptions): Promise<void> {
  await revealOrder(await openActor(options), options);
}

/** A continuous market has many open periods, and `submit` defaults to the next, not the newest. */
async function findOrderPeriod(actor: Actor, options: OrderOptions): Promise<PeriodView> {
  const view = await periodOf(actor, options);
  const isFound = options.period !== undefined || view.order?.id !== undefined;
  if (isFound || !hasTrait(view.mechanism, 'tradesAtOnce')) return view;
  return periodOf(actor, { ...options, period: await periodNow(actor, options.market) });
}

async function reduce(options: OrderOptions): Promise<void> {
  const actor = await openActor(options);
  const { order, period } = await findOrderPeriod(actor, options);
  if (order?.id === undefined)
    throw new ProtocolError(
      'NO_ORDER',
      `this account has no order for period ${period}: see busbar order list`,
    );
  const body = {
    market: options.market,
    period: BigInt(period) as PeriodIndex,
    order: asHash(bytesOf(order.id)),
    energyWh: energyIn(options.energy),
  };
  await submitAndPrint(actor, { kind: 'reduce', body }, options);
}

async function cancel(options: OrderOptions): Promise<void> {
  const actor = await openActor(options);
  const view = await findOrderPeriod(actor, options);
  const { id } = bidOf(view, roundOf(options)) ?? {};
  if (id === undefined)
    throw new ProtocolError(
      'NO_ORDER',
      `this account has no order for period ${view.period}: see busbar order list`,
    );
  const body = {
    market: options.market,
    period: BigInt(view.period) as PeriodIndex,
    order: asHash(bytesOf(id)),
  };
  await submitAndPrint(actor, { kind: 'cancel', body }, options);
}

async function list(given: string | undefined, options: PageOptions): Promise<void> {
  const { client, scale, page } = await openNamedAccount(given, options);
  const found = await client.call('account_orders', page);
  if (options.json === true) return printJson(found);
  const shown = (text: string | undefined, decimals: number): string =>
    text === undefined ? '' : printMinimal(BigInt(text), decimals);
  printFound('Orders', found.orders, [
    { title: 'market', of: (o) => o.market },
    { title: 'period', of: (o) => o.period, right: true },
    { title: 'state', of: (o) => o.state },
    { title: 'side', of: (o) => o.side ?? '' },
    { title: 'kWh', of: (o) => shown(o.energyWh, ENERGY_DECIMALS), right: true },
    { title: 'price', of: (o) => shown(o.price, scale.price), right: true },
    { title: 'traded', of: (o) => shown(o.tradedWh, ENERGY_DECIMALS), right: true },
    { title: 'at', of: (o) => shown(o.tradedPrice, scale.price), right: true },
    { title: 'money', of: (o) => shown(o.amount, scale.money), right: true },
  ]);
  printMore(found);
}
