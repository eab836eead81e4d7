// What the devices came to in a run, for its summary. Pure.
import { largest, sumOf } from '../../../core/src/amount.js';
import type { DeviceName, LoadName } from '../../../client/src/agent/devices/names.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import type { Column } from '../../../platform/src/print.js';
import type { DevicePeriod } from './devices.js';
import type { Home } from './homes.js';
import { kWh, kWhMinimal, moneyWords } from './show.js';

export interface DeviceLine {
  readonly home: string;
  readonly periods: readonly DevicePeriod[];
  readonly battery?: {
    readonly takenWh: bigint;
    readonly givenWh: bigint;
    /** What it held when the run began, and when it ended. */
    readonly firstWh: bigint;
    readonly lastWh: bigint;
    /** Base units of money; no bill has it. */
    readonly wear: bigint;
  };
  readonly carWh?: bigint;
  readonly heatPumpWh?: bigint;
  readonly applianceWh?: bigint;
  /** `fuel`: base units of money; no bill has it. */
  readonly generator?: { readonly givenWh: bigint; readonly fuel: bigint };
}

/** Of the homes that have any, over some periods of a run. */
export function deviceLinesOf(
  homes: readonly Home[],
  { from = 0, to }: { readonly from?: number; readonly to: number },
): readonly DeviceLine[] {
  return homes.flatMap(({ profile, devices }): DeviceLine[] => {
    if (devices === undefined) return [];
    const [first, last] = [devices.countersAt(from), devices.countersAt(to)];
    const periods = devices.periods.slice(from, to);
    const { battery, car, heatPump, appliance, generator } = devices.equipment;
    const givenWh = sumOf(periods.map(({ batteryWh }) => largest(0n, -batteryWh)));
    const stored = battery && {
      ...{ takenWh: last.takenWh - first.takenWh, givenWh, wear: givenWh * battery.wear },
      ...{ firstWh: first.storedWh, lastWh: last.storedWh },
    };
    const generatedWh = last.generatedWh - first.generatedWh;
    const line: DeviceLine = {
      home: profile.name,
      periods,
      ...(stored && { battery: stored }),
      ...(car && { carWh: last.carWh - first.carWh }),
      ...(heatPump && { heatPumpWh: last.heatPumpWh - first.heatPumpWh }),
      ...(appliance && { applianceWh: last.applianceWh - first.applianceWh }),
      ...(generator && { generator: { givenWh: generatedWh, fuel: generatedWh * generator.cost } }),
    };
    return [line];
  });
}

/** Leaves out the columns of devices that no home has. */
export function deviceColumns(
  lines: readonly DeviceLine[],
  writing: Writing,
): readonly Column<DeviceLine>[] {
  const { currency } = moneyWords(writing.priceDecimals);
  const energy = (title: string, of: (line: DeviceLine) => bigint | undefined) => ({
    ...{ title, right: true },
    of(line: DeviceLine) {
      const wh = of(line);
      return wh === undefined ? '' : kWh(wh);
    },
  });
  const columns: readonly Column<DeviceLine>[] = [
    { title: 'home', of: ({ home }) => home },
    energy('battery charged kWh', ({ battery }) => battery?.takenWh),
    energy('gave kWh', ({ battery }) => battery?.givenWh),
    energy('stored at start kWh', ({ battery }) => battery?.firstWh),
    energy('stored at end kWh', ({ battery }) => battery?.lastWh),
    {
      title: `wear ${writing.currency}`,
      right: true,
      of: ({ battery }) => (battery ? currency(battery.wear) : ''),
    },
    energy('car charged kWh', ({ carWh }) => carWh),
    energy('heat pump kWh', ({ heatPumpWh }) => heatPumpWh),
    energy('appliance kWh', ({ applianceWh }) => applianceWh),
    energy('generated kWh', ({ generator }) => generator?.givenWh),
    {
      title: `fuel ${writing.currency}`,
      right: true,
      of: ({ generator }) => (generator ? currency(generator.fuel) : ''),
    },
  ];
  return columns.filter(({ of }) => lines.some((line) => of(line) !== ''));
}

export const titleDevices = (lines: readonly DeviceLine[]): string =>
  lines.some((line) => (line.heatPumpWh ?? line.applianceWh ?? line.generator) !== undefined)
    ? 'Devices'
    : 'Batteries and cars';

export function deviceDocument(line: DeviceLine, priceDecimals: number): object {
  const { home, battery, generator, periods } = line;
  const each = (name: DeviceName) =>
    periods.map((one) => ({
      energy: kWhMinimal(one[`${name}Wh`]),
      reason: one[`${name}Why`] ?? null,
    }));
  const describeLoad = (name: LoadName): object | null => {
    const wh = line[`${name}Wh`];
    return wh === undefined ? null : { took: kWhMinimal(wh), periods: each(name) };
  };
  return {
    home,
    battery:
      battery === undefined
        ? null
        : {
            ...{ took: kWhMinimal(battery.takenWh), gave: kWhMinimal(battery.givenWh) },
            ...{ heldAtFirst: kWhMinimal(battery.firstWh), heldAtLast: kWhMinimal(battery.lastWh) },
            wear: moneyWords(priceDecimals).moneyMinimal(battery.wear),
            periods: each('battery'),
          },
    car: describeLoad('car'),
    heatPump: describeLoad('heatPump'),
    appliance: describeLoad('appliance'),
    generator:
      generator === undefined
        ? null
        : {
            gave: kWhMinimal(generator.givenWh),
            fuel: moneyWords(priceDecimals).moneyMinimal(generator.fuel),
            periods: each('generator'),
          },
  };
}

type CostlyDevices = Pick<DeviceLine, 'battery' | 'generator'> | undefined;

/** What no bill has: fuel, wear, and the value of the charge that a battery has lost. */
export function listDeviceCosts(
  line: CostlyDevices,
  feedIn: bigint,
): Readonly<Record<'fuel' | 'wear' | 'charge', bigint>> {
  const { wear = 0n, firstWh = 0n, lastWh = 0n } = line?.battery ?? {};
  return { fuel: line?.generator?.fuel ?? 0n, wear, charge: (firstWh - lastWh) * feedIn };
}

export const computeDeviceCost = (line: CostlyDevices, feedIn: bigint): bigint =>
  sumOf(Object.values(listDeviceCosts(line, feedIn)));
