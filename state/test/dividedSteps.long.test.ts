// Clearing and settlement in parts (consensus 5a.7): what can happen between two parts. The results
// of random books are compared in whole/batchSizes.long.test.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { decode } from '../../core/src/codec/codec.js';
import type { Mechanism } from '../../core/src/markets.js';
import { TAG_BYTES } from '../../core/src/tally.js';
import { pieceField } from '../../market/src/tally/items.js';
import { cursorOf } from '../src/boundary/cursor.js';
import { type Due, type MarketStep, STEPS } from '../src/boundary/step.js';
import { BATCH_SIZE, BATCH_TABLES, CLEARING_BATCHES } from '../src/boundary/tables.js';
import { periodTimes } from '../src/boundary/timing.js';
import { TALLIES, TALLY_ROWS } from '../src/confirmation/tables.js';
import type { OnWrite } from '../src/containment/supervisor.js';
import { listClearedTrades } from '../src/markets/clearing.js';
import { PEAKS } from '../src/meters/tables.js';
import { PARKED } from '../src/parking/tables.js';
import { scheduleOf } from '../src/schedules.js';
import {
  ACCOUNTS,
  BALANCES,
  CLOSED,
  CREDITS,
  DELIVERIES,
  PERIODS,
  POSITIONS,
  SETTLEMENTS,
  SETTLING,
  TRADES,
} from '../src/schema.js';
import { periodRules } from '../src/settlement/judge.js';
import type { AnyTable } from '../src/table.js';
import { NOTED, TOTALS } from '../src/totals/tables.js';
import { assertRestores } from './audit.js';
import { Pairs } from './bilateral.js';
import { HOUR, person } from './harness.js';
import { HOMES, KEY, type Options, TradedPeriod } from './tradedPeriod.js';
import { compareParts, listDividedSteps } from './whole/unwindParts.js';

const SHARES_REST = { params: { residualSharing: true } };
const MARKETS: readonly (readonly [Mechanism, Options])[] = [
  ['call', { modules: { certificates: true } }],
  ['call', { params: { residualSharing: true, creditOnly: true } }],
  ['metered', {}],
  ['metered', { countersigns: true }],
  ['uniform', { modules: { credit: true, penalty: true }, ...SHARES_REST }],
  ['two-round', {}],
];

const listBatches = ({ chain }: TradedPeriod): readonly unknown[] =>
  BATCH_TABLES.flatMap((table) => chain.world().entries(table as AnyTable));

/** What the period has come to, by the values of its accounts in a fixed order. */
function describeEnd(run: TradedPeriod): object {
  run.advance(run.nowMs + 2n * HOUR);
  const world = run.chain.world();
  assert.deepEqual([...listBatches(run), ...world.entries(PARKED), ...world.entries(NOTED)], []);
  assert.ok(world.get(CLOSED, KEY));
  assert.ok(world.entries(BALANCES).every(({ value }) => value.locked === 0n));
  const totals = world.entries(TOTALS).map(({ value: { added, back } }) => ({
    soldWh: added.soldWh - back.soldWh,
    boughtWh: added.boughtWh - back.boughtWh,
    importWh: added.importWh - back.importWh,
  }));
  const tally = world.get(TALLIES, KEY);
  const parts = tally?.parts.map(({ part }) => part);
  return { balances: run.listBalances(), totals, pool: tally?.pool, parts };
}

/** Plays the period undisturbed, and returns the parts that begin with batches in the state. */
function playDivided(run: TradedPeriod): readonly Due[] {
  const parts = new Map<string, Due>();
  let hasBatches = false;
  run.chain.onWrite = (unit) => {
    if (hasBatches && unit.kind === 'step' && unit.due.period === KEY.period)
      parts.set(`${unit.due.step} ${unit.due.part}`, unit.due);
  };
  run.afterBlock = ({ faults }) => {
    assert.deepEqual(faults, []);
    hasBatches = listBatches(run).length > 0;
    if (hasBatches) assertRestores(run.chain);
  };
  run.play();
  return [...parts.values()];
}

const failAt =
  ({ step, part }: Pick<Due, 'step' | 'part'>): OnWrite =>
  (unit) => {
    if (unit.kind !== 'step' || unit.due.period !== KEY.period) return;
    if (unit.due.step === step && unit.due.part === part) throw new TypeError('injected');
  };

/** The vote comes after the whole period, so a late reading meets the parked one. */
function playParked(run: TradedPeriod, at: Due, vote: 'retry' | 'unwind'): TradedPeriod {
  run.chain.onWrite = failAt(at);
  run.play();
  assert.equal(run.chain.world().get(PARKED, KEY)?.part, at.part);
  run.chain.onWrite = undefined;
  run.vote(vote);
  return run;
}

for (const [mechanism, options] of MARKETS)
  test(`consensus 5a.7: ${mechanism} ${JSON.stringify(options)} in parts`, () => {
    const create = (batchSize: number) => new TradedPeriod(mechanism, { batchSize, ...options });
    const expected = describeEnd(create(BATCH_SIZE).play());
    const divided = create(1);
    const parts = playDivided(divided);
    assert.deepEqual(describeEnd(divided), expected);
    assert.ok(parts.filter(({ step }) => step === 'settle').length >= 2);
    assert.equal(
      parts.some(({ step }) => step === 'clear'),
      mechanism !== 'metered',
    );
    const outcomes = new Map<string, object>();
    const parkUndivided = (due: Due, vote: 'retry' | 'unwind'): object => {
      const name = `${due.step} ${vote}`;
      const end =
        outcomes.get(name) ??
        describeEnd(playParked(create(BATCH_SIZE), { ...due, part: 0 }, vote));
      outcomes.set(name, end);
      return end;
    };
    for (const due of parts) {
      const name = `${due.step}, part ${due.part}`;
      const retried = describeEnd(playParked(create(1), due, 'retry'));
      // The late reading corrects a home whose energy was fixed, and else counts as any other.
      if (!isDeepStrictEqual(retried, expected))
        assert.deepEqual(retried, parkUndivided(due, 'retry'), `${name}: retried`);
      // The audit expects labels for all metered energy, and an unwound period makes none.
      if (divided.market.params.certificates) continue;
      const unwound = describeEnd(playParked(create(1), due, 'unwind'));
      assert.deepEqual(unwound, parkUndivided(due, 'unwind'), `${name}: unwound`);
    }
  });

for (const mechanism of ['call', 'uniform', 'two-round'] as const) {
  test(`consensus 5a.7: ${mechanism} decides lateness once, and shows no half result`, () => {
    const run = new TradedPeriod(mechanism, { batchSize: 1 });
    const { deliveryStart } = periodTimes(run.market, KEY.period);
    let hidden = 0;
    run.afterBlock = () => {
      // The chain stands still after the first part, until delivery has begun.
      while (run.chain.world().entries(CLEARING_BATCHES).length > 0) {
        const world = run.chain.world();
        assert.deepEqual(listClearedTrades(world, KEY), []);
        assert.ok(['declare', 'reveal'].includes(world.get(PERIODS, KEY)?.status ?? ''));
        hidden += world.entries(TRADES).length;
        run.block(deliveryStart);
      }
    };
    run.play();
    const world = run.chain.world();
    assert.ok(hidden > 0);
    assert.equal(world.get(CLOSED, KEY)?.void, false);
    assert.equal(listClearedTrades(world, KEY).length, 2);
    assert.deepEqual(
      world.entries(POSITIONS).map(({ value }) => value.outcome),
      ['TRADED', 'TRADED', 'TRADED'],
    );
  });
}

test("consensus 5a.7c: the pool's items are stored in the part after the judgement", () => {
  const run = new TradedPeriod('metered', { batchSize: 1, countersigns: true });
  let blocksWithoutItems = 0;
  run.afterBlock = () => {
    const tally = run.chain.world().get(TALLIES, KEY);
    if (tally?.pool !== undefined && tally.parts.length === 0) blocksWithoutItems++;
  };
  const world = run.play().chain.world();
  assert.equal(blocksWithoutItems, 1);
  const sums = { isAdjusted: false, sell: 0n, buy: 0n };
  for (const item of world.get(TALLY_ROWS, { ...KEY, index: 0n })?.items ?? []) {
    const { side, energyWh } = decode(pieceField, item.subarray(TAG_BYTES), { maxBytes: 64 });
    sums[side] += energyWh;
  }
  assert.ok(sums.sell > 0n && sums.buy > 0n);
  assert.deepEqual(world.get(TALLIES, KEY)?.pool, sums);
});

test('consensus 5a.7f: from version 9, a call moves credits with the bills, and as far', () => {
  const play = (format: number, upgrades = false) => {
    const params = { residualSharing: true, creditOnly: true };
    const run = new TradedPeriod('call', { format, batchSize: 1, isCidSilent: true, params });
    const account = run.chain.id(person('ann'));
    let movedIn: number | undefined;
    run.beforeBlock = () => {
      const world = run.chain.world();
      const barrier = world.get(SETTLING, KEY)?.barrier;
      if (world.get(ACCOUNTS, account)?.credit === 99) movedIn ??= barrier;
      if (upgrades && barrier === 1 && run.chain.at.chain.version === 8) run.chain.upgrade(9);
    };
    const world = run.play().chain.world();
    const homes = HOMES.map((name) => run.chain.id(person(name))).map((id) => ({
      line: world.get(SETTLEMENTS, { ...KEY, account: id }),
      counters: world.get(CREDITS, id),
    }));
    return { movedIn, homes };
  };
  const old = play(8);
  assert.deepEqual([old.homes[0]?.line?.shortfallWh, old.homes[0]?.line?.credit], [300n, 99]);
  assert.equal(old.movedIn, 1, 'before the pairs are paid');
  assert.deepEqual(play(9), { ...old, movedIn: 4 });
  assert.deepEqual(play(8, true), old);
});

test('consensus 5a.7d: unwinding bills a substitute value that is still in a batch', () => {
  // Account ids follow from the chain id, so only a released rules version keeps their order.
  const create = (batchSize: number) =>
    new TradedPeriod('uniform', { format: 7, batchSize, isCidSilent: true });
  const unwind = (batchSize: number, at: Due) => {
    const run = playParked(create(batchSize), at, 'unwind');
    const account = run.chain.id(person('cid'));
    return { line: run.chain.world().get(SETTLEMENTS, { ...KEY, account }), end: describeEnd(run) };
  };
  // Cid has the second lowest id, so part 1 fixes its energy.
  const [first, ...later] = playDivided(create(1)).filter(({ step }) => step === 'settle');
  assert.ok(first?.part === 1 && later.length === 6);
  assert.equal(unwind(1, first).line?.importWh, 0n);
  const expected = unwind(BATCH_SIZE, first);
  assert.equal(expected.line?.gridCharge, 400n * 300n);
  for (const due of later) assert.deepEqual(unwind(1, due), expected, `part ${due.part}`);
});

test('consensus 5a.7d: unwinding stores the deliveries of paid trades', () => {
  const create = () => new TradedPeriod('call', { batchSize: 1, modules: { certificates: true } });
  const parts = playDivided(create()).filter(({ step }) => step === 'settle');
  assert.equal(parts.length, 2);
  const undisturbed = new TradedPeriod('call', {
    modules: { certificates: true },
    isCidSilent: true,
  });
  const expected = undisturbed
    .play()
    .chain.world()
    .entries(DELIVERIES)
    .map(({ value }) => value);
  assert.equal(expected.length, 2);
  for (const due of parts) {
    const run = create();
    run.chain.onWrite = failAt(due);
    run.play();
    assert.equal(run.chain.world().get(PARKED, KEY)?.part, due.part);
    // These blocks are not audited: the audit expects labels, and an unwound period moves none.
    const range = { firstPeriod: KEY.period, lastPeriod: KEY.period };
    run.chain.block(run.nowMs + 1n, [run.sign('v1', 'unwind', range)]);
    for (let count = 0; run.chain.world().get(PARKED, KEY); count++) {
      assert.ok(count < 20, 'the period is unwound');
      run.chain.block(run.nowMs + 1n);
    }
    const deliveries = run.chain
      .world()
      .entries(DELIVERIES)
      .map(({ value }) => value);
    assert.deepEqual(deliveries, expected, `part ${due.part}`);
    assert.deepEqual(listBatches(run), []);
  }
});

test('consensus 5a.7b: a parked clearing hides its own trades, and no negotiated contract', () => {
  const pairs = new Pairs({
    homes: ['ann', 'bob'],
    meters: KEY.market,
    params: { beside: [KEY.market] },
    more: [{ id: KEY.market, mechanism: 'uniform', params: { feedIn: '0.5', retail: '0.75' } }],
  });
  const { chain } = pairs;
  chain.at = { ...chain.at, chain: { ...chain.at.chain, batchSize: 1 } };
  const terms = { seller: 'ann', buyer: 'bob', price: 640, period: KEY.period };
  pairs.agree(1000n, { ...terms, kwh: 1 });
  const listing = pairs.list({ ...terms, kwh: 3 });
  pairs.take(4000n, [listing]);
  pairs.take(
    5000n,
    ['v0', 'v1', 'v2', 'v3'].map((name) => pairs.ballot(name, listing)),
  );
  const market = chain.at.chain.markets.find(({ id }) => id === KEY.market);
  assert.ok(market);
  const { windows, steps } = scheduleOf(market, KEY.period);
  const clear = steps.find(({ step }) => step === 'clear');
  assert.ok(windows[0] && clear);
  const order = (home: string, side: string) =>
    chain.tx(person(home), 'order', {
      ...KEY,
      side,
      energyWh: 2000n,
      price: 600n,
      type: '',
    } as never);
  pairs.take(windows[0].startMs);
  pairs.take(windows[0].startMs + 1n, [order('ann', 'sell'), order('bob', 'buy')]);
  chain.onWrite = failAt({ step: 'clear', part: 2 });
  pairs.take(clear.timeMs);
  assert.equal(chain.world().get(PARKED, KEY)?.part, 2);
  pairs.take(clear.timeMs + 1n, [pairs.confirm('ann', listing), pairs.confirm('bob', listing)]);
  const world = chain.world();
  assert.equal(world.entries(TRADES).length, 3);
  assert.deepEqual(
    listClearedTrades(world, KEY).map(({ value }) => value.energyWh),
    [1000n, 3000n],
  );
});

test('consensus 5a.7: version 6 divides nothing, and version 7 also the periods of before', () => {
  const options = { format: 6, batchSize: 1, modules: { certificates: true } };
  const old = new TradedPeriod('call', options);
  assert.deepEqual(playDivided(old), []);
  const run = new TradedPeriod('call', options);
  let batches = 0;
  run.beforeBlock = () => {
    const { step, unfinished } = cursorOf(run.chain.world());
    if (step === STEPS.pay && !unfinished && run.chain.at.chain.version === 6) run.chain.upgrade();
    batches += listBatches(run).length;
  };
  assert.deepEqual(describeEnd(run.play()), describeEnd(old));
  assert.ok(batches > 0);
});

/** Ann's rest and Cid's order do not cross, so both are left for round 2, or for the gate. */
const APART = { orders: { cid: { price: 100n } }, ...SHARES_REST };
const UNWOUND_STEPS: readonly (readonly [Mechanism, Options, string])[] = [
  ['call', { unrevealed: ['bob', 'cid'] }, 'clear'],
  ['call', { modules: { certificates: true } }, 'clear settle'],
  [
    'call',
    { unrevealed: ['bob'], params: { bondByBid: true, residualSharing: true } },
    'clear settle',
  ],
  ['uniform', APART, 'clear settle'],
  ['two-round', APART, 'clear adjust settle'],
  ['continuous', APART, 'clear settle'],
  ['neighbourhood', SHARES_REST, 'settle'],
  ['reputation', SHARES_REST, 'settle'],
  ['bilateral', {}, 'settle'],
  ['metered', {}, 'settle'],
];

for (const [i, [mechanism, options, expected]] of UNWOUND_STEPS.entries())
  test(`consensus 5a.7e: each part of ${mechanism} unwinds as the undivided step (${i})`, () => {
    const run = new TradedPeriod(mechanism, { countersigns: true, isCidSilent: true, ...options });
    const compared: string[] = [];
    run.beforeBlock = (timeMs, candidates) => {
      const input = { timeMs, candidates, round: 0, proposer: person('centre').key };
      for (const parts of listDividedSteps(run.chain.at, input, 1)) {
        if (parts[0]?.due.period !== KEY.period) continue;
        compareParts(run.chain.at, [input], { parts, batchSize: 1 });
        compared.push(parts[0].due.step);
      }
    };
    run.play();
    assert.equal(compared.join(' '), expected);
  });

test('consensus 5a.7e: an upgrade between two parts counts each import once', () => {
  const options = { format: 7, batchSize: 1, params: { estimate: 'usual' } };
  const finish = (run: TradedPeriod): object => ({
    end: describeEnd(run.play()),
    peaks: run.chain
      .world()
      .entries(PEAKS)
      .map(({ value }) => value),
  });
  const run = new TradedPeriod('uniform', options);
  run.beforeBlock = () => {
    const { period, step, part } = cursorOf(run.chain.world());
    if (period === KEY.period && step === STEPS.settle && part === 1) run.chain.upgrade(8);
  };
  assert.deepEqual(finish(run), finish(new TradedPeriod('uniform', options)));
  assert.equal(run.chain.at.chain.version, 8);
});

test('settlement 3.6a: only periods of version 8 round many penalties together', () => {
  const findLimit = (format: number): number | undefined => {
    const run = new TradedPeriod('uniform', { format, modules: { credit: true, penalty: true } });
    const step = { chain: run.chain.at.chain, market: run.market, due: KEY } as MarketStep;
    return periodRules(step).penalty?.maxRoundedSingly;
  };
  assert.deepEqual([7, 8].map(findLimit), [undefined, 512]);
});
