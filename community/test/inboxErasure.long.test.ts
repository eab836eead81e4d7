// An erasure covers the inbox, and no later fetch brings a member's data back.
// Needs its own process: it replaces the clock.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { Direction } from '../../market/src/sharing/model.js';
import { RestorableSite } from '../../test/books/restorableSite.js';
import { setClock } from '../../test/books/site.js';
import { DOVECOT_SKIP, startDovecot } from '../../test/support/dovecot.js';
import { searchFiles } from '../../test/support/searchFiles.js';
import { listWaiting } from '../src/inbox/waiting.js';
import { eraseMember } from '../src/office/erase.js';
import { locateRegister } from '../src/register/database.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { createConsumptionRecord } from './deliveries.js';
import { describeMailbox, type Files, mailFiles } from './inboxSources.js';

const [ROOF, FLAT, BILLED, UNBILLED] = ['1', '2', '3', '4'].map(
  (digit) => `AT${digit.repeat(31)}`,
) as [string, string, string, string];
/** The Wh of each hour, by which the files of a point are recognised. */
const WH = { [ROOF]: 900, [FLAT]: 300, [BILLED]: 731, [UNBILLED]: 647 };
const NAMES = { [BILLED]: 'Billed Member', [UNBILLED]: 'Unbilled Member' };
const [DAY_1, DAY_2, DAY_3] = ['2025-06-01', '2025-06-02', '2025-06-03'];

const findDirection = (point: string): Direction => (point === ROOF ? 'generation' : 'consumption');
const findWh = (point: string, hour: number): number =>
  point === ROOF && hour !== 12 ? 0 : (WH[point] ?? 0);

function createRecord(point: string, day: string): Files {
  const values = Array.from({ length: 24 }, (_, hour) => findWh(point, hour));
  const options = { point, day, values, direction: findDirection(point), intervalMinutes: 60 };
  const xml = createConsumptionRecord({ ...options, createdMs: Date.parse('2025-06-05') });
  return { [`${point}_${day}.xml.gz`]: gzipSync(xml) };
}

function formatTable(day: string, points: readonly string[]): string {
  const rows = points.flatMap((point) =>
    Array.from({ length: 24 }, (_, hour) => {
      const time = `${day}T${String(hour).padStart(2, '0')}:00:00+02:00`;
      return `${time},${point},${findDirection(point)},${findWh(point, hour) / 1000}\n`;
    }),
  );
  return `ts,point,direction,kwh\n${rows.join('')}`;
}

const listFiles = (): Files[] => [
  ...[ROOF, FLAT, BILLED].map((point) => createRecord(point, DAY_1)),
  createRecord(UNBILLED, DAY_2),
  { 'shared.csv': formatTable(DAY_2, [ROOF, FLAT, BILLED]) },
  { 'with-stranger.csv': formatTable(DAY_3, [FLAT, BILLED, UNBILLED, 'STRANGER']) },
  {
    'future.csv':
      formatTable(DAY_3, [UNBILLED]) + formatTable('2025-07-01', [UNBILLED]).replace(/.*\n/, ''),
  },
  { 'broken.csv': `${formatTable(DAY_3, [UNBILLED])}${DAY_3},${UNBILLED},consumption,many\n` },
  { [`${UNBILLED}.xml.gz`]: gzipSync('cut').subarray(0, -4) },
  { 'billed.txt': `${NAMES[BILLED]} has ${BILLED}` },
  { 'unbilled.txt': `${NAMES[UNBILLED]} has ${UNBILLED}` },
  { 'other.txt': 'About nobody' },
];

const NEEDLES = Object.fromEntries(
  [UNBILLED, ...Object.values(NAMES), '0.731', '0.647'].map((text) => [text, [Buffer.from(text)]]),
);

test('erased members stay erased, also after a restore', { skip: DOVECOT_SKIP }, async (t) => {
  setClock(Date.parse('2025-06-10T08:00Z'));
  const [server, site] = [await startDovecot(), await RestorableSite.start()];
  t.after(() => Promise.all([server.stop(), site.stop()]));
  site.code = (await site.call('recovery_newCode', {})).code;
  const members = [ROOF, FLAT, BILLED, UNBILLED].map((id) => {
    const member = addMember(site.register, { name: NAMES[id] ?? 'Other', address: 'Street 1' });
    const dates = id === UNBILLED && { firstDay: Date.parse(DAY_2) / 86_400_000 };
    savePoint(site.register, { id, direction: findDirection(id), member: member.id, ...dates });
    return member;
  });
  const form = { settings: describeMailbox(server), password: server.password };
  const { id } = await site.call('inbox_saveSource', form);
  await site.keepCopy(false);
  for (const files of listFiles()) mailFiles(server, files);
  await site.call('jobs_run', { name: `source ${id}` });
  await site.call('billing_close', { to: DAY_1 });
  const { folder, inbox } = locateRegister(site.register.dir);
  const countDays = () =>
    site.register
      .all<{ point: string; days: number }>(
        'SELECT point, count(*) AS days FROM deliveries GROUP BY point ORDER BY point',
      )
      .map(({ point, days }) => [point, days]);
  const others = [
    [ROOF, 2],
    [FLAT, 3],
  ];
  assert.deepEqual(countDays(), [...others, [BILLED, 3], [UNBILLED, 2]]);
  assert.equal(readdirSync(inbox).length, 6);
  for (const text of Object.keys(NEEDLES))
    assert.ok(searchFiles(inbox, NEEDLES).join().includes(text), text);

  for (const member of members.slice(2)) eraseMember(site.register, member, true);
  function assertErased(when: string): void {
    // The law keeps a billed member's invoices.
    const found = searchFiles(folder, NEEDLES).filter(
      (one) => !/^Billed.* table (invoices|documents)/.test(one),
    );
    assert.deepEqual([found, countDays(), readdirSync(inbox).length], [[], others, 1], when);
    const told = listWaiting(site.register).map(({ kind, reason }) => `${kind} ${reason?.reason}`);
    assert.ok(told.includes('points errors.inbox.erasedValues'), `the stranger's values, ${when}`);
  }
  assertErased('at once');
  await site.call('inbox_rereadSource', { id });
  assertErased('after reading all again');
  await site.restore({ source: site.copies[0], losesDisk: false, hasRecoveryCopy: false });
  await site.call('inbox_saveSource', { id, ...form });
  assertErased('after a restore');
});
