// When a car charges: in the cheapest watt-hours of its stay, and of equal ones
// in the first, since people leave early. Being ready comes before a trade, not before the fuse.
import { least } from '../../../../core/src/amount.js';
import { ascending, energyOf, OVERLOADS, type Slot, stretchesOf } from './slot.js';

/** From when it is plugged in until it leaves. */
export interface Stay {
  /** Chain ms. */
  readonly fromMs: number;
  readonly toMs: number;
  /** Still to be charged. */
  readonly needsWh: bigint;
  readonly mostW: bigint;
}

export const isThere = ({ fromMs, toMs }: Stay, { startMs, lengthMs }: Slot): boolean =>
  startMs >= fromMs && startMs + lengthMs <= toMs;

/** What it takes in each slot, Wh: less than it needs where the time is too short. */
export function planCar(stay: Stay, slots: readonly Slot[]): readonly bigint[] {
  const offers = slots.flatMap((slot, index) => {
    const mostWh = isThere(stay, slot) ? energyOf(stay.mostW, slot.lengthMs) : 0n;
    const stretches = stretchesOf(slot, slot.houseWh, slot.houseWh + mostWh);
    return stretches.filter(({ strain }) => strain < OVERLOADS).map((one) => ({ index, ...one }));
  });
  offers.sort((a, b) => a.strain - b.strain || ascending(a.price, b.price) || a.index - b.index);
  const taken = slots.map(() => 0n);
  let leftWh = stay.needsWh;
  for (const { index, fromWh, toWh } of offers) {
    const wh = least(leftWh, toWh - fromWh);
    taken[index] = (taken[index] as bigint) + wh;
    leftWh -= wh;
  }
  return taken;
}
