// Devices as people describe them, in the whole numbers that plans are made of.
import { present } from '../../../core/src/assert.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { minuteOf } from '../../../core/src/tariffs.js';
import type { DeviceName } from '../../../client/src/agent/devices/names.js';
import type { Car } from '../../../client/src/agent/devices/stay.js';
import type { Equipment } from '../../../client/src/agent/devices/steward.js';
import type { DeviceSettings } from './settings.js';

export type Described = Pick<DeviceSettings, DeviceName | 'evcc' | 'flexible'>;

const unitsOf = (kilo: number): bigint => BigInt(Math.round(kilo * 1000));
const minuteIn = (text: string): number => present(minuteOf(text), 'the form has read the time');

const convertLoad = (load: NonNullable<Described['heatPump']>): Car => ({
  fromMinute: minuteIn(load.from),
  toMinute: minuteIn(load.readyBy),
  needsWh: unitsOf(load.needsKwh),
  mostW: unitsOf(load.mostKw),
});

/** Throws AMOUNT_GRAMMAR. */
export function equipmentOf(
  described: Described,
  priceDecimals: number,
  fieldPrefix = 'devices',
): Equipment {
  const { battery, car, heatPump, appliance, generator } = described;
  const parsePrice = (text: string, key: string): bigint =>
    parseDecimal(text, { decimals: priceDecimals, field: `${fieldPrefix}.${key}` });
  return {
    battery: battery && {
      capacityWh: unitsOf(battery.capacityKwh),
      mostW: unitsOf(battery.mostKw),
      lossPercent: BigInt(battery.lossPercent),
      wear: parsePrice(
        battery.wearPerKwh ?? (priceDecimals < 2 ? '0' : '0.04'),
        'battery.wearPerKwh',
      ),
      reserveWh: (unitsOf(battery.capacityKwh) * BigInt(battery.reservePercent)) / 100n,
      ...(battery.sellToNeighbours === true && { sellsToNeighbours: true }),
      ...(described.evcc?.batteryModes && { modes: described.evcc.batteryModes }),
    },
    car: car && convertLoad({ from: car.pluggedFrom, ...car }),
    heatPump: heatPump && convertLoad(heatPump),
    appliance: appliance && convertLoad(appliance),
    generator: generator && {
      mostW: unitsOf(generator.mostKw),
      cost: parsePrice(generator.costPerKwh, 'generator.costPerKwh'),
    },
  };
}
