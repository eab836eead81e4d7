// market_period of a metered market: a home's own limits, and the sums of the community alone
// (market-metered 14).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Price } from '../../../core/src/amount.js';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { Sight } from '../../src/methods/sight.js';
import { METHODS } from '../../src/methods/table.js';
import { asksOf } from './asks.js';

const HOMES = ['roof', 'flat'];

test('a home sees its own limits, and what the community shared', () => {
  const params = { feedIn: '0.08', retail: '0.30' };
  const view = new FakeView({
    ...testGenesis(HOMES),
    markets: [{ id: 'spot', mechanism: 'metered', params }],
  });
  const { test: chain } = view;
  const account = chain.id(person('roof'));
  const ask = (period: bigint) =>
    asksOf(view).market_period({ market: 'spot', period, account, cursor: undefined });
  const terms = { sellFrom: 140n as Price, buyUpTo: undefined, preferGreen: true };
  view.block(1000n, [chain.tx(person('roof'), 'limits', { market: 'spot', ...terms })]);
  const read = (end: bigint, [sun, load]: readonly [bigint, bigint]) => [
    readingOf(chain, 'roof', { end: end * PERIOD, imp: 0n, exp: sun }),
    readingOf(chain, 'flat', { end: end * PERIOD, imp: load, exp: 0n }),
  ];
  view.block(PERIOD + 1000n, read(1n, [0n, 0n]));
  const before = ask(1n);
  assert.deepEqual([before.phase, before.metered?.community], ['delivery', null]);
  assert.deepEqual(
    before.phases.map(({ name }) => name),
    ['delivery', 'readings'],
  );
  view.block(2n * PERIOD + 1000n, read(2n, [1500n, 900n]));
  view.block(2n * PERIOD + 300_000n);
  view.block(2n * PERIOD + 600_000n);
  const { phase, metered, clearing } = ask(1n);
  assert.deepEqual([phase, clearing], ['settled', null]);
  const own = { account: printAccount(account), sellFrom: 140n, buyUpTo: null, preferGreen: true };
  const community = { surplusWh: 1500n, needWh: 900n, sharedWh: 900n };
  assert.deepEqual(metered, { price: 190n, community, limits: own });
  assert.equal(ask(0n).metered?.limits?.sellFrom, 80n, 'they hold from the next period on');

  const seenBy = (who: string): unknown => {
    const id = printAccount(chain.id(person(who)));
    const { forHomes } = METHODS.market_period ?? {};
    assert.ok(typeof forHomes === 'function');
    const sight = new Sight(new Set([id]), { meterOf: () => undefined });
    return (forHomes(ask(1n), sight, {}) as ReturnType<typeof ask>).metered;
  };
  assert.deepEqual(seenBy('roof'), metered);
  assert.deepEqual(seenBy('flat'), { price: 190n, community });
  for (let timeMs = 4n * PERIOD; timeMs <= 7n * PERIOD; timeMs += PERIOD / 3n) {
    const again = chain.tx(person('roof'), 'limits', { market: 'spot', ...terms });
    view.block(timeMs, timeMs % PERIOD === 0n ? [again] : []);
  }
  assert.equal(ask(1n).metered?.limits, undefined, 'forgotten: the default would be wrong');
});
