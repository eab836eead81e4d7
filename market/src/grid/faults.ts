// What must hold of flows, found by other means than those that made them: they are summed from the
// subtrees below each line, not along paths. Tests, files and full counts call it.
import { magnitude } from '../../../core/src/amount.js';
import type { Flows } from './flow.js';
import type { Grid, GridTrade } from './tree.js';

/** The first thing that does not hold, in words; undefined where everything does. */
type Fault = string | undefined;

/** By line: net energy taken below it. */
function subtreeFlows(grid: Grid, baseWh: Flows, trades: readonly GridTrade[]): readonly bigint[] {
  const taken = grid.depth.map(() => 0n);
  for (const { sellNode, buyNode, energyWh } of trades) {
    taken[sellNode] = (taken[sellNode] as bigint) - energyWh;
    taken[buyNode] = (taken[buyNode] as bigint) + energyWh;
  }
  const flows = [...baseWh];
  const deepestFirst = grid.depth.map((_, node) => node);
  deepestFirst.sort((a, b) => (grid.depth[b] as number) - (grid.depth[a] as number));
  for (const node of deepestFirst) {
    const [line, above] = [grid.lineAbove[node] as number, grid.nodeAbove[node] as number];
    if (line < 0) continue;
    flows[line] = (flows[line] as bigint) + (taken[node] as bigint);
    taken[above] = (taken[above] as bigint) + (taken[node] as bigint);
  }
  return flows;
}

/** No line over its capacity by these trades; one over by its base flow is not raised. */
export function lineFault(grid: Grid, baseWh: Flows, trades: readonly GridTrade[]): Fault {
  const flows = subtreeFlows(grid, baseWh, trades);
  for (const [line, { id, capacityWh }] of grid.lines.entries()) {
    const [base, flow] = [magnitude(baseWh[line] as bigint), magnitude(flows[line] as bigint)];
    const most = base > capacityWh ? base : capacityWh;
    if (flow > most) return `line ${id}: the flow of ${flow} Wh exceeds the limit of ${most} Wh`;
  }
  return undefined;
}
