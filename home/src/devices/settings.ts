// `devices` of home.json: the devices that the home plans, and by which ways their targets
// go out. Secrets stand in files of their own.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_CONNECTION_KW } from '../../../core/src/limits.js';
import { minuteOf } from '../../../core/src/tariffs.js';
import { BATTERY_MODES } from '../../../client/src/agent/devices/battery.js';
import { DEVICE_NAMES, labelDevice } from '../../../client/src/agent/devices/names.js';
import { serverForm } from '../alerts/settings.js';

const MOST_KWH = 10_000;
const kWh = z.number().min(0.1).max(MOST_KWH);
const kW = z.number().min(0.1).max(MAX_CONNECTION_KW);
const file = z.string().min(1).max(1000);
const timeOfDay = z
  .string()
  .refine((text) => (minuteOf(text) ?? 1440) < 1440, 'expected a time of day, such as "06:30"');

const price = z.string({ error: 'expected a price in quotes, such as "0.04"' }).max(40);

const battery = z.strictObject({
  /** What it gives from full to empty. */
  capacityKwh: kWh,
  mostKw: kW,
  /** Of charging and giving together. */
  lossPercent: z.int().min(0).max(50).default(10),
  /** What each kWh that it gives costs of its life, in the currency; absent: 0.04. */
  wearPerKwh: price.optional(),
  reservePercent: z.int().min(0).max(99).default(10),
  /** Whether it sells to neighbours what the home will not need; absent: no. */
  sellToNeighbours: z.boolean().optional(),
});

const car = z.strictObject({
  pluggedFrom: timeOfDay,
  readyBy: timeOfDay,
  needsKwh: kWh,
  mostKw: kW,
});

/** A heat pump or an appliance: each day it needs so much, at any time between these two. */
const load = z.strictObject({ from: timeOfDay, readyBy: timeOfDay, needsKwh: kWh, mostKw: kW });

const generator = z.strictObject({
  mostKw: kW,
  /** Fuel and wear for each kWh that it gives, in the currency. */
  costPerKwh: price,
});

const mqtt = z.strictObject({
  server: serverForm('mqtt', 'mqtts'),
  user: z.string().min(1).max(200).optional(),
  passwordFile: file.optional(),
  certificateFile: file.optional(),
  /** Below it stand DEVICE/target and DEVICE/report, such as battery/target. */
  topic: z
    .string()
    .regex(/^[^+#\s\0]{1,200}$/, 'expected a topic, without + and #')
    .optional(),
});

/** evcc drops a battery mode that is not repeated within a minute. */
const MAX_EVCC_SECONDS = 30;

export const evccForm = z.strictObject({
  url: z
    .url({ protocol: /^https?$/, error: 'expected an address such as http://evcc.local:7070' })
    .max(300)
    .regex(/^[^@?#]*$/, 'expected an address without a user, a password or a query'),
  /** File whose first line is sent as a bearer token. */
  tokenFile: file.optional(),
  certificateFile: file.optional(),
  /** The modes that the battery has; absent: the battery is not evcc's. */
  batteryModes: z
    .array(z.enum(BATTERY_MODES))
    .refine((modes) => modes.includes('normal'), 'expected "normal" among the modes')
    .optional(),
  /** The car's charging point, counted from 1; absent: the car is not evcc's. */
  loadpoint: z.int().min(1).optional(),
  /** Its title in evcc, which numbers its charging points anew when one is removed. */
  loadpointTitle: z.string().optional(),
  everySeconds: z.number().min(0.05).max(MAX_EVCC_SECONDS).optional(),
});
export type EvccSettings = z.output<typeof evccForm>;

export const devicesForm = z
  .strictObject({
    battery: battery.optional(),
    car: car.optional(),
    heatPump: load.optional(),
    appliance: load.optional(),
    generator: generator.optional(),
    /** Whether the devices also trade what they would do at a better price; absent: no. */
    flexible: z.boolean().optional(),
    mqtt: mqtt.optional(),
    /** File whose first line is the address that targets are posted to. */
    webhookFile: file.optional(),
    evcc: evccForm.optional(),
  })
  .refine(
    (one) => DEVICE_NAMES.some((name) => one[name] !== undefined),
    `expected at least one of ${DEVICE_NAMES.map((name) => `"${name}"`).join(', ')}`,
  )
  .refine(
    ({ evcc, battery, car }) =>
      (evcc?.batteryModes === undefined || battery !== undefined) &&
      (evcc?.loadpoint === undefined || car !== undefined),
    'expected "battery" where "evcc" has "batteryModes", and "car" where it has "loadpoint"',
  );

export type DeviceSettings = z.output<typeof devicesForm>;

/** For whoever asks about one that is not there. */
export const withoutDevice = (name: string): ProtocolError =>
  new ProtocolError(
    'NOT_FOUND',
    `this home has no ${labelDevice(name)}: describe it under "devices" in home.json, ` +
      'and start the home again',
  );
