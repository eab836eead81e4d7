// What a battery and a car are worth to their homes: the same summer day twice, on a chain in this
// process, with and without them. The second day counts, so that a battery ends it as full as it
// began. Ends with 1 where a battery or a planned car saves nothing, or a car is not ready.
//   npm run bench -- storage [--market call] [--seed 1] [--homes 8] [--forecast known|own]
//                              [--only battery|cars]
import { parseArgs } from 'node:util';
import { largest, least, sumOf } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { DAY_MS } from '../../core/src/time.js';
import { deviceLinesOf } from '../../lab/src/demo/deviceLines.js';
import { equip } from '../../lab/src/demo/equip.js';
import { generateProfiles } from '../../lab/src/demo/generate.js';
import { type HomeProfile, type Profiles, resample } from '../../lab/src/demo/profiles.js';
import { kWh, moneyWords } from '../../lab/src/demo/show.js';
import { periodMsOf } from '../../lab/src/network/genesis.js';
import { energyOf } from '../../client/src/agent/devices/slot.js';
import { utcMinuteAt } from '../../client/src/agent/devices/stay.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import { equipmentOf } from '../../home/src/devices/equipment.js';
import { tradeHours } from './support/homeHours.js';

const { values } = parseArgs({
  options: {
    market: { type: 'string', default: 'call' },
    seed: { type: 'string', default: '1' },
    homes: { type: 'string', default: '8' },
    /** known: each home knows its profile; own: it guesses from its meter, as a real one does. */
    forecast: { type: 'string', default: 'known' },
    only: { type: 'string' },
  },
});
const { market } = values;
const [seed, isOwn] = [Number(values.seed), values.forecast === 'own'];
const periodMs = periodMsOf(market);
const PER_DAY = DAY_MS / periodMs;
const SECOND_DAY = { from: PER_DAY, to: 2 * PER_DAY };
const PRICE_DECIMALS = 3;
const RETAIL = 300n;
/** For the cars: with one price all day, nothing is gained by waiting for the night. */
const TARIFFS = [
  { from: '06:00', retail: '0.34', feedIn: '0.08' },
  { from: '22:00', retail: '0.24', feedIn: '0.08' },
];
const { currency } = moneyWords(PRICE_DECIMALS);

function twoDays(): Profiles {
  const wanted = { seed, homes: Number(values.homes), days: 1, daysBefore: isOwn ? 14 : 0 };
  const day = resample(generateProfiles(wanted), periodMs);
  const twice = (wh: readonly bigint[]) => [...wh, ...wh];
  const homes = day.homes.map((home) => ({
    ...{ ...home, loadWh: twice(home.loadWh), pvWh: twice(home.pvWh) },
    ...{ importWh: twice(home.importWh), exportWh: twice(home.exportWh) },
  }));
  return { ...day, periods: 2 * day.periods, homes };
}

/** Of the second day of each home. */
async function run(profiles: Profiles, params = {}) {
  const forecast = isOwn ? ownForecast : undefined;
  const came = await tradeHours({ market, profiles, seed, error: 0, forecast, params });
  const lines = deviceLinesOf(came.homes.all, SECOND_DAY);
  return (name: string) => {
    const settled = came.settledOf(name).slice(SECOND_DAY.from);
    return {
      bill: -sumOf(settled.map(({ money }) => money)),
      missedWh: sumOf(settled.map(({ missedWh }) => missedWh)),
      line: lines.find(({ home }) => home === name),
    };
  };
}

function verdict(isGood: boolean, text: string): void {
  console.log(`${isGood ? 'ok    ' : 'FAILED'} ${text}`);
  if (!isGood) process.exitCode = 1;
}

async function battery(plain: Profiles): Promise<void> {
  const profiles = equip(plain, { batteries: 1, cars: 0 });
  const { name } = present(
    profiles.homes.find(({ devices }) => devices),
    'a home with a battery',
  );
  const [without, stored] = [(await run(plain))(name), (await run(profiles))(name)];
  const { takenWh, givenWh, firstWh, lastWh, wear } = present(stored.line?.battery, 'its battery');
  // Where guesses keep it from ending as it began, what is missing is bought; more is no gain.
  const cost = stored.bill + wear + largest(0n, firstWh - lastWh) * RETAIL;
  verdict(
    cost < without.bill && (isOwn || firstWh === lastWh),
    `battery of ${name}: the day costs ${currency(cost)} (bill ${currency(stored.bill)}, wear ` +
      `${currency(wear)}), without it ${currency(without.bill)}\n` +
      `       took ${kWh(takenWh)} kWh, ` +
      `gave ${kWh(givenWh)}; held ${kWh(firstWh)} at first and ${kWh(lastWh)} at last; of its ` +
      `trades ${kWh(stored.missedWh)} kWh were not kept, without it ${kWh(without.missedWh)}`,
  );
}

/** The home with a car that nobody plans: all that it can, from when it is plugged in. */
function atOnce({ devices, ...home }: HomeProfile, startMs: number): HomeProfile {
  const car = devices && equipmentOf(devices, PRICE_DECIMALS).car;
  if (car === undefined) return home;
  const charged = (flows: Pick<HomeProfile, 'importWh' | 'exportWh'>, firstMs: number) => {
    let needsWh = 0n;
    const drawn = flows.importWh.map((wh, i) => {
      if (utcMinuteAt(firstMs + i * periodMs) === car.fromMinute) needsWh = car.needsWh;
      const carWh = least(needsWh, energyOf(car.mostW, periodMs));
      needsWh -= carWh;
      return wh + carWh - (flows.exportWh[i] ?? 0n);
    });
    const above = (wh: bigint): bigint => largest(0n, wh);
    return { importWh: drawn.map(above), exportWh: drawn.map((wh) => above(-wh)) };
  };
  const { before } = home;
  return {
    ...{ ...home, ...charged(home, startMs) },
    before: before && charged(before, startMs - before.importWh.length * periodMs),
  };
}

async function cars(plain: Profiles): Promise<void> {
  const profiles = equip(plain, { batteries: 0, cars: 2 });
  const homes = profiles.homes.map((home) => atOnce(home, profiles.startMs));
  const unplanned = await run({ ...profiles, homes }, { tariffs: TARIFFS });
  const planned = await run(profiles, { tariffs: TARIFFS });
  for (const { name, devices } of profiles.homes) {
    if (devices?.car === undefined) continue;
    const { pluggedFrom, readyBy, needsKwh } = devices.car;
    const [{ bill, line }, other] = [planned(name), unplanned(name)];
    verdict(
      bill < other.bill && line?.carWh === BigInt(needsKwh * 1000),
      `car of ${name}, ${pluggedFrom} to ${readyBy}: took ${kWh(line?.carWh ?? 0n)} of ` +
        `${needsKwh} kWh; the day costs ${currency(bill)}, charged at once ${currency(other.bill)}`,
    );
  }
}

console.log(`market ${market}, ${values.homes} homes, seed ${seed}, forecasts: ${values.forecast}`);
const plain = twoDays();
if (values.only !== 'cars') await battery(plain);
if (values.only !== 'battery') await cars(plain);
