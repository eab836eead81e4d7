// How much of what neighbours could share the homes of a demo trade, in some chain hours of each
// mechanism; with --compare, what their own forecasts are worth against "yesterday again".
//   npm run bench -- homes [--market NAME] [--seeds 1-4] [--from 12,15] [--hours 3]
// [--homes 10]
//                            [--forecast known|own|yesterday] [--error 0.05] [--compare]
import { parseArgs } from 'node:util';
import { TRADING_MECHANISMS } from '../../core/src/markets.js';
import { GENERATED_START_MS, generateProfiles } from '../../lab/src/demo/generate.js';
import { cutProfiles, type Profiles, resample } from '../../lab/src/demo/profiles.js';
import { kWh, percent } from '../../lab/src/demo/show.js';
import { periodMsOf } from '../../lab/src/network/genesis.js';
import { HOUR_MS } from '../../core/src/time.js';
import { type Forecast, ownForecast } from '../../client/src/agent/forecast.js';
import { type Came, tradeHours } from './support/homeHours.js';
import { yesterdayAgain } from './support/yardsticks.js';

const { values } = parseArgs({
  options: {
    market: { type: 'string' },
    seeds: { type: 'string', default: '1' },
    /** Hours of the day: from noon on roofs have something over. */
    from: { type: 'string', default: '12' },
    hours: { type: 'string', default: '3' },
    homes: { type: 'string', default: '10' },
    error: { type: 'string', default: '0.05' },
    /** known: the profile itself, off by the error; the others come from the meter of each home. */
    forecast: { type: 'string', default: 'known' },
    compare: { type: 'boolean', default: false },
  },
});
const FORECASTS: Readonly<Record<string, Forecast | undefined>> = {
  own: ownForecast,
  yesterday: yesterdayAgain,
};
const DAYS_BEFORE = 14;
const [FIRST = 1, LAST = FIRST] = values.seeds.split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, i) => FIRST + i);
const STARTS = values.from.split(',').map(Number);

const days = new Map<number, Profiles>();

function dayOf(seed: number): Profiles {
  const daysBefore = values.forecast === 'known' && !values.compare ? 0 : DAYS_BEFORE;
  const day =
    days.get(seed) ?? generateProfiles({ seed, homes: Number(values.homes), days: 1, daysBefore });
  days.set(seed, day);
  return day;
}

function profilesFor(market: string, { seed, from }: Run): Profiles {
  const periodMs = periodMsOf(market);
  const perHour = HOUR_MS / periodMs;
  const before = from - new Date(GENERATED_START_MS).getUTCHours();
  const cut = { from: before * perHour, periods: Number(values.hours) * perHour, periodMs };
  return cutProfiles(resample(dayOf(seed), periodMs), cut);
}

interface Run {
  readonly seed: number;
  readonly from: number;
}
const RUNS: readonly Run[] = SEEDS.flatMap((seed) => STARTS.map((from) => ({ seed, from })));

const trade = (market: string, run: Run, forecast: string): Promise<Came> =>
  tradeHours({
    ...{ market, seed: run.seed, error: Number(values.error) },
    profiles: profilesFor(market, run),
    forecast: FORECASTS[forecast],
  });

function print(market: string, came: Came): void {
  const { tradedWh, deliveredWh, boundWh, events } = came;
  const part = percent(deliveredWh, boundWh);
  console.log(
    `${market.padEnd(14)} ${kWh(tradedWh)} kWh traded, ${kWh(deliveredWh)} delivered ` +
      `of ${kWh(boundWh)}, ${part} %`,
    JSON.stringify(events),
  );
}

const mean = (all: readonly number[]): number =>
  all.reduce((sum, one) => sum + one, 0) / all.length;

/** Standard deviation of a sample; 0 of one. */
const spread = (all: readonly number[]): number => {
  const squares = all.reduce((sum, one) => sum + (one - mean(all)) ** 2, 0);
  return all.length < 2 ? 0 : Math.sqrt(squares / (all.length - 1));
};

const HEADS = ['market', 'could', 'own', 'yesterday', 'more', 'spread', 'better', 'bill', 'out'];
const row = (cells: readonly string[]): void =>
  console.log(`| ${cells.map((cell) => cell.padStart(9)).join(' | ')} |`);

/** Means of a run, kWh; `bill`: by how much that with own forecasts is higher; `out`: suspended. */
async function compare(market: string): Promise<void> {
  const pairs: { readonly own: Came; readonly other: Came }[] = [];
  for (const run of RUNS)
    pairs.push({
      own: await trade(market, run, 'own'),
      other: await trade(market, run, 'yesterday'),
    });
  const meanOf = (of: (pair: (typeof pairs)[number]) => bigint): number =>
    mean(pairs.map((pair) => Number(of(pair)) / 1000));
  const more = pairs.map((p) => Number(p.own.deliveredWh - p.other.deliveredWh) / 1000);
  const out = (which: 'own' | 'other') => pairs.reduce((sum, p) => sum + p[which].suspended, 0);
  row([
    market,
    meanOf(({ own }) => own.boundWh).toFixed(3),
    meanOf(({ own }) => own.deliveredWh).toFixed(3),
    meanOf(({ other }) => other.deliveredWh).toFixed(3),
    mean(more).toFixed(3),
    spread(more).toFixed(3),
    `${more.filter((one) => one >= 0).length} of ${more.length}`,
    (meanOf(({ own, other }) => own.bill - other.bill) / 1000).toFixed(3),
    `${out('own')}, ${out('other')}`,
  ]);
}

if (values.compare) row(HEADS);
for (const market of TRADING_MECHANISMS) {
  if (values.market !== undefined && values.market !== market) continue;
  if (values.compare) await compare(market);
  else for (const run of RUNS) print(market, await trade(market, run, values.forecast));
}
