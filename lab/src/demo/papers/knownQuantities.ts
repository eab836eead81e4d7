// A cast whose energies and prices a paper gives. They reach each agent as an owner's forecast and
// strategy do; the agent then bids, reveals and signs as usual, and the meter may differ.
import { between, chance } from '../../../../client/src/agent/draw.js';
import type { Strategy } from '../../../../client/src/agent/strategy.js';
import { present } from '../../../../core/src/assert.js';
import type { Cast } from '../homes.js';
import type { Profiles } from '../profiles.js';

/** One home in one period. Energies are net kWh: above 0 the home sells. */
export interface Declaration {
  readonly declaredKwh: number;
  readonly meteredKwh: number;
  /** Currency per kWh. */
  readonly price: number;
}

export interface Declarations {
  readonly source: string;
  readonly startMs: number;
  readonly periodMs: number;
  /** By home, with one entry for each period. */
  readonly homes: ReadonlyMap<string, readonly Declaration[]>;
}

/** The papers' meters count in steps of 10 Wh. */
const toWh = (kWh: number): number => 10 * Math.round(100 * kWh);

/** Returns a factor within `spread` of 1, which is the same for the same seed and names. */
export const drawFactor = (spread: number, seed: number, ...names: (string | number)[]): number =>
  between(1 - spread, 1 + spread, chance(seed, ...names));

export function createProfiles({ source, startMs, homes }: Declarations): Profiles {
  const profiles = [...homes].map(([name, periods]) => {
    const listWh = (sign: number): readonly bigint[] =>
      periods.map(({ meteredKwh }) => BigInt(Math.max(0, sign * toWh(meteredKwh))));
    const [importWh, exportWh] = [listWh(-1), listWh(1)];
    return { name, hasPv: false, importWh, exportWh, loadWh: importWh, pvWh: exportWh };
  });
  return { source, startMs, periods: profiles[0]?.importWh.length ?? 0, homes: profiles };
}

export function createCast({
  startMs,
  periodMs,
  homes,
}: Declarations): Required<Pick<Cast, 'wrapForecast' | 'strategyOf'>> {
  const find = (home: string, deliveryMs: number): Declaration | undefined =>
    homes.get(home)?.[(deliveryMs - startMs) / periodMs];
  return {
    wrapForecast: (_, home) => (query) => {
      const declaration = find(home, query.startMs);
      const wh = declaration && toWh(declaration.declaredKwh);
      return wh === undefined ? undefined : { low: wh, likely: wh, high: wh };
    },
    strategyOf:
      (home): Strategy =>
      ({ guess, startMs: deliveryMs }) => ({
        side: guess.likely > 0 ? 'sell' : 'buy',
        energyWh: Math.abs(guess.likely),
        price: present(find(home, deliveryMs), 'the forecast knew the period').price,
      }),
  };
}
