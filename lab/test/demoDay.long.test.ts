// Agents, watch, collection and summary over a chain in this process, on a clock of its own: what
// the demo does, without processes and without waiting.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { served } from '../../rpc/src/methods/serve.js';
import { FakeView } from '../../node/test/fakeView.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { DAY_MS } from '../../core/src/time.js';
import { person, testGenesis } from '../../state/test/harness.js';
import type { DemoHomes } from '../../client/src/my/homes.js';
import type { MyMethods } from '../../home/src/methodTypes.js';
import { collect } from '../src/demo/collect.js';
import { dutiesOf } from '../src/demo/duty.js';
import { openDesk } from '../src/demo/desk.js';
import { Homes } from '../src/demo/homes.js';
import { Keepers } from '../src/demo/keepers.js';
import { generateProfiles } from '../src/demo/generate.js';
import { NodePool } from '../src/demo/pool.js';
import { BidRecord } from '../src/demo/lostBids.js';
import { summaryDocument } from '../src/demo/summaryDocument.js';
import type { Profiles } from '../src/demo/profiles.js';
import { RunRecord } from '../src/demo/record.js';
import { renderReport } from '../src/demo/report.js';
import { summarise } from '../src/demo/summarise.js';
import type { Summary } from '../src/demo/summary.js';
import type { AgentEvent } from '../../client/src/agent/events.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { Outbox } from '../../client/src/agent/outbox.js';
import { walletOf } from '../../client/src/agent/wallet.js';
import { type BlockNews, Watch } from '../src/demo/watch.js';
import type { NodeEndpoint } from '../src/network/client.js';
import { newHomes } from '../src/network/keys.js';
import { askPage, assertReadable, print } from './demoOutput.js';

const PERIOD = 900_000;
const STEP = 60_000;
const PERIODS = 6;
const ENDPOINTS: readonly NodeEndpoint[] = [
  { name: 'one', url: 'http://127.0.0.1:1', token: 'all' },
];

/** The middle of a generated day, when roofs have something over. */
function noon(homes: number): Profiles {
  const day = generateProfiles({ seed: 5, homes, days: 1 });
  const cut = (values: readonly bigint[]): readonly bigint[] => values.slice(12, 12 + PERIODS);
  return {
    source: 'six periods',
    periods: PERIODS,
    startMs: day.startMs + 12 * PERIOD,
    homes: day.homes.map((home) => ({
      ...home,
      loadWh: cut(home.loadWh),
      pvWh: cut(home.pvWh),
      importWh: cut(home.importWh),
      exportWh: cut(home.exportWh),
    })),
  };
}

interface Setting {
  readonly error: number;
  /** call where nothing is said. */
  readonly mechanism?: string;
  /** kW; what a home's meter counts above it is refused. */
  readonly connection?: string;
  /** Chain ms from the start in which no block is made. */
  readonly outage?: { readonly from: number; readonly to: number };
  /** ... in which the homes take the network for too slow. */
  readonly late?: { readonly from: number; readonly to: number };
  /** ... in which the homes' process gets no CPU. */
  readonly stall?: { readonly from: number; readonly to: number };
  /** Index of a period of which the chain has no bill. */
  readonly unsettled?: number;
  /** So many homes promise more than they keep; the first one stands behind the validator. */
  readonly unreliable?: number;
  /** Homes of the demo among those that trade; the others joined it from outside. */
  readonly own?: number;
  /** At the end, with the page that the demo serves, and the names of its homes. */
  readonly look?: (page: URL, profiles: Profiles) => Promise<void>;
}

/** A chain in this process, its homes, and a client to it through the real server. */
async function chainOf(
  t: TestContext,
  profiles: Profiles,
  { connection = '17', mechanism, unreliable }: Partial<Setting> = {},
) {
  const homes = newHomes(profiles.homes.map(({ name }) => name));
  const startMs = profiles.startMs - PERIOD;
  const change = {
    time: startMs,
    clock: { wallStartMs: 0, chainStartMs: startMs, rate: 1 },
    accounts: homes.map((home, i) => ({
      publicKey: toHex(home.owner.publicKey),
      balance: '100',
      pMaxImport: connection,
      pMaxExport: connection,
      green: i % 2 === 0,
      meter: { number: home.meterNumber, publicKey: toHex(home.meter.publicKey), market: 'spot' },
    })),
  };
  const params = { feedIn: '0.08', retail: '0.30' };
  const own = mechanism && { markets: [{ id: 'spot', mechanism, params }] };
  const creditOf = toHex(homes[0]?.owner.publicKey ?? new Uint8Array(0));
  const duty = unreliable && {
    consensus: { validatorMinCredit: 97 },
    validators: [{ name: 'v1', organisation: 'o1', publicKey: toHex(person('v1').key), creditOf }],
    markets: [{ id: 'spot', mechanism: 'call', params: { ...params, creditOnly: true } }],
  };
  const view = new FakeView(testGenesis([], { ...change, ...own, ...duty }));
  const tokens = [{ token: 'all', scopes: ['read', 'trade', 'operate'] as const }];
  const server = await createRpcServer({ ...served(view), tokens, onBug: assert.ifError });
  t.after(() => server.close());
  const inject = (async (_: unknown, init: RequestInit) => {
    const headers = { ...(init.headers as Record<string, string>), host: '127.0.0.1:1' };
    const request = { method: 'POST', url: '/', headers, payload: String(init.body) } as const;
    const { body, statusCode } = await server.app.inject(request);
    return new Response(body, { status: statusCode });
  }) as unknown as typeof fetch;
  const { chainId } = view.genesis;
  const wallets = homes.map((home) => walletOf(home, { chainId, backend: nodeBackend() }));
  return { view, wallets, startMs, inject, server };
}

function participants(
  chain: Awaited<ReturnType<typeof chainOf>>,
  profiles: Profiles,
  { error, late, unreliable = 0 }: Setting,
) {
  // The first block is later than genesis.
  const state = { now: chain.startMs + 1000 };
  const now = (): number => state.now;
  const clock = { rate: 1, now, wallAt: (ms: number) => ms };
  const open = (endpoint: NodeEndpoint) => createClient(endpoint, chain.inject);
  const pool = new NodePool(ENDPOINTS, { now, open });
  const bids = new BidRecord();
  const outbox = new Outbox({ submit: (bytes) => pool.submit(bytes), now, ...bids.outboxHooks });
  const record = new RunRecord();
  const { genesis } = chain.view;
  const told: AgentEvent[] = [];
  const homes = new Homes({
    profiles,
    genesis,
    market: present(genesis.markets[0], 'a market'),
    wallets: chain.wallets,
    keepOf: () => new MemoryKeep(),
    taste: { seed: 1, error, unreliable },
    send: (parcel, home) => outbox.add(bids.track(parcel, home)),
    tell(event, home) {
      told.push(event);
      bids.onEvent(event, home);
    },
    isLate() {
      const at = state.now - chain.startMs;
      return late !== undefined && at >= late.from && at <= late.to;
    },
  });
  const onBlock = (block: BlockNews): void => {
    record.onBlock(block);
    bids.onFinal(block.txIds);
    for (const id of block.txIds) outbox.onFinal(id);
  };
  const watch = new Watch({ pool, clock, market: 'spot', onBlock });
  return { state, clock, pool, outbox, record, homes, watch, told, bids };
}

type Day = Pick<ReturnType<typeof participants>, 'clock' | 'pool' | 'outbox' | 'homes'> & {
  readonly chain: Awaited<ReturnType<typeof chainOf>>;
  readonly setting: Setting;
  readonly profiles: Profiles;
};

/** Serves the page of the demo to whoever wants to see it. */
async function lookAround(t: TestContext, day: Day): Promise<void> {
  const { chain, setting, profiles, ...parts } = day;
  if (setting.look === undefined) return;
  const { genesis } = chain.view;
  const market = present(genesis.markets[0], 'a market');
  // A demo's home fetches its bills only when its page is opened, which may be days later.
  const clock = { ...day.clock, now: () => day.clock.now() + 2 * DAY_MS };
  const homes = () => day.homes.all;
  const keepers = new Keepers({ genesis, market, profiles, ...parts, clock, homes });
  const desk = await openDesk(profiles.homes);
  t.after(() => desk.close());
  const rpcPort = Number(new URL(await chain.server.listen()).port);
  desk.begin({ plan: { nodes: [{ name: 'one', token: 'all', rpcPort }] } } as never, keepers);
  await setting.look(new URL(desk.url), profiles);
}

async function runDay(t: TestContext, setting: Setting): Promise<Summary> {
  const { error, outage, stall } = setting;
  const profiles = noon(6);
  const chain = await chainOf(t, profiles, setting);
  const { state, clock, pool, outbox, record, homes, watch, bids } = participants(
    chain,
    profiles,
    setting,
  );
  const endMs = profiles.startMs + PERIODS * PERIOD + 600_000 + STEP;
  for (; state.now <= endMs; state.now += STEP) {
    const at = state.now - chain.startMs;
    const isOut = outage !== undefined && at >= outage.from && at <= outage.to;
    if (!isOut) chain.view.block(BigInt(state.now));
    if (stall !== undefined && at >= stall.from && at <= stall.to) continue;
    homes.turn(state.now);
    const coming = homes.comingPeriod(state.now);
    for (const period of new Set([
      ...homes.watched(state.now),
      homes.quietPeriod(state.now),
      coming,
    ])) {
      const news = await watch.poll(period);
      assert.ok(news);
      homes.see(news, state.now);
      record.onNews(news);
    }
    await outbox.flush(state.now);
  }
  await lookAround(t, { chain, setting, profiles, clock, pool, outbox, homes });
  const { periods } = homes;
  const accounts = chain.wallets.map(({ account }) => account).slice(0, setting.own);
  const asked = { pool, endpoints: ENDPOINTS, market: 'spot', periods, accounts, limitMs: 1000 };
  const collected = await collect({ ...asked, seen: record.periods });
  const settled = new Map(collected.settled);
  const unsettled = periods[setting.unsettled ?? -1];
  if (unsettled !== undefined) settled.set(unsettled, []);
  const duties = await dutiesOf({
    ...{ client: pool.reader(), genesis: chain.view.genesis, market: 'spot', periods },
    ...{ periodMs: PERIOD, height: collected.height },
    names: profiles.homes.map(({ name }) => name),
  });
  return summarise({
    duties,
    profiles: { ...profiles, homes: profiles.homes.slice(0, setting.own) },
    periods,
    periodMs: PERIOD,
    accounts,
    collected: { ...collected, settled },
    record,
    counts: outbox.counts,
    bids,
    unreliable: setting.unreliable,
    currency: 'EUR',
    retail: 300n,
    payment: setting.mechanism === undefined ? 'contract' : 'delivered',
    mechanism: setting.mechanism ?? 'call',
    feedIn: 80n,
    startBalances: accounts.map(() => 100_000_000n),
    rate: 1,
    priceDecimals: 3,
    wallSeconds: 10,
    forecastError: error,
    suspended: 0,
    isGuessed: (setting.unreliable ?? 0) > 0,
    bidsOf: (period) => homes.biddersIn(period),
  });
}

let usualDay: Promise<Summary> | undefined;
/** The tests that only read a summary share one run. */
const runUsualDay = (t: TestContext) => (usualDay ??= runDay(t, { error: 0.05 }));

const failed = ({ checks }: Summary): readonly unknown[] => checks.filter(({ ok }) => !ok);

/** Asserts that only the check of lost bids failed, and returns its detail. */
function findLoss({ checks }: Summary): string {
  const found = checks.filter(({ ok }) => !ok);
  assert.deepEqual(
    found.map(({ name }) => name),
    ['no bid or bond was lost'],
  );
  return found[0]?.detail ?? '';
}

/** The market of perfect forecasts trades all that dynamic coefficients share, at other prices. */
function assertShared({ homes, periods, sharedWh }: Summary): void {
  const sum = <T>(of: readonly T[], value: (one: T) => bigint): bigint =>
    of.reduce((total, one) => total + value(one), 0n);
  assert.equal(
    sharedWh.dynamic,
    sum(periods, ({ boundWh }) => boundWh),
  );
  assert.ok(sharedWh.static > 0n && sharedWh.static < sharedWh.dynamic);
  const totals = (value: (home: Summary['homes'][number]) => bigint) => sum(homes, value);
  const gridOnly = totals((home) => home.gridOnly);
  // What is shared is bought at feed-in in place of retail.
  assert.equal(gridOnly - totals(({ shared }) => shared.dynamic), sharedWh.dynamic * 220n);
  assert.equal(gridOnly - totals(({ shared }) => shared.static), sharedWh.static * 220n);
  for (const home of homes)
    assert.ok(home.shared.static <= home.gridOnly && home.shared.dynamic <= home.gridOnly);
}

test('perfect forecasts: every period reaches the bound, money and energy add up', async (t) => {
  const shown = new Map<string, bigint>();
  const summary = await runDay(t, {
    error: 0,
    async look(page, { startMs }) {
      const [, first = ''] = /^#token=(\w+)$/.exec(page.hash) ?? [];
      const { homes }: DemoHomes = await askPage(page, first, 'demo_homes');
      assert.equal(homes.find(({ token }) => token === first)?.hasRoof, true);
      const span = { from: String(startMs), to: String(startMs + PERIODS * PERIOD) };
      for (const { name, token } of homes) {
        const { periods }: MyMethods['my_periods']['result'] = await askPage(
          ...[page, token, 'my_periods', span],
        );
        assert.equal(periods.length, PERIODS);
        shown.set(
          name,
          periods.reduce((sum, { money }) => sum - BigInt(money ?? 'none'), 0n),
        );
      }
      const told: { toldBy: string } = await askPage(page, first, 'chain_supply');
      assert.equal(told.toldBy, 'one');
    },
  });
  for (const { name, bill } of summary.homes) assert.equal(shown.get(name), bill, name);
  for (const { name, bestPeriod, boughtWh, soldWh } of summary.homes) {
    const best = summary.periods.find(({ period }) => period === bestPeriod);
    const all = boughtWh + soldWh;
    assert.ok(best === undefined ? all === 0n : best.tradedWh * BigInt(PERIODS) >= all, name);
  }
  assert.deepEqual(failed(summary), []);
  assert.equal(summary.checks.length, 9);
  assert.ok(summary.periods.every(({ boundWh }) => boundWh > 0n));
  assert.deepEqual([summary.lost, summary.refused], [0, {}]);
  for (const home of summary.homes)
    assert.ok(home.bill < home.gridOnly, `${home.name}: ${home.bill} against ${home.gridOnly}`);
  assertShared(summary);
  assert.deepEqual(
    summary.periods.map((p) => p.isVoid),
    Array.from({ length: PERIODS }, () => false),
  );
});

test('metered: nobody bids, all is shared, at the cost of dynamic coefficients', async (t) => {
  const summary = await runDay(t, { error: 0, mechanism: 'metered' });
  assert.deepEqual([failed(summary), summary.checks.length], [[], 9]);
  const sum = (of: (home: Summary['homes'][number]) => bigint): bigint =>
    summary.homes.reduce((total, home) => total + of(home), 0n);
  assert.equal(
    sum(({ bill }) => bill),
    sum(({ shared }) => shared.dynamic),
  );
  assert.equal(
    sum(({ soldWh }) => soldWh),
    summary.sharedWh.dynamic,
  );
  assert.ok(summary.periods.every(({ price }) => price === 190n));
});

test('a home that defaults three times costs its validator the duty', async (t) => {
  const summary = await runDay(t, { error: 0, unreliable: 1 });
  assert.deepEqual(failed(summary), []);
  const [duty, ...others] = summary.duties;
  assert.ok(duty && others.length === 0);
  const { defaults, credits, lostMs, drawn, blocks, isOnDuty } = duty;
  assert.ok(defaults >= 3 && !isOnDuty, `${defaults} defaults`);
  assert.deepEqual(credits.slice(0, 3), [99, 98, 96]);
  assert.equal(lostMs, summary.periods[2]?.startMs);
  // As long as it had the duty.
  assert.ok(drawn > 0 && drawn < blocks, `${drawn} of ${blocks}`);
  assert.match(renderReport(summary), /lost at \d\d:\d\d/);
});

test('a home that joined from outside trades too: everything adds up without it', async (t) => {
  const summary = await runDay(t, { error: 0, own: 5 });
  assert.deepEqual([failed(summary), summary.homes.length], [[], 5]);
});

test('forecasts with errors: below the bound, and the rest still adds up', async (t) => {
  const summary = await runDay(t, { error: 0.1 });
  assert.deepEqual(failed(summary), []);
  const sum = (of: (p: Summary['periods'][number]) => bigint): bigint =>
    summary.periods.reduce((total, p) => total + of(p), 0n);
  const [traded, bound] = [sum((p) => p.tradedWh), sum((p) => p.boundWh)];
  assert.ok(traded < bound && traded > bound / 2n, `${traded} of ${bound} Wh`);
});

test('settlement 2.2: a home does not seal what the reveal would refuse', async (t) => {
  const profiles = noon(6);
  const bidsAt = async (connection: string): Promise<readonly bigint[]> => {
    const chain = await chainOf(t, profiles, { connection });
    const { homes, told } = participants(chain, profiles, { error: 0 });
    for (const period of homes.periods) homes.turn(Number(period - 1n) * PERIOD + 1);
    return told.flatMap((event) => (event.what === 'bid' ? [event.energyWh] : []));
  };
  const all = await bidsAt('17');
  assert.ok(all.some((wh) => wh > 50n) && all.some((wh) => wh <= 50n));
  // 0.2 kW carry 50 Wh in a quarter of an hour.
  const cut = all.map((wh) => (wh > 50n ? 50n : wh));
  assert.deepEqual(await bidsAt('0.2'), cut);
});

test('an outage across a reveal: the period is void and named, nothing else is lost', async (t) => {
  // Of the second period, from the end of the declaration to the last minute of the reveal.
  const outage = { from: PERIOD + 300_000, to: PERIOD + 540_000 };
  const summary = await runDay(t, { error: 0, outage });
  const voids = summary.periods.filter((p) => p.isVoid);
  assert.deepEqual(
    voids.map(({ period }) => period),
    [summary.periods[1]?.period],
  );
  assert.match(findLoss(summary), /^6 bids lost in the period of 09:15 UTC: 6 in void periods/);
  assertReadable(t, summary);
});

test('while the network is late a period is sat out: no bond lost, the rest trades', async (t) => {
  const late = { from: 2 * PERIOD - STEP, to: 2 * PERIOD + 300_000 };
  const summary = await runDay(t, { error: 0, late });
  const seen = summary.periods.map(({ bids, opened, tradedWh }) => [
    bids > 0,
    opened > 0,
    tradedWh > 0n,
  ]);
  const traded = [true, true, true];
  assert.deepEqual(
    seen,
    Array.from({ length: PERIODS }, () => traded).with(2, [true, false, false]),
  );
  assert.deepEqual(
    summary.periods.map(({ isWithoutBids }) => isWithoutBids),
    Array.from({ length: PERIODS }, () => false).with(2, true),
  );
  assert.ok(summary.homes.every(({ forfeited }) => forfeited === 0n));
  assert.match(findLoss(summary), /^6 bids lost in the period of 09:30 UTC: 6 held back/);
  assert.deepEqual([summary.lost, summary.refused], [0, {}]);
});

test('homes without CPU while bidding is open lose their bids, and a check fails', async (t) => {
  const stall = { from: 2 * PERIOD, to: 2 * PERIOD + 420_000 };
  const summary = await runDay(t, { error: 0.05, stall });
  assert.match(findLoss(summary), /09:30 UTC: 6 not made before bidding closed.*--rate/);
  assert.match(assertReadable(t, summary), /FAILED +Expected: no bid or bond was lost/);
  assert.match(renderReport(summary), /role="alert"><b>A check failed/);
  assert.equal(summaryDocument(summary, '').lostBids.length, 6);
});

test('a period that was not settled: a check fails, and no bill is claimed', async (t) => {
  const summary = await runDay(t, { error: 0, unsettled: 1 });
  const names = summary.checks.filter(({ ok }) => !ok).map(({ name }) => name);
  assert.ok(names.includes('every period was settled'), names.join());
  assert.equal((summaryDocument(summary, '') as { bills: { saving: unknown } }).bills.saving, null);
  const html = renderReport(summary);
  assert.ok(html.includes('is not known') && !/better off|worse off/i.test(html));
  assertReadable(t, summary);
});

test('the report needs nothing from outside, the document is plain JSON', async (t) => {
  const summary = await runUsualDay(t);
  const markup = '<script>alert(1)</script>';
  const homes = summary.homes.map((home) => ({ ...home, name: markup }));
  const html = renderReport({ ...summary, homes, source: markup });
  assert.equal(html.match(/<svg /g)?.length, 5);
  assert.ok(!/https?:|src=|href=|<script|@import|url\(/.test(html), 'self-contained');
  assert.ok(!html.includes('NaN'));
  const text = JSON.stringify(summaryDocument(summary, 'report.html'));
  assert.ok(!text.includes('NaN'));
  const document = JSON.parse(text);
  assert.equal(document.periods.length, PERIODS);
  assert.ok(Number(document.bills.dynamic) < Number(document.bills.static));
  assert.ok(Number(document.bills.static) < Number(document.bills.gridOnly));
  assert.ok(html.includes('static coefficients') && html.includes('Dynamic coefficients'));
});

test('the result fits one screen, tables need an option, and a loss reads as one', async (t) => {
  const summary = await runUsualDay(t);
  const printed = assertReadable(t, summary);
  assert.match(printed, /^\n\d+\.\d\d EUR better off than with the grid alone/);
  assert.doesNotMatch(printed, /import kWh/);
  assert.match(print(t, summary, true), /import kWh.* bill EUR/);
  assert.doesNotMatch(renderReport(summary).replace(/<details>.*?<\/details>/gs, ''), /<table/);
  const idle = { ...summary, periods: summary.periods.map((one) => ({ ...one, trades: 0 })) };
  assert.match(print(t, idle), /Contracts none were made.*demo\s+--paper\s+000/s);
  const homes = summary.homes.map((home, i) => ({ ...home, reward: i === 0 ? -2_000_000n : 0n }));
  assert.match(print(t, { ...summary, homes }), /including 2\.00 EUR of fines/);
  const none = { bills: 0n, fuel: 0n, wear: 0n, charge: 0n };
  const costs = [{ market: { ...none, fuel: 13_840_000n }, gridOnly: none }];
  const loss = { ...summary, costs, gain: { ...summary.gain, percent: -100.2 } };
  for (const text of [print(t, loss), renderReport(loss)]) {
    assert.match(text, /[>\n]13\.84 EUR(<\/strong>)? worse off than with the grid alone/);
    assert.doesNotMatch(text, /better off than|100\.2 %/);
  }
});

test('where readings are refused a check fails, and no saving is claimed', async (t) => {
  const summary = await runDay(t, { error: 0, connection: '0.1' });
  const names = summary.checks.filter(({ ok }) => !ok).map(({ name }) => name);
  assert.ok(names.includes('what the meters showed was accepted'), names.join());
  const { bills, homes } = summaryDocument(summary, '') as {
    bills: { saving: unknown };
    homes: { saving: unknown }[];
  };
  assert.deepEqual([bills.saving, homes[0]?.saving], [null, null]);
});
