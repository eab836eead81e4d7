// When a resting home looks at the chain although its account has no event.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { WebSocket, WebSocketServer } from 'ws';
import { type FollowOptions, followEvents } from '../../rpc/src/client/follow.js';
import { until } from '../../test/support/until.js';
import { AccountWatch, type AccountWatchOptions } from '../src/run/watch.js';

test('a home looks again once its subscription is back, as the node may be restored', async (t) => {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  await once(server, 'listening');
  let connections = 0;
  const cursors: unknown[] = [];
  server.on('connection', (socket) => {
    connections++;
    socket.on('message', (text) => {
      cursors.push(JSON.parse(String(text)).params.cursor);
      socket.send('{"id":1,"result":{"cursor":"1:0"}}');
      if (connections === 1) socket.close();
    });
  });
  const connect = () => new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const follow = (options: FollowOptions) => followEvents({ ...options, connect, retryMs: 1 });
  const looks: number[] = [];
  const watch = new AccountWatch({
    account: 'bb1',
    nodes: { asked: { follow } },
    onNews: () => looks.push(connections),
    now: () => 0,
  } as unknown as AccountWatchOptions);
  t.after(() => {
    watch.close();
    server.close();
  });
  watch.turn();
  await until('a third look', () => looks.length >= 3);
  assert.deepEqual(looks, [0, 1, 2]);
  assert.deepEqual(cursors, [undefined, undefined], 'it asks for no missed events');
});
