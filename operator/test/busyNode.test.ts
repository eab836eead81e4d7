// Commands and programs at a real server whose client has used up its share (decision 0018).
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Money } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { RPC_MAX_BATCH, RPC_MAX_BUSY_MS } from '../../core/src/limits.js';
import { Nodes } from '../../client/src/nodes.js';
import { drawOwnTokens, listOwnTokens } from '../../node/src/query/ownTokens.js';
import { createClient, type RpcClient } from '../../rpc/src/client/typedClient.js';
import { fixture, stillTiming, TOKENS } from '../../rpc/test/server/fixture.js';
import { connectNode } from '../../sdk/src/node.js';
import { person } from '../../state/test/harness.js';
import { openClient } from '../src/connection/client.js';
import { retryWhenBusy } from '../src/connection/retryWhenBusy.js';

/** `useUp` makes a call so costly that the token's next few are refused. */
async function startNode(t: TestContext) {
  const [timing, own, codes] = [stillTiming(), drawOwnTokens(), [] as string[]];
  const tokens = [...TOKENS, ...listOwnTokens(own)];
  const { server, view } = await fixture({ timing, tokens, onCall: (_, code) => codes.push(code) });
  t.after(() => server.close());
  const url = await server.listen();
  const [tip, cost] = [view.tip.bind(view), { ms: 0 }];
  view.tip = () => {
    timing.nowMs += cost.ms;
    cost.ms = 0;
    return tip();
  };
  const useUp = async (token: string): Promise<void> => {
    // The debt takes 2.1 s to pay, and the server holds a call for 2 s.
    cost.ms = 625;
    await createClient({ url, token }).call('chain_supply', {});
    codes.length = 0;
  };
  return { url, view, own, codes, cost, useUp };
}

test('a command waits and goes on, and the released client is refused as before', async (t) => {
  const { url, codes, useUp } = await startNode(t);
  await useUp('all');
  await assert.rejects(createClient({ url, token: 'all' }).call('chain_supply', {}), {
    code: 'RPC_LIMIT',
  });
  await useUp('reader');
  await openClient({ rpc: url, token: 'reader' }).call('chain_supply', {});
  assert.deepEqual([codes[0], codes.at(-1)], ['RPC_LIMIT', 'OK']);
});

test('the SDK waits only if the program asks for it', async (t) => {
  const { url, useUp } = await startNode(t);
  const plain = await connectNode({ url, token: 'all' });
  await useUp('all');
  await assert.rejects(plain.call('chain_supply', {}), { code: 'RPC_LIMIT' });
  const patient = await connectNode({ url, token: 'reader', maxBusyMs: 60_000 });
  await useUp('reader');
  await patient.call('chain_supply', {});
  await assert.rejects(connectNode({ url, token: 'all', maxBusyMs: -1 }), { code: 'USAGE' });
});

test('only the refused calls of a batch are repeated, and a long batch is not', async (t) => {
  const { url, codes, cost } = await startNode(t);
  const client = openClient({ rpc: url, token: 'all' });
  cost.ms = 625;
  const answers = await client.batch('chain_supply', [{}, {}, {}]);
  assert.deepEqual(
    answers.map(({ ok }) => ok),
    [true, true, true],
  );
  assert.deepEqual([codes.filter((code) => code === 'OK').length, codes[1]], [3, 'RPC_LIMIT']);
  const long = Array.from({ length: RPC_MAX_BATCH + 1 }, () => ({}));
  await assert.rejects(client.batch('chain_supply', long), /the batch is too long/);
});

test('the console is never limited, and its members are', async (t) => {
  const { url, own, useUp } = await startNode(t);
  const call = (token: string) => createClient({ url, token }).call('chain_supply', {});
  for (let i = 0; i < 3; i++) await useUp(own.operator);
  await call(own.operator);
  await useUp(own.guests);
  await assert.rejects(call(own.guests), { code: 'RPC_LIMIT' });
});

/** Refuses its first calls, with these hints. */
function refuseFirst(node: RpcClient, hints: number[]): RpcClient {
  const callAny: RpcClient['callAny'] = async (method, params) => {
    const retryAfterMs = hints.shift();
    if (retryAfterMs === undefined) return node.callAny(method, params);
    throw new ProtocolError('RPC_LIMIT', 'busy', { retryAfterMs });
  };
  return { ...node, callAny };
}

test('hints are followed up to a limit, and a transaction arrives once', async (t) => {
  const { url, view, codes } = await startNode(t);
  const [node, pauses] = [createClient({ url, token: 'all' }), [] as number[]];
  const connect = (...hints: number[]): RpcClient =>
    retryWhenBusy(refuseFirst(node, hints), { sleep: async (ms) => pauses.push(ms) });
  const body = {
    market: '',
    to: view.test.id(person('bob')),
    amount: 1n as Money,
    memo: Uint8Array.of(),
  };
  const bytes = toHex(view.test.tx(person('ann'), 'transfer', body).bytes);
  await connect(700, 0).call('tx_submit', { bytes });
  assert.deepEqual([pauses, codes], [[700, 10], ['OK']]);
  await assert.rejects(connect(RPC_MAX_BUSY_MS + 1).call('chain_supply', {}), /try again later/);
  // A home program may have sent a transaction before one of its requests was refused.
  await assert.rejects(connect(1).callAny('my_transfer', {}), { code: 'RPC_LIMIT' });
});

test('a long wait is reported once on stderr', async (t) => {
  const { url } = await startNode(t);
  const write = t.mock.method(process.stderr, 'write', () => true);
  const later = performance.now() + 60_000;
  t.mock.method(performance, 'now', () => later);
  await retryWhenBusy(refuseFirst(createClient({ url, token: 'all' }), [2001, 1])).call(
    'chain_supply',
    {},
  );
  assert.equal(write.mock.callCount(), 1);
  assert.match(String(write.mock.calls[0]?.arguments[0]), /^the node is busy; waiting/);
});

test('a home program turns to another node first, and waits for the last', async (t) => {
  const { url } = await startNode(t);
  const node = createClient({ url, token: 'all' });
  const [first, last] = [[1, 1], [1]];
  const links = [first, last].map((hints, i) => ({ name: `v${i}`, ...refuseFirst(node, hints) }));
  const nodes = new Nodes({ links: links as never, now: () => 0, events: { tell() {} } });
  await nodes.ask((link) => link.call('chain_supply', {}));
  assert.deepEqual([nodes.asked?.name, first, last], ['v1', [1], []]);
});
