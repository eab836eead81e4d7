// Battery and car as people describe them, in the whole numbers that plans are made of.
import { present } from '../../../core/src/assert.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { minuteOf } from '../../../core/src/tariffs.js';
import type { Equipment } from '../agent/devices/steward.js';
import type { DeviceSettings } from './settings.js';

export type Described = Pick<DeviceSettings, 'battery' | 'car'>;

const unitsOf = (kilo: number): bigint => BigInt(Math.round(kilo * 1000));
const minuteIn = (text: string): number => present(minuteOf(text), 'the form has read the time');

/** Throws AMOUNT_GRAMMAR. */
export function equipmentOf({ battery, car }: Described, priceDecimals: number): Equipment {
  const grammar = { decimals: priceDecimals, field: 'home.json: devices.battery.wearPerKwh' };
  return {
    battery: battery && {
      capacityWh: unitsOf(battery.capacityKwh),
      mostW: unitsOf(battery.mostKw),
      lossPercent: BigInt(battery.lossPercent),
      wear: parseDecimal(battery.wearPerKwh, grammar),
      reserveWh: (unitsOf(battery.capacityKwh) * BigInt(battery.reservePercent)) / 100n,
    },
    car: car && {
      fromMinute: minuteIn(car.pluggedFrom),
      toMinute: minuteIn(car.readyBy),
      needsWh: unitsOf(car.needsKwh),
      mostW: unitsOf(car.mostKw),
    },
  };
}
