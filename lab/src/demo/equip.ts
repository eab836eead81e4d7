// Which homes of a demo have a battery or a car, and what kind.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Described } from '../../../home/src/devices/equipment.js';
import type { Profiles } from './profiles.js';

const BATTERY: Described['battery'] = {
  ...{ capacityKwh: 10, mostKw: 5, lossPercent: 10 },
  ...{ wearPerKwh: '0.04', reservePercent: 10 },
};

/** Chargers of 3 kW, as papers/003 table 1 has them. One is used by day, the next by night. */
const CARS: readonly Described['car'][] = [
  { pluggedFrom: '07:00', readyBy: '17:00', needsKwh: 10, mostKw: 3 },
  { pluggedFrom: '18:00', readyBy: '06:00', needsKwh: 10, mostKw: 3 },
];

export interface Counts {
  readonly batteries: number;
  readonly cars: number;
}

/** Homes with roofs come first: the first of them get batteries, the last cars. Throws USAGE. */
export function equip(profiles: Profiles, counts: Counts): Profiles {
  const { homes } = profiles;
  for (const option of ['batteries', 'cars'] as const)
    if (counts[option] > homes.length)
      throw new ProtocolError(
        'USAGE',
        `--${option}: at most one for each of the ${homes.length} homes`,
      );
  const [roofs, others] = [homes.filter((one) => one.hasPv), homes.filter((one) => !one.hasPv)];
  const stores = [...roofs, ...others].slice(0, counts.batteries);
  const drives = [...roofs.toReversed(), ...others].slice(0, counts.cars);
  return {
    ...profiles,
    homes: homes.map((home) => {
      const battery = stores.includes(home) ? BATTERY : undefined;
      const car = drives.includes(home) ? CARS[drives.indexOf(home) % CARS.length] : undefined;
      return (battery ?? car) ? { ...home, devices: { battery, car } } : home;
    }),
  };
}
