// The part of a report that shows when the devices ran, and why: a colour a reason.
import { LOAD_NAMES, type LoadName } from '../../../client/src/agent/devices/names.js';
import type { BatteryReason, CarReason } from '../../../client/src/agent/devices/plan.js';
import {
  BATTERY_WORDS,
  CAR_WORDS,
  GENERATOR_WORDS,
  LOAD_WORDS,
} from '../../../client/src/agent/devices/words.js';
import { type DeviceLine, titleDevices } from './deviceLines.js';
import { type DevicePeriod, sumLoadsWh } from './devices.js';
import type { Summary } from './summary.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import {
  BATTERY,
  type FigureSeries,
  GRID,
  INK,
  lighten,
  NEIGHBOURS,
  ROOF,
  renderFigure,
} from '../results/figure.js';
import { renderColumns, renderDetails, renderSection } from './reportParts.js';
import { tabulateDevices } from './tables.js';

const BATTERY_COLOURS: Partial<Record<BatteryReason, string>> = {
  ...{ surplus: ROOF, cheap: GRID, reserve: lighten(BATTERY) },
  ...{ house: BATTERY, dear: lighten(NEIGHBOURS), promise: NEIGHBOURS },
};
const CAR_COLOURS: Partial<Record<CarReason, string>> = {
  ...{ surplus: ROOF, cheap: GRID, bought: NEIGHBOURS, due: BATTERY },
};
/** What it moved although its plan was to rest, or it had none. */
const UNPLANNED = 'balances generation or demand that the plan did not expect';
/** Homes with pictures; the table has all. */
const MOST_SHOWN = 4;

const kilo = (wh: bigint): number => Number(wh) / 1000;

export function deviceParts(summary: Summary): readonly string[] {
  const { devices, periods } = summary;
  if (devices.length === 0) return [];
  const label = (i: number): string => timeOfDay(periods[i]?.startMs ?? 0);
  const shown = (has: (line: DeviceLine) => unknown) =>
    devices.filter((line) => has(line) !== undefined).slice(0, MOST_SHOWN);
  const plots = [
    ...shown(({ battery }) => battery).flatMap((line) => batteryPlots(line, label)),
    ...LOAD_NAMES.flatMap((name) =>
      shown((line) => line[`${name}Wh`]).map((line) => plotLoad(line, name, label)),
    ),
    ...shown(({ generator }) => generator).map((line) => plotGenerator(line, label)),
  ];
  const table = renderDetails(tabulateDevices(summary));
  return [renderSection(titleDevices(devices), [renderColumns(plots), table])];
}

interface Reasons<R extends string> {
  readonly colours: Partial<Record<R, string>>;
  readonly words: Readonly<Record<R, string>>;
  readonly of: (period: DevicePeriod) => readonly [wh: bigint, why: R | undefined];
}

function barsOf<R extends string>(line: DeviceLine, reasons: Reasons<R>): readonly FigureSeries[] {
  const bars = line.periods.map((period) => {
    const [wh, why] = reasons.of(period);
    const colour = why && reasons.colours[why];
    return {
      wh,
      colour: colour ?? lighten(GRID),
      name: why && colour ? reasons.words[why] : UNPLANNED,
    };
  });
  const kinds = new Map(bars.filter(({ wh }) => wh !== 0n).map((bar) => [bar.name, bar.colour]));
  return [...kinds].map(([name, colour]) => ({
    ...{ name, colour, kind: 'bars' },
    values: bars.map((bar) => (bar.name === name && bar.wh !== 0n ? kilo(bar.wh) : undefined)),
  }));
}

/** What house and roof alone had over. */
const overOf = ({ periods }: DeviceLine): FigureSeries => ({
  ...{ name: 'surplus of the home (below 0: demand)', colour: INK, kind: 'line' },
  values: periods.map((one) =>
    kilo(one.exportWh - one.importWh + one.batteryWh + one.generatorWh + sumLoadsWh(one)),
  ),
});

function batteryPlots(line: DeviceLine, label: (i: number) => string): readonly string[] {
  const bars = barsOf(line, {
    ...{ colours: BATTERY_COLOURS, words: BATTERY_WORDS },
    of: ({ batteryWh, batteryWhy }) => [batteryWh, batteryWhy],
  });
  const values = line.periods.map(({ storedWh }) => kilo(storedWh));
  return [
    renderFigure({
      title: `Battery of ${line.home}: when it charged and discharged (below 0), and why`,
      ...{ unit: 'kWh per period', label, isStacked: true, series: [...bars, overOf(line)] },
    }),
    renderFigure({
      ...{ title: `Energy stored in the battery of ${line.home}`, unit: 'kWh', label },
      series: [{ name: 'at the end of the period', colour: BATTERY, kind: 'line', values }],
    }),
  ];
}

const LOAD_TITLES: Readonly<Record<LoadName, string>> = {
  car: 'Car',
  heatPump: 'Heat pump',
  appliance: 'Appliance',
};

function plotLoad(line: DeviceLine, name: LoadName, label: (i: number) => string): string {
  const bars = barsOf(line, {
    colours: CAR_COLOURS,
    words: name === 'car' ? CAR_WORDS : LOAD_WORDS,
    of: (period) => [period[`${name}Wh`], period[`${name}Why`]],
  });
  const verb = name === 'car' ? 'charged' : 'ran';
  return renderFigure({
    title: `${LOAD_TITLES[name]} of ${line.home}: when it ${verb}, and why`,
    ...{ unit: 'kWh per period', label, isStacked: true, series: [...bars, overOf(line)] },
  });
}

function plotGenerator(line: DeviceLine, label: (i: number) => string): string {
  const bars = barsOf(line, {
    colours: { house: BATTERY, promise: NEIGHBOURS, dear: lighten(NEIGHBOURS) },
    words: GENERATOR_WORDS,
    of: ({ generatorWh, generatorWhy }) => [generatorWh, generatorWhy],
  });
  return renderFigure({
    title: `Generator of ${line.home}: when it ran (below 0), and why`,
    ...{ unit: 'kWh per period', label, isStacked: true, series: [...bars, overOf(line)] },
  });
}
