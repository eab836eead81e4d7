// What batteries and cars came to in a run, for its summary. Pure.
import { largest, sumOf } from '../../../core/src/amount.js';
import type { Column } from '../../../operator/src/print.js';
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
    const { battery, car } = devices.equipment;
    const givenWh = sumOf(periods.map(({ batteryWh }) => largest(0n, -batteryWh)));
    const stored = battery && {
      ...{ takenWh: last.takenWh - first.takenWh, givenWh, wear: givenWh * battery.wear },
      ...{ firstWh: first.storedWh, lastWh: last.storedWh },
    };
    const charged = car && { carWh: last.carWh - first.carWh };
    return [{ home: profile.name, periods, ...(stored && { battery: stored }), ...charged }];
  });
}

export function deviceColumns(priceDecimals: number): readonly Column<DeviceLine>[] {
  const { currency } = moneyWords(priceDecimals);
  const energy = (title: string, of: (line: DeviceLine) => bigint | undefined) => ({
    ...{ title, right: true },
    of(line: DeviceLine) {
      const wh = of(line);
      return wh === undefined ? '' : kWh(wh);
    },
  });
  return [
    { title: 'home', of: ({ home }) => home },
    energy('battery charged kWh', ({ battery }) => battery?.takenWh),
    energy('gave', ({ battery }) => battery?.givenWh),
    energy('stored at start', ({ battery }) => battery?.firstWh),
    energy('stored at end', ({ battery }) => battery?.lastWh),
    { title: 'wear', right: true, of: ({ battery }) => (battery ? currency(battery.wear) : '') },
    energy('car charged kWh', ({ carWh }) => carWh),
  ];
}

export function deviceDocument(line: DeviceLine, priceDecimals: number): object {
  const { home, battery, carWh, periods } = line;
  const each = (wh: 'batteryWh' | 'carWh', why: 'batteryWhy' | 'carWhy') =>
    periods.map((one) => ({ energy: kWhMinimal(one[wh]), reason: one[why] ?? null }));
  return {
    home,
    battery:
      battery === undefined
        ? null
        : {
            ...{ took: kWhMinimal(battery.takenWh), gave: kWhMinimal(battery.givenWh) },
            ...{ heldAtFirst: kWhMinimal(battery.firstWh), heldAtLast: kWhMinimal(battery.lastWh) },
            wear: moneyWords(priceDecimals).moneyMinimal(battery.wear),
            periods: each('batteryWh', 'batteryWhy'),
          },
    car: carWh === undefined ? null : { took: kWhMinimal(carWh), periods: each('carWh', 'carWhy') },
  };
}
