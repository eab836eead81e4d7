// What a home of a demo knows of the periods to come: its profile, off by an error of a given size.
// Only what it is sure of is told, so that a run shows what the market does and not what weather
// does.
import { between, chance } from '../../../client/src/agent/draw.js';
import type { Forecast } from '../../../client/src/agent/forecast.js';
import type { HomeProfile, Profiles } from './profiles.js';

export interface Taste {
  readonly seed: number;
  /** Largest error of a forecast of load or generation, as a part of it; 0: perfect. */
  readonly error: number;
  /** So many of the first homes promise more than they then deliver or take. */
  readonly unreliable?: number;
}

/** The sentence that accompanies every result of homes with foresight. */
export function describeForesight(error: number): string {
  const precision = error === 0 ? 'exactly' : `to within ${Number((100 * error).toFixed(2))} %`;
  const known = `the homes know their future load and generation ${precision}`;
  return `Foresight: ${known}, which no real home does.`;
}

const BOAST = 3;

/** Of a home that takes itself for larger than it is. */
export const boasting =
  (forecast: Forecast): Forecast =>
  (asked) => {
    const guess = forecast(asked);
    if (guess === undefined) return undefined;
    const wh = BOAST * guess.likely;
    return { low: wh, likely: wh, high: wh };
  };

/**
 * Net Wh that a home is sure of in a period: above 0 to sell, below 0 to buy. A forecast is off by
 * at most `error`, so what is left after the worst case is there for certain: selling more would be
 * bought back at retail, buying more would be paid for nothing (market-call 15, 16).
 */
export function sureNetWh(home: HomeProfile, period: number, { seed, error }: Taste): bigint {
  const exact = (home.exportWh[period] ?? 0n) - (home.importWh[period] ?? 0n);
  if (error === 0) return exact;
  const off = (what: string): number =>
    1 + error * between(-1, 1, chance(seed, home.name, what, period));
  const load = Number(home.loadWh[period] ?? 0n) * off('load forecast');
  const pv = Number(home.pvWh[period] ?? 0n) * off('pv forecast');
  // Both are counted in whole Wh of their own: together up to two Wh off the meter.
  const sell = pv / (1 + error) - load / (1 - error) - 2;
  const buy = load / (1 + error) - pv / (1 - error) - 2;
  if (sell > 0) return BigInt(Math.floor(sell));
  return buy > 0 ? -BigInt(Math.floor(buy)) : 0n;
}

export function foresight(
  profile: HomeProfile,
  taste: Taste,
  profiles: Pick<Profiles, 'startMs' | 'periods' | 'repeats'>,
): Forecast {
  return ({ startMs: atMs, periodMs }) => {
    const { startMs, periods, repeats } = profiles;
    const index = (atMs - startMs) / periodMs;
    if (index < 0 || (index >= periods && repeats !== true)) return undefined;
    const wh = Number(sureNetWh(profile, index % periods, taste));
    return { low: wh, likely: wh, high: wh };
  };
}
