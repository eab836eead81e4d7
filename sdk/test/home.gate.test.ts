// A program at a real home, over its socket, while the home loses responses and restarts.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { accountIdOf, printAccount } from '../../core/src/ids.js';
import { homePaths } from '../../home/src/folder/paths.js';
import type { Program } from '../../home/src/run/program.js';
import { Community } from '../../home/test/community.js';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { connectHome, type HomeClient, type HomeEvent, hasCode } from '../src/sdk.js';

const BUY = { side: 'buy', kwh: '0.4', price: '0.29' } as const;
let community: Community;
let dir: string;
let program: Program;
let owner: HomeClient;
let bob: string;
/** So many responses to orders and transfers are lost after the home has acted on them. */
let toLose = 0;

/** A restarted home of a test has another port. */
const link: typeof fetch = async (_, init) => {
  const response = await fetch(String(program.url), init);
  if (toLose === 0 || !/"my_(order|send)"/.test(String(init?.body))) return response;
  toLose--;
  await response.text();
  throw new TypeError('fetch failed');
};

async function connect(dailyLimit: string | null, timeoutMs?: number) {
  const added = await owner.call('my_program_add', { name: crypto.randomUUID(), dailyLimit });
  const home = await connectHome({ url: program.url, token: added.token, fetch: link, timeoutMs });
  return { home, id: added.program.id, token: added.token };
}

before(async () => {
  community = await Community.open({ homes: ['ann', 'bob'], rate: 1, nodes: { v1: undefined } });
  bob = printAccount(accountIdOf(community.view.chain.chainId, person('bob').key));
  dir = community.folder('ann', { uses: 0.2, makes: 0 });
  program = await community.start(dir);
  const token = readFileSync(homePaths(dir).token, 'utf8');
  owner = await connectHome({ url: program.url, token, fetch: link });
  await until('the home knows its market', async () => !!(await owner.call('my_home', {})).market);
});
after(() => community.close());

test('orders, results and events outlast lost responses and a restart of the home', async () => {
  const { home } = await connect('5000000');
  const { cursor } = await home.call('my_events', {});
  const events = home.watchEvents({ cursor });
  const [now, next] = await home.getPeriods({ count: 2 });
  assert.ok(now?.deadline && next);
  assert.deepEqual([now.end, now.retail, now.feedIn], [next.start, '0.3', '0.08']);
  assert.ok(now.deadline < now.start);
  toLose = 2;
  const order = await home.placeOrder({ ...BUY, start: next.start });
  assert.deepEqual([order.kwh, order.price, order.state, toLose], ['0.4', '0.29', 'placed', 0]);
  const result = order.result();
  const seen: HomeEvent[] = [];
  const watching = (async () => {
    for await (const event of events)
      if (event.type === 'order' && seen.push(event) && event.order.state === 'cancelled') break;
  })();
  await until('the first event', () => seen.length > 0);
  await program.close();
  const replacing = home.placeOrder({ ...BUY, kwh: '0.1', start: next.start });
  program = await community.start(dir);
  const second = await home.getOrder((await replacing).id);
  assert.equal((await result).state, 'replaced');
  assert.equal((await second.cancel()).state, 'cancelled');
  await watching;
  assert.deepEqual(
    seen.map((event) => event.type === 'order' && `${event.order.kwh} ${event.order.state}`).sort(),
    ['0.1 cancelled', '0.1 placed', '0.4 placed', '0.4 replaced'],
  );
});

test('a transfer with an unknown outcome is repeated by its key, and paid once', async () => {
  const { home, token } = await connect('5000000');
  const payment = { to: bob, amount: '1.000001', memo: '12' };
  const hasty = await until('a quick connection', () =>
    connectHome({ url: program.url, token, fetch: link, timeoutMs: 500 }).catch(() => undefined),
  );
  toLose = Number.POSITIVE_INFINITY;
  const error: unknown = await hasty.transfer(payment).catch((thrown) => thrown);
  toLose = 0;
  assert.ok(hasCode(error, 'OUTCOME_UNKNOWN'));
  const key = String(error.data.key);
  const receipt = await home.transfer(payment, { key });
  assert.deepEqual(await home.transfer(payment, { key }), receipt);
  assert.equal(community.view.test.balance(person('bob')).available, 101_000_001n);
});

test('a transfer that ends in a fault has an unknown outcome', async () => {
  const { token } = await connect('5000000');
  const failing: typeof fetch = async (url, init) =>
    String(init?.body).includes('"my_send"')
      ? Response.json({ error: { code: -32603, message: 'fault', data: { code: 'RPC_FAULT' } } })
      : link(url, init);
  const home = await connectHome({ url: program.url, token, fetch: failing });
  await assert.rejects(home.transfer({ to: bob, amount: '1' }), { code: 'OUTCOME_UNKNOWN' });
});

test('refusals come with their codes, and a revoked token ends an iterator', async () => {
  const { home, id } = await connect('100000');
  const data = { code: 'SPENDING_LIMIT', limit: '0.1', spent: '0', cost: '0.25' };
  await assert.rejects(home.transfer({ to: bob, amount: '0.25' }), { code: data.code, data });
  await assert.rejects(home.placeOrder({ ...BUY, kwh: '0,4' }), { code: 'AMOUNT_GRAMMAR' });
  await assert.rejects((await connect(null)).home.placeOrder(BUY), { code: 'RPC_TOKEN' });
  const stop = new AbortController();
  const stopped = Promise.all([
    home.watchEvents({ cursor: 'none', signal: AbortSignal.abort() }).next(),
    home.watchPrices({ signal: stop.signal }).next(),
  ]);
  stop.abort();
  assert.ok((await stopped).every(({ done }) => done));
  const ended = assert.rejects(
    async () => {
      for await (const event of home.watchEvents()) assert.ok(event.cursor);
    },
    { code: 'RPC_TOKEN' },
  );
  await owner.call('my_program_remove', { id });
  await ended;
});
