// A bug at every write of every boundary step, in every market (consensus 5b.3 to 5b.7).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { TRADING_MECHANISMS, type Mechanism } from '../../core/src/markets.js';
import { type Due, STEPS } from '../src/boundary/step.js';
import { periodTimes } from '../src/boundary/timing.js';
import type { OnWrite } from '../src/containment/supervisor.js';
import { PARKED, UNWOUND } from '../src/parking/tables.js';
import { BALANCES, CLOSED, PERIODS, SETTLEMENTS } from '../src/schema.js';
import { executeBlock } from '../src/transition.js';
import { assertRestores } from './audit.js';
import { HOUR, person } from './harness.js';
import { HOMES, KEY, METERED, TradedPeriod } from './tradedPeriod.js';

const nameStep = ({ market, period, step, biddingRound, part }: Due): string =>
  `${step}.${biddingRound} part ${part} of ${market}/${period}`;

/** A TypeError, as a real bug would throw, at one write of one step. */
const failAt =
  (name: string, index = 0): OnWrite =>
  (unit, write) => {
    if (unit.kind === 'step' && nameStep(unit.due) === name && write.index === index)
      throw new TypeError('injected');
  };

/** Plays the period undisturbed, and beside each block builds it with a bug at each write. */
function failEveryWrite(mechanism: Mechanism): { run: TradedPeriod; steps: readonly Due[] } {
  const run = new TradedPeriod(mechanism);
  const { chain } = run;
  const steps: Due[] = [];
  run.beforeBlock = (timeMs, txs) => {
    const writes = new Map<string, { due: Due; count: number }>();
    const count: OnWrite = (unit, { index }) => {
      if (unit.kind !== 'step' || (unit.due.period !== KEY.period && unit.due.step !== 'expire'))
        return;
      writes.set(nameStep(unit.due), { due: unit.due, count: index + 1 });
    };
    chain.build(timeMs, txs, { onWrite: count });
    for (const [name, { due, count }] of writes) {
      const blocks = Array.from({ length: count }, (_, index) =>
        chain.build(timeMs, txs, { onWrite: failAt(name, index) }),
      );
      const [first] = blocks;
      assert.ok(first);
      // The step did not fit into this block.
      if (first.parked.length === 0) continue;
      assert.deepEqual(
        first.parked.map((one) => nameStep(one.due)),
        [name],
      );
      const hashes = new Set(blocks.map(({ block }) => toHex(block.hash)));
      assert.equal(hashes.size, 1, `${name}: the block does not depend on where the bug is`);
      const fixed = executeBlock(chain.at, first.block, { verify: chain.verify });
      assert.ok(!('code' in fixed), `${name}: a program without the bug obeys the mark`);
      assert.deepEqual(
        fixed.parked.map((one) => one.succeedsHere),
        [true],
      );
      steps.push(due);
    }
  };
  run.play();
  run.beforeBlock = undefined;
  return { run, steps };
}

/** Plays the period with a bug in one step. The vote comes at once, or 30 hours later. */
function playWithBug(
  mechanism: Mechanism,
  due: Due,
  vote: 'retry' | 'unwind',
  isLate: boolean,
): TradedPeriod {
  const run = new TradedPeriod(mechanism);
  const decide = () => {
    assertRestores(run.chain);
    run.chain.onWrite = undefined;
    run.vote(vote, due.market);
  };
  run.chain.onWrite = failAt(nameStep(due));
  if (!isLate) run.afterBlock = ({ parked }) => void (parked.length > 0 && decide());
  run.play();
  if (isLate) {
    run.advance(run.nowMs + 30n * HOUR);
    decide();
  }
  assert.equal(run.chain.onWrite, undefined, 'the step was parked');
  return run;
}

function finish(run: TradedPeriod): TradedPeriod {
  run.advance(run.nowMs + 2n * HOUR);
  run.advance(run.nowMs + 3n * HOUR);
  const world = run.chain.world();
  assert.deepEqual(world.entries(PARKED), []);
  assert.equal(world.get(PERIODS, KEY), undefined);
  assert.deepEqual(
    world.entries(BALANCES).filter(({ value }) => value.locked > 0n),
    [],
    'no lock is left',
  );
  return run;
}

/** Nobody can sign contracts of `reputation` while the steps before the signing wait. */
const keepsSigningClosed = (mechanism: Mechanism, { step, biddingRound }: Due): boolean =>
  mechanism === 'reputation' &&
  biddingRound === 1 &&
  ['closeOrders', 'markReveal', 'board', 'clear'].includes(step);

const GRID_ONLY = HOMES.map(
  (home) => 100_000_000n + METERED[home].exp * 80n - METERED[home].imp * 300n,
);
const listHomes = ({ chain }: TradedPeriod) =>
  HOMES.map((home) => chain.balance(person(home)).available);

const covered = new Set<string>(['unwind']);

for (const mechanism of TRADING_MECHANISMS)
  test(`consensus 5b.3, 5b.6, 5b.7: park, retry and unwind each step of ${mechanism}`, () => {
    const { run, steps } = failEveryWrite(mechanism);
    const undisturbed = finish(run).listBalances();
    assert.notDeepEqual(listHomes(run), GRID_ONLY, 'neighbours have traded');
    const firstExpire = steps.find(({ step }) => step === 'expire');
    for (const due of steps.filter((one) => one.step !== 'expire' || one === firstExpire)) {
      const name = nameStep(due);
      covered.add(due.step);
      assert.deepEqual(
        finish(playWithBug(mechanism, due, 'retry', false)).listBalances(),
        undisturbed,
        name,
      );
      const late = finish(playWithBug(mechanism, due, 'retry', true));
      if (keepsSigningClosed(mechanism, due)) assert.deepEqual(listHomes(late), GRID_ONLY, name);
      else {
        // A reading that comes while the settlement waits is in time for it, and Cid shares.
        const isInTime =
          mechanism === 'metered' && ['markReading', 'settle'].includes(due.step) && due.part === 0;
        const expected = isInTime
          ? finish(new TradedPeriod(mechanism).play(false)).listBalances()
          : undisturbed;
        assert.deepEqual(late.listBalances(), expected, `${name}, late`);
      }
      if (due.step === 'expire') continue;
      const unwound = playWithBug(mechanism, due, 'unwind', false);
      const world = unwound.chain.world();
      assert.ok(world.get(CLOSED, KEY) && world.get(UNWOUND, KEY), name);
      for (const home of HOMES) {
        const line = world.get(SETTLEMENTS, { ...KEY, account: unwound.chain.id(person(home)) });
        const { imp, exp } = METERED[home];
        assert.deepEqual(
          [line?.importWh, line?.exportWh],
          [imp, exp],
          `${name}: ${home} is billed its meter`,
        );
      }
      finish(unwound);
      const isBeforePayment =
        !['settle', 'correct', 'receipt'].includes(due.step) &&
        due.timeMs < KEY.period * run.market.periodMs;
      const isFirstPart = due.step === 'settle' && due.part === 0;
      // A call pays before delivery.
      if (isBeforePayment || (isFirstPart && mechanism !== 'call' && mechanism !== 'metered'))
        assert.deepEqual(listHomes(unwound), GRID_ONLY, `${name}: billed at grid prices`);
      // Only the count of the verifiers' votes was left to do.
      if (due.step === 'reviewed' && due.biddingRound === 2)
        assert.deepEqual(unwound.listBalances(), undisturbed, `${name}: settled bills stand`);
    }
  });

test('every boundary step had a bug above', () => {
  assert.deepEqual([...covered].sort(), Object.keys(STEPS).sort());
});

/** Parks the period before delivery, and unwinds it in the first block after an outage. */
function unwindAfterOutage(format: number): TradedPeriod {
  const run = new TradedPeriod('uniform', { format });
  const { opens, deliveryEnd, settle } = periodTimes(run.market, KEY.period);
  run.advance(opens);
  run.block(0n, [run.sign('ann', 'order', { side: 'sell', energyWh: 10n, price: 150n, type: '' })]);
  run.chain.onWrite = failAt(`clear.1 part 0 of ${KEY.market}/${KEY.period}`);
  run.advance(deliveryEnd);
  run.chain.onWrite = undefined;
  run.vote('unwind');
  run.advance(settle);
  assert.ok(run.chain.world().get(UNWOUND, KEY));
  return run;
}

test('consensus 5b.7d: an outage gives an unwound period no new deadline', () => {
  assert.equal(unwindAfterOutage(7).chain.world().get(PERIODS, KEY), undefined);
  assert.ok(unwindAfterOutage(6).chain.world().get(PERIODS, KEY), 'version 6 keeps its rules');
});
