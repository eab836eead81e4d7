// Bodies on a real connection: who is refused is refused before sending one, a slow one ends, and
// one in small pieces costs no more memory than its bytes.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { after, test } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { RPC_MAX_BODY_BYTES } from '../../../core/src/limits.js';
import type { RpcOptions } from '../../src/server/server.js';
import { type Fixture, fixture } from './fixture.js';

const opened: Fixture[] = [];
after(async () => {
  for (const { server } of opened) await server.close();
});

interface Line {
  readonly socket: Socket;
  /** What the server has sent, once it holds this. */
  until(part: string): Promise<string>;
}

async function started(options: Partial<RpcOptions> = {}): Promise<{
  node: Fixture;
  line(): Line;
}> {
  const node = await fixture(options);
  opened.push(node);
  const { hostname, port } = new URL(await node.server.listen());
  return {
    node,
    line() {
      const socket = connect(Number(port), hostname);
      let text = '';
      socket.on('data', (data) => {
        text += String(data);
        socket.emit('more');
      });
      socket.on('error', () => undefined);
      socket.on('close', () => socket.emit('more'));
      const until = async (part: string): Promise<string> => {
        while (!text.includes(part) && !socket.destroyed) await once(socket, 'more');
        return text;
      };
      return { socket, until };
    },
  };
}

/** The head of a request, and nothing after it. */
function headOf(line: string, headers: Readonly<Record<string, string>>): string {
  const all = {
    host: 'localhost',
    authorization: 'Bearer all',
    'content-type': 'application/json',
    'content-length': '1000000',
    ...headers,
  };
  const lines = Object.entries(all).flatMap(([name, value]) => (value ? `${name}: ${value}` : []));
  return `${[`${line} HTTP/1.1`, ...lines].join('\r\n')}\r\n\r\n`;
}

test('what the head says is enough to refuse: no body is waited for', async () => {
  const { line } = await started();
  const statusOf = async (request: string, headers: Record<string, string> = {}) => {
    const { socket, until } = line();
    socket.write(headOf(request, headers));
    const answer = await until('}}');
    socket.destroy();
    assert.match(answer, /"code":"RPC_(TOKEN|LIMIT)"/);
    return answer.split(' ')[1];
  };
  assert.equal(await statusOf('POST /', { host: 'elsewhere.example' }), '403');
  assert.equal(await statusOf('POST /', { authorization: 'Bearer wrong' }), '401');
  assert.equal(await statusOf('OPTIONS /', { authorization: 'Bearer wrong' }), '401');
  assert.equal(await statusOf('POST /', { 'content-type': 'text/plain' }), '415');
  assert.equal(await statusOf('POST /', { 'content-length': `${RPC_MAX_BODY_BYTES + 1}` }), '413');
  assert.equal(await statusOf('POST /other'), '404');
  assert.equal(await statusOf('PUT /'), '404');
});

test('a body that does not come to its end is not waited for', async () => {
  const { line } = await started({ sendingMs: 100 });
  const { socket, until } = line();
  socket.write(headOf('POST /', {}));
  const slowly = setInterval(() => socket.write(' '), 5);
  assert.match(await until('HTTP'), /^HTTP\/1.1 408/);
  clearInterval(slowly);
  socket.destroy();
});

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;
function heldBytes(): number {
  collect();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

test('a body in pieces of one byte holds no more than some times its bytes', async () => {
  const { node, line } = await started();
  const { socket, until } = line();
  const accepted = once(node.server.app.server, 'connection') as Promise<[Socket]>;
  socket.write(headOf('POST /', { 'content-length': '', 'transfer-encoding': 'chunked' }));
  const [server] = await accepted;
  const count = 200_000;
  const pieces = '1\r\n \r\n'.repeat(count);
  const before = heldBytes();
  const readBefore = server.bytesRead;
  socket.write(pieces);
  while (server.bytesRead - readBefore < pieces.length && !server.destroyed)
    await new Promise((resolve) => setTimeout(resolve, 2));
  const held = heldBytes() - before;
  assert.ok(held < 40 * count, `${held} bytes are held for a body of ${count}`);
  const call = '{"jsonrpc":"2.0","id":1,"method":"node_status"}';
  socket.write(`${call.length.toString(16)}\r\n${call}\r\n0\r\n\r\n`);
  assert.match(await until('}}'), /"result":/);
  socket.destroy();
});
