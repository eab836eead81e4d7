// The hours in which neighbours have power to spare, from the community's hourly totals.
import { computeGridEnergy, subtractEnergy } from '../../../../core/src/excess.js';
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

export type Totals = ResultOf<'community_totals'>['sums'];

/** What a washing machine needs in an hour. */
const LEAST_SPARE_WH = 500;
/** Where exports are not published, neighbours must have covered this part of all demand. */
const COVERED = 0.95;

/**
 * Whether neighbours gave energy to the grid in each hour between two totals; undefined: nothing is
 * settled for that hour. `ownWh` is what the reader's own home gave to the grid in each.
 */
export function listSpareHours(
  totals: Totals,
  ownWh: readonly number[],
): readonly (boolean | undefined)[] {
  return totals.slice(1).map((to, hour) => {
    const from = totals[hour];
    if (!to || !from) return undefined;
    const energy = subtractEnergy(to, from);
    const grid = computeGridEnergy(energy);
    const own = ownWh[hour] ?? 0;
    const hasExports = to.exportWh !== null && from.exportWh !== null;
    if (energy.importWh === 0n && !(hasExports && energy.exportWh > 0n)) return undefined;
    // The exports of fewer than three homes are private.
    if (!hasExports)
      return (
        own === 0 && Number(energy.importWh - grid.importWh) >= COVERED * Number(energy.importWh)
      );
    return Number(grid.exportWh) - own >= LEAST_SPARE_WH;
  });
}

export interface Hours {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

/** The longest run of hours that had power to spare on most of the days that know them. */
export function findUsualHours(
  days: readonly (readonly (boolean | undefined)[])[],
): Hours | undefined {
  let [best, from] = [{ from: 0, to: 0 }, 0];
  for (let hour = 0; hour < Math.max(0, ...days.map(({ length }) => length)); hour++) {
    const known = days.map((day) => day[hour]).filter((isSpare) => isSpare !== undefined);
    if (2 * known.filter(Boolean).length <= known.length) from = hour + 1;
    else if (hour + 1 - from > best.to - best.from) best = { from, to: hour + 1 };
  }
  return best.to > best.from ? best : undefined;
}
