// feeder: the validators describe the community's feeder, so that a `reputation` market can be
// opened on a running chain, or one that runs without a feeder gets one (consensus 8.5k, 8.5s).
import { largest, NO_ENERGY } from '../../../core/src/amount.js';
import { findEarliestStartMs } from '../../../core/src/leastNotice.js';
import { MAX_CAPACITY_W } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { type Grid, gridOf } from '../../../market/src/grid/tree.js';
import { computeMostOrders } from '../genesis/edges.js';
import { looksAtLines } from '../markets/reputation/network.js';
import { FEEDER, FEEDER_START, type FeederLine } from '../markets/reputation/tables.js';
import { readLeastNotice } from './leastNotice.js';
import { firstFreeMs } from './markets.js';
import type { ChangeRule } from './rule.js';

function isTree(lines: readonly FeederLine[]): boolean {
  const isSound = ({ id, from, to, capacityW }: FeederLine): boolean =>
    id !== '' && from !== '' && to !== '' && capacityW <= MAX_CAPACITY_W;
  if (lines.length === 0 || !lines.every(isSound)) return false;
  return typeof createGrid(lines) !== 'string';
}

const createGrid = (lines: readonly FeederLine[]): Grid | string =>
  gridOf(lines.map((line) => ({ ...line, capacityWh: NO_ENERGY })));

export const feeder: ChangeRule<'feeder'> = {
  checkProposal: (_, { body }) => (isTree(body.lines) ? undefined : 'PARAM_RANGE'),
  check({ chain, world }, { lines }) {
    if (!chain.markets.some(looksAtLines)) return undefined;
    // Quotes, contracts and base flows name branches and buses for as long as they are stored.
    if (!supports(chain.version, 'addsFirstFeeder') || world.get(FEEDER, '') !== undefined)
      return 'NOT_SUPPORTED';
    const grid = createGrid(lines);
    if (typeof grid === 'string') return 'PARAM_RANGE';
    const markets = [...chain.markets, ...chain.terms.map(({ market }) => market)];
    const isTooLarge = (market: MarketConfig): boolean =>
      market.params.maxOrders > computeMostOrders(market, grid);
    return markets.some(isTooLarge) ? 'PARAM_RANGE' : undefined;
  },
  carryOut(context, { lines }) {
    const { chain, world, timeMs } = context;
    world.set(FEEDER, '', { lines });
    const users = chain.markets.filter(looksAtLines);
    if (users.length === 0) return;
    // Open bids name no bus, and households need the notice to name theirs.
    const fromMs = users
      .map((market) => firstFreeMs(chain.markets, market, timeMs))
      .reduce(largest, findEarliestStartMs(readLeastNotice(context), timeMs));
    world.set(FEEDER_START, '', { fromMs });
  },
};
