// What market_period tells of a market's pool (market-metered 14, settlement 12): the community's
// sums of a settled period, and the limits of the account that is asked for.
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { applyNetting } from '../../../core/src/gridOnly.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { splitTraded } from '../../../core/src/traded.js';
import { limitsAt } from '../../../state/src/markets/metered/limits.js';
import { LIMITS, SHARES } from '../../../state/src/markets/metered/tables.js';
import { periodGroup, SETTLEMENTS } from '../../../state/src/schema.js';
import type { ReadLeaf, World } from '../../../state/src/world.js';
import { accountText, flag, integer } from './forms.js';
import type { Sight } from './sight.js';

export const metered = z.object({
  price: integer('price between neighbours, per kWh'),
  community: z
    .object({
      surplusWh: integer("the homes' surplus after their own use"),
      needWh: integer("the homes' demand beyond their own generation"),
      sharedWh: integer('energy shared between neighbours'),
    })
    .describe('null: not settled yet')
    .nullable(),
  limits: z
    .object({
      account: accountText('the account that set these limits'),
      sellFrom: integer('lowest selling price; null: sell only to the grid').nullable(),
      buyUpTo: integer(
        'highest buying price, including the network fee (wheeling); null: buy only from the grid',
      ).nullable(),
      preferGreen: flag('whether the account gets green energy first'),
    })
    .describe("the account's price limits for the period; absent if they are no longer stored")
    .optional(),
});
type Metered = z.output<typeof metered>;

export const residualSharing = z.object({
  price: integer('price of shared energy, per kWh'),
  sharedWh: integer('energy shared after the contracts; null: not settled yet').nullable(),
  limits: metered.shape.limits,
});

interface Asked {
  readonly world: World;
  readonly read: ReadLeaf;
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  readonly isSettled: boolean;
  readonly account: AccountId | undefined;
}

export function meteredView(asked: Asked): Metered {
  const { world, market, period } = asked;
  return {
    price: market.params.price,
    community: asked.isSettled ? communityOf(world, market, period) : null,
    ...showLimits(asked),
  };
}

export function showResidualSharing(asked: Asked): z.output<typeof residualSharing> {
  const { world, market, period } = asked;
  const pairs = world.entries(SHARES, periodGroup({ market: market.id, period }));
  // The pool's shares have each Wh twice: as a sale and as a purchase.
  const sides = market.params.poolCounterparty ? 2n : 1n;
  const sharedWh = pairs.reduce((sum, { value }) => sum + value.energyWh, 0n) / sides;
  return {
    price: market.params.price,
    sharedWh: asked.isSettled ? sharedWh : null,
    ...showLimits(asked),
  };
}

function showLimits(asked: Asked): Pick<Metered, 'limits'> {
  const { read, market, period, account } = asked;
  const terms =
    account && !isForgotten(asked) ? limitsAt(read, market, { account, period }) : undefined;
  if (account === undefined || terms === undefined) return {};
  const { sellFrom = null, buyUpTo = null, preferGreen } = terms;
  return { limits: { account: printAccount(account), sellFrom, buyUpTo, preferGreen } };
}

/** The state keeps limits as long as a period may need them: older ones are not told. */
function isForgotten({ read, market, period, account, isSettled }: Asked): boolean {
  const [oldest] = (account && read(LIMITS, { market: market.id, account })?.terms) ?? [];
  return isSettled && oldest !== undefined && oldest.fromPeriod > period;
}

/** Sums of a settled period. */
export function communityOf(
  world: World,
  market: MarketConfig,
  period: PeriodIndex,
): NonNullable<Metered['community']> {
  const sums = { surplusWh: 0n, needWh: 0n, sharedWh: 0n };
  const lines = world.entries(SETTLEMENTS, periodGroup({ market: market.id, period }));
  for (const { value } of lines) {
    const { importWh, exportWh } = applyNetting(value, market.params.netting);
    sums.surplusWh += exportWh;
    sums.needWh += importWh;
    sums.sharedWh += splitTraded(value).soldWh;
  }
  return sums;
}

/** Limits tell how a home lives: they are its own. */
export function ownLimits<T extends Pick<Metered, 'limits'>>(
  answer: T,
  sight: Sight,
): T | Omit<T, 'limits'> {
  const { limits, ...rest } = answer;
  return limits === undefined || !sight.meter(limits.account) ? rest : answer;
}
