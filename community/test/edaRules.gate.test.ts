// Rules of real grid operators that their schemas do not show: windows of dates, response codes
// that overrule a message's name, optional fields, and points of smaller grid operators.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import type { Explanation } from '../../messages/src/explanation.js';
import { queueRequests } from '../src/eda/ask.js';
import { adoptPoints } from '../src/eda/differences.js';
import { listRequestRows } from '../src/eda/overview.js';
import { sendRequests } from '../src/eda/send.js';
import { readEdaSettings } from '../src/eda/survey.js';
import { listWaiting } from '../src/inbox/waiting.js';
import { openMailer } from '../src/mail/smtp.js';
import { moveOut } from '../src/office/memberForm.js';
import { EDA_META } from '../src/register/edaTables.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { EdaRegister, START } from './edaRegister.js';
import { namePoint } from './mockGrid.js';
import { refuseOverQuota, startProvider } from './provider.js';

const point = namePoint(1);

const read = (text: Explanation | undefined): string => formatEnglish(text ?? assert.fail());

async function register(site: EdaRegister): Promise<void> {
  queueRequests(site.register, [{ point, kind: 'register' }]);
  await site.exchange();
}

async function requestEndIn90Days(site: EdaRegister): Promise<void> {
  await site.admit();
  moveOut(site.register, { id: 1, day: formatDay(START + 90) });
  queueRequests(site.register, [{ point, kind: 'end' }]);
}

test('an end in three months waits until it is near enough, and needs nobody', async () => {
  using site = new EdaRegister();
  await requestEndIn90Days(site);
  assert.equal(await site.send(), 0);
  const { requests, difference, needsOperator } = site.findRow(point);
  assert.match(read(requests[0]?.outcome), new RegExp(`sent on ${formatDay(START + 60)}`));
  assert.deepEqual([difference, needsOperator], [undefined, false]);
  site.goTo(START + 60);
  await site.exchange();
  assert.deepEqual(site.listHolds(), [[1, -100, 90, 100]]);
  assert.equal(site.grid.participations[0]?.last, START + 90);
});

test('an end that waits is dropped once its consent has been revoked', async () => {
  using site = new EdaRegister();
  await requestEndIn90Days(site);
  site.grid.revoke(point, START + 5);
  site.read();
  site.goTo(START + 60);
  assert.deepEqual([await site.send(), site.findRow(point).requests], [0, []]);
});

test('the advice for a refused date fits the kind of request', async () => {
  using site = new EdaRegister();
  await site.admit();
  const advice = { end: /same last day/, factor: /for the next day/, values: /Check it/ };
  for (const kind of ['end', 'factor', 'values'] as const) {
    site.grid.refusals.set(point, 82);
    queueRequests(site.register, [{ point, kind, percent: 50 }]);
    await site.exchange();
    assert.match(read(listRequestRows(site.register)[0]?.outcome), advice[kind]);
  }
});

test('a consent message with 172 or 173 is a refusal, and allows a new request', async () => {
  using site = new EdaRegister();
  site.addPoint(point);
  for (const [code, reason] of [
    [172, /has declined/],
    [173, /not consented in time/],
  ] as const) {
    await register(site);
    site.grid.decline(point, code, 'ZUSTIMMUNG_ECON');
    site.read();
    const { state, text, needsOperator } = site.findRow(point);
    assert.deepEqual([state, needsOperator], ['refused', true]);
    assert.match(read(text), reason);
    assert.equal(listRequestRows(site.register)[0]?.state, 'refused');
  }
  // Release 0.10.0 stored such an answer by its name.
  const sql = "UPDATE eda_answers SET fact = json_set(fact, '$.type', 'consented')";
  assert.equal(site.register.run(`${sql} WHERE fact ->> '$.codes[0]' = 173`).changes, 1);
  assert.equal(site.findRow(point).state, 'refused');
});

test('the hints 182 and 183 are shown until the registration is complete', async () => {
  using site = new EdaRegister();
  site.addPoint(point);
  site.grid.hints.set(point, [182, 183]);
  await register(site);
  const hints = /read remotely.*more than 100 %/;
  assert.equal(site.findRow(point).state, 'waiting');
  assert.match(read(site.findRow(point).text), hints);
  site.grid.consent(point);
  site.read(site.mails.splice(0, 1));
  assert.equal(site.findRow(point).state, 'consented');
  assert.match(read(site.findRow(point).text), hints);
  site.read();
  assert.match(read(site.findRow(point).text), /^Active from [\d-]+\.$/);
});

test("an entry without a direction takes the register's, and none is guessed", async () => {
  using site = new EdaRegister();
  const [roof, stranger, first] = [namePoint(2), namePoint(3), START - 100];
  const { id: member } = addMember(site.register, { name: 'Roof' });
  savePoint(site.register, { id: roof, direction: 'generation', member, firstDay: first });
  for (const id of [roof, stranger]) {
    site.grid.admit(id, { direction: 'generation', first, percent: 100 });
    site.grid.withoutDirection.add(id);
  }
  await site.admit();
  assert.deepEqual(listWaiting(site.register), []);
  for (const { state, difference } of [site.findRow(point), site.findRow(roof)])
    assert.deepEqual([state, difference], ['active', undefined]);
  const question = /whether .* consumes or generates/;
  assert.match(read(site.findRow(stranger).difference?.text), question);
  assert.throws(() => adoptPoints(site.register, [{ point: stranger, member }]), question);
  const factor = { point: stranger, kind: 'factor', percent: 50 } as const;
  assert.throws(() => queueRequests(site.register, [factor]), question);
  savePoint(site.register, { id: stranger, direction: 'generation', member, firstDay: first });
  assert.equal(site.findRow(stranger).difference, undefined);
});

test('a point with an unknown prefix goes to the grid operator that is chosen', async () => {
  using site = new EdaRegister();
  const gridOperators = ['AT009998', 'AT009999'];
  site.register.writeMeta(EDA_META, { ...readEdaSettings(site.register), gridOperators });
  site.grid.prefixes.push('AT009990');
  const [one = '', two = ''] = [1, 2].map((n) => namePoint(n).replace('9999', '9990'));
  for (const id of [one, two]) site.addPoint(id);
  const ask = (id: string, gridOperator?: string): void =>
    queueRequests(site.register, [{ point: id, kind: 'register', gridOperator }]);
  assert.throws(() => ask(one), /begins with AT009990/);
  assert.throws(() => ask(one, 'AT001000'), /AT001000 is none of your grid operators/);
  assert.deepEqual(site.findRow(one).question?.gridOperators, gridOperators);
  ask(one, 'AT009999');
  const receivers: string[] = [];
  await site.send(({ to }) => {
    receivers.push(to.address);
    return 'mailed';
  });
  assert.deepEqual(receivers, ['AT009999@eda.example.org']);
  site.grid.consent(one);
  site.read();
  assert.deepEqual([site.findRow(one).question, site.findRow(one).state], [undefined, 'active']);
  assert.throws(() => ask(two), /begins with AT009990/);
  site.goTo(START + 2);
  await site.requestList();
  assert.equal(site.findRow(two).question, undefined, 'the list shows whose prefix it is');
});

test("a quota of EDA's mail server lets the requests wait", async (t) => {
  using site = new EdaRegister();
  await site.admit(2);
  const provider = await startProvider(t, () => site.nowMs);
  Object.assign(provider, { perHour: 0, limitsAt: 'DATA', overLimit: refuseOverQuota });
  for (const n of [1, 2]) queueRequests(site.register, [{ point: namePoint(n), kind: 'end' }]);
  const connect = () => openMailer(provider.settings, { name: '', mail: '' });
  const send = () => sendRequests(site.register, readEdaSettings(site.register), connect);
  await assert.rejects(send(), { code: 'NOT_READY', message: /554 5\.7\.0/ });
  provider.perHour = 2;
  assert.equal(await send(), 2);
});
