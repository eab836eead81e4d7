// What counts as a bug, and what it costs: one transaction, one period, or no block (consensus 5b).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Money, PeriodIndex } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { VERSIONS } from '../../core/src/rules.js';
import type { Mechanism } from '../../core/src/markets.js';
import { contractIdOf } from '../../core/src/listing.js';
import { CHANGE_OPEN_MS, MAX_OPEN_CHANGES } from '../../core/src/limits.js';
import { Fault, type Unit } from '../src/containment/fault.js';
import type { OnWrite } from '../src/containment/supervisor.js';
import { PARKED } from '../src/parking/tables.js';
import { BALANCES, CLOSED, PERIODS, REGISTERS, SETTLEMENTS } from '../src/schema.js';
import { executeBlock } from '../src/transition.js';
import { World } from '../src/world.js';
import { HOUR, PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { readingOf, sealOf, transferOf } from './trade.js';
import { HOMES, KEY, TradedPeriod } from './tradedPeriod.js';
import { QUOTES } from '../src/markets/reputation/tables.js';
import { DISPUTES } from '../src/verification/tables.js';
import { scheduleOf } from '../src/schedules.js';

const createChain = (format?: number): TestChain =>
  new TestChain(testGenesis(['ann', 'bob'], format ? { format } : {}), QUICK);

const pay = (chain: TestChain, amount: bigint) =>
  transferOf(chain, { from: person('ann'), to: chain.id(person('bob')), amount });

const throwIn =
  (isHit: (unit: Unit) => boolean, error: Error = new TypeError('injected')): OnWrite =>
  (unit) => {
    if (isHit(unit)) throw error;
  };
const isStep = (name: string) => (unit: Unit) => unit.kind === 'step' && unit.due.step === name;

/** A transfer of this amount runs `bug` in place of writing the balance that has gained it. */
const CURSED = 777n;
function patchTransfer<T>(
  bug: (world: World, write: (value: object) => void) => void,
  action: () => T,
): T {
  const { set } = World.prototype;
  World.prototype.set = function (this: World, table, key, value) {
    const before = (table as unknown) === BALANCES ? this.get(BALANCES, key as never) : undefined;
    const gain = before && (value as typeof before).available - before.available;
    if (gain !== CURSED) return set.call(this, table as never, key, value);
    bug(this, (change) => set.call(this, table as never, key, { ...value, ...change }));
  };
  try {
    return action();
  } finally {
    World.prototype.set = set;
  }
}

const SILENT_BUGS: Record<string, [Parameters<typeof patchTransfer>[0], RegExp]> = {
  'writes a leaf that cannot be encoded': [
    (_, write) => write({ arrears: -1n as Money }),
    /not a u64/,
  ],
  'loses money': [() => undefined, /money is neither made nor lost/],
  'never ends': [
    (_, write) => {
      for (;;) write({});
    },
    /the work stays within \d+ reads and writes/,
  ],
};

for (const [what, [bug, message]] of Object.entries(SILENT_BUGS))
  test(`consensus 5b.1, 5b.2: a transaction that ${what} is dropped, in every version`, () => {
    for (const format of VERSIONS) {
      const chain = createChain(format);
      const [before, cursed, after] = [pay(chain, 1n), pay(chain, CURSED), pay(chain, 2n)];
      const built = patchTransfer(bug, () => chain.build(1000n, [before, cursed, after]));
      assert.deepEqual(built.refused, [{ tx: cursed, code: 'EXECUTION_FAULT' }]);
      assert.match(built.faults[0]?.message ?? '', message);
      assert.deepEqual(built.block.hash, chain.build(1000n, [before, after]).block.hash);
    }
  });

test('consensus 5b.8: executing a block that hits a bug throws a fault that names the unit', () => {
  const chain = createChain();
  const cursed = pay(chain, CURSED);
  const { block } = chain.build(1000n, [pay(chain, 1n), cursed]);
  const execute = () => executeBlock(chain.at, block, { verify: chain.verify });
  assert.throws(
    () => patchTransfer(() => undefined, execute),
    (fault) => fault instanceof Fault && fault.message.includes(toHex(cursed.id)),
  );
});

test('consensus 5b.1b: many failing transactions keep no other out, unless they run away', () => {
  const chain = createChain();
  const txs = [...Array.from({ length: 500 }, () => pay(chain, CURSED)), pay(chain, 1n)];
  const [losing, endless] = ['loses money', 'never ends'].map((what) => {
    const [bug] = SILENT_BUGS[what] ?? assert.fail(what);
    const built = patchTransfer(bug, () => chain.build(1000n, txs));
    return [built.refused.length, built.txs.length];
  });
  assert.deepEqual(losing, [500, 1]);
  assert.deepEqual(endless, [4, 0]);
});

test('consensus 5b.1: errors of the store and failed allocations are not contained', () => {
  const errors = [
    new ProtocolError('STORE_DAMAGED', 'unreadable'),
    new RangeError('Array buffer allocation failed'),
  ];
  for (const error of errors)
    for (const kind of ['tx', 'step']) {
      const chain = createChain();
      const onWrite = throwIn((unit) => unit.kind === kind, error);
      assert.throws(
        () => chain.build(2n * PERIOD, [pay(chain, 1n)], { onWrite }),
        (thrown) => thrown === error,
      );
    }
});

test('consensus 5b.9: a bug outside the units makes no block, and changes nothing', () => {
  const chain = createChain();
  const tx = pay(chain, 1n);
  const { hash } = chain.build(1000n, [tx]).block;
  for (const phase of ['open', 'seal']) {
    const onWrite = throwIn((unit) => unit.kind === 'block' && unit.phase === phase);
    assert.throws(() => chain.build(1000n, [tx], { onWrite }), {
      name: 'Fault',
      message: new RegExp(`${phase}s a block`),
    });
  }
  // The search for the next step only reads.
  const { entries } = World.prototype;
  World.prototype.entries = function (this: World, table, group) {
    if ((table as unknown) === PERIODS) throw new TypeError('injected');
    return entries.call(this, table as never, group) as never;
  };
  try {
    assert.throws(() => chain.build(1000n, [tx]), { name: 'Fault' });
  } finally {
    World.prototype.entries = entries;
  }
  assert.deepEqual(chain.block(1000n, [tx]).block.hash, hash);
});

test('consensus 5b.3: versions 1 to 5 neither park a step nor accept the mark', () => {
  const chain = createChain(5);
  const onWrite = throwIn(isStep('markReading'));
  assert.throws(
    () => chain.build(2n * PERIOD, [], { onWrite }),
    /step markReading .* of market spot/,
  );
  const { block } = chain.build(2n * PERIOD);
  const marked = block.systemTxs.map((bytes) =>
    Buffer.from(Buffer.from(bytes).toString('latin1').replace('system', 'parked'), 'latin1'),
  );
  const verdict = executeBlock(chain.at, { ...block, systemTxs: marked }, { verify: chain.verify });
  assert.equal('code' in verdict && verdict.code, 'BOUNDARY_MISMATCH');
});

/** Reads Ann's meter for some periods, and lets each be settled. */
function readPeriods(chain: TestChain, from: bigint, to: bigint): void {
  for (let count = from; count <= to; count++) {
    const end = count * PERIOD;
    chain.block(end);
    chain.block(end + 1n, [readingOf(chain, 'ann', { end, imp: count * 100n, exp: 0n })]);
    for (const afterMs of [300_000n, 600_000n]) chain.block(end + afterMs);
  }
}

function vote(
  chain: TestChain,
  kind: 'retry' | 'unwind',
  range: [bigint, bigint],
  market = 'spot',
) {
  const [firstPeriod, lastPeriod] = range as [PeriodIndex, PeriodIndex];
  const tx = chain.tx(person('v1'), kind, { market, firstPeriod, lastPeriod });
  const { refused } = chain.block(chain.at.parent.timeMs + 1n, [tx]);
  chain.block(chain.at.parent.timeMs + 1n);
  return refused[0]?.code;
}

const listParked = (chain: TestChain) =>
  chain
    .world()
    .entries(PARKED)
    .map(({ key }) => key.period);

test('consensus 5b.5, 5b.6: three parked periods pause orders only, until a retry', () => {
  const chain = createChain();
  chain.onWrite = throwIn(isStep('settle'));
  const tryOrder = (period: bigint) => {
    const bid = sealOf(chain, { who: person('bob'), side: 'buy', wh: 100n, price: 200n, period });
    return chain
      .build((period - 1n) * PERIOD, [bid, pay(chain, 1n)])
      .refused.map(({ code }) => code);
  };
  readPeriods(chain, 1n, 2n);
  assert.deepEqual(tryOrder(4n), []);
  readPeriods(chain, 3n, 4n);
  assert.deepEqual(listParked(chain), [0n, 1n, 2n, 3n]);
  assert.deepEqual(tryOrder(6n), ['MARKET_PAUSED']);

  assert.equal(vote(chain, 'retry', [0n, 1n]), undefined);
  assert.deepEqual(listParked(chain), [0n, 1n, 2n, 3n], 'the same bug parks them again');
  chain.onWrite = undefined;
  assert.equal(vote(chain, 'retry', [4n, 9n]), 'NOT_PARKED');
  assert.equal(vote(chain, 'retry', [0n, 1n]), undefined);
  assert.deepEqual(listParked(chain), [2n, 3n]);
  assert.deepEqual(tryOrder(6n), []);
});

test('consensus 5b.4a: a parked expire holds the later ones, and cannot be unwound', () => {
  const chain = createChain();
  chain.onWrite = throwIn(isStep('expire'));
  for (let hours = 1n; hours <= 5n; hours++) {
    chain.block(hours * HOUR);
    chain.block(hours * HOUR + 1n, [pay(chain, 1n)]);
  }
  assert.equal(listParked(chain).length, 1);
  chain.onWrite = undefined;
  assert.equal(vote(chain, 'unwind', [0n, 99n], ''), 'NOT_SUPPORTED');
  assert.equal(vote(chain, 'retry', [0n, 99n], ''), undefined);
  assert.deepEqual(listParked(chain), []);
});

test('consensus 5b.4: a parked correction leaves the old bill, and nothing expires', () => {
  const run = new TradedPeriod('uniform');
  run.chain.onWrite = throwIn(isStep('correct'));
  run.play().advance(run.nowMs + 50n * HOUR);
  const world = run.chain.world();
  const line = world.get(SETTLEMENTS, { ...KEY, account: run.chain.id(person('cid')) });
  assert.deepEqual([line?.version, line?.quality], [1, 'substitute']);
  assert.ok(world.get(CLOSED, KEY));
  assert.equal(world.entries(REGISTERS, `${(KEY.period + 1n) * PERIOD}`).length, HOMES.length);
});

test('consensus 5b.7c: an unwind of 600 homes resumes at the part that failed', () => {
  const run = new TradedPeriod('uniform', { bystanders: 600 });
  const { chain } = run;
  const isOfPeriod = (unit: Unit) => unit.kind === 'step' && unit.due.period === KEY.period;
  // Part 3 books the second half of the grid's bills.
  const failsAt = (step: string, part: number) => (unit: Unit) =>
    isOfPeriod(unit) && isStep(step)(unit) && unit.kind === 'step' && unit.due.part === part;
  chain.onWrite = throwIn(failsAt('settle', 3));
  run.play();
  chain.onWrite = throwIn(failsAt('unwind', 1));
  run.vote('unwind');
  const parked = chain.world().get(PARKED, KEY);
  assert.deepEqual([parked?.status, parked?.part, parked?.unwinding?.part], ['parked', 3, 1]);
  chain.onWrite = undefined;
  run.vote('retry');
  const world = chain.world();
  assert.equal(world.get(PARKED, KEY), undefined);
  assert.equal(world.entries(SETTLEMENTS, `${KEY.market}/${KEY.period}`).length, 603);
  assert.ok(world.entries(BALANCES).every(({ value }) => value.locked === 0n));
});

/** Plays a period with a bug in one step, and retries it in the first block at or after a time. */
function retryAt(mechanism: Mechanism, step: string, getTimeMs: (run: TradedPeriod) => bigint) {
  const run = new TradedPeriod(mechanism);
  run.chain.onWrite = throwIn(
    (unit) => isStep(step)(unit) && unit.kind === 'step' && unit.due.period === KEY.period,
  );
  let unsigned: readonly number[] = [];
  run.afterBlock = () => {
    if (run.chain.onWrite === undefined || run.nowMs < getTimeMs(run)) return;
    run.chain.onWrite = undefined;
    run.vote('retry');
    unsigned = run.chain
      .world()
      .entries(QUOTES)
      .map(({ value }) => value.unsigned);
  };
  return { balances: run.play().listBalances(), unsigned };
}

const findStepMs = (name: string) => (run: TradedPeriod) =>
  scheduleOf(run.market, KEY.period).steps.find(({ step }) => step === name)?.timeMs ?? 0n;

test('consensus 5b.6b: a retry just after a missed phase blames nobody and voids nothing', () => {
  assert.deepEqual(retryAt('reputation', 'clear', findStepMs('signed')).unsigned, [0, 0, 0]);
  const { balances } = retryAt('call', 'closeOrders', findStepMs('clear'));
  assert.deepEqual(balances, new TradedPeriod('call').play().listBalances());
});

test('consensus 5b.6c: a parked metered period keeps the limits that the homes had in it', () => {
  const play = (hasBug: boolean) => {
    const run = new TradedPeriod('metered');
    const optOut = () => run.block(0n, [run.sign('bob', 'limits', { preferGreen: false })]);
    optOut();
    if (hasBug) run.chain.onWrite = throwIn(isStep('settle'));
    run.play(false);
    for (let count = 0; count < 12; count++) {
      run.advance(run.nowMs + PERIOD);
      assert.deepEqual(optOut().refused, []);
    }
    run.chain.onWrite = undefined;
    if (hasBug) run.vote('retry');
    return run.listBalances();
  };
  assert.deepEqual(play(true), play(false));
});

test('consensus 5b.7c: a correction of an unwound period ends its disputes', () => {
  const run = new TradedPeriod('uniform');
  run.chain.onWrite = throwIn(isStep('correct'));
  run.play();
  const { chainId } = run.chain.at.chain;
  const contracts = [contractIdOf(chainId, { ...KEY, index: 0n })];
  run.chain.onWrite = undefined;
  run.vote('unwind');
  assert.deepEqual(run.block(0n, [run.sign('ann', 'dispute', { contracts })]).refused, []);
  const registers = { endMs: (KEY.period + 1n) * PERIOD, importWh: 50n, exportWh: 800n };
  const meter = run.chain.id(person('ann meter'));
  run.block(0n, [run.sign('centre', 'correct', { meter, ...registers, reason: 'misread' })]);
  run.advance(0n);
  assert.deepEqual(run.chain.world().entries(DISPUTES), []);
});

test('consensus 5b.4a: lapsed proposals do not keep a validator from retrying expire', () => {
  const chain = createChain();
  chain.onWrite = throwIn(isStep('expire'));
  const propose = (timeMs: bigint) => {
    const body = { market: '', version: 99, height: 10_000n };
    chain.block(timeMs);
    while (chain.block(chain.at.parent.timeMs + 1n).block.systemTxs.length > 0);
    const tx = chain.tx(person('centre'), 'upgrade', body);
    return chain.block(chain.at.parent.timeMs + 1n, [tx]).refused[0]?.code;
  };
  for (let count = 1; count <= MAX_OPEN_CHANGES; count++) propose(BigInt(count) * 1000n);
  assert.equal(propose(HOUR), 'QUOTA');
  assert.equal(propose(CHANGE_OPEN_MS + HOUR), undefined);
});
