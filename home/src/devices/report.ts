// What a device tells the home, as JSON: the same whether it is posted or published.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { DEVICE_MAX_REPORT_BYTES } from '../../../core/src/limits.js';
import type { Report } from '../../../client/src/agent/devices/heard.js';
import { type DeviceName, labelDevice } from '../../../client/src/agent/devices/names.js';
import { registerWh } from '../meters/meter.js';

/** Templates write numbers as text. */
const number = z.union([z.number(), z.string().max(40)], { error: 'expected a number' });
const FORMS = {
  battery: z.strictObject({ percent: number, chargedKwh: number, dischargedKwh: number }),
  car: z.strictObject({ plugged: z.boolean(), chargedKwh: number, needsKwh: number.optional() }),
  heatPump: z.strictObject({ usedKwh: number, needsKwh: number.optional() }),
  appliance: z.strictObject({ loaded: z.boolean(), usedKwh: number }),
  generator: z.strictObject({ generatedKwh: number }),
};

const EXAMPLES: Readonly<Record<DeviceName, string>> = {
  battery: '{"percent": 55, "chargedKwh": 812.4, "dischargedKwh": 730.1}',
  car: '{"plugged": true, "chargedKwh": 1530.2}',
  heatPump: '{"usedKwh": 2210.7}',
  appliance: '{"loaded": true, "usedKwh": 96.3}',
  generator: '{"generatedKwh": 418.5}',
};

const refuse = (name: DeviceName, why: string): ProtocolError =>
  new ProtocolError(
    'FILE_FORMAT',
    `${why}; a report of the ${labelDevice(name)} looks like ${EXAMPLES[name]}`,
  );

function parsed<F>(name: DeviceName, text: string, form: z.ZodType<F>): F {
  if (Buffer.byteLength(text) > DEVICE_MAX_REPORT_BYTES)
    throw refuse(name, `the report is larger than ${DEVICE_MAX_REPORT_BYTES} bytes`);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw refuse(name, 'the report is not JSON');
  }
  const found = form.safeParse(json);
  if (found.success) return found.data;
  const [issue] = found.error.issues;
  throw refuse(name, [...(issue?.path ?? []), issue?.message].join(': '));
}

/** 100 %, read as kWh are: with three decimals. */
const FULL = 100_000n;

function thousandthsOf(percent: number | string): bigint {
  try {
    const found = registerWh(percent, 'kWh', 'percent');
    if (found <= FULL) return found;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
  throw refuse('battery', 'percent: expected a number from 0 to 100');
}

/** Throws FILE_FORMAT. */
export function batteryReport(text: string, capacityWh: bigint): Omit<Report, 'atMs'> {
  const { percent, chargedKwh, dischargedKwh } = parsed('battery', text, FORMS.battery);
  return {
    storedWh: (thousandthsOf(percent) * capacityWh) / FULL,
    takenWh: registerWh(chargedKwh, 'kWh', 'chargedKwh'),
    givenWh: registerWh(dischargedKwh, 'kWh', 'dischargedKwh'),
  };
}

/** Throws FILE_FORMAT. */
export function carReport(text: string): Omit<Report, 'atMs'> {
  const { plugged, chargedKwh, needsKwh } = parsed('car', text, FORMS.car);
  return {
    isPlugged: plugged,
    takenWh: registerWh(chargedKwh, 'kWh', 'chargedKwh'),
    givenWh: 0n,
    needsWh: needsKwh === undefined ? undefined : registerWh(needsKwh, 'kWh', 'needsKwh'),
  };
}

/** Reads the report of any device; `capacityWh` is that of the battery. Throws FILE_FORMAT. */
export function parseReport(
  name: DeviceName,
  text: string,
  capacityWh: bigint,
): Omit<Report, 'atMs'> {
  switch (name) {
    case 'battery':
      return batteryReport(text, capacityWh);
    case 'car':
      return carReport(text);
    case 'heatPump': {
      const { usedKwh, needsKwh } = parsed(name, text, FORMS.heatPump);
      const needsWh = needsKwh === undefined ? undefined : registerWh(needsKwh, 'kWh', 'needsKwh');
      return { takenWh: registerWh(usedKwh, 'kWh', 'usedKwh'), givenWh: 0n, needsWh };
    }
    case 'appliance': {
      const { loaded, usedKwh } = parsed(name, text, FORMS.appliance);
      return { takenWh: registerWh(usedKwh, 'kWh', 'usedKwh'), givenWh: 0n, isPlugged: loaded };
    }
    case 'generator': {
      const { generatedKwh } = parsed(name, text, FORMS.generator);
      return { takenWh: 0n, givenWh: registerWh(generatedKwh, 'kWh', 'generatedKwh') };
    }
  }
}
