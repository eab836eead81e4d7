// What a home expected of periods that are over: from what it could know then, and no later.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FakeView } from '../../node/test/fakeView.js';
import { testGenesis } from '../../state/test/harness.js';
import { changesUntilMs } from '../src/agent/habits.js';
import { Hindsight } from '../src/agent/hindsight.js';
import type { HomeOptions } from '../src/agent/home.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { type ForecastQuery, MeterPast } from '../src/agent/past.js';
import { Promises } from '../src/agent/promises.js';

const { chain } = new FakeView(testGenesis(['ann']));
const [market] = chain.markets;
assert.ok(market);
const periodMs = Number(market.periodMs);
const firstMs = 1000 * periodMs;
const PERIODS = 10;

test('a forecast is made again from what was counted when the bid was due, and once', async () => {
  const past = new MeterPast(new MemoryKeep());
  for (let i = 0; i <= PERIODS; i++)
    past.add({ endMs: firstMs + i * periodMs, importWh: BigInt(i * i), exportWh: 0n });
  const asked: ForecastQuery[] = [];
  const forecast = (one: ForecastQuery) => {
    asked.push(one);
    const likely = -(one.past.at(-1)?.importWh ?? 0);
    return { low: likely, likely, high: likely };
  };
  const home = { past, forecast } as unknown as HomeOptions;
  const promises = new Promises(new MemoryKeep());
  const hindsight = new Hindsight({ home, promises, market });
  const [toMs, nowMs] = [firstMs + 30 * periodMs, firstMs + PERIODS * periodMs];
  const found = await hindsight.of(0, toMs, nowMs);
  assert.ok(found.length >= PERIODS - 3, 'all but the first periods have a forecast');
  for (const { startMs, past: known } of asked) {
    const dueMs = changesUntilMs(market, BigInt(startMs / periodMs));
    const countedMs = (known.at(-1)?.startMs ?? 0) + periodMs;
    assert.ok(countedMs <= dueMs && dueMs < countedMs + periodMs, `${startMs}: ${countedMs}`);
  }
  assert.ok(found.every(({ startMs }) => startMs < nowMs));
  const made = asked.length;
  assert.deepEqual(await hindsight.of(0, toMs, nowMs), found);
  assert.equal(asked.length, made);
});
