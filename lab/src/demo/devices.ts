// Batteries and cars of a demo. The steward of `busbar home` plans them; here stands the made-up
// hardware that follows its targets, a period at a time, and the meter in front of it.
import { largest, least } from '../../../core/src/amount.js';
import { storedOf } from '../../../home/src/agent/devices/battery.js';
import {
  type BatteryReason,
  type CarReason,
  following,
} from '../../../home/src/agent/devices/plan.js';
import { energyOf } from '../../../home/src/agent/devices/slot.js';
import { type Car, utcMinuteAt } from '../../../home/src/agent/devices/stay.js';
import { type Equipment, Steward } from '../../../home/src/agent/devices/steward.js';
import { holdIn } from '../../../home/src/agent/devices/targets.js';
import type { Keep } from '../../../home/src/agent/keep.js';
import type { HomeProfile, Metered, Profiles } from './profiles.js';

/** A period as it went, with what the meter counted in it. */
export interface DevicePeriod extends Metered {
  /** What they took; below 0 the battery gave. */
  readonly batteryWh: bigint;
  readonly carWh: bigint;
  /** At its end. */
  readonly storedWh: bigint;
  readonly carNeedsWh: bigint;
  /** undefined: it had no target, and did as it does by itself. */
  readonly batteryWhy?: BatteryReason | undefined;
  readonly carWhy?: CarReason | undefined;
}

/** All counters after so many periods. */
interface Counters extends Metered {
  readonly ended: number;
  readonly takenWh: bigint;
  readonly givenWh: bigint;
  readonly carWh: bigint;
  readonly storedWh: bigint;
  readonly carNeedsWh: bigint;
}

export interface DemoDevicesOptions {
  readonly equipment: Equipment;
  readonly profile: HomeProfile;
  readonly profiles: Pick<Profiles, 'startMs' | 'periods'>;
  readonly periodMs: number;
  readonly keep: Keep;
}

const NAME = 'demo/';
const written = (period: DevicePeriod): string =>
  JSON.stringify(period, (_, value) => (typeof value === 'bigint' ? Number(value) : value));
const read = (text: string): DevicePeriod =>
  JSON.parse(text, (_, value) => (typeof value === 'number' ? BigInt(value) : value));

function isPlugged({ fromMinute, toMinute }: Car, atMs: number): boolean {
  const minute = utcMinuteAt(atMs);
  return fromMinute < toMinute
    ? minute >= fromMinute && minute < toMinute
    : minute >= fromMinute || minute < toMinute;
}

export class DemoDevices {
  readonly steward: Steward;
  readonly equipment: Equipment;
  /** From the first period of the run on, up to the one that runs. */
  readonly periods: DevicePeriod[] = [];
  readonly #options: DemoDevicesOptions;
  /** At the start of each of them, and at the end of the last. */
  readonly #counters: Counters[];

  constructor(options: DemoDevicesOptions) {
    const { equipment, keep } = options;
    this.#options = options;
    this.equipment = equipment;
    this.steward = new Steward({ ...equipment, keep, minuteAt: utcMinuteAt });
    // A battery begins empty: nothing that it gives is a gift.
    const [storedWh, carNeedsWh] = [equipment.battery?.reserveWh, equipment.car?.needsWh];
    this.#counters = [
      {
        ...{ ended: 0, importWh: 0n, exportWh: 0n, takenWh: 0n, givenWh: 0n, carWh: 0n },
        ...{ storedWh: storedWh ?? 0n, carNeedsWh: carNeedsWh ?? 0n },
      },
    ];
    // A demo that was killed goes on with the registers that the chain has of it.
    for (const [name, text] of keep.entries()) if (name.startsWith(NAME)) this.#add(read(text));
  }

  /** After so many periods; those that nobody planned went without targets. */
  countersAt(ended: number): Counters {
    while (this.periods.length < ended) this.#run(false);
    return this.#counters[ended] as Counters;
  }

  /** The devices tell how they stand after so many periods; below 0: before the run. */
  report(ended: number): void {
    const { car } = this.equipment;
    const { takenWh, givenWh, storedWh, carWh } = this.countersAt(Math.max(0, ended));
    const atMs = this.#startOf(ended);
    this.steward.hear('battery', { atMs, takenWh, givenWh, storedWh });
    // Before the run it would not charge, whatever the plan says.
    const isThere = car !== undefined && ended >= 0 && isPlugged(car, atMs);
    this.steward.hear('car', { atMs, takenWh: carWh, givenWh: 0n, isPlugged: isThere });
  }

  /** The period that begins after so many follows the targets that stand now. */
  follow(ended: number): void {
    if (this.periods.length === ended) this.#run(true);
  }

  #startOf(index: number): number {
    return this.#options.profiles.startMs + index * this.#options.periodMs;
  }

  #run(hasTargets: boolean): void {
    const { profile, profiles, keep } = this.#options;
    const index = this.periods.length;
    const before = this.#counters[index] as Counters;
    const [drawn = 0n, fedIn = 0n] = [profile.importWh, profile.exportWh].map(
      (all) => all[index % profiles.periods],
    );
    const car = this.#charge(before, hasTargets);
    const battery = this.#store(before, drawn - fedIn + car.carWh, hasTargets);
    // What they take is first what would have been fed in, and the other way round.
    const wh = car.carWh + battery.batteryWh;
    const [importWh, exportWh] =
      wh >= 0n
        ? [drawn + largest(0n, wh - fedIn), largest(0n, fedIn - wh)]
        : [largest(0n, drawn + wh), fedIn + largest(0n, -wh - drawn)];
    const period = { importWh, exportWh, ...car, ...battery };
    keep.put(`${NAME}${index}`, written(period));
    this.#add(period);
  }

  /** Without a target it charges at once. */
  #charge({ ended, carNeedsWh }: Counters, hasTargets: boolean) {
    const { car } = this.equipment;
    const startMs = this.#startOf(ended);
    if (car === undefined || !isPlugged(car, startMs))
      return { carWh: 0n, carNeedsWh: car?.needsWh ?? 0n };
    const target = hasTargets ? this.steward.target('car', startMs) : undefined;
    const carWh = least(carNeedsWh, energyOf(target?.powerW ?? car.mostW, this.#options.periodMs));
    const carWhy = target && this.steward.plan?.steps[0]?.car?.why;
    return { carWh, carNeedsWh: carNeedsWh - carWh, carWhy };
  }

  /** Without a target it holds the meter at 0. */
  #store({ ended, storedWh }: Counters, restWh: bigint, hasTargets: boolean) {
    const { battery } = this.equipment;
    if (battery === undefined) return { batteryWh: 0n, storedWh };
    const { periodMs: ms } = this.#options;
    const target = hasTargets ? this.steward.target('battery', this.#startOf(ended)) : undefined;
    const hold = target === undefined ? { leastWh: 0n, mostWh: 0n } : holdIn(target, ms);
    const wh = energyOf(target?.powerW ?? 0n, ms);
    const batteryWh = following(battery, { wh, hold, storedWh }, { restWh, ms });
    const batteryWhy = target && this.steward.plan?.steps[0]?.battery?.why;
    return { batteryWh, storedWh: storedWh + storedOf(battery, batteryWh), batteryWhy };
  }

  #add(period: DevicePeriod): void {
    const before = this.#counters.at(-1) as Counters;
    const { batteryWh, storedWh, carNeedsWh } = period;
    this.periods.push(period);
    this.#counters.push({
      ...{ ended: before.ended + 1, storedWh, carNeedsWh },
      importWh: before.importWh + period.importWh,
      exportWh: before.exportWh + period.exportWh,
      takenWh: before.takenWh + largest(0n, batteryWh),
      givenWh: before.givenWh + largest(0n, -batteryWh),
      carWh: before.carWh + period.carWh,
    });
  }
}
