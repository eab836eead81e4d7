// account_trades where energy is shared. sdk/test/node.long.test.ts has the markets with orders.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { asksOf } from './asks.js';

type Registers = Readonly<Record<string, readonly [imp: bigint, exp: bigint]>>;

function createGenesis(mechanism: string, more: object): object {
  const params = { feedIn: '0.08', retail: '0.30', ...more };
  return testGenesis(['sun', 'shade'], { markets: [{ id: 'spot', mechanism, params }] });
}

function settle(view: FakeView, period: bigint, registers: Registers): void {
  const end = (period + 1n) * PERIOD;
  const readings = Object.entries(registers).map(([name, [imp, exp]]) =>
    readingOf(view.test, name, { end, imp, exp }),
  );
  view.block(end + 1000n, readings);
  for (const afterMs of [300_000n, 700_000n]) view.block(end + afterMs);
}

function listTrades(view: FakeView, name: string, query: object = {}): string[] {
  const { trades } = asksOf(view).account_trades({ account: view.test.id(person(name)), ...query });
  return trades.map(({ kind, period, side, energyWh, price, amount }) =>
    [`${kind}:`, period, side, energyWh, price, amount].join(' '),
  );
}

for (const [mechanism, more, kind] of [
  ['metered', {}, 'settlement'],
  ['uniform', { residualSharing: true }, 'shared'],
] as const)
  test(`shared energy is a trade, from its ${kind} event`, () => {
    const view = new FakeView(createGenesis(mechanism, more));
    settle(view, 0n, { sun: [0n, 1000n], shade: [700n, 0n] });
    settle(view, 1n, { sun: [0n, 1000n], shade: [900n, 0n] });
    settle(view, 2n, { sun: [300n, 1000n], shade: [900n, 400n] });
    const [newer, older] = [`${kind}: 2 sell 300 190 57000`, `${kind}: 0 buy 700 190 133000`];
    assert.deepEqual(listTrades(view, 'shade'), [newer, older]);
    assert.deepEqual(listTrades(view, 'shade', { from: 2n * PERIOD }), [newer]);
    assert.deepEqual(listTrades(view, 'shade', { to: 2n * PERIOD }), [older]);
  });

test('market-metered 4: a home that sold and bought in one period has both trades', () => {
  const view = new FakeView(createGenesis('metered', { netting: false }));
  const [config] = readGenesis(createGenesis('metered', { netting: false, price: '0.17' })).markets;
  const body = { market: 'spot', period: 2n as PeriodIndex, config: config ?? assert.fail() };
  view.block(1000n, [view.test.tx(person('v1'), 'terms', body)]);
  settle(view, 0n, { sun: [0n, 500n], shade: [1000n, 300n] });
  const both = ['settlement: 0 sell 300 190 57000', 'settlement: 0 buy 800 190 152000'];
  assert.deepEqual(listTrades(view, 'shade'), both);
  settle(view, 1n, { sun: [100n, 900n], shade: [1400n, 400n] });
  assert.equal(listTrades(view, 'shade').length, 4);

  // Once the terms are forgotten, only the settlement of a home with one direction has the price.
  const terms = view.chain.terms.filter(({ fromMs }) => fromMs >= 2n * PERIOD);
  Object.defineProperty(view, 'chain', { value: { ...view.chain, terms } });
  assert.deepEqual(listTrades(view, 'shade', { to: 2n * PERIOD }), both);
  assert.throws(() => listTrades(view, 'shade'), { code: 'HISTORY_PRUNED' });
});
