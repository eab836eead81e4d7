// A street with batteries on a chain in this process: the home program's agent, forecast and device
// scheduler, and the rules of the chain. Each scheduler gets its own home's bills and nothing else.
import { createHash } from 'node:crypto';
import { largest, least, sumOf } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { storedOf } from '../../client/src/agent/devices/battery.js';
import { following } from '../../client/src/agent/devices/plan.js';
import { type Forecast, type Guess, ownForecast } from '../../client/src/agent/forecast.js';
import { type Counted, netOf } from '../../client/src/agent/past.js';
import { equipmentOf } from '../../home/src/devices/equipment.js';
import type { HomeProfile, Profiles } from '../src/demo/profiles.js';
import { outcomeOf } from '../src/experiments/outcome.js';
import { trade } from '../src/experiments/trade.js';

const BATTERY = { capacityKwh: 10, mostKw: 5, lossPercent: 10, wearPerKwh: '0.04' };
/** Of `computeSelfConsumption`; a chain has its own. */
const PRICE_DECIMALS = 3;
const [RETAIL, FEED_IN] = [300n, 80n];
/** Base units of money in one unit of the currency. */
const MONEY_UNIT = 1e6;

/** Gives a battery to the `count` homes that export most. */
export function addBatteries(profiles: Profiles, count: number, sells: boolean): Profiles {
  const owners = profiles.homes
    .toSorted((a, b) => Number(sumOf(b.exportWh) - sumOf(a.exportWh)))
    .slice(0, count);
  const battery = { reservePercent: 0, sellToNeighbours: sells, ...BATTERY };
  const homes = profiles.homes.map((home) =>
    owners.includes(home) ? { ...home, devices: { battery, flexible: false } } : home,
  );
  return { ...profiles, homes };
}

const digests = new WeakMap<readonly Counted[], string>();
const guesses = new Map<string, Guess | undefined>();

/** The shipped forecast. It takes most of a run's time, and every run repeats its queries. */
const forecastOnce: Forecast = (query) => {
  const { past, startMs } = query;
  const digest =
    digests.get(past) ??
    createHash('sha1')
      .update(Float64Array.from([past[0]?.startMs ?? 0, ...past.map(netOf)]))
      .digest('base64');
  digests.set(past, digest);
  const key = `${digest} ${startMs}`;
  if (!guesses.has(key)) guesses.set(key, ownForecast(query));
  return guesses.get(key);
};

export interface StreetResult {
  /** Of each home, in the currency: after wear, and with its last charge at the feed-in price. */
  readonly incomes: readonly number[];
  /** What the batteries exported, and how much of that no neighbour bought. */
  readonly exportedWh: bigint;
  readonly spilledWh: bigint;
}

export async function runStreet(profiles: Profiles, mechanism: string): Promise<StreetResult> {
  const traded = await trade({
    market: { mechanism, preset: 'setup', retail: '0.30', feedIn: '0.08' },
    profiles,
    forecast: forecastOnce,
    taste: { seed: 1, error: 0 },
  });
  const exports = traded.homes.all.flatMap(({ devices }, home) =>
    traded.periods.map(({ bills }, i) => {
      const { exportWh = 0n, soldWh } = present(bills[home], 'a bill for each home');
      const wh = least(exportWh, largest(0n, -(devices?.periods[i]?.batteryWh ?? 0n)));
      return { wh, spilledWh: least(wh, largest(0n, exportWh - soldWh)) };
    }),
  );
  const moneyUnit = 1000 * 10 ** traded.priceDecimals;
  return {
    incomes: outcomeOf(traded).homes.map(({ cost }) => -Number(cost) / moneyUnit),
    exportedWh: sumOf(exports.map(({ wh }) => wh)),
    spilledWh: sumOf(exports.map(({ spilledWh }) => spilledWh)),
  };
}

/** A home's income while its battery, if it has one, holds the meter at 0. */
function consumeOwn({ importWh, exportWh, devices }: HomeProfile, ms: number) {
  const battery = devices && equipmentOf(devices, PRICE_DECIMALS).battery;
  let [storedWh, wear] = [0n, 0n];
  const meterWh = importWh.map((drawnWh, i) => {
    const restWh = drawnWh - (exportWh[i] ?? 0n);
    if (battery === undefined) return restWh;
    const hold = { leastWh: 0n, mostWh: 0n };
    const wh = following(battery, { wh: 0n, hold, storedWh }, { restWh, ms });
    storedWh += storedOf(battery, wh);
    wear += largest(0n, -wh) * battery.wear;
    return restWh + wh;
  });
  const bill = sumOf(meterWh.map((wh) => wh * (wh > 0n ? RETAIL : FEED_IN)));
  return storedWh * FEED_IN - bill - wear;
}

/** All homes' income with plain self-consumption and the grid alone. */
export const computeGridOnly = ({ homes }: Profiles, periodMs: number): number =>
  Number(sumOf(homes.map((home) => consumeOwn(home, periodMs)))) / MONEY_UNIT;
