// What each market gives its households on measured data: real agents and chain rules, with the
// forecast that ships and the parameters of `busbar setup`.
//   npm run bench -- markets [--data gsy,summer,winter,spring|FILE] [--days 8-21 | --half 1|2]
//     [--markets call,uniform] [--param NAME=VALUE]... [--module NAME=on|off]... [--homes N]
//     [--batteries N] [--seed N] [--cheat auto|H01,H02] [--folder ../shared/data]
// With --cheat, each named home then bids three times its energy, by default on gsy days 8 to 21.
// `auto` names the homes with the most export and the most import.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { sumOf } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { ProtocolError } from '../../core/src/errors.js';
import { MAX_DATA_HOMES } from '../../core/src/limits.js';
import { hasParam, MARKET_PARAMS, PARAM_NAMES } from '../../core/src/markets.js';
import { type Mechanism, TRADING_MECHANISMS } from '../../core/src/mechanisms.js';
import { DAY_MS } from '../../core/src/time.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import { equip } from '../../lab/src/demo/equip.js';
import { boasting } from '../../lab/src/demo/foresight.js';
import type { Profiles } from '../../lab/src/demo/profiles.js';
import { readDays } from '../../lab/src/experiments/days.js';
import { type Outcome, outcomeOf } from '../../lab/src/experiments/outcome.js';
import { trade } from '../../lab/src/experiments/trade.js';
import { mechanismOf, periodMsOf } from '../../lab/src/network/genesis.js';
import { Working } from '../../lab/src/results/working.js';
import { wholeOption } from '../../operator/src/arguments.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { spanOf } from '../../formats/src/portal/gaps.js';
import { marketJson, type Settings, setting } from '../../operator/src/genesis/genesisMarket.js';
import { ForecastCache } from './support/forecastCache.js';

const DATA_SETS: Readonly<Record<string, string>> = {
  gsy: 'gsy-rebase-20/community20_30days_15min.csv',
  summer: 'citylearn-2022/fontana17_summer_15min_derived.csv',
  winter: 'citylearn-2022/fontana17_winter_15min_derived.csv',
  spring: 'citylearn-2022/fontana17_spring_15min_derived.csv',
};
const PRICES = { retail: '0.30', feedIn: '0.08' };
const NO_DEVICES = { cars: 0, heatPumps: 0, appliances: 0, generators: 0 };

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
    batteries: { type: 'string', default: '0' },
    seed: { type: 'string', default: '1' },
    cheat: { type: 'string' },
  },
});
const seed = wholeOption('--seed', { min: 0, max: 999_999_999 })(values.seed);
const batteries = wholeOption('--batteries', { min: 0, max: MAX_DATA_HOMES })(values.batteries);
const mechanisms = values.markets?.split(',').map(mechanismOf) ?? TRADING_MECHANISMS;
const working = new Working();

interface Street {
  readonly title: string;
  readonly profilesIn: (periodMs: number) => Profiles;
  readonly cache: ForecastCache;
}

function selectDays(count: number): readonly [first: number, last: number] {
  const middle = Math.floor(count / 2);
  if (values.half !== undefined)
    return wholeOption('--half', { min: 1, max: 2 })(values.half) === 1
      ? [1, middle]
      : [middle + 1, count];
  const usual = values.cheat !== undefined && count >= 21 ? '8-21' : `1-${count}`;
  const [first = 1, last = first] = (values.days ?? usual)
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
    cache: new ForecastCache(file),
    profilesIn(periodMs) {
      const profiles =
        read.get(periodMs) ?? readDays(data, { day, days: last - day + 1, homes }, periodMs);
      read.set(periodMs, profiles);
      return profiles;
    },
  };
}

/** Reads NAME=VALUE options, and leaves out parameters that the mechanism does not have. */
function readSettings(option: 'param' | 'module', mechanism: Mechanism): Settings {
  const given = values[option].reduce<Settings>(
    (all, text) => setting(`--${option}`)(text, all),
    [],
  );
  return given.filter(([file]) => {
    const name = PARAM_NAMES.find((one) => MARKET_PARAMS[one].file === file);
    return name === undefined || hasParam(mechanism, name);
  });
}

async function run(street: Street, mechanism: Mechanism, cheat?: string): Promise<Outcome> {
  const [param, module] = [readSettings('param', mechanism), readSettings('module', mechanism)];
  const overrides = marketJson('spot', { mechanism, ...PRICES, param, module });
  const profiles = equip(street.profilesIn(periodMsOf(mechanism)), { ...NO_DEVICES, batteries });
  const traded = await trade({
    market: { mechanism, preset: 'setup', ...PRICES, ...overrides },
    profiles,
    taste: { seed, error: 0 },
    forecast: ownForecast,
    wrapForecast(forecast, home) {
      const honest = batteries > 0 ? forecast : street.cache.wrap(forecast, home);
      return home === cheat ? boasting(honest) : honest;
    },
    onSettled: (done) => working.show(`${mechanism}, periods`, done, profiles.periods),
  });
  working.end();
  street.cache.save();
  return outcomeOf(traded);
}

function printRow([name = '', ...cells]: readonly (string | number)[]): void {
  console.log(
    `| ${`${name}`.padEnd(13)} | ${cells.map((one) => `${one}`.padStart(13)).join(' | ')} |`,
  );
}

const formatMoney = ({ priceDecimals }: Outcome, units: bigint): string =>
  (Number(units) / 10 ** (priceDecimals + 3)).toFixed(2);

async function printGains(street: Street): Promise<ReadonlyMap<Mechanism, Outcome>> {
  const outcomes = new Map<Mechanism, Outcome>();
  printRow([
    'market',
    'saved',
    'gain %',
    'worse off',
    'suspended',
    'by contract %',
    'least credit',
    'seconds',
  ]);
  for (const mechanism of mechanisms) {
    const began = performance.now();
    const outcome = await run(street, mechanism);
    outcomes.set(mechanism, outcome);
    const { gain, periods, homes, suspended } = outcome;
    const possibleWh = Number(sumOf(periods.map((one) => one.possibleWh)));
    const byContractWh = Number(sumOf(periods.map((one) => one.byContractWh)));
    printRow([
      mechanism,
      formatMoney(outcome, gain.saved),
      gain.percent?.toFixed(1) ?? '-',
      gain.worseOff,
      suspended,
      possibleWh === 0 ? '-' : ((100 * byContractWh) / possibleWh).toFixed(1),
      Math.min(...homes.map(({ credit }) => credit)),
      ((performance.now() - began) / 1000).toFixed(0),
    ]);
  }
  return outcomes;
}

function listCheats({ homes }: Profiles, wanted: string): readonly string[] {
  if (wanted !== 'auto') return wanted.split(',');
  const findLargest = (flow: 'exportWh' | 'importWh'): string =>
    homes.reduce((a, b) => (sumOf(b[flow]) > sumOf(a[flow]) ? b : a)).name;
  return [...new Set([findLargest('exportWh'), findLargest('importWh')])];
}

async function printCheats(
  street: Street,
  wanted: string,
  outcomes: ReadonlyMap<Mechanism, Outcome>,
): Promise<void> {
  console.log();
  printRow([
    'market',
    'home',
    'saved, honest',
    'threefold',
    'difference',
    'credit, honest',
    'threefold',
    'suspended',
  ]);
  for (const [mechanism, honest] of outcomes) {
    if (!hasParam(mechanism, 'minOrderWh')) continue;
    for (const cheat of listCheats(street.profilesIn(periodMsOf(mechanism)), wanted)) {
      const index = honest.homes.findIndex(({ name }) => name === cheat);
      const before = honest.homes[index];
      if (before === undefined)
        throw new ProtocolError('USAGE', `--cheat: there is no home ${cheat}`);
      const cheated = await run(street, mechanism, cheat);
      const after = present(cheated.homes[index], 'the same homes');
      const amounts = [
        before.gridOnly - before.bill,
        after.gridOnly - after.bill,
        before.bill - after.bill,
      ];
      const money = amounts.map((units) => formatMoney(honest, units));
      printRow([mechanism, cheat, ...money, before.credit, after.credit, cheated.suspended]);
    }
  }
}

const usualSets = values.cheat === undefined ? Object.keys(DATA_SETS) : ['gsy'];
for (const name of values.data?.split(',') ?? usualSets) {
  const street = readStreet(name);
  console.log(`\n${street.title}`);
  const outcomes = await printGains(street);
  if (values.cheat !== undefined) await printCheats(street, values.cheat, outcomes);
}
