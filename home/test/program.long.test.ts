// The program of a home as its owner has it: real folders, sockets and proofs, and a chain whose
// clock is stepped.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { suite, type TestContext, test } from 'node:test';
import { served } from '../../rpc/src/methods/serve.js';
import { METHODS } from '../../rpc/src/methods/table.js';
import { toHex } from '../../core/src/bytes.js';
import { decode, encode } from '../../core/src/codec/codec.js';
import { updateField } from '../../rpc/src/methods/witnessForm.js';
import { ProtocolError } from '../../core/src/errors.js';
import { printFixed } from '../../core/src/decimal.js';
import { type AccountId, printAccount } from '../../core/src/ids.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { Method, Methods } from '../../rpc/src/server/method.js';
import { SETTLEMENTS, TRADES } from '../../state/src/schema.js';
import { VERIFIER_DUTIES, VERIFIERS } from '../../state/src/verification/dutyTables.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { homePaths } from '../src/folder/paths.js';
import { readSettings, writeSettings } from '../src/folder/settings.js';
import { trustCheckpoint } from '../src/folder/trust.js';
import { MY_METHODS } from '../../client/src/my/my.js';
import type { MyMethods } from '../src/methodTypes.js';
import { askRunning } from '../src/serve/door.js';
import { Community, type CommunityOptions, type Lie } from './community.js';
import { describeMarkets, TiedMarkets } from './tiedMarkets.js';

const SUN = { uses: 0.1, makes: 0.6 };
const SHADE = { uses: 0.4, makes: 0 };

async function opened(t: TestContext, change: Partial<CommunityOptions>): Promise<Community> {
  const nodes = { v1: undefined, v2: undefined };
  const common = { homes: ['ann', 'bob'], rate: 'step', hasRealIo: true, nodes } as const;
  const community = await Community.open({ ...common, ...change });
  t.after(() => community.close());
  return community;
}

/** What a program on the same machine gets. */
async function ask(url: string | undefined, dir: string, method: string, params: object) {
  const token = readFileSync(homePaths(dir).token, 'utf8').trim();
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const response = await fetch(`${url}/`, { method: 'POST', headers, body });
  return (await response.json()) as { readonly result: Readonly<Record<string, unknown>> };
}

async function sealedBids(t: TestContext): Promise<void> {
  const community = await opened(t, {});
  const { view } = community;
  const log: string[] = [];
  const dir = community.folder('ann', SUN);
  const ann = await community.start(dir, log);
  const bob = await community.start(community.folder('bob', SHADE));
  const trade = await community.advanceUntil(
    'a trade',
    () => view.world().entries(TRADES)[0]?.value,
  );
  assert.equal(printAccount(trade.seller), ann.account);
  assert.equal(printAccount(trade.buyer), bob.account);
  assert.ok(trade.energyWh > 300n && trade.energyWh <= 401n, `${trade.energyWh}`);
  await community.advanceUntil('a word about it', () =>
    log.find((line) => /sold 0\.\d+ kWh at/.test(line)),
  );
  const { earned } = await community.advanceUntil('a bill', () => {
    const { today } = ann.status;
    return today.sold === '0' ? undefined : today;
  });
  assert.ok(Number(earned) > 0, earned);
  const { account, url } = ann;
  const own = await ask(url, dir, 'account_get', { account });
  assert.equal(own.result.proved, true);
  assert.equal(own.result.account, account);
  const orders = await ask(url, dir, 'account_orders', { account });
  assert.equal(orders.result.proved, true);
  assert.ok((orders.result.orders as readonly object[]).length > 0);
  const book = await ask(url, dir, 'market_list', {});
  assert.equal(book.result.proved, false);
  assert.match(String(book.result.toldBy), /^v[12]$/);
  const id = view.test.id(person('bob'));
  await toldByHome(community, (method, params) => ask(url, dir, method, params), { id });
}

/** What its owner gets of the running home: each answer is of its form, and says the same. */
async function toldByHome(
  community: Community,
  ask: (method: string, params: object) => Promise<{ result: object }>,
  other: { readonly id: AccountId },
) {
  const my = async <M extends keyof typeof MY_METHODS>(name: M, params: MyMethods[M]['params']) => {
    const { result } = await ask(name, params);
    MY_METHODS[name].result.parse(result);
    return result as MyMethods[M]['result'];
  };
  const { flow, now, nodes, market } = await my('my_home', {});
  // The profile feeds in 0.5 kWh each quarter of an hour.
  assert.ok(flow && Math.abs(Number(flow.exportW) - 2000) < 100, flow?.exportW);
  assert.ok(Number(flow.neighboursW) <= Number(flow.exportW));
  assert.equal(market?.id, 'spot');
  const [hour, nowMs] = [3_600_000, Number(now)];
  const span = { from: String(nowMs - 12 * hour), to: String(nowMs + 12 * hour) };
  // A new home forecasts four periods from the last one that its meter counted, and caches the
  // result. Ask only when the period that has just ended is counted, and before the next one ends.
  const askWhenCounted = async (): Promise<MyMethods['my_periods']['result'] | undefined> => {
    const { now: to } = await my('my_home', {});
    const past = (await my('my_periods', { from: span.from, to })).periods;
    const isCounted = past.at(-1)?.state === 'running' && past.at(-2)?.state !== 'missing';
    return isCounted ? my('my_periods', span) : undefined;
  };
  const { periods } = await community.advanceUntil('the last period is counted', askWhenCounted);
  const settled = periods.filter(({ state }) => state === 'settled');
  const sold = settled.find(({ soldWh }) => soldWh !== '0');
  assert.ok(sold?.money && BigInt(sold.money) > BigInt(sold.gridOnly ?? 0), JSON.stringify(sold));
  // Registers count whole Wh.
  assert.ok(sold.importWh === '0' && Math.abs(Number(sold.exportWh) - 500) <= 1, sold.exportWh);
  assert.ok(Math.abs(Number(sold.roofWh) - 600) <= 1 && Math.abs(Number(flow.roofW) - 2400) < 100);
  // A new home sees an hour ahead.
  assert.ok(
    periods.filter(({ state }) => state === 'planned').length >= 3,
    JSON.stringify(periods),
  );
  const [day] = (await my('my_periods', { ...span, by: 'day' })).periods;
  assert.equal(day?.state, 'running');
  assert.ok(BigInt(day.soldWh) >= BigInt(sold.soldWh));
  const { plans } = await my('my_plan', {});
  assert.ok(plans.length >= 3, JSON.stringify(plans));
  const { news } = await my('my_news', { limit: '100' });
  assert.ok(news.some(({ what }) => what === 'traded'));
  const [newest, next] = news;
  assert.equal((await my('my_news', { before: newest?.id, limit: '1' })).news[0]?.id, next?.id);
  const { terms, remarks } = await my('my_terms', { sellFrom: '990', reserve: '1500' });
  assert.deepEqual([terms.sellFrom, terms.reserve, remarks], ['990', '1500', ['nobodyBuys']]);
  const to = printAccount(other.id);
  const payment = { market: '', to, amount: '1000', memo: '' };
  const { id } = await my('my_send', { kind: 'transfer', body: payment });
  await community.advanceUntil('the payment', async () => {
    const { result } = await ask('tx_get', { id });
    return (result as { status: string }).status === 'final' || undefined;
  });
  const asked = nodes.find(({ state }) => state === 'asked')?.name ?? '';
  const { next: left } = await my('my_blame', { node: asked, code: 'BAD_PROOF' });
  assert.ok(left !== null && left !== asked);
  const after = (await my('my_home', {})).nodes.find(({ name }) => name === asked);
  assert.deepEqual(after, { name: asked, state: 'lied', why: 'BAD_PROOF' });
}

async function metered(t: TestContext): Promise<void> {
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: 300_000 };
  const markets = [{ id: 'spot', mechanism: 'metered', params }];
  const community = await opened(t, { change: { markets } });
  const log: string[] = [];
  const ann = await community.start(community.folder('ann', SUN), log);
  await community.start(community.folder('bob', SHADE));
  const earned = await community.advanceUntil('a bill with something earned', () =>
    Number(ann.status.today.earned) > 0 ? ann.status.today : undefined,
  );
  assert.ok(Number(earned.sold) >= 0.399, earned.sold);
  const said = /sold 0\.(4|399) kWh to neighbours at 0\.190 CNY per kWh, 0\.\d+ CNY better than/;
  await community.advanceUntil(
    () => `${said} after:\n${log.join('\n')}`,
    () => log.find((line) => said.test(line)),
  );
}

/** Changes one method of a node. */
const lying =
  (name: keyof typeof METHODS & string, tell: (honest: Method['call']) => Method['call']): Lie =>
  (methods: Methods) => {
    const honest = methods[name] as Method;
    return { ...methods, [name]: { ...honest, call: tell(honest.call) } };
  };

/** Says of each newer state that nothing in it has changed. */
const omitter = lying('light_update', (honest) => async ({ attach: _, ...context }, params) => {
  const answer = (await honest(context, params)) as { readonly bytes: Uint8Array };
  const { witness, ...update } = decode(updateField, answer.bytes, { maxBytes: 1e6 });
  const isTold = witness === undefined || params.hasWitness === false;
  const told = isTold ? witness : { ...witness, tags: Uint8Array.of(5) };
  return { ...answer, bytes: encode(updateField, { ...update, witness: told }) };
});

/** Sends a witness with a wrong byte. */
const forger = lying('light_witness', (honest) => async ({ attach: _, ...context }, params) => {
  const answer = (await honest(context, params)) as { readonly bytes: Uint8Array };
  return { ...answer, bytes: answer.bytes.with(-1, (answer.bytes.at(-1) ?? 0) ^ 1) };
});

const stale = lying('light_update', (honest) => async ({ attach: _, ...context }, params) => {
  const answer = (await honest(context, params)) as { readonly bytes: Uint8Array };
  const update = decode(updateField, answer.bytes, { maxBytes: 1e6 });
  const none = { ...update, hops: [], witness: undefined, history: undefined };
  return { ...answer, bytes: encode(updateField, none) };
});

/** Says that another header stands where the home has one, and then shows the same. */
const quarreller = lying('light_update', (honest) => async (context, params) => {
  const { fromHeight } = params as { readonly fromHeight: bigint };
  if (fromHeight === 0n) return honest(context, params);
  throw new ProtocolError('CONFLICT', 'this node has another header at that height');
});

/** Says that it took a transaction, and passes it to nobody. */
const withholder = lying('tx_submit', () => async () => ({
  id: new Uint8Array(32),
  status: 'accepted',
  at: { height: 1n, status: 'final' },
}));

async function liars(t: TestContext): Promise<void> {
  const nodes = { quarreller, omitter, forger, stale, withholder, honest: undefined };
  const community = await opened(t, { nodes });
  const { view } = community;
  const log: string[] = [];
  const ann = await community.start(community.folder('ann', SUN), log);
  const settled = (): string | undefined =>
    view
      .world()
      .entries(SETTLEMENTS)
      .map(({ value }) => value)
      .find(({ quality, exportWh }) => quality === 'metered' && exportWh > 0n)?.quality;
  await community.advanceUntil('a reading in spite of the one that keeps it', settled);
  const shown = (money: bigint): string => printFixed((money + 5_000n) / 10_000n, 2);
  await community.advanceUntil('the true balance', () => {
    const { available } = view.test.balance(person('ann'));
    return ann.status.money?.available === shown(available) || undefined;
  });
  const named = ann.status.nodes.filter(({ state }) => state.includes('does not hold'));
  assert.deepEqual(
    named.map(({ name }) => name),
    ['quarreller', 'omitter', 'forger'],
  );
  assert.ok(log.some((line) => line.startsWith('forger sent data that failed verification')));
  assert.ok(!log.some((line) => /^(stale|withholder|honest) sent data that failed/.test(line)));
}

/** Nodes that answer nothing while sealed bids are to be opened. */
async function atRisk(t: TestContext): Promise<void> {
  const clock = { now: () => 0n };
  const absent = lying('light_update', (honest) => async (context, params) => {
    const at = clock.now() % PERIOD;
    if (at < 300_000n || at > 600_000n) return honest(context, params);
    throw new ProtocolError('NOT_READY', 'not now');
  });
  const community = await opened(t, { nodes: { absent } });
  clock.now = () => community.nowMs;
  const ann = await community.start(community.folder('ann', SUN));
  await community.advanceUntil('a word before the bond is lost', () =>
    ann.status.attention.find((text) => /must be revealed before \S+T[0-9:]{8}Z/.test(text)),
  );
}

async function withoutNodes(t: TestContext): Promise<void> {
  const gone = lying('light_update', () => async () => {
    throw new ProtocolError('NOT_READY', 'not today');
  });
  const community = await opened(t, { nodes: { gone } });
  const dir = community.folder('ann', SUN);
  writeSettings(dir, { ...readSettings(dir), meter: { kind: 'post' } });
  const ann = await community.start(dir);
  const post = (importKwh: number) => askRunning(homePaths(dir), '/meter', { importKwh });
  await community.advanceUntil(
    'the meter is open',
    async () => 'importWh' in (((await post(5)) as object | undefined) ?? {}) || undefined,
  );
  assert.equal(ann.status.meter.import, '5');
}

/** A second chain that the same validators have signed, and that is ahead. */
const forked: Lie = (_, genesis) => {
  const other = new FakeView(genesis);
  for (let i = 0; i < 50; i++) other.block(other.tip().timeMs + 7n);
  return served(other).methods;
};

async function twoHeaders(t: TestContext): Promise<void> {
  const community = await opened(t, { nodes: { v1: undefined, v2: forked } });
  const dir = community.folder('ann', SUN);
  const ann = await community.start(dir);
  const [text = ''] = await community.advanceUntil('it stops', () => {
    const { attention } = ann.status;
    return attention.length > 0 ? attention : undefined;
  });
  assert.match(text, /signed two different blocks at height [0-9]+/);
  const kept = JSON.parse(readFileSync(homePaths(dir).conflict, 'utf8')) as {
    readonly height: string;
    readonly headers: readonly object[];
  };
  assert.equal(kept.headers.length, 2);
  const { hash, height } = community.view.tip();
  trustCheckpoint(dir, { height: String(height), hash: toHex(hash) });
  await askRunning(homePaths(dir), '/trust', {});
  assert.deepEqual(ann.status.attention, []);
}

async function verifies(t: TestContext): Promise<void> {
  const community = await opened(t, { homes: ['ann', 'bob', 'cy'] });
  const [annDir, bobDir] = [community.folder('ann', SUN), community.folder('bob', SHADE)];
  for (const dir of [annDir, bobDir]) writeSettings(dir, { ...readSettings(dir), verify: false });
  const ann = await community.start(annDir);
  await community.start(bobDir);
  const dir = community.folder('cy', { uses: 0, makes: 0 });
  const { url, account } = await community.start(dir);
  const listVerifiers = () => community.view.world().entries(VERIFIERS);
  await community.advanceUntil(
    'a right ballot',
    () => listVerifiers()[0]?.value.right || undefined,
  );
  assert.deepEqual(
    listVerifiers().map(({ key }) => printAccount(key)),
    [account],
  );
  const { result } = await ask(url, dir, 'account_duty', { account });
  assert.deepEqual([result.proved, result.wrong], [true, '0']);
  const [duty = assert.fail('a duty')] = community.view.world().entries(VERIFIER_DUTIES);
  const leaf = { kind: String(VERIFIER_DUTIES.kind), key: toHex(duty.keyBytes) };
  assert.ok((await ask(url, dir, 'proof_get', leaf)).result.value);
  for (const [method, params] of Object.entries({ account_duty: { account }, proof_get: leaf }))
    assert.match(JSON.stringify(await ask(ann.url, annDir, method, params)), /RPC_TOKEN/);
}

async function mandated(t: TestContext): Promise<void> {
  const community = await opened(t, {});
  const { view } = community;
  const limits = { energyWh: 1000n, sellFrom: 100n, buyUpTo: undefined, untilMs: 1n << 50n };
  const body = { market: 'spot', aggregator: view.test.id(person('bob')), ...limits };
  const grant = view.test.tx(person('ann'), 'mandate', body as never);
  assert.deepEqual(view.block(view.tip().timeMs + 1n, [grant]).refused, []);
  const log: string[] = [];
  await community.start(community.folder('ann', SUN), log);
  const findDecision = () => log.find((line) => /an aggregator bids|the home offers/.test(line));
  assert.match(await community.advanceUntil('a decision', findDecision), /an aggregator bids/);
}

async function acrossTie(t: TestContext): Promise<void> {
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: Number(PERIOD) };
  const terms = { mechanism: 'uniform', params, offsets: { clear: 300_000 } };
  const community = await opened(t, { change: describeMarkets(['ann', 'bob'], ['bob'], terms) });
  const tied = new TiedMarkets(community.view);
  const [sold, bought]: [string[], string[]] = [[], []];
  await community.start(community.folder('ann', SUN), sold);
  await community.start(community.folder('bob', SHADE), bought);
  const haveTraded = (): true | undefined => {
    tied.relay();
    const hasSold = sold.some((line) => /sold 0\.\d+ kWh to another region at 0\.185/.test(line));
    return (hasSold && bought.some((line) => /another region at 0\.195/.test(line))) || undefined;
  };
  await community.advanceUntil('a word about a trade across the tie', haveTraded);
}

async function asksLittle(t: TestContext): Promise<void> {
  const calls: string[] = [];
  const count = (name: string, method: Method): Method => ({
    ...method,
    call(context, params) {
      calls.push(name);
      return method.call(context, params);
    },
  });
  const v1: Lie = (all) =>
    Object.fromEntries(Object.entries(all).map(([name, one]) => [name, count(name, one)]));
  const community = await opened(t, { nodes: { v1 }, change: { layout: 'sheets' } });
  await community.start(community.folder('ann', SUN));
  await community.start(community.folder('bob', SHADE));
  const countTrades = () => community.view.world().entries(TRADES).length;
  await community.advanceUntil('a trade', () => countTrades() > 0);
  const [before] = [countTrades(), calls.splice(0)];
  await community.advanceBy(2 * Number(PERIOD));
  assert.equal(countTrades(), before + 2);
  assert.ok(!calls.some((name) => /^(light_leaves|light_path|tx_get)$/.test(name)), `${calls}`);
  const submitted = calls.filter((name) => name === 'tx_submit');
  assert.equal(submitted.length, 12, 'each reading, seal and reveal is sent once');
}

suite('the program of a home', { concurrency: true }, () => {
  test('sends what its meter counted, and trades by sealed bids', sealedBids);
  test('ties 4.1: trades across a tie what the neighbours leave', acrossTie);
  test('light-clients 4.8: trades with witnesses alone', asksLittle);
  test('shares in a metered market', metered);
  test('verification 1: verifies deliveries with proofs, unless its owner declines', verifies);
  test('aggregators 1: places no bid while an aggregator has its mandate', mandated);
  test('light-clients 3.3: one honest node among liars is enough', liars);
  test('light-clients 3.3: two chains, both signed: it stops until a person decides', twoHeaders);
  test('settlement 2.2: who cannot open a sealed bid is told in time', atRisk);
  test('a meter is read while no node answers', withoutNodes);
});
