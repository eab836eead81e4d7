// Nodes that only dial out reach each other through libp2p's relay, over sockets on loopback.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { multiaddr } from '@multiformats/multiaddr';
import { NO_LISTEN } from '../../core/src/peerAddress.js';
import { isPortFree, reservePort } from '../../operator/src/connection/tcpPorts.js';
import { type Ear, keyOf, makeEar, seedOf, stopAll } from '../../test/compliance/transport.js';
import { until } from '../../test/support/until.js';
import { createLibp2pTransport } from '../src/net/libp2p/adapter.js';
import { RelayParts } from '../src/net/libp2p/circuits.js';
import { Gate } from '../src/net/libp2p/gate.js';
import { createHost } from '../src/net/libp2p/host.js';
import { peerIdOf } from '../src/net/libp2p/keys.js';
import { probe } from '../src/net/libp2p/probe.js';

const members = [0, 1, 2, 3].map(keyOf);
const LOOPBACK = '/ip4/127.0.0.1/tcp/0';
const GUEST = 9;
const guests = { isInvited: (key: string) => key === keyOf(GUEST), answer: assert.fail };

async function start(i: number, listen: string, hubs: readonly Ear[]): Promise<Ear> {
  const options = { listen, ipv6: true, members, guests, isRelay: () => true };
  const ear = await makeEar(
    { make: (n, handlers) => createLibp2pTransport({ ...options, seed: seedOf(n), handlers }) },
    i,
  );
  ear.transport.setAdmitted(members);
  await ear.transport.start();
  ear.transport.setPeers(hubs.map(findAddress));
  return ear;
}

const findAddress = ({ transport }: Ear) => ({ key: transport.self, address: transport.address() });
const findLink = (from: Ear, to: Ear) =>
  from.transport.peers().find(({ key }) => key === to.transport.self);

test('consensus 1.4c: a relayed link has no limits, and outlives its relay', async (t) => {
  const first = await start(0, LOOPBACK, []);
  const hubs = [first, await start(1, LOOPBACK, [first])];
  const [a, b] = [await start(2, NO_LISTEN, hubs), await start(3, NO_LISTEN, hubs)];
  t.after(() => stopAll([...hubs, a, b]));
  const waitForRelay = (among: readonly Ear[]) =>
    until('a relayed link', () => {
      const [there, back] = [findLink(a, b), findLink(b, a)];
      const isVia = ({ transport }: Ear) => there?.address.includes(`${peerIdOf(transport.self)}`);
      return there?.isRelayed && back?.isRelayed && among.find(isVia);
    });
  const relay = await waitForRelay(hubs);
  assert.equal(a.transport.address(), NO_LISTEN);
  // The library's default would end the circuit after 128 KiB.
  const large = new Uint8Array(1_000_000).fill(7);
  assert.ok(a.transport.send(b.transport.self, 6, large));
  await until('the large frame', () => b.direct.some((one) => one.bytes.length === large.length));

  await relay.transport.stop();
  await waitForRelay(hubs.filter((hub) => hub !== relay));
  assert.ok(b.transport.send(a.transport.self, 2, Uint8Array.of(1)));
  await until('a frame over the other relay', () => a.direct.length > 0);
});

test('consensus 1.4c: the relay refuses a guest, who is not admitted', async (t) => {
  const hub = await start(0, LOOPBACK, []);
  const [a, b] = [await start(1, NO_LISTEN, [hub]), await start(2, NO_LISTEN, [hub])];
  t.after(() => stopAll([hub, a, b]));
  await until('a relayed link', () => findLink(a, b)?.isRelayed);

  const gate = new Gate();
  gate.replace(members);
  const relay = new RelayParts(gate);
  const seed = seedOf(GUEST);
  const guest = await createHost({ seed, listen: NO_LISTEN, gate, topic: undefined, relay });
  t.after(() => guest.stop());
  await guest.start();
  await guest.dial(multiaddr(`${hub.transport.address()}/p2p/${peerIdOf(keyOf(0))}`));
  await assert.rejects(relay.reserve([keyOf(0)]), /PERMISSION_DENIED/);
  const reserved = [keyOf(1), keyOf(2)].sort()[1] ?? '';
  await assert.rejects(
    relay.dial(findLink(a, hub) ?? assert.fail(), reserved),
    /PERMISSION_DENIED/,
  );
});

const skip = !(await isPortFree(0, '::1')) && 'this machine has no IPv6';

test('consensus 1.4c: a relay links a peer on IPv4 with one on IPv6', { skip }, async (t) => {
  const port = await reservePort();
  const hub = await start(0, `/ip4/0.0.0.0/tcp/${port}`, []);
  const [a, b] = [await start(1, NO_LISTEN, []), await start(2, NO_LISTEN, [])];
  t.after(() => stopAll([hub, a, b]));
  a.transport.setPeers([{ key: keyOf(0), address: `/ip4/127.0.0.1/tcp/${port}` }]);
  b.transport.setPeers([{ key: keyOf(0), address: `/ip6/::1/tcp/${port}` }]);
  await until('a relayed link', () => findLink(a, b)?.isRelayed && findLink(b, a)?.isRelayed);
  // The hub passes these hosts on to other peers, so neither may be IPv4-mapped.
  const hosts = [a, b].map((peer) => findLink(hub, peer)?.address.split('/')[2]);
  assert.deepEqual(hosts, ['127.0.0.1', '::1']);
});

test('a node whose IPv6 socket cannot open serves IPv4', { skip }, async (t) => {
  const port = await reservePort();
  const other = createServer().listen({ port, host: '::', ipv6Only: true });
  t.after(() => other.close());
  await once(other, 'listening');
  const ear = await start(0, `/ip4/0.0.0.0/tcp/${port}`, []);
  t.after(() => stopAll([ear]));
  await until('an answer', () => probe({ key: keyOf(0), address: `/ip4/127.0.0.1/tcp/${port}` }));
});

test('consensus 1.4d: a probe succeeds only where the expected key answers', async (t) => {
  const ear = await start(0, LOOPBACK, []);
  t.after(() => stopAll([ear]));
  const place = findAddress(ear);
  assert.equal(await probe(place), true);
  assert.equal(await probe({ ...place, key: keyOf(1) }), false);
  await ear.transport.stop();
  assert.equal(await probe(place), false);
});
