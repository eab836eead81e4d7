// The plan of a home's devices: what each does in each period, and why. The loads are planned
// first, since they have to be ready; the battery takes them for a part of the house, and the
// generator supplies what is then dearer from the street. Whole numbers alone. What a plan starts
// from: horizon.ts; words for its reasons: words.ts.
import { largest, least, sumOf } from '../../../../core/src/amount.js';
import {
  abilityOf,
  type Battery,
  type BatteryMode,
  planBattery,
  storedOf,
  storingPays,
} from './battery.js';
import { isThere, type Stay } from './car.js';
import { LOAD_PLANNERS } from './loads.js';
import { chooseModes, computeModeWh, findModeHold } from './modes.js';
import { DEVICE_NAMES, type DeviceName, LOAD_NAMES, type LoadName } from './names.js';
import { limitSales } from './sales.js';
import { computeGeneratedWh, energyOf, type Range, type Slot, within } from './slot.js';

/** A controllable generator, such as a combined heat and power unit. */
export interface Generator {
  readonly mostW: bigint;
  /** Fuel and wear, in base units per kWh. */
  readonly cost: bigint;
  /** The home's exports count as green, so none of them may come from fuel. */
  readonly isForHouseOnly?: boolean | undefined;
}

export type GeneratorReason = 'house' | 'promise' | 'dear' | 'idle';

export interface GeneratorStep {
  /** 0 or below: it gives. */
  readonly wh: bigint;
  readonly why: GeneratorReason;
}

export type BatteryReason =
  /** It charges. */
  | 'surplus'
  | 'cheap'
  | 'reserve'
  /** It gives. */
  | 'house'
  | 'dear'
  | 'neighbours'
  /** It would do something else, had the home not traded. */
  | 'promise'
  /** It rests. */
  | 'full'
  | 'empty'
  | 'saves'
  | 'sells'
  | 'idle';

/** Of every load: car, heat pump and appliance. */
export type CarReason = 'surplus' | 'cheap' | 'bought' | 'due' | 'waits' | 'ready' | 'away';

export interface BatteryStep {
  /** It takes; below 0 it gives. */
  readonly wh: bigint;
  /** When the slot begins. */
  readonly storedWh: bigint;
  readonly why: BatteryReason;
  /** When it gives next, chain ms; undefined: not within the plan. */
  readonly givesMs: number | undefined;
  /** The house will not do quite as expected: it leaves `wh` to keep the meter in here. */
  readonly hold: Range;
  /** Of a battery that is switched between modes. */
  readonly mode?: BatteryMode | undefined;
}

export interface CarStep {
  readonly wh: bigint;
  readonly why: CarReason;
}

export interface Step {
  readonly slot: Slot;
  readonly battery: BatteryStep | undefined;
  readonly car: CarStep | undefined;
  readonly appliance: CarStep | undefined;
  readonly heatPump: CarStep | undefined;
  readonly generator: GeneratorStep | undefined;
}

export interface Planning {
  /** One or more, in order of time. */
  readonly slots: readonly Slot[];
  readonly battery?: (Battery & { readonly storedWh: bigint }) | undefined;
  /** Of the car. */
  readonly stay?: Stay | undefined;
  readonly appliance?: Stay | undefined;
  readonly heatPump?: Stay | undefined;
  readonly generator?: Generator | undefined;
}

export interface DevicePlan {
  readonly steps: readonly Step[];
  /** What the car will lack when it leaves. */
  readonly shortWh: bigint;
}

export const findStay = (planning: Planning, name: LoadName): Stay | undefined =>
  name === 'car' ? planning.stay : planning[name];

const addToHouse = (slots: readonly Slot[], taken: readonly bigint[]): readonly Slot[] =>
  slots.map((slot, i) => ({ ...slot, houseWh: slot.houseWh + (taken[i] as bigint) }));

/** One that must not export is off during a sale, and never cheaper than the price of exports. */
function describeGenerator(generator: Generator, slot: Slot): Slot['generator'] {
  const { mostW, cost, isForHouseOnly } = generator;
  const mostWh = energyOf(mostW, slot.lengthMs);
  if (isForHouseOnly !== true) return { mostWh, cost };
  const isSelling = slot.isForSale === true || (slot.promised.mostWh ?? 0n) < 0n;
  return isSelling ? undefined : { mostWh, cost: largest(cost, slot.sell) };
}

/** Plans the loads, and returns the slots with them as a part of the house. */
function planLoads(planning: Planning) {
  const { battery, generator } = planning;
  const peakWh = planning.slots.reduce((most, { houseWh }) => least(most, houseWh), 0n) / 2n;
  let slots: readonly Slot[] = planning.slots.map((slot) => ({
    peakWh,
    generator: generator && describeGenerator(generator, slot),
    ...slot,
  }));
  const loads: Partial<Record<LoadName, readonly CarStep[]>> = {};
  for (const name of LOAD_NAMES) {
    const stay = findStay(planning, name);
    if (stay === undefined) continue;
    const taken = LOAD_PLANNERS[name](stay, slots);
    loads[name] = explainLoad(stay, slots, taken);
    slots = addToHouse(slots, taken);
  }
  return { slots: battery ? limitSales(battery, slots) : slots, loads };
}

export function planDevices(planning: Planning): DevicePlan {
  const { battery, stay, generator } = planning;
  const { slots, loads } = planLoads(planning);
  const stored = battery && batterySteps(battery, slots);
  const steps = planning.slots.map(
    (slot, i): Step => ({
      slot,
      battery: stored?.[i],
      car: loads.car?.[i],
      appliance: loads.appliance?.[i],
      heatPump: loads.heatPump?.[i],
      generator: generator && planGenerator(slots[i] as Slot, stored?.[i]?.wh ?? 0n),
    }),
  );
  return { steps, shortWh: (stay?.needsWh ?? 0n) - sumOf(loads.car?.map(({ wh }) => wh) ?? []) };
}

/** What the meter will count in one slot; quicker than a whole plan with its reasons. */
export function planMeterWh(planning: Planning, index: number): bigint {
  const { battery } = planning;
  const { slots } = planLoads(planning);
  const slot = slots[index] as Slot;
  const batteryWh = battery && planBattery(battery, battery.storedWh, slots)[index];
  const drawnWh = slot.houseWh + (batteryWh ?? 0n);
  return drawnWh - computeGeneratedWh(slot, drawnWh);
}

/** What the meter will count if all goes as planned. */
export const meterWhOf = (step: Step): bigint =>
  step.slot.houseWh + sumOf(DEVICE_NAMES.map((name) => step[name]?.wh ?? 0n));

function planGenerator(slot: Slot, batteryWh: bigint): GeneratorStep {
  const drawnWh = slot.houseWh + batteryWh;
  const wh = -computeGeneratedWh(slot, drawnWh);
  if (wh === 0n) return { wh, why: 'idle' };
  if (-wh > computeGeneratedWh({ ...slot, promised: {} }, drawnWh)) return { wh, why: 'promise' };
  return { wh, why: drawnWh + wh < 0n ? 'dear' : 'house' };
}

/**
 * The range in which a device that sees the meter keeps it, by leaving its planned power: the house
 * will not do quite as expected, and a trade must not fail for that.
 */
export function findHold(step: Step, name: DeviceName): Range {
  if (name === 'battery') return step.battery?.hold ?? {};
  if ((step[name]?.wh ?? 0n) === 0n) return {};
  const meterWh = meterWhOf(step);
  if (name === 'generator') return { leastWh: meterWh, mostWh: meterWh };
  const { promised } = step.slot;
  return name === 'heatPump' && within(meterWh, promised) === meterWh ? promised : {};
}

/** What a battery that follows its step takes, where house and car draw `restWh` in that time. */
export function following(
  battery: Battery,
  { wh, hold, storedWh, mode }: Pick<BatteryStep, 'wh' | 'hold' | 'storedWh' | 'mode'>,
  { restWh, ms }: { readonly restWh: bigint; readonly ms: number },
): bigint {
  const ability = abilityOf(battery, storedWh, ms);
  if (mode !== undefined) return computeModeWh(mode, restWh, ability);
  return within(within(restWh + wh, hold) - restWh, ability);
}

function explainLoad(stay: Stay, slots: readonly Slot[], taken: readonly bigint[]): CarStep[] {
  const last = taken.findLastIndex((wh) => wh > 0n);
  const there = slots.filter((slot) => isThere(stay, slot));
  const whyOf = (slot: Slot, wh: bigint, i: number): CarReason => {
    if (wh === 0n && !isThere(stay, slot)) return 'away';
    if (wh === 0n) return i < last ? 'waits' : 'ready';
    if (slot.houseWh + wh <= 0n) return 'surplus';
    if (slot.houseWh < (slot.promised.leastWh ?? slot.houseWh)) return 'bought';
    return there.some(({ buy }) => buy > slot.buy) ? 'cheap' : 'due';
  };
  return slots.map((slot, i) => {
    const wh = taken[i] as bigint;
    return { wh, why: whyOf(slot, wh, i) };
  });
}

const signOf = (wh: bigint): bigint => within(wh, { leastWh: -1n, mostWh: 1n });
const isPromised = ({ promised }: Slot): boolean =>
  promised.leastWh !== undefined || promised.mostWh !== undefined;

function batterySteps(
  battery: NonNullable<Planning['battery']>,
  slots: readonly Slot[],
): readonly BatteryStep[] {
  const ideal = planBattery(battery, battery.storedWh, slots);
  const chosen = battery.modes && chooseModes(battery, slots, ideal);
  const taken = chosen?.map(({ wh }) => wh) ?? ideal;
  const unbound = slots.map((slot) => ({ ...slot, promised: {} }));
  const free = slots.some(isPromised) ? planBattery(battery, battery.storedWh, unbound) : ideal;
  let nextWh = battery.storedWh;
  return slots.map((slot, i) => {
    const [wh, storedWh] = [taken[i] as bigint, nextWh];
    nextWh += storedOf(battery, wh);
    const isBound =
      isPromised(slot) &&
      signOf(wh) === signOf(ideal[i] as bigint) &&
      signOf(wh) !== signOf(free[i] as bigint);
    const mode = chosen?.[i]?.mode;
    const generatedWh = computeGeneratedWh(slot, slot.houseWh + wh);
    const supplied = generatedWh === 0n ? slot : { ...slot, houseWh: slot.houseWh - generatedWh };
    return {
      ...{ wh, storedWh, ...(mode && { mode }) },
      hold: mode === undefined ? holdOf(battery, supplied, wh) : findModeHold(mode, wh),
      why: isBound ? 'promise' : reasonOf(battery, slot, { wh, storedWh }),
      givesMs: slots.find((_, later) => later > i && (taken[later] as bigint) < 0n)?.startMs,
    };
  });
}

/** Whether the battery exports for the slot's sale, beyond what the home has promised. */
const isSale = ({ sale, houseWh, promised }: Slot, wh: bigint): boolean =>
  sale !== undefined && houseWh + wh >= -sale.wh && houseWh + wh < (promised.mostWh ?? 0n);

function reasonOf(
  { capacityWh, reserveWh }: Battery,
  slot: Slot,
  { wh, storedWh }: Pick<BatteryStep, 'wh' | 'storedWh'>,
): BatteryReason {
  const { houseWh } = slot;
  if (isSale(slot, wh)) return 'neighbours';
  if (wh > 0n && houseWh + wh <= 0n) return 'surplus';
  if (wh > 0n) return storedWh < reserveWh ? 'reserve' : 'cheap';
  if (wh < 0n) return houseWh + wh >= 0n ? 'house' : 'dear';
  if (houseWh < 0n) return storedWh >= capacityWh ? 'full' : 'sells';
  if (houseWh > 0n) return storedWh <= reserveWh ? 'empty' : 'saves';
  return 'idle';
}

function holdOf(battery: Battery, slot: Slot, wh: bigint): Range {
  const { promised, houseWh, buy } = slot;
  const meterWh = houseWh + wh;
  // A steady export keeps the street's supply predictable, and hides the home's own load.
  if (isSale(slot, wh)) return { leastWh: meterWh, mostWh: meterWh };
  if (isPromised(slot)) {
    const isAtEnd = wh !== 0n && (meterWh === promised.leastWh || meterWh === promised.mostWh);
    return isAtEnd ? { leastWh: meterWh, mostWh: meterWh } : promised;
  }
  // Sun that nobody expected is stored and such a need is covered, where that pays.
  // Beside a pool, that includes sun beyond a planned export, which would add to the peak.
  const stores = wh !== 0n || storingPays(battery, slot);
  return {
    leastWh: stores && (meterWh >= 0n || slot.beyondPool) ? least(0n, meterWh) : undefined,
    mostWh: meterWh <= 0n && (wh !== 0n || buy > battery.wear) ? 0n : undefined,
  };
}
