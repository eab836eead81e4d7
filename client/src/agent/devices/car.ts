// When a car charges: in the cheapest watt-hours of its stay, and of equal ones
// in the first, since people leave early. Being ready comes before a trade, not before the fuse.
// A heat pump and an appliance have a stay too: loads.ts.
import { least } from '../../../../core/src/amount.js';
import { ascending, energyOf, OVERLOADS, type Slot, type Stretch, stretchesOf } from './slot.js';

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

/** What it takes in each slot, Wh: less than it needs where the time is too short. */
export const planCar = (stay: Stay, slots: readonly Slot[]): readonly bigint[] =>
  planCheapest(stay, slots, ({ index }) => index);

/** Takes the cheapest watt-hours of a stay, and of equal ones those that `rank` puts lowest. */
export function planCheapest(stay: Stay, slots: readonly Slot[], rank: Preference): bigint[] {
  const offers = slots.flatMap((slot, index) => {
    if (stay.needsWh === 0n || !isThere(stay, slot)) return [];
    const mostWh = energyOf(stay.mostW, slot.lengthMs);
    const stretches = stretchesOf(slot, slot.houseWh, slot.houseWh + mostWh);
    return stretches.filter(({ strain }) => strain < OVERLOADS).map((one) => ({ index, ...one }));
  });
  offers.sort((a, b) => a.strain - b.strain || ascending(a.price, b.price) || rank(a) - rank(b));
  const taken = slots.map(() => 0n);
  let leftWh = stay.needsWh;
  for (const { index, fromWh, toWh } of offers) {
    const wh = least(leftWh, toWh - fromWh);
    taken[index] = (taken[index] as bigint) + wh;
    leftWh -= wh;
  }
  return taken;
}
