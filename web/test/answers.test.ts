// What the page makes of answers to questions about the state: one of last week is proved as well,
// and whoever gave a false one is named, though another node is asked by now.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printAccount } from '../../core/src/ids.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { person } from '../../state/test/harness.js';
import { checkAnswer, type Checking } from '../src/belief/checks.js';
import { Headers } from '../src/belief/headers.js';
import type { Answer } from '../src/belief/messages.js';
import { chainSince } from './chain.js';

async function asking() {
  const { view, node } = chainSince(60_000);
  view.block(1000n);
  const home = homeChainOf(view.genesis);
  const checking: Checking = { home, headers: new Headers(home, undefined), node };
  const params = { account: printAccount(view.test.id(person('ann'))) };
  const told = (await node.call('account_get', params)) as unknown as Answer;
  const check = (answer: Answer, by = 'v1') =>
    checkAnswer({ is: 'answer', method: 'account_get', params, told: answer, by }, checking);
  return { view, checking, told, check };
}

test('an answer of long ago is not shown as what is true now', async () => {
  const { view, checking, told, check } = await asking();
  const first = await check(told);
  assert.ok(first.is === 'proved' && first.height === '1');
  for (const time of [10_000n, 20_000n]) view.block(time);
  await checking.headers.look(checking.node);
  const again = await check(told);
  assert.ok(again.is === 'proved');
  assert.deepEqual(again.value.at, { height: '3', status: 'final' });
  assert.equal(again.liar, undefined);
});

test('a lie is that of the node which told it', async () => {
  const { told, check } = await asking();
  const lie = { ...told, available: '1' };
  for (const by of ['v7', 'v8']) {
    const verdict = await check(lie, by);
    assert.ok(verdict.is === 'proved');
    assert.deepEqual([verdict.liar, verdict.value.available], [by, told.available]);
  }
});
