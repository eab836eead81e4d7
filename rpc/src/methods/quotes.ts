// market_quotes: who would have sold and bought at which price when a period was cleared, without
// names. The state forgets the prices of orders with the clearing; the blocks have them.
import { z } from 'zod';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Side, Tx } from '../../../core/src/tx.js';
import { hasCleared } from '../../../state/src/boundary/phase.js';
import { tradingPeriod } from '../../../state/src/boundary/timing.js';
import { CLOSED, type PeriodKey, PERIODS } from '../../../state/src/schema.js';
import { findGreenRole, type InPeriod, isInGreenClass } from '../../../state/src/sources/lookUp.js';
import { account, flag, integer, list, marketId, side, stated } from './forms.js';
import { method } from './method.js';
import { txsOfPhase } from './phaseTxs.js';
import { atTip, checkKept, keptFor, knownMarket } from './read.js';
import type { NodeView } from './view.js';

const quote = z.object({
  side,
  price: integer("limit price per kWh: a seller's minimum or a buyer's maximum"),
  energyWh: integer('energy of all orders at this price'),
  green: flag('whether the orders came from green users'),
  onlyGreen: flag('true: the buyers require green energy').optional(),
  own: flag("whether this is the account's order"),
});
type Quote = z.output<typeof quote>;

const question = z.strictObject({
  market: marketId,
  period: integer('delivery period; default: the last one that was cleared').optional(),
  account: account('marks the orders of this account').optional(),
});

export const quoteMethods = {
  market_quotes: method({
    scope: 'read',
    household: true,
    summary:
      'Returns the supply and demand curves of a cleared period, for markets with a single ' +
      'auction.',
    params: question,
    result: stated({
      market: marketId,
      period: integer('delivery period; null: none was cleared recently').nullable(),
      quotes: list(quote)
        .describe('best price first; null: this node no longer has the blocks with the orders')
        .nullable(),
    }),
    run: quotesView,
    forHomes: 'same',
  }),
};

/** Where all orders of a period come into one auction. */
const PHASE = { call: 'reveal', uniform: 'orders', 'two-round': 'orders' } as const;

/** An order as it stood when the period was cleared. */
interface Stood {
  readonly account: AccountId;
  readonly side: Side;
  readonly energyWh: bigint;
  readonly price: bigint;
}

/** A cleared period stays as it was; several people look at the same one. */
const readOf = keptFor(() => new Map<string, readonly Stood[]>());
const MAX_KEPT = 256;

function quotesView(view: NodeView, query: z.output<typeof question>) {
  const market = knownMarket(view, query.market);
  if (!(market.mechanism in PHASE))
    throw new ProtocolError(
      'WRONG_MECHANISM',
      'this market does not match all orders in a single auction',
      {
        mechanism: market.mechanism,
      },
    );
  const period = query.period ?? lastCleared(view, market);
  const answer = { market: market.id, period: period ?? null, at: atTip(view) };
  if (period === undefined) return { ...answer, quotes: [] };
  const key = { market: market.id, period: period as PeriodIndex };
  if (!isCleared(view, market, key)) return { ...answer, quotes: [] };
  const kept = readOf(view);
  const name = `${market.id}/${period}`;
  const stood = kept.get(name) ?? ordersAt(view, market, key);
  if (stood === undefined) return { ...answer, quotes: null };
  if (kept.size >= MAX_KEPT) kept.clear();
  kept.set(name, stood);
  return {
    ...answer,
    quotes: merged({ world: view.world(), market, period }, stood, query.account),
  };
}

function isCleared(view: NodeView, market: MarketConfig, key: PeriodKey): boolean {
  const world = view.world();
  const record = world.get(CLOSED, key) ?? world.get(PERIODS, key);
  if (record === undefined) checkKept(view, key);
  const { timeMs } = view.tip();
  return hasCleared({ market, period: key.period, timeMs, record });
}

/** A day of quarters of an hour: where nobody trades for longer there is little to show. */
const MAX_LOOKS = 96n;

function lastCleared(view: NodeView, market: MarketConfig): bigint | undefined {
  const newest = tradingPeriod(market, view.tip().timeMs as ChainMs);
  const gone = view.forgotten.newest(CLOSED, market.id) ?? -1n;
  for (let period = newest; period > newest - MAX_LOOKS && period > gone; period--)
    if (isCleared(view, market, { market: market.id, period: period as PeriodIndex }))
      return period;
  return undefined;
}

/** undefined: the blocks are gone, or hold too much to look through. */
function ordersAt(
  view: NodeView,
  market: MarketConfig,
  key: PeriodKey,
): readonly Stood[] | undefined {
  const name = PHASE[market.mechanism as keyof typeof PHASE];
  const txs = txsOfPhase(view, market, { period: key.period, name });
  const orders = new Map<string, Stood>();
  for (const tx of txs ?? []) take(orders, tx);
  return txs && [...orders.values()];
}

/** What is in a block was accepted. */
function take(orders: Map<string, Stood>, { kind, id, sender, body }: Tx): void {
  if (kind === 'revealBid' || (kind === 'order' && body.right === undefined)) {
    const { side: of, energyWh, price } = body;
    orders.set(toHex(id), { account: sender, side: of, energyWh, price });
  }
  if (kind === 'revealFor' || kind === 'orderFor') {
    const { account, side: of, energyWh, price } = body;
    orders.set(toHex(id), { account, side: of, energyWh, price });
  }
  if (kind !== 'cancel' && kind !== 'reduce') return;
  const name = toHex(body.order);
  const order = orders.get(name);
  if (order !== undefined && kind === 'reduce')
    orders.set(name, { ...order, energyWh: body.energyWh });
  if (kind === 'cancel') orders.delete(name);
}

/** One line a price: who is behind it is nobody's business. */
function merged(
  at: InPeriod,
  stood: readonly Stood[],
  owner: AccountId | undefined,
): readonly Quote[] {
  const quotes = new Map<string, Quote>();
  for (const { account: of, side: on, energyWh, price } of stood) {
    const green = isInGreenClass(at, of, on);
    const onlyGreen = findGreenRole(at, of, on) === 'requires';
    const own = owner !== undefined && equalBytes(of, owner);
    const name = `${on}/${price}/${green}/${onlyGreen}/${own}`;
    const sum = (quotes.get(name)?.energyWh ?? 0n) + energyWh;
    quotes.set(name, {
      side: on,
      price,
      energyWh: sum,
      green,
      own,
      ...(onlyGreen && { onlyGreen }),
    });
  }
  const rising = [...quotes.values()].sort((a, b) => (a.price < b.price ? -1 : 1));
  const of = (on: Side): Quote[] => rising.filter((one) => one.side === on);
  return [...of('sell'), ...of('buy').reverse()];
}
