// What a home makes of the reports of battery and car, and what their plan does to its trades.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOUR_MS, MINUTE_MS } from '../../core/src/time.js';
import type { OwnAccount } from '../src/agent/chain.js';
import { Gains } from '../src/agent/devices/gains.js';
import { Heard } from '../src/agent/devices/heard.js';
import { utcMinuteAt } from '../src/agent/devices/stay.js';
import { Steward } from '../src/agent/devices/steward.js';
import { type Outcome, Targets } from '../src/agent/devices/targets.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { DEFAULT_TERMS } from '../src/agent/terms.js';
import { PERIOD_MS, Village } from './village.js';

const counters = (minute: number, takenWh: bigint, more = {}) => ({
  ...{ atMs: minute * MINUTE_MS, takenWh, givenWh: 0n, ...more },
});

test('what a device moved is known by periods, whenever it reports', () => {
  const heard = new Heard({ name: 'battery', keep: new MemoryKeep(), mostW: 6000n });
  const moved = (period: number, minute: number) =>
    heard.movedIn(period * PERIOD_MS, PERIOD_MS, minute * MINUTE_MS);
  // 100 Wh a minute.
  for (const minute of [40, 50, 62, 72])
    heard.take(counters(minute, BigInt(5000 + 100 * minute)), PERIOD_MS);
  assert.equal(moved(0, 76), 0n, 'before it was heard');
  assert.equal(moved(3, 76), 1500n);
  assert.equal(moved(4, 76), 1500n, 'the meter has told of that end, the device not yet');
  assert.equal(moved(6, 110), 0n, 'while it is silent');
  for (const minute of [130, 140, 150])
    heard.take(counters(minute, BigInt(100 * minute)), PERIOD_MS);
  assert.deepEqual([moved(6, 151), moved(9, 151)], [undefined, 1500n]);
});

test('a car needs less as it charges, over a restart and a counter that jumps', () => {
  const options = { name: 'car', keep: new MemoryKeep(), mostW: 11_000n, needsWh: 9000n } as const;
  let heard = new Heard(options);
  const needs = (minute: number, takenWh: bigint, more = {}) => {
    heard.take(counters(minute, takenWh, { isPlugged: true, ...more }), PERIOD_MS);
    return heard.last?.needsWh;
  };
  needs(1, 700_000n, { isPlugged: false });
  assert.equal(needs(5, 700_500n), 8500n);
  heard = new Heard(options);
  assert.equal(needs(10, 701_500n), 7500n);
  assert.deepEqual(
    [needs(11, 0n), needs(12, 701_800n), needs(13, 701_900n)],
    [7500n, 7500n, 7400n],
  );
  assert.deepEqual([needs(14, 701_900n, { needsWh: 300n }), needs(20, 702_900n)], [300n, 0n]);
  needs(21, 702_900n, { isPlugged: false });
  assert.equal(needs(30, 200n), 8800n, 'plugged in anew, and its counter began anew');
  assert.equal(needs(70, 9000n), 0n, 'a short silence is no trip');
  assert.equal(needs(70 + 12 * 60, 9000n), 9000n, 'it left and came back unheard');
});

test('a device does not follow when it misses two targets that it could have met', () => {
  const after = (hold: bigint | undefined, ...all: readonly Partial<Outcome>[]) => {
    const targets = new Targets();
    for (const [i, outcome] of all.entries()) {
      const [startMs, toMs] = [i * PERIOD_MS, (i + 1) * PERIOD_MS];
      targets.give(
        { fromMs: startMs, toMs, powerW: 4000n, meterLeastW: hold, meterMostW: hold },
        0,
      );
      const usual = { movedWh: 0n, meterWh: 0n, cannotTake: false, cannotGive: false };
      targets.judge({ ...usual, startMs, periodMs: PERIOD_MS, ...outcome });
    }
    return targets.astray;
  };
  assert.deepEqual(after(undefined, {}, {}), { askedWh: 1000n, movedWh: 0n });
  assert.equal(after(undefined, {}, { movedWh: 900n }, {}), undefined);
  assert.equal(after(undefined, { cannotTake: true }, { cannotTake: true }), undefined);
  assert.equal(after(0n, {}, {}), undefined, 'clouds came, and it held the meter');
  assert.ok(after(0n, { meterWh: -1000n }, { meterWh: -1000n }));
});

test('the market is expected to pay what it paid at that hour, unsold energy counted in', () => {
  const keep = new MemoryKeep();
  const noon = 12 * HOUR_MS;
  new Gains(keep).note({
    ...{ what: 'traded', side: 'sell', energyWh: 2000n, price: 180n, gain: 200_000n, restWh: 0n },
    ...{ atMs: noon, startMs: noon, market: 'spot' },
  });
  const past = [noon, noon + PERIOD_MS].map((startMs) => ({
    startMs,
    importWh: 0,
    exportWh: 2000,
  }));
  const gainAt = new Gains(keep).expected(past, 30 * HOUR_MS);
  assert.deepEqual(gainAt(36.5 * HOUR_MS), { sell: 40n, buy: 0n });
  assert.deepEqual(gainAt(37 * HOUR_MS), { sell: 0n, buy: 0n });
});

const battery = { capacityWh: 50_000n, mostW: 1200n, lossPercent: 10n, wear: 40n, reserveWh: 0n };
const market = { id: 'spot', mechanism: 'uniform', params: { feedIn: '0.08', retail: '0.30' } };

test('nothing is offered that a silent battery may take by itself', async () => {
  const devices = new Steward({ battery, keep: new MemoryKeep(), minuteAt: utcMinuteAt });
  const village = new Village([market], [{ name: 'ann', netWh: 700, change: { devices } }]);
  await village.step(1000);
  assert.deepEqual(
    village.told.map((event) => event.what === 'quiet' && event.why),
    ['nothing'],
  );
});

test('a home offers what its battery leaves, and the battery yields to what was sold', async () => {
  const steward = new Steward({ battery, keep: new MemoryKeep(), minuteAt: utcMinuteAt });
  let overWh = 1000;
  const forecast = () => ({ low: overWh, likely: overWh, high: overWh });
  const village = new Village(
    [market],
    [
      { name: 'ann', netWh: 700, change: { devices: steward, forecast } },
      { name: 'bob', netWh: -900 },
    ],
  );
  for (let minute = 1; minute <= 16; minute++) {
    // Clouds come after the bid for the second period is made.
    if (minute === 14) overWh = 800;
    steward.hear('battery', counters(minute, BigInt(20 * minute), { storedWh: 1000n }));
    await village.step(minute * MINUTE_MS);
  }
  const traded = village.told.find(({ home, what }) => home === 'ann' && what === 'traded');
  assert.ok(traded?.what === 'traded' && traded.startMs === PERIOD_MS);
  assert.equal(traded.energyWh, 700n);
  const { powerW, meterMostW } = steward.target('battery', 16 * MINUTE_MS) ?? {};
  assert.ok(powerW !== undefined && powerW > 380n && powerW < 420n, `${powerW}`);
  assert.ok(meterMostW !== undefined && meterMostW <= -2800n, `${meterMostW}`);
});

/** Ann needs 200 Wh a period and has a generator; Bob needs more than it can supply. */
function createGeneratorVillage(more: Partial<OwnAccount> = {}, withholdsFlexibility = false) {
  const generator = { mostW: 3000n, cost: 180n };
  const steward = new Steward({
    generator,
    keep: new MemoryKeep(),
    minuteAt: utcMinuteAt,
    withholdsFlexibility,
  });
  const connection = { pMaxImportW: 17_000n, pMaxExportW: 17_000n };
  const account = (): OwnAccount => ({ available: 10n ** 7n, credit: 100, ...connection, ...more });
  const village = new Village(
    [market],
    [
      { name: 'ann', netWh: -200, change: { devices: steward, account } },
      { name: 'bob', netWh: -900 },
    ],
  );
  /** Returns the periods for which Ann offered energy. The generator reports, but never runs. */
  const run = async (periods: number, turn: (nowMs: number) => unknown): Promise<number[]> => {
    for (let minute = 0; minute < periods * 15; minute += 3) {
      steward.hear('generator', counters(minute, 0n));
      await turn(minute * MINUTE_MS + 1000);
    }
    return village.told.flatMap((one) =>
      one.what === 'bid' && one.side === 'sell' ? [one.startMs / PERIOD_MS] : [],
    );
  };
  return { village, steward, run };
}

test('a home that reaches no node stops offering flexibility', async () => {
  const { village, steward, run } = createGeneratorVillage();
  assert.deepEqual(await run(5, (nowMs) => village.agentOf('ann').turn(nowMs)), [1, 2]);
  assert.equal(steward.plan?.steps[0]?.generator?.why, 'house');
});

test('devices offer nothing unless their owner allows it', async () => {
  const { village, run } = createGeneratorVillage({}, true);
  assert.deepEqual(await run(2, (nowMs) => village.step(nowMs)), []);
});

test('a generator that does not follow its targets is not offered any more', async () => {
  const { village, run } = createGeneratorVillage();
  assert.deepEqual(await run(6, (nowMs) => village.step(nowMs)), [1, 2, 3]);
});

test('a generator supplies only the house where the account counts as green', async () => {
  for (const more of [
    { green: true },
    { sourcing: { source: 'wind', preference: 'any' } },
  ] as const) {
    const { village, steward, run } = createGeneratorVillage(more);
    assert.deepEqual(await run(1, (nowMs) => village.step(nowMs)), []);
    assert.equal(steward.plan?.steps[2]?.generator?.wh, -200n);
  }
});

test('a buyer sits out the internal price game after it paid more than its limit', async () => {
  const params = { ...market.params, pricing: 'internal' };
  const countPurchases = async (buyUpTo: bigint): Promise<number> => {
    const terms = () => ({ ...DEFAULT_TERMS, buyUpTo });
    const village = new Village(
      [{ ...market, mechanism: 'neighbourhood', params }],
      [
        { name: 'ann', netWh: 200 },
        { name: 'bob', netWh: -900, change: { terms } },
      ],
    );
    for (let nowMs = 1000; nowMs < 15 * MINUTE_MS; nowMs += 20_000) await village.step(nowMs);
    return village.told.filter(({ home, what }) => home === 'bob' && what === 'traded').length;
  };
  assert.deepEqual([await countPurchases(100n), await countPurchases(250n)], [1, 3]);
});
