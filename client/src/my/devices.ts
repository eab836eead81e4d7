// The state of the devices, for the owner.
import type { Steward } from '../agent/devices/steward.js';
import type { MyDevices } from './my.js';
import type { Aside } from './periods.js';

type FindAside = (startMs: number) => Aside;

/** Without its plan, what the battery will store would look like the home's own use. */
export function addBatteryPlan(
  measured: FindAside | undefined,
  steward: Steward | undefined,
  nowMs: number,
): FindAside | undefined {
  const ahead = steward?.plan?.steps.filter(({ slot }) => slot.startMs > nowMs) ?? [];
  const takenWh = new Map(ahead.map(({ slot, battery }) => [slot.startMs, battery?.wh]));
  if (measured === undefined) return undefined;
  return (startMs) => {
    const wh = takenWh.get(startMs);
    return wh === undefined ? measured(startMs) : { ...measured(startMs), batteryWh: -wh };
  };
}

export function describeDevices(steward: Steward | undefined, nowMs: number): MyDevices {
  const step = steward?.plan?.steps[0];
  const [battery, car] = (['battery', 'car'] as const).map((wanted) =>
    steward?.devices.find(({ name }) => name === wanted),
  );
  const [stored, plugged] = [battery, car].map((device) => device?.heard.standing(nowMs));
  const print = (wh: bigint | undefined): string | null => (wh === undefined ? null : String(wh));
  const describeLoad = (name: 'heatPump' | 'appliance'): MyDevices['heatPump'] => {
    const device = steward?.devices.find((one) => one.name === name);
    if (device === undefined) return null;
    const told = device.heard.standing(nowMs);
    const reason = (told && step?.[name]?.why) ?? null;
    return { isDue: told?.isPlugged ?? null, needsWh: print(told?.needsWh), reason };
  };
  const target = steward?.target('generator', nowMs);
  return {
    heatPump: describeLoad('heatPump'),
    appliance: describeLoad('appliance'),
    generator:
      steward?.equipment.generator === undefined
        ? null
        : {
            powerW: print(target && -target.powerW),
            reason: (target && step?.generator?.why) ?? null,
          },
    battery:
      battery === undefined
        ? null
        : {
            capacityWh: String(steward?.equipment.battery?.capacityWh ?? 0n),
            storedWh: print(stored?.storedWh),
            reason: (stored && step?.battery?.why) ?? null,
          },
    car:
      car === undefined
        ? null
        : {
            isPlugged: plugged?.isPlugged ?? null,
            needsWh: print(plugged?.needsWh),
            reason: (plugged && step?.car?.why) ?? null,
          },
  };
}
