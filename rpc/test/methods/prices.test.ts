// market_prices and market_quotes over a chain that trades: what a page plots.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FakeView } from '../../../node/test/fakeView.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { type Bid, revealOf, sealOf } from '../../../state/test/trade.js';
import { asksOf } from './asks.js';

const bid = (who: string, side: Bid['side'], wh: bigint, price: bigint): Bid => ({
  ...{ who: person(who), side, wh, price, period: 2n },
});
const BIDS = [
  bid('roof', 'sell', 1000n, 120n),
  bid('barn', 'sell', 1000n, 200n),
  bid('flat', 'buy', 1500n, 180n),
];

test('prices of periods in a row, and the orders behind one', () => {
  const view = new FakeView(testGenesis(['roof', 'barn', 'flat']));
  const { test: chain } = view;
  const asks = asksOf(view);
  view.block(
    PERIOD + 1000n,
    BIDS.map((one) => sealOf(chain, one)),
  );
  view.block(PERIOD + 300_000n);
  view.block(
    PERIOD + 301_000n,
    BIDS.map((one) => revealOf(chain, one)),
  );
  const quotes = (): unknown =>
    asks
      .market_quotes({ market: 'spot', account: chain.id(person('flat')) })
      .quotes?.map(({ side, price, energyWh, own }) => [side, price, energyWh, own]);
  assert.deepEqual(quotes(), [], 'what is not cleared may change');
  view.block(PERIOD + 400_000n);
  view.block(PERIOD + 600_000n);
  assert.deepEqual(quotes(), [
    ['sell', 120n, 1000n, false],
    ['sell', 200n, 1000n, false],
    ['buy', 180n, 1500n, true],
  ]);
  const told = asks.market_prices({ market: 'spot' });
  assert.deepEqual([told.from, told.prices], [0n, [null, null, 150n]]);
  assert.deepEqual([told.energies, told.cursor], [[0n, 0n, 1000n], undefined]);
  const last = asks.market_prices({ market: 'spot', periods: 1 });
  assert.deepEqual([last.from, last.prices, last.cursor], [2n, [150n], '2']);
  const before = asks.market_prices({ market: 'spot', periods: 1, cursor: last.cursor });
  assert.deepEqual([before.from, before.prices], [1n, [null]]);
});
