// Turns the numbers of a home into energies: converts units, takes the differences of registers,
// splits a net load, and refuses with its line what no connection carries.
import { divHalfAway } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { MAX_CONNECTION_KW, MAX_PLANT_KW } from '../../../core/src/limits.js';
import { HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import { RAW_DECIMALS } from '../table/quantity.js';
import type { Aligned, Column, Context } from './align.js';
import type { Unit } from './names.js';
import { refuse } from './plan.js';
import type { Estimate } from './rowLabels.js';

export type Flow = 'load' | 'pv';
type Values = readonly (bigint | undefined)[];

/** Energies in 10^-9 kWh, in the order of time. A flow that the table lacks is all zeros. */
export interface Flows {
  readonly startsMs: readonly number[];
  readonly lengthsMs: readonly number[];
  readonly lines: readonly number[];
  readonly load: Values;
  readonly pv: Values;
  readonly present: readonly Flow[];
  /** By index. */
  readonly estimates: { readonly [flow in Flow]: ReadonlyMap<number, Estimate> | undefined };
}

type HomeContext = Context & Aligned;

const KWH = 10n ** BigInt(RAW_DECIMALS);
const HOUR = BigInt(HOUR_MS);
/** A load may be this far below zero from a program's rounding: half a Wh. */
const NOISE = KWH / 2000n;
/** What an inverter takes at night may stand as generation below zero. */
const STANDBY = KWH / 100n;
/** So many values that never fall and often rise are the readings of a register. */
const REGISTER_ROWS = 24;
const REGISTER_RISES = 8;
/** A plant has at least this many values above a tenth of its peak; fewer are outliers. */
const PLANT_VALUES = 3;

function convert(values: Values, unit: Unit, lengthsMs: readonly number[]): Values {
  if (unit === 'kWh') return values;
  if (unit === 'MWh') return values.map((value) => value && value * 1000n);
  if (unit === 'Wh') return values.map((value) => value && divHalfAway(value, 1000n));
  if (unit === 'MW') return convert(convert(values, 'MWh', lengthsMs), 'kW', lengthsMs);
  const divisor = unit === 'kW' ? HOUR : 1000n * HOUR;
  return values.map((value, i) => value && divHalfAway(value * BigInt(lengthsMs[i] ?? 0), divisor));
}

/** What flowed from each reading to the next; undefined where one is missing between them. */
function takeDifferences(context: HomeContext, { name, values }: Column): Values {
  const { rows, home, lines, startsMs, lengthsMs } = context;
  return values.slice(0, -1).map((value, i) => {
    const next = values[i + 1];
    if (value === undefined || next === undefined) return undefined;
    if (next < value) {
      const why = explain('errors.portal.registerDecreases', { home: home.name, name });
      refuse(rows.plan, lines[i + 1] ?? 1, why);
    }
    return (startsMs[i + 1] ?? 0) - (startsMs[i] ?? 0) === lengthsMs[i] ? next - value : undefined;
  });
}

function isRegister(values: Values): boolean {
  let [count, rises] = [0, 0];
  let last: bigint | undefined;
  for (const value of values) {
    if (value === undefined) continue;
    if (last === undefined ? value <= 0n : value < last) return false;
    if (last !== undefined && value > last) rises++;
    last = value;
    count++;
  }
  return count >= REGISTER_ROWS && rises >= REGISTER_RISES;
}

/** Whether large values are neither outliers nor meter readings, which hardly ever fall. */
function isLikePlant(values: Values, mayBeReadings: boolean): boolean {
  const sizes = values.flatMap((value) => (value ? Math.abs(Number(value)) : []));
  const peak = sizes.reduce((most, size) => Math.max(most, size), 0);
  const rises = sizes.filter((size, i) => size > (sizes[i - 1] ?? size)).length;
  const falls = sizes.filter((size, i) => size < (sizes[i - 1] ?? size)).length;
  if (mayBeReadings && falls * REGISTER_RISES <= rises) return false;
  return sizes.filter((size) => 10 * size >= peak).length >= PLANT_VALUES;
}

/** The index of the first value above a power, or -1. */
function findExcess({ lengthsMs }: HomeContext, { values }: Column, maxKw: number): number {
  let [lengthMs, most, least] = [0, 0n, 0n];
  for (let at = 0; at < values.length; at++) {
    const value = values[at] ?? 0n;
    if (lengthsMs[at] !== lengthMs) {
      lengthMs = lengthsMs[at] ?? 0;
      most = (BigInt(maxKw) * KWH * BigInt(lengthMs)) / HOUR;
      least = -most;
    }
    if (value > most || value < least) return at;
  }
  return -1;
}

function readEnergies(context: HomeContext, read: Column | undefined): Column | undefined {
  if (read === undefined) return undefined;
  const { rows, options, home, lines, lengthsMs, times } = context;
  const registers = options.registers ?? rows.plan.mapping.registers;
  const unit = options.unit ?? read.unit ?? 'kWh';
  const converted = { ...read, values: convert(read.values, unit, lengthsMs) };
  // Power may rise for hours; the energies of intervals do not.
  if (registers === undefined && !unit.endsWith('W') && isRegister(converted.values)) {
    const values = { home: home.name, name: read.name, minutes: times.stepMs / MINUTE_MS };
    refuse(rows.plan, lines[0] ?? 1, explain('errors.portal.onlyIncreases', values));
  }
  const column = registers ? { ...read, values: takeDifferences(context, converted) } : converted;
  if (findExcess(context, column, MAX_CONNECTION_KW) < 0) return column;
  const isPlant =
    options.allowsPlants &&
    (options.unit ?? read.unit) !== undefined &&
    isLikePlant(column.values, registers === undefined && !unit.endsWith('W'));
  const maxKw = isPlant ? MAX_PLANT_KW : MAX_CONNECTION_KW;
  const at = findExcess(context, column, maxKw);
  if (at < 0) return column;
  const why = explain('errors.portal.tooMuchEnergy', {
    home: home.name,
    name: read.name,
    kWh: printMinimal(column.values[at] ?? 0n, RAW_DECIMALS),
    minutes: (lengthsMs[at] ?? 0) / MINUTE_MS,
    maxKw,
  });
  return refuse(rows.plan, lines[at] ?? 1, why);
}

function refuseNegative(
  { rows, home, lines }: HomeContext,
  { name, values }: Column,
  at: number,
): never {
  const kWh = printMinimal(values[at] as bigint, RAW_DECIMALS);
  const why = explain('errors.portal.negative', { home: home.name, name, kWh });
  return refuse(rows.plan, lines[at] ?? 1, why);
}

const splitNet = ({ values }: Column): Pick<Flows, Flow> => ({
  load: values.map((value) => (value !== undefined && value < 0n ? 0n : value)),
  pv: values.map((value) => (value !== undefined && value > 0n ? 0n : value && -value)),
});

function pairFlows(
  context: HomeContext,
  load: Column | undefined,
  pv: Column | undefined,
): Pick<Flows, Flow> {
  const used = (load?.values ?? []).map((value, i) => {
    if (value === undefined || value >= 0n) return value;
    return value >= -NOISE ? 0n : refuseNegative(context, load as Column, i);
  });
  // A home without PV has empty cells, or no column.
  if (pv === undefined || (load && pv.values.every((value) => value === undefined)))
    return { load: used, pv: used.map(() => 0n) };
  const made = pv.values.map((value, i) => {
    if (value === undefined || value >= 0n) return value;
    if (value < -STANDBY) return refuseNegative(context, pv, i);
    const taken = used[i];
    if (taken !== undefined) used[i] = taken - value;
    return 0n;
  });
  return { load: load === undefined ? made.map(() => 0n) : used, pv: made };
}

function checkFuture(
  { rows, options, startsMs, lines }: HomeContext,
  columns: readonly (Column | undefined)[],
): void {
  const { latestMs = Number.POSITIVE_INFINITY } = options;
  if ((startsMs.at(-1) ?? 0) <= latestMs) return;
  const at = startsMs.findIndex(
    (ms, i) => ms > latestMs && columns.some((column) => column?.values[i] !== undefined),
  );
  if (at < 0) return;
  const time = new Date(startsMs[at] as number).toISOString();
  refuse(rows.plan, lines[at] ?? 1, explain('errors.intervals.future', { time }));
}

/** Throws FILE_FORMAT with the line. */
export function computeFlows(base: Context, aligned: Aligned): Flows {
  const context = { ...base, ...aligned };
  const { columns, lengthsMs, lines } = aligned;
  const [net, load, pv] = [columns.net, columns.load, columns.pv].map((column) =>
    readEnergies(context, column),
  );
  const rival = load ?? pv;
  if (net !== undefined && rival !== undefined) {
    const why = explain('errors.portal.rivalColumns', {
      first: net.name,
      second: rival.name,
      kind: 'net',
    });
    refuse(base.rows.plan, 0, why);
  }
  checkFuture(context, [net, load, pv]);
  const flows = net === undefined ? pairFlows(context, load, pv) : splitNet(net);
  const has = {
    load: (net ?? load) !== undefined,
    pv: net !== undefined || pv?.values.some((value) => value !== undefined) === true,
  };
  return {
    // Nothing is known after the last reading of a register.
    startsMs: aligned.startsMs.slice(0, flows.load.length),
    lengthsMs,
    lines,
    ...flows,
    present: (['load', 'pv'] as const).filter((flow) => has[flow]),
    estimates: { load: (net ?? load)?.estimates, pv: (net ?? pv)?.estimates },
  };
}
