// A community registers ten points with a mock grid operator behind real mail servers, and bills
// March without an upload. Each test continues the one before.
// Needs its own process: it replaces the clock.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { HOUR_MS, MINUTE_MS } from '../../core/src/time.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { createSharing, Site, setClock, startCommunity } from '../../test/books/site.js';
import { DOVECOT_SKIP as skip } from '../../test/support/dovecot.js';
import { searchFiles } from '../../test/support/searchFiles.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { listPoints } from '../src/register/points.js';
import { type Eda, startEda } from './edaMailbox.js';
import { namePoint } from './mockGrid.js';
import { COMMUNITY } from './monthFiles.js';
import { startProvider } from './provider.js';
import { readMail } from './readLetters.js';
import { keepBackup } from './wholeBackup.js';

const MARCH = parseDay('2027-03-01');
/** The day of March with this number. */
const at = (n: number): number => MARCH + n - 1;
const HOMES = Array.from({ length: 10 }, (_, i) => i + 1);
const [REFUSED, SILENT, HALVED, REVOKING, GAPPED, ESTIMATED, MOVING, LATE] = [
  2, 3, 4, 5, 6, 7, 8, 9,
];
const ROOF = 11;

const root = createTempFolder('eda');
const provider = await startProvider({ after }, () => Date.now());
let [site, eda, day] = [{} as Site, {} as Eda, at(-6)];

before(async () => {
  if (skip) return;
  eda = await startEda();
  setClock(Date.parse(`${formatDay(day)}T08:00Z`));
  site = new Site(await startCommunity(await createSharing(root)));
  await site.call('settings_save', { ...COMMUNITY, isSmallBusiness: true });
  await site.call('mail_setSettings', { ...provider.settings, treasurer: 'treasurer@example.org' });
});
after(() => skip || Promise.all([site.stop(), eda.stop()]));

/** The grid operator answers, and the mailbox's job runs until it has fetched everything. */
async function exchange(): Promise<void> {
  await eda.answer();
  const { job: name = '' } = await site.call('eda_get', {});
  for (let hasMore: unknown = true; hasMore;) {
    await site.call('jobs_run', { name });
    const { jobs } = await site.call('jobs_list', {});
    hasMore = jobs.find((job) => job.name === name)?.result?.values.hasMore;
  }
}

async function passDays(until: number): Promise<void> {
  while (day < until) {
    await site.goToDay(++day);
    eda.grid.sendDay(day - 1);
    await exchange();
    await eda.answer();
  }
}

/** For days on which nothing is due: their values are fetched together. */
async function skipDays(until: number): Promise<void> {
  await site.goToDay(until - 1);
  while (day < until - 1) eda.grid.sendDay(day++);
  await passDays(until);
}

async function findRow(n: number) {
  const { points } = await site.call('eda_points', { member: n });
  return points[0] ?? assert.fail(`member ${n} has no point`);
}

const readState = async (n: number) => (await findRow(n)).state;
const listRequests = (code: string) => eda.grid.requests.filter((one) => one.code === code);
const readRegister = () => listPoints(site.register).map(({ row: _, ...point }) => point);

async function listMatters(): Promise<string[]> {
  const matters = (await site.call('attention', {})).filter(({ kind }) =>
    /^(eda|inbox|jobs)/.test(kind),
  );
  return matters.map(({ kind, count, names }) => `${kind} ${names.join() || count}`);
}

test('set-up ends with the list, which proposes the point from the portal', { skip }, async () => {
  eda.grid.admit(namePoint(ROOF), { direction: 'generation', first: MARCH, percent: 100 });
  eda.grid.admit(namePoint(99), { direction: 'consumption', first: at(-60), percent: 100 }).last =
    at(-40);
  await assert.rejects(
    site.call('eda_setUp', { ...eda.form, password: 'wrong' }),
    /has refused the user name or password/,
  );
  assert.deepEqual((await site.call('inbox_get', {})).sources, []);
  await site.call('eda_setUp', { ...eda.form, partnerId: ' rc 999999' });
  await exchange();
  assert.deepEqual((await site.call('eda_points', {})).points, [], 'the roof has not begun yet');
  for (const n of HOMES) {
    const point = { id: namePoint(n), direction: 'consumption', from: '2027-03-01' } as const;
    await site.call('members_save', {
      details: { name: `Member ${n}`, address: 'Road 1\nTown', mail: `m${n}@example.org` },
      points: [{ ...point, to: '', factor: '', fraction: '', rank: '' }],
    });
  }
  const { offers, state } = await findRow(1);
  assert.deepEqual(
    [state, offers],
    ['unregistered', [{ kind: 'register', day: '2027-03-01', percent: 100, isDue: true }]],
  );
  await assert.rejects(site.call('inbox_removeSource', { id: 1 }), { code: 'CONFLICT' });
});

test('ten points are requested, and each member is told how to consent', { skip }, async () => {
  eda.grid.refusals.set(namePoint(REFUSED), 185);
  const requests = HOMES.map((n) => ({ point: namePoint(n), kind: 'register' as const }));
  await site.call('eda_request', { requests });
  assert.equal(await readState(1), 'requested');
  await assert.rejects(site.call('eda_request', { requests }), { code: 'CONFLICT' });
  await exchange();
  assert.deepEqual(readRegister(), [], 'nobody is billed before their registration');
  assert.match(
    formatEnglish((await findRow(REFUSED)).text),
    /code 185.*outside the community’s area.*Ask/,
  );
  await site.call('jobs_run', { name: 'mail' });
  const mails = await Promise.all(provider.got.splice(0).map(readMail));
  const told = HOMES.filter((n) => n !== REFUSED);
  assert.deepEqual(
    mails.map(({ to }) => to.join()),
    told.map((n) => `m${n}@example.org`),
  );
  const { requestId } = eda.grid.applications.get(namePoint(1)) ?? assert.fail();
  assert.match(
    mails[0]?.text ?? '',
    new RegExp(`${namePoint(1)}.*RC999999 with the ID ${requestId}.*org/${requestId}`, 's'),
  );
  const listConsents = async (n: number) => (await site.call('member_consents', {}, n)).consents;
  assert.deepEqual(
    (await listConsents(1)).map(({ point }) => point),
    [namePoint(1)],
  );
  for (const n of told) if (n !== SILENT && n !== LATE) eda.grid.consent(namePoint(n));
  await exchange();
  assert.deepEqual(
    [await readState(1), await readState(LATE), await listConsents(1)],
    ['active', 'waiting', []],
  );
});

test('the weekly list brings the roof, whose waiting values follow', { skip }, async () => {
  for (let n = 8; n <= 14; n++)
    for (const point of [GAPPED, ROOF])
      eda.grid.faults.set(`${namePoint(point)} ${at(n)}`, 'missing');
  eda.grid.faults.set(`${namePoint(ESTIMATED)} ${at(28)}`, 'provisional');
  await skipDays(at(2));
  await skipDays(at(4));
  eda.grid.consent(namePoint(LATE));
  await passDays(at(5));
  await skipDays(at(9));
  assert.deepEqual(await listMatters(), [
    'inbox 1',
    `edaPoints Member 2,Member 3,${namePoint(ROOF)}`,
  ]);
  const point = namePoint(ROOF);
  await assert.rejects(site.call('eda_adopt', { points: [{ point }] }), /choose the member/);
  await site.call('eda_adopt', { points: [{ point, memberName: 'Roof' }] });
  await site.call('members_save', { id: ROOF, details: { address: 'Road 2\nTown' } });
  await exchange();
  assert.deepEqual(await listMatters(), ['edaPoints Member 2,Member 3']);
  const days = readRegister().map(({ member, firstDay }) => [member, (firstDay ?? 0) - MARCH + 1]);
  assert.deepEqual(
    days,
    [1, 4, 5, 6, 7, 8, 9, 10, 11].map((n) => [n, n === LATE ? 5 : 1]),
  );
  await keepBackup(site.register.dir, join(root, 'backup'));
});

test('a new factor waits for the morning, and holds from the day after', { skip }, async () => {
  setClock(Date.now() + 8 * HOUR_MS);
  const [point] = (await site.call('members_get', { id: HALVED })).points;
  const form = { row: point?.row, id: namePoint(HALVED), direction: 'consumption' } as const;
  const points = [{ ...form, from: '2027-03-01', to: '', factor: '50', fraction: '', rank: '' }];
  await site.call('members_save', { id: HALVED, since: '2027-03-01', points });
  const [offer] = (await findRow(HALVED)).offers;
  assert.deepEqual(offer, { kind: 'factor', day: '2027-03-11', percent: 50, isDue: true });
  await site.call('eda_request', { requests: [{ point: form.id, kind: 'factor' }] });
  await exchange();
  assert.deepEqual(listRequests('ANFORDERUNG_CPF'), []);
  assert.match(
    formatEnglish((await findRow(HALVED)).requests[0]?.outcome ?? assert.fail()),
    /sent on 2027-03-10/,
  );
  await passDays(at(11));
  const holds = readRegister().filter(({ member }) => member === HALVED);
  assert.deepEqual(
    holds.map(({ firstDay, factorPpm }) => [firstDay, factorPpm]),
    [
      [MARCH, 1_000_000n],
      [at(11), 500_000n],
    ],
  );
});

test('a revocation ends a point on its day, and the treasurer is told', { skip }, async () => {
  for (const n of [14, 18]) await skipDays(at(n));
  await passDays(at(19));
  eda.grid.revoke(namePoint(REVOKING), at(20));
  await skipDays(at(21));
  assert.match(formatEnglish((await findRow(REVOKING)).text), /last day is 2027-03-20.*revoked/);
  await site.call('jobs_run', { name: 'treasurer' });
  const { text } = await readMail(provider.got.pop() ?? '');
  assert.match(text, /settle with the grid operator: 2 \(Member 2, Member 3\)/);
  assert.match(text, /revoked this week: 1 \(Member 5\)/);
});

test('a restore from before those requests arrives at the same register', { skip }, async () => {
  const [lost, dir] = [readRegister(), join(root, 'restored')];
  await site.stop();
  await restoreCommunity(join(root, 'backup'), dir);
  await finishRestore(dir, true);
  assert.deepEqual(searchFiles(dir, { password: [Buffer.from(eda.form.password)] }), []);
  site = new Site(await startCommunity(join(dir, 'node.toml')));
  assert.notDeepEqual(readRegister(), lost);
  // The grid operator repeats its answers, as new messages and in reverse.
  for (const { code, xml } of eda.sent.toReversed())
    if (code !== 'DATEN_CRMSG')
      eda.deliver({ code, xml: xml.replace('Duplicate="false"', 'Duplicate="true"') });
  await site.call('eda_setUp', eda.form);
  await exchange();
  assert.deepEqual(readRegister(), lost);
  assert.deepEqual(await listMatters(), ['edaPoints Member 2,Member 3', 'edaRevoked Member 5']);
});

test('moving out offers the end, which a refusing mail server only delays', { skip }, async () => {
  await site.call('members_moveOut', { id: MOVING, day: '2027-03-25' });
  const [offer] = (await findRow(MOVING)).offers;
  assert.deepEqual([offer?.kind, offer?.day, offer?.isDue], ['end', '2027-03-25', true]);
  eda.refusal = Object.assign(new Error('try again later'), { responseCode: 451 });
  await site.call('eda_request', { requests: [{ point: namePoint(MOVING), kind: 'end' }] });
  assert.ok((await listMatters()).includes('jobs 1'));
  eda.refusal = undefined;
  setClock(Date.now() + 15 * MINUTE_MS);
  await passDays(at(23));
  assert.equal(eda.grid.find(namePoint(MOVING), at(25))?.last, at(25));
  assert.deepEqual(
    [(await findRow(MOVING)).needsOperator, listRequests('AUFHEBUNG_CCMS').length],
    [false, 1],
  );
});

test('March is billed by the delivered shares, to the cent', { skip }, async () => {
  await skipDays(at(34));
  await passDays(at(35));
  const { obstacles, rows } = await site.call('billing_preview', { month: '2027-03' });
  assert.deepEqual(obstacles, []);
  const computeCents = (n: number): bigint => {
    const days = Array.from({ length: 31 }, (_, i) => at(i + 1)).filter((one) =>
      eda.grid.find(namePoint(n), one),
    );
    const wh = days
      .flatMap((one) => eda.grid.computeDay(namePoint(n), one).shared)
      .reduce((a, b) => a + b);
    return BigInt(Math.round(wh / 100)) * (n === ROOF ? -1n : 1n);
  };
  const billed = [1, 4, 5, 6, 7, 8, 9, 10, ROOF];
  assert.deepEqual(
    rows.map(({ member, totalCents }) => [member, totalCents]),
    billed.map((n) => [n, computeCents(n)]),
  );
  await site.call('billing_close', { month: '2027-03' });
  const documents = await site.call('billing_documents', {});
  assert.deepEqual(
    documents.map(({ dueCents }) => dueCents),
    billed.map(computeCents),
  );
  const asked = listRequests('ANFORDERUNG_PT').map(({ xml }) =>
    [...xml.matchAll(/(?:MeteringPoint>\w+(\d\d)<|(?:From|To)>2027-03-(\d\d)T)/g)]
      .map((m) => m[1] ?? m[2])
      .join(' '),
  );
  assert.deepEqual(asked, [
    '06 08 09',
    '11 08 09',
    '06 09 13',
    '11 09 13',
    '06 13 15',
    '11 13 15',
    '07 28 29',
  ]);
  assert.deepEqual([await readState(REFUSED), await readState(SILENT)], ['refused', 'waiting']);
});

test('going back to the portal returns the point that waits', { skip }, async () => {
  const before = readRegister();
  await site.call('eda_turnOff', {});
  const returned = readRegister().filter(({ id }) => !before.some((one) => one.id === id));
  assert.deepEqual(
    returned.map(({ member, firstDay }) => [member, firstDay]),
    [[SILENT, day + 1]],
  );
  assert.deepEqual(await listMatters(), []);
  await site.call('inbox_removeSource', { id: 1 });
});
