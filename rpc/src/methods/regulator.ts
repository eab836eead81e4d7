// regulator_overview: what the regulator watches (settlement 11): prices and the CEP over time,
// alarms, market shares, and the disputes that wait for a decision.
import { z } from 'zod';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { divFloor, PPM, type Price, sumOf } from '../../../core/src/amount.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import {
  OVERVIEW_DEALS,
  OVERVIEW_PERIODS,
  OVERVIEW_SHARES,
  RPC_PAGE,
} from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { equilibriumOf, isAlarm } from '../../../market/src/reputation/cep.js';
import type { PriceSum } from '../../../market/src/reputation/quote.js';
import { hasRegulator } from '../../../state/src/oversight/judges.js';
import { EQUILIBRIA } from '../../../state/src/oversight/tables.js';
import { CLOSED, type PeriodKey } from '../../../state/src/schema.js';
import { type Deal, listDeals } from './deliveries.js';
import { accountText, count, integer, list, marketId, stated, text } from './forms.js';
import { method } from './method.js';
import { listOpenDisputes, openDispute } from './openDisputes.js';
import { meanPrice } from './prices.js';
import { atTip, knownMarket } from './read.js';
import type { NodeView } from './view.js';

const periodRow = z.object({
  period: integer('delivery period'),
  energyWh: integer('traded energy'),
  price: integer('mean price per kWh; null: no trade').nullable(),
  cep: integer('competitive equilibrium price per kWh; null: no trade so far').nullable(),
  retail: integer('retail price per kWh'),
  feedIn: integer('feed-in price per kWh'),
});

const alarm = z.object({
  period: integer('delivery period'),
  before: integer('CEP before the period; null: no longer known').nullable(),
  cep: integer('CEP after the period'),
});

const marketSide = z.object({
  accounts: count('number of accounts that traded on this side'),
  hhi: count('Herfindahl-Hirschman index: the sum of the squared shares in percent, up to 10000'),
  largest: list(
    z.object({
      account: accountText('the account'),
      energyWh: integer('energy that it traded'),
      sharePpm: integer("its share of the side's energy, in millionths"),
    }),
  ).describe('the ten largest, in descending order'),
});

const marketOverview = z.object({
  market: marketId,
  mechanism: text('mechanism of the market'),
  periodMs: integer('length of a delivery period'),
  alarmPpm: integer('a larger change of the CEP in one period raises an alarm, in millionths'),
  periods: list(periodRow).describe('settled periods, oldest first'),
  alarms: list(alarm).describe('oldest first'),
  sellers: marketSide,
  buyers: marketSide,
});
type MarketOverview = z.output<typeof marketOverview>;

interface Traded {
  readonly key: PeriodKey;
  /** With the parameters of the period. */
  readonly market: MarketConfig;
  /** Each Wh is in one of these, and in one of `sales`. Only the pool makes the two differ. */
  readonly deals: readonly Deal[];
  readonly sales: readonly Deal[];
}

interface Budget {
  readonly periods: number;
  readonly deals: number;
}

/** The newest settled periods, oldest first, and the earlier ones on which their CEP rests. */
function readPeriods(view: NodeView, { id, params }: MarketConfig, budget: Budget) {
  const world = view.world();
  const [shown, earlier]: [Traded[], Traded[]] = [[], []];
  let [shownDeals, earlierDeals] = [0, 0];
  for (const { key } of world.entries(CLOSED, id).slice(-OVERVIEW_PERIODS).reverse()) {
    if (earlierDeals >= params.cepDeals) break;
    const market = knownMarket(view, id, key.period);
    const all = listDeals({ world, chain: view.chain, market }, key);
    const deals = all.filter(({ buyer }) => !equalBytes(buyer, view.chain.system.pool));
    const sales = all.filter(({ seller }) => !equalBytes(seller, view.chain.system.pool));
    const isShown = shown.length < budget.periods && shownDeals < budget.deals;
    (isShown ? shown : earlier).push({ key, market, deals, sales });
    if (isShown) shownDeals += deals.length;
    else earlierDeals += deals.length;
  }
  return { shown: shown.reverse(), earlier: earlier.reverse() };
}

interface Equilibrium {
  readonly cep: Price | undefined;
  readonly isAlarm: boolean;
}

/** Where the chain records no CEP, it follows from the trades by market-reputation 1.8. */
function listEquilibria(view: NodeView, periods: readonly Traded[]): readonly Equilibrium[] {
  const world = view.world();
  const found: Equilibrium[] = [];
  let sums: readonly bigint[] = [];
  for (const { key, market, deals } of periods) {
    const { cepDeals, cepBeta, cepAlarmPpm, tick } = market.params;
    const before = found.at(-1)?.cep;
    sums = [...sums, ...deals.map(({ priceSum }) => priceSum)].slice(-cepDeals);
    const compute = (): Equilibrium => {
      if (deals.length === 0) return { cep: before, isAlarm: false };
      const [num = '', den = ''] = cepBeta.split('/');
      const beta = { num: BigInt(num), den: BigInt(den) };
      const cep = equilibriumOf(sums as readonly PriceSum[], { deals: cepDeals, beta, tick });
      return { cep, isAlarm: isAlarm(cep, before, cepAlarmPpm) };
    };
    found.push(world.get(EQUILIBRIA, key) ?? compute());
  }
  return found;
}

const HHI_OF_MONOPOLY = 10_000n;

function computeShares(deals: readonly Deal[], side: 'seller' | 'buyer') {
  const sums = new Map<string, { readonly id: AccountId; readonly wh: bigint }>();
  for (const { [side]: id, energyWh } of deals)
    sums.set(keyText(id), { id, wh: (sums.get(keyText(id))?.wh ?? 0n) + energyWh });
  const all = [...sums.values()].sort((a, b) => Number(b.wh - a.wh));
  const total = sumOf(all.map(({ wh }) => wh));
  const squares = sumOf(all.map(({ wh }) => wh * wh));
  return {
    accounts: all.length,
    hhi: total === 0n ? 0 : Number(divFloor(HHI_OF_MONOPOLY * squares, total * total)),
    largest: all.slice(0, OVERVIEW_SHARES).map(({ id, wh }) => ({
      account: printAccount(id),
      energyWh: wh,
      sharePpm: divFloor(wh * PPM, total),
    })),
  };
}

function computeOverview(view: NodeView, config: MarketConfig, budget: Budget): MarketOverview {
  const { shown, earlier } = readPeriods(view, config, budget);
  const equilibria = listEquilibria(view, [...earlier, ...shown]);
  const alarms: z.output<typeof alarm>[] = [];
  const periods = shown.map(({ key: { period }, market, deals }, index) => {
    const [before, after] = [-1, 0].map((offset) => equilibria[earlier.length + index + offset]);
    if (after?.isAlarm === true && after.cep !== undefined)
      alarms.push({ period, before: before?.cep ?? null, cep: after.cep });
    const parts = deals.map(({ energyWh, priceSum }) => ({ energyWh, price: priceSum / 2n }));
    const { price = null, energyWh } = meanPrice(parts, market);
    const { retail, feedIn } = market.params;
    return { period, energyWh, price, cep: after?.cep ?? null, retail, feedIn };
  });
  const deals = shown.flatMap((one) => one.deals);
  const { id: market, mechanism, periodMs, params } = config;
  return {
    market,
    mechanism,
    periodMs,
    alarmPpm: params.cepAlarmPpm,
    periods,
    alarms,
    sellers: computeShares(
      shown.flatMap((one) => one.sales),
      'seller',
    ),
    buyers: computeShares(deals, 'buyer'),
  };
}

const DEFAULT_PERIODS = 96;

export const regulatorMethods = {
  regulator_overview: method({
    scope: 'oversee',
    summary:
      "Returns each market's prices, CEP, alarms and market shares over its newest settled " +
      'periods, and the open disputes.',
    params: z.strictObject({
      market: marketId.describe('default: all markets').optional(),
      periods: count('at most 3000, and fewer in a busy market; default: 96').optional(),
    }),
    result: stated({
      regulator: accountText('the regulator; null: a trading centre decides disputes').nullable(),
      markets: list(marketOverview),
      openDisputes: count('number of open disputes'),
      disputes: list(openDispute).describe('those with the earliest deadlines, one page at most'),
    }),
    run(view, { market, periods = DEFAULT_PERIODS }) {
      const { chain } = view;
      const asked = market === undefined ? chain.markets : [knownMarket(view, market)];
      const markets = asked.filter(takesMeters);
      const budget = { periods, deals: OVERVIEW_DEALS / markets.length };
      const disputes = listOpenDisputes(view, markets);
      const isAppointed = hasRegulator({ world: view.world(), chain });
      return {
        regulator: isAppointed ? printAccount(chain.regulator) : null,
        markets: markets.map((one) => computeOverview(view, one, budget)),
        openDisputes: disputes.length,
        disputes: disputes.slice(0, RPC_PAGE),
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
};
