// What batteries that sell to neighbours add to the gain of sharing, on measured profiles. The gain
// is counted after wear, against the grid alone with the same batteries in plain self-consumption.
// Ends with 1 where an owner earns less than in `metered` without such sales.
//   npm run bench -- batteries [--day 8] [--days 14] [--batteries 4] [--markets call] FILE...
import { parseArgs } from 'node:util';
import { kWh } from '../../lab/src/demo/show.js';
import { PROFILE_MS, type Profiles } from '../../lab/src/demo/profiles.js';
import { daysOf } from '../../lab/src/experiments/days.js';
import {
  addBatteries,
  computeSelfConsumption,
  runStreet,
  type StreetOptions,
  type StreetResult,
} from '../../lab/test/batteryStreet.js';

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: {
    /** The days before it are the forecast's history. */
    day: { type: 'string', default: '8' },
    days: { type: 'string', default: '14' },
    batteries: { type: 'string', default: '4' },
    markets: { type: 'string', default: 'metered,call' },
  },
});
const [day, days, count] = [Number(values.day), Number(values.days), Number(values.batteries)];
const markets = (['metered', 'call'] as const).filter((one) => values.markets.includes(one));
const sum = (all: readonly number[]): number => all.reduce((a, b) => a + b, 0);

async function run(profiles: Profiles, mechanism: StreetOptions['mechanism']) {
  const onSettled = (periods: number): void => {
    if (process.stderr.isTTY) process.stderr.write(`${periods} of ${profiles.periods} periods\r`);
  };
  return runStreet(profiles, { mechanism, onSettled });
}

async function measure(path: string): Promise<void> {
  const plain = daysOf({ path, day, days }, 1, true).profilesIn(PROFILE_MS);
  const selling = addBatteries(plain, count, true);
  const { gridOnly, sharingGain } = computeSelfConsumption(selling, PROFILE_MS);
  console.log(`${plain.source}, batteries: ${count}`);
  console.log(`  metered, plain self-consumption: gain ${sharingGain.toFixed(2)}`);
  const before = await run(addBatteries(plain, count, false), 'metered');
  const computeGain = ({ incomes }: StreetResult): number => sum(incomes) - gridOnly;
  const describe = (result: StreetResult): string =>
    `gain ${computeGain(result).toFixed(2)}; batteries exported ${kWh(result.exportedWh)} kWh, ` +
    `${kWh(result.spilledWh)} of them to the grid`;
  console.log(`  metered, without sales: ${describe(before)}`);
  for (const mechanism of markets) {
    const result = await run(selling, mechanism);
    const changes = result.incomes.map((income, i) => income - (before.incomes[i] as number));
    const owners = changes.filter((_, i) => selling.homes[i]?.devices !== undefined);
    const others = changes.filter((_, i) => selling.homes[i]?.devices === undefined);
    const printPercent = (of: number): string => ((100 * computeGain(result)) / of).toFixed(0);
    console.log(
      `  ${mechanism}, with sales: ${describe(result)}\n` +
        `    ${printPercent(computeGain(before))} % of the gain without sales, ` +
        `${printPercent(sharingGain)} % of that of self-consumption\n` +
        `    owners gain ${owners.map((one) => one.toFixed(2)).join(', ')}; ` +
        `the other homes at least ${Math.min(...others).toFixed(2)}`,
    );
    if (owners.some((one) => Number(one.toFixed(2)) < 0)) process.exitCode = 1;
  }
}

if (files.length === 0) {
  console.error('name at least one file of profiles, as `busbar data check` reads them');
  process.exitCode = 2;
}
for (const file of files) await measure(file);
