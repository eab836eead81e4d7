// Every figure of a past period takes the terms of that period, whatever was approved since.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { asksOf } from './asks.js';

const createGenesis = (more: object) => {
  const params = { feedIn: '0.08', retail: '0.30', ...more };
  return testGenesis(['sun', 'shade'], { markets: [{ id: 'spot', mechanism: 'metered', params }] });
};

function approveTerms(view: FakeView, period: bigint, params: object): void {
  const config = present(readGenesis(createGenesis(params)).markets[0], 'a market');
  const body = { market: 'spot', period: period as PeriodIndex, config };
  view.block(view.tip().timeMs + 1000n, [view.test.tx(person('v1'), 'terms', body)]);
}

/** In each of the periods 0 to 3, shade buys 1 kWh from sun, at 0.19, 0.19, 0.17 and 0.24. */
function shareFourPeriods(): FakeView {
  const view = new FakeView(createGenesis({}));
  approveTerms(view, 2n, { price: '0.17' });
  const tariffs = [
    { from: '00:00', retail: '0.40', feedIn: '0.08' },
    { from: '01:00', retail: '0.24', feedIn: '0.06' },
  ];
  approveTerms(view, 3n, { tariffs });
  for (let ended = 1n; ended <= 4n; ended++) {
    const [end, wh] = [ended * PERIOD, ended * 1000n];
    view.block(end + 1000n, [
      readingOf(view.test, 'sun', { end, imp: 0n, exp: wh }),
      readingOf(view.test, 'shade', { end, imp: wh, exp: 0n }),
    ]);
    for (const afterMs of [300_000n, 700_000n]) view.block(end + afterMs);
  }
  return view;
}

const findBought = (view: FakeView): unknown => {
  const account = view.test.id(person('shade'));
  const { neighbours } = asksOf(view).account_neighbours({ account, from: 0n, to: 4n * PERIOD });
  return neighbours.map(({ boughtWh, boughtMoney }) => [boughtWh, boughtMoney]);
};

test('market_prices gives each period its own price and grid prices', () => {
  const { from, prices, gridPrices } = asksOf(shareFourPeriods()).market_prices({ market: 'spot' });
  assert.deepEqual([from, prices], [0n, [190n, 190n, 170n, 240n, null, null]]);
  assert.deepEqual(gridPrices, [
    { from: 0n, retail: 300n, feedIn: 80n },
    { from: 3n, retail: 400n, feedIn: 80n },
    { from: 4n, retail: 240n, feedIn: 60n },
  ]);
});

test('market_prices gives the sharing price also of periods without energy', () => {
  const { sharingPrices } = asksOf(shareFourPeriods()).market_prices({ market: 'spot' });
  assert.deepEqual(
    sharingPrices?.map(({ from, price }) => `${from}: ${price}`),
    ['0: 190', '2: 170', '3: 240', '4: 150'],
  );
});

test('account_bill compares each period with its own grid prices', () => {
  const view = shareFourPeriods();
  const account = view.test.id(person('shade'));
  const bill = asksOf(view).account_bill({ account, from: 0n, to: 4n * PERIOD });
  assert.deepEqual([bill.boughtMoney, bill.gridOnlyCharge], [790_000n, 1_300_000n]);
});

test('account_neighbours has the shared energy, also once the old terms are forgotten', () => {
  const view = shareFourPeriods();
  assert.deepEqual(findBought(view), [[4000n, 790_000n]]);
  // The state drops replaced terms some days after the last correction, while receipts stay.
  const terms = view.chain.terms.filter(({ fromMs }) => fromMs >= 3n * PERIOD);
  Object.defineProperty(view, 'chain', { value: { ...view.chain, terms } });
  assert.deepEqual(findBought(view), [[4000n, 790_000n]]);
});

test('account_neighbours infers no price from a period in which the home bought and sold', () => {
  const view = new FakeView(createGenesis({ netting: false }));
  approveTerms(view, 2n, { netting: false, price: '0.17' });
  view.block(PERIOD + 1000n, [
    readingOf(view.test, 'sun', { end: PERIOD, imp: 0n, exp: 500n }),
    readingOf(view.test, 'shade', { end: PERIOD, imp: 1000n, exp: 500n }),
  ]);
  for (const afterMs of [300_000n, 700_000n]) view.block(PERIOD + afterMs);
  assert.deepEqual(findBought(view), [[500n, 95_000n]]);
  const terms = view.chain.terms.filter(({ fromMs }) => fromMs >= 2n * PERIOD);
  Object.defineProperty(view, 'chain', { value: { ...view.chain, terms } });
  assert.deepEqual(findBought(view), [[0n, 95_000n]]);
});
