// Statements: made from a chain by its answers, checked by its genesis file alone. One changed
// digit anywhere is found and named; so is a proof of another time. What others typed stays text.
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { before, test } from 'node:test';
import { build } from 'esbuild';
import { sha256 } from '../../../core/src/hash.js';
import { checkStatement, type KnownGenesis } from '../../../bills/src/statement/check.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import { embeddedIn } from '../../../bills/src/statement/markup.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { statementPage } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import { monthOf, rowsOf } from '../../../bills/src/statement/span.js';
import { statementCsv } from '../../../bills/src/statement/table.js';
import { chooseFormat } from '../../../state/test/harness.js';
import { DAY, faultsIn, made, TYPED } from './statements.js';

let statement: Statement;
let known: KnownGenesis;

before(async () => {
  ({ built: statement, known } = await made());
});

test('a statement tells what was used, from whom, and for how much; all of it is proved', () => {
  const { faults, signers } = checkStatement(statement, known);
  assert.deepEqual({ faults, signers }, { faults: [], signers: 1 });
  const { sum, neighbours, rows, settledUntil } = statement;
  // 5.8 kWh at 0.20 from one neighbour, 2 kWh at 0.30 from the grid.
  assert.deepEqual(
    [sum.importKwh, sum.boughtKwh, sum.boughtMoney, sum.gridCharge, sum.total, sum.saved],
    ['7.800', '5.800', '1.160000', '0.600000', '-1.760000', '0.580000'],
  );
  assert.deepEqual(
    neighbours.map(({ boughtKwh, boughtMoney }) => [boughtKwh, boughtMoney]),
    [['5.800', '1.160000']],
  );
  assert.equal(rows.length, 24);
  assert.equal(settledUntil, `${DAY}T02:45`);
});

test('a chain of older rules tells the same, and says that nothing proves it', async () => {
  const old = await made(chooseFormat(3));
  assert.deepEqual(old.built.sum, statement.sum);
  assert.deepEqual(old.built.rows, statement.rows);
  assert.equal(old.built.settledUntil, statement.settledUntil);
  assert.match(faultsIn(old.built, old.known), /^BAD_PROOF this statement is unverified/);
});

const changed = (text: string, at: number): string =>
  `${text.slice(0, at)}${(Number(text[at]) + 1) % 10}${text.slice(at + 1)}`;

/** Every text of it with a digit, but for proofs, with one digit changed. */
function* forgeries(value: unknown, path: readonly string[] = []): Generator<[string, unknown]> {
  if (typeof value === 'string') {
    const at = value.search(/\d(?!.*\d)/);
    if (at >= 0) yield [path.join('.'), changed(value, at)];
    return;
  }
  for (const [name, inner] of Object.entries(value as object)) {
    if (name === 'proof') continue;
    for (const [where, forged] of forgeries(inner, [...path, name])) {
      const copy = Array.isArray(value) ? [...value] : { ...(value as object) };
      yield [where, Object.assign(copy, { [name]: forged })];
    }
  }
}

test('one changed digit in any field is found and named', () => {
  const all = [...forgeries(statement)];
  assert.ok(all.length > 300, `${all.length} fields`);
  for (const [path, forged] of all) {
    const names = path.split('.');
    const found = faultsIn(forged, known);
    const field = path === 'form' || path === 'community.chainId' ? '' : (names.at(-1) as string);
    const row = names[0] === 'rows' && field !== 'of' ? statement.rows[Number(names[1])]?.of : '';
    const isNamed = names[0] === 'span' ? /span|time/.test(found) : found.includes(field);
    assert.ok(found !== '' && isNamed && found.includes(row ?? ''), `${path}: "${found}"`);
  }
});

test('changed proofs, and true ones of another time, prove nothing', () => {
  const [mark] = statement.proof.marks;
  assert.ok(mark);
  const lines = (change: (lines: string[]) => void): Statement => {
    const copy = [...mark.lines];
    change(copy);
    return { ...statement, proof: { ...statement.proof, marks: [{ ...mark, lines: copy }] } };
  };
  const flip = lines((all) => {
    all[24] = changed(all[24] as string, (all[24] as string).search(/\d{9}/));
  });
  assert.match(faultsIn(flip, known), /^BAD_PROOF/);
  const late = lines((all) => {
    all[1] = all[2] as string;
  });
  assert.match(faultsIn(late, known), /^BAD_PROOF.*T00:00/);
});

test('the hash of one header is enough, and of another one it is not', () => {
  const { hash } = checkStatement(statement, known);
  assert.equal(faultsIn(statement, { header: hash }), '');
  const [row] = statement.rows;
  const forged = {
    ...statement,
    rows: [{ ...row, total: '1.000000' }, ...statement.rows.slice(1)],
  };
  assert.match(faultsIn(forged, { header: hash }), /T00:00 total/);
  assert.match(faultsIn(statement, { header: sha256(hash) }), /^NOT_FOUND/);
});

test('a page carries its statement; what others typed is text, and its numbers are checked', () => {
  for (const language of ['en', 'de', 'zh'] as const) {
    const page = statementPage(statement, language);
    assert.ok(!page.includes(TYPED) && page.includes('&lt;script&gt;alert(1)'));
    assert.deepEqual(JSON.parse(embeddedIn(page) ?? ''), statement);
    assert.deepEqual(pageFaults(page, statement), []);
    const sum = written(statement.sum.total, 2, language);
    const [fault] = pageFaults(page.replace(`>${sum}<`, `>${changed(sum, 1)}<`), statement);
    assert.deepEqual([fault?.field, fault?.proved], ['total.sum', sum]);
  }
});

test('a page says in a sentence what was used and where the amount went', () => {
  const text = statementPage(statement, 'en').replace(/<[^>]*>/g, '');
  assert.ok(text.includes('Your home used 7.8 kWh from outside, 5.8 of them from neighbours.'));
  assert.ok(!text.includes('It sold'));
  assert.match(text, /The amount has been taken from your account at &lt;script/);
});

test('a table opens right in spreadsheets of both kinds', () => {
  const currency = { ...statement, community: { ...statement.community, currency: 'a"b;c' } };
  const [english, german] = [statementCsv(currency, 'en'), statementCsv(currency, 'de')];
  const cell = (csv: string, between: string) => csv.split('\r\n')[1]?.split(between)[2];
  assert.deepEqual([cell(english, ','), cell(german, ';')], ['1.500', '1,500']);
  assert.match(german, /"an Nachbarn gezahlt \(a""b;c\)"/);
});

test('days and months begin at midnight of their zone, also where clocks leap', () => {
  const hours = (day: string, zone: string) => rowsOf({ from: day, to: day, zone }).length;
  assert.deepEqual(
    [hours('2026-03-29', 'Europe/Berlin'), hours('2026-10-25', 'Europe/Berlin')],
    [23, 25],
  );
  assert.equal(hours('2026-10-04', 'Australia/Sydney'), 23);
  const october = rowsOf({ ...monthOf('2026-10'), zone: 'Europe/Berlin' });
  assert.equal(october.length, 31);
  assert.equal(new Date(october.at(-1)?.toMs ?? 0).toISOString(), '2026-10-31T23:00:00.000Z');
  const year = rowsOf({ from: '2026-01-01', to: '2026-12-31', zone: 'Asia/Shanghai' });
  assert.deepEqual([year.length, year[11]?.of], [12, '2026-12']);
  for (const [from, to] of [
    ['2026-02-30', '2026-03-01'],
    ['2026-03-02', '2026-03-01'],
  ])
    assert.throws(() => rowsOf({ from: from ?? '', to: to ?? '', zone: 'UTC' }), { code: 'USAGE' });
});

test('a page that checks statements is small', async () => {
  const entry = fileURLToPath(new URL('../../../bills/src/statement/check.js', import.meta.url));
  const { outputFiles, metafile } = await build({
    ...{ entryPoints: [entry], bundle: true, minify: true, write: false, metafile: true },
    ...{ format: 'esm', platform: 'browser', target: 'es2022', logLevel: 'error' },
  });
  assert.deepEqual(
    Object.keys(metafile.inputs).filter((path) => /node_modules\/zod|\/state\//.test(path)),
    [],
  );
  const [bundle] = outputFiles;
  assert.ok(
    gzipSync(bundle?.contents ?? '').length < 48_000,
    `${gzipSync(bundle?.contents ?? '').length} bytes`,
  );
});
