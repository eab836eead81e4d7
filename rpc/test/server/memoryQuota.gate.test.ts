// Decision 0018: what one client holds of a server's memory, over real connections.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import { z } from 'zod';
import { RPC_MAX_BODY_BYTES } from '../../../core/src/limits.js';
import { RPC_MAX_HELD_BYTES } from '../../../core/src/memoryLimits.js';
import { floodOverHttp, writeBatch } from '../../../test/support/flood.js';
import { until } from '../../../test/support/until.js';
import { createDispatch } from '../../src/server/dispatch.js';
import { MemoryQuota } from '../../src/server/memoryQuota.js';
import type { Method } from '../../src/server/method.js';
import { fixture, freeBudget, headersOf } from './fixture.js';

const PIECE = '€'.padEnd(2 ** 20, 'x');

interface Reply {
  readonly result?: string;
  readonly error?: { readonly data: { readonly code: string; readonly retryAfterMs?: number } };
}

const define = (call: Method['call'], more: Partial<Method> = {}): Method => ({
  scope: 'read',
  params: z.strictObject({ padding: z.string().optional() }),
  call,
  ...more,
});

async function serve(t: TestContext) {
  const seen = { calls: 0, log: [] as string[], waiting: [] as (() => void)[] };
  const methods = {
    large: define(() => {
      seen.calls += 1;
      return PIECE;
    }),
    slow: define(() => new Promise((resolve) => seen.waiting.push(() => resolve('done')))),
    status: define(() => 'up', { isVital: true }),
  };
  const { server } = await fixture({ methods, onLimit: (line) => seen.log.push(line) });
  t.after(() => server.close());
  const url = await server.listen();
  const post = async (body: string, token = 'all') =>
    (await (
      await fetch(url, { method: 'POST', headers: headersOf(token), body })
    ).json()) as Reply[];
  return { url, seen, post };
}

test('unread responses stop the batches of a token, but not its status or others', async (t) => {
  const { url, seen, post } = await serve(t);
  const sockets = floodOverHttp({
    url,
    token: 'all',
    body: writeBatch(20, 'large'),
    connections: 9,
  });
  await until('the limit', () => seen.log.length > 0);
  assert.equal((await post(writeBatch(1, 'status')))[0]?.result, 'up');
  assert.ok(seen.calls * PIECE.length <= RPC_MAX_HELD_BYTES, `${seen.calls} calls`);
  assert.equal((await post(writeBatch(1, 'large'), 'reader'))[0]?.result, PIECE);
  for (const socket of sockets) socket.destroy();
  assert.equal((await post(writeBatch(1, 'large')))[0]?.result, PIECE);
  assert.equal(seen.log.length, 1);
  assert.match(seen.log[0] ?? '', /^token 5 of rpc.tokens /);
});

test('the largest batch meets no limit, and several wait for each other', async (t) => {
  const { seen, post } = await serve(t);
  const count = async () =>
    (await post(writeBatch(32, 'large'))).filter(({ result }) => result === PIECE).length;
  assert.deepEqual([await count(), seen.log], [32, []]);
  assert.deepEqual(await Promise.all([count(), count(), count()]), [32, 32, 32]);
});

test('a large batch arrives as text over a WebSocket', async (t) => {
  const { url } = await serve(t);
  const socket = new WebSocket(`${url.replace('http', 'ws')}/ws`, { headers: headersOf('all') });
  t.after(() => socket.close());
  await once(socket, 'open');
  socket.send(writeBatch(3, 'large'));
  const [{ data }] = await once(socket, 'message');
  const expected = [0, 1, 2].map((id) => ({ jsonrpc: '2.0', id, result: PIECE }));
  assert.ok(data === JSON.stringify(expected));
});

test('large requests wait unread, and small ones pass them', async (t) => {
  const { seen, post } = await serve(t);
  const body = writeBatch(1, 'slow', { padding: 'x'.repeat(RPC_MAX_BODY_BYTES - 100) });
  const replies = Promise.all([post(body), post(body), post(body)]);
  await until('the limit', () => seen.log.length > 0 && seen.waiting.length >= 2);
  assert.equal((await post(writeBatch(1, 'status')))[0]?.result, 'up');
  assert.equal(seen.waiting.length, 2);
  for (const finish of seen.waiting) finish();
  (await until('the third call', () => seen.waiting[2]))();
  assert.deepEqual(
    (await replies).flat().map(({ result }) => result),
    ['done', 'done', 'done'],
  );
});

test('a request that is broken off gives its memory back', async (t) => {
  const { url, post } = await serve(t);
  const head = {
    ...headersOf('all'),
    'content-length': RPC_MAX_BODY_BYTES,
    expect: '100-continue',
  };
  const lines = Object.entries(head).map(([name, value]) => `${name}: ${value}\r\n`);
  for (let i = 0; i < 4; i++) {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    socket.write(`POST / HTTP/1.1\r\n${lines.join('')}\r\n[`);
    await once(socket, 'data');
    socket.destroy();
  }
  const body = writeBatch(1, 'status', { padding: 'x'.repeat(RPC_MAX_BODY_BYTES - 100) });
  assert.equal((await post(body))[0]?.result, 'up');
});

test('a request of many values is charged more than one long string', async () => {
  const dispatch = createDispatch({ methods: {} });
  const measureWait = async (padding: unknown): Promise<number> => {
    const budgets = { reads: freeBudget(), vital: freeBudget() };
    const session = { scopes: new Set<never>(), accounts: new Set<string>(), ...budgets };
    await dispatch(writeBatch(1, 'none', { padding }), { session, subscriber: undefined });
    return budgets.vital.waitMs();
  };
  assert.equal(await measureWait('x'.repeat(1_000_000)), 0);
  assert.ok((await measureWait(Array(500_000).fill(0))) > 0);
});

test('calls without room are refused, and after its result only a read is repeated', async () => {
  const late = async (): Promise<string> => PIECE;
  const methods = {
    now: define(() => PIECE),
    read: define(late),
    act: define(late, { scope: 'trade' }),
  };
  const dispatch = createDispatch({ methods });
  const scopes = new Set(['read', 'trade'] as const);
  const session = { scopes, accounts: new Set<string>(), reads: freeBudget(), vital: freeBudget() };
  const quota = new MemoryQuota({ client: 'test', maxBytes: 2 * PIECE.length, patienceMs: 1 });
  const list = async (method: string) => {
    const claim = quota.tryToAdmit(0) ?? assert.fail();
    const text = await dispatch(writeBatch(3, method), { session, subscriber: undefined, claim });
    claim.release();
    const replies = JSON.parse(String(text)) as Reply[];
    return replies.map(({ error }) => error && [error.data.code, 'retryAfterMs' in error.data]);
  };
  assert.deepEqual(await list('now'), [undefined, undefined, ['RPC_LIMIT', true]]);
  assert.deepEqual(await list('read'), [undefined, undefined, ['RPC_LIMIT', true]]);
  assert.deepEqual(await list('act'), [undefined, undefined, ['RPC_LIMIT', false]]);
  assert.equal(quota.measureHeld(), 0);
});
