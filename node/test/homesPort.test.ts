// What clients that are not ours can do to the port for homes, over real sockets: frames without
// texts, and more homes than places.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { noise } from '@chainsafe/libp2p-noise';
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import { served } from '../../rpc/src/methods/serve.js';
import { toHex } from '../../core/src/bytes.js';
import { HOME_HANDSHAKE_BURST } from '../../core/src/linkLimits.js';
import { HomePort } from '../src/homes/homePort.js';
import { type Homes, type HomesOptions, openHomes } from '../src/homes/homes.js';
import { Allowance } from '../src/net/libp2p/frameLimit.js';
import { createGater, openHomeHost } from '../src/net/libp2p/homeHost.js';
import { peerIdOf } from '../src/net/libp2p/keys.js';
import { quietLog, uncounted } from './cluster.js';
import { FakeView } from './fakeView.js';
import { HOME_PROTOCOL, TextStream } from '../../rpc/src/server/textStream.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { writeBatch } from '../../test/support/flood.js';
import { until } from '../../test/support/until.js';

const listen = '/ip4/127.0.0.1/tcp/0';
const view = new FakeView(testGenesis(['ann', 'bob']));
const world = () => view.world();
const dataDir = mkdtempSync(join(tmpdir(), 'busbar-port-'));
const ends: (() => unknown)[] = [() => rmSync(dataDir, { recursive: true })];
after(async () => {
  for (const end of ends.reverse()) await end();
});

async function serve(options: Partial<HomesOptions> = {}): Promise<Homes> {
  const [publicKey, others] = [person('v1').key, () => []];
  const where = { listen, address: undefined, peerAddress: undefined };
  const port = new HomePort({
    ...{ name: 'v1', dataDir, genesis: view.genesis, publicKey, others, world, ...where },
  });
  const homes = await openHomes({
    ...{ port, seed: person('v1').seed, listen, answers: served(view), world },
    ...{ log: quietLog, counters: uncounted, ...options },
  });
  ends.push(() => homes.close());
  return homes;
}

/** A connection with all that libp2p lets one do. */
async function dial(name: string, { address }: Pick<Homes, 'address'>) {
  const host = await createLibp2p({
    privateKey: await generateKeyPairFromSeed('Ed25519', person(name).seed),
    addresses: { listen: [] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    connectionGater: { denyDialMultiaddr: () => false },
    connectionMonitor: { enabled: false },
  });
  ends.push(() => host.stop());
  const peer = peerIdOf(toHex(person('v1').key));
  return host.dial(multiaddr(address).encapsulate(`/p2p/${peer.toString()}`));
}
type Connection = Awaited<ReturnType<typeof dial>>;

async function ask(connection: Connection): Promise<string> {
  const stream = new TextStream(await connection.newStream(HOME_PROTOCOL), { maxBytes: 1e6 });
  const answer = new Promise<string>((resolve) => {
    stream.on('message', resolve);
    stream.on('close', () => resolve('closed'));
  });
  stream.send('{"jsonrpc":"2.0","id":1,"method":"node_status"}');
  return answer;
}

test('joining 1.5: who sends frames without texts is cut off before they cost much', async () => {
  const connection = await dial('eve', await serve());
  const { muxer } = connection as unknown as {
    readonly muxer: { sendPing(id: number): void; handlePingResponse(id: number): void };
  };
  let answered = 0;
  muxer.handlePingResponse = () => {
    answered += 1;
  };
  const closed = new Promise((resolve) => connection.addEventListener('close', resolve));
  for (let id = 0; id < 5000; id++) muxer.sendPing(id);
  await closed;
  assert.ok(answered < 100, `${answered} pings were answered`);
});

test('what a quiet connection may send does not add up', () => {
  let nowMs = 0;
  const allowed = new Allowance({ burst: 10, perSecond: 1 }, () => nowMs);
  assert.ok(allowed.take(10) && !allowed.take(1));
  for (let i = 0; i < 1000; i++) allowed.give(1);
  assert.ok(allowed.take(40) && !allowed.take(1));
  nowMs = 1_000_000;
  assert.ok(allowed.take(10) && !allowed.take(1));
});

test("joining 1.8: only a household's first handshake in a minute is free", (t) => {
  t.mock.method(performance, 'now', () => 0);
  const countAdmitted = (hasAccount: boolean, getName: (attempt: number) => string): number => {
    const gater = createGater(
      { isHeard: () => true, hasAccount: () => hasAccount },
      { watch() {} },
    );
    let count = 0;
    for (; count < 2 * HOME_HANDSHAKE_BURST && !gater.denyInboundConnection(); count++)
      gater.denyInboundEncryptedConnection(
        peerIdOf(toHex(person(getName(count)).key)),
        {} as never,
      );
    return count;
  };
  assert.deepEqual(
    [countAdmitted(true, String), countAdmitted(false, String), countAdmitted(true, () => 'ann')],
    [2 * HOME_HANDSHAKE_BURST, HOME_HANDSHAKE_BURST, HOME_HANDSHAKE_BURST + 1],
  );
});

test('nothing is kept of strangers that have gone', async () => {
  const host = await openHomeHost({
    ...{ seed: person('v1').seed, listen, forgetMs: 10 },
    ...{ isHeard: () => true, hasAccount: () => false },
    ...{ onConnection: () => {}, onEnd: () => {}, onStream: (_, stream) => stream.close() },
  });
  ends.push(() => host.close());
  const connection = await dial('eve', host);
  await connection.newStream(HOME_PROTOCOL);
  assert.equal(await host.remembered(), 1);
  connection.abort(new Error('gone'));
  await until('the stranger is forgotten', async () => (await host.remembered()) === 0);
});

test('joining 1.5: who has a place keeps it when all are taken', async () => {
  const homes = await serve({ places: 1, reviewMs: 20 });
  const first = await dial('ann', homes);
  assert.match(await ask(first), /"name":"v1"/);
  await sleep(200);
  assert.equal(first.status, 'open');
  assert.match(await ask(await dial('bob', homes)), /reached its limit of connected homes/);
});

test('joining 1.5: a home that does not read waits, is logged, and loses nothing', async () => {
  const { methods, port } = served(view);
  const result = 'x'.repeat(2 ** 20);
  const large = { ...(methods.node_status ?? assert.fail()), call: () => result };
  const warnings: unknown[] = [];
  const homes = await serve({
    answers: { port, methods: { ...methods, node_status: large } },
    log: { ...quietLog, warn: (_, message) => warnings.push(message) },
  });
  const opened = await (await dial('ann', homes)).newStream(HOME_PROTOCOL);
  const stream = new TextStream(opened, { maxBytes: 2 ** 22 });
  const expected = JSON.stringify([0, 1, 2].map((id) => ({ jsonrpc: '2.0', id, result })));
  const received: boolean[] = [];
  stream.on('message', (text) => received.push(text === expected));
  stream.pause();
  for (let i = 0; i < 7; i++) stream.send(writeBatch(3, 'node_status'));
  assert.match(String(await until('the limit', () => warnings[0])), /the home bb1\w+ has reached/);
  stream.resume();
  await until('all responses', () => received.length === 7);
  assert.ok(received.every(Boolean));
});
