// The DSO's view of its branches (market-reputation 1.9): the flows of what does not trade, and the
// contracts for which a branch then has no room.
import { least, magnitude, type WattHour } from '../../../core/src/amount.js';
import { assert } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Flows, flowsWith } from '../../../market/src/grid/flow.js';
import { type Grid, gridOf } from '../../../market/src/grid/tree.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Curtailment } from './events.js';

/** Mean power by bus, W, of plants and loads that do not trade; feeding in is positive. */
export type BusPower = ReadonlyMap<string, number>;

/** What the DSO knows of a span of chain time. undefined: nothing. */
export interface FlowSource {
  forecast(startMs: number, endMs: number): BusPower | undefined;
  measure(startMs: number, endMs: number): BusPower | undefined;
}

type Branch = ResultOf<'market_grid'>['lines'][number];
type LoadedBranch = ResultOf<'market_lines'>['lines'][number];

export function createGrid(branches: readonly Omit<Branch, 'baseWh'>[]): Grid {
  const grid = gridOf(
    branches.map(({ id, from, to, capacityWh }) => {
      return { id, from, to, capacityWh: BigInt(capacityWh) as WattHour };
    }),
  );
  assert(typeof grid !== 'string', 'the feeder of a chain is a tree');
  return grid;
}

/** Per branch, Wh in `hours`, positive away from the grid. Throws NOT_FOUND for an unknown bus. */
export function computeFlows(grid: Grid, power: BusPower, hours: number): Flows {
  const root = grid.nodeAbove.indexOf(-1);
  const trades = [...power].map(([name, powerW]) => {
    const bus = grid.nodes.get(name);
    if (bus === undefined)
      throw new ProtocolError('NOT_FOUND', `the feeder has no bus ${name}: correct the flows file`);
    const energyWh = BigInt(Math.round(Math.abs(powerW) * hours)) as WattHour;
    return powerW > 0
      ? { sellNode: bus, buyNode: root, energyWh }
      : { sellNode: root, buyNode: bus, energyWh };
  });
  return flowsWith(grid, Array<bigint>(grid.lines.length).fill(0n), trades);
}

/** The worst overload that contracts cause. Without measured flows, the published ones count. */
export function findOverload(
  branches: readonly LoadedBranch[],
  measured: Flows | undefined,
): Curtailment | undefined {
  let worst: Curtailment | undefined;
  for (const [i, { id, capacityWh, tradedWh, baseWh }] of branches.entries()) {
    const [traded, publishedWh] = [BigInt(tradedWh), BigInt(baseWh ?? 0)];
    const measuredWh = measured?.[i] ?? publishedWh;
    // The chain curtails the contracts that run with the flow that it knows.
    if ((traded + measuredWh) * traded <= 0n || (traded + publishedWh) * traded <= 0n) continue;
    const energyWh = least(magnitude(traded + measuredWh) - BigInt(capacityWh), magnitude(traded));
    if (energyWh > (worst?.energyWh ?? 0n)) worst = { line: id, energyWh, publishedWh, measuredWh };
  }
  return worst;
}
