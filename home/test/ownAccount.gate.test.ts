// What happens on the account of a home in a quarter of an hour in which the home itself has
// nothing to do: it hears of that at once. Its next scheduled request is five minutes away, which
// is longer than `until` waits.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { equalBytes } from '../../core/src/bytes.js';
import type { Tx } from '../../core/src/tx.js';
import { person, PERIOD, testGenesis } from '../../state/test/harness.js';
import { issueTo, sealOf, transferOf } from '../../state/test/trade.js';
import { until } from '../../test/support/until.js';
import { Trading } from '../../client/src/trading/trading.js';
import { Community } from './community.js';

const SHADE = { uses: 0.4, makes: 0 };

/** A home whose account has so much, at the pace of life; `log`: what it says. */
async function homeWith(t: TestContext, balance: string) {
  const { accounts } = testGenesis(['ann']) as { readonly accounts: readonly object[] };
  const change = { accounts: accounts.map((account) => ({ ...account, balance })) };
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes, change });
  t.after(() => community.close());
  const log: string[] = [];
  const ann = await community.start(community.folder('ann', SHADE), log);
  await until('it knows its account', () => ann.status.money ?? undefined);
  await until('it follows its account', () => community.subscribers > 0);
  return { community, ann, log };
}

/** Returns once the home has begun three turns without having learnt anything in between. */
async function waitUntilIdle(t: TestContext): Promise<void> {
  const { turn } = Trading.prototype;
  const heights: unknown[] = [];
  t.mock.method(Trading.prototype, 'turn', function (this: Trading) {
    heights.push(this.known?.height);
    return turn.call(this);
  });
  await until('an idle home', () => heights.length >= 3 && new Set(heights.slice(-3)).size === 1);
}

test('money that is paid in is noticed at once, and the warning goes', async (t) => {
  const { community, ann } = await homeWith(t, '0');
  const isEmpty = (text: string): boolean => text.startsWith('the account is empty');
  await until('it misses money', () => ann.status.attention.find(isEmpty));
  await waitUntilIdle(t);
  const { test: chain } = community.view;
  community.view.block(community.nowMs, [issueTo(chain, chain.id(person('ann')), 200_000_000n)]);
  await until('the money', () => ann.status.money?.available !== '0.00' || undefined);
  const isOver = () => !ann.status.attention.some(isEmpty) || undefined;
  await until('the end of the warning', isOver);
});

test('a home says that others trade with its key, and not that its owner pays', async (t) => {
  const { community, log } = await homeWith(t, '100');
  const hurry = t.mock.method(Trading.prototype, 'hurry');
  const { view } = community;
  const isWarning = (line: string): boolean => line.startsWith('another program is trading');
  const payment = { from: person('ann'), to: view.test.id(person('centre')), amount: 5n };
  const period = community.nowMs / PERIOD + 1n;
  const bid = { who: person('ann'), side: 'buy', wh: 500n, price: 200n, period } as const;
  const putIn = (tx: Tx): void => {
    const { receipts } = view.block(community.nowMs, [tx]);
    assert.equal(receipts.find(({ id }) => equalBytes(id, tx.id))?.code, 'OK');
  };
  putIn(transferOf(view.test, payment));
  await until('the home has heard of the payment', () => hurry.mock.callCount() > 0);
  assert.equal(log.find(isWarning), undefined);
  putIn(sealOf(view.test, bid));
  await until('a warning', () => log.find(isWarning));
});
