// `busbar books`: the export against the balances of the chain, the grid's bill, and invoices
// against sums by hand.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import Papa from 'papaparse';
import { digitsOf } from '../../bills/src/statement/numbers.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { amountsBy } from '../../core/src/totals.js';
import { collectBooks } from '../../community/src/prepaid/collect.js';
import type { BooksJson } from '../../community/src/prepaid/export.js';
import { computeLines, listTaxes } from '../../community/src/prepaid/invoice.js';
import { reconcile } from '../../community/src/prepaid/reconcile.js';
import { listLineTerms } from '../../community/src/prepaid/terms.js';
import * as books from '../src/commands/books.js';
import { csvText } from '../../formats/src/files/csvOut.js';
import { community, DAY, NAMES, trade } from './community.js';

const LINES = listLineTerms({ vatPercent: '19', creditVatPercent: '19' }, 'en');
const FINED = {
  modules: { penalty: true, credit: true, reward: true, wheelingOn: true },
  params: { wheeling: { c1: '0.01' } },
};

test('settlement 6.2: the books are what the balances of all accounts moved by', async (t) => {
  const { node, run } = await community(t, [books], FINED);
  const { system } = run.chain.at.chain;
  const ids = { grid: system.grid, rewards: system.reward, reserve: system.reserve };
  const balances = () => Object.values(ids).map((id) => run.chain.balance(id).available);
  const [before, homes] = [balances(), run.homes.map((home) => run.available(home))];
  trade(run);
  const [csv, json] = [node.file('books.csv'), node.file('books.json')];
  const line = ['books', 'export', ...DAY, '--language', 'de', '--out', csv, json];
  const told = (await node.json(...line)) as unknown as BooksJson;
  assert.deepEqual(JSON.parse(readFileSync(json, 'utf8')), told);
  assert.deepEqual([digitsOf(told.residue), told.closed], [0n, false]);
  for (const [i, home] of run.homes.entries()) {
    const own = told.homes.find(({ name }) => name === NAMES[i]);
    assert.equal(digitsOf(own?.total ?? ''), run.available(home) - (homes[i] ?? 0n), home);
  }
  assert.deepEqual(told.homes[0]?.quality, {
    measured: 3,
    substituted: 0,
    corrected: 1,
    stalled: 0,
  });
  const { grid, fees, rewards, reserve } = told.counterparts;
  assert.deepEqual(
    [digitsOf(grid) + digitsOf(fees), digitsOf(rewards), digitsOf(reserve)],
    balances().map((now, i) => now - (before[i] ?? 0n)),
  );
  assert.ok([fees, rewards].every((one) => digitsOf(one) !== 0n));

  const rows = Papa.parse<string[]>(readFileSync(csv, 'utf8').trim(), { delimiter: ';' }).data;
  const total = rows[0]?.findIndex((title) => title.startsWith('Summe')) ?? -1;
  const column = rows.slice(1).map((row) => digitsOf((row[total] ?? '').replace(',', '.')));
  assert.equal(
    column.slice(NAMES.length).reduce((a, b) => a + b),
    0n,
  );
  const names = rows.slice(1, 1 + NAMES.length).map(([name]) => name);
  assert.deepEqual(names.sort(), ["'=Sun", ...NAMES.slice(1)].sort());
  assert.equal(await node.refused(...line), 'USAGE', 'no file is overwritten');
  assert.equal(await node.refused('books', 'export', '--day', '1970-01-05'), 'NOT_FOUND');
});

test('a home that is left out leaves a residue', async (t) => {
  const { node, run } = await community(t, [books]);
  trade(run);
  const client = clientOf(node.view);
  const parameters = await client.call('chain_parameters', {});
  const span = { from: '1970-01-01', to: '1970-01-01', zone: 'UTC' };
  const all = await collectBooks(client, { parameters, span });
  const members = all.members.filter(({ name }) => name !== NAMES[0]);
  const { residue, residueWh } = reconcile({ ...all, members }, parameters);
  assert.deepEqual([residue, residueWh], [-120_000n * 200n, -120_000n]);
});

test('the bill of the grid company agrees within its rounding, or is named', async (t) => {
  const { node, run } = await community(t, [books]);
  trade(run);
  const grid = (...more: string[]) =>
    node.run(['books', 'grid', ...DAY, '--dir', node.dir, ...more]);
  // 201 kWh used and 170 fed in, of which 120 went from neighbour to neighbour.
  const bill = ['--import', '81', '--export', '50,4', '--charged', '24,30', '--credited', '4'];
  assert.equal((await grid(...bill, '--tolerance', '0')).code, undefined);
  const dearer = await grid('--import', '81', '--charged', '25.11');
  assert.deepEqual(
    [dearer.code, /charged for energy:/.test(dearer.message)],
    ['CHECK_FAILED', true],
  );
  assert.match(dearer.out, /24\.30 +25\.11 +0\.81 +differs/);
  assert.equal((await grid('--charged', '1,234')).code, 'AMOUNT_GRAMMAR');
});

test('an invoice adds up as printed, with taxes inside and on top', () => {
  const figures = { boughtWh: 120_000n, importWh: 180_000n, boughtMoney: 24_005_000n };
  const more = { gridCharge: 18_000_000n, reward: 1_004_999n, soldMoney: 5_960_000n };
  const sum = { ...amountsBy(() => 0n), periods: 1n, ...figures, ...more };
  const lines = computeLines({ vat: 'liable', sum }, LINES, 6);
  assert.deepEqual(
    lines.map(({ amount }) => amount),
    [2401n, 1800n, -596n, -100n],
  );
  // 42.01 x 19 / 119 and 5.96 x 19 / 100.
  assert.deepEqual(
    listTaxes(lines).map(({ base, amount }) => [base, amount]),
    [
      [4201n, 671n],
      [-596n, -113n],
    ],
  );
});

test('who paid neighbours for more than it used has no energy below 0 from the grid', () => {
  const sum = { ...amountsBy(() => 0n), periods: 1n, importWh: 6000n, boughtWh: 10_000n };
  const lines = computeLines({ vat: 'private', sum: { ...sum, soldWh: 1000n } }, LINES, 6);
  assert.deepEqual(
    lines.filter(({ wh = 0n }) => wh < 0n),
    [],
  );
});

test('no part of a name is a formula, at whichever mark a spreadsheet parts the cells', () => {
  for (const language of ['en', 'de'] as const) {
    const text = csvText(
      [
        ['1', 'a,=1+1,b'],
        ['2', 'a; @A1;b'],
        ['3', 'a\t-1\tb'],
      ],
      language,
    );
    const cells = text.split(/[,;\t]/);
    assert.deepEqual(
      cells.filter((cell) => /^\s*[=+@-]/.test(cell)),
      [],
    );
  }
});
