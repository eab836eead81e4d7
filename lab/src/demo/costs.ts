// What the homes of a run spent in all, with their neighbours and with the grid alone. The
// difference is the saving that the summary opens with. Pure.
import { sumOf } from '../../../core/src/amount.js';
import { type GridTerms, sumGridOnlyIncome } from '../../../core/src/gridOnly.js';
import { type DeviceLine, listDeviceCosts } from './deviceLines.js';
import type { Alone } from './gridAlone.js';

export const COST_NAMES = ['bills', 'fuel', 'wear', 'charge'] as const;

/** Base units of money. `charge` is the value of the charge that batteries have lost. */
export type Costs = Readonly<Record<(typeof COST_NAMES)[number], bigint>>;

export interface HomeCosts {
  readonly market: Costs;
  readonly gridOnly: Costs;
}

export const compareCosts = (
  home: { readonly bill: bigint; readonly devices: DeviceLine | undefined; readonly alone: Alone },
  terms: GridTerms,
): HomeCosts => ({
  market: { bills: home.bill, ...listDeviceCosts(home.devices, terms.feedIn) },
  gridOnly: {
    bills: -sumGridOnlyIncome(home.alone, () => terms),
    ...listDeviceCosts(home.alone.devices, terms.feedIn),
  },
});

/** `round` is applied to each of the sums. */
export function sumCosts(homes: readonly HomeCosts[], round = (sum: bigint) => sum): HomeCosts {
  const sum = (scenario: keyof HomeCosts): Costs => {
    const add = (name: keyof Costs): bigint =>
      round(sumOf(homes.map((home) => home[scenario][name])));
    return { bills: add('bills'), fuel: add('fuel'), wear: add('wear'), charge: add('charge') };
  };
  return { market: sum('market'), gridOnly: sum('gridOnly') };
}

export const sumAll = (costs: Costs): bigint => sumOf(COST_NAMES.map((name) => costs[name]));

export const computeSaving = ({ market, gridOnly }: HomeCosts): bigint =>
  sumAll(gridOnly) - sumAll(market);

export const countWorseOff = (homes: readonly HomeCosts[]): number =>
  homes.filter((home) => computeSaving(home) < 0n).length;
