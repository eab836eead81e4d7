// `busbar import`: what is new, replaced and missing, and which value is in force.
import assert from 'node:assert/strict';
import { appendFileSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import * as fc from 'fast-check';
import type { IntervalFile, Quality } from '../../formats/src/intervals/series.js';
import { locateRegister } from '../../community/src/register/database.js';
import { Calendar, packSeries } from '../../community/src/importing/delivery.js';
import { LIVE_SOURCE, NO_VERSION, saveDelivery } from '../../community/src/register/values.js';
import { explain } from '../../messages/src/explanation.js';
import { importFile } from '../../community/src/importing/importFile.js';
import { addMember } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { FolderWatcher } from '../../community/src/inbox/watchFolder.js';
import { assertProperty } from '../../test/property.js';
import {
  createRegisterFolder,
  formatValues,
  QUARTER_MS,
  readMetered,
  SETTINGS,
  searchFiles,
} from './registerFolder.js';

const DAY = { from: '2026-03-31T22:00Z', count: 96, kwh: '0.25' };
const POINT = { id: 'AT001', direction: 'consumption' } as const;

function createCommunity(t: TestContext) {
  const folder = createRegisterFolder(t);
  const member = addMember(folder.register, { name: 'Member 1' }).id;
  savePoint(folder.register, { ...POINT, member });
  return { ...folder, member };
}

test('an import counts new, replaced and missing values; a repeat changes nothing', async (t) => {
  const { dir, register, write, run, json } = createCommunity(t);
  const first = write('a.csv', formatValues({ AT001: { ...DAY, count: 90 } }));
  const report = await json('import', first);
  assert.deepEqual([report.values.new, report.missing[0].intervals], [90, 6]);
  const second = write('b.csv', formatValues({ 'at 001': { ...DAY, kwh: '0.5' } }));
  const { out } = await run('import', second);
  assert.match(out, /90 values disagree.*\n6 new, 90 replaced, 0 unchanged, 0 outdated; 0 missing/);
  const dump = () => ['deliveries', 'sources'].map((name) => register.all(`SELECT * FROM ${name}`));
  const before = dump();
  const { values } = await json('import', second, first);
  assert.deepEqual(
    [values.new, values.replaced, values.unchanged, values.outdated],
    [0, 0, 96, 90],
  );
  assert.deepEqual(dump(), before);
  assert.equal(readMetered(register, 'AT001', '2026-04-01')?.microKwh[0], 500_000n);
  assert.equal(readdirSync(locateRegister(dir).sources).length, 2);
});

test('nothing of an unknown point is kept unless the operator says so', async (t) => {
  const { dir, register, write, json } = createCommunity(t);
  const file = write('a.csv', formatValues({ AT001: DAY, STRANGER9: DAY }));
  const { unknown, files } = await json('import', file);
  assert.deepEqual([unknown[0].id, files[0].isStored], ['STRANGER9', false]);
  assert.deepEqual(searchFiles(dir, 'STRANGER9'), []);
  assert.equal((await json('import', file, '--keep-unknown')).values.new, 96);
  assert.ok(readMetered(register, 'STRANGER9', '2026-04-01'));
});

test('days of 92 and 100 intervals are whole, and shorter values are summed', async (t) => {
  const { register, write, json } = createCommunity(t);
  const spring = { from: '2026-03-28T23:00Z', count: 92 * 3, kwh: '0.1', stepMs: 300_000 };
  const autumn = { from: '2026-10-24T22:00Z', count: 100, kwh: '0.3' };
  for (const [day, rows, count] of [
    ['2026-03-29', spring, 92],
    ['2026-10-25', autumn, 100],
  ] as const) {
    const report = await json('import', write('a.csv', formatValues({ AT001: rows })));
    assert.deepEqual([report.firstDay, report.lastDay, report.missing], [day, day, []]);
    assert.deepEqual(readMetered(register, 'AT001', day)?.microKwh, Array(count).fill(300_000n));
  }
});

test('a file that is refused leaves nothing, and does not stop the others', async (t) => {
  const { root, register, write, run } = createCommunity(t);
  write('in/a.csv', formatValues({ AT001: { ...DAY, stepMs: 3_600_000 } }));
  write('in/b.pdf', '%PDF-1.4');
  write('in/c.csv', formatValues({ AT001: DAY }));
  const { code, said, out } = await run('import', join(root, 'in'));
  assert.equal(code, 'FILE_FORMAT');
  assert.match(said, /a\.csv: AT001: the 60 minutes.*\n.*b\.pdf/);
  assert.match(out, /^96 new/m);
  assert.equal(register.all('SELECT 1 FROM sources').length, 1);
});

test('a file that is read again with other options replaces its first reading', async (t) => {
  const { register, write, json } = createCommunity(t);
  const file = write('a.csv', formatValues({ AT001: DAY }).replaceAll('Z,', ','));
  await json('import', file);
  assert.ok(readMetered(register, 'AT001', '2026-03-31'));
  await json('import', file, '--timezone', 'UTC');
  assert.equal(readMetered(register, 'AT001', '2026-03-31'), undefined);
});

test('the value in force does not depend on the order of arrival', async (t) => {
  const { register } = createCommunity(t);
  const value = { startMs: Date.parse(DAY.from), durationMs: QUARTER_MS };
  const options = { calendar: new Calendar(SETTINGS), keepUnknown: false, readerOptions: '' };
  const createImport = (versionMs: number | undefined, quality: Quality, microKwh: bigint) => {
    const values = [{ ...value, microKwh, quality }];
    const file: IntervalFile = {
      name: 'file',
      format: 'test',
      bytes: Buffer.from(`${microKwh}`),
      notes: [],
      series: [
        { point: POINT.id, direction: POINT.direction, quantity: 'metered', versionMs, values },
      ],
    };
    return () => importFile(register, file, options);
  };
  const storeLive = (microKwh: bigint): void => {
    const values = [{ ...value, microKwh, quality: 'provisional' as const }];
    const { days } = packSeries(new Calendar(SETTINGS), values, explain('errors.jobs.done'));
    for (const [day, data] of days)
      saveDelivery(
        register,
        { ...POINT, quantity: 'metered', day },
        { source: LIVE_SOURCE, versionMs: NO_VERSION, data },
      );
  };
  // From the lowest precedence to the highest.
  const ranked = [
    [9n, () => storeLive(9n)],
    [8n, createImport(undefined, 'provisional', 8n)],
    [7n, createImport(undefined, 'measured', 7n)],
    [6n, createImport(1000, 'measured', 6n)],
    [5n, createImport(2000, 'provisional', 5n)],
    [3n, createImport(2000, 'substitute', 3n)],
    [4n, createImport(2000, 'substitute', 4n)],
  ] as const;
  const orders = fc.array(fc.nat(ranked.length - 1), { minLength: 1 });
  const holds = fc.property(orders, (order) =>
    register.rehearse(() => {
      for (const index of order) ranked[index]?.[1]();
      const inForce = readMetered(register, 'AT001', '2026-04-01')?.microKwh[0];
      assert.equal(inForce, ranked[Math.max(...order)]?.[0]);
    }),
  );
  await assertProperty(holds, { numRuns: 50 });
});

test('a watched folder waits for files to be complete, and for their members', async (t) => {
  const { root, dir, register, member, write } = createCommunity(t);
  const text = formatValues({ AT001: DAY, AT002: DAY });
  const file = write('in/a.csv', text.slice(0, 500));
  write('in/b.csv.part', text);
  const watcher = new FolderWatcher(join(root, 'in'));
  const poll = async () => (await watcher.poll(register, {}))?.values.new;
  assert.equal(await poll(), undefined);
  appendFileSync(file, text.slice(500));
  assert.deepEqual([await poll(), await poll(), await poll()], [undefined, 96, undefined]);
  assert.equal(existsSync(locateRegister(dir).sources), false);
  savePoint(register, { id: 'AT002', direction: 'consumption', member });
  assert.deepEqual([await poll(), await poll()], [96, undefined]);
});
