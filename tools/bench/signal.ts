// Shared energy and the feeder's peak in a month in which 20 homes follow the price signal. The
// target is 10 % more shared energy, and no higher peak in either direction.
//   npm run bench -- signal [--seeds N] [--night] [--data FILE]
import { parseArgs } from 'node:util';
import { DAY_MS } from '../../core/src/time.js';
import { SLOT_MS } from '../../home/src/signal/signal.js';
import { profilesOfDay } from '../../lab/src/data/day.js';
import { generateProfiles } from '../../lab/src/demo/generate.js';
import type { Profiles } from '../../lab/src/demo/profiles.js';
import { BEHAVIOURS, type Outcome, simulateStreet } from '../../lab/test/signalMonth.js';
import { wholeOption } from '../../operator/src/arguments.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { spanOf } from '../../formats/src/portal/gaps.js';

const [HOMES, DAYS, MIN_GAIN] = [20, 30, 1.1];
/** The signal was designed on lower seeds, so these are a blind test. */
const FIRST_SEED = 101;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '10' },
    night: { type: 'boolean', default: false },
    data: { type: 'string' },
  },
});

function readMonth(file: string): Profiles {
  const data = readData(file, undefined);
  const { fromMs, toMs } = spanOf(data);
  const readDay = (day: number): Profiles =>
    profilesOfDay(data, { day, periodMs: SLOT_MS, homes: Math.min(HOMES, data.homes.length) });
  const length = Math.min(DAYS, Math.round((toMs - fromMs) / DAY_MS));
  const days = Array.from({ length }, (_, i) => readDay(i + 1));
  const first = readDay(1);
  const homes = first.homes.map((home) => {
    const own = days.flatMap((day) => day.homes.filter(({ name }) => name === home.name));
    const [loadWh, pvWh] = [own.flatMap((one) => one.loadWh), own.flatMap((one) => one.pvWh)];
    return { ...home, loadWh, pvWh, hasPv: own.some((one) => one.hasPv) };
  });
  return { ...first, homes, periods: Math.min(...homes.map(({ loadWh }) => loadWh.length)) };
}

const measured = values.data === undefined ? undefined : readMonth(values.data);
const seeds = wholeOption('--seeds', { min: 1, max: 100 })(values.seeds);
const runs = Array.from({ length: seeds }, (_, i) => {
  const seed = FIRST_SEED + i;
  const profiles = measured ?? generateProfiles({ seed, homes: HOMES, days: DAYS });
  const street = { profiles, seed, hasNightTariff: values.night };
  const outcomes = Object.entries(BEHAVIOURS).map(([name, one]) => [
    name,
    simulateStreet(street, one),
  ]);
  return Object.fromEntries(outcomes) as Record<keyof typeof BEHAVIOURS, Outcome>;
});

function formatRange(all: readonly number[], digits: number): string {
  const mean = all.reduce((sum, one) => sum + one, 0) / all.length;
  const [shown, low, high] = [mean, Math.min(...all), Math.max(...all)].map((one) =>
    one.toFixed(digits),
  );
  return `${shown} (${low} to ${high})`;
}

console.log(`Mean and range of ${seeds} seeds, ${values.data ?? 'generated homes'}\n`);
console.log('| homes | shared kWh | peak drawn, kW | peak fed in, kW | grid bill | missed kWh |');
console.log('| --- | --- | --- | --- | --- | --- |');
for (const name of Object.keys(BEHAVIOURS) as (keyof typeof BEHAVIOURS)[]) {
  const format = (field: keyof Outcome, digits: number, unit = 1000): string =>
    formatRange(
      runs.map((run) => run[name][field] / unit),
      digits,
    );
  const cells = [format('sharedWh', 0), format('importPeakW', 1), format('exportPeakW', 1)];
  console.log(`| ${[name, ...cells, format('cost', 0, 1), format('missedWh', 0)].join(' | ')} |`);
}
for (const baseline of ['on arrival', 'own sun'] as const) {
  const compare = (field: keyof Outcome): number[] =>
    runs.map((run) => run.signal[field] / run[baseline][field]);
  const format = (field: keyof Outcome): string =>
    formatRange(
      compare(field).map((ratio) => 100 * (ratio - 1)),
      1,
    );
  const count = (field: keyof Outcome, isMet: (ratio: number) => boolean): string =>
    `${format(field)} %, met in ${compare(field).filter(isMet).length} of ${seeds} seeds`;
  console.log(`\nThe signal against "${baseline}"`);
  console.log(`  shared       ${count('sharedWh', (ratio) => ratio >= MIN_GAIN)}`);
  console.log(`  peak drawn   ${count('importPeakW', (ratio) => ratio <= 1)}`);
  console.log(`  peak fed in  ${count('exportPeakW', (ratio) => ratio <= 1)}`);
}
