// The tables of a co-simulation: table 2 of papers/003 with its printed values beside ours, what
// else a grid company asks, and the long ones by step, by customer and by branch.
import { MAX_COSIM_ROWS } from '../../../core/src/limits.js';
import { clockOf } from '../powerFlow/feeder.js';
import { type ColumnOf, type ResultTable, tableOf } from '../results/result.js';
import { type Part, spanOf } from './day.js';
import type { Drawn, Traded } from './marketSide.js';
import { type BranchDay, type Compared, type Step, type Totals, totalsOf } from './physics.js';

type Measure = readonly [title: string, total: keyof Totals, printed?: readonly number[]];

/** The last row contradicts itself in the paper: 8.865 is probably meant. */
const TABLE_2: readonly Measure[] = [
  ['net export kWh', 'netExportKwh', [40.06, 59.12, 19.06]],
  ['reactive energy kvarh', 'reactiveKvarh', [41.07, 34.85, -6.22]],
  ['maximum complex power kVA', 'peakKva', [148.73, 149.32, 0.59]],
  ['active losses %', 'lossPercent', [3.33, 3.4, 0.07]],
  ['voltage unbalance PVUR %', 'pvur', [8.866, 8.665, -0.001]],
];

const MORE: readonly Measure[] = [
  ['load and cars kWh', 'demandKwh'],
  ['PV kWh', 'pvKwh'],
  ['losses kWh', 'lossKwh'],
  ['lowest voltage V', 'minVolts'],
  ['highest voltage V', 'maxVolts'],
  ['lowest voltage % of rated', 'minPercent'],
  ['highest voltage % of rated', 'maxPercent'],
  ['mean PVUR of the worst bus %', 'meanPvur'],
  ['voltage unbalance VUF %', 'vuf'],
  ['controllable generators kWh', 'generatedKwh'],
];

function compare(
  [alone, trading]: readonly Totals[],
  decimals: number,
): readonly ColumnOf<Measure>[] {
  const difference = ([, total]: Measure): number | null => {
    const [first = null, second = null] = [alone?.[total], trading?.[total]];
    return first === null || second === null ? null : second - first;
  };
  return [
    { name: 'measure', title: '', of: ([title]) => title },
    { name: 'scenario1', title: 'scenario 1', decimals, of: ([, of]) => alone?.[of] ?? null },
    { name: 'scenario2', title: 'scenario 2', decimals, of: ([, of]) => trading?.[of] ?? null },
    { name: 'difference', title: 'difference', decimals, of: difference },
  ];
}

function shortTables({ scenarios, limits }: Compared): ResultTable[] {
  const totals = scenarios.map(totalsOf);
  const printed = (name: string, title: string, i: number): ColumnOf<Measure> => ({
    ...{ name, title },
    of: ([, , values]) => values?.[i] ?? null,
  });
  const breaches: readonly Measure[] = [
    [`customer-steps below -${limits.under} %`, 'under'],
    [`customer-steps above +${limits.over} %`, 'over'],
    ['branch-steps overloaded', 'overloads'],
  ];
  return [
    tableOf({ name: 'scenarios', title: 'Without (1) and with (2) trading' }, TABLE_2, [
      ...compare(totals, 3),
      printed('paper1', 'paper 1', 0),
      printed('paper2', 'paper 2', 1),
      printed('paperDifference', 'paper difference', 2),
    ]),
    tableOf({ name: 'totals', title: 'Energy and voltage' }, MORE, compare(totals, 2)),
    tableOf({ name: 'limits', title: 'Beyond the limits' }, breaches, compare(totals, 0)),
  ];
}

const column = <Row>(name: string, of: ColumnOf<Row>['of']): ColumnOf<Row> => ({
  name,
  title: name,
  of,
});

/** Each column twice: lossKw1 and lossKw2. */
const twice = <Row>(name: string, of: (row: Row, scenario: 0 | 1) => number | null | undefined) =>
  ([0, 1] as const).map((i) => column<Row>(`${name}${i + 1}`, (row) => of(row, i) ?? null));

const OF_STEPS = [
  ...(['sourceKw', 'sourceKvar', 'lossKw', 'loadKw', 'pvKw', 'carKw', 'batteryKw'] as const),
  ...(['minVolts', 'maxVolts', 'pvur', 'vuf', 'under', 'over', 'overloads'] as const),
  ...(['shiftableKw', 'generatorKw'] as const),
] satisfies (keyof Step)[];

/** How many steps, from the first on, the table of the customers holds. */
export const stepsOfCustomers = ({ feeder, day }: Compared): number =>
  Math.min(day.steps, Math.floor(MAX_COSIM_ROWS / feeder.customers.length));

const whenOf = (day: Part): readonly ColumnOf<{ step: number }>[] => [
  column('period', ({ step }) => day.firstStep + step + 1),
  column('time', ({ step }) => clockOf(spanOf(day.firstStep + step).fromMinute)),
];

function stepTables(compared: Compared, traded: Traded): ResultTable[] {
  const { feeder, day, scenarios } = compared;
  const steps = Array.from({ length: day.steps }, (_, step) => ({ step }));
  const when = whenOf(day);
  const each = steps
    .slice(0, stepsOfCustomers(compared))
    .flatMap(({ step }) => feeder.customers.map((_, home) => ({ step, home })));
  type At = (typeof each)[number];
  const findDeviceKw = ({ step, home }: At, i: 0 | 1, name: keyof Drawn): number =>
    scenarios[i].drawn[home]?.[name]?.[step] ?? 0;
  return [
    tableOf({ name: 'steps', title: 'Each step', isLong: true }, steps, [
      ...when,
      column('price', ({ step }) => traded.price[step] ?? null),
      column('tradedKw', ({ step }) => traded.tradedKw[step] ?? null),
      ...OF_STEPS.flatMap((name) =>
        twice<{ step: number }>(name, ({ step }, i) => scenarios[i].steps[step]?.[name]),
      ),
    ]),
    tableOf<At>({ name: 'customers', title: 'Each customer in each step', isLong: true }, each, [
      ...when,
      column('customer', ({ home }) => feeder.customers[home]?.name ?? ''),
      ...(['lowVolts', 'highVolts'] as const).flatMap((name) =>
        twice<At>(name, ({ step, home }, i) => scenarios[i].steps[step]?.[name][home]),
      ),
      ...(['loadKw', 'pvKw', 'carKw'] as const).flatMap((name) =>
        twice<At>(name, ({ step, home }, i) => scenarios[i].drawn[home]?.[name][step]),
      ),
      column('batteryKw2', (at) => findDeviceKw(at, 1, 'batteryKw')),
      column('batteryKw1', (at) => findDeviceKw(at, 0, 'batteryKw')),
      ...(['shiftableKw', 'generatorKw'] as const).flatMap((name) =>
        twice<At>(name, (at, i) => findDeviceKw(at, i, name)),
      ),
    ]),
  ];
}

const MAX_OVERLOADED_SHOWN = 10;

function branchTables({ feeder, scenarios }: Compared): ResultTable[] {
  const rows = feeder.branches.map((branch, i) => ({
    ...branch,
    days: scenarios.map(({ branches }) => branches[i] as BranchDay),
  }));
  type Row = (typeof rows)[number];
  const loading = ({ days, ratedAmps }: Row): number =>
    Math.max(...days.map(({ maxAmps }) => maxAmps)) / ratedAmps;
  const worst = rows
    .filter(({ days }) => days.some(({ overloads }) => overloads > 0))
    .sort((a, b) => loading(b) - loading(a))
    .slice(0, MAX_OVERLOADED_SHOWN);
  const of = (name: 'maxAmps' | 'overloads' | 'peakKva' | 'lossKwh', title: string) =>
    twice<Row>(name, ({ days }, i) => days[i]?.[name]).map((one, i) => ({
      ...{ ...one, title: `${title} ${i + 1}`, decimals: 0 },
    }));
  const first: readonly ColumnOf<Row>[] = [
    column('branch', ({ name }) => name),
    { name: 'ratedAmps', title: 'rated A', decimals: 0, of: ({ ratedAmps }) => ratedAmps },
    ...[...of('maxAmps', 'highest A'), ...of('overloads', 'steps')],
  ];
  const byPhase = (['kwh', 'kvarh'] as const).flatMap((name) =>
    [...'ABC'].flatMap((k, at) => twice<Row>(name + k, ({ days }, i) => days[i]?.[name][at])),
  );
  const all = [...first, ...of('peakKva', 'kVA'), ...of('lossKwh', 'losses kWh'), ...byPhase];
  const overloaded = tableOf({ name: 'overloads', title: 'The most overloaded' }, worst, first);
  return [
    ...(worst.length === 0 ? [] : [overloaded]),
    tableOf({ name: 'branches', title: 'Each line and transformer', isLong: true }, rows, all),
  ];
}

function followedTables({ feeder, day, followed, scenarios }: Compared): ResultTable[] {
  if (followed.length === 0) return [];
  const rows = scenarios[0].steps.flatMap((_, step) =>
    followed.map((branch, at) => ({ step, branch, at })),
  );
  type Row = (typeof rows)[number];
  const byPhase = (name: string, of: 'branchKw' | 'branchKvar') =>
    [...'ABC'].flatMap((phase, k) =>
      twice<Row>(name + phase, ({ step, at }, i) => scenarios[i].steps[step]?.[of][3 * at + k]),
    );
  return [
    tableOf<Row>({ name: 'branch-steps', title: 'Branches in each step', isLong: true }, rows, [
      ...whenOf(day),
      column('branch', ({ branch }) => feeder.branches[branch]?.name ?? ''),
      ...[...byPhase('kw', 'branchKw'), ...byPhase('kvar', 'branchKvar')],
    ]),
  ];
}

export const tablesOf = (compared: Compared, traded: Traded): readonly ResultTable[] => [
  ...shortTables(compared),
  ...stepTables(compared, traded),
  ...branchTables(compared),
  ...followedTables(compared),
];
