// What each market gives its households on measured data: real agents and chain rules, with the
// forecast that ships and the parameters of `busbar setup`.
//   npm run bench -- markets [--study gains,faults,cheats,devices] [--markets call,uniform]
//     [--data gsy,summer,winter,spring|FILE] [--days 8-21 | --half 1|2] [--homes N] [--seed N]
//     [--param NAME=VALUE]... [--module NAME=on|off]... [--folder ../shared/data]
//     [--cheat exporter,H01] [--batteries N] [--generators N] [--cars N] [--device NAME=VALUE]...
// docs/markets/README.md describes the studies.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { sumOf, least } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { MAX_DATA_HOMES } from '../../core/src/limits.js';
import { hasParam, MARKET_PARAMS, PARAM_NAMES } from '../../core/src/markets.js';
import { type Mechanism, TRADING_MECHANISMS } from '../../core/src/mechanisms.js';
import { DAY_MS } from '../../core/src/time.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import { equip, parseDeviceChanges } from '../../lab/src/demo/equip.js';
import type { Profiles } from '../../lab/src/demo/profiles.js';
import { readDays } from '../../lab/src/experiments/days.js';
import { type Outcome, outcomeOf } from '../../lab/src/experiments/outcome.js';
import { trade, type Traded } from '../../lab/src/experiments/trade.js';
import { mechanismOf, periodMsOf } from '../../lab/src/network/genesis.js';
import { Working } from '../../lab/src/results/working.js';
import { wholeOption } from '../../operator/src/arguments.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { spanOf } from '../../formats/src/portal/gaps.js';
import { marketJson, type Settings, setting } from '../../operator/src/genesis/genesisMarket.js';
import { ForecastCache } from './support/forecastCache.js';
import { type Cheat, type FaultPlan, findCheat } from '../../lab/src/experiments/faults.js';
import { parseChoice } from './support/options.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';

const DATA_SETS: Readonly<Record<string, string>> = {
  gsy: 'gsy-rebase-20/community20_30days_15min.csv',
  summer: 'citylearn-2022/fontana17_summer_15min_derived.csv',
  winter: 'citylearn-2022/fontana17_winter_15min_derived.csv',
  spring: 'citylearn-2022/fontana17_spring_15min_derived.csv',
};
const PRICES = { retail: '0.30', feedIn: '0.08' };
const FAULTS: FaultPlan = { lostReveals: 0.02, outages: 3 };
const OVERSTATING: readonly Omit<Cheat, 'home'>[] = [{ factor: 1.5 }, { factor: 3 }];
/** The cheat knows which bids it will miss, which is more than any real one does. */
const WITHHOLDING: Omit<Cheat, 'home'> = { withholds: 'missed' };
/** A cheat's gain is also shown for the first days alone. */
const SHORT_DAYS = 4;

const { values } = parseArgs({
  options: {
    folder: { type: 'string', default: '../shared/data' },
    data: { type: 'string' },
    days: { type: 'string' },
    half: { type: 'string' },
    markets: { type: 'string' },
    param: { type: 'string', multiple: true, default: [] },
    module: { type: 'string', multiple: true, default: [] },
    homes: { type: 'string' },
    study: { type: 'string', default: 'gains' },
    batteries: { type: 'string', default: '4' },
    generators: { type: 'string', default: '1' },
    cars: { type: 'string', default: '0' },
    device: { type: 'string', multiple: true, default: [] },
    seed: { type: 'string', default: '1' },
    cheat: { type: 'string', default: 'exporter,importer' },
  },
});
const seed = wholeOption('--seed', { min: 0, max: 999_999_999 })(values.seed);
const chosen = values.markets?.split(',').map(mechanismOf);
const mechanisms = chosen ?? TRADING_MECHANISMS;
const working = new Working();

interface Street {
  readonly title: string;
  readonly profilesIn: (periodMs: number) => Profiles;
  readonly cache: ForecastCache;
  /** Runs without faults and devices, which two studies need. */
  readonly honest: Map<Mechanism, Traded>;
}

function selectDays(count: number): readonly [first: number, last: number] {
  const middle = Math.floor(count / 2);
  if (values.half !== undefined)
    return wholeOption('--half', { min: 1, max: 2 })(values.half) === 1
      ? [1, middle]
      : [middle + 1, count];
  const [first = 1, last = first] = (values.days ?? `1-${count}`)
    .split('-')
    .map(wholeOption('--days', { min: 1, max: count }));
  return [first, last];
}

function readStreet(name: string): Street {
  const known = DATA_SETS[name];
  const file = known === undefined ? name : join(values.folder, known);
  const data = readData(file, undefined);
  const { fromMs, toMs } = spanOf(data);
  const [day, last] = selectDays(Math.round((toMs - fromMs) / DAY_MS));
  const homes =
    values.homes === undefined
      ? undefined
      : wholeOption('--homes', { min: 2, max: MAX_DATA_HOMES })(values.homes);
  const read = new Map<number, Profiles>();
  return {
    title: `${name}, days ${day} to ${last}`,
    honest: new Map(),
    cache: new ForecastCache(file),
    profilesIn(periodMs) {
      const profiles =
        read.get(periodMs) ?? readDays(data, { day, days: last - day + 1, homes }, periodMs);
      read.set(periodMs, profiles);
      return profiles;
    },
  };
}

const readPairs = (option: 'param' | 'module' | 'device'): Settings =>
  values[option].reduce<Settings>((all, text) => setting(`--${option}`)(text, all), []);

/** Leaves out parameters that the mechanism does not have. */
function readSettings(option: 'param' | 'module', mechanism: Mechanism): Settings {
  return readPairs(option).filter(([file]) => {
    const name = PARAM_NAMES.find((one) => MARKET_PARAMS[one].file === file);
    return name === undefined || hasParam(mechanism, name);
  });
}

interface Variant extends FaultPlan {
  readonly addDevices?: (profiles: Profiles) => Profiles;
}

async function run(street: Street, mechanism: Mechanism, variant?: Variant): Promise<Traded> {
  const known = variant === undefined && street.honest.get(mechanism);
  if (known) return known;
  const [param, module] = [readSettings('param', mechanism), readSettings('module', mechanism)];
  const overrides = marketJson('spot', { mechanism, ...PRICES, param, module });
  const plain = street.profilesIn(periodMsOf(mechanism));
  const profiles = variant?.addDevices?.(plain) ?? plain;
  const traded = await trade({
    ...variant,
    market: { preset: 'setup', ...PRICES, ...overrides },
    profiles,
    taste: { seed, error: 0 },
    forecast: ownForecast,
    wrapForecast(forecast, home) {
      const hasDevices = profiles.homes.some(({ name, devices }) => name === home && devices);
      return street.cache.wrap(forecast, hasDevices ? `${home}+` : home);
    },
    onSettled: (done) => working.show(`${mechanism}, periods`, done, profiles.periods),
  });
  working.end();
  street.cache.save();
  if (variant === undefined) street.honest.set(mechanism, traded);
  return traded;
}

function printRow([name = '', ...cells]: readonly (string | number)[]): void {
  console.log(
    `| ${`${name}`.padEnd(13)} | ${cells.map((one) => `${one}`.padStart(13)).join(' | ')} |`,
  );
}

const formatMoney = ({ priceDecimals }: Pick<Outcome, 'priceDecimals'>, units: bigint): string =>
  (Number(units) / 10 ** (priceDecimals + 3)).toFixed(2);

const formatPercent = (part: bigint, whole: bigint): string =>
  whole === 0n ? '-' : ((100 * Number(part)) / Math.abs(Number(whole))).toFixed(1);

const isSealed = (mechanism: Mechanism): boolean => hasTrait(mechanism, 'sealsBids');

async function printGains(street: Street, faults?: FaultPlan): Promise<void> {
  printRow([
    'market',
    'saved',
    'gain %',
    'worse off',
    'suspended',
    'by contract %',
    'least credit',
  ]);
  for (const mechanism of faults ? mechanisms.filter(isSealed) : mechanisms) {
    const outcome = outcomeOf(await run(street, mechanism, faults));
    const { gain, periods, homes, suspended } = outcome;
    const possibleWh = sumOf(periods.map((one) => one.possibleWh));
    printRow([
      mechanism,
      formatMoney(outcome, gain.saved),
      gain.percent?.toFixed(1) ?? '-',
      gain.worseOff,
      suspended,
      formatPercent(sumOf(periods.map((one) => one.byContractWh)), possibleWh),
      Math.min(...homes.map(({ credit }) => credit)),
    ]);
  }
}

/** What a home saved in the first days, and in all. */
function computeSavings({ periods, market }: Traded, home: number): readonly [bigint, bigint] {
  const saved = periods.map(
    ({ bills }) => (bills[home]?.money ?? 0n) - (bills[home]?.gridOnly ?? 0n),
  );
  return [sumOf(saved.slice(0, (SHORT_DAYS * DAY_MS) / Number(market.periodMs))), sumOf(saved)];
}

async function printCheats(street: Street): Promise<void> {
  console.log(`What a cheat gains over bidding honestly, in ${SHORT_DAYS} days and in all`);
  printRow(['market', 'home', 'saved, honest', '1.5 times', '3 times', 'withholds']);
  for (const mechanism of mechanisms.filter((one) => hasParam(one, 'minOrderWh'))) {
    const honest = await run(street, mechanism);
    const profiles = street.profilesIn(periodMsOf(mechanism));
    for (const home of new Set(values.cheat.split(',').map((one) => findCheat(profiles, one)))) {
      const index = profiles.homes.indexOf(home);
      const before = computeSavings(honest, index);
      const amounts = [before];
      for (const way of isSealed(mechanism) ? [...OVERSTATING, WITHHOLDING] : OVERSTATING) {
        const cheated = await run(street, mechanism, { cheat: { home: home.name, ...way } });
        const [early, all] = computeSavings(cheated, index);
        amounts.push([early - before[0], all - before[1]]);
      }
      const cells = amounts.map((pair) => pair.map((one) => formatMoney(honest, one)).join(' '));
      printRow([mechanism, home.name, ...cells]);
    }
  }
}

const readCount = (name: 'batteries' | 'generators' | 'cars'): number =>
  wholeOption(`--${name}`, { min: 0, max: MAX_DATA_HOMES })(values[name]);

/** Each row is compared with `metered`, and that with `metered` without sales from batteries. */
async function printDevices(street: Street): Promise<void> {
  const counts = {
    batteries: readCount('batteries'),
    generators: readCount('generators'),
    cars: readCount('cars'),
  };
  const given = parseDeviceChanges(readPairs('device'));
  const addDevices = (profiles: Profiles, sellToNeighbours = true): Profiles =>
    equip(profiles, counts, {
      ...given,
      ...(counts.batteries > 0 && { battery: { sellToNeighbours, ...given.battery } }),
      ...(counts.generators > 0 && { generator: { costPerKwh: '0.22', ...given.generator } }),
    });
  const { homes } = addDevices(street.profilesIn(periodMsOf('metered')));
  const printComparison = (name: string, outcome: Outcome, base: Outcome): void => {
    const gains = outcome.homes.map(({ cost }, i) => present(base.homes[i], 'a home').cost - cost);
    const findLeast = (isOwner: boolean): string => {
      const own = gains.filter((_, i) => (homes[i]?.devices !== undefined) === isOwner);
      return own.length === 0 ? '-' : formatMoney(outcome, own.reduce(least));
    };
    const cost = sumOf(outcome.homes.map((one) => one.cost));
    const { withMarket, withoutMarket } = outcome.peaks;
    const peaks = (['importW', 'exportW'] as const).map((way) =>
      [withMarket, withoutMarket].map((one) => (Number(one[way]) / 1000).toFixed(1)).join(' '),
    );
    const percent = formatPercent(sumOf(gains), cost + sumOf(gains));
    printRow([
      name,
      formatMoney(outcome, cost),
      percent,
      findLeast(true),
      findLeast(false),
      ...peaks,
    ]);
  };
  console.log(
    'The least gain of an owner and of another home; peaks in kW with and without a market',
  );
  printRow(['market', 'cost', '% less', 'owner', 'other home', 'peak import', 'peak export']);
  const keeping = await run(street, 'metered', { addDevices: (one) => addDevices(one, false) });
  const metered = outcomeOf(await run(street, 'metered', { addDevices }));
  printComparison('metered', metered, outcomeOf(keeping));
  for (const mechanism of chosen ?? (['call', 'uniform'] as const))
    if (mechanism !== 'metered')
      printComparison(mechanism, outcomeOf(await run(street, mechanism, { addDevices })), metered);
}

const STUDIES: Readonly<Record<string, (street: Street) => Promise<void>>> = {
  gains: printGains,
  faults: (street) => printGains(street, FAULTS),
  cheats: printCheats,
  devices: printDevices,
};

const studies = values.study
  .split(',')
  .map((name) => parseChoice('study', name, Object.keys(STUDIES)));
for (const name of values.data?.split(',') ?? Object.keys(DATA_SETS)) {
  const street = readStreet(name);
  for (const study of studies) {
    console.log(`\n${street.title}: ${study}`);
    await STUDIES[study]?.(street);
  }
}
