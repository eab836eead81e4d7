// What readers see between two parts of a divided step (consensus 5a.7).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { BATCH_TABLES } from '../../../state/src/boundary/tables.js';
import type { AnyTable } from '../../../state/src/table.js';
import { PART_ACCOUNTS } from '../../../state/src/boundary/step.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { type Bid, readingOf, revealOf, sealOf } from '../../../state/test/trade.js';
import { Sight } from '../../src/methods/sight.js';
import { asksOf } from './asks.js';
import { listTraded } from './marketEvents.js';

const HOMES = ['roof', 'barn', 'flat'];

/** A chain with batches of one item, and one part in each block. */
function startChain(market: object) {
  const markets = [{ id: 'spot', params: { feedIn: '0.08', retail: '0.30' }, ...market }];
  const view = new FakeView(testGenesis(HOMES, { markets, consensus: { maxBoundarySteps: 1 } }));
  const { test: chain } = view;
  chain.at = { ...chain.at, chain: { ...chain.at.chain, batchSize: 1 } };
  const accounts = new Set(HOMES.map((home) => printAccount(chain.id(person(home)))));
  const sight = new Sight(accounts, { meterOf: () => undefined });
  /** Makes the blocks that are due, and counts those that leave batches. */
  const advance = (timeMs: bigint, checkBetween?: () => void): number => {
    let count = 0;
    for (let [ms, isBehind] = [timeMs, true]; isBehind; ms++) {
      isBehind = view.block(ms).leftOver;
      const leaves = (BATCH_TABLES as readonly unknown[] as readonly AnyTable[]).flatMap((table) =>
        view
          .world()
          .entries(table)
          .map(({ keyBytes: key }) => asks.proof_get({ kind: table.kind, key })),
      );
      assert.ok(!leaves.some((leaf) => sight.leaf(leaf)), 'no household reads a batch');
      if (leaves.length === 0) continue;
      checkBetween?.();
      count += 1;
    }
    return count;
  };
  const asks = asksOf(view);
  return { view, chain, asks, advance };
}

test('consensus 5a.7b: a period that is partly cleared shows no trades', () => {
  const offsets = { close: 300_000, clear: 600_000, pay: 780_000 };
  const { view, chain, asks, advance } = startChain({ mechanism: 'call', offsets });
  const bids: readonly Bid[] = [
    { who: person('roof'), side: 'sell', wh: 1000n, price: 120n, period: 2n },
    { who: person('barn'), side: 'sell', wh: 1000n, price: 160n, period: 2n },
    { who: person('flat'), side: 'buy', wh: 1500n, price: 180n, period: 2n },
  ];
  advance(PERIOD);
  view.block(
    PERIOD + 1000n,
    bids.map((bid) => sealOf(chain, bid)),
  );
  advance(PERIOD + 300_000n);
  view.block(
    PERIOD + 301_000n,
    bids.map((bid) => revealOf(chain, bid)),
  );
  advance(PERIOD + 400_000n);
  const account = chain.id(person('flat'));
  const read = () => {
    const { phase, clearing } = asks.market_period({ market: 'spot', period: 2n });
    return {
      phase,
      trades: clearing?.tradeCount,
      energyWh: asks.market_prices({ market: 'spot' }).energies[2],
      quotes: asks.market_quotes({ market: 'spot' }).quotes?.length,
      contracts: asks.account_contracts({ account }).contracts.length,
    };
  };
  const nothing = { phase: 'clearing', trades: undefined, energyWh: 0n, quotes: 0, contracts: 0 };
  assert.equal(
    advance(PERIOD + 600_000n, () => assert.deepEqual(read(), nothing)),
    5,
  );
  assert.deepEqual(read(), {
    phase: 'matched',
    trades: 2,
    energyWh: 1500n,
    quotes: 3,
    contracts: 2,
  });
  assert.deepEqual(listTraded(view), [
    ['150', '1000'],
    ['170', '500'],
  ]);
});

test('consensus 5a.7c: a period that is partly judged shows no shared energy', () => {
  const { view, chain, asks, advance } = startChain({ mechanism: 'metered' });
  advance(PERIOD);
  const createReading = (home: string) =>
    readingOf(chain, home, {
      end: PERIOD,
      imp: home === 'flat' ? 900n : 0n,
      exp: home === 'flat' ? 0n : 400n,
    });
  view.block(PERIOD + 1000n, HOMES.map(createReading));
  advance(PERIOD + 300_000n);
  const readShared = () => asks.market_prices({ market: 'spot' }).energies[0];
  assert.equal(
    advance(PERIOD + 700_000n, () => assert.equal(readShared(), 0n)),
    7,
  );
  assert.equal(readShared(), 800n);
  assert.deepEqual(listTraded(view), [['190', '800']]);
});

test("a metered period that is settled in parts has one event's total, and no part's", () => {
  const homes = Array.from({ length: PART_ACCOUNTS + 1 }, (_, i) => `home${i}`);
  const markets = [
    { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } },
  ];
  const view = new FakeView(testGenesis(homes, { markets }));
  const createReading = (home: string, i: number) =>
    readingOf(view.test, home, { end: PERIOD, imp: i % 2 ? 20n : 0n, exp: i % 2 ? 0n : 10n });
  view.block(PERIOD);
  view.block(PERIOD + 1000n, homes.map(createReading));
  view.block(PERIOD + 300_000n);
  for (let ms = PERIOD + 700_000n; view.block(ms).leftOver;) ms++;
  assert.deepEqual(listTraded(view), [['190', '2570']]);
});
