// Papers/003 figures 8 to 11: four plots of one co-simulation, which `busbar sim grid` makes whole.
import { addDefaultDevices } from '../cosim/devices.js';
import { GRID_DEFAULTS as USUAL, gridResult, MAX_STREET_HOMES } from '../cosim/grid.js';
import { INTERNAL_PRICE } from '../cosim/marketSide.js';
import { STREET_KINDS } from '../cosim/street.js';
import type { Result } from '../results/result.js';
import { figure, number, text, type Values, word } from './figure.js';

const parameters = {
  feeder: text('master file of an OpenDSS feeder; default: a synthetic street'),
  homes: number('number of homes in the synthetic street', USUAL.homes, {
    min: 2,
    max: MAX_STREET_HOMES,
    isWhole: true,
  }),
  street: word("synthetic street, tuned to the paper's figures or not", STREET_KINDS),
  market: word('the game, or the auction with devices (slow)', [INTERNAL_PRICE, 'neighbourhood']),
  day: text('PV and cars, in the format of `sim grid --day`; default: generated from the seed'),
  seed: number('random seed for the street, PV and cars', USUAL.seed, {
    min: 0,
    max: 999_999_999,
    isWhole: true,
  }),
  retail: text('what the grid charges per kWh', USUAL.retail),
  feedIn: text('what the grid pays per kWh', USUAL.feedIn),
};

/** All four are mostly asked for together. */
let last: { readonly asked: string; readonly result: Promise<Result> } | undefined;

async function simulate(values: Values<typeof parameters>): Promise<Result> {
  const { retail = USUAL.retail, feedIn = USUAL.feedIn } = values;
  const options = addDefaultDevices({ ...USUAL, ...values, retail, feedIn, batteries: 0 });
  if (options.market === INTERNAL_PRICE) return gridResult(options);
  const { side, alone } = (await import('../cosim/agents.js')).agentSide({ ...options, out: '' });
  return gridResult(options, side, alone);
}

function simulated(values: Values<typeof parameters>): Promise<Result> {
  const asked = JSON.stringify(values);
  if (last?.asked !== asked) last = { asked, result: simulate(values) };
  return last.result;
}

/** `tables`: of the co-simulation, beside the data of the plot. */
const plotted = (
  id: string,
  [chart, title]: readonly [string, string],
  tables: readonly string[],
) =>
  figure({ id, title, parameters }, async (values) => {
    const result = await simulated(values);
    const charts = result.charts.filter(({ name }) => name === chart);
    const kept = result.tables.filter(({ name }) => tables.includes(name));
    return { notes: result.notes, charts, tables: [...kept, ...charts.map(dataOf)] };
  });

/** Its series share their times. */
function dataOf({ name, title, series }: Result['charts'][number]): Result['tables'][number] {
  const columns = ['hour', ...series.map((one) => one.name)].map((of) => ({ name: of, title: of }));
  const rows = (series[0]?.points ?? []).map(([hour], i) => [
    hour,
    ...series.map(({ points }) => points[i]?.[1] ?? null),
  ]);
  return { name, title, columns, rows, isLong: true };
}

export const FEEDER_FIGURES = [
  plotted('003-8', ['loads', 'load of five homes over a day'], []),
  plotted('003-9', ['active-power', 'active power without and with trading'], ['scenarios']),
  plotted('003-10', ['reactive-power', 'reactive power without and with trading'], ['scenarios']),
  plotted('003-11', ['voltage-difference', 'effect of trading on voltages'], []),
];
