// What a home sends and shows of each period, over breaks, faults and refusals.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { FakeView } from '../../node/test/fakeView.js';
import { ACCOUNTS, POSITIONS, SETTLEMENTS } from '../../state/src/schema.js';
import type { ReadLeaf } from '../../state/src/world.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { MeterPast } from '../src/agent/past.js';
import { Bill, billedIn } from '../src/trading/bill.js';
import { nextReading } from '../src/trading/readings.js';
import { windowOf } from '../../state/src/boundary/timing.js';
import { computeJitterMs } from '../src/trading/reconnect.js';
import { Trading, type TradingOptions } from '../src/trading/trading.js';
import { explainLoss } from '../src/my/loss.js';

const PERIOD_MS = 900_000;
const DAY_MS = 96 * PERIOD_MS;
const { chain } = new FakeView(testGenesis(['ann']));
const [market] = chain.markets;
assert.ok(market);

test('a home that has just joined gets its first bill before those that it never had', () => {
  const bill = new Bill(new MemoryKeep());
  const nowMs = 30 * DAY_MS;
  const joined = BigInt(nowMs / PERIOD_MS);
  for (let look = 0; look < 6; look++) bill.due(market, nowMs, nowMs - DAY_MS);
  const due = bill.due(market, nowMs + 2 * PERIOD_MS, nowMs - DAY_MS);
  assert.ok(due.includes(joined), `${joined} is not among ${due.join()}`);
});

test('periods that a halt left unsettled are polled again, however often that was in vain', () => {
  const bill = new Bill(new MemoryKeep());
  const nowMs = 30 * DAY_MS;
  const halted = BigInt(nowMs / PERIOD_MS);
  const poll = (periods: number, enrolled = 0n): readonly bigint[] =>
    bill.due(market, nowMs + periods * PERIOD_MS, nowMs - DAY_MS, enrolled);
  poll(0);
  for (let i = 0; i < 50; i++) poll(2, halted);
  assert.deepEqual(poll(3, halted), [halted + 1n, halted]);
});

test('a bill by a substitute is asked for again, and corrected', () => {
  const bill = new Bill(new MemoryKeep());
  const [nowMs, money] = [30 * DAY_MS, { gridOnly: 0n, soldWh: 0n, boughtWh: 0n }];
  const [period = 0n] = bill.due(market, nowMs, nowMs - 4 * PERIOD_MS);
  const startMs = Number(period) * PERIOD_MS;
  assert.equal(bill.take(period, { ...money, startMs, money: -9n, isGuess: true }), true);
  assert.ok(bill.due(market, nowMs, nowMs - 4 * PERIOD_MS).includes(period));
  bill.take(period, { ...money, startMs, money: -2n });
  assert.ok(!bill.due(market, nowMs, nowMs - 4 * PERIOD_MS).includes(period));
  assert.equal(bill.sum(startMs, nowMs).money, -2n);
});

test('settlement 2.2: a bond that the chain took is in the bill of its period', () => {
  const none = { reward: 0n, penalty: 0n, penaltyShare: 0n, fees: 0n, energyMoney: 0n };
  const gridCharge = 500n * market.params.retail;
  const leaves = new Map<unknown, object>([
    [SETTLEMENTS, { ...none, importWh: 500n, exportWh: 0n, gridCredit: 0n, gridCharge }],
    [POSITIONS, { side: 'buy', amount: 0n, outcome: 'NOT_REVEALED' }],
    [ACCOUNTS, { pMaxImportW: 10_000n, pMaxExportW: 0n }],
  ]);
  const read = ((table: unknown) => leaves.get(table)) as unknown as ReadLeaf;
  const billed = billedIn({ read, chain }, market, {
    period: 1n,
    account: person('ann').key as never,
  });
  const { feedIn, retail } = market.params;
  assert.ok(billed && retail > feedIn);
  assert.equal(billed.gridOnly - billed.money, 2500n * (retail - feedIn));
  const keep = new MemoryKeep();
  new Bill(keep).take(1n, billed);
  const stored = new Bill(keep).between(0, Number.POSITIVE_INFINITY);
  assert.equal(stored[0]?.cameBack, undefined);
  const amount = billed.gridOnly - billed.money;
  assert.deepEqual(explainLoss(-1n, stored), [{ cause: 'forfeited', amount }]);
  assert.deepEqual(explainLoss(-amount - 5n, [...stored, { penalties: '2' }]).slice(1), [
    { cause: 'trades', amount: 3n },
    { cause: 'penalties', amount: 2n },
  ]);
});

test('a reading that is wrong or refused does not keep back those after it', () => {
  const past = new MeterPast(new MemoryKeep());
  for (const [i, importWh] of [3n, 120n, 140n].entries())
    past.add({ endMs: (i + 2) * PERIOD_MS, importWh, exportWh: 0n });
  const wallet = { read: () => ({ id: '', bytes: '' }) };
  const known = { endMs: BigInt(PERIOD_MS), importWh: 100n, exportWh: 0n };
  const next = (refusedMs: number) => {
    const options = { past, wallet, market, maxTxWindowMs: 3_600_000, refusedMs };
    const found = nextReading(options, known, 5 * PERIOD_MS);
    return typeof found === 'object' ? found.endMs / PERIOD_MS : found;
  };
  assert.equal(next(0), 3);
  assert.equal(next(3 * PERIOD_MS), 4);
});

test('readings go on over a rollover, and with a new meter once the chain knows of it', () => {
  const past = new MeterPast(new MemoryKeep());
  for (const [i, importWh] of [20n, 40n].entries())
    past.add({ endMs: (i + 2) * PERIOD_MS, importWh, exportWh: 0n });
  const wallet = { read: () => ({ id: '', bytes: '' }) };
  const next = (known: object) => {
    const options = { past, wallet, market, maxTxWindowMs: 3_600_000, refusedMs: 0 };
    const old = { endMs: BigInt(PERIOD_MS), importWh: 999_990n, exportWh: 0n };
    const found = nextReading(options, { ...old, ...known }, 5 * PERIOD_MS);
    return typeof found === 'object' ? found.endMs / PERIOD_MS : found;
  };
  assert.equal(next({}), 'fallen');
  assert.equal(next({ wrapWh: 1_000_000n }), 2);
  assert.equal(next({ wrapWh: 2_000_000n }), 'fallen');
  assert.equal(next({ endMs: BigInt(2.5 * PERIOD_MS), importWh: 0n }), 3);
});

test('a substitute of days ago is asked for again once a reading has come, a few times', () => {
  const bill = new Bill(new MemoryKeep());
  const nothing = { money: 0n, gridOnly: 0n, soldWh: 0n, boughtWh: 0n, importWh: 0n, exportWh: 0n };
  for (const period of [4n, 5n])
    bill.take(period, { ...nothing, startMs: Number(period) * PERIOD_MS, isGuess: period === 5n });
  const asked = (read: number) => bill.corrected(market, 3 * DAY_MS, BigInt(read * PERIOD_MS));
  assert.deepEqual([5, 9, 9, 9, 9].map(asked), [[], [5n], [5n], [5n], []]);
});

test('a new home asks for no bill from before its meter was enrolled', () => {
  const listDue = (bill: Bill) => bill.due(market, 12 * PERIOD_MS + 1, 0, 8n);
  assert.deepEqual(listDue(new Bill(new MemoryKeep())), [10n, 9n, 8n]);
  const older = new Bill(new MemoryKeep());
  older.take(2n, { startMs: 2 * PERIOD_MS, money: 0n, gridOnly: 0n, soldWh: 0n, boughtWh: 0n });
  assert.ok(listDue(older).includes(3n), 'an earlier meter may have left bills');
});

test('joining 1.8: homes reconnect in turns, unless they are few or a reveal is urgent', () => {
  const { startMs, endMs } = windowOf(market, 9n as never, 'reveal') ?? assert.fail();
  const compute = (meters: number, leftMs = 1e6, rate = 1) => {
    const clock = { rate, now: () => Number(endMs) - leftMs };
    return computeJitterMs({ market, clock, meters, sealed: [{ period: 9n }] });
  };
  assert.equal(endMs - startMs, 300_000n);
  assert.deepEqual([compute(64), compute(200), compute(20_000)], [0, 5000, 50_000]);
  assert.deepEqual(
    [121_000, 119_000, -1].map((ms) => compute(200, ms)),
    [5000, 0, 5000],
  );
  assert.equal(compute(200, 1e6, 100), 1200);
});

test('terms that do not read end nothing, and who slept looks at once', async () => {
  const clock = { rate: 1, nowMs: 30 * DAY_MS, now: () => clock.nowMs, wallAt: (ms: number) => ms };
  const said: string[] = [];
  let looks = 0;
  const profile = { market: 'spot', status: 'active', arrears: 0n, available: 10n ** 9n };
  const seen = {
    profile,
    duty: { isWilling: false },
    periods: [],
    arrived: [],
    bills: [],
    terms: [],
    ties: [],
  };
  const events = {
    condition: () => undefined,
    tell: (_: string, about: string, text: string) => said.push(`${about}: ${text}`),
  };
  const terms = (): never => {
    throw new ProtocolError('AMOUNT_GRAMMAR', 'sellFrom: at most 3 decimals allowed');
  };
  const keep = new MemoryKeep();
  const trading = new Trading({
    ...{ home: { clock, chain, startMs: 0 }, keep, past: new MeterPast(keep), events },
    state: {
      ask: async () => ({ value: seen, height: BigInt(++looks), timeMs: BigInt(clock.nowMs) }),
    },
    outbound: { isAwaited: false, listAwaited: async () => [], flush: async () => undefined },
    agent: { terms, tell: () => undefined, wallet: {} },
    now: () => 0,
  } as unknown as TradingOptions);
  for (let turn = 0; turn < 4; turn++) await trading.turn();
  assert.deepEqual(
    [looks, said],
    [2, ['program: no new bids: sellFrom: at most 3 decimals allowed']],
  );
  clock.nowMs += DAY_MS;
  await trading.turn();
  assert.equal(looks, 3);
});

test('the past is the same, whether it is asked for after each reading or once', () => {
  const hour = 3_600_000;
  const keep = new MemoryKeep();
  const past = new MeterPast(keep);
  // Half hours over more days than are kept, with gaps and a meter that begins anew.
  for (let i = 0; i < 48 * 30; i++) {
    if (i % 37 === 0) continue;
    past.add({ endMs: (i * hour) / 2, importWh: BigInt((i % 500) ** 2), exportWh: BigInt(i) });
    const counted = past.of(hour);
    if (i % 100 === 99) assert.deepEqual(counted, new MeterPast(keep).of(hour));
  }
  assert.ok(past.of(hour).length > 1000);
});
