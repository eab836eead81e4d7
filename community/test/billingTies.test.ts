// Statements, books, invoices and the export on a chain with contracts over a tie (settlement 9.8).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printAccount } from '../../core/src/ids.js';
import { readLine } from '../../core/src/line.js';
import { amountsBy, netOf } from '../../core/src/totals.js';
import { billedIn } from '../../client/src/trading/bill.js';
import { leavesAt } from '../../rpc/src/methods/read.js';
import { buildStatement } from '../../bills/src/statement/build.js';
import type { Statement } from '../../bills/src/statement/form.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { figuresIn } from '../../bills/src/statement/markup.js';
import { digitsOf } from '../../bills/src/statement/numbers.js';
import { statementPage } from '../../bills/src/statement/page.js';
import { pageFaults } from '../../bills/src/statement/pageFaults.js';
import { clientOf, faultsIn } from '../../rpc/test/methods/statements.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { stepsOf, sumTies } from '../../web/src/views/trade/steps.js';
import { collectBooks, listMemberTies } from '../src/prepaid/collect.js';
import { booksCsv, booksJson } from '../src/prepaid/export.js';
import { reconcile } from '../src/prepaid/reconcile.js';
import { RowMaker } from '../../operator/src/export/rows.js';
import { type Cell, TABLES } from '../../operator/src/export/tables.js';
import { describeTies } from '../src/invoices/words.js';
import { createTiedMarkets, runEveryEnding } from '../../operator/test/tiedMarkets.js';

const START = 100_000_000n;
const [FIRST, THIRD] = ['1970-01-01', '1970-01-03'];
const { view, village, town } = runEveryEnding();
const client = clientOf(view);
const known = knownGenesis(view.genesis, view.chainNowMs());
const findAccount = (name: string): string => printAccount(view.test.id(person(name)));
const build = (name: string, from: string, to = from) =>
  buildStatement(client, {
    account: findAccount(name),
    span: { from, to, zone: 'UTC' },
    withNeighbours: true,
  });

test('ties 7: a statement proves what went over a tie, however late it was decided', async () => {
  for (const [name, from, to, expected] of [
    ['ben', FIRST, FIRST, ['4.000', '0.600000', '0.040000', '0.000', '0.000000']],
    ['ben', THIRD, THIRD, ['2.000', '0.300000', '0.020000', '0.000', '0.000000']],
    ['anna', FIRST, FIRST, ['0.000', '0.000000', '0.000000', '6.000', '0.900000']],
    ['anna', THIRD, THIRD, ['0.000', '0.000000', '0.000000', '2.000', '0.300000']],
  ] as const) {
    const statement = await build(name, from, to);
    assert.equal(faultsIn(statement, known), '');
    const rows = statement.ties?.map((one) => [
      ...[one.boughtKwh, one.boughtMoney, one.fees, one.soldKwh, one.soldMoney],
    ]);
    assert.deepEqual(rows, [expected], `${name} on ${from}`);
    assert.deepEqual(statement.neighbours, []);
  }
  for (const name of ['anna', 'ben']) {
    const { sum } = await build(name, FIRST, THIRD);
    assert.equal(digitsOf(sum.total), view.test.balance(person(name)).available - START);
  }
});

test('a changed figure or a misplaced proof of a tie is found', async () => {
  const [own, earlier] = [await build('ben', THIRD), await build('ben', FIRST)];
  const [row, ends] = [own.ties?.[0], own.proof.ties?.[0]];
  const other = (await build('anna', THIRD)).proof.ties;
  const check = (ties: unknown, proofs: unknown = [ends]): string =>
    faultsIn({ ...own, ties, proof: { ...own.proof, ties: proofs } } as Statement, known);
  assert.equal(check([{ ...row, fees: '0.010000' }]), ' ties.0.fees');
  assert.equal(check([{ ...row, tie: 'hill' }]), ' ties.0.tie');
  for (const proofs of [[], [{ ...ends, first: '' }], [{ ...ends, first: ends?.last }], other])
    assert.match(check([row], proofs), /^BAD_PROOF proof\.ties/);
  assert.match(check([row], earlier.proof.ties), /^BAD_PROOF proof\.ties/);
  assert.match(check([row, row], [ends, ends]), /^BAD_PROOF proof\.ties/);
  const none = { account: '', name: '', boughtMoney: '0', soldKwh: '0', soldMoney: '0' };
  const checkNeighbours = (boughtKwh: string): string =>
    faultsIn({ ...own, neighbours: [{ ...none, boughtKwh }] }, known);
  assert.deepEqual(['0', '2'].map(checkNeighbours), ['', ' neighbours.boughtKwh']);
  for (const language of ['en', 'de', 'zh'] as const) {
    const page = statementPage(own, language);
    assert.match(figuresIn(page).get('ties.0.fees') ?? '', /^0[.,]02$/);
    const changed = page.replace(/(ties\.0\.boughtKwh">)2/, '$13');
    assert.equal(pageFaults(changed, own)[0]?.field, 'ties.0.boughtKwh');
  }
});

test('settlement 6.2: the books list each tie, and add up to zero on every day', async () => {
  const parameters = await client.call('chain_parameters', {});
  const read = async (from: string, to: string) => {
    const books = await collectBooks(client, { parameters, span: { from, to, zone: 'UTC' } });
    const reconciled = reconcile(books, parameters);
    assert.deepEqual([reconciled.residue, reconciled.residueWh], [0n, 0n]);
    return { books, json: booksJson(books, reconciled) };
  };
  await read(FIRST, FIRST);
  await read(THIRD, THIRD);
  const { books, json } = await read(FIRST, THIRD);
  for (const [region, balance] of [
    [village, '-1.200000'],
    [town, '0.900000'],
  ] as const) {
    const account = printAccount(region.account);
    const row = json.ties.find((one) => one.account === account);
    assert.deepEqual([row?.total, row?.balance], [balance, balance]);
    assert.match(booksCsv(json, 'en'), new RegExp(`Tie ${region.market}/valley,${account},`));
  }
  const money = { currency: 'CNY', moneyDecimals: 6 };
  assert.deepEqual(
    books.members.flatMap((one) => describeTies('en', listMemberTies(one), money)).sort(),
    [
      'The amounts include 6.000 kWh bought from another region over the tie valley, for ' +
        '0.90 CNY plus a fee of 0.06 CNY.',
      'The amounts include 8.000 kWh sold to another region over the tie valley, for 1.20 CNY.',
    ],
  );
});

test('the export has firm contracts as trades, and late ones as corrections', () => {
  const rows: Record<string, Cell | undefined>[] = [];
  const maker = new RowMaker({
    chainId: view.chain.chainId,
    markets: view.chain.markets,
    aheadMs: 0n,
    carried: { totals: [], payments: [] },
    emit: (table, cells) =>
      rows.push(Object.fromEntries(TABLES[table].map(([name], i) => [name, cells[i]]))),
  });
  for (let height = 1n; height <= view.tip().height; height++)
    for (const { lines } of view.receiptsOf(height) ?? [])
      maker.addReceipt({ height, time: 0n, lines: lines.flatMap((one) => readLine(one) ?? []) });
  const ben = findAccount('ben');
  assert.deepEqual(
    rows.filter(({ buyer }) => buyer === ben).map((row) => [row.period, row.seller]),
    [2n, 12n, 17n].map((period) => [period, printAccount(town.account)]),
  );
  assert.deepEqual(
    rows
      .filter((row) => row.account === ben && row.bought_wh === 2000n)
      .map((row) => [row.period, row.kind, row.quality]),
    [
      [2n, 'settlement', 'metered'],
      [12n, 'correction', 'metered'],
      [17n, 'correction', ''],
    ],
  );
});

test("ties 7.3: the home, account_bill and the period's story follow a late commit", async () => {
  const { view, town, accept, settle } = createTiedMarkets();
  const { call } = clientOf(view);
  const id = view.test.id(person('ben'));
  const account = printAccount(id);
  const market = view.chain.markets.find(({ id }) => id === 'town') ?? assert.fail();
  const readHome = () => billedIn(leavesAt(view), market, { period: 2n, account: id });
  const contract = accept(2n);
  settle(2n);
  assert.deepEqual([readHome()?.money, readHome()?.isUndecided], [-900_000n, true]);
  town.send(0n, town.decide('tieCommit', contract));
  const gain = view.test.balance(person('ben')).available - START;
  const { money, boughtWh, isUndecided } = readHome() ?? assert.fail();
  assert.deepEqual([money, boughtWh, isUndecided], [gain, 2000n, undefined]);
  const bill = await call('account_bill', {
    account,
    from: `${2n * PERIOD}`,
    to: `${3n * PERIOD}`,
  });
  assert.equal(netOf(amountsBy((name) => BigInt(bill[name]))), gain);
  const { entries } = await call('account_period', { account, market: 'town', period: '2' });
  const steps = stepsOf(entries, []).filter(({ name }) => name !== 'read');
  assert.deepEqual(
    steps.map(({ name, tells }) => [name, sumTies(steps, tells)]),
    [
      ['tieLocked', { income: 0, fees: 0 }],
      ['settled', { income: 0, fees: 0 }],
      ['corrected', { income: -300_000, fees: 20_000 }],
    ],
  );
});
