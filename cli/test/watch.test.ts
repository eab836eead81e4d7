// `busbar watch` at a test node: from a cursor, of one topic, and what it refuses.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { served } from '../../rpc/src/methods/serve.js';
import { FakeView } from '../../node/test/fakeView.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { testGenesis } from '../../state/test/harness.js';
import * as watch from '../src/commands/watch.js';
import { runCommand } from './run.js';
import { TestNode } from './testNode.js';

interface Endpoint {
  readonly rpc: string;
}

interface Line {
  readonly cursor: string;
  readonly topic: string;
  readonly data: { readonly height: string };
}

test('events from a cursor on, each once; refusals end the command', async (t) => {
  const node = await TestNode.start({ genesis: testGenesis([]), modules: [watch], keys: [] });
  t.after(() => node.stop());
  for (let i = 1n; i <= 4n; i++) node.view.block(i * 1000n);
  const watched = async (...args: string[]): Promise<Line[]> => {
    const { code, out } = await node.run(['watch', ...args, '--dir', node.dir]);
    assert.equal(code, undefined);
    return out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Line);
  };
  const first = await watched('headers', '--cursor', '1:0', '--count', '2');
  assert.deepEqual(
    first.map(({ topic, data }) => [topic, data.height]),
    [
      ['headers', '2'],
      ['headers', '3'],
    ],
  );
  const last = first.at(-1)?.cursor ?? '';
  const next = await watched('headers', 'blocks', '--cursor', last, '--count', '3');
  assert.deepEqual(
    next.map(({ topic, data }) => [topic, data.height]),
    [
      ['blocks', '3'],
      ['headers', '4'],
      ['blocks', '4'],
    ],
  );
  // An address as people copy it, with a slash at its end.
  const [{ rpc }] = JSON.parse(readFileSync(node.file('endpoints.json'), 'utf8')) as [Endpoint];
  const named = ['--rpc', `${rpc}/`, '--token', 'T'];
  const { out } = await node.run(['watch', ...named, '--cursor', '1:0', '--count', '1']);
  assert.equal((JSON.parse(out) as Line).cursor, '2:0');
  const refused = (...args: string[]) => node.refused('watch', ...args, '--count', '1');
  assert.equal(await refused('headers', '--cursor', 'x'), 'RPC_FAULT');
  assert.equal(await refused('weather'), 'RPC_FAULT');
  assert.equal(await refused('account:bb1qqq'), 'RPC_FAULT');
  assert.equal(await refused('headers', '--token', 'wrong'), 'RPC_TOKEN');
  assert.equal(await refused('headers', '--rpc', 'http://127.0.0.1:1'), 'RPC_UNREACHABLE');
  assert.equal(await node.refused('watch', '--count', '0'), 'USAGE');
});

test('a node that tells no events is named, not waited for', async (t) => {
  // As behind a proxy that passes calls on and no WebSocket.
  const proxy = createServer((request, response) => {
    response.statusCode = request.method === 'POST' ? 200 : 404;
    response.end('{"jsonrpc":"2.0","id":0,"result":{}}');
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  t.after(() => proxy.close());
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const { code } = await runCommand([watch], ['watch', '--rpc', url, '--token', 'T']);
  assert.equal(code, 'RPC_UNREACHABLE');
});

test('a node that is started again is gone on with, and its absence told once', async () => {
  const view = new FakeView(testGenesis([]));
  view.block(1000n);
  const serve = (tcpPort: number) =>
    createRpcServer({
      ...served(view),
      tokens: [{ token: 'T', scopes: ['read'] }],
      tcpPort,
    });
  // A port that the system hands out could go to a connection while the server is away.
  const port = await reservePort();
  const first = await serve(port);
  const url = await first.listen();
  const args = ['watch', '--cursor', '0:0', '--count', '2', '--rpc', url, '--token', 'T'];
  const watched = runCommand([watch], args);
  const { write } = process.stdout;
  const printed = new Promise<void>((resolve) => {
    process.stdout.write = ((chunk: string) => {
      resolve();
      return write.call(process.stdout, chunk);
    }) as typeof write;
  });
  await printed;
  await first.close();
  // Some attempts fail meanwhile.
  await sleep(1200);
  view.block(2000n);
  const second = await serve(port);
  await second.listen();
  const { out, said } = await watched;
  await second.close();
  assert.deepEqual(
    out
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as Line).cursor),
    ['1:0', '2:0'],
  );
  assert.equal(
    said,
    'the connection to the node was lost; reconnecting to continue after the last event\n',
  );
});
