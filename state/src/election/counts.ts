// What the household of a validator has used in the running term, and how much of it no guarantee
// of origin covers (consensus 3.9a).
import { largest, least, MAX_AMOUNT, type WattHour } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { greenKwh } from '../certificates/share.js';
import type { Chain } from '../chain.js';
import { TOTALS } from '../totals/tables.js';
import type { World } from '../world.js';
import type { TermCounts } from './tables.js';

export const WH_PER_KWH = 1000n;

type Totals = Omit<TermCounts, 'offences'>;

const clamp = (amount: bigint): bigint => least(largest(amount, 0n), MAX_AMOUNT);

/** Over all markets, so that a household may move between them during a term. */
export function readTotals(world: World, { markets }: Chain, account: AccountId): Totals {
  const all = markets.flatMap(({ id: market }) => world.get(TOTALS, { market, account }) ?? []);
  const addUp = (name: 'importWh' | 'exportWh'): bigint =>
    clamp(all.reduce((sum, { added, back }) => sum + added[name] - back[name], 0n));
  return {
    importWh: addUp('importWh'),
    exportWh: addUp('exportWh'),
    greenKwh: clamp(greenKwh(world, account)),
  };
}

export interface TermEnergy {
  /** Import and export. */
  readonly meteredWh: WattHour;
  readonly uncoveredWh: bigint;
}

/** A certificate that is given away counts against its giver, so none covers energy twice. */
export function computeTermEnergy(now: Totals, start: Totals): TermEnergy {
  const importWh = clamp(now.importWh - start.importWh);
  const coveredWh = (now.greenKwh - start.greenKwh) * WH_PER_KWH;
  return {
    meteredWh: clamp(importWh + clamp(now.exportWh - start.exportWh)) as WattHour,
    uncoveredWh: clamp(importWh - coveredWh),
  };
}
