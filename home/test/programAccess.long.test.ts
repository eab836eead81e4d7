// A running home as programs meet it: who is refused, revocation, and a kill after sealing.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { MY_MAX_WAIT_MS, MY_MAX_WAITING } from '../../core/src/programLimits.js';
import { BODIES } from '../../core/src/tx.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { METHODS } from '../../rpc/src/methods/table.js';
import { ORDERS } from '../../state/src/schema.js';
import { until } from '../../test/support/until.js';
import { DEVICE_NAMES } from '../../client/src/agent/devices/names.js';
import { homePaths } from '../src/folder/paths.js';
import type { MyEvent } from '../../client/src/my/programMethods.js';
import { askRunning } from '../src/serve/door.js';
import { Community } from './community.js';
import { type Call, createCall, createRequest, type Reply } from './programHome.js';

const IDLE = { uses: 0, makes: 0 };
const SALE = { side: 'sell', energyWh: '600', price: '120' } as const;
const PATHS = [
  ...['/meter', '/meter/roof', '/meter/battery', '/plan', '/status', '/trust', '/signal'],
  ...['/signal?newToken=true', '/pair', '/?x', ...DEVICE_NAMES.map((name) => `/devices/${name}`)],
];
/** Beside the methods of a node that read. Add a method only after asking what it reveals. */
const READS = `my_home my_periods my_days my_statement
  my_devices my_forecasts my_prices my_plan my_news my_market my_balance
  my_order_get my_events my_program rpc.discover`.split(/\s+/);
const SPENDS = ['my_order', 'my_order_cancel', 'my_send'];

async function openCommunity(t: TestContext): Promise<Community> {
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann', 'bob'], rate: 1, nodes });
  t.after(() => community.close());
  return community;
}

async function post(url: string, token: string, request: object) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(request) });
  return { status: response.status, ...((await response.json()) as Reply) };
}

const connect = (url: string, token: string): Call =>
  createCall((request) => post(url, token, request));

/** Waits until the home that runs from a folder takes orders. */
async function reachHome(dir: string) {
  const paths = homePaths(dir);
  const { url } = await until('the home runs', async () => {
    const status = (await askRunning(paths, '/status', {})) as { url?: string } | undefined;
    return status?.url !== undefined && { url: status.url };
  });
  const token = readFileSync(paths.token, 'utf8').trim();
  const member = connect(url, token);
  await until('its market', async () => (await member('my_home', {})).market !== null);
  const add = (name: string, dailyLimit: string | null, origins: string[] = []) =>
    member('my_program_add', { name, dailyLimit, origins });
  return { dir, url, token, member, add };
}

async function startHome(community: Community, name: string, log: string[] = []) {
  const dir = community.folder(name, IDLE);
  const { account } = await community.start(dir, log);
  return { account, ...(await reachHome(dir)) };
}

test('every method and path refuses who may not use it', async (t) => {
  const community = await openCommunity(t);
  const [ann, bob] = await Promise.all([startHome(community, 'ann'), startHome(community, 'bob')]);
  const [reader, spender] = [await ann.add('reader', null), await ann.add('spender', '100000')];
  const revoked = await ann.add('revoked', '100000');
  await ann.member('my_program_remove', { id: revoked.program.id });
  const outsiders = {
    'no token': '',
    stranger: 'é'.repeat(ann.token.length),
    'another member': bob.token,
    "another member's program": (await bob.add('spender', '100000')).token,
    revoked: revoked.token,
  };
  const { result } = await post(ann.url, ann.token, createRequest('rpc.discover'));
  const listed = (result as { methods: { name: string }[] }).methods.map(({ name }) => name);
  assert.ok([...SPENDS, 'my_wish', 'my_phone_add', 'tx_submit'].every((m) => listed.includes(m)));
  for (const name of [...listed, 'rpc.discover']) {
    const isRefused = async (token: string): Promise<boolean> =>
      (await post(ann.url, token, createRequest(name))).error?.data?.code === 'RPC_TOKEN';
    for (const [who, token] of Object.entries(outsiders))
      assert.ok(await isRefused(token), `${name}: ${who}`);
    // What a node shows to a household is the node's decision.
    if (METHODS[name]?.scope === 'read') continue;
    assert.equal(await isRefused(reader.token), !READS.includes(name), `${name}: read only`);
    assert.equal(await isRefused(spender.token), ![...READS, ...SPENDS].includes(name), name);
  }
  for (const path of PATHS) {
    for (const token of Object.values(outsiders))
      assert.equal((await post(ann.url + path, token, {})).status, 401, path);
    for (const { token } of [reader, spender])
      assert.equal((await post(ann.url + path, token, {})).status, 403, path);
  }
  const call = connect(ann.url, spender.token);
  for (const kind of Object.keys(BODIES).filter((one) => one !== 'transfer'))
    await assert.rejects(call('my_send', { kind, body: {} }), { code: 'RPC_TOKEN' }, kind);
  const body = { market: '', to: bob.account, amount: '100001', memo: '' };
  await assert.rejects(call('my_send', { kind: 'transfer', body }), { code: 'SPENDING_LIMIT' });
  for (const side of ['sell', 'buy'] as const)
    await assert.rejects(call('my_order', { ...SALE, side }), {
      code: 'SPENDING_LIMIT',
      spent: '0',
    });
  const readAccount = async (account: string): Promise<string> =>
    JSON.stringify(await post(ann.url, reader.token, createRequest('account_get', { account })));
  assert.match(await readAccount(ann.account), /"available"/);
  assert.doesNotMatch(await readAccount(bob.account), /"available"/);
  const { state } = homePaths(ann.dir);
  for (const file of readdirSync(state, { withFileTypes: true }).filter((one) => one.isFile()))
    assert.ok(!readFileSync(join(state, file.name), 'utf8').includes(spender.token), file.name);
});

test('revoking a token ends calls that have begun; the log names the program', async (t) => {
  const log: string[] = [];
  const ann = await startHome(await openCommunity(t), 'ann', log);
  const { token, program } = await ann.add('heat pump', '5000000');
  const call = connect(ann.url, token);
  const { order } = await call('my_order', SALE);
  assert.ok(log.some((line) => /"heat pump" placed an order to sell 0.6 kWh/.test(line)));
  const { news } = await ann.member('my_news', {});
  assert.ok(news.some((one) => one.what === 'programOrder' && one.program === 'heat pump'));
  const headers = { authorization: `Bearer ${token}` };
  const slow = httpRequest(ann.url, { method: 'POST', headers });
  slow.write(' ');
  const waits = Array.from({ length: MY_MAX_WAITING + 1 }, () =>
    call('my_order_get', { id: order.id, waitMs: String(MY_MAX_WAIT_MS) }).then(
      () => 'answered',
      ({ code }) => code,
    ),
  );
  assert.equal(await Promise.race(waits), 'RPC_LIMIT');
  await ann.member('my_program_remove', { id: program.id });
  const codes = await Promise.all(waits);
  assert.equal(codes.filter((code) => code === 'RPC_TOKEN').length, MY_MAX_WAITING);
  slow.end(JSON.stringify(createRequest('my_order', SALE)));
  assert.match(await readText((await once(slow, 'response'))[0]), /RPC_TOKEN/);
  assert.equal((await ann.member('my_order_get', { id: order.id })).order.state, 'replaced');
});

test('a page may use only a token that lists its origin', async (t) => {
  const ann = await startHome(await openCommunity(t), 'ann');
  const origin = 'https://panel.example';
  const [panel, other] = [
    await ann.add('panel', null, [`${origin}/`]),
    await ann.add('other', null),
  ];
  for (const wrong of ['*', 'null', 'https://*.example', `${origin}/page`])
    await assert.rejects(ann.add('wrong', null, [wrong]), { code: 'USAGE' });
  const send = async (method: string, from: string, token = '') => {
    const headers = { origin: from, authorization: `Bearer ${token}` };
    const body = JSON.stringify(createRequest('my_program'));
    const response = await fetch(ann.url, { method, headers, body });
    return [response.status, response.headers.get('access-control-allow-origin')];
  };
  assert.deepEqual(await send('OPTIONS', origin), [204, origin]);
  assert.deepEqual(await send('POST', origin, panel.token), [200, origin]);
  for (const token of [other.token, ann.token])
    assert.deepEqual(await send('POST', origin, token), [403, origin]);
  for (const method of ['OPTIONS', 'POST'])
    assert.deepEqual(await send(method, 'https://other.example', panel.token), [403, null]);
});

/** Sets this process's clock forward, with a block each second, so that the chain sees no halt. */
function createClockSetter(t: TestContext, community: Community): (chainMs: number) => void {
  const readReal = Date.now;
  let aheadMs = 0;
  Date.now = (): number => readReal() + aheadMs;
  t.after(() => Object.assign(Date, { now: readReal }));
  return (chainMs) => {
    for (; community.nowMs < chainMs; aheadMs += 1000) community.view.block(community.nowMs);
  };
}

test('settlement 2.2: a kill after sealing loses neither order, limit nor event', async (t) => {
  const community = await openCommunity(t);
  const advance = createClockSetter(t, community);
  const dir = community.folder('ann', IDLE);
  const child = spawn(process.execPath, [PROGRAM, 'home', 'start', '--dir', dir], {
    stdio: 'ignore',
  });
  t.after(() => child.kill('SIGKILL'));
  const [ann, bob] = await Promise.all([reachHome(dir), startHome(community, 'bob')]);
  const { token } = await ann.add('bot', '200000');
  let call = connect(ann.url, token);
  let { cursor } = await call('my_events', {});
  const firstCursor = cursor;
  const events: MyEvent[] = [];
  const follow = (what: string, isWanted: (event: MyEvent) => boolean) =>
    until(what, async () => {
      const page = await call('my_events', { cursor, waitMs: '1000' });
      events.push(...page.events);
      cursor = page.cursor;
      return events.find(isWanted);
    });
  const { order } = await call('my_order', { ...SALE, key: 'k' });
  await bob.member('my_order', { side: 'buy', energyWh: '400', price: '280' });
  await follow('the order', ({ type }) => type === 'order');
  const listSealed = () => community.view.world().entries(ORDERS);
  await until('both seals', () => listSealed().length === 2);
  child.kill('SIGKILL');
  await once(child, 'exit');
  advance(Number(order.until) + 5000);
  await community.start(dir);
  call = connect((await reachHome(dir)).url, token);
  assert.equal((await call('my_order', { ...SALE, key: 'k' })).order.id, order.id);
  await assert.rejects(call('my_order', SALE), { code: 'SPENDING_LIMIT' });
  await follow('the reveal', (one) => one.type === 'order' && one.order.state === 'revealed');
  await until('both reveals', () => listSealed().every(({ value }) => value.revealed));
  advance(Number(order.start) - 280_000);
  await follow('the price', (one) => one.type === 'price' && one.energyWh === '400');
  await follow('the result', (one) => one.type === 'order' && one.order.isFinal);
  const states = events.flatMap((one) => (one.type === 'order' ? [one.order.state] : []));
  assert.deepEqual(states, ['placed', 'revealed', 'filled']);
  assert.ok(['news', 'balance'].every((type) => events.some((one) => one.type === type)));
  const again = (await call('my_events', { cursor: firstCursor })).events;
  assert.deepEqual(again.slice(0, events.length), events);
  await assert.rejects(bob.member('my_events', { cursor }), { code: 'HISTORY_PRUNED' });
});
