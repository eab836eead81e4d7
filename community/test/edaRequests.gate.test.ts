// What the conversation with a grid operator does when something goes wrong, and at its limits.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { queueRequests } from '../src/eda/ask.js';
import { inspectEda, listRequestRows } from '../src/eda/overview.js';
import { planRequests } from '../src/eda/plan.js';
import { dismissRequest } from '../src/eda/requestTable.js';
import { readEdaSettings } from '../src/eda/survey.js';
import { listWaiting } from '../src/inbox/waiting.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { EDA_META } from '../src/register/edaTables.js';
import { changeSettings } from '../src/register/settingTable.js';
import { EdaRegister, START } from './edaRegister.js';
import { namePoint } from './mockGrid.js';

const point = namePoint(1);

const listOutcomes = ({ register }: EdaRegister): string[] =>
  listRequestRows(register).map(({ outcome }) => formatEnglish(outcome));
const listReasons = ({ register }: EdaRegister): string[] =>
  listWaiting(register).map(({ reason }) => formatEnglish(reason ?? assert.fail()));

test('a request is not repeated after a crash, and a missing answer is reported', async () => {
  using site = new EdaRegister();
  site.addPoint(point);
  queueRequests(site.register, [{ point, kind: 'register' }]);
  await assert.rejects(
    site.send(() => assert.fail('the crash')),
    /the crash/,
  );
  site.goTo(START + 4);
  assert.deepEqual([await site.send(), inspectEda(site.register).edaRequests], [0, 0]);
  assert.match(listOutcomes(site).join(), /may have been sent/);
  site.goTo(START + 6);
  assert.match(listOutcomes(site).join(), /No answer has come in 5 days/);
  assert.equal(inspectEda(site.register).edaRequests, 1);
  queueRequests(site.register, [{ point, kind: 'register' }]);
  await site.exchange();
  assert.deepEqual(
    [site.findRow(point).state, inspectEda(site.register).edaRequests],
    ['waiting', 0],
  );
});

test('a restore sends nothing that was due, and keeps a request for a later day', async () => {
  using site = new EdaRegister();
  await site.admit(2);
  queueRequests(site.register, [
    { point, kind: 'end' },
    { point: namePoint(2), kind: 'factor', percent: 40, day: formatDay(START + 20) },
  ]);
  recordRestore(site.register);
  assert.equal(await site.send(), 0);
  site.goTo(START + 19, 7);
  assert.equal(await site.send(), 0);
  assert.match(listOutcomes(site)[0] ?? '', /9:00 to 17:00/);
  site.goTo(START + 19, 9);
  await site.exchange();
  assert.deepEqual(site.listHolds(), [
    [1, -100, undefined, 100],
    [2, -100, 19, 100],
    [2, 20, undefined, 40],
  ]);
  assert.equal(inspectEda(site.register).edaRequests, 1);
});

test('refusals by the mail server, by EDA and by the grid operator are reported', async () => {
  using site = new EdaRegister();
  await site.admit();
  const ask = (): void => queueRequests(site.register, [{ point, kind: 'factor', percent: 50 }]);
  ask();
  await site.send(() => 'failed');
  ask();
  site.grid.refusals.set(point, 0);
  await site.send();
  const id = listRequestRows(site.register)[0]?.conversation.toLowerCase();
  const subject = `<MailSubject>[EC_PRTFACT_CHANGE MessageId=${id}]</MailSubject>`;
  const text = '<ReasonText>No\n schema</ReasonText>';
  site.read([{ xml: `<EDASendError>${subject}${text}</EDASendError>` }]);
  for (const code of [188, 777]) {
    ask();
    site.grid.refusals.set(point, code);
    await site.exchange();
  }
  const outcomes = [
    /code 777.*does not know this reason/,
    /code 188.*lower factor/,
    /EDA says: No schema/,
    /the reply/,
  ];
  for (const [i, outcome] of outcomes.entries()) assert.match(listOutcomes(site)[i] ?? '', outcome);
  assert.deepEqual(
    [inspectEda(site.register).edaRequests, site.listHolds()],
    [1, [[1, -100, undefined, 100]]],
  );
  dismissRequest(site.register, site.findRow(point).requests[0]?.id ?? 0);
  assert.equal(inspectEda(site.register).edaRequests, 0);
});

test('a doubtful revocation waits with its reason, and changes nothing', async () => {
  using site = new EdaRegister();
  await site.admit();
  site.grid.revoke(point, START + 3);
  const xml = site.mails.pop()?.xml ?? '';
  const cases = [
    [
      'SchemaVersion="01.10"',
      'SchemaVersion="01.20"',
      /AUFHEBUNG_CCMC in the form CMRevoke 01\.20/,
    ],
    ['"PROD"', '"SIMU"', /marked as a test/],
    ['>RC999999<', '>RC999998<', /is for RC999998/],
    [/ConsentEnd>[\d-]+/, 'ConsentEnd>2027-02-30', /no valid ConsentEnd \("2027-02-30"\)/],
    ['</ProcessDirectory>', '', /XML/],
    ['>AT009999<', '>AT009998<', /is from AT009998/],
  ] as const;
  for (const [from, to, reason] of cases) {
    site.read([{ xml: xml.replace(from, to) }]);
    assert.match(listReasons(site)[0] ?? '', reason);
  }
  site.read([{ xml: xml.replace(/DateTime>2027/, 'DateTime>2026') }]);
  assert.equal(listReasons(site).length, cases.length, 'one from before the set-up is ignored');
  site.read([{ xml }], 2);
  site.grid.sendDay(START - 1);
  site.read([{ xml: site.mails.pop()?.xml.replace('"01.41"', '"01.50"') ?? '' }]);
  assert.match(listReasons(site)[0] ?? '', /ConsumptionRecord 01\.50/);
  assert.deepEqual(site.listHolds(), [[1, -100, undefined, 100]], 'also not from another source');

  site.register.writeMeta(EDA_META, {
    ...readEdaSettings(site.register),
    gridOperators: ['AT009998'],
  });
  site.read();
  assert.deepEqual(site.listHolds(), [[1, -100, 3, 100]], 'a corrected set-up reads it again');
});

test('missing values are requested in turns within the daily limit, and not for ever', async () => {
  using site = new EdaRegister();
  await site.admit(180);
  const exchangeOn = async (day: number): Promise<string[]> => {
    site.goTo(day);
    planRequests(site.register, readEdaSettings(site.register));
    const asked: string[] = [];
    await site.send(({ subject, xml }) => {
      if (subject.includes('CR_REQ_PT'))
        asked.push(/Point>\w+(\d{3})</.exec(xml?.text ?? '')?.[1] ?? '');
      return 'mailed';
    });
    return asked;
  };
  assert.deepEqual(await exchangeOn(START + 5), [], 'the first day may still arrive');
  // Beside the daily values of 180 points, 200 messages leave room for five requests.
  assert.deepEqual(await exchangeOn(START + 6), ['001', '002', '003', '004', '005']);
  assert.deepEqual(await exchangeOn(START + 6), []);
  queueRequests(site.register, [{ point, kind: 'end' }]);
  assert.equal(await site.send(), 0);
  assert.deepEqual(
    await exchangeOn(START + 7),
    ['006', '007', '008'],
    'the end and the list go first',
  );

  using other = new EdaRegister();
  await other.admit();
  other.grid.revoke(point, START);
  other.read();
  for (let day = START; day < START + 40; day++) {
    other.goTo(day);
    other.grid.refusals.set(point, 94);
    planRequests(other.register, readEdaSettings(other.register));
    await other.exchange();
  }
  assert.equal(other.grid.requests.filter(({ code }) => code === 'ANFORDERUNG_PT').length, 4);
});

test('a wrong request is refused, and leaves the others unasked', async () => {
  using site = new EdaRegister();
  await site.admit();
  site.addPoint('AT123');
  const cases = [
    [{ point: 'at 123', kind: 'register' }, /33 characters/],
    [{ point: 'AT123', kind: 'end' }, /does not allow/],
    [{ point: namePoint(7), kind: 'end' }, /not in the list/],
    [{ point, kind: 'factor', percent: 12.5 }, /whole number/],
    [{ point, kind: 'factor', percent: 100 }, /has this participation factor already/],
    [{ point, kind: 'end', day: formatDay(START) }, /tomorrow or later/],
  ] as const;
  for (const [form, message] of cases)
    assert.throws(() => queueRequests(site.register, [form]), message);
  assert.throws(() => queueRequests(site.register, [{ point, kind: 'end' }, cases[0][0]]));
  assert.equal(await site.send(), 0);
});

test('a request by hand leaves although the mailbox is full', async () => {
  using site = new EdaRegister();
  await site.admit(199);
  site.goTo(START + 6);
  planRequests(site.register, readEdaSettings(site.register));
  queueRequests(site.register, [{ point: namePoint(150), kind: 'values' }]);
  assert.equal(await site.send(), 1);
  assert.ok(site.grid.requests.at(-1)?.xml.includes(namePoint(150)));
});

test('the timeout of a registration does not end the one that repeated it', async () => {
  using site = new EdaRegister();
  site.addPoint(point);
  const applications = [];
  for (const day of [START, START + 15]) {
    site.goTo(day);
    queueRequests(site.register, [{ point, kind: 'register' }]);
    await site.exchange();
    applications.push(site.grid.applications.get(point) ?? assert.fail());
  }
  const states = applications.map((application, i) => {
    site.goTo(START + 30 + i);
    site.grid.applications.set(point, application);
    site.grid.decline(point, 173);
    site.read();
    return site.findRow(point).state;
  });
  assert.deepEqual(states, ['waiting', 'refused']);
});

test('a gap that shows later in the day is requested on that day', async () => {
  using site = new EdaRegister();
  await site.admit();
  const settings = readEdaSettings(site.register);
  planRequests(site.register, settings);
  changeSettings(site.register, { firstDay: START - 20 });
  planRequests(site.register, settings, true);
  assert.equal(await site.send(), 1);
});
