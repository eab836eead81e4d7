// The plan of a home's battery and car: what each does in each period, and why. The car is planned
// first, since it has to be ready; the battery takes it for a part of the house. Whole numbers
// alone. What a plan starts from: horizon.ts; words for its reasons: words.ts.
import { sumOf } from '../../../../core/src/amount.js';
import { abilityOf, type Battery, planBattery, storedOf, storingPays } from './battery.js';
import { isThere, planCar, type Stay } from './car.js';
import { type Range, type Slot, within } from './slot.js';

export type BatteryReason =
  /** It charges. */
  | 'surplus'
  | 'cheap'
  | 'reserve'
  /** It gives. */
  | 'house'
  | 'dear'
  /** It would do something else, had the home not traded. */
  | 'promise'
  /** It rests. */
  | 'full'
  | 'empty'
  | 'saves'
  | 'sells'
  | 'idle';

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
}

export interface CarStep {
  readonly wh: bigint;
  readonly why: CarReason;
}

export interface Step {
  readonly slot: Slot;
  readonly battery: BatteryStep | undefined;
  readonly car: CarStep | undefined;
}

export interface Planning {
  /** One or more, in order of time. */
  readonly slots: readonly Slot[];
  readonly battery?: (Battery & { readonly storedWh: bigint }) | undefined;
  readonly stay?: Stay | undefined;
}

export interface DevicePlan {
  readonly steps: readonly Step[];
  /** What the car will lack when it leaves. */
  readonly shortWh: bigint;
}

export function planDevices({ slots, battery, stay }: Planning): DevicePlan {
  const car = stay && carSteps(stay, slots);
  const withCar = slots.map((slot, i) => ({
    ...slot,
    houseWh: slot.houseWh + (car?.[i]?.wh ?? 0n),
  }));
  const stored = battery && batterySteps(battery, withCar);
  return {
    steps: slots.map((slot, i) => ({ slot, battery: stored?.[i], car: car?.[i] })),
    shortWh: (stay?.needsWh ?? 0n) - sumOf(car?.map(({ wh }) => wh) ?? []),
  };
}

/** What the meter will count if all goes as planned. */
export const meterWhOf = ({ slot, battery, car }: Step): bigint =>
  slot.houseWh + (battery?.wh ?? 0n) + (car?.wh ?? 0n);

/** What a battery that follows its step takes, where house and car draw `restWh` in that time. */
export function following(
  battery: Battery,
  { wh, hold, storedWh }: Pick<BatteryStep, 'wh' | 'hold' | 'storedWh'>,
  { restWh, ms }: { readonly restWh: bigint; readonly ms: number },
): bigint {
  return within(within(restWh + wh, hold) - restWh, abilityOf(battery, storedWh, ms));
}

function carSteps(stay: Stay, slots: readonly Slot[]): readonly CarStep[] {
  const taken = planCar(stay, slots);
  const last = taken.findLastIndex((wh) => wh > 0n);
  const there = slots.filter((slot) => isThere(stay, slot));
  const whyOf = (slot: Slot, wh: bigint, i: number): CarReason => {
    if (!isThere(stay, slot)) return 'away';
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
  const taken = planBattery(battery, battery.storedWh, slots);
  const unbound = slots.map((slot) => ({ ...slot, promised: {} }));
  const free = slots.some(isPromised) ? planBattery(battery, battery.storedWh, unbound) : taken;
  let nextWh = battery.storedWh;
  return slots.map((slot, i) => {
    const [wh, storedWh] = [taken[i] as bigint, nextWh];
    nextWh += storedOf(battery, wh);
    const isBound = isPromised(slot) && signOf(wh) !== signOf(free[i] as bigint);
    return {
      ...{ wh, storedWh, hold: holdOf(battery, slot, wh) },
      why: isBound ? 'promise' : reasonOf(battery, slot, { wh, storedWh }),
      givesMs: slots.find((_, later) => later > i && (taken[later] as bigint) < 0n)?.startMs,
    };
  });
}

function reasonOf(
  { capacityWh, reserveWh }: Battery,
  { houseWh }: Slot,
  { wh, storedWh }: Pick<BatteryStep, 'wh' | 'storedWh'>,
): BatteryReason {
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
  if (isPromised(slot)) {
    const isAtEnd = wh !== 0n && (meterWh === promised.leastWh || meterWh === promised.mostWh);
    return isAtEnd ? { leastWh: meterWh, mostWh: meterWh } : promised;
  }
  // Sun that nobody expected is stored and such a need is covered, where that pays.
  return {
    leastWh: meterWh >= 0n && (wh !== 0n || storingPays(battery, slot)) ? 0n : undefined,
    mostWh: meterWh <= 0n && (wh !== 0n || buy > battery.wear) ? 0n : undefined,
  };
}
