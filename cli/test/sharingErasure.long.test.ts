// An erasure changes nobody else's amounts, and leaves their values auditable.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { importData } from '../../community/src/importing/importData.js';
import { eraseMember } from '../../community/src/office/erase.js';
import { requireMember } from '../../community/src/office/memberForm.js';
import { addMember } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { listSources, locateSource } from '../../community/src/register/sources.js';
import { findNewestVersion, readDayPoints } from '../../community/src/sharing/frozen.js';
import { searchFiles } from './registerFolder.js';
import {
  type DayRows,
  formatRows,
  HOUR_MS,
  listAmounts,
  SharingCommunity,
} from './sharingCommunity.js';

const [DAY_1, DAY_2, DAY_3] = ['2025-04-01', '2025-04-02', '2025-04-03'];
const POINTS = ['annaC', 'benC', 'claraC', 'roofG', 'barnG'];
const [BEN, BARN] = [2, 5];
const LATER = '2025-07-01T00:00:00Z';

/** For each interval, the kWh of all points. */
type Day = readonly (readonly number[])[];

const BILLED: Day = Array(5).fill([80, 80, 40, 75, 25]);
/** Ben's share rises, falls, and exceeds his billed use; then generation falls, and rises. */
const CORRECTED: Day = [
  [5, 80, 40, 75, 25],
  [280, 80, 40, 75, 25],
  [80, 880, 40, 75, 25],
  [80, 80, 40, 25, 25],
  [80, 80, 40, 375, 25],
];

/** As a DSO divides by consumption. */
function computeShares(kwh: readonly number[]): number[] {
  const [used = 0, generated = 0] = [kwh.slice(0, 3), kwh.slice(3)].map((side) =>
    side.reduce((sum, one) => sum + one),
  );
  return kwh.map((one, i) => (one * Math.min(used, generated)) / (i < 3 ? used : generated));
}

const createRows = (day: string, quantity: string, values: Day, version?: string): DayRows[] =>
  POINTS.map((point, i) => {
    const kwh = Object.fromEntries(values.map((one, at) => [at, String(one[i])]));
    return { day, point, quantity, kwh, ...(version && { version }) };
  });

/** On the second day, the DSO gives no shares for producers. */
const createFile = (values: Day, version?: string): DayRows[] => [
  ...[DAY_1, DAY_2].flatMap((day) => createRows(day, 'metered', values, version)),
  ...createRows(DAY_1, 'shared', values.map(computeShares), version),
  ...createRows(DAY_2, 'shared', values.map(computeShares), version).slice(0, 3),
];

async function closeTwoDays(t: TestContext, key: string, rows = createFile(BILLED)) {
  const members = POINTS.map((id, i) => [{ id, rank: i }]);
  const community = await SharingCommunity.start({ members, key });
  t.after(() => community.stop());
  community.import(...rows);
  await community.close(DAY_2);
  const erase = (id: number) =>
    eraseMember(community.register, requireMember(community.register, id), true);
  const closeNext = () => {
    community.import(...['metered', 'shared'].flatMap((one) => createRows(DAY_3, one, [])));
    return community.close(DAY_3);
  };
  return { community, register: community.register, erase, closeNext };
}

for (const erased of [[BEN], [BARN], [BEN, BARN]])
  test(`the others are billed the DSO's corrected shares after erasing ${erased}`, async (t) => {
    const { community, register, erase, closeNext } = await closeTwoDays(t, 'as-delivered');
    for (const id of erased) erase(id);
    community.import(...createFile(CORRECTED, LATER));
    const { differences, findings } = await closeNext();
    assert.deepEqual([differences, findings.filter(({ kind }) => kind !== 'exposed')], [[], []]);
    for (const day of [DAY_1, DAY_2]) {
      const points = readDayPoints(register, findNewestVersion(register, parseDay(day)));
      assert.equal(points.length, POINTS.length - erased.length);
      for (const { id, shared } of points)
        assert.deepEqual(
          shared.slice(0, CORRECTED.length).map((one) => Number(one) / 1e6),
          CORRECTED.map((kwh) => computeShares(kwh)[POINTS.indexOf(id)]),
          `${id} on ${day}`,
        );
    }
    assert.deepEqual((await community.audit()).faults, []);
  });

test("a change of the member's values before the erasure still reaches the others", async (t) => {
  const first = [DAY_1, DAY_2].flatMap((day) => createRows(day, 'metered', BILLED.slice(0, 1)));
  const { community, erase, closeNext } = await closeTwoDays(t, 'dynamic', first);
  community.import({ day: DAY_1, point: 'benC', kwh: { 0: '280' }, version: LATER });
  erase(BEN);
  const corrections = listAmounts(await closeNext()).filter((one) => one.includes('correction'));
  assert.deepEqual(corrections, ['M1 correction -400', 'M3 correction -200']);
  assert.deepEqual((await community.audit()).faults, []);
});

test("under another key, a difference from the DSO's shares names the erasure", async (t) => {
  const { community, erase, closeNext } = await closeTwoDays(t, 'dynamic');
  erase(BEN);
  community.import(...createFile(CORRECTED, LATER));
  await assert.rejects(closeNext(), /A member of these days has been erased/);
});

for (const key of ['as-delivered', 'priority'])
  test(`the audit finds a false share under ${key} after an erasure`, async (t) => {
    const rows = createFile(BILLED).filter(
      (row) => key !== 'priority' || row.quantity !== 'shared',
    );
    const { community, register, erase } = await closeTwoDays(t, key, rows);
    erase(BEN);
    assert.deepEqual((await community.audit()).faults, []);
    register.run("UPDATE run_points SET shared = zeroblob(length(shared)) WHERE id = 'annaC'");
    assert.match((await community.audit()).faults.join(), /annaC .* do not follow from the key/);
  });

test('extracts keep the values of the others, and no import brings the erased back', async (t) => {
  const { community, register, erase } = await closeTwoDays(t, 'as-delivered');
  erase(BEN);
  const marked = createFile([[80, 77.123, 40, 75, 25]], LATER).filter((row) => row.day === DAY_1);
  const file = community.write(formatRows(marked.slice(0, POINTS.length), HOUR_MS));
  assert.deepEqual(importData(register, [file], { keepUnknown: true }).unknown, []);
  register.transact(() => {
    const member = addMember(register, { name: 'Successor' }).id;
    savePoint(register, { id: 'benC', direction: 'consumption', member });
  });
  community.import(...createFile(BILLED));
  assert.deepEqual(register.all("SELECT day FROM deliveries WHERE point = 'BENC'"), []);
  const folder = `${register.dir}/register/sources`;
  const countFiles = () => ['BENC', 'benC', 'BARNG'].map((id) => searchFiles(folder, id).length);
  assert.deepEqual(countFiles(), [0, 0, 2]);
  erase(BARN);
  assert.deepEqual(countFiles(), [0, 0, 0]);

  const { checked, faults, unchecked } = await community.audit();
  assert.deepEqual([checked.files, faults], [2, []]);
  assert.doesNotMatch(unchecked.join(), /not kept|not recomputed/);
  const path = locateSource(register, listSources(register)[0]?.extract ?? assert.fail());
  assert.match(readFileSync(path, 'utf8'), /^"ANNAC",consumption,shared,2025-04-01,\S+Z,40,40,/m);
  register.run("DELETE FROM deliveries WHERE source = 1 AND point = 'CLARAC'");
  assert.match((await community.audit()).faults.join(), /import 1: .* extract at "CLARAC"/);
  erase(1);
  assert.equal(listSources(register)[0]?.extract, undefined, 'a fault is not covered up');
  writeFileSync(locateSource(register, listSources(register)[1]?.extract ?? assert.fail()), '');
  assert.match((await community.audit()).faults.join(), /the copy was changed/);
});
