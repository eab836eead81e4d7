// What a weather source is worth to the forecasts of homes with a roof. The data files have no
// irradiance, so the output of the first roof stands in for it, and that home is not measured.
//   npm run bench -- weather [--from DAY] FILE...
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { chance } from '../../client/src/agent/draw.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import { type Counted, netOf } from '../../client/src/agent/past.js';
import type { Series } from '../../client/src/agent/series.js';

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: { from: { type: 'string', default: '16' } },
});
const PEAK_WM2 = 900;
/** A service's hourly value is wrong by up to this part, and its whole day by as much again. */
const SERVICE_ERROR = 0.2;

/** The file has the columns ts, household, load_kwh and pv_kwh. Generation counts as export. */
function readRoofs(file: string): Counted[][] {
  const homes = new Map<string, Counted[]>();
  for (const line of readFileSync(file, 'utf8').trim().split('\n').slice(1)) {
    const [time, name = '', load, pv] = line.split(',');
    const periods = homes.get(name) ?? [];
    const startMs = Date.parse(`${time}Z`);
    periods.push({ startMs, importWh: 1000 * Number(load), exportWh: 1000 * Number(pv) });
    homes.set(name, periods);
  }
  return [...homes.values()].filter((home) => home.some(({ exportWh }) => exportWh > 0));
}

function createIrradiance(roof: readonly Counted[], error: number): Series {
  const hours = new Map<number, number>();
  for (const { startMs, exportWh } of roof) {
    const hourMs = startMs - (startMs % HOUR_MS);
    hours.set(hourMs, (hours.get(hourMs) ?? 0) + exportWh);
  }
  const peakWh = Math.max(...hours.values());
  const draw = (name: string, n: number): number => 1 + error * (2 * chance(1, name, n) - 1);
  return [...hours].map(([startMs, wh]) => {
    const factor = draw('hour', startMs / HOUR_MS) * draw('day', Math.floor(startMs / DAY_MS));
    return { startMs, endMs: startMs + HOUR_MS, value: (PEAK_WM2 * factor * wh) / peakWh };
  });
}

/** The mean absolute error in Wh per period, once in each hour in which the roof generates. */
function measure(homes: readonly Counted[][], aheadMs: number, irradiance?: Series): string {
  const errors = homes.flatMap((all) => {
    const [firstMs = 0, secondMs = 0] = all.slice(0, 2).map(({ startMs }) => startMs);
    const periodMs = secondMs - firstMs;
    const fromMs = firstMs + (Number(values.from) - 1) * DAY_MS;
    return all.flatMap((truth, i) => {
      const { startMs, exportWh } = truth;
      if (startMs < fromMs || startMs % HOUR_MS !== 0 || exportWh === 0) return [];
      const past = all.slice(0, i + 1 - Math.max(2, aheadMs / periodMs));
      const guess = ownForecast({ startMs, periodMs, past, irradiance });
      return guess === undefined ? [] : Math.abs(guess.likely - netOf(truth));
    });
  });
  return (errors.reduce((sum, wh) => sum + wh, 0) / errors.length).toFixed(0);
}

for (const file of files) {
  const [sensor = [], ...homes] = readRoofs(file);
  const skies = [undefined, createIrradiance(sensor, SERVICE_ERROR), createIrradiance(sensor, 0)];
  console.log(`\n${file}: ${homes.length} roofs, error in Wh per period`);
  console.log('| ahead | no weather | with errors | exact |');
  for (const [name, aheadMs] of Object.entries({ 'two periods': 0, 'a day': DAY_MS }))
    console.log(`| ${name} | ${skies.map((sky) => measure(homes, aheadMs, sky)).join(' | ')} |`);
}
