// The index of a `continuous` book lives for one block. Transactions that share a block, with some
// undone after a bug, must therefore trade as they do with a block each.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { equalBytes } from '../../core/src/bytes.js';
import type { Tx } from '../../core/src/tx.js';
import { CLEAR_AGAIN, sumResults } from '../../market/src/tally/books.js';
import { listRuns } from '../../test/seed.js';
import { ARRIVALS } from '../src/confirmation/tables.js';
import { PERIODS, TRADES } from '../src/schema.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { createRandom, type Random } from './whole/random.js';

const HOMES = ['ann', 'bob', 'cid', 'dan', 'eve', 'fay'];
const GENESIS = testGenesis(HOMES, {
  layout: 'sheets',
  consensus: { checkpointMinutes: 360 },
  markets: [{ id: 'spot', mechanism: 'continuous', params: { feedIn: '0.08', retail: '0.30' } }],
});

function drawTx(chain: TestChain, random: Random, earlier: readonly Tx[]): Tx {
  const index = random.below(HOMES.length);
  const home = person(HOMES[index] ?? '');
  if (random.chance(0.15)) {
    const source = random.pick(['solar', 'other'] as const);
    return chain.tx(person('centre'), 'source', { market: '', account: chain.id(home), source });
  }
  if (random.chance(0.2)) {
    const preference = random.pick(['any', 'prefer', 'only'] as const);
    return chain.tx(home, 'greenPreference', { market: '', preference });
  }
  const body = {
    market: 'spot',
    period: random.pick([2n, 2n, 2n, 3n]),
    side: index % 2 === Number(random.chance(0.1)) ? 'sell' : 'buy',
    energyWh: random.amount(50n, 300n),
    price: random.amount(150n, 154n),
    type: '',
    order: random.one(earlier)[0]?.id ?? new Uint8Array(32),
  };
  const kind = random.pick(['order', 'order', 'order', 'reduce', 'cancel'] as const);
  return chain.tx(home, kind, body as never);
}

function describeResult(chain: TestChain): object {
  const world = chain.world();
  const arrivals = world.entries(ARRIVALS);
  const countBefore = (place: bigint): number =>
    arrivals.filter(({ key }) => key.place < place).length;
  return {
    trades: world.entries(TRADES).map(({ value }) => value),
    periods: world.entries(PERIODS).map(({ value }) => value),
    changes: arrivals.map(({ value }) =>
      value.order.changes.map((one) => [countBefore(one.before), one.energyWh, one.greenRole]),
    ),
  };
}

/** Confirmation 4.1a: the recorded roles are enough to repeat the matching. */
function assertRepeatable(chain: TestChain): void {
  const arrivals = chain.world().entries(ARRIVALS, 'spot/2');
  const book = arrivals.map(({ value: { account, order } }) => ({
    ...order,
    owner: arrivals.findIndex(({ value }) => equalBytes(value.account, account)),
    changes: order.changes.map((one) => ({
      ...one,
      before: BigInt(arrivals.filter(({ key }) => key.place < one.before).length),
    })),
  }));
  const { version, markets } = chain.at.chain;
  const books = { book, round2: [], compareTags: () => 0, priceDecimals: 3, version };
  const trades = markets[0] && CLEAR_AGAIN.continuous?.(books, markets[0].params).book;
  assert.ok(trades && book.length > 0);
  assert.deepEqual(
    sumResults(book.length, trades),
    book.map(({ tradedWh, amount }) => ({ tradedWh, amount })),
  );
}

for (const { seed, count, isFixed } of listRuns(3))
  test(`orders in one block trade as in a block each, seed ${seed}`, () => {
    const random = createRandom(seed);
    for (let run = 0; run < count; run++) {
      const [shared, single] = [new TestChain(GENESIS, QUICK), new TestChain(GENESIS, QUICK)];
      const txs: Tx[] = [];
      while (txs.length < 100) txs.push(drawTx(shared, random, txs));
      const failing = new Map(random.some(txs, 0.4).map((tx) => [tx, random.between(4, 8)]));
      shared.onWrite = (unit, { index }) => {
        if (unit.kind === 'tx' && failing.get(unit.tx) === index) throw new TypeError('injected');
      };
      const built = shared.block(1000n, txs);
      assert.ok(built.faults.every(({ cause }) => cause instanceof TypeError));
      for (const [i, tx] of built.txs.entries()) single.block(1000n + BigInt(i), [tx]);
      assert.deepEqual(describeResult(shared), describeResult(single));
      assertRepeatable(shared);
      if (isFixed) assert.ok(built.faults.length > 0 && shared.world().entries(TRADES).length > 0);
    }
  });
