// consensus 8.3: a node asks where its key should be listening whether somebody is there, over real
// sockets. An address that leads back to the node itself must never stop it.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Server } from 'node:net';
import { test } from 'node:test';
import { createLibp2pTransport } from '../src/net/libp2p/adapter.js';
import { peerIdOf } from '../src/net/libp2p/keys.js';
import { knock } from '../src/net/libp2p/knock.js';
import { OWN_KEY_SEEN } from '../src/net/libp2p/ownKey.js';
import type { Transport, TransportHandlers } from '../src/net/transport.js';
import { Twin } from '../src/engine/twin.js';

const [SEED, OTHER] = [new Uint8Array(32).fill(7), new Uint8Array(32).fill(8)];
const ANY = '/ip4/127.0.0.1/tcp/0';

const handlers: TransportHandlers = {
  onPeer() {},
  onDirect() {},
  onGossip: () => 'ignore',
  onRequest: async () => new Uint8Array(0),
};

interface Node {
  readonly transport: Transport;
  readonly visits: string[];
  /** What it finds at an address. */
  readonly asks: (address: string | undefined) => Promise<boolean>;
}

/** A node that listens; `close` ends it. */
async function node(seed: Uint8Array): Promise<Node> {
  const visits: string[] = [];
  let twin: Twin | undefined;
  const note = (event: string): void => {
    if (event === OWN_KEY_SEEN) twin?.visited();
  };
  const transport = await createLibp2pTransport({ seed, listen: ANY, handlers, note });
  await transport.start();
  const asks = (address: string | undefined): Promise<boolean> => {
    const onVisit = (): void => void visits.push('visit');
    twin = new Twin({ knock: (at) => knock(seed, at), address, listen: ANY, onVisit });
    return twin.isThere();
  };
  return { transport, visits, asks };
}

test('another process with the key is found and hears of it; nobody else is', async () => {
  const [first, copy, stranger] = [await node(SEED), await node(SEED), await node(OTHER)];
  try {
    assert.equal(await first.asks(undefined), false, 'nobody says where');
    assert.equal(await copy.asks(first.transport.address()), true);
    assert.deepEqual([first.visits, copy.visits], [['visit'], []]);
    assert.equal(await copy.asks(copy.transport.address()), false, 'it met itself');
    assert.deepEqual(copy.visits, []);
    assert.equal(await copy.asks(stranger.transport.address()), false, 'another key');
    const gone = first.transport.address();
    await first.transport.stop();
    assert.equal(await copy.asks(gone), false, 'nobody is there');
  } finally {
    await Promise.all([copy, stranger].map(({ transport }) => transport.stop()));
  }
});

test('a node that is slow to read what it sent itself is not taken for another', async () => {
  const twin: Twin = new Twin({
    // The answer is there before the visit was noticed, and the event loop was busy meanwhile.
    knock: async () => {
      setImmediate(() => setImmediate(() => twin.visited()));
      const busyUntil = performance.now() + 300;
      while (performance.now() < busyUntil);
      return true;
    },
    address: '/dns4/node.example/tcp/9000',
    listen: ANY,
    onVisit: () => assert.fail('it was itself'),
  });
  assert.equal(await twin.isThere(), false);
});

test('an address that is none, as format 1 takes it, finds nobody', async () => {
  for (const address of ['node.example:9000', '/dns4/node.example', ''])
    assert.equal(await knock(SEED, address), false, address);
});

test('an address may name the key', async () => {
  const first = await node(SEED);
  try {
    const named = `${first.transport.address()}/p2p/${peerIdOf(first.transport.self).toString()}`;
    assert.equal(await knock(SEED, named), true);
  } finally {
    await first.transport.stop();
  }
});

test('a process that is too busy to answer the first knock in time is still found', async (t) => {
  const first = await node(SEED);
  t.after(() => first.transport.stop());
  const port = Number(/tcp\/(\d+)/.exec(first.transport.address())?.[1]);
  let connections = 0;
  // The first connection gets no answer; later ones reach the node.
  const relay = createServer((socket) => {
    socket.on('error', () => undefined);
    if (++connections === 1) return void socket.resume();
    socket.pipe(connect(port, '127.0.0.1').on('error', () => undefined)).pipe(socket);
  }).listen(0, '127.0.0.1');
  t.after(() => relay.close());
  await once(relay, 'listening');
  const address = `/ip4/127.0.0.1/tcp/${(relay.address() as AddressInfo).port}`;
  assert.equal(await knock(SEED, address), true);
});

test('a knock opens no port: it could get the one that it dials, and find itself', async (t) => {
  const first = await node(SEED);
  t.after(() => first.transport.stop());
  const listen = t.mock.method(Server.prototype, 'listen');
  assert.equal(await knock(SEED, first.transport.address()), true);
  assert.equal(listen.mock.callCount(), 0);
});
