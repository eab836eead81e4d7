// Lists an account's trades and orders. A home passes these calls on to a node.
import { DAY_MS } from '../../core/src/time.js';
import type { RpcClient, ResultOf } from '../../rpc/src/client/typedClient.js';
import type { Units } from './amounts.js';
import { checkCount, type MarketNow, type MarketReader, parseCursor } from './markets.js';
import { parsePlace, refuse } from './requests.js';
import type { Call, CallOptions } from './transport.js';
import type { BookedOrder, HistoryOptions, InMarket, Trade } from './types.js';

export interface HistorySource {
  readonly account: string;
  readonly call: Call;
  readonly units: Units;
  readonly reader: MarketReader;
}

const DEFAULT_COUNT = 100;
const DEFAULT_SPAN_MS = 7 * DAY_MS;

function parseTime(time: Date | undefined, name: string): number | undefined {
  if (time === undefined) return undefined;
  return time instanceof Date && time.getTime() >= 0 ? time.getTime() : refuse(name, 'a Date');
}

function parseSpan(options: HistoryOptions, { nowMs }: MarketNow) {
  const toMs = parseTime(options.to, 'to');
  const defaultMs = Math.max(0, Math.floor(toMs ?? nowMs) - DEFAULT_SPAN_MS);
  return { fromMs: parseTime(options.from, 'from') ?? defaultMs, toMs };
}

const bindCall = (call: Call, options: CallOptions) =>
  ((method: string, params: unknown) => call(method, params, options)) as RpcClient['call'];

interface Page<Item> {
  readonly items: readonly Item[];
  readonly cursor?: string | undefined;
}

/** Items that share a cursor are never separated, because the next call would skip the rest. */
async function collect<Item extends { readonly cursor: string }>(
  options: HistoryOptions,
  fetchPage: (from: { readonly cursor?: string }) => Promise<Page<Item>>,
): Promise<Item[]> {
  const count = checkCount(options.count ?? DEFAULT_COUNT);
  const found: Item[] = [];
  let { cursor } = options;
  do {
    const page = await fetchPage(cursor === undefined ? {} : { cursor });
    found.push(...page.items);
    cursor = page.cursor;
  } while (cursor !== undefined && found.length < count);
  return found.filter((item, i) => i < count || item.cursor === found[count - 1]?.cursor);
}

const formatTrade = (trade: ResultOf<'account_trades'>['trades'][number], units: Units): Trade => ({
  market: trade.market,
  period: trade.period,
  start: new Date(Number(trade.start)),
  side: trade.side,
  counterparty: trade.counterparty,
  kwh: units.kwh.format(trade.energyWh),
  price: units.price.format(trade.price),
  amount: units.money.format(trade.amount),
  time: new Date(Number(trade.time)),
  place: trade.place,
  cursor: trade.place,
});

export async function listTrades(source: HistorySource, options: HistoryOptions): Promise<Trade[]> {
  const { account, units, reader } = source;
  if (options.cursor !== undefined) parsePlace(options.cursor, 'cursor');
  const { fromMs, toMs } = parseSpan(options, await reader.fetchMarket(options));
  const params = { account, from: String(fromMs), ...(toMs !== undefined && { to: String(toMs) }) };
  const call = bindCall(source.call, options);
  return collect(options, async (from) => {
    const page = await call('account_trades', { ...params, ...from });
    return { items: page.trades.map((trade) => formatTrade(trade, units)), cursor: page.cursor };
  });
}

type ChainOrder = ResultOf<'account_orders'>['orders'][number];

const STATES: Readonly<Record<ChainOrder['state'], BookedOrder['state']>> = {
  none: 'void',
  open: 'placed',
  sealed: 'placed',
  revealed: 'revealed',
  traded: 'filled',
  partly: 'filled',
  unmatched: 'unmatched',
  forfeited: 'forfeited',
  cancelled: 'cancelled',
  void: 'void',
};

function formatOrder(order: ChainOrder, { periodMs }: MarketNow, units: Units): BookedOrder {
  const format = (unit: keyof Units, value: string | undefined): string | null =>
    value === undefined ? null : units[unit].format(value);
  return {
    market: order.market,
    start: new Date(Number(order.period) * periodMs),
    state: STATES[order.state],
    side: order.side ?? null,
    kwh: format('kwh', order.energyWh),
    price: format('price', order.price),
    filledKwh: format('kwh', order.tradedWh),
    filledPrice: format('price', order.tradedPrice),
    amount: format('money', order.amount),
    cursor: order.period,
  };
}

export async function listOrders(
  source: HistorySource,
  options: HistoryOptions & InMarket,
): Promise<BookedOrder[]> {
  const { account, units, reader } = source;
  parseCursor(options.cursor);
  const market = await reader.fetchMarket(options);
  const { fromMs, toMs } = parseSpan(options, market);
  const findPeriod = (ms: number): string => String(Math.ceil(ms / market.periodMs));
  const until = toMs !== undefined && { to: findPeriod(toMs) };
  const params = { account, from: findPeriod(fromMs), ...until };
  const call = bindCall(source.call, options);
  return collect(options, async (from) => {
    const { orders, cursor } = await call('account_orders', { ...params, ...from });
    const own = orders.filter((order) => order.market === market.id);
    return { items: own.map((order) => formatOrder(order, market, units)), cursor };
  });
}
