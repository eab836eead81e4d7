// One scenario on a feeder: what the homes draw goes in step by step, and what the papers measure
// is kept (papers/003). It sees no price and no trade.
import { assert } from '../../../core/src/assert.js';
import type { Demand, Feeder, Flow } from '../powerFlow/feeder.js';
import { type Unbalance, unbalanceOf } from '../powerFlow/unbalance.js';
import { type Day, spanOf, STEP_HOURS } from './day.js';
import type { Drawn } from './marketSide.js';

/** Percent below and above the rated voltage of each customer. */
export interface VoltageLimits {
  readonly under: number;
  readonly over: number;
}

export interface Step extends Unbalance {
  readonly sourceKw: number;
  readonly sourceKvar: number;
  readonly lossKw: number;
  /** Of all homes, as in Drawn. */
  readonly loadKw: number;
  readonly pvKw: number;
  readonly carKw: number;
  readonly batteryKw: number;
  readonly shiftableKw: number;
  readonly generatorKw: number;
  /** Of each customer, as in a Flow. */
  readonly lowVolts: Float64Array;
  readonly highVolts: Float64Array;
  /** Of those that have supply; null where none has. */
  readonly minVolts: number | null;
  readonly maxVolts: number | null;
  /** The same in percent of each one's rated voltage: a feeder may have several levels. */
  readonly minPercent: number;
  readonly maxPercent: number;
  /** How many customers, and how many branches. */
  readonly under: number;
  readonly over: number;
  readonly overloads: number;
  /** Three for each branch that is followed, as in a Flow. */
  readonly branchKw: readonly number[];
  readonly branchKvar: readonly number[];
}

/** Of a branch over all steps. Powers go into its first terminal, phase by phase. */
export interface BranchDay {
  maxAmps: number;
  /** Steps with more than its rated current. */
  overloads: number;
  lossKwh: number;
  readonly kwh: number[];
  readonly kvarh: number[];
  peakKva: number;
}

export interface Scenario {
  readonly drawn: readonly Drawn[];
  readonly steps: readonly Step[];
  readonly branches: readonly BranchDay[];
}

function demandOf({ day, drawn, pvPowerFactor }: Run, step: number): Demand {
  const pvKvarPerKw = Math.tan(Math.acos(pvPowerFactor));
  const at = (values: readonly number[] | undefined): number => values?.[step] ?? 0;
  return {
    ...spanOf(day.firstStep + step),
    loadKw: drawn.map(({ loadKw }) => at(loadKw)),
    loadKvar: day.homes.map(({ loadKw, loadKvar }, i) => {
      const scale = at(loadKw) === 0 ? 1 : at(drawn[i]?.loadKw) / at(loadKw);
      return at(loadKvar) * scale - at(drawn[i]?.pvKw) * pvKvarPerKw;
    }),
    deviceKw: drawn.map(
      ({ pvKw, carKw, batteryKw, shiftableKw, generatorKw }) =>
        at(carKw) + at(batteryKw) + at(shiftableKw) - at(pvKw) - at(generatorKw),
    ),
  };
}

function voltagesOf({ customers }: Feeder, flow: Flow, limits: VoltageLimits) {
  let [under, over, min, max] = [0, 0, Number.POSITIVE_INFINITY, 0];
  let [minPercent, maxPercent] = [min, max];
  for (const [i, { ratedVolts, isSupplied }] of customers.entries()) {
    if (!isSupplied) continue;
    const [low = 0, high = 0] = [flow.lowVolts[i], flow.highVolts[i]];
    if (low < ratedVolts * (1 - limits.under / 100)) under++;
    if (high > ratedVolts * (1 + limits.over / 100)) over++;
    [min, max] = [Math.min(min, low), Math.max(max, high)];
    minPercent = Math.min(minPercent, (100 * low) / ratedVolts);
    maxPercent = Math.max(maxPercent, (100 * high) / ratedVolts);
  }
  return {
    ...{ lowVolts: flow.lowVolts.slice(), highVolts: flow.highVolts.slice(), under, over },
    ...{ minPercent, maxPercent },
    ...(min > max ? { minVolts: null, maxVolts: null } : { minVolts: min, maxVolts: max }),
  };
}

/** How many of them are overloaded in this step. */
function addToBranches(days: readonly BranchDay[], feeder: Feeder, flow: Flow): number {
  let overloads = 0;
  days.forEach((day, i) => {
    let [amps, kw, kvar] = [0, 0, 0];
    for (let k = 0; k < 3; k++) {
      const p = flow.branchKw[3 * i + k] ?? 0;
      const q = flow.branchKvar[3 * i + k] ?? 0;
      amps = Math.max(amps, flow.amps[3 * i + k] ?? 0);
      kw += p;
      kvar += q;
      (day.kwh[k] as number) += p * STEP_HOURS;
      (day.kvarh[k] as number) += q * STEP_HOURS;
    }
    day.maxAmps = Math.max(day.maxAmps, amps);
    day.peakKva = Math.max(day.peakKva, Math.sqrt(kw * kw + kvar * kvar));
    day.lossKwh += (flow.branchLossKw[i] ?? 0) * STEP_HOURS;
    // A rating of 0 says that there is none.
    if (amps <= (feeder.branches[i]?.ratedAmps || Number.POSITIVE_INFINITY)) return;
    day.overloads++;
    overloads++;
  });
  return overloads;
}

export interface Run {
  readonly day: Day;
  readonly drawn: readonly Drawn[];
  readonly limits: VoltageLimits;
  /** Places of the branches whose powers are kept for each step. */
  readonly followed: readonly number[];
  /** Below 1, PV inverters supply reactive power. */
  readonly pvPowerFactor: number;
  readonly onStep?: (done: number) => void;
}

/** Throws FEEDER_DIVERGES. */
export async function runScenario(feeder: Feeder, run: Run): Promise<Scenario> {
  const { day, drawn, limits, followed, onStep } = run;
  const kept = (all: Float64Array) => followed.flatMap((i) => [...all.subarray(3 * i, 3 * i + 3)]);
  const isWhole = (kw: readonly number[]) => kw.length === day.steps && kw.every(Number.isFinite);
  const lists = drawn.flatMap((one) => [
    one.loadKw,
    one.pvKw,
    one.carKw,
    ...[one.batteryKw, one.shiftableKw, one.generatorKw].filter((kw) => kw !== undefined),
  ]);
  assert(drawn.length === feeder.customers.length, 'a market side answers for each home');
  assert(lists.every(isWhole), 'a market side has a power for each step');
  const steps: Step[] = [];
  const branches = feeder.branches.map(() => ({
    ...{ maxAmps: 0, overloads: 0, lossKwh: 0, peakKva: 0 },
    ...{ kwh: [0, 0, 0], kvarh: [0, 0, 0] },
  }));
  const served = drawn.filter((_, i) => feeder.customers[i]?.isSupplied);
  const demands = Array.from({ length: day.steps }, (_, step) => demandOf(run, step));
  await feeder.solve(demands, (flow, step) => {
    const all = (name: keyof Drawn): number =>
      served.reduce((sum, home) => sum + (home[name]?.[step] ?? 0), 0);
    steps.push({
      ...{ sourceKw: flow.sourceKw, sourceKvar: flow.sourceKvar, lossKw: flow.lossKw },
      ...{ loadKw: all('loadKw'), pvKw: all('pvKw'), carKw: all('carKw') },
      ...{ shiftableKw: all('shiftableKw'), generatorKw: all('generatorKw') },
      ...{ batteryKw: all('batteryKw'), overloads: addToBranches(branches, feeder, flow) },
      ...{ branchKw: kept(flow.branchKw), branchKvar: kept(flow.branchKvar) },
      ...voltagesOf(feeder, flow, limits),
      ...unbalanceOf(flow.phasors),
    });
    onStep?.(step + 1);
  });
  return { drawn, steps, branches };
}

/** The day of a scenario in a few numbers. */
export function totalsOf({ steps }: Scenario) {
  const sum = (of: (step: Step) => number): number => steps.reduce((all, s) => all + of(s), 0);
  const most = (of: (step: Step) => number): number => Math.max(...steps.map(of));
  const lossKwh = sum(({ lossKw }) => lossKw) * STEP_HOURS;
  const demandKwh = sum((step) => step.loadKw + step.carKw + step.shiftableKw) * STEP_HOURS;
  const volts = steps.flatMap(({ minVolts, maxVolts }) => [minVolts ?? [], maxVolts ?? []].flat());
  return {
    netExportKwh: -sum(({ sourceKw }) => sourceKw) * STEP_HOURS,
    reactiveKvarh: sum(({ sourceKvar }) => sourceKvar) * STEP_HOURS,
    peakKva: most(({ sourceKw, sourceKvar }) => Math.hypot(sourceKw, sourceKvar)),
    ...{ lossKwh, demandKwh, lossPercent: demandKwh > 0 ? (100 * lossKwh) / demandKwh : null },
    pvKwh: sum(({ pvKw }) => pvKw) * STEP_HOURS,
    generatedKwh: sum(({ generatorKw }) => generatorKw) * STEP_HOURS,
    ...{ pvur: most(({ pvur }) => pvur), vuf: most(({ vuf }) => vuf) },
    meanPvur: sum(({ pvur }) => pvur) / steps.length,
    minVolts: volts.length === 0 ? null : Math.min(...volts),
    maxVolts: volts.length === 0 ? null : Math.max(...volts),
    minPercent: -most(({ minPercent }) => -minPercent),
    maxPercent: most(({ maxPercent }) => maxPercent),
    ...{ under: sum(({ under }) => under), over: sum(({ over }) => over) },
    overloads: sum(({ overloads }) => overloads),
  };
}
export type Totals = ReturnType<typeof totalsOf>;

/** Both scenarios of a day, with all that they came from. */
export interface Compared {
  readonly feeder: Feeder;
  readonly day: Day;
  readonly limits: VoltageLimits;
  readonly followed: Run['followed'];
  readonly scenarios: readonly [alone: Scenario, trading: Scenario];
}

/** Scenario 2 less scenario 1 in each step, percent of rated voltage: least and most of all. */
export function voltageDifferences({ feeder, scenarios: [alone, trading] }: Compared) {
  return alone.steps.map((before, step) => {
    const after = trading.steps[step] ?? before;
    const all = feeder.customers.flatMap(({ ratedVolts, isSupplied }, i) =>
      (isSupplied ? (['lowVolts', 'highVolts'] as const) : []).map(
        (side) => (100 * ((after[side][i] ?? 0) - (before[side][i] ?? 0))) / ratedVolts,
      ),
    );
    return all.length === 0
      ? { least: 0, most: 0 }
      : { least: Math.min(...all), most: Math.max(...all) };
  });
}
