// Statements, books, invoices and the export in the trading markets of `busbar setup`, which share
// what their contracts leave (settlement 12).
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { parquetReadObjects } from 'hyparquet';
import { sumOf } from '../../core/src/amount.js';
import { fromHex } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { printAccount } from '../../core/src/ids.js';
import { findPrepaidTariff } from '../../home/src/signal/tariffs.js';
import { FakeView } from '../../node/test/fakeView.js';
import { buildStatement } from '../../bills/src/statement/build.js';
import type { Statement } from '../../bills/src/statement/form.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { figuresIn } from '../../bills/src/statement/markup.js';
import { digitsOf } from '../../bills/src/statement/numbers.js';
import { statementPage } from '../../bills/src/statement/page.js';
import { pageFaults } from '../../bills/src/statement/pageFaults.js';
import {
  computeResoldKwh,
  limitToMeter,
  type PartSide,
  STAGES,
  splitSum,
} from '../../bills/src/statement/parts.js';
import { statementCsv } from '../../bills/src/statement/table.js';
import { clientOf, DAY, faultsIn } from '../../rpc/test/methods/statements.js';
import { person } from '../../state/test/harness.js';
import { Street } from '../../state/test/residualStreet.js';
import { findShared, stepsOf } from '../../web/src/views/trade/steps.js';
import { collectBooks } from '../src/prepaid/collect.js';
import { booksCsv, booksJson } from '../src/prepaid/export.js';
import { compareBill } from '../src/prepaid/gridBill.js';
import { computeLines } from '../src/prepaid/invoice.js';
import { listNettedMarkets } from '../src/prepaid/netting.js';
import { reconcile } from '../src/prepaid/reconcile.js';
import { exportParquet } from '../../operator/src/export/exportParquet.js';
import { createSetupMarket } from '../../operator/src/genesis/setupMarket.js';
import { describeParts } from '../src/invoices/words.js';
import { readMemberships } from '../src/prepaid/membership.js';
import { readPrepaidEnergy } from '../src/memberData/prepaid.js';
import { listPrepaidPrices } from '../src/memberData/prices.js';
import { listSpareHours } from '../../web/src/views/today/spareHours.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';

const HOMES = ['sun', 'roof', 'shade', 'idle'];
const SPAN = { from: DAY, to: DAY, zone: 'UTC' };

function tradeThrice(street: Street): void {
  street.trade({ sun: 1000, shade: -1000 }, { sun: 1000, shade: -1000 });
  street.trade({ sun: 1000, shade: -1000 }, { sun: 1600, roof: 400, shade: -2000, idle: -1000 });
  // `shade` uses less than it has bought.
  street.trade({ sun: 2000, shade: -2000 }, { sun: 2000, roof: 1000, shade: -500, idle: -2000 });
}

/** Contracts are made at 0.20 and energy is shared at 0.15. `roof` and `idle` never bid. */
function runStreet(mechanism: 'uniform' | 'call', more: object = {}, trade = tradeThrice) {
  const { params } = createSetupMarket({ mechanism, feedIn: '0.08', retail: '0.3', price: '0.15' });
  const views: FakeView[] = [];
  const createBlocks = (genesis: object) =>
    views[views.push(new FakeView(genesis)) - 1] as FakeView;
  const street = new Street(HOMES, { mechanism, params: { ...params, ...more }, createBlocks });
  const view = views[0] as FakeView;
  trade(street);
  street.block();
  const client = clientOf(view);
  const findAccount = (home: string): string => printAccount(street.id(home));
  const build = (home: string) =>
    buildStatement(client, { account: findAccount(home), span: SPAN, withNeighbours: true });
  const known = knownGenesis(view.genesis, view.chainNowMs());
  return { street, view, client, findAccount, build, known };
}

const uniform = runStreet('uniform');
const call = runStreet('call');

const listKwh = (statement: Statement, side: PartSide) =>
  STAGES.map((stage) => splitSum(statement)?.[side][stage].kwh);

test('settlement 12: a statement verifies, and its parts add up to meter and money', async () => {
  for (const { street, build, known } of [uniform, call])
    for (const home of HOMES) {
      const statement = await build(home);
      const { sum, neighbours } = statement;
      assert.equal(faultsIn(statement, known), '');
      const parts = splitSum(statement) ?? assert.fail(`${home} has no parts`);
      const add = (side: PartSide, unit: 'kwh' | 'money'): bigint =>
        sumOf(STAGES.map((stage) => digitsOf(parts[side][stage][unit])));
      const isReseller = street === call.street && home === 'shade';
      const resoldWh = digitsOf(computeResoldKwh(statement));
      assert.equal(resoldWh, isReseller ? 1500n : 0n, home);
      assert.equal(add('bought', 'kwh') - resoldWh, digitsOf(sum.importKwh), home);
      assert.equal(add('sold', 'kwh') - resoldWh, digitsOf(sum.exportKwh), home);
      const rest = digitsOf(sum.rewards) - digitsOf(sum.fees) - digitsOf(sum.penalties);
      assert.equal(add('sold', 'money') - add('bought', 'money') + rest, street.cash(home), home);
      // Shared energy has no neighbour.
      const unnamed = neighbours.find(({ account }) => account === '');
      const { bought, sold } = parts;
      assert.deepEqual(
        [unnamed?.boughtKwh, unnamed?.soldKwh],
        [bought.shared.kwh, sold.shared.kwh],
      );
    }
  assert.deepEqual(listKwh(await uniform.build('shade'), 'bought'), ['2.500', '0.500', '0.500']);
  assert.deepEqual(listKwh(await call.build('shade'), 'bought'), ['4.000', '0.500', '0.500']);
  assert.deepEqual(listKwh(await call.build('shade'), 'sold'), ['0.000', '1.200', '0.300']);
});

test('a changed figure or a misplaced proof of shared energy is found', async () => {
  const [own, other] = [await uniform.build('shade'), await uniform.build('idle')];
  const shared = own.shared ?? assert.fail('it has shared');
  const [marks] = own.proof.marks;
  const proofs = marks?.shared ?? [];
  const check = (figures: unknown, given: unknown): string => {
    const proof = { ...own.proof, marks: [{ ...marks, shared: given }] };
    return faultsIn({ ...own, shared: figures, proof }, uniform.known);
  };
  const [first, ...rows] = shared.rows;
  const sum = { ...shared.sum, boughtKwh: '9.000' };
  assert.equal(check({ ...shared, sum }, proofs), ' shared.boughtKwh');
  assert.equal(
    check({ ...shared, rows: [{ ...first, fees: '1.000000' }, ...rows] }, proofs),
    `${DAY}T00:00 shared.fees`,
  );
  const firstShared = proofs.findIndex((hex) => hex !== '');
  for (const given of [
    undefined,
    other.proof.marks[0]?.shared,
    proofs.slice(1),
    proofs.map(() => ''),
    proofs.map((hex, i) => (i === firstShared ? '' : hex)),
    proofs.map((hex, i) => (i === 0 ? proofs.at(-1) : hex)),
    marks?.lines,
  ])
    assert.match(check(shared, given), /^BAD_PROOF shared energy/);
  assert.match(check(undefined, proofs), /^BAD_PROOF shared energy/);
  assert.match(check({ ...shared, rows }, proofs), /^BAD_PROOF shared energy/);
});

test("a statement's page and CSV file show the three parts in every language", async () => {
  const statement = await call.build('shade');
  for (const language of ['en', 'de', 'zh'] as const) {
    const page = statementPage(statement, language);
    const read = (name: string) => figuresIn(page).get(name)?.replace(',', '.');
    assert.deepEqual(
      ['bought.contract.price', 'bought.shared.price', 'bought.grid.price', 'resold'].map(read),
      ['0.200', '0.150', '0.300', '1.5'],
    );
    assert.deepEqual(pageFaults(page, statement), []);
    const changed = page.replace(/(sold\.shared\.energy">)1/, '$12');
    assert.equal(pageFaults(changed, statement)[0]?.field, 'sold.shared.energy');
  }
  const [titles = [], ...rows] = statementCsv(statement, 'en')
    .trim()
    .split('\r\n')
    .map((line) => line.split(','));
  const add = (title: string) =>
    sumOf(rows.map((row) => digitsOf(row[titles.indexOf(title)] ?? '')));
  assert.deepEqual(
    ['Bought by contract (kWh)', 'Shared energy sold (kWh)', 'Sold to the grid (kWh)'].map(add),
    [4000n, 1200n, 300n],
  );
});

test('the books, the bill of the grid and invoices count resold energy once', async () => {
  const parameters = await call.client.call('chain_parameters', {});
  const books = await collectBooks(call.client, { parameters, span: SPAN });
  const reconciled = reconcile(books, parameters);
  assert.deepEqual([reconciled.residue, reconciled.residueWh], [0n, 0n]);
  const shade = books.members.find(({ account }) => account === call.findAccount('shade'));
  assert.ok(shade);
  assert.deepEqual(shade.parts, splitSum(await call.build('shade')));
  const lines = booksCsv(booksJson(books, reconciled), 'en').trim().split('\r\n');
  assert.match(
    lines.find((line) => line.includes(shade.account)) ?? '',
    /,1\.200,0\.180000,0\.300,/,
  );
  assert.equal(
    new Set(lines.filter((l) => !l.includes('"')).map((l) => l.split(',').length)).size,
    1,
  );
  // The street drew 1 kWh in its second period, and fed in 0.5 kWh in its third.
  const [drawn, fed] = compareBill(books.members, {}, { ppm: 0n, cent: 0n });
  assert.deepEqual([drawn?.chain, fed?.chain], [1000n, 500n]);
  const line = [{ text: '', settled: 'gridCharge', taxIncluded: false } as const];
  const [charge] = computeLines({ ...shade, vat: 'liable' }, line, 6);
  assert.deepEqual([charge?.wh, charge?.amount], [500n, 15n]);
  assert.equal(
    describeParts('en', shade.parts, 'EUR')[0],
    'Bought by contract: 4.000 kWh (0.80 EUR); shared: 0.500 kWh (0.08 EUR); from the grid: ' +
      '0.500 kWh (0.15 EUR).',
  );
  assert.deepEqual(await listNettedMarkets(call.client, books, parameters), []);
  const netted = runStreet('uniform', { netting: true }).client;
  const withNetting = await netted.call('chain_parameters', {});
  assert.deepEqual(await listNettedMarkets(netted, books, withNetting), ['spot']);
});

test('settlement 12.8: grid energy is exact across the vote that turns sharing on', async () => {
  const unshared = { residualSharing: false, price: undefined, netting: undefined };
  const { client, build, known, findAccount } = runStreet('call', unshared, (street) => {
    const { chain } = street;
    const market = chain.at.chain.markets[0] ?? assert.fail();
    const params = { ...market.params, residualSharing: true, price: 150n, retail: 400n };
    const body = { market: 'spot', period: 4n as never, config: { ...market, params } };
    const proposal = chain.tx(person('v1'), 'terms', body);
    street.block([proposal]);
    const vote = { market: '', change: proposal.id, yes: true };
    for (const name of ['v2', 'v3', 'v4'])
      street.tryBlock([chain.tx(person(name), 'approve', vote)]);
    // `shade` forfeits 600 Wh, draws 700 Wh, and sells 300 Wh back. It never shares.
    street.trade({ sun: 1000, shade: -1000 }, { sun: 1000, shade: -400, idle: -100 });
    street.trade({}, { shade: -700 });
    street.trade({ sun: 1000, shade: -1000 }, { sun: 1000, shade: -700 });
    street.correct('shade', { imp: 1750n });
  });
  const statement = await build('shade');
  assert.equal(faultsIn(statement, known), '');
  assert.deepEqual(listKwh(statement, 'bought'), ['2.000', '0.000', '0.700']);
  assert.deepEqual(listKwh(statement, 'sold'), ['0.000', '0.000', '0.350']);
  assert.equal(figuresIn(statementPage(statement, 'en')).get('resold'), '0.4');
  const shared = statement.shared ?? assert.fail();
  const forged = { ...shared, sum: { ...shared.sum, excessBoughtKwh: '0.000' } };
  assert.equal(faultsIn({ ...statement, shared: forged }, known), ' shared.excessBoughtKwh');
  const parameters = await client.call('chain_parameters', {});
  const { members } = await collectBooks(client, { parameters, span: SPAN });
  const [drawn, fed] = compareBill(members, {}, { ppm: 0n, cent: 0n });
  assert.deepEqual([drawn?.chain, fed?.chain], [800n, 350n]);
  const shade = members.find(({ account }) => account === findAccount('shade')) ?? assert.fail();
  const line = [{ text: '', settled: 'gridCharge', taxIncluded: false } as const];
  const [charge] = computeLines({ ...shade, vat: 'liable' }, line, 6);
  assert.deepEqual([charge?.wh, charge?.amount], [700n, 28n]);
});

test('settlement 12.8: charts and hints count resold energy once', async () => {
  const client = call.client as RpcClient;
  const chain = await client.call('chain_parameters', {});
  const account = call.findAccount('shade');
  const books = await collectBooks(client, { parameters: chain, span: SPAN });
  const own = (await readMemberships(client, books)).find(({ home }) => home.account === account);
  assert.deepEqual([own?.days[0]?.importWh, own?.days[0]?.sharedImportWh], [3500, 3000]);
  const { total } = await readPrepaidEnergy(
    { client, chain, account },
    { ...SPAN, to: '1970-01-02' },
  );
  assert.deepEqual(total?.shared, { importWh: 3000, exportWh: 0 });
  const statement = await call.build('shade');
  const { boughtKwh, soldKwh } = limitToMeter(statement.sum, statement.shared?.sum);
  assert.deepEqual([boughtKwh, soldKwh], ['3.000', '0.000']);
  // The second answer is of the past. A sum advances only where three homes add to it.
  let resoldMs = 0n;
  const resold = runStreet('call', {}, (street) => {
    street.trade({}, { sun: -1, roof: -1, idle: -1 });
    tradeThrice(street);
    resoldMs = street.timeMs;
    street.trade({}, { sun: 1, roof: 1, idle: 1 });
  });
  const at = ['0', String(resoldMs), '99999999999'];
  const { sums } = await resold.client.call('community_totals', { at });
  assert.deepEqual(
    sums.map((sum) => sum?.excessBoughtWh),
    [undefined, '1500', '1500'],
  );
  const [start = null, , end = null] = sums;
  assert.deepEqual(listSpareHours([start, end], []), [true]);
});

test('a statement names no neighbour for a contract that is paid and not yet settled', async () => {
  const { build } = runStreet('call', {}, (street) => {
    street.trade({ sun: 1000, shade: -1000 }, { sun: 1000, shade: -1000 });
    street.bid({ sun: 2000, shade: -2000 });
  });
  const { neighbours } = await build('shade');
  assert.deepEqual(
    neighbours.map(({ boughtKwh }) => boughtKwh),
    ['1.000'],
  );
});

test("a member's prices name shared energy, and follow the grid's bands", async () => {
  const tariffs = [
    { from: '00:00', retail: '0.2', feedIn: '0.08' },
    { from: '12:00', retail: '0.4', feedIn: '0.08' },
  ];
  const list = async (more: object) => {
    const { client, findAccount } = runStreet('call', more, () => {});
    const chain = await client.call('chain_parameters', {});
    const of = { client: client as RpcClient, chain, account: findAccount('shade') };
    const [{ prices = [] } = {}] = await listPrepaidPrices(of, 'UTC');
    return prices.slice(0, 2).map(({ kind, bands, highest }) => [kind, bands[0]?.base, highest]);
  };
  assert.deepEqual(await list({ tariffs, price: undefined }), [
    ['sharedBuy', 140n, 240n],
    ['sharedSell', 140n, 240n],
  ]);
  assert.deepEqual((await list({ tariffs }))[0], ['sharedBuy', 150n, undefined]);
});

const folder = mkdtempSync(join(tmpdir(), 'busbar-shared-'));
after(() => rmSync(folder, { recursive: true }));

async function runExport(name: string) {
  const dir = join(folder, name);
  const { notes } = await exportParquet(call.client, { dir, zone: 'UTC', onProgress() {} });
  const read = (table: string) => {
    const bytes = readFileSync(join(dir, table, 'month=1970-01', 'part-000001.parquet'));
    return parquetReadObjects({ file: new Uint8Array(bytes).buffer });
  };
  return { dir, notes, trades: await read('trades'), bills: await read('bills') };
}

test('the export marks shared energy, and an older folder keeps its columns', async () => {
  const { dir, notes, trades, bills } = await runExport('new');
  const sumTrades = (kind: string) =>
    sumOf(trades.filter((row) => row.kind === kind).map((row) => row.energy_wh as bigint));
  assert.deepEqual([sumTrades('contract'), sumTrades('shared'), notes], [4000n, 3000n, []]);
  const own = bills.filter(({ account }) => account === call.findAccount('shade'));
  assert.deepEqual(
    ['bought_wh', 'shared_bought_wh', 'shared_sold_wh', 'shared_sold_money'].map((name) =>
      sumOf(own.map((row) => row[name] as bigint)),
    ),
    [4500n, 500n, 1200n, 180_000n],
  );
  const state = JSON.parse(readFileSync(join(dir, '_state.json'), 'utf8'));
  const begun = {
    ...state,
    format: 1,
    cursor: '1',
    parts: 0,
    carried: { totals: [], payments: [] },
  };
  writeFileSync(join(dir, '_state.json'), JSON.stringify(begun));
  const old = await runExport('new');
  assert.equal(old.trades.length, trades.length);
  for (const [row] of [old.trades, old.bills])
    assert.equal(Object.keys(row ?? {}).at(-1), 'block_time');
  assert.match(old.notes.join(), /export into a new folder/);
});

test("a period tells its shared energy, and the home's signal has the pool's price", async () => {
  const { client, street, view, findAccount } = call;
  const asked = { market: 'spot', period: String(street.period), account: findAccount('shade') };
  const { residualSharing: pool } = await client.call('market_period', asked);
  assert.deepEqual([pool?.price, pool?.sharedWh, pool?.limits?.sellFrom], ['150', '2000', '80']);
  const steps = stepsOf((await client.call('account_period', asked)).entries, []);
  const settled = steps.find(({ name }) => name === 'settled') ?? assert.fail('it is settled');
  assert.equal(findShared(steps, settled.tells).money, 180_000);
  const market = view.chain.markets[0] ?? assert.fail();
  const { sharedBuy, sharedSell } = findPrepaidTariff({ market, terms: [], priceDecimals: 3 }, 0);
  assert.deepEqual([sharedBuy, sharedSell], [0.15, 0.15]);
});

test('settlement 10: a household finds its shared energy among what it can dispute', async () => {
  const { client, street, findAccount } = runStreet('uniform');
  const span = { from: String(street.period), to: String(street.period + 1n) };
  const list = async () =>
    (await client.call('account_deliveries', { account: findAccount('idle'), ...span })).deliveries;
  const [pair] = await list();
  assert.deepEqual([pair?.shared, pair?.isPool, pair?.dispute], [true, true, 'possible']);
  const contracts = [fromHex(pair?.id ?? '') as Hash];
  const body = { market: 'spot', period: street.period as never, contracts };
  street.block([street.chain.tx(person('idle'), 'dispute', body)]);
  assert.equal((await list())[0]?.dispute, 'open');
  assert.equal((await client.call('contract_disputes', {})).disputes[0]?.id, pair?.id);
});
