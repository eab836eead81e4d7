// Flows and the security check (market-reputation 1.9, step 3): in the order of matching, against
// base flow and the trades passed so far. A flow is signed, away from the grid positive. Decides
// which trades pass; what becomes of the others is the market's business.
import { largest, least, magnitude, type WattHour } from '../../../core/src/amount.js';
import { assert } from '../../../core/src/assert.js';
import { type Grid, type GridTrade, type LineData, usesOf } from './tree.js';

/** Flow per line, signed Wh of one period. */
export type Flows = readonly bigint[];

/** Base flow plus all trades (formula 9). */
export function flowsWith(grid: Grid, baseWh: Flows, trades: readonly GridTrade[]): Flows {
  assert(baseWh.length === grid.lines.length, 'a base flow per line');
  const flows = [...baseWh];
  for (const trade of trades)
    for (const { line, sign } of usesOf(grid, trade))
      flows[line] = (flows[line] as bigint) + sign * trade.energyWh;
  return flows;
}

/** The check pair by pair, in the order asked; a pair that passes counts from then on. */
export function securityGate(grid: Grid, baseWh: Flows): (trade: GridTrade) => boolean {
  const flows = [...flowsWith(grid, baseWh, [])];
  return (trade) => passes(grid, flows, trade);
}

export interface SecurityCheck {
  /** By trade. */
  readonly passed: readonly boolean[];
  /** With the trades that passed. */
  readonly flowsWh: Flows;
}

/** Trades in the order of matching; one that fails leaves no flow behind. */
export function securityCheck(
  grid: Grid,
  baseWh: Flows,
  trades: readonly GridTrade[],
): SecurityCheck {
  const flows = [...flowsWith(grid, baseWh, [])];
  return { passed: trades.map((trade) => passes(grid, flows, trade)), flowsWh: flows };
}

/**
 * Selects the trades to drop after others were cancelled, which may have made room for them by
 * flowing the other way. All stand if every line still carries their sum; otherwise they go through
 * the check again, in the order of matching.
 */
export function selectOverloading<T extends GridTrade>(
  grid: Grid,
  baseWh: Flows,
  trades: readonly T[],
): readonly T[] {
  if (carriesAll(grid, baseWh, trades)) return [];
  const gate = securityGate(grid, baseWh);
  return trades.filter((trade) => !gate(trade));
}

function carriesAll(grid: Grid, baseWh: Flows, trades: readonly GridTrade[]): boolean {
  const flows = flowsWith(grid, baseWh, trades);
  return grid.lines.every(({ capacityWh }, line) =>
    isSecure(capacityWh, baseWh[line] as bigint, flows[line] as bigint),
  );
}

/** A trade in the opposite direction can make room for one that the first pass has cut. */
const FITTING_PASSES = 2;

/**
 * Returns the energy of each divisible trade that the branches carry (settlement 12.4). All stand
 * if the branches carry their sum; otherwise each in turn gets the room that is left.
 */
export function fitToCapacity(
  grid: Grid,
  baseWh: Flows,
  trades: readonly GridTrade[],
): readonly WattHour[] {
  if (carriesAll(grid, baseWh, trades)) return trades.map(({ energyWh }) => energyWh);
  const flows = [...baseWh];
  const fitted = trades.map(() => 0n);
  for (let pass = 0; pass < FITTING_PASSES; pass++)
    trades.forEach((trade, i) => {
      const uses = usesOf(grid, trade);
      let moreWh = trade.energyWh - (fitted[i] as bigint);
      for (const { line, sign } of uses) {
        const { capacityWh } = grid.lines[line] as LineData;
        moreWh = least(moreWh, largest(capacityWh - sign * (flows[line] as bigint), 0n));
      }
      for (const { line, sign } of uses) flows[line] = (flows[line] as bigint) + sign * moreWh;
      fitted[i] = (fitted[i] as bigint) + moreWh;
    });
  return fitted as WattHour[];
}

/** Whether every line carries a trade; then it counts in the flows. */
function passes(grid: Grid, flows: bigint[], trade: GridTrade): boolean {
  const changes = usesOf(grid, trade).map(({ line, sign }) => {
    const before = flows[line] as bigint;
    return { line, before, after: before + sign * trade.energyWh };
  });
  const isCarried = changes.every(({ line, before, after }) => {
    const { capacityWh } = grid.lines[line] as { readonly capacityWh: WattHour };
    return isSecure(capacityWh, before, after);
  });
  if (isCarried) for (const { line, after } of changes) flows[line] = after;
  return isCarried;
}

/** Within capacity, or a line already over that is not raised. */
const isSecure = (capacityWh: bigint, before: bigint, after: bigint): boolean =>
  magnitude(after) <= capacityWh ||
  (magnitude(before) > capacityWh && magnitude(after) <= magnitude(before));
