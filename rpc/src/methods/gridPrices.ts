// The DSO's prices as the board of a `reputation` market shows them: the subsidy, and which quotes
// it and the congestion fees concern (market-reputation 1.9, 1.17).
import { z } from 'zod';
import type { PeriodIndex, WattHour } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { computeLoss, measureLongestPath } from '../../../market/src/grid/losses.js';
import { usesOf } from '../../../market/src/grid/tree.js';
import { checkedGrid, gridDataOf } from '../../../state/src/markets/reputation/network.js';
import type { QuoteEntry } from '../../../state/src/markets/reputation/quotes.js';
import { makesGreen } from '../../../state/src/sources/lookUp.js';
import { BIDDINGS } from '../../../state/src/markets/reputation/tables.js';
import { periodGroup, type PeriodKey } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { flag, integer, list, text } from './forms.js';
import type { Leaves } from './read.js';

export const lineFee = z.object({
  line: text('branch id'),
  fee: integer('fee per kWh that adds to the flow'),
});

export const quotePrices = {
  clean: flag('whether it is an offer of clean energy, which earns the subsidy'),
  congested: list(lineFee).describe('a pair pays the fees of the branches that both quotes list'),
};

export const subsidies = {
  subsidy: integer('subsidy per clean kWh in this period; 0 without a budget'),
  nextSubsidy: integer('the same for the next period, as published so far'),
};

interface At {
  readonly world: World;
  readonly leaves: Leaves;
  readonly market: MarketConfig;
  readonly key: PeriodKey;
}

export function showSubsidies({ world, market, key }: At) {
  const find = (period: bigint): bigint => {
    const { subsidy, budget } = gridDataOf(world, market, period as PeriodIndex);
    return budget > 0n ? subsidy : 0n;
  };
  return { subsidy: find(key.period), nextSubsidy: find(key.period + 1n) };
}

/** The highest loss fee of any pair. A fee for each seller would reveal where it is. */
export function showLossFee({ leaves, market, key }: At): { readonly maxLossFee?: bigint } {
  const grid = checkedGrid(leaves.chain, market, key.period);
  if (grid === undefined || market.params.branchLossPpm === 0n) return {};
  return { maxLossFee: computeLoss(measureLongestPath(grid), market.params).fee };
}

/** By the newest board. A quote lists a branch if it is on the side of it that adds to the flow. */
export function createQuotePricer({ world, leaves, market, key }: At) {
  const grid = checkedGrid(leaves.chain, market, key.period);
  const board = world.entries(BIDDINGS, periodGroup(key)).at(-1)?.value;
  const priced = (board?.fees ?? []).flatMap((fee, line) => (fee > 0n ? [{ line, fee }] : []));
  const listCongested = ({ node, side }: QuoteEntry['quote']): z.output<typeof lineFee>[] => {
    const buyNode = grid?.nodes.get(node);
    if (grid === undefined || buyNode === undefined || priced.length === 0) return [];
    const fromRoot = { sellNode: grid.nodeAbove.indexOf(-1), buyNode, energyWh: 1n as WattHour };
    const above = new Set(usesOf(grid, fromRoot).map(({ line }) => line));
    return priced
      .filter(({ line }) => {
        const isDownstream = above.has(line) === (board?.flowsWh[line] ?? 0n) > 0n;
        return isDownstream === (side === 'buy');
      })
      .map(({ line, fee }) => ({ line: grid.lines[line]?.id ?? '', fee }));
  };
  return ({ key: { account }, quote }: QuoteEntry) => ({
    clean: quote.side === 'sell' && makesGreen({ world, market, period: key.period }, account),
    congested: listCongested(quote),
  });
}
