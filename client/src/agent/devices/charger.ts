// What a car will take from a charger that keeps its own schedule, as evcc does: full power in its
// runs, and otherwise the roof's surplus where that reaches the minimum current.
import { largest, least } from '../../../../core/src/amount.js';
import { type Charger, planCar, type Stay } from './car.js';
import { energyOf, type Slot } from './slot.js';

function computeSurplusWh({ leastW, mostW, isAlwaysOn }: Charger, slot: Slot): bigint {
  const leastWh = energyOf(leastW, slot.lengthMs);
  if (-slot.houseWh < leastWh) return isAlwaysOn ? leastWh : 0n;
  return least(-slot.houseWh, energyOf(mostW, slot.lengthMs));
}

/** The runs to expect before the charger has decided: the cheapest slots that add to the roof. */
function guessRuns(stay: Stay, { mostW }: Charger, slots: readonly Slot[]): Charger['runs'] & {} {
  const cheapest = planCar({ ...stay, mostW }, slots);
  return slots
    .filter(({ houseWh }, i) => (cheapest[i] as bigint) > largest(0n, -houseWh))
    .map(({ startMs, lengthMs }) => ({ fromMs: startMs, toMs: startMs + lengthMs }));
}

/** What the car takes in each slot, Wh. */
export function planCharger(stay: Stay, charger: Charger, slots: readonly Slot[]): bigint[] {
  const usable = slots.map((slot) =>
    slot.houseWh < 0n ? { ...slot, houseWh: -computeSurplusWh(charger, slot) } : slot,
  );
  const runs = charger.runs ?? guessRuns(stay, charger, usable);
  let leftWh = stay.needsWh;
  return slots.map((slot) => {
    const { startMs, lengthMs } = slot;
    // The charger also uses the slot in which the deadline lies.
    if (startMs < stay.fromMs || startMs >= stay.toMs) return 0n;
    const overlaps = runs.map(({ fromMs, toMs }) =>
      Math.max(0, Math.min(toMs, startMs + lengthMs) - Math.max(fromMs, startMs)),
    );
    const fullMs = overlaps.reduce((sum, ms) => sum + ms, 0);
    const restWh = (computeSurplusWh(charger, slot) * BigInt(lengthMs - fullMs)) / BigInt(lengthMs);
    const wh = least(leftWh, energyOf(charger.mostW, fullMs) + restWh);
    leftWh -= wh;
    return wh;
  });
}
