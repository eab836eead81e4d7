// What the mail queue does with a server's refusals, and where its password is kept.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { type TestContext, test } from 'node:test';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { stopSending } from '../src/approval/approve.js';
import { listDocumentRows } from '../src/invoices/overview.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { readQueueStatus, sendQueued } from '../src/mail/resume.js';
import { resendDocument, sendRun } from '../src/mail/send.js';
import { listUnsent } from '../src/mail/unsent.js';
import { useRegister } from '../src/office/openRegister.js';
import { locateRegister } from '../src/register/database.js';
import { readMailSettings, writeMailSettings } from '../src/register/mailSettings.js';
import { createDay, startCommunity } from './billedCommunity.js';
import { refuse, refuseOverQuota, startProvider } from './provider.js';

const RUN = { run: 1 };

/** Member 1 has two documents. */
async function start(t: TestContext) {
  const { community, register, office, edit } = await startCommunity(t);
  for (const id of [1, 2, 3]) edit(id, { mail: `m${id}@example.org` });
  community.import(...createDay('2025-03-31'));
  await community.close('2025-03-31');
  const provider = await startProvider(t, register.now);
  writeMailSettings(register, provider.settings);
  const listStates = (): string => `${listDocumentRows(register).map(({ mail }) => mail)}`;
  const listMailed = (): string => `${provider.accepted.map(({ address }) => address[1]).sort()}`;
  const readPause = (): string =>
    formatEnglish(readQueueStatus(register).pause?.why ?? assert.fail());
  const resume = () =>
    sendQueued(
      office,
      () => true,
      async () => undefined,
    );
  return { register, office, provider, listStates, listMailed, readPause, resume };
}

test("platform-mail-limit: a provider's limit pauses sending, and refuses nobody", async (t) => {
  const { register, office, provider, listStates, listMailed, readPause, resume } = await start(t);
  provider.perHour = 1;
  const { error, ...counts } = await sendRun(office, RUN);
  assert.deepEqual(counts, { mailed: 1, failed: 0, uncertain: 0, left: 2 });
  assert.deepEqual([listStates(), provider.signIns], ['mailed,mailed,waiting,waiting', 1]);
  assert.match(readPause(), /sending limit is reached.*450/);
  assert.deepEqual(listUnsent(register), [], 'queued letters need nobody');
  provider.overLimit = () =>
    refuse(550, '5.4.5 Daily user sending limit exceeded for m2@example.org');
  assert.equal((await resume()).left, 2);
  assert.match(readPause(), /sending limit is reached.*5\.4\.5[^@]*$/);
  provider.perHour = 3;
  await Promise.all([resume(), sendRun(office, RUN)]);
  assert.deepEqual([listMailed(), listStates()], ['1,2,3', 'mailed,mailed,mailed,mailed']);
  assert.deepEqual(readQueueStatus(register), { waiting: 0, pause: undefined, isStalled: false });

  assert.equal((await resendDocument(office, '1-0002')).left, 1);
  assert.equal(listStates(), 'mailed,mailed,mailed,mailed');
  register.transact(() => recordRestore(register));
  assert.equal(readQueueStatus(register).waiting, 0, 'the lost register may have sent it');
});

test('a mailbox that defers its mail holds up no other, and is given up at last', async (t) => {
  const { register, office, provider, listStates, listMailed, readPause, resume } = await start(t);
  provider.refusals.set('m2@example.org', refuse(452, '4.2.2 The mailbox is over quota'));
  provider.refusals.set('m1@example.org', refuse(550, '5.1.1 No such user'));
  const { mailed, failed, left } = await sendRun(office, RUN);
  assert.deepEqual([mailed, failed, left, listMailed(), provider.signIns], [1, 1, 1, '3', 1]);
  assert.match(readPause(), /member’s mail server/);
  stopSending(register);
  assert.deepEqual([(await resume()).left, listStates()], [0, 'failed,failed,waiting,mailed']);
  provider.refusals.delete('m1@example.org');
  await sendRun(office, RUN);
  register.run("UPDATE meta SET value = json_set(value, '$.count', 52) WHERE name = 'mailPause'");
  assert.equal((await resume()).left, 1);
  assert.equal(readQueueStatus(register).isStalled, true);
  assert.deepEqual([(await resume()).failed, listStates()], [1, 'mailed,mailed,failed,mailed']);
});

test('equal refusals pause the queue, whatever their words, down to the last letter', async (t) => {
  for (const limitsAt of ['DATA', 'RCPT'] as const) {
    const { office, provider, listStates, readPause, resume } = await start(t);
    Object.assign(provider, { perHour: 1, limitsAt, overLimit: refuseOverQuota });
    const { error, ...counts } = await sendRun(office, RUN);
    assert.deepEqual(counts, { mailed: 1, failed: 0, uncertain: 0, left: 2 });
    assert.match(readPause(), /without blaming an address.*554 5\.7\.0[^@]*$/);
    provider.perHour = 2;
    assert.deepEqual([(await resume()).left, listStates()], [1, 'mailed,mailed,mailed,waiting']);
    provider.perHour = 3;
    assert.deepEqual([(await resume()).mailed, provider.got.length], [1, 3]);
  }
});

test('a quota that ends between two mails fails neither', async (t) => {
  const { office, provider, resume } = await start(t);
  Object.assign(provider, { perHour: 0, limitsAt: 'DATA', overLimit: refuseOverQuota });
  await sendRun(office, RUN);
  provider.scan = async () => {
    if (provider.attempts > 4) provider.perHour = 3;
  };
  const { mailed, failed } = await resume();
  assert.deepEqual([mailed, failed, (await resume()).mailed], [2, 0, 1]);
});

test('a quota that meets only the last letter lets it wait, but not for ever', async (t) => {
  const { register, office, provider, listStates, resume } = await start(t);
  Object.assign(provider, { perHour: 2, limitsAt: 'DATA', overLimit: refuseOverQuota });
  assert.equal((await sendRun(office, RUN)).left, 1);
  register.run("UPDATE meta SET value = json_set(value, '$.count', 53) WHERE name = 'mailPause'");
  assert.deepEqual([(await resume()).failed, listStates()], [1, 'mailed,mailed,mailed,failed']);
});

test('refusals that are about addresses fail their letters, and pause nothing', async (t) => {
  const unexplained = refuse(550, 'Requested action not taken');
  const cases = [
    [[1, 2, 3], refuse(550, '5.1.1 Rejected'), 'failed,failed,failed,failed'],
    [[2, 3], refuse(550, 'No such user here'), 'mailed,mailed,failed,failed'],
    [[2, 3], refuse(550, 'Action not taken: mailbox unavailable'), 'mailed,mailed,failed,failed'],
    [[1, 2], unexplained, 'failed,failed,failed,mailed'],
    [[3], unexplained, 'mailed,mailed,mailed,failed'],
  ] as const;
  for (const [members, refusal, states] of cases) {
    const { register, office, provider, listStates } = await start(t);
    for (const id of members) provider.refusals.set(`m${id}@example.org`, refusal);
    const { failed, left } = await sendRun(office, RUN);
    assert.deepEqual(
      [failed, left, listStates(), provider.attempts],
      [members.length, 0, states, 3],
    );
    assert.equal(readQueueStatus(register).waiting, 0);
  }
});

test('a refused sender is blamed on no recipient', async (t) => {
  const { register, office, provider, listStates, readPause, resume } = await start(t);
  writeMailSettings(register, { ...provider.settings, from: 'other@example.org' });
  assert.deepEqual([(await sendRun(office, RUN)).left, provider.attempts], [3, 1]);
  assert.equal(listStates(), 'waiting,waiting,waiting,waiting');
  assert.match(readPause(), /refuses the sender’s address.*553 5\.7\.1/);
  writeMailSettings(register, provider.settings);
  assert.equal((await resume()).mailed, 3);
});

test('only a connection that is lost after the mail makes it uncertain', async (t) => {
  const { register, office, provider, listStates, resume } = await start(t);
  let endsAt = 'RCPT';
  const server = createServer((socket) => {
    let isData = false;
    socket.on('error', () => undefined).write('220 ready\r\n');
    createInterface(socket).on('line', (line) => {
      if (line.startsWith(endsAt) && (!isData || line === '.')) return void socket.destroy();
      if (isData || socket.destroyed) return;
      isData = line === 'DATA';
      socket.write(isData ? '354 go on\r\n' : '250 ok\r\n');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => void server.close());
  const { port } = server.address() as AddressInfo;
  writeMailSettings(register, { ...provider.settings, port, security: 'none', user: '' });
  assert.equal((await sendRun(office, RUN)).left, 3);
  assert.equal(listStates(), 'waiting,waiting,waiting,waiting');
  endsAt = '.';
  assert.equal((await resume()).uncertain, 1);
  writeMailSettings(register, provider.settings);
  assert.equal((await resume()).mailed, 2);
  assert.equal(listStates(), 'mailed,mailed,uncertain,mailed');
});

test("an older register's password leaves the database, and no error quotes one", async (t) => {
  const { register, office, provider } = await start(t);
  const { database, log, passwords } = locateRegister(register.dir);
  const old = { ...provider.settings, password: 'older secret' };
  register.run("UPDATE meta SET value = ? WHERE name = 'mail'", JSON.stringify(old));
  register.run("DELETE FROM migrations WHERE name = 'mailPassword'");
  await useRegister(register.dir, () => undefined);
  assert.equal(readMailSettings(register).password, old.password);
  assert.equal(statSync(passwords).mode & 0o777, 0o600);
  await assert.rejects(sendRun(office, RUN), { code: 'NOT_READY', message: /\*\*\* is wrong/ });
  assert.equal(readQueueStatus(register).waiting, 0);
  for (const path of [log, database]) assert.ok(!readFileSync(path).includes(old.password), path);
});
