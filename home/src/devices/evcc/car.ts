// A charging point of evcc as the home's car: its report, and the charging plan that the home hands
// over. A plan is a goal with a deadline, which evcc meets and then deletes without the home.
import type { Charger } from '../../../../client/src/agent/devices/car.js';
import type { Report } from '../../../../client/src/agent/devices/heard.js';
import type { Car } from '../../../../client/src/agent/devices/stay.js';
import { computePowers, type Loadpoint, type Vehicle } from './api.js';

/** The share of the charged energy that evcc expects to reach a car's battery. */
const EFFICIENCY = 0.85;

/** Older versions have `pv` and `minpv` in place of `smart`. */
const MODES: ReadonlySet<string> = new Set(['off', 'now', 'smart', 'pv', 'minpv']);

export const hasUnknownMode = ({ mode }: Loadpoint): boolean => !!mode && !MODES.has(mode);

/** evcc keeps `alwaysCharge` when the mode changes, but follows it only in the mode `smart`. */
const isAlwaysOn = ({ mode, alwaysCharge }: Loadpoint): boolean =>
  mode === 'minpv' || (mode === 'smart' && (alwaysCharge === 'on' || alwaysCharge === 'once'));

export interface CarAtPoint {
  readonly car: Car;
  readonly point: Loadpoint;
  readonly vehicle: Vehicle | undefined;
}

/** Wh from the charger for one percent; undefined: evcc plans this car in kWh. */
function computeWhPerPercent({ point, vehicle }: CarAtPoint): number | undefined {
  const hasCharge = !vehicle?.features?.includes('Offline') || Boolean(point.vehicleSoc);
  return vehicle?.capacity && hasCharge ? (vehicle.capacity * 10) / EFFICIENCY : undefined;
}

/** What is left of the usual need, within the owner's limit for this charge. */
function computeUsualWh({ car, point }: CarAtPoint, usualWh = Number(car.needsWh)): number {
  const limitWh = point.limitEnergy ? point.limitEnergy * 1000 : usualWh;
  return Math.max(0, Math.min(usualWh, limitWh) - (point.chargedEnergy ?? 0));
}

/** What evcc will still charge if it can: it takes surplus beyond a plan's goal. */
function computeNeedsWh(at: CarAtPoint): number {
  const { mode, vehicleSoc, effectiveLimitSoc, effectivePlanSoc, planEnergy } = at.point;
  if (mode === 'off') return 0;
  const whPerPercent = computeWhPerPercent(at);
  if (whPerPercent === undefined || !vehicleSoc)
    return computeUsualWh(at, Math.max(Number(at.car.needsWh), (planEnergy ?? 0) * 1000));
  const goal = Math.max(effectiveLimitSoc ?? 100, effectivePlanSoc ?? 0);
  return Math.max(0, goal - vehicleSoc) * whPerPercent;
}

function listRuns(point: Loadpoint, findChainMs: (wallMs: number) => number): Charger['runs'] {
  const { mode, connected, plan, planProjectedStart: start, planProjectedEnd: end } = point;
  if (mode === 'now') return [{ fromMs: 0, toMs: Number.MAX_SAFE_INTEGER }];
  if (connected !== true) return undefined;
  // Older versions publish only the two ends of a plan.
  const slots = plan ?? (start && end ? [{ start, end }] : []);
  return slots.map((slot) => ({ fromMs: findChainMs(slot.start), toMs: findChainMs(slot.end) }));
}

/** undefined: evcc has not read the charger yet. */
export function createCarReport(
  at: CarAtPoint,
  findChainMs: (wallMs: number) => number,
): Omit<Report, 'atMs'> | undefined {
  const { point, vehicle } = at;
  const powers = computePowers(point, vehicle);
  if (powers === undefined || point.connected == null) return undefined;
  return {
    isPlugged: point.connected,
    takenWh: BigInt(Math.round(point.chargedEnergy ?? 0)),
    givenWh: 0n,
    needsWh: point.connected ? BigInt(Math.round(computeNeedsWh(at))) : undefined,
    charger: { ...powers, isAlwaysOn: isAlwaysOn(point), runs: listRuns(point, findChainMs) },
  };
}

/** Whether evcc plans this car in percent, but has not read how full it is. */
export const isChargeUnknown = (at: CarAtPoint): boolean =>
  computeWhPerPercent(at) !== undefined && !at.point.vehicleSoc;

export interface Goal {
  /** Of evcc's API, without the deadline. */
  readonly path: string;
  readonly text: string;
}

/** `loadpoint` counts from 1. undefined: the car has what it needs. */
export function findGoal(at: CarAtPoint, loadpoint: number): Goal | undefined {
  const [wh, whPerPercent] = [computeUsualWh(at), computeWhPerPercent(at)];
  if (wh < 1) return undefined;
  if (whPerPercent === undefined) {
    const kWh = Math.ceil(wh / 100) / 10;
    return { path: `loadpoints/${loadpoint}/plan/energy/${kWh}`, text: `${kWh} kWh` };
  }
  const { vehicleName, vehicleSoc, effectiveLimitSoc } = at.point;
  const now = vehicleSoc ?? 0;
  // A plan would override the owner's limit.
  const percent = Math.min(effectiveLimitSoc ?? 100, Math.ceil(now + wh / whPerPercent));
  if (percent <= now) return undefined;
  const path = `vehicles/${encodeURIComponent(vehicleName ?? '')}/plan/soc/${percent}`;
  return { path, text: `to ${percent} %` };
}
