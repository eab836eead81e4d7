// Over a slow line everything arrives, and what is urgent does not wait behind what is long. At
// 1 Mbit/s these take longer than a peer may be silent.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { multiaddr } from '@multiformats/multiaddr';
import {
  type Ear,
  keyOf,
  makeEar,
  seedOf,
  stopAll,
  type TransportMaker,
} from '../../test/compliance/transport.js';
import { until } from '../../test/support/until.js';
import { encodeFrame } from '../src/net/frames.js';
import { createLibp2pTransport } from '../src/net/libp2p/adapter.js';
import { Gate } from '../src/net/libp2p/gate.js';
import { createHost } from '../src/net/libp2p/host.js';
import { peerIdOf } from '../src/net/libp2p/keys.js';
import { DIRECT_PROTOCOL, Link } from '../src/net/libp2p/link.js';
import { DEAD_AFTER_TICKS, HEARTBEAT_MS } from '../src/net/limits.js';
import { openSlowLine, type SlowLine } from './slowLine.js';

const listen = '/ip4/127.0.0.1/tcp/0';
const maker: TransportMaker = {
  make: (i, handlers) => createLibp2pTransport({ seed: seedOf(i), listen, handlers }),
};
const VOTE = 2;
const BLOCK = 6;
const BYTES_PER_SECOND = 125_000;
const SILENCE_MS = HEARTBEAT_MS * DEAD_AFTER_TICKS;
/** Takes a second more than a peer may be silent. */
const SIZE = BYTES_PER_SECOND * (SILENCE_MS / 1000 + 1);

async function listener(i: number): Promise<readonly [Ear, SlowLine]> {
  const ear = await makeEar(maker, i);
  await ear.transport.start();
  const [, port] = /tcp\/(\d+)/.exec(ear.transport.address()) ?? [];
  return [ear, await openSlowLine({ target: Number(port), bytesPerSecond: BYTES_PER_SECOND })];
}

async function bothWays(t: TestContext): Promise<void> {
  const widen = t.mock.method(Link.prototype, 'widen');
  const [far, line] = await listener(0);
  const near = await makeEar(maker, 1);
  await near.transport.start();
  try {
    for (const { transport } of [far, near]) transport.setAdmitted([keyOf(0), keyOf(1)]);
    near.transport.setPeers([{ key: keyOf(0), address: `/ip4/127.0.0.1/tcp/${line.port}` }]);
    await until('linked', () => far.transport.peers().length + near.transport.peers().length === 2);
    far.answer = async () => new Uint8Array(SIZE);
    const answer = near.transport.request(keyOf(0), Uint8Array.of(1), { timeoutMs: SILENCE_MS });
    // The stream for large frames opens a moment after the link.
    await until('the stream for large frames', () =>
      widen.mock.calls.some((call) => (call.this as Link).info.key === keyOf(0)),
    );
    near.transport.send(keyOf(0), BLOCK, new Uint8Array(SIZE));
    for (let i = 0; i < 3; i++) {
      near.transport.send(keyOf(0), VOTE, Uint8Array.of(i));
      await until('the vote', () => far.direct.some((r) => r.type === VOTE && r.bytes[0] === i));
    }
    assert.ok(!far.direct.some(({ type }) => type === BLOCK), 'votes overtake the block');
    await until('the block', () => far.direct.some(({ type }) => type === BLOCK));
    assert.equal((await answer).length, SIZE);
    assert.deepEqual(far.peerEvents, [`connected ${keyOf(1).slice(0, 6)}`], 'the first link lives');
  } finally {
    await line.close();
    await stopAll([far, near]);
  }
}

/** Peers of the first release write a message in one piece. */
async function inOnePiece(): Promise<void> {
  const [far, line] = await listener(2);
  const gate = new Gate();
  gate.replace([keyOf(2)]);
  const old = await createHost({ seed: seedOf(3), listen, gate, topic: undefined });
  await old.start();
  try {
    far.transport.setAdmitted([keyOf(3)]);
    const peer = peerIdOf(keyOf(2)).toString();
    const address = multiaddr(`/ip4/127.0.0.1/tcp/${line.port}/p2p/${peer}`);
    const stream = await (await old.dial(address)).newStream(DIRECT_PROTOCOL);
    stream.send(encodeFrame({ type: BLOCK, payload: new Uint8Array(SIZE) }));
    await until('the block', () => far.direct.some(({ type }) => type === BLOCK));
  } finally {
    await line.close();
    await old.stop();
    await stopAll([far]);
  }
}

test('a slow line', { concurrency: true }, (t) =>
  Promise.all([
    t.test('a block and an answer arrive, and votes overtake the block', bothWays),
    t.test('a block in one piece, as earlier releases send it, arrives', inOnePiece),
  ]).then(() => undefined),
);

test('a peer that says nothing for a second keeps its link when it dials as well', async () => {
  // Both sides keep the link that the lower key dialled.
  const [low = 6, high = 7] = [6, 7].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  const ear = await makeEar(maker, low);
  const gate = new Gate();
  gate.replace([ear.transport.self]);
  const host = await createHost({ seed: seedOf(high), listen, gate, topic: undefined });
  await host.handle(DIRECT_PROTOCOL, () => undefined);
  await host.start();
  try {
    const key = keyOf(high);
    const [address] = host.getMultiaddrs();
    ear.transport.setAdmitted([key]);
    await ear.transport.start();
    ear.transport.setPeers([{ key, address: address?.decapsulateCode(421).toString() ?? '' }]);
    await until('linked', () => ear.transport.peers().length === 1);
    await new Promise((resolve) => setTimeout(resolve, 3.5 * HEARTBEAT_MS));
    const to = `${ear.transport.address()}/p2p/${peerIdOf(ear.transport.self).toString()}`;
    const second = await host.dial(multiaddr(to), { force: true });
    await second.newStream(DIRECT_PROTOCOL).catch(() => undefined);
    await until('refused', () => second.status !== 'open');
    assert.deepEqual(ear.peerEvents, [`connected ${key.slice(0, 6)}`]);
  } finally {
    await host.stop();
    await stopAll([ear]);
  }
});
