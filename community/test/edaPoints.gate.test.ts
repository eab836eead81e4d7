// Where the conversation with a grid operator meets the rest of the register: lists, moves, fees,
// erasure and retention.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { searchFiles } from '../../test/support/searchFiles.js';
import { listRoster } from '../src/console/roster.js';
import { queueRequests, removePending } from '../src/eda/ask.js';
import { adoptPoints } from '../src/eda/differences.js';
import { inspectEda } from '../src/eda/overview.js';
import { readMemberDays, recordMembers } from '../src/fees/memberDays.js';
import { listWaiting } from '../src/inbox/waiting.js';
import { readSharingCoverage } from '../src/memberData/sharingEnergy.js';
import { eraseMember } from '../src/office/erase.js';
import { exportMember } from '../src/office/exportMember.js';
import { importList } from '../src/office/listUploads.js';
import { moveOut, requireMember } from '../src/office/memberForm.js';
import { EDA_TABLES } from '../src/register/edaTables.js';
import { EdaRegister, START } from './edaRegister.js';
import { namePoint } from './mockGrid.js';

const point = namePoint(1);

const searchPoint = ({ register }: EdaRegister) =>
  searchFiles(register.dir, { point: [Buffer.from(point)] });

async function ask(site: EdaRegister, kind: 'register' | 'end'): Promise<void> {
  queueRequests(site.register, [{ point, kind }]);
  await site.exchange();
}

const listDue = (site: EdaRegister, id = point): string[] =>
  site.findRow(id).offers.flatMap(({ kind, isDue }) => (isDue ? kind : []));

test('the list shows where the register differs, and is taken over on request', async () => {
  using site = new EdaRegister();
  await site.admit(3);
  const [ended, changed, absent] = site.grid.participations;
  Object.assign(ended ?? {}, { last: START + 1 });
  changed?.factors.push([START + 1, 30]);
  site.grid.participations.splice(2, 1);
  site.goTo(START + 1);
  await site.requestList();
  assert.deepEqual(
    site.listHolds(),
    [1, 2, 3].map((member) => [member, -100, undefined, 100]),
  );
  assert.equal(
    formatEnglish(site.findRow(point).difference?.text ?? assert.fail()),
    'In the register: consumption at 100 % from 2026-12-05. ' +
      'At the grid operator: consumption at 100 % from 2026-12-05 until 2027-03-16.',
  );
  assert.equal(inspectEda(site.register).edaPoints?.length, 3);
  assert.deepEqual(listDue(site, namePoint(2)), [], 'nobody has chosen its 100 %');
  adoptPoints(
    site.register,
    [1, 2, 3].map((n) => ({ point: namePoint(n) })),
  );
  assert.deepEqual(site.listHolds(), [
    [1, -100, 1, 100],
    [2, -100, 0, 100],
    [2, 1, undefined, 30],
  ]);
  const { isPending, offers } = site.findRow(absent?.point ?? '');
  assert.deepEqual([isPending, offers[0]?.kind, offers[0]?.isDue], [true, 'register', true]);
});

test('after a move, each member has their own state, and the successor consents', async () => {
  using site = new EdaRegister();
  await site.admit();
  moveOut(site.register, { id: 1, day: formatDay(START + 5), successor: 'Successor' });
  assert.deepEqual(
    site.findRow(point, 1).offers.map(({ kind }) => kind),
    ['end'],
  );
  assert.equal(site.findRow(point, 1).state, 'active', 'the grid operator has not been told');
  assert.match(formatEnglish(site.findRow(point, 2).text), /previous member’s consent/);
  queueRequests(site.register, [{ point, kind: 'end' }]);
  await site.exchange();
  assert.deepEqual(
    [site.findRow(point, 1).state, site.findRow(point, 2).state],
    ['active', 'unregistered'],
  );
  queueRequests(site.register, [{ point, kind: 'register' }]);
  await site.exchange();
  site.goTo(START + 7);
  site.grid.consent(point);
  site.read();
  assert.deepEqual(site.listHolds(), [
    [1, -100, 5, 100],
    [2, 8, undefined, 100],
  ]);
  assert.equal(site.findRow(point).isPending, false);
});

test("a member's export has the messages, and an erasure leaves none", async () => {
  using site = new EdaRegister();
  const member = requireMember(site.register, site.addPoint(point));
  queueRequests(site.register, [{ point, kind: 'register' }]);
  await site.exchange();
  assert.match(
    JSON.stringify(exportMember(site.register, member)),
    new RegExp(`${point}.*"received"`),
  );
  assert.notDeepEqual(searchPoint(site), []);
  eraseMember(site.register, member);
  site.grid.consent(point);
  site.read([...site.mails, { xml: site.mails[0]?.xml.replace('"01.20"', '"01.30"') ?? '' }]);
  assert.deepEqual(searchPoint(site), []);
});

test('a member who waits for their only point owes no fee yet', async () => {
  using site = new EdaRegister();
  const member = requireMember(site.register, site.addPoint(point, START + 9));
  const findFirstDay = (openDay: number) =>
    readMemberDays(site.register, member, openDay).membership?.firstDay;
  queueRequests(site.register, [{ point, kind: 'register' }]);
  recordMembers(site.register, START - 30);
  assert.equal(findFirstDay(START), undefined);
  removePending(site.register, point);
  assert.equal(findFirstDay(START), START, 'as any member without a meter');
});

test('nothing is due before the first list, which may have the point', async () => {
  using site = new EdaRegister();
  site.addPoint(point);
  assert.deepEqual([site.findRow(point).state, listDue(site)], ['unknown', []]);
  await site.requestList();
  assert.deepEqual([site.findRow(point).state, listDue(site)], ['unregistered', ['register']]);
});

test('a point that waits is not entered a second time', async () => {
  using site = new EdaRegister();
  const path = join(site.register.dir, 'members.csv');
  writeFileSync(path, `member number,name,point,direction\n1,Member 1,${point},consumption\n`);
  const importMembers = () =>
    importList(
      site.register,
      { name: 'members.csv', path },
      { columns: [], mayChangePayment: true, allowWarnings: true },
    );
  importMembers();
  await ask(site, 'register');
  assert.match(
    JSON.stringify(importMembers()),
    /errors\.eda\.pendingRow/,
    'the import says that it has left the row out',
  );
  assert.throws(() => site.addPoint(point), /waits for its registration/);
  assert.deepEqual(site.listHolds(), []);
});

test('a move that is entered late stays due, and its successor is registered anew', async () => {
  using site = new EdaRegister();
  await site.admit();
  queueRequests(site.register, [{ point, kind: 'factor', percent: 9, day: formatDay(START + 90) }]);
  moveOut(site.register, { id: 1, day: formatDay(START - 40), successor: 'Successor' });
  assert.deepEqual(listDue(site), ['end'], 'also beside a request for a later day');
  await ask(site, 'end');
  assert.deepEqual(site.listHolds(), [
    [1, -100, -40, 100],
    [2, -39, 1, 100],
  ]);
  assert.deepEqual([listDue(site), site.findRow(point).member], [['register'], 2]);
});

test('the days between two members go to the first, and the second still waits', async () => {
  using site = new EdaRegister();
  await site.admit();
  moveOut(site.register, { id: 1, day: formatDay(START - 10) });
  await ask(site, 'end');
  site.addPoint(point, START + 5);
  await ask(site, 'register');
  assert.equal(site.findRow(point).difference?.member, 1);
  adoptPoints(site.register, [{ point, member: 1 }]);
  site.grid.consent(point);
  site.read();
  assert.deepEqual(site.listHolds(), [
    [1, -100, 1, 100],
    [2, 5, undefined, 100],
  ]);
});

test('a point stays in the register when its first answers have expired', async () => {
  using site = new EdaRegister();
  site.addPoint(point);
  await ask(site, 'register');
  site.grid.consent(point);
  site.read();
  site.goTo(START + 1200);
  EDA_TABLES.applyRetention?.(site.register, { valuesBeforeDay: START + 99, invoicesBeforeDay: 0 });
  site.grid.revoke(point, START + 1210);
  site.read();
  assert.deepEqual(site.listHolds(), [[1, 1, 1210, 100]]);
});

test('a removed point leaves no trace, and neither does a message that waits', async () => {
  for (const isRemoved of [true, false]) {
    using site = new EdaRegister();
    const member = requireMember(site.register, site.addPoint(point));
    await ask(site, 'register');
    site.grid.decline(point, 172);
    if (isRemoved) removePending(site.register, point);
    else site.read([{ xml: site.mails[0]?.xml.replace('"01.20"', '"01.30"') ?? '' }]);
    eraseMember(site.register, member);
    assert.deepEqual(searchPoint(site), []);
  }
});

test('an erasure waits for an end, and a point that it leaves behind can be ended', async () => {
  using site = new EdaRegister();
  await site.admit();
  const member = requireMember(site.register, 1);
  queueRequests(site.register, [{ point, kind: 'end' }]);
  assert.throws(() => eraseMember(site.register, member), /grid operator has not answered/);
  eraseMember(site.register, member, true);
  site.goTo(START + 1);
  await site.requestList();
  await ask(site, 'end');
  assert.match(formatEnglish(site.findRow(point).text), /until 2027-03-17/);
});

test('a revocation with an implausible day waits in the inbox', async () => {
  using site = new EdaRegister();
  await site.admit();
  for (const day of [0, START + 9000]) site.grid.revoke(point, day);
  site.read();
  assert.deepEqual(site.listHolds(), [[1, -100, undefined, 100]]);
  assert.equal(listWaiting(site.register).length, 2);
  assert.match(JSON.stringify(listWaiting(site.register)), /ConsentEnd.*1970-01-01/);
});

test('the revocation of another consent does not end the point, in any order', async () => {
  for (const source of ['list', 'answer', 'later answer']) {
    using site = new EdaRegister();
    if (source === 'list') await site.admit();
    else {
      site.addPoint(point);
      await ask(site, 'register');
      site.grid.consent(point);
    }
    site.goTo(START + 2);
    site.grid.revoke(point, START + 3);
    const xml = site.mails.pop()?.xml.replace(/(ConsentId>)\w+/, '$1OTHER') ?? assert.fail();
    site.read(source === 'later answer' ? [{ xml }, ...site.mails] : [...site.mails, { xml }]);
    assert.equal(site.listHolds()[0]?.[2], undefined, source);
    assert.match(formatEnglish(site.findRow(point).text), /^Active from [\d-]+\.$/);
    site.grid.revoke(point, START + 5);
    site.read();
    assert.equal(site.listHolds()[0]?.[2], 5, source);
  }
});

test('an end more than a year ahead is neither due nor sent', async () => {
  using site = new EdaRegister();
  await site.admit();
  assert.throws(
    () => queueRequests(site.register, [{ point, kind: 'end', day: '2207-03-20' }]),
    /check the year/,
  );
  moveOut(site.register, { id: 1, day: formatDay(START + 400) });
  assert.deepEqual(listDue(site), []);
  site.goTo(START + 40);
  assert.deepEqual(listDue(site), ['end']);
});

test('before its first day, a point is neither missing nor silent', async () => {
  using site = new EdaRegister();
  const { register } = site;
  site.addPoint(point, START + 3);
  await ask(site, 'register');
  const [entry] = await listRoster({ register } as Parameters<typeof listRoster>[0]);
  assert.deepEqual([entry?.state, entry?.meters], ['notJoined', [point]]);
  site.grid.consent(point);
  site.read();
  const listStarts = () => readSharingCoverage(register, 1).meters.map((one) => one.startsOn);
  assert.deepEqual(listStarts(), [formatDay(START + 3)]);
  site.goTo(START + 4);
  assert.deepEqual(listStarts(), [undefined]);
});
