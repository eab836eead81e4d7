// Imports that are taken back, before and after their days are closed.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { listAuditEntries } from '../../community/src/access/auditLog.js';
import { locateRegister } from '../../community/src/register/database.js';
import { listHolders, savePoint } from '../../community/src/register/points.js';
import { findFirstShareDay } from '../../community/src/register/settings.js';
import { FolderWatcher } from '../../community/src/inbox/watchFolder.js';
import { withdrawImports } from '../../community/src/sharing/withdrawImports.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { createCommunity, formatCurve } from './importCommunity.js';
import { QUARTER_MS, searchFiles } from './registerFolder.js';
import { formatRows, listAmounts, SharingCommunity } from './sharingCommunity.js';

test('a withdrawal is previewed, holds against a folder, and is undone by name', async (t) => {
  const { root, dir, register, write, run, json, sumWh, listFaults } = createCommunity(t);
  write('in/a.csv', formatCurve({ day: '2026-05-01', kwh: () => 1 }));
  const wrong = write('in/b.csv', formatCurve({ day: '2026-05-01', days: 2, kwh: () => 2 }));
  await json('import', join(root, 'in'));
  const [{ id, name, points, days, values }] = (await json('import', '--list', '1')).imports;
  assert.deepEqual([id, name, points, days, values], [2, wrong, 1, 2, 192]);
  const preview = await run('import', '--withdraw', '2');
  assert.match(preview.out, /96 restored from other imports, 96 missing/);
  assert.equal((await run('import', '--withdraw', '2,9', '--yes')).code, 'NOT_FOUND');
  assert.deepEqual([preview.code, sumWh('P1')], ['CHECK_FAILED', 384_000]);
  await json('import', '--withdraw', '2', '--yes');
  assert.equal(listAuditEntries(register)[0]?.details, 'imports 2');
  assert.equal(readdirSync(locateRegister(dir).sources).length, 1);
  const watcher = new FolderWatcher(join(root, 'in'));
  assert.equal(
    (await watcher.poll(register, {})) ?? (await watcher.poll(register, {}))?.values.new,
    0,
  );
  assert.match((await run('import', join(root, 'in'), '--unit', 'kWh')).out, /was withdrawn/);
  assert.deepEqual([sumWh('P1'), listFaults()], [96_000, []]);
  await json('import', wrong);
  assert.deepEqual([sumWh('P1'), listFaults()], [384_000, []]);
});

test('withdrawn shares no longer begin the days as delivered', (t) => {
  const { register, importText } = createCommunity(t);
  for (const day of ['2026-05-01', '2026-05-03'])
    importText(formatRows([{ day, point: 'P1', kwh: {}, quantity: 'shared' }], QUARTER_MS));
  withdrawImports(register, [1]);
  assert.equal(findFirstShareDay(register), parseDay('2026-05-03'));
  withdrawImports(register, [2]);
  assert.equal(findFirstShareDay(register), undefined);
});

test('erasure finds the name of a withdrawn file', async (t) => {
  const { dir, write, json } = createCommunity(t);
  await json('import', write('Quenzel.csv', formatCurve({ day: '2026-05-01', kwh: () => 1 })));
  await json('import', '--withdraw', '1', '--yes');
  await json('members', 'erase', 'M1', '--yes');
  assert.deepEqual(searchFiles(dir, 'Quenzel'), []);
});

test('a closed day is corrected after a withdrawal, but is left with no gap', async (t) => {
  const community = await SharingCommunity.start({ members: [['roofG'], ['flat']] });
  t.after(() => community.stop());
  const { register } = community;
  const [day, next] = ['2025-05-01', '2025-05-02'];
  community.import(
    ...[day, next].flatMap((one) => [
      { day: one, point: 'roofG', kwh: { 12: '10' } },
      { day: one, point: 'flat', kwh: { 12: '4' } },
    ]),
  );
  community.import({ day, point: 'flat', kwh: { 12: '9' }, version: '2025-07-01T00:00:00Z' });
  assert.deepEqual(listAmounts(await community.close(day)), ['M1 invoice -90', 'M2 invoice 180']);
  register.rehearse(() => {
    register.run('UPDATE runs SET isClosed = 0');
    assert.throws(() => withdrawImports(register, [2]), /run 1 is being closed/);
  });
  assert.throws(() => withdrawImports(register, [1]), /roofG was billed for 2025-05-01/);
  // No import could fill a day that the point has left, and its correction needs no values.
  register.rehearse(() => {
    const [roof] = listHolders(register, 'roofG');
    savePoint(register, { ...(roof ?? assert.fail()), firstDay: parseDay(next) });
    assert.deepEqual(withdrawImports(register, [1]).closedDays, [day]);
  });
  assert.deepEqual(withdrawImports(register, [2]).closedDays, [day]);
  assert.equal((await community.verifyBills()).length, 2);
  const pending = await community.audit();
  assert.deepEqual([pending.faults, pending.checked.files], [[], 2]);
  assert.match(pending.unchecked.join(), /await their correction \(2025-05-01\)/);
  const amounts = ['M1 invoice -40', 'M2 invoice 80', 'M1 correction 50', 'M2 correction -100'];
  assert.deepEqual(listAmounts(await community.close(next)), amounts);
  const { faults, unchecked } = await community.audit();
  assert.deepEqual([faults, unchecked], [[], []]);
});
