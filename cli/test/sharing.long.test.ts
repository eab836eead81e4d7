// The operator's side of energy sharing, from imported files to verified bills. The amounts are
// computed by hand: members buy at 20 cents and sell at 10.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { eraseMember } from '../../community/src/office/erase.js';
import { selectMember } from '../../community/src/office/editMember.js';
import { addMember, updateMember } from '../../community/src/register/members.js';
import { listHolders, savePoint } from '../../community/src/register/points.js';
import { describeFinding } from '../../community/src/sharing/days.js';
import { listRuns, listTouchedDays } from '../../community/src/sharing/frozen.js';
import { listInvoices } from '../../community/src/sharing/invoices.js';
import { previewMember, readStatus } from '../../community/src/sharing/status.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import {
  type CommunityOptions,
  type DayRows,
  FLAT_TARIFF,
  listAmounts,
  SharingCommunity,
} from './sharingCommunity.js';

const [DAY_1, DAY_2, DAY_3] = ['2025-03-29', '2025-03-30', '2025-03-31'];
const LATER = '2025-07-01T00:00:00Z';
const STREET = [['roofG'], ['flatC'], ['shopC']];

async function start(t: TestContext, options: Partial<CommunityOptions> = {}) {
  const community = await SharingCommunity.start({ members: STREET, ...options });
  t.after(() => community.stop());
  return community;
}

/** The kWh of roof, flat and shop at noon. */
const createDay = (day: string, ...kwh: readonly string[]): DayRows[] =>
  STREET.flat().map((point, i) => ({ day, point, kwh: { 12: kwh[i] ?? '0' } }));

test('late-grid-data: the roof counts in full, however late its values come', async (t) => {
  const community = await start(t);
  const [roof, ...others] = createDay(DAY_1, '1', '1') as [DayRows, ...DayRows[]];
  community.import(...others);
  await assert.rejects(community.close(DAY_1), {
    code: 'CHECK_FAILED',
    message: /missing at roofG \(generation\): 24 intervals, 2025-03-29T00:00\+01:00 /,
  });
  const { node } = community;
  const close = ['sharing', 'close', '--to', DAY_1, '--key', node.file('centre.json')];
  assert.match((await node.run([...close, '--dir', node.dir])).message, /--allow-gaps/);
  assert.deepEqual(listRuns(community.register), []);
  community.import({ ...roof, quality: 'provisional' });
  await assert.rejects(community.close(DAY_1, { allowGaps: true }), /provisional at roofG/);
  community.import(roof);
  assert.equal((await community.close(DAY_1)).sharedMicroKwh, 1_000_000n);
});

test('own-netting: each direction is a point of its own', async (t) => {
  const members = [['roofG', 'roofC'], ['flatC']];
  const community = await start(t, { members, intervalMs: 900_000 });
  const kwh = { roofG: '0.6', roofC: '0.4', flatC: '0.4' };
  community.import(
    ...Object.entries(kwh).map(([point, one]) => ({ day: DAY_2, point, kwh: { 48: one } })),
  );
  const { findings } = await community.close(DAY_2);
  const bills = (await community.verifyBills()).map(({ books }) => books.bill.invoice);
  assert.deepEqual(
    bills.map(({ boughtMicroKwh, soldMicroKwh }) => `${boughtMicroKwh} ${soldMicroKwh}`),
    ['300000 600000', '300000 0'],
  );
  assert.deepEqual(findings, []);
});

test('a replaced value corrects every affected member once, at the old prices', async (t) => {
  const community = await start(t);
  const { register, node } = community;
  community.import(...[DAY_1, DAY_2, DAY_3].flatMap((day) => createDay(day, '10', '10', '10')));
  const usual = ['M1 invoice -100', 'M2 invoice 100', 'M3 invoice 100'];
  assert.deepEqual(listAmounts(await community.close(DAY_1)), usual);
  const sums = await community.actor.client.call('sharing_day', {
    market: 'share',
    day: String(parseDay(DAY_1)),
  });
  community.import({ day: DAY_1, point: 'flatC', kwh: { 12: '30' }, version: LATER });
  assert.deepEqual(readStatus(register).pendingCorrections, [{ day: DAY_1, points: ['flatC'] }]);
  assert.match((await community.audit()).unchecked.join(), /await their correction/);
  const dearer = community.write(
    FLAT_TARIFF.replace('0.20', '0.40').replace(/\d+-\d+-\d+/, DAY_2),
    'toml',
  );
  const key = ['--key', node.file('centre.json')];
  assert.equal((await node.json('sharing', 'tariff', dearer, ...key)).isNew, true);
  assert.equal((await node.json('sharing', 'tariff', dearer, ...key)).isNew, false);
  const dear = ['M1 invoice -100', 'M2 invoice 200', 'M3 invoice 200'];
  const corrected = [...dear, 'M2 correction 50', 'M3 correction -50'];
  assert.deepEqual(listAmounts(await community.close(DAY_2, { dryRun: true })), corrected);
  assert.deepEqual(listAmounts(await community.close(DAY_2)), corrected);
  assert.equal((await community.close(DAY_2)).outcome, 'unchanged');
  assert.equal((await community.verifyBills()).length, 5);
  community.import({ day: DAY_1, point: 'flatC', kwh: { 12: '30' }, version: LATER });
  assert.deepEqual(listAmounts(await community.close(DAY_3)), dear);
  const after = await community.actor.client.call('sharing_day', {
    market: 'share',
    day: String(parseDay(DAY_1)),
  });
  assert.deepEqual({ ...after, at: sums.at }, sums);
  assert.equal((await community.verifyBills(1)).length, 3);
  const { faults, unchecked } = await community.audit();
  assert.deepEqual([faults, unchecked], [[], []]);
});

test('an erased member still counts in the corrections of the others', async (t) => {
  const community = await start(t);
  const { register } = community;
  community.import(...createDay(DAY_1, '10', '10', '10'));
  const shop = selectMember(register, 'M3');
  assert.throws(() => eraseMember(register, shop), /2025-03-29 on are not billed/);
  await community.close(DAY_1);
  assert.match(eraseMember(register, shop, true).retained.join(), /invoice 1-0003/);
  assert.deepEqual(readStatus(register).pendingCorrections, []);
  community.import(...createDay(DAY_2).slice(0, 2));
  community.import({ day: DAY_1, point: 'flatC', kwh: { 12: '30' }, version: LATER });
  assert.deepEqual(listAmounts(await community.close(DAY_2)).slice(2), ['M2 correction 50']);
  assert.equal((await community.verifyBills(1)).length, 2);
  const { faults, unchecked } = await community.audit();
  assert.deepEqual(faults, []);
  assert.match(unchecked.join(), /1-0003 are erased.*extracts were read/);
});

test('a move that is entered after the close corrects both holders', async (t) => {
  const tariff = `${FLAT_TARIFF}[[group.fees]]\nname = "Fee"\nper = "day"\namount = "0.10"\n`;
  const community = await start(t, { tariff });
  const { register } = community;
  community.import(...[DAY_1, DAY_2, DAY_3].flatMap((day) => createDay(day, '10', '10', '10')));
  await community.close(DAY_2);
  const flat = listHolders(register, 'flatC')[0] ?? assert.fail();
  const shop = listHolders(register, 'shopC')[0] ?? assert.fail();
  savePoint(register, flat);
  assert.deepEqual(listTouchedDays(register), [], 'saving a point unchanged');
  savePoint(register, { ...flat, lastDay: parseDay(DAY_1) });
  savePoint(register, { ...shop, lastDay: parseDay(DAY_1) });
  const { id: member } = addMember(register, { name: 'Member 4' });
  savePoint(register, { ...flat, row: undefined as never, member, firstDay: parseDay(DAY_2) });
  // A point without a first day says nothing about closed days.
  savePoint(register, { id: 'newC', direction: 'consumption', member });
  community.import({ day: DAY_3, point: 'newC', kwh: {} });
  const pending = [{ day: DAY_2, points: ['flatC', 'shopC'] }];
  assert.deepEqual(readStatus(register).pendingCorrections, pending);
  assert.deepEqual(listAmounts(await community.close(DAY_3)), [
    ...['M1 invoice -90', 'M4 invoice 210'],
    ...['M2 correction -110', 'M3 correction -110', 'M4 correction 210'],
  ]);
  assert.deepEqual(readStatus(register).pendingCorrections, []);
  assert.equal((await community.verifyBills()).length, 5);
  const { faults, unchecked } = await community.audit();
  assert.deepEqual([faults, unchecked], [[], []]);
});

test("as-delivered books the DSO's shares and names those that differ", async (t) => {
  const community = await start(t, { key: 'as-delivered' });
  community.import(...createDay(DAY_1, '10', '10', '10'));
  await assert.rejects(community.close(DAY_1), /missing at flatC/);
  const booked = createDay(DAY_1, '0', '6', '4').slice(1);
  community.import(...booked.map((rows) => ({ ...rows, quantity: 'shared' })));
  const report = await community.close(DAY_1);
  assert.deepEqual(listAmounts(report), ['M1 invoice -100', 'M2 invoice 120', 'M3 invoice 80']);
  assert.deepEqual(
    report.findings.filter(({ kind }) => kind === 'recomputed').map(describeFinding),
    ['flatC (consumption): 2025-03-29T12:00+01:00', 'shopC (consumption): 2025-03-29T12:00+01:00'],
  );
  assert.deepEqual((await community.audit()).faults, []);
});

test('the commands publish an index, preview, close and write the table', async (t) => {
  const tariff = FLAT_TARIFF.replace('"0.20"', '{ index = "spot", plus = "0.05" }');
  const community = await start(t, { tariff });
  const { node, register } = community;
  const key = ['--key', node.file('centre.json')];
  updateMember(register, { ...selectMember(register, 'M2'), name: '=1+1' });
  community.import(...createDay(DAY_3, '10', '10.123456', '10'));
  const preview = previewMember(register, selectMember(register, 'M2'));
  assert.deepEqual(
    preview.days.map(({ id, sharedMicroKwh }) => [id, sharedMicroKwh]),
    [['flatC', 5_000_000n]],
  );
  const close = ['sharing', 'close', '--month', '2025-03', '--allow-no-address', ...key];
  assert.equal(await node.refused(...close), 'NOT_FOUND');
  const publish = (price: string, ...hours: readonly number[]) => {
    const rows = hours.map((hour) => `${DAY_3}T${hour}:00+02:00,${price}\n`);
    return ['sharing', 'index', 'spot', community.write(`start,CNY/kWh\n${rows.join('')}`), ...key];
  };
  assert.equal((await node.json(...publish('0.15', 10, 11))).published, 2);
  assert.equal((await node.json(...publish('0.15', 11, 12, 13))).known, 1);
  assert.equal(await node.refused(...publish('0.16', 13, 14)), 'CONFLICT');
  assert.equal(await node.refused('sharing', 'close', '--month', '2025-04', ...key), 'USAGE');
  assert.equal(await node.refused('sharing', 'close', '--to', '2999-01-01', ...key), 'USAGE');
  assert.equal((await node.json(...close)).totalCents, '100');
  assert.equal(await node.refused('sharing', 'init', '--zone', 'Europe/London'), 'CONFLICT');
  await node.json('sharing', 'supplier', 'M3', community.write('buy = "0.30"', 'toml'));
  assert.equal((await community.verifyBills())[2]?.books.bill.savingCents, '50');
  const out = ['--out', node.file('out'), '--language', 'en'];
  const { table } = await node.json('sharing', 'bills', ...out);
  assert.match(readFileSync(String(table), 'utf8'), /M2,'=1\+1,5\.030675,0\.000000,1\.01,/);
  assert.equal((await node.json('audit')).ok, true);
});

test('the audit finds a register that does not match chain or files', async (t) => {
  const community = await start(t);
  const { register } = community;
  community.import(...createDay(DAY_1, '10', '10', '10'));
  await community.close(DAY_1);
  const changes: readonly (readonly [string, RegExp])[] = [
    ["UPDATE run_points SET shared = metered WHERE id = 'flatC'", /open no published commitment/],
    [
      "DELETE FROM run_points WHERE id = 'shopC'",
      /shopC \(consumption\) has values but was left out/,
    ],
    ['UPDATE invoices SET data = replace(data, \'"100"\', \'"99"\')', /1-0002 does not follow/],
    ['DELETE FROM invoices WHERE member = 3', /M3 has no invoice/],
    ["UPDATE deliveries SET data = zeroblob(216) WHERE point = 'FLATC'", /other values for FLATC/],
    ['UPDATE sources SET salt = zeroblob(32)', /source files are not those/],
    ['DELETE FROM runs', /the chain has 1 closed runs/],
  ];
  for (const [sql, fault] of changes) {
    register.exec(`BEGIN; ${sql}`);
    assert.match((await community.audit()).faults.join('\n'), fault);
    register.exec('ROLLBACK');
  }
  assert.deepEqual((await community.audit()).faults, []);
});

test('a register from an older backup may close a published run only identically', async (t) => {
  const community = await start(t);
  const { register } = community;
  community.import(...createDay(DAY_1, '10', '10', '10'));
  await community.close(DAY_1);
  const invoices = listInvoices(register, {}).map(({ data }) => data);
  const tables = [
    'runs',
    'run_days',
    'run_points',
    'run_sources',
    'invoices',
    'documents',
    'document_runs',
  ];
  register.exec(tables.map((table) => `DELETE FROM ${table}`).join(';'));
  savePoint(register, { id: 'newC', direction: 'consumption', member: 1 });
  await assert.rejects(community.close(DAY_1, { allowGaps: true }), { code: 'CONFLICT' });
  assert.deepEqual(listRuns(register), []);
  register.exec("DELETE FROM points WHERE id = 'newC'");
  await assert.rejects(community.close(DAY_1, { date: DAY_3 }), { code: 'CONFLICT' });
  await community.close(DAY_1);
  assert.deepEqual(
    listInvoices(register, {}).map(({ data }) => data),
    invoices,
  );
});

test('two closes at once do not both run', async (t) => {
  const community = await start(t);
  community.import(...createDay(DAY_1, '10', '10', '10'));
  const first = community.close(DAY_1);
  await assert.rejects(community.close(DAY_1), { code: 'CONFLICT' });
  assert.equal((await first).outcome, 'closed');
});
