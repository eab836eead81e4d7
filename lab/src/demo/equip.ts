// Which homes of a demo have which devices, and what kind.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Described, equipmentOf } from '../../../home/src/devices/equipment.js';
import type { Profiles } from './profiles.js';
import { DEVICE_NAMES } from '../../../client/src/agent/devices/names.js';
import { devicesForm } from '../../../home/src/devices/settings.js';
import type { Settings } from '../../../operator/src/genesis/genesisMarket.js';

const BATTERY: Described['battery'] = {
  ...{ capacityKwh: 10, mostKw: 5, lossPercent: 10 },
  ...{ wearPerKwh: '0.04', reservePercent: 10 },
};

/** Chargers of 3 kW, as papers/003 table 1 has them. One is used by day, the next by night. */
const CARS: readonly Described['car'][] = [
  { pluggedFrom: '07:00', readyBy: '17:00', needsKwh: 10, mostKw: 3 },
  { pluggedFrom: '18:00', readyBy: '06:00', needsKwh: 10, mostKw: 3 },
];

/** A day's hot water, heated into a tank. */
const HEAT_PUMP: Described['heatPump'] = {
  from: '06:00',
  readyBy: '22:00',
  needsKwh: 6,
  mostKw: 2,
};
/** A dishwasher that is loaded after breakfast. */
const APPLIANCE: Described['appliance'] = {
  from: '08:00',
  readyBy: '18:00',
  needsKwh: 1.5,
  mostKw: 1,
};
const GENERATOR: Described['generator'] = { mostKw: 3, costPerKwh: '0.18' };

export interface Counts {
  readonly batteries: number;
  readonly cars: number;
  readonly heatPumps?: number | undefined;
  readonly appliances?: number | undefined;
  readonly generators?: number | undefined;
}

/** Replaces settings of the simulated devices, in the form that "devices" has in home.json. */
export const deviceChangesForm = z.strictObject({
  battery: z.looseObject({}).optional(),
  car: z.looseObject({}).optional(),
  heatPump: z.looseObject({}).optional(),
  appliance: z.looseObject({}).optional(),
  generator: z.looseObject({}).optional(),
  flexible: z.boolean().optional(),
});
export type DeviceChanges = z.output<typeof deviceChangesForm>;

/** Throws USAGE. */
function checkForm<Form extends z.ZodType>(form: Form, value: unknown): z.output<Form> {
  const { data, error } = form.safeParse(value);
  if (error === undefined) return data;
  const { path = [], message } = error.issues[0] ?? {};
  const advice = 'docs/households/battery-and-car.md lists the settings';
  throw new ProtocolError('USAGE', `${['devices', ...path].join('.')}: ${message}; ${advice}`);
}

/** Reads settings such as battery.capacityKwh=5. Throws USAGE. */
export function parseDeviceChanges(settings: Settings = []): DeviceChanges {
  const changes = new Map<string, unknown>();
  for (const [name, text] of settings) {
    const [device = '', key] = name.split(/\.(.*)/);
    const isText = name.endsWith('PerKwh') || !/^(true|false|-?(0|[1-9]\d*)(\.\d+)?)$/.test(text);
    const value: unknown = isText ? text : JSON.parse(text);
    changes.set(device, key ? { ...(changes.get(device) as object), [key]: value } : value);
  }
  return checkForm(deviceChangesForm, Object.fromEntries(changes));
}

function applyChanges(devices: Described, changes: DeviceChanges): Described {
  const changed = DEVICE_NAMES.map((name) => [
    name,
    devices[name] && { ...devices[name], ...changes[name] },
  ]);
  return checkForm(devicesForm, { ...changes, ...Object.fromEntries(changed) });
}

const OPTIONS: Readonly<Record<keyof Counts, string>> = {
  batteries: '--batteries',
  cars: '--cars',
  heatPumps: '--heat-pumps',
  appliances: '--appliances',
  generators: '--generators',
};

/**
 * Batteries go to the first homes with roofs, cars and appliances to the last. Heat pumps go to the
 * first homes without a roof, generators to the last. Throws USAGE.
 */
export function equip(profiles: Profiles, counts: Counts, changes: DeviceChanges = {}): Profiles {
  const { homes } = profiles;
  for (const [key, option] of Object.entries(OPTIONS))
    if ((counts[key as keyof Counts] ?? 0) > homes.length)
      throw new ProtocolError(
        'USAGE',
        `${option}: at most one for each of the ${homes.length} homes`,
      );
  const [roofs, others] = [homes.filter((one) => one.hasPv), homes.filter((one) => !one.hasPv)];
  const stores = [...roofs, ...others].slice(0, counts.batteries);
  const drives = [...roofs.toReversed(), ...others].slice(0, counts.cars);
  const washes = [...roofs.toReversed(), ...others].slice(0, counts.appliances ?? 0);
  const heats = [...others, ...roofs].slice(0, counts.heatPumps ?? 0);
  const generates = [...others.toReversed(), ...roofs].slice(0, counts.generators ?? 0);
  const equipped = homes.map((home) => {
    const battery = stores.includes(home) ? BATTERY : undefined;
    const car = drives.includes(home) ? CARS[drives.indexOf(home) % CARS.length] : undefined;
    const devices: Described = {
      battery,
      car,
      heatPump: heats.includes(home) ? HEAT_PUMP : undefined,
      appliance: washes.includes(home) ? APPLIANCE : undefined,
      generator: generates.includes(home) ? GENERATOR : undefined,
    };
    return Object.values(devices).some((one) => one !== undefined)
      ? { ...home, devices: applyChanges(devices, changes) }
      : home;
  });
  const absent = DEVICE_NAMES.find(
    (name) => changes[name] && !equipped.some(({ devices }) => devices?.[name]),
  );
  if (absent !== undefined)
    throw new ProtocolError('USAGE', `devices.${absent}: no home has one; also give their number`);
  return { ...profiles, homes: equipped };
}

/** Throws AMOUNT_GRAMMAR if a device has a price that the chain cannot express. */
export function checkDevicePrices({ homes }: Profiles, priceDecimals: number): void {
  for (const { devices } of homes) if (devices !== undefined) equipmentOf(devices, priceDecimals);
}
