// What a co-simulation comes to: its tables and plots, and sentences on what was run, what in it
// is stand-in data, and how far the comparison with papers/003 goes.
import { clockOf } from '../powerFlow/feeder.js';
import type { Result } from '../results/result.js';
import { chartsOf } from './charts.js';
import { CHARGER_KW, spanOf, STEP_HOURS, STEPS_PER_DAY } from './day.js';
import type { Traded } from './marketSide.js';
import { type Compared, voltageDifferences } from './physics.js';
import { stepsOfCustomers, tablesOf } from './tables.js';

/** Where the inputs come from, as words within a sentence. */
export interface Origins {
  readonly feeder: string;
  readonly equipment: string;
  readonly pvPowerFactor: number;
  /** The street is the one that was tuned to the paper. */
  readonly isTuned: boolean;
}

const MAX_NAMED = 10;

function namesOf(all: readonly { readonly name: string }[]): string {
  const names = all.slice(0, MAX_NAMED).map(({ name }) => name);
  return `${all.length} (${names.join(', ')}${all.length > MAX_NAMED ? ', ...' : ''})`;
}

function inputNotes({ feeder, day }: Compared, origins: Origins): string[] {
  const { customers, branches, generators, engine } = feeder;
  const cut = customers.filter(({ isSupplied }) => !isSupplied);
  const flat = customers.filter(({ shape }) => shape === undefined);
  const roofs = day.homes.filter(({ pvRatingKw }) => pvRatingKw > 0);
  const ratedKw = roofs.reduce((sum, { pvRatingKw }) => sum + pvRatingKw, 0);
  const cars = day.homes.filter(({ carKwh }) => carKwh > 0);
  return [
    `Feeder: ${origins.feeder}; ${customers.length} customers, ${branches.length} branches, ` +
      `solved by ${engine === 'sweep' ? 'the built-in sweep solver' : 'OpenDSS'}.`,
    cut.length === 0
      ? 'Customers without supply: none.'
      : `Customers without supply: ${namesOf(cut)}. They are at 0 V, draw and trade nothing, ` +
        'and do not count as under-voltage.',
    flat.length > 0 && `Loads without a load shape, constant all day: ${namesOf(flat)}.`,
    generators > 0 &&
      `Generators of the feeder itself: ${generators}. They follow their shapes and do not trade.`,
    `PV and cars are synthetic, ${origins.equipment}: ${roofs.length} roofs with ` +
      `${ratedKw.toFixed(0)} kW in total under the same clear sky, and ${cars.length} cars with ` +
      `${cars.length * CHARGER_KW} kW of chargers, charging on arrival unless flexible.`,
    origins.pvPowerFactor < 1 &&
      `PV inverters supply reactive power, at a power factor of ${origins.pvPowerFactor}.`,
    origins.isTuned &&
      "This street's loads, PV ratings and PV power factor were tuned to the paper's scenario 1, " +
        'so agreement with it is no evidence; --street demo is not tuned.',
  ].filter((note) => note !== false);
}

function outcomeNotes(compared: Compared, traded: Traded): string[] {
  const { day } = compared;
  const tradedKwh = traded.tradedKw.reduce((sum, kw) => sum + kw * STEP_HOURS, 0);
  const sizes = voltageDifferences(compared).map(({ least, most }) => Math.max(-least, most));
  const largest = Math.max(...sizes);
  const [size, step] = [largest.toFixed(3), day.firstStep + sizes.indexOf(largest)];
  const effect =
    Number(size) === 0
      ? 'No voltage differs between the scenarios'
      : `Voltages differ by at most ${size} % of rated, at ${clockOf(spanOf(step).fromMinute)}`;
  const listed = stepsOfCustomers(compared);
  const rest = `customers.csv ends after ${listed} periods to limit its size; use --from for more.`;
  return [
    ...(listed < day.steps ? [rest] : []),
    `Neighbours trade ${tradedKwh.toFixed(1)} kWh. ${effect}.`,
    'Trading affects the power flow only if homes change their behaviour: payments alone move ' +
      'no power.',
    'The paper (papers/003, table 2) ran a whole day on the IEEE European LV feeder, with PV ' +
      'and cars that are not published. Compare signs and sizes of the differences; close values ' +
      "prove nothing. The paper's PVUR row is inconsistent: 8.865 is probably meant.",
    'Losses in % are relative to the energy of loads and cars; the paper does not state its ' +
      'own basis.',
  ];
}

export function reportOf(compared: Compared, traded: Traded, origins: Origins): Result {
  const { firstStep, steps } = compared.day;
  const [from, to] = [firstStep, firstStep + steps].map((step) => clockOf(spanOf(step).fromMinute));
  const part = steps === STEPS_PER_DAY ? 'one day' : `${from} to ${to}`;
  return {
    title: `Market and feeder together: ${part} in steps of 5 minutes`,
    notes: [...inputNotes(compared, origins), ...traded.notes, ...outcomeNotes(compared, traded)],
    tables: tablesOf(compared, traded),
    charts: chartsOf(compared, traded),
  };
}
