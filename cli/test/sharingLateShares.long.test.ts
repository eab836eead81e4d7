// The DSO's shares that arrive after their day was closed. Members buy at 20 cents and sell at 10.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { eraseMember } from '../../community/src/office/erase.js';
import { listMembers, type Member } from '../../community/src/register/members.js';
import { openBooks } from '../../community/src/sharing/books.js';
import type { RunReport } from '../../community/src/sharing/close.js';
import { rehearseRun } from '../../community/src/sharing/rehearse.js';
import {
  type CommunityOptions,
  type DayRows,
  listAmounts,
  SharingCommunity,
} from './sharingCommunity.js';

const [DAY_1, DAY_2, DAY_3, DAY_4] = ['2025-04-01', '2025-04-02', '2025-04-03', '2025-04-04'];
const POINTS = ['roofG', 'flatC', 'shopC'];
const LIKE_SETUP = { key: 'as-delivered', fallbackKey: 'dynamic' };
const ACCEPT = { allowDifferences: true };

/** The kWh of roof, flat and shop at noon. Points beyond the list get no row. */
const createRows = (day: string, quantity: string, ...kwh: readonly string[]): DayRows[] =>
  kwh.map((value, i) => ({ day, point: POINTS[i] as string, quantity, kwh: { 12: value } }));

/** The DSO's shares of the first day, in a version that replaces those of earlier months. */
const createShares = (month: number, ...kwh: readonly string[]): DayRows[] =>
  createRows(DAY_1, 'shared', ...kwh).map((row) => ({
    ...row,
    version: `2025-0${month}-01T00:00:00Z`,
  }));

/** Closes the first day with 10 kWh for the roof and 5 for each consumer; later days are empty. */
async function closeFirstDay(t: TestContext, options: Partial<CommunityOptions>) {
  const members = POINTS.map((id) => [{ id, fractionPpm: id === 'roofG' ? 0n : 500_000n }]);
  const community = await SharingCommunity.start({ members, ...options });
  t.after(() => community.stop());
  community.import(...createRows(DAY_1, 'metered', '10', '10', '10'));
  await community.close(DAY_1);
  for (const quantity of ['metered', 'shared'])
    community.import(
      ...[DAY_2, DAY_3, DAY_4].flatMap((day) => createRows(day, quantity, '0', '0', '0')),
    );
  return community;
}

const listFigures = ({ differences }: Partial<Pick<RunReport, 'differences'>>): string[] =>
  (differences ?? []).map(
    (one) =>
      `${one.member} ${Number(one.billedMicroKwh) / 1e6} ${Number(one.bookedMicroKwh) / 1e6}`,
  );

const listCorrections = (report: RunReport): string[] =>
  listAmounts(report).filter((line) => line.includes('correction'));

const listFindings = ({ findings }: RunReport): string[] =>
  findings.map(({ kind, point, intervals }) => `${kind} ${point} ${intervals}`);

async function readRefusal({ node }: SharingCommunity, to: string): Promise<string> {
  const key = node.file('centre.json');
  return (await node.run(['sharing', 'close', '--to', to, '--key', key, '--dir', node.dir]))
    .message;
}

test('late shares without one consumer stop a close until the rest arrives', async (t) => {
  const community = await closeFirstDay(t, LIKE_SETUP);
  community.import(...createShares(6, '6', '6'));
  const books = await openBooks(community.register, community.actor.client);
  const preview = await rehearseRun(books, { to: DAY_2 });
  assert.deepEqual(listFigures(preview), ['M1 10 6', 'M2 5 6']);
  assert.deepEqual(
    preview.findings.map(({ kind, name, from }) => [kind, name, from]),
    [['partial', 'Member 3', DAY_1]],
  );
  const refusal = await readRefusal(community, DAY_2);
  assert.match(refusal, /5 kWh, booked 6 kWh on the closed day 2025-04-01/);
  assert.match(refusal, /Import the shares of every consumer.*--allow-differences/);
  assert.doesNotMatch(refusal, /--key|Change the key/);
  community.import(...createShares(7, '6', '6', '0'));
  const report = await community.close(DAY_2);
  assert.deepEqual(listCorrections(report), [
    'M1 correction 40',
    'M2 correction 20',
    'M3 correction -100',
  ]);
  assert.deepEqual(report.differences, []);
});

test('late shares that lack one interval are reported, even if they agree', async (t) => {
  const community = await closeFirstDay(t, LIKE_SETUP);
  const shop = { day: DAY_1, point: 'shopC', quantity: 'shared', kwh: { 3: null, 12: '5' } };
  community.import(...createShares(6, '10', '5'), shop);
  const report = await community.close(DAY_2);
  assert.deepEqual([listFindings(report), report.differences], [['partial shopC 1'], []]);
  community.import(...createShares(7, '10', '6'), { ...shop, kwh: { 3: null, 12: '4' } });
  await assert.rejects(community.close(DAY_3), /5 kWh, booked 6 kWh.*incomplete/);
  assert.deepEqual(listCorrections(await community.close(DAY_3, ACCEPT)), []);
});

test('late shares that do not add up stop a close as they do on an open day', async (t) => {
  const community = await closeFirstDay(t, LIKE_SETUP);
  community.import(...createShares(6, '9', '3', '3'));
  await assert.rejects(community.close(DAY_2), /6 kWh, booked 9 kWh.* do not add up/);
  const report = await community.close(DAY_2, ACCEPT);
  assert.deepEqual(listFigures(report), ['M1 6 9']);
  assert.equal(listCorrections(report)[0], 'M1 correction 40');
  assert.ok(listFindings(report).includes('unreconciled roofG 1'));
  community.import(...createShares(7, '9', '3', '3'));
  assert.deepEqual((await community.close(DAY_3)).differences, []);
  const { faults, unchecked } = await community.audit();
  assert.deepEqual([faults, unchecked], [[], []]);
});

for (const key of ['dynamic', 'static', 'priority'])
  test(`under ${key}, a late difference stops closes until it is accepted`, async (t) => {
    const community = await closeFirstDay(t, { key });
    community.import(...createShares(6, '10', '6', '4'));
    await community.close(DAY_2, { dryRun: true, ...ACCEPT });
    const refusal = await readRefusal(community, DAY_2);
    assert.match(refusal, /5 kWh, booked 6 kWh.*Closed days keep their key.*--allow-differences/);
    assert.doesNotMatch(refusal, /--key|Change the key/);
    assert.deepEqual(listFigures(await community.close(DAY_2, ACCEPT)), ['M2 5 6', 'M3 5 4']);
    community.import(...createShares(7, '10', '6', '4'));
    assert.deepEqual((await community.close(DAY_3)).differences, []);
    community.import(...createShares(8, '9', '6', '3'));
    await assert.rejects(community.close(DAY_4), /5 kWh, booked 3 kWh/);
    assert.deepEqual(listFigures(await community.close(DAY_4, ACCEPT)), ['M3 5 3', 'M1 10 9']);
  });

test('a difference accepted on an open day returns only if the billed share changes', async (t) => {
  const community = await closeFirstDay(t, {});
  const createDay = (month: number, ...metered: readonly string[]): DayRows[] =>
    [
      ...createRows(DAY_2, 'metered', ...metered),
      ...createRows(DAY_2, 'shared', '10', '6', '4'),
    ].map((row) => ({ ...row, version: `2025-0${month}-01T00:00:00Z` }));
  community.import(...createDay(7, '10', '10', '10'));
  await community.close(DAY_2, ACCEPT);
  community.import(...createDay(8, '10', '10', '10'));
  assert.deepEqual((await community.close(DAY_3)).differences, []);
  community.import(...createDay(9, '10', '30', '10'));
  await assert.rejects(community.close(DAY_4), /7\.5 kWh, booked 6 kWh/);
});

test('fractions above the whole do not block the correction of a closed day', async (t) => {
  const members = POINTS.map((id) => [{ id, fractionPpm: id === 'roofG' ? 0n : 600_000n }]);
  const community = await closeFirstDay(t, { members, ...LIKE_SETUP });
  community.import(...createShares(6, '10', '6', '4'));
  assert.equal(listCorrections(await community.close(DAY_2))[0], 'M2 correction 20');
});

test("an erasure does not turn the DSO's rounding into a difference", async (t) => {
  const consumers = ['aC', 'bC', 'cC'];
  const members = [['roofG'], ...consumers.map((id) => [id])];
  const community = await SharingCommunity.start({ members, ...LIKE_SETUP });
  t.after(() => community.stop());
  const createDay = (day: string, ids: readonly string[], shares: readonly string[]): DayRows[] =>
    ['roofG', ...ids].flatMap((point, i) => [
      { day, point, kwh: { 12: '10' } },
      { day, point, quantity: 'shared', kwh: { 12: shares[i] as string } },
    ]);
  community.import(...createDay(DAY_1, consumers, ['3.005', '1.001', '1.001', '1.001']));
  await community.close(DAY_1);
  eraseMember(community.register, listMembers(community.register).at(-1) as Member, true);
  community.import(...createDay(DAY_2, ['aC', 'bC'], ['2', '1', '1']));
  assert.deepEqual((await community.close(DAY_2)).differences, []);
});
