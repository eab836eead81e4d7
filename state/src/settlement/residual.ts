// Residual sharing (settlement 12): after contracts and ties, the households of a trading market
// share the rest of their energy in the pool of pool.ts, and only what is left goes to the grid.
import {
  largest,
  least,
  type Money,
  type Price,
  sumOf,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { AccountId } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { computeSharedAmounts } from '../../../core/src/shared.js';
import { fitToCapacity, flowsWith } from '../../../market/src/grid/flow.js';
import type { Grid, GridTrade } from '../../../market/src/grid/tree.js';
import {
  type MeteredHome,
  type Pair,
  type ShareRules,
  share,
} from '../../../market/src/metered/share.js';
import type { MarketStep } from '../boundary/step.js';
import { tallyPool } from '../confirmation/itemise.js';
import * as network from '../markets/reputation/network.js';
import { CONTRACTS } from '../markets/reputation/tables.js';
import {
  ACCOUNTS,
  POSITIONS,
  periodGroup,
  SETTLEMENTS,
  type Settlement,
  TRADES,
} from '../schema.js';
import { type GridEnergy, subtractTies } from '../ties/gridBill.js';
import { TIE_POSITIONS } from '../ties/tables.js';
import { freeOf } from '../tx/standing.js';
import { isBarred } from './credits.js';
import { type Energy, orderKey, type Unpaid } from './homes.js';
import { describeMember, listUnpaidPairs, type Pooled } from './pool.js';

export type Shared = NonNullable<Settlement['shared']>;

/** A household after its contracts with neighbours. */
export interface ResidualHome {
  readonly account: AccountId;
  readonly energy: Energy;
  readonly rest: GridEnergy;
  /** What it still has to pay for its contracts, first from the period's lock. */
  readonly owed?: bigint;
  readonly penalty?: bigint;
}

export interface Residual extends Pooled {
  /** By household; undefined: it shared nothing. */
  readonly shared: readonly (Shared | undefined)[];
}

const NO_RESIDUAL: Residual = { shared: [], pairs: [], firstIndex: 0n };

/**
 * Shares the households' residual energy. `delivered` is what their contracts have put on the
 * feeder.
 */
export function shareResidual(
  step: MarketStep,
  homes: readonly ResidualHome[],
  delivered: readonly Pair[] = [],
): Residual {
  if (!step.market.params.residualSharing) return NO_RESIDUAL;
  const rules = findShareRules(step);
  const grid = network.checkedGrid(step.chain, step.market, step.due.period);
  const members = homes.map((home) => describeHome(step, home, grid));
  const proposed = share(members, rules).pairs;
  const pairs = grid ? fitToFeeder(step, grid, { homes, delivered, proposed }) : proposed;
  const sumWh = (all: readonly Pair[]): bigint => sumOf(all.map(({ energyWh }) => energyWh));
  const pendingWh = homes.map(
    ({ account }) => step.world.get(TIE_POSITIONS, orderKey(step, account))?.pendingWh ?? 0n,
  );
  tallyPool(step, { homes, members, rules, pendingWh, isCut: sumWh(pairs) < sumWh(proposed) });
  return { shared: sumPairs(pairs, rules), pairs, firstIndex: findFirstIndex(step) };
}

function findShareRules({ world, market, due }: MarketStep): ShareRules {
  const wheeling = hasTrait(market.mechanism, 'takesDsoPrices')
    ? network.wheelingOf(world, market, due.period)
    : (wheelingOf(market) as Price);
  return { price: market.params.price as Price, wheeling, isNetted: market.params.netting };
}

function describeHome(step: MarketStep, home: ResidualHome, grid: Grid | undefined): MeteredHome {
  const { world } = step;
  const { account, energy, rest, owed = 0n, penalty = 0n } = home;
  const { node } = present(world.get(ACCOUNTS, account), 'a home has its account');
  const isOffFeeder = grid !== undefined && !grid.nodes.has(node);
  const { drawnWh, fedWh } = subtractTies(step, account, rest);
  const lock = world.get(POSITIONS, orderKey(step, account))?.lock ?? 0n;
  const member = describeMember(step, {
    account,
    importWh: drawnWh,
    exportWh: fedWh,
    isOut: energy.quality === 'substitute' || isOffFeeder || isBarred(step, account),
    available: freeOf(world, account) + largest(lock - owed, 0n) - penalty,
  });
  return fedWh > least(energy.exportWh, rest.fedWh) ? { ...member, green: false } : member;
}

interface Loads {
  readonly homes: readonly ResidualHome[];
  readonly delivered: readonly Pair[];
  readonly proposed: readonly Pair[];
}

/** Cuts the pairs to what the branches carry beside the base flow and the contracts. */
function fitToFeeder(step: MarketStep, grid: Grid, loads: Loads): readonly Pair[] {
  const { world, market, due } = step;
  const nodes = loads.homes.map(({ account }) =>
    grid.nodes.get(world.get(ACCOUNTS, account)?.node ?? ''),
  );
  // A household that has left the feeder loads none of its branches.
  const locate = ({ seller, buyer, energyWh }: Pair): GridTrade => {
    const [sellNode, buyNode] = [nodes[seller], nodes[buyer]];
    const isOn = sellNode !== undefined && buyNode !== undefined;
    return isOn ? { sellNode, buyNode, energyWh } : { sellNode: 0, buyNode: 0, energyWh };
  };
  const baseWh = network.baseFlows(network.gridDataOf(world, market, due.period), grid);
  const flowsWh = flowsWith(grid, baseWh, loads.delivered.map(locate));
  return fitToCapacity(grid, flowsWh, loads.proposed.map(locate)).flatMap((energyWh, i) =>
    energyWh === 0n ? [] : [{ ...present(loads.proposed[i], 'a pair each'), energyWh }],
  );
}

/** Pairs are numbered after the period's contracts, so that one index names either. */
function findFirstIndex({ world, due }: MarketStep): bigint {
  const group = periodGroup(due);
  const lastTrade = world.entries(TRADES, group).at(-1)?.key.index ?? -1n;
  const signed = world.entries(CONTRACTS, group);
  return signed.reduce((last, { value }) => largest(last, value.number), lastTrade) + 1n;
}

function sumPairs(pairs: readonly Pair[], { price, wheeling }: ShareRules): Residual['shared'] {
  const all: (Shared | undefined)[] = [];
  const add = (home: number, sold: bigint, bought: bigint): void => {
    const soldWh = ((all[home]?.soldWh ?? 0n) + sold) as WattHour;
    const boughtWh = ((all[home]?.boughtWh ?? 0n) + bought) as WattHour;
    all[home] = { soldWh, boughtWh, price, wheeling };
  };
  for (const { seller, buyer, energyWh } of pairs) {
    add(seller, energyWh, 0n);
    add(buyer, 0n, energyWh);
  }
  return all;
}

/** Adds shared energy and its money to a settlement record that has only the contracts. */
export function addShared(line: Settlement, shared: Shared | undefined): Settlement {
  if (shared === undefined) return line;
  const { soldMoney, boughtMoney, fees } = computeSharedAmounts(shared);
  return {
    shared,
    ...line,
    energyMoney: line.energyMoney + soldMoney - boughtMoney,
    fees: (line.fees + fees) as Money,
  };
}

/** Each pair is paid at the prices in its buyer's settlement record. */
export const listUnpaidResidual = (step: MarketStep, from: bigint): readonly Unpaid[] =>
  listUnpaidPairs(step, from, ({ buyer }) =>
    present(step.world.get(SETTLEMENTS, orderKey(step, buyer))?.shared, 'a buyer has shared'),
  );
