// When a car charges: in the cheapest watt-hours of its stay, and of equal ones
// in the first, since people leave early. Being ready comes before a trade, not before the fuse.
// A heat pump and an appliance have a stay too: loads.ts.
import { least, largest, sumOf } from '../../../../core/src/amount.js';
import {
  ascending,
  OVERLOADS,
  type Slot,
  type Stretch,
  listLoadStretches,
  powerOf,
} from './slot.js';

/** From when it is plugged in until it leaves. */
export interface Stay {
  /** Chain ms. */
  readonly fromMs: number;
  readonly toMs: number;
  /** Still to be charged. */
  readonly needsWh: bigint;
  readonly mostW: bigint;
  /** An appliance has begun its programme. */
  readonly isRunning?: boolean | undefined;
  /** A charger that takes no power targets (charger.ts). */
  readonly charger?: Charger | undefined;
}

/** A charger that follows the roof's surplus by itself, and otherwise runs at full power. */
export interface Charger {
  /** By its current limits and phases. */
  readonly leastW: bigint;
  readonly mostW: bigint;
  /** It does not pause when the surplus is below `leastW`. */
  readonly isAlwaysOn: boolean;
  /** When it will run at full power, chain ms; absent: not decided yet. */
  readonly runs?: readonly { readonly fromMs: number; readonly toMs: number }[] | undefined;
}

/** Orders watt-hours of equal price; `index` is that of their slot. */
export type Preference = (stretch: Stretch & { readonly index: number }) => number;

export const isThere = ({ fromMs, toMs }: Stay, { startMs, lengthMs }: Slot): boolean =>
  startMs >= fromMs && startMs + lengthMs <= toMs;

/** A charger gives at least 6 A, of the usual 16 A. */
const LEAST_CHARGING_W = 1400n;
/** A load that is spread out still ends after this part of its cheap hours. */
const SPREAD_PERCENT = 75n;

/** What it takes in each slot, Wh: less than it needs where the time is too short. */
export const planCar = (stay: Stay, slots: readonly Slot[]): readonly bigint[] =>
  planCheapest(stay, slots, {
    rank: ({ index }) => index,
    leastW: largest(LEAST_CHARGING_W, (stay.mostW * 6n) / 16n),
  });

interface LoadRules {
  readonly rank: Preference;
  /** The lowest power at which the load runs. */
  readonly leastW: bigint;
}

/**
 * Takes the cheapest watt-hours of a stay, and of equal ones those that `rank` puts lowest. Beside
 * a pool all homes have the same cheap hours, so each spreads its import out (papers/003, 2.1).
 */
export function planCheapest(
  stay: Stay,
  slots: readonly Slot[],
  { rank, leastW }: LoadRules,
): bigint[] {
  const { taken, cheapMs } = takeCheapest(stay, slots, { rank, gentleW: stay.mostW });
  if (cheapMs === 0 || slots[0]?.beyondPool === undefined) return taken;
  const gentleW = largest(leastW, (powerOf(sumOf(taken), cheapMs) * 100n) / SPREAD_PERCENT);
  return gentleW >= stay.mostW ? taken : takeCheapest(stay, slots, { rank, gentleW }).taken;
}

/** Among equal prices, imports above `gentleW` come last. `cheapMs` is the time at those prices. */
function takeCheapest(
  stay: Stay,
  slots: readonly Slot[],
  { rank, gentleW }: { readonly rank: Preference; readonly gentleW: bigint },
): { readonly taken: bigint[]; readonly cheapMs: number } {
  const offers = slots.flatMap((slot, index) => {
    if (stay.needsWh === 0n || !isThere(stay, slot)) return [];
    const stretches = listLoadStretches(slot, { mostW: stay.mostW, gentleW });
    return stretches.filter(({ strain }) => strain < OVERLOADS).map((one) => ({ index, ...one }));
  });
  const compareCosts = (a: Stretch, b: Stretch): number =>
    a.strain - b.strain || ascending(a.price, b.price);
  offers.sort(
    (a, b) => compareCosts(a, b) || Number(a.isFast) - Number(b.isFast) || rank(a) - rank(b),
  );
  const taken = slots.map(() => 0n);
  const cheap = new Set<Slot>();
  let [leftWh, dearest] = [stay.needsWh, offers[0]];
  for (const offer of offers) {
    const { index, fromWh, toWh } = offer;
    if (leftWh > 0n) dearest = offer;
    else if (dearest && compareCosts(offer, dearest) > 0) break;
    const wh = least(leftWh, toWh - fromWh);
    taken[index] = (taken[index] as bigint) + wh;
    leftWh -= wh;
    cheap.add(slots[index] as Slot);
  }
  return { taken, cheapMs: [...cheap].reduce((sum, { lengthMs }) => sum + lengthMs, 0) };
}
