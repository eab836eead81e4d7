// market_list, market_book, market_grid: markets, their open orders, and the lines that they check.
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import { bookOf } from '../../../state/src/markets/openBook/book.js';
import {
  looksAtLines,
  publishedFor,
  unpublished,
} from '../../../state/src/markets/reputation/network.js';
import { supports } from '../../../core/src/rules.js';
import { hasHadMeters } from '../../../state/src/changes/leastNotice.js';
import { ENROLLED } from '../../../state/src/schema.js';
import { GRID_DATA } from '../../../state/src/markets/reputation/tables.js';
import {
  accountText,
  count,
  flag,
  cursor,
  feederLine,
  hash,
  integer,
  list,
  marketId,
  paged,
  side,
  signed,
  stated,
  text,
} from './forms.js';
import { hideAccount } from './anonymous.js';
import { own } from './hide.js';
import { marketConfig, marketsNow, marketTerms, showNotice, termsAhead } from './marketConfig.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { atTip, forgotten, knownMarket } from './read.js';
import type { NodeView } from './view.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

const openOrder = z.object({
  id: hash('transaction id'),
  account: own(accountText("the order's account")),
  side,
  energyWh: integer('energy still open'),
  price: integer('per kWh'),
  type: text('generation type'),
  place: integer('time priority: height x 2^32 + index in the block'),
});

const gridLine = feederLine.extend({
  baseWh: signed('flow without trades, positive away from the grid'),
});

const gridQuestion = z.strictObject({
  market: marketId,
  period: integer('delivery period; default: the data published last').optional(),
  cursor: cursor.optional(),
});

export const marketMethods = {
  market_list: method({
    scope: 'read',
    household: true,
    summary: "Lists the chain's markets.",
    params: z.strictObject({}),
    result: stated({
      markets: list(
        marketConfig.extend({
          homes: count('number of enrolled homes'),
          terms: list(marketTerms).describe(
            'market parameters in force, and those approved for later',
          ),
          hasHadMeters: flag('false: its parameters may change without notice').optional(),
        }),
      ),
      notice: z
        .object({
          days: count('least notice for parameters that can cost households money; 0: none'),
          next: z
            .object({ days: count('the shorter notice'), from: integer('its start, chain ms') })
            .describe('present while an approved shorter notice has not begun')
            .optional(),
        })
        .describe('absent before rules version 9')
        .optional(),
    }),
    run(view) {
      const homes = (id: string): number => view.world().get(ENROLLED, id)?.meters ?? 0;
      const markets = marketsNow(view).map((market) => {
        const { id } = market;
        return { ...market, homes: homes(id), terms: termsAhead(view, id) };
      });
      if (!supports(view.chain.version, 'leastNotice')) return { markets, at: atTip(view) };
      const used = view.chain.markets.map((market) => hasHadMeters(view.world(), market));
      return {
        markets: markets.map((market, i) => ({ ...market, hasHadMeters: used[i] })),
        notice: showNotice(view),
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
  market_book: method({
    scope: 'read',
    household: true,
    summary:
      "Lists a period's open orders, oldest first; only for markets with an open order book.",
    params: z.strictObject({
      market: marketId,
      period: integer('delivery period'),
      cursor: cursor.optional(),
    }),
    result: paged({
      market: marketId,
      period: integer('delivery period'),
      orders: list(openOrder),
    }),
    run(view, { market: name, period, cursor: from }) {
      const market = knownMarket(view, name);
      if (windowOf(market, 0n as PeriodIndex, 'orders') === undefined)
        throw wrongMechanism(market, 'the orders of this market are sealed');
      const key = { market: market.id, period: period as PeriodIndex };
      const { page, ...next } = pageFrom(bookOf(view.world(), key), from);
      const orders = page.map(({ account, order }) => {
        const { id, side: of, energyWh, price, type, place } = order;
        return { id, account: printAccount(account), side: of, energyWh, price, type, place };
      });
      return { ...key, orders, ...next, at: atTip(view) };
    },
    forHomes: (answer, sight) => ({
      ...answer,
      orders: answer.orders.map((one) => hideAccount(one, answer.market, sight)),
    }),
    hidden: "In an anonymous market, a household's token gets no `account` of other households.",
  }),
  market_grid: method({
    scope: 'read',
    household: true,
    summary:
      "Returns the feeder's branches and the data that the grid operator published for a " +
      'market that checks their capacity.',
    params: gridQuestion,
    result: paged({
      market: marketId,
      period: integer(
        'first period to which the data applies; null: nothing published yet',
      ).nullable(),
      c1: integer('grid operation cost per kWh'),
      c2: integer('market and congestion management cost per kWh'),
      c3: integer('ancillary services cost per kWh'),
      cUp: integer('cost of upward redispatch'),
      cDown: integer('cost of downward redispatch'),
      subsidy: integer('subsidy per clean kWh'),
      budget: integer('total subsidy budget per period'),
      lines: list(gridLine).describe('in feeder order'),
    }),
    run: gridView,
    forHomes: 'same',
  }),
};

const wrongMechanism = ({ mechanism }: MarketConfig, why: string): ProtocolError =>
  new ProtocolError('WRONG_MECHANISM', why, { mechanism });

function gridView(
  view: NodeView,
  { market: id, period, cursor: from }: z.output<typeof gridQuestion>,
) {
  const market = knownMarket(view, id);
  if (!looksAtLines(market))
    throw wrongMechanism(market, 'this market does not check the capacity of feeder branches');
  const world = view.world();
  const published = publishedFor(world, market, period);
  const [oldest] = world.entries(GRID_DATA, market.id);
  const isGone = published === undefined && view.forgotten.newest(GRID_DATA, id) !== undefined;
  if (isGone && period !== undefined) forgotten(id, period, oldest?.key.period ?? 0n);
  // Elsewhere the prices are those of genesis, whatever was published.
  const { baseWh: _, ...prices } =
    hasTrait(market.mechanism, 'takesDsoPrices') && published !== undefined
      ? published.value
      : unpublished(market);
  const all = (view.chain.grids.get(market.id)?.lines ?? []).map((line, i) => ({
    ...{ id: line.id, from: line.from, to: line.to, capacityWh: line.capacityWh },
    baseWh: published?.value.baseWh[i] ?? 0n,
  }));
  const { page: lines, ...next } = pageFrom(all, from);
  const since = published?.key.period ?? null;
  return { market: market.id, period: since, ...prices, lines, ...next, at: atTip(view) };
}
