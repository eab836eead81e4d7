// `busbar verify` on bills of energy sharing: valid ones, changed and damaged ones, and --against.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { printFixed } from '../../core/src/decimal.js';
import type { Bill } from '../../bills/src/sharing/bill.js';
import type { FileSeries } from '../../bills/src/sharing/compare.js';
import { renderBill } from '../../bills/src/sharing/page.js';
import { LANGUAGES } from '../../bills/src/statement/words.js';
import {
  createCorrection,
  createDownload,
  type Draft,
  FIRST_DAY,
  GENESIS,
  NOON,
  Operator,
} from '../../bills/test/operator.js';
import * as verifyCommand from '../src/commands/verify.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-bill-'));
after(() => rmSync(dir, { recursive: true }));

function write(name: string, content: string | object): string {
  const file = join(dir, name);
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  return file;
}

const operator = new Operator().close({
  invoices: (drafts) => drafts.push(createCorrection(drafts[0] as Draft, -150n)),
});
const [bill, prosumer, , , correction] = (await operator.issue(operator.drafts, 123n)) as Bill[] &
  Record<0 | 1 | 4, Bill>;
const genesis = write('genesis.json', GENESIS);

const verify = (content: string | object, ...more: string[]) =>
  runCommand([verifyCommand], ['verify', write('bill', content), '--genesis', genesis, ...more]);

type Value = FileSeries['values'][number];

function writeDownload(change: (values: Value[]) => Value[], name?: string): string {
  const series = createDownload(1);
  const rows = change(series.flatMap(({ values }) => values)).map(({ startMs, microKwh }) => [
    ...[new Date(startMs).toISOString(), name ?? series[0]?.point],
    ...['consumption', printFixed(microKwh, 6)],
  ]);
  return write('download.csv', ['ts,point,direction,kwh', ...rows].join('\n'));
}

test('a bill is valid as JSON, and as a page in each language', async () => {
  const { code, out } = await verify(bill);
  assert.equal(code, undefined);
  // 6 kWh at 0.12, 9 kWh at 0.17, a fee of 0.10 for 3 days, and 20 % VAT.
  assert.match(out, /^total +issued over 3\.06 EUR$/m);
  assert.match(out, /^valid /m);
  for (const language of LANGUAGES) {
    const html = renderBill(prosumer, language);
    assert.ok(!html.includes('<community>'), 'names stay text');
    assert.equal(JSON.parse((await verify(html, '--json')).out).valid, true, language);
  }
  assert.match(renderBill(prosumer), /community&gt;<\/bdi> pays you/);
});

test('a trusted header replaces the genesis file; another chain proves nothing', async () => {
  const args = ['verify', write('bill', bill), '--header'];
  const trusted = await runCommand([verifyCommand], [...args, toHex(operator.view.tip().hash)]);
  assert.match(trusted.out, /^not proved which prices are retroactive.*\nvalid /m);
  assert.equal((await runCommand([verifyCommand], [...args, '00'.repeat(32)])).code, 'NOT_FOUND');
  const other = write('other.json', { ...GENESIS, name: 'other' });
  assert.equal((await verify(bill, '--genesis', other)).code, 'WRONG_CHAIN');
});

test('a correction in the first run has nothing to correct', async () => {
  const { code, out } = await verify(renderBill(correction));
  assert.equal(code, 'BAD_PROOF');
  assert.match(
    out,
    /issued over 1\.50 EUR in your favour[\s\S]*wrong +the correction names no earlier run/,
  );
  const download = writeDownload((values) => values);
  assert.equal((await verify(correction, '--against', download)).code, 'NOT_FOUND');
});

test('a changed word or a removed note in the page is named', async () => {
  const html = renderBill(bill);
  const { code, out } = await verify(html.replace('You pay <', 'You owe <'));
  assert.equal(code, 'BAD_PROOF');
  assert.match(out, /^wrong +the page shows "You owe ", but its data give "You pay "$/m);
  assert.doesNotMatch(out, /^valid/m);
  const bare = await verify(html.replace(/<li>.*?<\/li>/, ''), '--json');
  assert.equal(JSON.parse(bare.out).faults[0].check, 'page');
});

test('no field of a bill can change unnoticed, and none causes a crash', async () => {
  const unproved = /^(savingCents|proof\.hops\.\d+\.(set\.\d+\.id|beaconListRoot))$/;
  const listPaths = (value: unknown, path: readonly string[]): (readonly string[])[] =>
    typeof value === 'string'
      ? [path]
      : Object.entries(value as object)
          .filter(([name]) => !/^[1-9]/.test(name))
          .flatMap(([name, inner]) => listPaths(inner, [...path, name]));
  for (const path of listPaths(bill, []).filter((one) => !unproved.test(one.join('.')))) {
    const copy = JSON.parse(JSON.stringify(bill));
    const parent = path.slice(0, -1).reduce((inner, name) => inner[name], copy);
    const name = path.at(-1) as string;
    parent[name] = parent[name].replace(/.?$/, (last: string) => (last === '1' ? '2' : '1'));
    assert.notEqual((await verify(copy)).code, undefined, path.join('.'));
  }
  assert.equal((await verify(renderBill(bill).slice(0, -2000))).code, 'FILE_FORMAT');
});

test('--against names the intervals that differ, whatever the file calls the point', async () => {
  const same = await verify(
    bill,
    '--against',
    writeDownload((values) => values),
  );
  assert.match(same.out, /71 of 71 intervals, of which 0 differ\n[\s\S]*agrees with your file\n/);
  const lowered = writeDownload(
    (values) => values.map((one, i) => (i === NOON ? { ...one, microKwh: 5_500_000n } : one)),
    'home',
  );
  const { code, out } = await verify(bill, '--against', lowered);
  assert.equal(code, 'CHECK_FAILED');
  assert.match(out, /^differs +2025-03-29T12:00\+01:00: the bill has 6 kWh, your file 5\.5 kWh$/m);
});

test('--against adds up a finer file, reports partial cover, and refuses none', async () => {
  const quarters = writeDownload((values) =>
    values.slice(0, 24).flatMap((one) =>
      [0, 1, 2, 3].map((i) => ({
        ...one,
        startMs: one.startMs + i * 900_000,
        microKwh: one.microKwh / 4n,
      })),
    ),
  );
  const { out } = await verify(bill, '--against', quarters);
  assert.match(out, /24 of 71 intervals, of which 0 differ\n[\s\S]*as far as that covers it/);
  const later = writeDownload((values) =>
    values.map((one) => ({ ...one, startMs: one.startMs + 10 * 86_400_000 })),
  );
  assert.match((await verify(bill, '--against', later)).message, /^nothing was compared/);
  assert.equal((await verify({}, '--against', later)).code, 'USAGE');
});

test('a late index and an interval that shows the member are noted on the page', async () => {
  const late = new Operator();
  const publish = late.publishIndex.bind(late);
  late.publishIndex = () => undefined;
  late.close({
    late: () => publish(8000n, FIRST_DAY - 1),
    readings: (days) => days[0]?.points[0]?.metered.fill(1000n, 0, 2),
  });
  const [exposed] = (await late.issue(late.drafts.slice(0, 1))) as [Bill];
  const html = renderBill(exposed);
  assert.match(html, /Retroactive index: prices of "spot" were published on 3 April 2025/);
  assert.match(html, /In at least 2 intervals, fewer than three members/);
  assert.equal((await verify(html)).code, undefined);
});
