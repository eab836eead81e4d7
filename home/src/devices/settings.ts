// `devices` of home.json: the devices that the home plans, and by which ways their targets
// go out. Secrets stand in files of their own.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_CONNECTION_KW } from '../../../core/src/limits.js';
import { minuteOf } from '../../../core/src/tariffs.js';
import { DEVICE_NAMES, labelDevice } from '../agent/devices/names.js';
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
  /** What each kWh that it gives costs of its life, in the currency. */
  wearPerKwh: price.default('0'),
  reservePercent: z.int().min(0).max(99).default(10),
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
  /** Below it stand DEVICE/target and DEVICE/report, such as battery/target. */
  topic: z
    .string()
    .regex(/^[^+#\s\0]{1,200}$/, 'expected a topic, without + and #')
    .optional(),
});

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
  })
  .refine(
    (one) => DEVICE_NAMES.some((name) => one[name] !== undefined),
    `expected at least one of ${DEVICE_NAMES.map((name) => `"${name}"`).join(', ')}`,
  );

export type DeviceSettings = z.output<typeof devicesForm>;

/** For whoever asks about one that is not there. */
export const withoutDevice = (name: string): ProtocolError =>
  new ProtocolError(
    'NOT_FOUND',
    `this home has no ${labelDevice(name)}: describe it under "devices" in home.json, ` +
      'and start the home again',
  );
