// A chain of years: what belongs to a period leaves the state when corrections no longer reach it,
// whatever the mechanism has kept of it (settlement 3.5). Memory and starts would grow for ever.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, Money } from '../../core/src/amount.js';
import { u64be } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import type { Tx } from '../../core/src/tx.js';
import type { Due } from '../src/boundary/step.js';
import { expire } from '../src/boundary/expire.js';
import { Ledger } from '../src/ledger/ledger.js';
import { TERMS } from '../src/markets/neighbourhood/tables.js';
import { CLOSED, EXPIRE_EVERY_MS, TABLES } from '../src/schema.js';
import type { Built } from '../src/transition.js';
import { HOUR, person, type TestChain } from './harness.js';
import { bidOf, Run } from './reputationRun.js';
import { settleOf, timesOf } from './reputationTrade.js';
import { Street } from './street.js';

const DAY = 24n * HOUR;

interface Walked {
  readonly chain: TestChain;
  block(timeMs: bigint, txs?: readonly Tx[]): Built;
}

/** The tables that still hold something of a period. */
const holding = ({ chain }: Walked, period: bigint): readonly string[] =>
  TABLES.filter((table) =>
    chain
      .world()
      .entries(table as (typeof TABLES)[0])
      .some(({ key }) => (key as { period?: bigint }).period === period),
  ).map(({ name }) => name);

/** After a long silence: the state tidies up when the window of a transaction has ended. */
function wakeUp(run: Walked, dayMs: bigint): void {
  // After a silence the steps that are due take some blocks, and transactions wait.
  const wake = (fromMs: bigint): void => {
    for (let at = fromMs; run.block(at).block.systemTxs.length > 0; at++);
  };
  wake(dayMs);
  const [from, to] = [person('N1'), run.chain.id(person('N3'))];
  const body = { market: '', to, amount: 1n as Money, memo: new Uint8Array(0) };
  run.block(dayMs + HOUR, [run.chain.tx(from, 'transfer', body)]);
  wake(dayMs + 3n * HOUR);
}

test('nothing of an interval stays in a neighbourhood market', () => {
  const homes = ['N1', 'N3'].map((name) => [name, name] as const);
  const street = new Street({ homes });
  street.trade([
    { who: 'N1', side: 'sell', wh: 3000n, price: 450n, activate: true },
    { who: 'N3', side: 'buy', wh: 3000n, price: 700n, activate: true },
  ]);
  street.block(300_001n, [street.reading('N1', 0n), street.reading('N3', 0n)]);
  const delivered = { N1: { exp: 3000n }, N3: { imp: 3000n } };
  street.block(
    600_001n,
    (['N1', 'N3'] as const).map((who) => street.reading(who, 1n, delivered[who])),
  );
  for (const at of [900_000n, 1_200_000n, 2_400_000n]) street.block(at);
  assert.ok(holding(street, 1n).includes('interval contract'));
  wakeUp(street, 32n * DAY);
  assert.deepEqual(holding(street, 1n), []);
});

test('nor where a part of the step ends between the contracts of an interval', () => {
  const street = new Street({ homes: ['N1', 'N3'].map((name) => [name, name] as const) });
  street.trade([
    { who: 'N1', side: 'sell', wh: 3000n, price: 450n, activate: true },
    { who: 'N3', side: 'buy', wh: 3000n, price: 700n, activate: true },
  ]);
  for (const at of [600_001n, 900_000n, 1_200_000n, 2_400_000n]) street.block(at);
  const { chain } = street;
  const world = chain.world();
  const [one] = world.entries(TERMS);
  assert.ok(one !== undefined && world.get(CLOSED, one.key) !== undefined);
  // More than one part takes away.
  for (let i = 0n; i < 5000n; i++)
    world.set(TERMS, { ...one.key, id: sha256(u64be(i)) }, one.value);
  const due = { market: '', period: (32n * DAY) / EXPIRE_EVERY_MS } as Due;
  const { chain: rules } = chain.at;
  const ledger = new Ledger(world, rules, { market: '', period: 0n, id: sha256(u64be(0n)) });
  const step = { world, chain: rules, ledger, due, timeMs: (32n * DAY) as ChainMs };
  let parts = 1;
  while (expire(step).unfinished) parts++;
  assert.ok(parts > 1);
  assert.equal(world.entries(CLOSED).length + world.entries(TERMS).length, 0);
});

test('nor in a market of reputation, once a later period has closed', () => {
  const [seller, buyer] = [person('N1'), person('N3')];
  const run = new Run(['N1', 'N3']);
  const trade = (period: bigint): void => {
    const bids = [bidOf(seller, 'sell', 1900n, 100n), bidOf(buyer, 'buy', 1900n, 150n)];
    run.quote(bids, { period });
    run.block(timesOf(period, 1).clear);
    run.sign(period, [[0, [seller, buyer]]]);
    run.block(timesOf(period, 3).signed);
  };
  trade(1n);
  run.block(settleOf(1n));
  assert.ok(holding(run, 1n).length > 3);
  wakeUp(run, 32n * DAY);
  // Its ratings count from the next close on; until then it is needed.
  const later = 33n * 24n;
  run.block(timesOf(later, 1).start);
  trade(later);
  wakeUp(run, 34n * DAY);
  assert.deepEqual(holding(run, 1n), []);
});
