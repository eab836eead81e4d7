// The runs of an experiment side by side, as tables and charts.
import { sumOf } from '../../../core/src/amount.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { CHANNEL_TITLES, CHANNELS } from '../demo/energySplit.js';
import { describeForesight } from '../demo/foresight.js';
import { dayTime } from '../demo/show.js';
import { type Chart, type Result, type ResultTable, tableOf } from '../results/result.js';
import { type HomeOutcome, type Outcome, type PeriodOutcome } from './outcome.js';
import type { Peaks, Peak } from '../demo/peaks.js';

export interface NamedOutcome extends Outcome {
  readonly name: string;
  readonly market: string;
  /** The name of the home that cheats. */
  readonly cheat?: string | undefined;
  /** The largest error of homes that know their future; undefined: they use a forecast. */
  readonly foresightError: number | undefined;
}
type Runs = readonly NamedOutcome[];

const kWh = (wh: bigint): number => Number(wh) / 1000;
const priceIn = ({ priceDecimals }: Outcome, units: bigint | undefined): number | null =>
  units === undefined ? null : Number(units) / 10 ** priceDecimals;
const moneyIn = ({ priceDecimals }: Outcome, units: bigint): number =>
  Number(units) / 10 ** (priceDecimals + 3);
const savedBy = ({ gridOnly, bill }: HomeOutcome): bigint => gridOnly - bill;

const hasAny = (runs: Runs, what: 'wear' | 'fuel' | 'storedWh'): boolean =>
  runs.some(({ homes }) => homes.some((home) => home[what] > 0n));

const STORED =
  '"Stored" is the energy left in batteries at the end, beyond their first charge. The bills ' +
  'include its cost but not its use, which matters less the more days a run has.';

const STREET =
  '"Cost" is the bills with wear and fuel, less the stored energy at the feed-in price: compare ' +
  'runs with devices by it. "Alone" is the peak without a market, where batteries and generators ' +
  'serve their own home and loads run as soon as they may.';

export function comparisonOf(runs: Runs, about: Pick<Result, 'title' | 'notes'>): Result {
  const notes = [
    ...about.notes,
    '"Possible" is the most energy that neighbours could sell each other according to their ' +
      'meter readings, in the periods of each market. "Saved" compares with the grid alone, for ' +
      'the same readings, and "gain %" is its share, without rewards, of what all possible ' +
      'trades would save.',
    STREET,
    ...runs.flatMap(noteForesight),
    ...(hasAny(runs, 'storedWh') ? [STORED] : []),
    ...runs.flatMap(troubleOf),
  ];
  const tables = [
    runsTable(runs),
    homesTable(runs),
    periodsTable(runs),
    createBoughtTable(runs),
    createStreetTable(runs),
    ...listCheatTables(runs),
  ];
  return { title: about.title, notes, tables, charts: chartsOf(runs) };
}

/** Without bids, a forecast matters only to the plans of devices. */
function noteForesight({
  name,
  market,
  foresightError,
  hasDevices,
}: NamedOutcome): readonly string[] {
  if (foresightError === undefined || (hasTrait(market, 'sharesByMeter') && !hasDevices)) return [];
  const advice = 'For the results of real homes, set preset = "setup".';
  return [`${name}: ${describeForesight(foresightError)} ${advice}`];
}

const UNITS =
  'A strategy returns energyWh in Wh and a price in currency per kWh, from feedIn to retail; ' +
  'with forecast "own", homes need data from earlier days.';

function troubleOf({ name, suspended, counts, periods }: NamedOutcome): readonly string[] {
  const isIdle =
    periods.some(({ possibleWh }) => possibleWh > 0n) && periods.every(({ tradedWh }) => !tradedWh);
  const refused = Object.entries(counts.refused).map(([code, count]) => `${count} ${code}`);
  return [
    ...(isIdle ? [`${name}: nothing was traded, although trades were possible. ${UNITS}`] : []),
    ...(suspended > 0 ? [`${name}: homes suspended during the run: ${suspended}.`] : []),
    ...(refused.length > 0 ? [`${name}: the chain refused ${refused.join(', ')}.`] : []),
  ];
}

function runsTable(runs: Runs): ResultTable {
  const energy = (name: string, title: string, of: (period: PeriodOutcome) => bigint) => ({
    ...{ name, title: `${title} kWh`, decimals: 2 },
    of: ({ periods }: Outcome) => kWh(sumOf(periods.map(of))),
  });
  const money = (name: string, title: string, of: (home: HomeOutcome) => bigint) => ({
    ...{ name, title, decimals: 2 },
    of: (run: Outcome) => moneyIn(run, sumOf(run.homes.map(of))),
  });
  const stored = {
    ...{ name: 'storedKwh', title: 'stored kWh', decimals: 2 },
    of: ({ homes }: Outcome) => kWh(sumOf(homes.map(({ storedWh }) => storedWh))),
  };
  return tableOf({ name: 'runs', title: 'Runs' }, runs, [
    { name: 'run', title: 'run', of: ({ name }) => name },
    { name: 'market', title: 'market', of: ({ market }) => market },
    energy('possibleKwh', 'possible', ({ possibleWh }) => possibleWh),
    energy('tradedKwh', 'traded', ({ tradedWh }) => tradedWh),
    energy('deliveredKwh', 'delivered', ({ deliveredWh }) => deliveredWh),
    { name: 'price', title: 'price', decimals: 3, of: meanPrice },
    money('bills', 'bills', ({ bill }) => bill),
    money('saved', 'saved', savedBy),
    ...(hasAny(runs, 'wear') ? [money('wear', 'wear', ({ wear }) => wear)] : []),
    ...(hasAny(runs, 'fuel') ? [money('fuel', 'fuel', ({ fuel }) => fuel)] : []),
    ...(hasAny(runs, 'storedWh') ? [stored] : []),
    { name: 'worseOff', title: 'worse off', of: ({ gain }) => gain.worseOff },
    { name: 'gainPercent', title: 'gain %', decimals: 1, of: ({ gain }) => gain.percent ?? null },
    { name: 'suspended', title: 'suspended', of: ({ suspended }) => suspended },
  ]);
}

const createBoughtTable = (runs: Runs): ResultTable =>
  tableOf({ name: 'bought', title: 'Energy that the homes bought' }, runs, [
    { name: 'run', title: 'run', of: ({ name }) => name },
    ...CHANNELS.map((channel) => ({
      name: `${channel}Kwh`,
      title: `${CHANNEL_TITLES[channel]} kWh`,
      decimals: 2,
      of: ({ periods }: Outcome) => kWh(sumOf(periods.map(({ split }) => split[channel].boughtWh))),
    })),
  ]);

function createStreetTable(runs: Runs): ResultTable {
  const createColumn = (name: string, title: string, [when, way]: [keyof Peaks, keyof Peak]) => ({
    name,
    title,
    decimals: 1,
    of: ({ peaks }: Outcome) => Number(peaks[when][way]) / 1000,
  });
  return tableOf({ name: 'street', title: "The street's cost and peaks" }, runs, [
    { name: 'run', title: 'run', of: ({ name }) => name },
    {
      name: 'cost',
      title: 'cost',
      decimals: 2,
      of: (run) => moneyIn(run, sumOf(run.homes.map(({ cost }) => cost))),
    },
    createColumn('peakImportKw', 'peak import kW', ['withMarket', 'importW']),
    createColumn('peakImportAloneKw', 'import alone', ['withoutMarket', 'importW']),
    createColumn('peakExportKw', 'peak export kW', ['withMarket', 'exportW']),
    createColumn('peakExportAloneKw', 'export alone', ['withoutMarket', 'exportW']),
  ]);
}

/** Shows each home that cheats in every run, so that its honest runs stand beside the others. */
function listCheatTables(runs: Runs): readonly ResultTable[] {
  const rows = [...new Set(runs.map(({ cheat }) => cheat))].flatMap((cheat) =>
    runs.flatMap((run) =>
      run.homes.filter(({ name }) => name === cheat).map((home) => ({ run, home })),
    ),
  );
  if (rows.length === 0) return [];
  return [
    tableOf({ name: 'cheats', title: 'Homes that cheat' }, rows, [
      { name: 'home', title: 'home', of: ({ home }) => home.name },
      { name: 'run', title: 'run', of: ({ run }) => run.name },
      {
        name: 'cheats',
        title: 'cheats',
        of: ({ run, home }) => (run.cheat === home.name ? 'yes' : 'no'),
      },
      {
        name: 'saved',
        title: 'saved',
        decimals: 2,
        of: ({ run, home }) => moneyIn(run, savedBy(home)),
      },
      { name: 'credit', title: 'credit', of: ({ home }) => home.credit },
    ]),
  ];
}

function meanPrice(run: Outcome): number | null {
  const tradedWh = sumOf(run.periods.map((one) => one.tradedWh));
  const turnover = sumOf(run.periods.map(({ tradedWh: wh, price = 0n }) => wh * price));
  return tradedWh === 0n ? null : moneyIn(run, turnover) / kWh(tradedWh);
}

interface HomeRow {
  readonly run: Outcome;
  readonly home: HomeOutcome;
}
const FUEL = {
  name: 'fuel',
  title: 'fuel',
  of: ({ run, home }: HomeRow) => moneyIn(run, home.fuel),
};
const STORED_KWH = {
  name: 'storedKwh',
  title: 'stored kWh',
  of: ({ home }: HomeRow) => kWh(home.storedWh),
};

const homesTable = (runs: Runs): ResultTable =>
  tableOf(
    { name: 'homes', title: 'Each home in each run', isLong: true },
    runs.flatMap((run) => run.homes.map((home) => ({ run, home }))),
    [
      { name: 'run', title: 'run', of: ({ run }) => run.name },
      { name: 'home', title: 'home', of: ({ home }) => home.name },
      { name: 'soldKwh', title: 'sold kWh', of: ({ home }) => kWh(home.soldWh) },
      { name: 'boughtKwh', title: 'bought kWh', of: ({ home }) => kWh(home.boughtWh) },
      { name: 'bill', title: 'bill', of: ({ run, home }) => moneyIn(run, home.bill) },
      { name: 'saved', title: 'saved', of: ({ run, home }) => moneyIn(run, savedBy(home)) },
      { name: 'wear', title: 'wear', of: ({ run, home }) => moneyIn(run, home.wear) },
      ...(hasAny(runs, 'fuel') ? [FUEL] : []),
      ...(hasAny(runs, 'storedWh') ? [STORED_KWH] : []),
    ],
  );

const periodsTable = (runs: Runs): ResultTable =>
  tableOf(
    { name: 'periods', title: 'Each period of each run', isLong: true },
    runs.flatMap((run) => run.periods.map((period) => ({ run, ...period }))),
    [
      { name: 'run', title: 'run', of: ({ run }) => run.name },
      { name: 'start', title: 'start', of: ({ startMs }) => dayTime(startMs) },
      { name: 'possibleKwh', title: 'possible kWh', of: (row) => kWh(row.possibleWh) },
      { name: 'tradedKwh', title: 'traded kWh', of: (row) => kWh(row.tradedWh) },
      { name: 'deliveredKwh', title: 'delivered kWh', of: (row) => kWh(row.deliveredWh) },
      { name: 'price', title: 'price', of: ({ run, price }) => priceIn(run, price) },
    ],
  );

function chartsOf(runs: Runs): readonly Chart[] {
  const x = { title: 'time', scale: 'hours' } as const;
  const overTime = (of: (run: Outcome, period: PeriodOutcome) => number | null) =>
    runs.map((run) => {
      const midnight = Math.floor((run.periods[0]?.startMs ?? 0) / DAY_MS) * DAY_MS;
      const hourOf = ({ startMs }: PeriodOutcome) =>
        (startMs + run.periodMs / 2 - midnight) / HOUR_MS;
      const points = run.periods.map((period) => [hourOf(period), of(run, period)] as const);
      return { name: run.name, kind: 'line' as const, points };
    });
  const bars = runs.map((run) => ({
    ...{ name: run.name, kind: 'bars' as const },
    points: run.homes.map((home) => [home.name, moneyIn(run, savedBy(home))] as const),
  }));
  return [
    {
      ...{ name: 'saved', title: 'What each home saved against the grid alone' },
      ...{ x: { title: '' }, y: { title: 'money' }, series: bars },
    },
    {
      ...{ name: 'price', title: 'Mean price between neighbours', x, y: { title: 'per kWh' } },
      series: overTime((run, { price }) => priceIn(run, price)),
    },
    {
      ...{ name: 'delivered', title: 'Delivered between neighbours', x, y: { title: 'kW' } },
      series: overTime((run, { deliveredWh }) => (kWh(deliveredWh) * HOUR_MS) / run.periodMs),
    },
  ];
}
