// The devices of a demo. The steward of `busbar home` plans them; here stands the made-up
// hardware that follows its targets, a period at a time, and the meter in front of it.
import { largest, least, sumOf } from '../../../core/src/amount.js';
import { storedOf } from '../../../client/src/agent/devices/battery.js';
import {
  DEVICE_NAMES,
  type DeviceName,
  LOAD_NAMES,
  type LoadName,
} from '../../../client/src/agent/devices/names.js';
import {
  type BatteryReason,
  type CarReason,
  following,
  type GeneratorReason,
} from '../../../client/src/agent/devices/plan.js';
import { energyOf, type Range, within } from '../../../client/src/agent/devices/slot.js';
import { isWithinHours, utcMinuteAt } from '../../../client/src/agent/devices/stay.js';
import { type Equipment, Steward } from '../../../client/src/agent/devices/steward.js';
import { holdIn } from '../../../client/src/agent/devices/targets.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { HomeProfile, Metered, Profiles } from './profiles.js';

/** What each load took; and what it still needs. */
type LoadEnergies = Readonly<Record<`${LoadName}Wh` | `${LoadName}NeedsWh`, bigint>>;
type LoadReasons = { readonly [Name in LoadName as `${Name}Why`]?: CarReason | undefined };

/** A period as it went, with what the meter counted in it. */
export interface DevicePeriod extends Metered, LoadEnergies, LoadReasons {
  /** What they took; below 0 the battery gave. */
  readonly batteryWh: bigint;
  /** 0 or below. */
  readonly generatorWh: bigint;
  /** At its end. */
  readonly storedWh: bigint;
  /** undefined: it had no target, and did as it does by itself. */
  readonly batteryWhy?: BatteryReason | undefined;
  readonly generatorWhy?: GeneratorReason | undefined;
}

/** What the car, the heat pump and the appliance took together. */
export const sumLoadsWh = (period: LoadEnergies): bigint =>
  period.carWh + period.heatPumpWh + period.applianceWh;

/** All counters after so many periods. */
interface Counters extends Metered, LoadEnergies {
  readonly ended: number;
  readonly takenWh: bigint;
  readonly givenWh: bigint;
  readonly generatedWh: bigint;
  readonly storedWh: bigint;
}

export interface DemoDevicesOptions {
  readonly equipment: Equipment;
  readonly profile: HomeProfile;
  readonly profiles: Pick<Profiles, 'startMs' | 'periods'>;
  readonly periodMs: number;
  readonly keep: Keep;
}

/** What a device takes by its target, within what it can; undefined: it has none. */
type Follow = (name: DeviceName, ability: Range) => bigint | undefined;

const NAME = 'demo/';
const written = (period: DevicePeriod): string =>
  JSON.stringify(period, (_, value) => (typeof value === 'bigint' ? Number(value) : value));
/** A folder of an earlier release has no figures for the newer devices. */
const IDLE = {
  heatPumpWh: 0n,
  heatPumpNeedsWh: 0n,
  applianceWh: 0n,
  applianceNeedsWh: 0n,
  generatorWh: 0n,
};
const read = (text: string): DevicePeriod => ({
  ...IDLE,
  ...JSON.parse(text, (_, value) => (typeof value === 'number' ? BigInt(value) : value)),
});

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
    // Unlike a real home, a simulated one offers flexibility unless its profile says no.
    const withholdsFlexibility = options.profile.devices?.flexible === false;
    this.steward = new Steward({ ...equipment, keep, minuteAt: utcMinuteAt, withholdsFlexibility });
    // A battery begins empty: nothing that it gives is a gift.
    const [storedWh, carNeedsWh] = [equipment.battery?.reserveWh, equipment.car?.needsWh];
    this.#counters = [
      {
        ...{ ended: 0, importWh: 0n, exportWh: 0n, takenWh: 0n, givenWh: 0n, carWh: 0n },
        ...{ storedWh: storedWh ?? 0n, carNeedsWh: carNeedsWh ?? 0n, generatedWh: 0n },
        ...{ heatPumpWh: 0n, heatPumpNeedsWh: equipment.heatPump?.needsWh ?? 0n },
        ...{ applianceWh: 0n, applianceNeedsWh: equipment.appliance?.needsWh ?? 0n },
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
    const counters = this.countersAt(Math.max(0, ended));
    const { takenWh, givenWh, storedWh, generatedWh } = counters;
    const atMs = this.#startOf(ended);
    // A restarted demo counts its last period again; counters that fall would look like a reset.
    if (this.steward.devices.some(({ heard }) => atMs < (heard.last?.atMs ?? atMs))) return;
    this.steward.hear('battery', { atMs, takenWh, givenWh, storedWh });
    this.steward.hear('generator', { atMs, takenWh: 0n, givenWh: generatedWh });
    for (const name of LOAD_NAMES) {
      const load = this.equipment[name];
      // Before the run it would not take anything, whatever the plan says.
      const isPlugged = load !== undefined && ended >= 0 && isWithinHours(load, utcMinuteAt(atMs));
      this.steward.hear(name, { atMs, takenWh: counters[`${name}Wh`], givenWh: 0n, isPlugged });
    }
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
    const targets = new Map(
      DEVICE_NAMES.map((name) => [
        name,
        hasTargets ? this.steward.target(name, this.#startOf(index)) : undefined,
      ]),
    );
    const { periodMs } = this.#options;
    // Each device that sees the meter corrects what those before it have left of the house's error.
    let meterWh =
      drawn -
      fedIn +
      sumOf([...targets.values()].map((one) => energyOf(one?.powerW ?? 0n, periodMs)));
    const follow: Follow = (name, ability) => {
      const target = targets.get(name);
      if (target === undefined) return undefined;
      const askedWh = energyOf(target.powerW, periodMs);
      const wh = within(askedWh + within(meterWh, holdIn(target, periodMs)) - meterWh, ability);
      meterWh += wh - askedWh;
      return wh;
    };
    const loads: LoadEnergies & LoadReasons = Object.assign(
      {},
      ...LOAD_NAMES.map((name) => this.#runLoad(name, before, follow)),
    );
    const generator = this.#generate(follow);
    const fixedWh = sumLoadsWh(loads) + generator.generatorWh;
    const battery = this.#store(before, drawn - fedIn + fixedWh, hasTargets);
    // What they take is first what would have been fed in, and the other way round.
    const wh = fixedWh + battery.batteryWh;
    const [importWh, exportWh] =
      wh >= 0n
        ? [drawn + largest(0n, wh - fedIn), largest(0n, fedIn - wh)]
        : [largest(0n, drawn + wh), fedIn + largest(0n, -wh - drawn)];
    const period = { importWh, exportWh, ...loads, ...generator, ...battery };
    keep.put(`${NAME}${index}`, written(period));
    this.#add(period);
  }

  /** Without a target a load runs at once. Its need begins anew when its hours end. */
  #runLoad(name: LoadName, before: Counters, follow: Follow): Partial<DevicePeriod> {
    const load = this.equipment[name];
    const startMs = this.#startOf(before.ended);
    if (load === undefined || !isWithinHours(load, utcMinuteAt(startMs)))
      return { [`${name}Wh`]: 0n, [`${name}NeedsWh`]: load?.needsWh ?? 0n };
    const isRenewed = utcMinuteAt(startMs) === load.toMinute;
    const needsWh = isRenewed ? load.needsWh : before[`${name}NeedsWh`];
    const mostWh = least(needsWh, energyOf(load.mostW, this.#options.periodMs));
    const followedWh = follow(name, { leastWh: 0n, mostWh });
    const wh = followedWh ?? mostWh;
    const why = followedWh === undefined ? undefined : this.steward.plan?.steps[0]?.[name]?.why;
    return { [`${name}Wh`]: wh, [`${name}NeedsWh`]: needsWh - wh, [`${name}Why`]: why };
  }

  /** Without a target it is off. */
  #generate(follow: Follow) {
    const mostWh = energyOf(this.equipment.generator?.mostW ?? 0n, this.#options.periodMs);
    const wh = follow('generator', { leastWh: -mostWh, mostWh: 0n });
    if (wh === undefined) return { generatorWh: 0n };
    return { generatorWh: wh, generatorWhy: this.steward.plan?.steps[0]?.generator?.why };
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
    const { batteryWh, storedWh, carNeedsWh, heatPumpNeedsWh, applianceNeedsWh } = period;
    this.periods.push(period);
    this.#counters.push({
      ...{ ended: before.ended + 1, storedWh, carNeedsWh, heatPumpNeedsWh, applianceNeedsWh },
      importWh: before.importWh + period.importWh,
      exportWh: before.exportWh + period.exportWh,
      takenWh: before.takenWh + largest(0n, batteryWh),
      givenWh: before.givenWh + largest(0n, -batteryWh),
      carWh: before.carWh + period.carWh,
      heatPumpWh: before.heatPumpWh + period.heatPumpWh,
      applianceWh: before.applianceWh + period.applianceWh,
      generatedWh: before.generatedWh - period.generatorWh,
    });
  }
}
