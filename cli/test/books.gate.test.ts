// `busbar books`: the export against the balances of the chain, the grid's bill, and invoices
// against sums by hand.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import Papa from 'papaparse';
import { digitsOf } from '../../bills/src/statement/numbers.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { amountsBy } from '../../core/src/totals.js';
import { PERIOD } from '../../state/test/harness.js';
import { collectBooks } from '../../community/src/prepaid/collect.js';
import type { BooksJson } from '../../community/src/prepaid/export.js';
import { invoiceOf } from '../../community/src/prepaid/invoice.js';
import { reconcile } from '../../community/src/prepaid/reconcile.js';
import { readTemplate } from '../../community/src/prepaid/template.js';
import * as books from '../src/commands/books.js';
import * as members from '../src/commands/members.js';
import { csvText } from '../../formats/src/files/csvOut.js';
import { community, DAY, moveIn, NAMES, trade } from './community.js';

const TEMPLATE = join('examples', 'books', 'invoice.toml');
const DAYS_LATER_MS = 49n * 3_600_000n;
const JANUARY = { feeDays: [...Array(31).keys()], vat: 'private' } as const;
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
  const more = { gridCharge: 18_000_000n, reward: 1_004_999n };
  const sum = { ...amountsBy(() => 0n), periods: 1n, ...figures, ...more };
  const { lines, taxes, total, settled, due } = invoiceOf(
    { ...JANUARY, sum },
    readTemplate(TEMPLATE),
    6,
  );
  assert.deepEqual(
    lines.map(({ amount }) => amount),
    [2401n, 1800n, -100n, 246n, 350n],
  );
  // 42.01 x 19 / 119 and 5.96 x 19 / 100.
  assert.deepEqual(
    taxes.map(({ base, amount }) => [base, amount]),
    [
      [4201n, 671n],
      [596n, 113n],
    ],
  );
  assert.deepEqual([total, settled, due], [4810n, 4101n, 709n]);
});

test('who paid neighbours for more than it used has no energy below 0 from the grid', () => {
  const sum = { ...amountsBy(() => 0n), periods: 1n, importWh: 6000n, boughtWh: 10_000n };
  const { lines } = invoiceOf(
    { ...JANUARY, sum: { ...sum, soldWh: 1000n } },
    readTemplate(TEMPLATE),
    6,
  );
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

test('invoices are written once, of days that are over, and names stay text', async (t) => {
  const { node, run } = await community(t, [books]);
  trade(run);
  const [out, template] = [node.file('invoices'), node.file('invoice.toml')];
  const sound = readFileSync(TEMPLATE, 'utf8');
  const line = ['books', 'invoices', ...DAY, '--template', template, '--out', out];
  const wrong: readonly (readonly [string, string, RegExp])[] = [
    ['settled = "penalties"', 'settled = "fees"', /settled = "fees", not 2/],
    ['"3.50"', '"3.50 EUR"', /line number 9 price: 3.50 EUR/],
    ['{from}-{n}', '{from}', /number: must contain \{n\}/],
    ['"Invoice"', 'Invoice', /line \d+/],
  ];
  for (const [right, typed, says] of wrong) {
    writeFileSync(template, sound.replace(right, typed));
    const { code, message } = await node.run([...line, '--dir', node.dir]);
    assert.deepEqual([code, says.test(message)], ['FILE_FORMAT', true], message);
  }
  const saved = `\uFEFF${sound}"000000000002" = "Roof\\n<i>Lane</i> 3"\n"=Sun" = "Hill 1"\n`;
  writeFileSync(template, saved.replaceAll('\n', '\r\n'));
  assert.equal(await node.refused(...line), 'NOT_READY');
  node.view.block(DAYS_LATER_MS);
  assert.equal(await node.refused(...line), 'NOT_READY', 'no later period is settled');
  run.deliver(DAYS_LATER_MS / PERIOD + 1n, {});
  const { invoices } = (await node.json(...line, '--first', '7')) as {
    readonly invoices: readonly Readonly<Record<'name' | 'number' | 'file' | 'due', string>>[];
  };
  assert.deepEqual(readdirSync(out).sort(), [...invoices.map(({ file }) => file), 'invoices.csv']);
  assert.equal(invoices[0]?.number, '1970-01-01-0007');
  const pageOf = (name?: string): string =>
    readFileSync(join(out, invoices.find((one) => one.name === name)?.file ?? ''), 'utf8');
  assert.match(pageOf(NAMES[1]), /Shade; &lt;b&gt;"x"/);
  // The levy of 2.46 and one day's fee of 0.11, with 19 % on top.
  assert.match(pageOf(NAMES[1]), /Still to pay<\/bdi>.*<td>3\.06</);
  assert.match(pageOf('Roof'), /&lt;i&gt;Lane/);
  assert.doesNotMatch(pageOf('=Sun'), /Hill 1/, 'a home can take any nickname');
  assert.equal(await node.refused(...line), 'USAGE');
});

test('an invoice takes name and address from the member register', async (t) => {
  const { node, run } = await community(t, [books, members]);
  trade(run);
  moveIn(run);
  const details = ['name=Member 1', 'address=<b>Road\\nTown', `account=${node.idOf('heir')}`];
  await node.json('members', 'edit', 'new', ...details);
  const out = node.file('invoices');
  await node.json('books', 'invoices', ...DAY, '--template', TEMPLATE, '--out', out);
  const file = readdirSync(out).find((name) => name.endsWith('Member-1.html')) ?? '';
  assert.match(readFileSync(join(out, file), 'utf8'), /Member 1.*<br>.*&lt;b&gt;Road.*<br>.*Town/);
});

test('the address of a meter is not on the invoices of two homes that had it', async (t) => {
  const { node, run } = await community(t, [books]);
  trade(run);
  moveIn(run);
  const [out, template] = [node.file('invoices'), node.file('invoice.toml')];
  const line = ['books', 'invoices', ...DAY, '--template', template, '--out', out];
  writeFileSync(template, `${readFileSync(TEMPLATE, 'utf8')}"000000000003" = "Coal"\n`);
  const { message } = await node.run([...line, '--dir', node.dir]);
  assert.match(
    message,
    /meter 000000000003 belonged to both bb1\w+ and bb1\w+: give their addresses by/,
  );
  writeFileSync(template, `"${node.idOf('heir')}" = "Heir"\n`, { flag: 'a' });
  await node.json(...line);
});
