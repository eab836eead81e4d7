// The plots of a co-simulation. The first four are figures 8 to 11 of papers/003.
import type { Chart, Series } from '../results/result.js';
import { STEP_HOURS } from './day.js';
import type { Traded } from './marketSide.js';
import { type Compared, type Step, voltageDifferences } from './physics.js';

const HOMES_SHOWN = 5;
const SCENARIOS = ['without trading', 'with trading'];

export function chartsOf(compared: Compared, traded: Traded): readonly Chart[] {
  const { feeder, day, scenarios, limits } = compared;
  const line = (name: string, values: readonly (number | null)[], isDashed = false): Series => ({
    ...{ name, kind: isDashed ? 'dashed' : values.length === 1 ? 'marked' : 'line' },
    points: values.map((value, step) => [(day.firstStep + step) * STEP_HOURS, value]),
  });
  const both = (of: (step: Step) => number | null, what = ''): Series[] =>
    scenarios.map(({ steps }, i) => line(`${what}${SCENARIOS[i]}`, steps.map(of), i === 1));
  const chart = (name: string, [title, y]: [string, string], series: readonly Series[]): Chart => ({
    ...{ name, title, series },
    ...{ x: { title: 'time of day', scale: 'hours' }, y: { title: y } },
  });
  const homes = day.homes.filter((_, i) => feeder.customers[i]?.isSupplied).slice(0, HOMES_SHOWN);
  const differences = voltageDifferences(compared);
  const [most, least] = [differences.map((one) => one.most), differences.map((one) => one.least)];
  const loads = homes.map(({ name, loadKw }) => line(name, loadKw));
  const [kw, kvar] = [both(({ sourceKw }) => sourceKw), both(({ sourceKvar }) => sourceKvar)];
  const losses = both(({ lossKw }) => lossKw);
  const price = chart(
    'price',
    ['Price between neighbours', 'per kWh'],
    [line('price', traded.price)],
  );
  const range = `Voltage of customers (limits: ${100 - limits.under} to ${100 + limits.over} %)`;
  return [
    chart('loads', ['Load of the first homes, without PV and car', 'kW'], loads),
    chart('active-power', ['Active power into the feeder', 'kW'], kw),
    chart('reactive-power', ['Reactive power into the feeder', 'kvar'], kvar),
    chart(
      'voltage-difference',
      ['Voltage with trading minus voltage without', '% of rated voltage'],
      [line('highest of all customers', most), line('lowest of all customers', least)],
    ),
    chart(
      'voltages',
      [range, '% of rated voltage'],
      [
        ...both(({ maxPercent }) => maxPercent, 'highest, '),
        ...both(({ minPercent }) => minPercent, 'lowest, '),
      ],
    ),
    chart('losses', ['Losses in lines and transformers', 'kW'], losses),
    { ...price, y: { ...price.y, min: 0 } },
    chart('traded-power', ['Traded between neighbours', 'kW'], [line('traded', traded.tradedKw)]),
  ];
}
