// A statement from a node that saves disk space: its blocks are rare, or its old events are gone.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { PERIOD, person, testGenesis } from '../../../state/test/harness.js';
import { readingOf } from '../../../state/test/trade.js';
import { buildStatement, type Caller } from '../../../bills/src/statement/build.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { clientOf, DAY, faultsIn } from './statements.js';

const MAX_IDLE_MS = 120_000;

/** A chain whose newest block settles a period, so that no header proves it yet. */
function createSettled() {
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = [{ id: 'spot', mechanism: 'metered', params }];
  const view = new FakeView(
    testGenesis(['flat'], { markets, consensus: { maxIdleMs: MAX_IDLE_MS } }),
  );
  view.block(PERIOD + 1000n, [readingOf(view.test, 'flat', { end: PERIOD, imp: 500n, exp: 0n })]);
  view.block(PERIOD + 300_000n);
  view.block(PERIOD + 600_000n);
  const account = printAccount(view.test.id(person('flat')));
  const wish = { account, span: { from: DAY, to: DAY, zone: 'UTC' }, withNeighbours: true };
  const addBlock = () => view.block(view.tip().timeMs + BigInt(MAX_IDLE_MS));
  return { view, wish, addBlock };
}

test('a statement waits as long as maxIdleMs for the block that proves it', async (t) => {
  const { view, wish, addBlock } = createSettled();
  let waitedMs = 0;
  t.mock.method(globalThis, 'setTimeout', (done: () => void, ms: number) => {
    waitedMs += ms;
    if (waitedMs >= MAX_IDLE_MS) addBlock();
    done();
  });
  const built = await buildStatement(clientOf(view), wish);
  assert.ok(waitedMs >= MAX_IDLE_MS);
  assert.equal(faultsIn(built, knownGenesis(view.genesis, view.chainNowMs())), '');
});

test('without old events a statement is proved, and names no neighbours', async () => {
  const { view, wish, addBlock } = createSettled();
  addBlock();
  const whole = clientOf(view).call as (name: string, params: unknown) => Promise<unknown>;
  const call = (name: string, params: unknown) =>
    name === 'account_neighbours'
      ? Promise.reject(new ProtocolError('HISTORY_PRUNED', 'the events were dropped'))
      : whole(name, params);
  const built = await buildStatement({ call } as unknown as Caller, wish);
  assert.deepEqual(built.neighbours, []);
  assert.equal(faultsIn(built, knownGenesis(view.genesis, view.chainNowMs())), '');
});
