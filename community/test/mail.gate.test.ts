// Mailing invoices through a real SMTP server: once each, whatever fails.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { SMTPServerOptions } from 'smtp-server';
import { mailServer } from '../../home/test/alertServers.js';
import { findLink } from '../src/access/links.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { releaseHeld } from '../src/invoices/held.js';
import { listDocumentRows, summariseRuns } from '../src/invoices/overview.js';
import { markSent, resendDocument, sendRun, sendTestMail } from '../src/mail/send.js';
import {
  readMailSettings,
  showMailSettings,
  writeMailSettings,
} from '../src/register/mailSettings.js';
import { listUnsent } from '../src/mail/unsent.js';
import { MAIL } from '../src/register/memberFields.js';
import { readMail } from './readLetters.js';
import { createDay, MARKUP, startCommunity } from './billedCommunity.js';

const RUN = { run: 1 };

/** Member 3 has no mail address. */
async function start(t: TestContext, options: SMTPServerOptions = {}) {
  const { community, register, office, edit } = await startCommunity(t);
  edit(1, { mail: 'one@example.org', name: `${MARKUP}\r\nBcc: x@example.org` });
  edit(2, { mail: 'two@example.org', language: 'de' });
  community.import(...createDay('2025-03-31'));
  await community.close('2025-03-31');
  const server = await mailServer({ authOptional: true, disableReverseLookup: true, ...options });
  t.after(() => server.stop());
  const settings = {
    host: '127.0.0.1',
    port: Number(server.address.split(':')[1]),
    security: 'none' as const,
    allowSelfSigned: false,
    user: '',
    from: 'billing@example.org',
  } as const;
  writeMailSettings(register, settings);
  const listStates = (): string =>
    listDocumentRows(register)
      .map(({ mail }) => mail)
      .join();
  return { register, office, edit, got: server.got, settings, listStates };
}

const unfold = (mail = ''): string => mail.replaceAll('=\r\n', '');

test('each member gets one mail, also from two sendings at once', async (t) => {
  const recipients: string[] = [];
  const { register, office, got, listStates } = await start(t, {
    onRcptTo: ({ address }, _, done) => void done(void recipients.push(address)),
  });
  await Promise.all([sendRun(office, RUN), sendRun(office, RUN)]);
  assert.equal((await sendRun(office, RUN)).mailed, 0);
  assert.deepEqual(recipients.sort(), ['one@example.org', 'two@example.org']);
  const [one = '', two = ''] = ['one@', 'two@'].map((to) =>
    unfold(got.find((m) => m.includes(to))),
  );
  assert.deepEqual(one.match(/(?<=filename=)\S+/g), ['1-0001-M1.pdf', '1-0001-C-M1.pdf']);
  assert.doesNotMatch(one.split('\r\n\r\n')[0] ?? '', /^Bcc/m);
  const [{ html }, { text }] = await Promise.all([readMail(one), readMail(two)]);
  assert.deepEqual([html.includes('<b>'), html.includes('&lt;b&gt;&amp;')], [false, true]);
  assert.match(text, /Bitte .*1,32 \w+ bis zum 29\. Januar 2026/);
  const [ownLink, otherLink] = [2, 1].map((id) => findLink(register, id)?.token ?? assert.fail());
  assert.deepEqual([two.includes(`${ownLink}`), two.includes(`${otherLink}`)], [true, false]);
  assert.equal(listStates(), 'mailed,mailed,mailed,print');
  markSent(register, ['1-0003']);
  assert.equal(listStates(), 'mailed,mailed,mailed,handedOver');
  await resendDocument({ ...office, publicUrl: 'http://127.0.0.1:9300/' }, '1-0002');
  assert.deepEqual([got.length, unfold(got[2]).includes('127.0.0.1:9300')], [3, false]);
  assert.throws(() => resendDocument(office, '1-0003'), { code: 'NOT_FOUND' });
});

test('what was cancelled before it left is not sent, nor its cancellation', async (t) => {
  const { register, office, got } = await start(t);
  markSent(register, ['1-0001']);
  register.run("INSERT INTO document_mails VALUES ('1-0002', 'uncertain', '')");
  await reissueDocuments(office, { ...RUN, reason: 'Wrong address', includesUnchanged: true });
  releaseHeld(register);
  // 1-0004 cancels 1-0001, which was sent, and 1-0007 cancels 1-0002, which may have been.
  assert.deepEqual(
    listUnsent(register).map(({ number }) => number),
    ['1-0004', '1-0007', '1-0010'],
  );
  const { waiting, print, uncertain } = summariseRuns(register)[0]?.mails ?? assert.fail();
  assert.deepEqual([waiting, print, uncertain], [5, 1, 0]);
  await sendRun(office, { ...RUN, includesUncertain: true });
  assert.deepEqual(
    unfold(got.join())
      .match(/(?<=filename=)\S+(?=-M\d)/g)
      ?.sort(),
    ['1-0006', '1-0006-C', '1-0008'],
    'the PDF of a reissue encloses its cancellation',
  );
});

test('a refused address stops no other mail, and is tried again', async (t) => {
  const refusal = Object.assign(new Error('no such user'), { responseCode: 550 });
  const { register, office, edit, got, listStates } = await start(t, {
    onRcptTo: ({ address }, _, done) => done(address === 'one@example.org' ? refusal : undefined),
  });
  const { mailed, failed, error } = await sendRun(office, RUN);
  assert.deepEqual([mailed, failed, /no such user/.test(error)], [1, 1, true]);
  assert.equal(listDocumentRows(register)[0]?.mailReason, '550');
  edit(1, { mail: 'first@example.org' });
  await sendRun(office, RUN);
  assert.deepEqual([got.length, listStates()], [2, 'mailed,mailed,mailed,print']);
});

test('both addresses get a mail, and one that is refused is reported', async (t) => {
  const refusal = Object.assign(new Error('no such user'), { responseCode: 550 });
  const recipients: string[] = [];
  const { register, office, edit, got, listStates } = await start(t, {
    onRcptTo: ({ address }, _, done) =>
      done(address.startsWith('gone') ? refusal : void recipients.push(address)),
  });
  assert.equal(MAIL.read('one@example.org\r\nBcc: other@example.org'), undefined);
  edit(1, { mail: MAIL.read('one@example.org;\npartner@example.org ONE@example.org') ?? '' });
  edit(2, { mail: 'gone@example.org, two@example.org' });
  const { mailed, failed, error } = await sendRun(office, RUN);
  assert.deepEqual(recipients, ['one@example.org', 'partner@example.org', 'two@example.org']);
  assert.doesNotMatch(got[0]?.split('\r\n\r\n')[0] ?? '', /^Bcc/m);
  assert.deepEqual([mailed, failed, listStates()], [2, 0, 'mailed,mailed,mailed,print']);
  assert.match(error, /^gone@example.org: 550 no such user/);
  assert.deepEqual(
    listDocumentRows(register).map(({ mailReason }) => mailReason),
    ['', '', '550', ''],
  );
  assert.equal((await sendRun(office, RUN)).mailed, 0, 'the other address gets no second mail');
  edit(2, { mail: 'gone@example.org, gone.too@example.org' });
  assert.equal((await resendDocument(office, '1-0002')).failed, 1);
  edit(2, { mail: 'two(old@example.org, two@example.org' });
  const partly = await resendDocument(office, '1-0002');
  assert.equal(partly.mailed, 1);
  assert.match(partly.error, /two\(old@example.org>: Invalid recipient/);
});

test('the password goes only to its own server, encrypted, and is never shown', async (t) => {
  const { register, office, got, settings, listStates } = await start(t, {
    onAuth: ({ password }, _, done) =>
      done(password === 'secret' ? null : new Error('wrong'), { user: 'office' }),
  });
  const own = { ...settings, user: 'office', security: 'starttls' } as const;
  assert.throws(() => writeMailSettings(register, { ...own, security: 'none' }), { code: 'USAGE' });
  writeMailSettings(register, { ...own, password: 'secret' });
  assert.doesNotMatch(JSON.stringify(showMailSettings(register)), /secret/);
  await assert.rejects(sendRun(office, RUN), {
    code: 'NOT_READY',
    message: /Accept a self-signed/,
  });
  assert.equal(listStates(), 'waiting,waiting,waiting,print');
  writeMailSettings(register, { ...own, allowSelfSigned: true });
  assert.deepEqual([await sendTestMail(register), got.length], [settings.from, 1]);
  writeMailSettings(register, { ...own, host: 'mail.example.org' });
  assert.equal(readMailSettings(register).password, '');
});
