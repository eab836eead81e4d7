// What one connection may keep busy or waiting: WebSockets without sockets, and what HTTP clients
// do with a real one.
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { test } from 'node:test';
import type { WebSocket } from '@fastify/websocket';
import { RPC_MAX_CALLS, RPC_MAX_SOCKETS, RPC_MAX_UNREAD_BYTES } from '../../../core/src/limits.js';
import { until } from '../../../test/support/until.js';
import type { ClientSession } from '../../src/server/access.js';
import { createConnection } from '../../src/server/connection.js';
import { createClient } from '../../src/client/typedClient.js';
import type { Dispatch } from '../../src/server/dispatch.js';
import { MemoryQuota } from '../../src/server/memoryQuota.js';
import { fixture, freeBudget } from './fixture.js';

const sessionOf = (memory = new MemoryQuota({ client: 'test' })): ClientSession => ({
  scopes: new Set(['read']),
  accounts: new Set(),
  reads: freeBudget(),
  vital: freeBudget(),
  memory,
});

/** A client as the server sees it; `bufferedAmount` is what it has not read. */
class FakeSocket extends EventEmitter {
  readonly OPEN = 1;
  readyState = 1;
  bufferedAmount = 0;
  isPaused = false;
  readonly sent: string[] = [];
  closed = '';
  pings = 0;
  answers = true;

  send(text: string): void {
    this.sent.push(text);
    this.bufferedAmount += text.length;
  }
  pause(): void {
    this.isPaused = true;
  }
  resume(): void {
    this.isPaused = false;
  }
  close(code: number, why: string): void {
    this.readyState = 2;
    this.closed = `${code} ${why}`;
  }
  terminate(): void {
    this.readyState = 3;
    this.emit('close');
  }
  ping(): void {
    this.pings += 1;
    if (this.answers) this.emit('pong');
  }
  ask(): void {
    this.emit('message', Buffer.from('{}'), false);
  }
}

function connected(dispatch: Dispatch, session = sessionOf()): FakeSocket {
  const socket = new FakeSocket();
  const port = undefined as never;
  const times = { patienceMs: 100, pingMs: 5 };
  createConnection(socket as unknown as WebSocket, {
    ...{ port, session, dispatch, ...times },
  });
  return socket;
}

test('answers that one client does not read are bounded over all its connections', async () => {
  const session = sessionOf(new MemoryQuota({ client: 'test', maxBytes: 200 }));
  const sockets = [0, 1, 2].map(() => connected(async () => 'x'.repeat(100), session));
  for (const socket of sockets) {
    socket.ask();
    await new Promise(setImmediate);
  }
  const count = () => sockets.map(({ sent }) => sent.length);
  assert.deepEqual([count(), sockets[2]?.isPaused], [[1, 1, 0], true]);
  Object.assign(sockets[0] ?? assert.fail(), { bufferedAmount: 0 });
  await until('the third response', () => count()[2] === 1);
  await until('the closing', () => sockets[2]?.closed.startsWith('1013 RPC_LIMIT'));
});

test('a socket that went before it was looked at takes no place', () => {
  const [socket, session] = [new FakeSocket(), sessionOf()];
  socket.readyState = 3;
  const needs = { port: undefined as never, session, dispatch: () => assert.fail() };
  createConnection(socket as unknown as WebSocket, needs);
  assert.equal(session.memory.sockets.size, 0);
});

/** A request as it goes over the wire. */
function requestOf(body: string): string {
  const head = 'POST / HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer all\r\n';
  return `${head}content-type: application/json\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('a client that asks and reads no answers is not read from, then dropped', async () => {
  const socket = connected(async () => 'x'.repeat(RPC_MAX_UNREAD_BYTES / 4));
  for (let i = 0; i < 1000 && !socket.isPaused; i++) {
    socket.ask();
    await turn();
  }
  assert.equal(socket.sent.length, 5);
  await until('the closing', () => socket.closed !== '');
  assert.equal(socket.closed, '1013 RPC_LIMIT: the client is not reading the messages sent to it');
});

test('a client that is ahead of its answers waits, and loses none', async () => {
  const answers: (() => void)[] = [];
  const socket = connected(() => new Promise((resolve) => answers.push(() => resolve('x'))));
  for (let i = 0; i < RPC_MAX_CALLS; i++) {
    assert.equal(socket.isPaused, false);
    socket.ask();
  }
  assert.equal(socket.isPaused, true);
  answers.pop()?.();
  await turn();
  assert.equal(socket.isPaused, false);
  for (const answer of answers) answer();
  await turn();
  assert.equal(socket.sent.length, RPC_MAX_CALLS);
});

test('WebSockets of one token are counted', () => {
  const session = sessionOf();
  const dispatch: Dispatch = async () => undefined;
  const sockets = Array.from({ length: RPC_MAX_SOCKETS }, () => connected(dispatch, session));
  const refused = connected(dispatch, session);
  assert.match(refused.closed, /^1013 RPC_LIMIT: more than/);
  assert.match(refused.sent[0] ?? '', /"code":"RPC_LIMIT"/);
  sockets[0]?.terminate();
  assert.equal(connected(dispatch, session).closed, '');
});

test('a client that is gone is ended; who answers, reads or waits stays', async () => {
  const session = sessionOf();
  const dispatch: Dispatch = async () => undefined;
  const all = Array.from({ length: 4 }, () => connected(dispatch, session));
  const [there, gone, reading, paused] = all as [FakeSocket, FakeSocket, FakeSocket, FakeSocket];
  for (const silent of [gone, reading, paused]) silent.answers = false;
  reading.bufferedAmount = 1_000_000;
  const slowly = setInterval(() => {
    reading.bufferedAmount -= 100;
  }, 1);
  paused.pause();
  await until('twenty pings', () => there.pings > 20);
  clearInterval(slowly);
  assert.deepEqual(
    all.map(({ readyState }) => readyState),
    [1, 3, 1, 1],
  );
  assert.equal(session.memory.sockets.size, 3);
  for (const socket of all) socket.terminate();
});

test('a client that reads slowly stays, however much is made for it meanwhile', async () => {
  const socket = connected(async () => 'x'.repeat(10));
  socket.answers = false;
  socket.bufferedAmount = 1000;
  // As much comes as is read: what waits is never less.
  for (let i = 0; i < 60 && socket.readyState === 1; i++) {
    socket.ask();
    await new Promise((resolve) => setTimeout(resolve, 1));
    socket.bufferedAmount = 1000;
  }
  assert.equal(socket.readyState, 1);
  // Now it reads nothing any more.
  await until('the closing', () => socket.readyState === 3);
});

test('a call to a node that is silent ends, also within the answer', async () => {
  const sockets: Socket[] = [];
  const silent = createServer((socket) => sockets.push(socket.on('error', () => undefined)));
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const call = (fetcher: typeof fetch) =>
    createClient({ url, token: 'all' }, fetcher, 50).call('node_status', {});
  await assert.rejects(call(fetch), { code: 'RPC_UNREACHABLE' });
  const cut = new ReadableStream({ start: (answer) => answer.error(new TypeError('terminated')) });
  await assert.rejects(
    call(async () => new Response(cut)),
    { code: 'RPC_UNREACHABLE' },
  );
  await assert.rejects(
    call(async () => new Response('<html>')),
    { code: 'RPC_FAULT' },
  );
  for (const socket of sockets) socket.destroy();
  silent.close();
});

test('an answer over HTTP may take long to make, and not long to read', async () => {
  const { server, view } = await fixture({ patienceMs: 100 });
  view.submitTx = async () => {
    await new Promise((resolve) => setTimeout(resolve, 300));
    return { id: undefined, status: 'rejected', code: 'BAD_ENCODING' };
  };
  const { hostname, port } = new URL(await server.listen());
  const client = createClient({ url: `http://${hostname}:${port}`, token: 'all' });
  assert.equal((await client.call('tx_submit', { bytes: '00' })).status, 'rejected');
  // 1,000 descriptions of the interface are more than the sockets hold.
  const call = '{"jsonrpc":"2.0","id":1,"method":"rpc.discover"}';
  const socket = connect(Number(port), hostname);
  socket.on('error', () => undefined).pause();
  socket.write(requestOf(`[${Array.from({ length: 1000 }, () => call).join()}]`));
  const open = () =>
    new Promise<number>((resolve) => server.app.server.getConnections((_, n) => resolve(n)));
  while ((await open()) < 2) await turn();
  while ((await open()) > 1) await turn();
  socket.destroy();
  await server.close();
});

test('requests that do not wait for the answers before them end the connection', async () => {
  const { server, view } = await fixture();
  let asked = 0;
  view.submitTx = async () => {
    asked += 1;
    return new Promise(() => undefined);
  };
  const { hostname, port } = new URL(await server.listen());
  const call = '{"jsonrpc":"2.0","id":1,"method":"tx_submit","params":{"bytes":"00"}}';
  const socket = connect(Number(port), hostname);
  socket.on('error', () => undefined);
  socket.write(requestOf(call).repeat(100));
  await until('the closing or a second call', () => socket.destroyed || asked > 1);
  assert.ok(asked <= 1, `${asked}`);
  await server.close();
});
