// The shares that the DSO booked: which are billed, when a close stops, and what a member can
// check. Members buy at 20 cents and sell at 10.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { z } from 'zod';
import { defineMeta } from '../../community/src/register/database.js';
import { readSettings, writeSettings } from '../../community/src/register/settings.js';
import { openBooks } from '../../community/src/sharing/books.js';
import { correctClosedDays, previewClosedDays } from '../../community/src/sharing/closedDays.js';
import { listRuns } from '../../community/src/sharing/frozen.js';
import { formatNotice } from '../../bills/src/sharing/notices.js';
import {
  type CommunityOptions,
  type DayRows,
  listAmounts,
  SharingCommunity,
} from './sharingCommunity.js';

const [DAY_1, DAY_2, DAY_3] = ['2025-04-01', '2025-04-02', '2025-04-03'];
const STREET = [['roofG'], ['flatC'], ['shopC']];
const LIKE_SETUP = { key: 'as-delivered', fallbackKey: 'dynamic' };

async function start(t: TestContext, options: Partial<CommunityOptions>) {
  const community = await SharingCommunity.start({ members: STREET, ...options });
  t.after(() => community.stop());
  return community;
}

/** The kWh of roof, flat and shop at noon. */
const createRows = (day: string, quantity: string, ...kwh: readonly string[]): DayRows[] =>
  STREET.flat().map((point, i) => ({ day, point, quantity, kwh: { 12: kwh[i] ?? '0' } }));

/** `dynamic` gives the flat 5 kWh and the shop 5. */
const createMetered = (day: string): DayRows[] => createRows(day, 'metered', '10', '10', '10');

async function listShareNotes(community: SharingCommunity): Promise<string[][]> {
  return (await community.verifyBills()).map(({ notices }) =>
    notices.filter(({ kind }) => kind.startsWith('share')).map((one) => formatNotice(one)),
  );
}

for (const key of ['dynamic', 'static', 'priority'])
  test(`year-dso-shares-ignored: under ${key}, a close stops at a difference`, async (t) => {
    const consumers = ['flatC', 'shopC'].map((id) => [{ id, fractionPpm: 500_000n }]);
    const members = [['roofG'], ...consumers];
    const community = await start(t, { members, key });
    const { node } = community;
    community.import(...createMetered(DAY_1), ...createRows(DAY_1, 'shared', '10', '6', '4'));
    const close = ['sharing', 'close', '--to', DAY_1, '--key', node.file('centre.json')];
    const { message } = await node.run([...close, '--dir', node.dir]);
    assert.match(message, /M2 Member 2 \(consumption\) 5 kWh, booked 6 kWh.*--allow-differences/);
    assert.deepEqual(listRuns(community.register), []);
    const report = await community.close(DAY_1, { allowDifferences: true });
    assert.deepEqual(listAmounts(report), ['M1 invoice -100', 'M2 invoice 100', 'M3 invoice 100']);
    const rounded = createRows(DAY_2, 'shared', '10', '5.001', '4.999');
    community.import(...createMetered(DAY_2), ...rounded);
    assert.deepEqual((await community.close(DAY_2)).differences, []);
  });

test('an accepted difference is reported, and delivered shares can be billed next', async (t) => {
  const community = await start(t, {});
  const { node } = community;
  community.import(...createMetered(DAY_1), ...createRows(DAY_1, 'shared', '10', '6', '4'));
  const { outcome, differences } = await community.close(DAY_1, { allowDifferences: true });
  assert.deepEqual(
    [outcome, ...differences.map((one) => `${one.billedMicroKwh} ${one.bookedMicroKwh}`)],
    ['closed', '5000000 6000000', '5000000 4000000'],
  );
  // Earlier releases did not record that shares have arrived.
  community.import(...createMetered(DAY_2), ...createRows(DAY_2, 'shared', '10', '6', '4'));
  community.register.transact(() =>
    community.register.writeMeta(defineMeta('firstShareDay', z.number()), null),
  );
  await node.json('sharing', 'init', '--key', 'as-delivered', '--fallback-key', 'dynamic');
  assert.equal(listAmounts(await community.close(DAY_2))[1], 'M2 invoice 120');
});

test('sharing init bills the delivered shares, corrects closed days and rounds', async (t) => {
  const { node, register } = await start(t, {});
  register.run("DELETE FROM meta WHERE name = 'settings'");
  await node.json('sharing', 'init', '--zone', 'Europe/Vienna');
  const { key, fallbackKey, closedDays, roundsFromDay } = readSettings(register);
  assert.deepEqual(
    [key, fallbackKey, closedDays, roundsFromDay],
    ['as-delivered', 'dynamic', 'correct', 0],
  );
});

test('the preview of closed days shows the corrections that the next run issues', async (t) => {
  const community = await start(t, LIKE_SETUP);
  const { register, actor } = community;
  writeSettings(register, { ...readSettings(register), closedDays: 'keep' });
  community.import(...[DAY_1, DAY_2].flatMap(createMetered));
  await community.close(DAY_1);
  community.import(...[DAY_1, DAY_2].flatMap((day) => createRows(day, 'shared', '10', '6', '4')));
  const preview = await previewClosedDays(await openBooks(register, actor.client));
  const expected = ['M2 correction 20', 'M3 correction -20'];
  assert.deepEqual(
    preview.map(({ member, cents }) => `M${member} correction ${cents}`),
    expected,
  );
  assert.deepEqual([readSettings(register).closedDays, listRuns(register).length], ['keep', 1]);
  correctClosedDays(register);
  assert.deepEqual(listAmounts(await community.close(DAY_2)).slice(3), expected);
});

test('the fallback key bills until shares arrive, and they correct a closed day', async (t) => {
  const community = await start(t, LIKE_SETUP);
  community.import(...[DAY_1, DAY_2, DAY_3].flatMap(createMetered));
  assert.equal(listAmounts(await community.close(DAY_1))[1], 'M2 invoice 100');
  assert.deepEqual(await listShareNotes(community), [[], [], []]);
  community.import(...createRows(DAY_1, 'shared', '0', '0', '0'));
  await assert.rejects(community.close(DAY_2), /missing at flatC.*needs the DSO's shares/);
  community.import(...createRows(DAY_2, 'shared', '10', '6', '4'));
  assert.deepEqual(listAmounts(await community.close(DAY_2)), [
    ...['M1 invoice -100', 'M2 invoice 120', 'M3 invoice 80'],
    ...['M1 correction 100', 'M2 correction -100', 'M3 correction -100'],
  ]);
  community.import(...createRows(DAY_3, 'shared', '9', '3', '3'));
  await assert.rejects(community.close(DAY_3), /6 kWh, booked 9 kWh\. .* do not add up/);
  assert.deepEqual(listAmounts(await community.close(DAY_3, { allowDifferences: true })), [
    ...['M1 invoice -60', 'M2 invoice 60', 'M3 invoice 60'],
  ]);
  const { faults, unchecked } = await community.audit();
  assert.deepEqual([faults, unchecked], [[], []]);
});

test('verify checks delivered shares by dynamic or static, and names others', async (t) => {
  const members = [['roofG'], [{ id: 'flatC', fractionPpm: 250_000n }], ['shopC']];
  const community = await start(t, { members, ...LIKE_SETUP });
  const bill = async (day: string, ...shares: readonly string[]): Promise<string[]> => {
    community.import(...createMetered(day), ...createRows(day, 'shared', ...shares));
    await community.close(day);
    return (await listShareNotes(community)).map((notes) => notes.join('\n'));
  };
  const rounded = await bill(DAY_1, '10', '5.001', '4.999');
  for (const notes of rounded) assert.match(notes, /^Share checked: [^\n]*"dynamic"[^\n]*$/);
  assert.match(rounded[1] ?? '', /flatC has 5\.001 kWh, .* gives 5 kWh/);
  const [roof = '', flat = '', shop = ''] = await bill(DAY_2, '2.5', '2.5', '0');
  // The sums of one roof are withheld, and its reference fits either key.
  assert.match(roof, /^Share checked: .* gives 2\.5 kWh/);
  assert.match(flat, /^Share checked: .*"static, 25 %" gives 2\.5 kWh/);
  assert.match(shop, /^Share not checked.*\nShare differs: shopC has 0 kWh, .* gives 5 kWh/);
  const [, moved = ''] = await bill(DAY_3, '10', '5.02', '4.98');
  assert.match(moved, /Share differs: .*: 1, from 2025-04-03T12:00\+02:00/);
});
