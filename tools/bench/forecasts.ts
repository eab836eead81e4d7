// How good the forecasts of homes are, each made from what its own meter had counted when bids were
// due: whole days of measured profiles.
//   npm run bench -- forecasts [--from DAY] [--homes FIRST-LAST] FILE...
import { parseArgs } from 'node:util';
import { profilesSince } from '../../lab/src/data/day.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { spanOf } from '../../formats/src/portal/gaps.js';
import type { HomeProfile } from '../../lab/src/demo/profiles.js';
import { DAY_MS } from '../../core/src/time.js';
import { type Forecast, type Guess, ownForecast } from '../../client/src/agent/forecast.js';
import { type Counted, netOf, PAST_DAYS } from '../../client/src/agent/past.js';
import { meanOfWeek, sameAsNow, yesterdayAgain } from './support/yardsticks.js';

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: {
    /** The first day that is measured; those before it are history alone. */
    from: { type: 'string', default: '2' },
    homes: { type: 'string', default: '1-1000' },
  },
});
const FROM = Number(values.from);
const [FIRST = 1, LAST = 1000] = values.homes.split('-').map(Number);
/** Bids are due a period before delivery, and the meter has counted the one before that. */
const AHEAD = 2;

const FORECASTS: Readonly<Record<string, Forecast>> = {
  'of the agent': ownForecast,
  'same as now': sameAsNow,
  'mean of a week': meanOfWeek,
  'yesterday again': yesterdayAgain,
};

interface Town {
  readonly periodMs: number;
  readonly homes: readonly (readonly Counted[])[];
  /** Place of the first period that is measured. */
  readonly from: number;
}

function townOf(file: string): Town {
  const data = readData(file, undefined);
  const { fromMs, toMs, stepMs: periodMs } = spanOf(data);
  const day = Math.round((toMs - fromMs) / DAY_MS);
  const { homes, startMs } = profilesSince(data, { day, periodMs });
  const all = homes.slice(FIRST - 1, LAST).map((home) => countedOf(home, startMs, periodMs));
  const before = Math.min(PAST_DAYS, day - 1);
  return { periodMs, homes: all, from: ((FROM - 1 - (day - 1 - before)) * DAY_MS) / periodMs };
}

function countedOf(home: HomeProfile, startMs: number, periodMs: number): readonly Counted[] {
  const { importWh: importsBefore = [], exportWh: exportsBefore = [] } = home.before ?? {};
  const exports = [...exportsBefore, ...home.exportWh];
  return [...importsBefore, ...home.importWh].map((importWh, i) => ({
    startMs: startMs + (i - importsBefore.length) * periodMs,
    importWh: Number(importWh),
    exportWh: Number(exports[i]),
  }));
}

interface Row {
  count: number;
  error: number;
  bias: number;
  within: number;
  cpuMs: number;
}

function measure({ periodMs, homes, from }: Town, forecast: Forecast): Row {
  const row: Row = { count: 0, error: 0, bias: 0, within: 0, cpuMs: 0 };
  for (let at = from; at < (homes[0]?.length ?? 0); at++) {
    const now = homes.map((all) => all[at] as Counted);
    const startMs = now[0]?.startMs ?? 0;
    const began = process.cpuUsage();
    const guesses = homes.map((all) =>
      forecast({ startMs, periodMs, past: all.slice(0, at - AHEAD + 1) }),
    );
    row.cpuMs += process.cpuUsage(began).user / 1000;
    for (const [home, guess] of guesses.entries()) if (guess) judge(row, guess, now[home]);
  }
  return row;
}

function judge(row: Row, { low, likely, high }: Guess, counted: Counted | undefined): void {
  const truth = counted === undefined ? 0 : netOf(counted);
  row.count++;
  row.error += Math.abs(likely - truth);
  row.bias += likely - truth;
  if (low <= truth && truth <= high) row.within++;
}

function print(name: string, { count, error, bias, within, cpuMs }: Row): void {
  const cells = [
    (error / count).toFixed(1),
    (bias / count).toFixed(1),
    `${((100 * within) / count).toFixed(0)} %`,
    (cpuMs / count).toFixed(2),
  ];
  console.log(`| ${name.padEnd(15)} | ${cells.map((cell) => cell.padStart(8)).join(' | ')} |`);
}

for (const file of files) {
  const town = townOf(file);
  const days = (((town.homes[0]?.length ?? 0) - town.from) * town.periodMs) / DAY_MS;
  const minutes = town.periodMs / 60_000;
  console.log(`\n${file}: ${town.homes.length} homes, ${days} days, periods of ${minutes} min`);
  const heads = ['Wh off', 'bias', 'in range'];
  console.log(
    `| ${'forecast'.padEnd(15)} | ${[...heads, 'ms'].map((h) => h.padStart(8)).join(' | ')} |`,
  );
  for (const [name, forecast] of Object.entries(FORECASTS)) print(name, measure(town, forecast));
}
