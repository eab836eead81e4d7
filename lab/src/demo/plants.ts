// Solar plants of a demo that do not trade, as the DSO's program sees them: a forecast that the
// weather spoils, and what they really feed in.
import { largest } from '../../../core/src/amount.js';
import { between, chance } from '../../../client/src/agent/draw.js';
import type { BusPower, FlowSource } from '../../../operator/src/grid/branches.js';
import { sunOf } from './feederOption.js';
import type { Profiles } from './profiles.js';

export interface PlantOptions {
  /** By bus, W in the sunniest period. */
  readonly plantsW: Readonly<Record<string, number>>;
  readonly profiles: Profiles;
  readonly periodMs: number;
  /** Of a delivery period in the profiles; undefined: not of this run. */
  readonly indexOf: (period: bigint) => number | undefined;
  readonly seed: number;
}

/** The weather forecast is off by at most so much. */
const FORECAST_ERROR = 0.25;

export function simulatePlants(options: PlantOptions): FlowSource {
  const { plantsW, profiles, periodMs, indexOf, seed } = options;
  const sun = sunOf(profiles);
  const mostWh = Number(sun.reduce(largest, 1n));
  const computePower = (startMs: number, factor: number): BusPower | undefined => {
    const index = indexOf(BigInt(startMs / periodMs));
    if (index === undefined) return undefined;
    const share = (factor * Number(sun[index] ?? 0n)) / mostWh;
    return new Map(Object.entries(plantsW).map(([bus, powerW]) => [bus, powerW * share]));
  };
  return {
    forecast(startMs) {
      const luck = chance(seed, 'weather', startMs / periodMs);
      return computePower(startMs, between(1 - FORECAST_ERROR, 1 + FORECAST_ERROR, luck));
    },
    measure: (startMs) => computePower(startMs, 1),
  };
}
