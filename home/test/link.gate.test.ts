// The link of a home over real sockets: what it may ask with its key, and what strangers, the
// silent and the greedy get.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { served } from '../../rpc/src/methods/serve.js';
import { toHex } from '../../core/src/bytes.js';
import { type ErrorCode, ProtocolError } from '../../core/src/errors.js';
import { HOME_MAX_STRANGERS, HOME_MAX_TEXT_BYTES, JOIN_MAX_BYTES } from '../../core/src/limits.js';
import { printAccount } from '../../core/src/ids.js';
import { HomePort } from '../../node/src/homes/homePort.js';
import { type Homes, openHomes } from '../../node/src/homes/homes.js';
import { quietLog, uncounted } from '../../node/test/cluster.js';
import { FakeView } from '../../node/test/fakeView.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { joinChain } from '../src/join/join.js';
import { createHost } from '../src/link/host.js';
import type { HomeNode, Link } from '../../client/src/nodes.js';
import { openLinks } from '../src/link/link.js';

const LISTEN = '/ip4/127.0.0.1/tcp/0';
const view = new FakeView(testGenesis(['ann', 'bob']));
const accountOf = (name: string): string => printAccount(view.test.id(person(name)));
let homes: Homes;
const ends: (() => Promise<void>)[] = [];

const dataDir = mkdtempSync(join(tmpdir(), 'busbar-homes-'));
const port = new HomePort({
  ...{ name: 'v1', dataDir, genesis: view.genesis, publicKey: person('v1').key },
  ...{
    listen: LISTEN,
    address: undefined,
    peerAddress: undefined,
    others: () => [],
    world: () => view.world(),
  },
});

async function serve(patienceMs?: number): Promise<Homes> {
  const opened = await openHomes({
    port,
    seed: person('v1').seed,
    listen: LISTEN,
    answers: served(view),
    world: () => view.world(),
    log: quietLog,
    counters: uncounted,
    ...(patienceMs !== undefined && { patienceMs }),
  });
  ends.unshift(() => opened.close());
  return opened;
}

before(async () => {
  homes = await serve();
});
after(async () => {
  for (const end of ends.reverse()) await end();
  rmSync(dataDir, { recursive: true });
});

const node = (): HomeNode => ({
  name: 'v1',
  publicKey: toHex(person('v1').key),
  address: homes.address,
});

async function linkOf(name: string, change: Partial<HomeNode> = {}): Promise<Link> {
  const links = await openLinks({ seed: person(name).seed, nodes: [{ ...node(), ...change }] });
  ends.push(() => links.close());
  return links.all[0] as Link;
}

const refuses = (code: ErrorCode, text: RegExp) => (error: { code?: string; message: string }) =>
  error.code === code && text.test(error.message);

test('joining 1.2: a home sees its own account with its key, and not its neighbour', async () => {
  const link = await linkOf('ann');
  const own = await link.call('account_get', { account: accountOf('ann') });
  assert.equal(own.publicKey, toHex(person('ann').key));
  assert.ok(own.available !== null);
  const other = await link.call('account_get', { account: accountOf('bob') });
  assert.ok(!('available' in other) || other.available === null);
});

test('joining 1.3: a home may ask what a household needs, and nothing else', async () => {
  const link = await linkOf('ann');
  await assert.rejects(link.callAny('node_why', {}), refuses('RPC_FAULT', /unknown method/));
  assert.equal((await link.call('node_status', {})).name, 'v1');
});

test('a home follows the chain', async () => {
  const link = await linkOf('ann');
  const told = new Promise((resolve) => {
    const stop = link.follow({
      topics: ['blocks'],
      cursor: `${view.tip().height}:0`,
      onEvent: (event) => {
        stop();
        resolve(event.topic);
      },
      onRefused: (error) => resolve(error),
    });
  });
  view.block(PERIOD);
  assert.equal(await told, 'blocks');
});

test('joining 1.4: a stranger is told that it is one', async () => {
  const link = await linkOf('eve');
  const stranger = refuses('NOT_ADMITTED', /ask the operator for an invitation/);
  await assert.rejects(link.call('node_status', {}), stranger);
  await assert.rejects(link.call('node_status', {}), stranger);
});

test('another key at the address of a node is not taken for it', async () => {
  const link = await linkOf('ann', { publicKey: toHex(person('v2').key) });
  await assert.rejects(
    link.call('node_status', {}),
    refuses('RPC_UNREACHABLE', /v1 does not answer/),
  );
});

test('joining 1.5: what is too long or no text ends, and the home begins anew', async () => {
  const host = await createHost(person('ann').seed);
  ends.push(() => host.close());
  for (const text of ['x'.repeat(HOME_MAX_TEXT_BYTES + 1), '']) {
    const stream = await host.open(node());
    const closed = new Promise<void>((resolve) => stream.on('close', resolve));
    stream.send(text);
    await closed;
  }
});

test('joining 3.1: a one-time key may ask to join, and nothing else', async () => {
  const key = { publicKey: person('a guest').key, name: 'guest', plan: {} };
  port.invite([key as never], BigInt(Date.now() + 60_000));
  const link = await linkOf('a guest');
  await assert.rejects(link.call('node_status', {}), refuses('RPC_FAULT', /unknown method/));
  await assert.rejects(link.callAny('join', {}), refuses('RPC_FAULT', /home/));
  const long = { text: 'x'.repeat(JOIN_MAX_BYTES) };
  await assert.rejects(link.callAny('join', long), refuses('RPC_UNREACHABLE', /ended/));
});

test('joining 3: a node that has too much to do is asked again', async (t) => {
  const secret = person('a patient guest').seed;
  const key = { publicKey: person('a patient guest').key, name: 'guest', plan: {} };
  port.invite([key as never], BigInt(Date.now() + 60_000));
  const busy = t.mock.method(port.invitations, 'join', () => {
    busy.mock.restore();
    throw new ProtocolError('RPC_LIMIT', 'later');
  });
  const said: string[] = [];
  const joined = joinChain({
    ...{ dir: dataDir, name: 'guest', meter: { kind: 'post' } },
    keys: { owner: person('patient').seed, meter: person('patient meter').seed },
    invitation: {
      ...{ chainId: view.chain.chainId, secret, expiresMs: 0n },
      checkpoint: { height: 0n, hash: view.chain.chainId },
      nodes: [{ publicKey: person('v1').key, address: homes.address }],
    },
    house: { number: '000000000007', maxImportW: 0n, maxExportW: 0n, green: false },
    read: async () => ({ importWh: 0n, exportWh: 0n, readMs: Date.now() }),
    onTrouble: (why) => said.push(why),
    onWaiting() {
      throw new Error('it waits');
    },
  });
  await assert.rejects(joined, /it waits/);
  assert.deepEqual(said, ['later']);
});

test('joining 1.5: strangers have few places, and take none of a home', async () => {
  const { address } = await serve(60_000);
  const links = await Promise.all(
    Array.from({ length: HOME_MAX_STRANGERS + 2 }, (_, i) => linkOf(`stranger ${i}`, { address })),
  );
  const outcomes = await Promise.allSettled(links.map((link) => link.call('node_status', {})));
  const codes = outcomes.map((one) => one.status === 'rejected' && one.reason.code);
  assert.equal(codes.filter((code) => code === 'NOT_ADMITTED').length, HOME_MAX_STRANGERS);
  assert.equal(codes.filter((code) => code === 'RPC_UNREACHABLE').length, 2);
  assert.equal((await (await linkOf('bob', { address })).call('node_status', {})).name, 'v1');
});

test('joining 1.8: in a large community a home waits for its turn to connect again', async (t) => {
  const links = await openLinks({ seed: person('ann').seed, nodes: [node()] });
  ends.push(() => links.close());
  const [link = assert.fail()] = links.all;
  links.findJitterMs = () => 2500;
  t.mock.method(Math, 'random', () => 0.2);
  await link.call('chain_parameters', {});
  await assert.rejects(link.call('tx_submit', { bytes: '00'.repeat(HOME_MAX_TEXT_BYTES) }));
  const brokenMs = performance.now();
  await assert.rejects(link.call('chain_parameters', {}), { code: 'RPC_UNREACHABLE' });
  await until('a new connection', () => link.call('chain_parameters', {}).catch(() => undefined));
  assert.ok(performance.now() - brokenMs > 0.2 * 2500 - 50);
});

test('joining 1.8: homes that fail together try again at different times', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const draws = [0, 0.9];
  t.mock.method(Math, 'random', () => draws.shift() ?? 0);
  let attempts = 0;
  const open = () => Promise.reject(new ProtocolError('RPC_UNREACHABLE', `attempt ${++attempts}`));
  const refusing = () => ({ open, leave() {}, async close() {} });
  const seed = person('ann').seed;
  const links = await openLinks({ seed, nodes: [node(), node()], createHost: refusing });
  links.findJitterMs = () => 1000;
  const askAll = () => Promise.allSettled(links.all.map((link) => link.call('node_status', {})));
  const countAttemptsAfter = async (ms: number): Promise<number> => {
    t.mock.timers.tick(ms);
    await askAll();
    return attempts;
  };
  assert.deepEqual([await countAttemptsAfter(0), await countAttemptsAfter(499)], [2, 2]);
  assert.deepEqual([await countAttemptsAfter(1), await countAttemptsAfter(450)], [3, 4]);
});

test('joining 1.6: a home that floods waits for its turn, and its neighbour does not', async () => {
  const [greedy, quiet] = [await linkOf('ann'), await linkOf('bob')];
  await quiet.call('node_status', {});
  let answered = 0;
  const flood = Array.from({ length: 1500 }, async () => {
    await greedy.call('market_list', {});
    answered += 1;
  });
  for (let i = 0; i < 3; i++) await quiet.call('node_status', {});
  assert.ok(answered < flood.length, 'the neighbour was served meanwhile');
  await Promise.allSettled(flood);
  assert.ok(answered > 0);
});
