// Clearing and settlement in parts (consensus 5a.7): what can happen between two parts. The results
// of random books are compared in whole/batchSizes.test.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import type { Mechanism } from '../../core/src/markets.js';
import { cursorOf } from '../src/boundary/cursor.js';
import { type Due, STEPS } from '../src/boundary/step.js';
import { BATCH_SIZE, BATCH_TABLES, CLEARING_BATCHES } from '../src/boundary/tables.js';
import { periodTimes } from '../src/boundary/timing.js';
import type { OnWrite } from '../src/containment/supervisor.js';
import { listClearedTrades } from '../src/markets/clearing.js';
import { PARKED } from '../src/parking/tables.js';
import { BALANCES, CLOSED, PERIODS, POSITIONS, TRADES } from '../src/schema.js';
import type { AnyTable } from '../src/table.js';
import { NOTED, TOTALS } from '../src/totals/tables.js';
import { assertRestores } from './audit.js';
import { HOUR } from './harness.js';
import { KEY, type Options, TradedPeriod } from './tradedPeriod.js';

const SHARES_REST = { params: { residualSharing: true } };
const MARKETS: readonly (readonly [Mechanism, Options])[] = [
  ['call', { modules: { certificates: true } }],
  ['call', SHARES_REST],
  ['metered', {}],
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
  return { balances: run.listBalances(), totals };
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
