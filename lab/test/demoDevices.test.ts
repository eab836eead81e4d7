// Homes of a demo with a battery and a car, over whole days at the grid's prices. The same with
// neighbours and a chain: tools/bench/storage.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import type { Forecast } from '../../client/src/agent/forecast.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { type Counted, netOf } from '../../client/src/agent/past.js';
import { DEFAULT_TERMS } from '../../client/src/agent/terms.js';
import { walletOf } from '../../client/src/agent/wallet.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { testGenesis } from '../../state/test/harness.js';
import { deviceLinesOf } from '../src/demo/deviceLines.js';
import { deviceParts } from '../src/demo/deviceReport.js';
import { type Counts, equip } from '../src/demo/equip.js';
import { foresight } from '../src/demo/foresight.js';
import { generateProfiles } from '../src/demo/generate.js';
import { Homes } from '../src/demo/homes.js';
import { PROFILE_MS } from '../src/demo/profiles.js';
import type { Summary } from '../src/demo/summary.js';
import { newHomes } from '../src/network/keys.js';

const DAY = 96;
const [RETAIL, FEED_IN] = [300n, 80n];
const generated = generateProfiles({ seed: 1, homes: 2, days: 1 });
/** With a roof. */
const HOUSE = { ...present(generated.homes[1], 'a second home'), name: '<b>Oak' };
const SUMMER = { ...generated, homes: [HOUSE], repeats: true };
const taste = { seed: 1, error: 0 };
const KEYS = present(newHomes([HOUSE.name])[0], 'keys');

interface Run extends Partial<Counts> {
  readonly from?: number;
  readonly to: number;
  readonly keep?: MemoryKeep;
  readonly forecast?: Forecast;
}

function run({ batteries = 0, cars = 0, from = 0, to, keep = new MemoryKeep(), forecast }: Run) {
  const account = { publicKey: toHex(KEYS.owner.publicKey), balance: '100' };
  const accounts = [{ ...account, pMaxImport: '17', pMaxExport: '17' }];
  const genesis = readGenesis(testGenesis([], { accounts }));
  const homes = new Homes({
    ...{ genesis, taste, forecast, profiles: equip(SUMMER, { batteries, cars }) },
    market: present(genesis.markets[0], 'a market'),
    wallets: [walletOf(KEYS, { chainId: genesis.chainId, backend: nodeBackend() })],
    keepOf: () => keep,
    termsOf: () => ({ ...DEFAULT_TERMS, paused: true }),
    send: () => undefined,
  });
  for (let i = from; i <= to; i++) homes.turn(SUMMER.startMs + i * PROFILE_MS + 1000);
  const { registersAt } = present(homes.all[0], 'a home');
  const paidUpTo = (ended: number): bigint =>
    registersAt(ended).importWh * RETAIL - registersAt(ended).exportWh * FEED_IN;
  return { homes, paidUpTo };
}

test('a battery lowers the bill of a sunny day, with its wear, and ends it as it began', () => {
  const without = run({ to: DAY }).paidUpTo(DAY);
  const { homes, paidUpTo } = run({ batteries: 1, to: 2 * DAY });
  const lines = deviceLinesOf(homes.all, { from: DAY, to: 2 * DAY });
  const { firstWh, lastWh, takenWh, givenWh, wear } = present(lines[0]?.battery, 'a battery');
  assert.equal(lastWh, firstWh);
  assert.ok(givenWh <= (takenWh * 9n) / 10n, `${givenWh} of ${takenWh}`);
  assert.equal(givenWh, sumOf(HOUSE.importWh), 'the home buys nothing any more');
  const saved = without - (paidUpTo(2 * DAY) - paidUpTo(DAY)) - wear;
  // Each kWh that it gives is not bought, was not fed in, and has worn it.
  assert.equal(saved, givenWh * (RETAIL - 40n) - takenWh * FEED_IN);
  assert.ok(saved > 500_000n, `${saved}`);

  const periods = Array.from({ length: DAY }, (_, i) => ({ startMs: i * PROFILE_MS }));
  const html = deviceParts({
    devices: lines,
    periods,
    priceDecimals: 3,
    currency: 'EUR',
  } as unknown as Summary).join();
  assert.match(html, /Battery of &#60;b&#62;Oak: when it charged/);
  assert.match(html, /stores surplus energy from the roof.*supplies the home/s);
  assert.ok(!html.includes('<b>'));
});

test('a car is ready in time, and cheaper than if it had charged at once', () => {
  const { homes, paidUpTo } = run({ cars: 1, to: DAY });
  const taken = deviceLinesOf(homes.all, { to: DAY })[0]?.periods.map(({ carWh }) => carWh) ?? [];
  // From 07:00 to 17:00 of a day that begins at 06:00.
  assert.deepEqual([sumOf(taken.slice(4, 44)), sumOf(taken)], [10_000n, 10_000n]);
  const atOnce = HOUSE.importWh.map((drawn, i) => {
    const carWh = i >= 4 && i < 17 ? 750n : i === 17 ? 250n : 0n;
    const wh = drawn - (HOUSE.exportWh[i] ?? 0n) + carWh;
    return wh * (wh > 0n ? RETAIL : FEED_IN);
  });
  assert.ok(paidUpTo(DAY) < sumOf(atOnce) - 500_000n, `${paidUpTo(DAY)}, ${sumOf(atOnce)}`);
});

test('forecasts are shown the house without its devices, also after a restart', () => {
  let shown: readonly Counted[] = [];
  const forecast: Forecast = (asked) => {
    shown = asked.past;
    return foresight(HOUSE, taste, SUMMER)(asked);
  };
  const both = { batteries: 1, cars: 1, forecast };
  const keep = new MemoryKeep();
  run({ ...both, keep, to: 30 });
  const { homes, paidUpTo } = run({ ...both, keep, from: 30, to: 60 });
  const house = HOUSE.importWh.map((wh, i) => Number((HOUSE.exportWh[i] ?? 0n) - wh)).slice(0, 60);
  assert.deepEqual(shown.map(netOf), house);
  assert.notDeepEqual(homes.all[0]?.past.of(PROFILE_MS).map(netOf), house);
  assert.equal(paidUpTo(60), run({ ...both, to: 60 }).paidUpTo(60));
});

test('more devices than homes are refused', () => {
  assert.throws(() => equip(SUMMER, { batteries: 0, cars: 2 }), /--cars: at most one for each/);
});
