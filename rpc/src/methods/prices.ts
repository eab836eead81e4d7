// market_prices: what energy was worth over a span of delivery periods, a month in one answer.
import { z } from 'zod';
import { divHalfAway, least, type PeriodIndex } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { isPartlyJudged } from '../../../state/src/boundary/batches.js';
import { listClearedTrades } from '../../../state/src/markets/clearing.js';
import { contractsOf } from '../../../state/src/markets/reputation/contracts.js';
import { CLOSED, type PeriodKey } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { count, cursor, integer, list, marketId, paged } from './forms.js';
import { communityOf } from './metered.js';
import { method } from './method.js';
import { atTip, keptFor, knownMarket, numberIn } from './read.js';
import type { NodeView } from './view.js';
import { hasPool, hasTrait } from '../../../core/src/mechanismTraits.js';

/** A month of quarters of an hour has 2,976. */
const MAX_PERIODS = 3000;
/** Trades that one answer reads anew: some 20 ms. */
const MAX_TRADES = 5000;

interface Priced {
  /** undefined: nothing was traded. */
  readonly price: bigint | undefined;
  readonly energyWh: bigint;
  /** What it took to read it. */
  readonly trades: number;
}

interface Part {
  readonly energyWh: bigint;
  readonly price: bigint;
}

/** Mean of all trades, to the tick. */
export function meanPrice(parts: readonly Part[], { params }: MarketConfig): Priced {
  const energyWh = parts.reduce((sum, one) => sum + one.energyWh, 0n);
  const money = parts.reduce((sum, one) => sum + one.energyWh * one.price, 0n);
  const { tick } = params;
  const price = energyWh === 0n ? undefined : tick * divHalfAway(money, energyWh * tick);
  return { price, energyWh, trades: parts.length };
}

/** Contracts that came to nothing. */
const GONE: ReadonlySet<string> = new Set(['PROPOSED', 'CANCELLED', 'REFUNDED']);

function pricedOf(world: World, market: MarketConfig, key: PeriodKey): Priced {
  if (hasTrait(market.mechanism, 'sharesByMeter')) {
    const sharedWh = isPartlyJudged(world, key)
      ? 0n
      : communityOf(world, market, key.period).sharedWh;
    const price = sharedWh > 0n ? market.params.price : undefined;
    return { price, energyWh: sharedWh, trades: 1 };
  }
  if (!hasTrait(market.mechanism, 'signsContracts'))
    return meanPrice(
      listClearedTrades(world, key).map(({ value }) => value),
      market,
    );
  const stand = contractsOf(world, key).filter(({ contract }) => !GONE.has(contract.state));
  const parts = stand.map(({ contract: { energyWh, priceSum } }) => ({
    ...{ energyWh, price: priceSum / 2n },
  }));
  return meanPrice(parts, market);
}

/** Periods that are settled stay as they are: each is read once. */
const settledOf = keptFor(() => new Map<string, Priced>());
/** Some 10 MB. */
const MAX_SETTLED = 100_000;

interface Span {
  readonly market: MarketConfig;
  /** The last one, and how many before it. */
  readonly to: bigint;
  readonly count: bigint;
}

/** Newest first, as many as may be read at once: who asks again gets more. */
function pricesOf(view: NodeView, { market, to, count }: Span): readonly Priced[] {
  const world = view.world();
  const settled = settledOf(view);
  if (settled.size > MAX_SETTLED) settled.clear();
  const found: Priced[] = [];
  let read = 0;
  for (let period = to - 1n; period >= to - count && read < MAX_TRADES; period--) {
    const name = `${market.id}/${period}`;
    const key = { market: market.id, period: period as PeriodIndex };
    const known = settled.get(name);
    const priced = known ?? pricedOf(world, knownMarket(view, market.id, period), key);
    found.push(priced);
    if (known !== undefined) continue;
    read += priced.trades;
    if (world.get(CLOSED, key) !== undefined) settled.set(name, priced);
  }
  return found;
}

interface GridPrices {
  readonly from: bigint;
  readonly retail: bigint;
  readonly feedIn: bigint;
}

/** Lists the grid's prices over a span: those of its first period, and each change after it. */
function listGridPrices(view: NodeView, { market, to, count }: Span): GridPrices[] {
  const changes: GridPrices[] = [];
  for (let period = to - count; period < to; period++) {
    const { retail, feedIn } = knownMarket(view, market.id, period).params;
    const last = changes.at(-1);
    if (last?.retail !== retail || last.feedIn !== feedIn)
      changes.push({ from: period, retail, feedIn });
  }
  return changes;
}

interface SharingPrice {
  readonly from: bigint;
  readonly price: bigint | null;
}

function listSharingPrices(view: NodeView, { market, to, count }: Span): SharingPrice[] {
  const changes: SharingPrice[] = [];
  for (let period = to - count; period < to; period++) {
    const terms = knownMarket(view, market.id, period);
    const price = hasPool(terms) ? terms.params.price : null;
    if (changes.at(-1)?.price !== price) changes.push({ from: period, price });
  }
  return changes;
}

const question = z.strictObject({
  market: marketId,
  periods: count('number of periods, at most 3000; default: 96').optional(),
  to: integer(
    'before this delivery period; default: up to the next one to be delivered',
  ).optional(),
  cursor: cursor.optional(),
});

export const priceMethods = {
  market_prices: method({
    scope: 'read',
    household: true,
    summary:
      'Returns prices and traded energy for consecutive delivery periods, up to a month in one ' +
      'response.',
    params: question,
    result: paged({
      market: marketId,
      from: integer('the first delivery period returned'),
      prices: list(integer('per kWh').nullable()).describe(
        'mean trade price of each period, rounded to the tick; null: no trade',
      ),
      energies: list(integer('Wh')).describe('traded energy of each period'),
      gridPrices: list(
        z.object({
          from: integer('the first returned period that has these prices'),
          retail: integer('retail price per kWh'),
          feedIn: integer('feed-in price per kWh'),
        }),
      ).describe('one entry for each change, oldest first'),
      sharingPrices: list(
        z.object({
          from: integer('the first returned period that has this price'),
          price: integer('price of shared energy per kWh; null: there is no pool').nullable(),
        }),
      ).describe('one entry for each change, oldest first'),
    }),
    run: pricesView,
    forHomes: 'same',
  }),
};

const PERIODS_OF_DAY = 96;

function pricesView(
  view: NodeView,
  { market: id, periods = PERIODS_OF_DAY, ...asked }: z.output<typeof question>,
) {
  const market = knownMarket(view, id);
  const oldest = (view.forgotten.newest(CLOSED, id) ?? -1n) + 1n;
  const next = view.tip().timeMs / market.periodMs + 2n;
  const to = asked.cursor === undefined ? (asked.to ?? next) : numberIn(asked.cursor);
  const most = to > oldest ? to - oldest : 0n;
  const wanted = least(BigInt(Math.min(periods, MAX_PERIODS)), most);
  const priced = [...pricesOf(view, { market, to, count: wanted })].reverse();
  const from = to - BigInt(priced.length);
  return {
    market: id,
    from,
    prices: priced.map(({ price }) => price ?? null),
    energies: priced.map(({ energyWh }) => energyWh),
    gridPrices: listGridPrices(view, { market, to, count: BigInt(priced.length) }),
    sharingPrices: listSharingPrices(view, { market, to, count: BigInt(priced.length) }),
    ...(from > oldest && priced.length > 0 && { cursor: from.toString() }),
    at: atTip(view),
  };
}
