// What a home answers to programs beside it: its own things proven, others as a node tells them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { served } from '../../rpc/src/methods/serve.js';
import { leavesAt } from '../../rpc/src/methods/read.js';
import { toHex } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { contractIdOf } from '../../core/src/listing.js';
import { FakeView } from '../../node/test/fakeView.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { TRADES } from '../../state/src/schema.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { household, type HouseholdOptions } from '../src/serve/household.js';

test('money, orders, readings, bill and contracts of a home are proved', async () => {
  const view = new FakeView(cleanGenesis({}));
  const run = new CleanRun({}, view);
  run.trade(1n, [{ seller: 'sun', buyer: 'shade', wh: 5000n }]);
  run.deliver(1n, { sun: [0n, 5000n], shade: [5000n, 0n] });
  const { methods } = served(view);
  const caller = { session: { scopes: new Set(['operate']), accounts: new Set() } } as never;
  const link = {
    name: 'v1',
    callAny: async (name: string, asked: never) => {
      const method = methods[name];
      return toJson(await method?.call(caller, method.params.parse(asked) as never));
    },
  };
  const answerFor = (who: string) => {
    const options = {
      account: run.id(who),
      state: {
        chain: view.chain,
        ask: async (question: (leaves: ReturnType<typeof leavesAt>) => object) => ({
          value: question(leavesAt(view)),
          height: view.tip().height,
        }),
      },
      evcc: {},
      keeper: {},
      phones: {},
      programs: {},
      setup: {},
      nodes: { ask: (question: (to: typeof link) => unknown) => question(link) },
    };
    const home = household(options as unknown as HouseholdOptions, (error) => {
      assert.fail(String(error));
    });
    return async (method: string, params: object) => {
      const text = await home(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }));
      return (JSON.parse(String(text)) as { result: Record<string, unknown> }).result;
    };
  };
  const account = printAccount(run.id('sun'));
  const [trade] = view.world().entries(TRADES);
  const id = trade && toHex(contractIdOf(view.chain.chainId, trade.key));
  const asked = [
    ['account_get', { account }],
    ['account_orders', { account }],
    ['meter_readings', { meter: account }],
    ['market_settlement', { market: 'spot', period: '1', account }],
    ['contract_get', { id }],
  ] as const;
  for (const [method, params] of asked) {
    const { proved, ...own } = await answerFor('sun')(method, params);
    const { proved: believed, toldBy, ...told } = await answerFor('coal')(method, params);
    assert.deepEqual([proved, believed, toldBy], [true, false, 'v1'], method);
    assert.deepEqual(own, told, method);
  }
});

test('a call that blocks the home for long does not lock out its owner', async () => {
  const block = () => ({
    waited: Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 800),
  });
  const options = { account: new Uint8Array(20), evcc: {}, keeper: {}, phones: {}, programs: {} };
  const home = household({ ...options, setup: { my_payee: block } } as never, assert.ifError);
  const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'my_payee', params: {} });
  for (let call = 0; call < 2; call++) assert.match(String(await home(request)), /timed-out/);
});
