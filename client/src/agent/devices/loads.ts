// When the shiftable loads run. A heat pump can pause and run at any power; an appliance runs its
// programme in one go.
import { least, sumOf } from '../../../../core/src/amount.js';
import { isThere, planCar, planCheapest, type Stay } from './car.js';
import { planCharger } from './charger.js';
import type { LoadName } from './names.js';
import { energyOf, type Slot, stretchesOf } from './slot.js';

/**
 * Among equal prices a heat pump takes the peak of the home's exports, and otherwise waits as long
 * as it can: until then it bids for cheaper energy from neighbours (flexibility.ts).
 */
export const planHeatPump = (stay: Stay, slots: readonly Slot[]): readonly bigint[] =>
  planCheapest(stay, slots, {
    rank: ({ index, isPeak }) => (isPeak ? index - 2 * slots.length : -index),
    leastW: 0n,
  });

/** Above the cost of any run, so that trades and the connection's limit come before prices. */
const STRAIN = 1n << 80n;

function computeCost(slot: Slot, wh: bigint): bigint {
  const costs = stretchesOf(slot, slot.houseWh, slot.houseWh + wh).map(
    ({ fromWh, toWh, price, strain }) => (toWh - fromWh) * (price + BigInt(strain) * STRAIN),
  );
  return sumOf(costs);
}

/** The cheapest unbroken run that ends in time, the first of equal ones; without one, at once. */
export function planAppliance(stay: Stay, slots: readonly Slot[]): readonly bigint[] {
  const there = slots.filter((slot) => isThere(stay, slot));
  const fullWh = there.map(({ lengthMs }) => energyOf(stay.mostW, lengthMs));
  const fullCosts = there.map((slot, i) => computeCost(slot, fullWh[i] as bigint));
  const tryStart = (start: number) => {
    const taken = new Map<Slot, bigint>();
    let [leftWh, cost] = [stay.needsWh, 0n];
    for (let i = start; i < there.length && leftWh > 0n; i++) {
      const [slot, wh] = [there[i] as Slot, least(leftWh, fullWh[i] as bigint)];
      cost += wh === fullWh[i] ? (fullCosts[i] as bigint) : computeCost(slot, wh);
      leftWh -= wh;
      taken.set(slot, wh);
    }
    return { taken, leftWh, cost };
  };
  let best = tryStart(0);
  for (let start = 1; start < there.length && stay.isRunning !== true; start++) {
    const run = tryStart(start);
    if (run.leftWh > 0n) break;
    if (run.cost < best.cost) best = run;
  }
  return slots.map((slot) => best.taken.get(slot) ?? 0n);
}

export const LOAD_PLANNERS: Readonly<Record<LoadName, typeof planCar>> = {
  car: (stay, slots) =>
    stay.charger ? planCharger(stay, stay.charger, slots) : planCar(stay, slots),
  appliance: planAppliance,
  heatPump: planHeatPump,
};
