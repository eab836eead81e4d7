// Odd entries of a real folder and a real mailbox: each is listed, and blocks no other.
// Needs its own process: as root, it changes its user to meet unreadable files.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { createCommunity, formatCurve } from '../../cli/test/importCommunity.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { DOVECOT_SKIP as skip } from '../../test/support/dovecot.js';
import { VSFTPD_SKIP } from '../../test/support/vsftpd.js';
import {
  listSources,
  openDeliveries,
  probeSource,
  saveSource,
  sourceSettings,
} from '../src/inbox/sources.js';
import { dismissFiles, loadCopy, readInbox } from '../src/inbox/waiting.js';
import type { Register } from '../src/register/database.js';
import { type InboxFile, locateCopy } from '../src/register/inboxTables.js';
import {
  attachFile,
  forwardMail,
  joinParts,
  signContent,
  writeMail,
  writePart,
} from './arrivals.js';
import {
  connectFolder,
  connectFtps,
  connectMailbox,
  describeMailbox,
  SENDER,
  VOUCHED,
} from './inboxSources.js';

const NOBODY = 65_534;
const DAY_WH = 9600;

const formatJune = (day: number): string => formatCurve({ day: `2026-06-${day}`, kwh: () => 0.1 });

function listStates(register: Register): string[] {
  const { waiting, recent } = readInbox(register);
  return [...waiting, ...recent]
    .map(({ name, state, reason }) => `${name} ${state} ${reason?.reason.split('.').at(-1) ?? ''}`)
    .map((line) => line.trim())
    .sort();
}

test('names in Latin-1 are read, and what a NAS keeps for itself is not', async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { path, fetchNew } = await connectFolder(register);
  const write = (name: string, text: string, encoding: BufferEncoding = 'latin1'): void => {
    mkdirSync(Buffer.from(dirname(join(path, name)), encoding), { recursive: true });
    writeFileSync(Buffer.from(join(path, name), encoding), text);
  };
  for (const [index, name] of ['Zähler.csv', 'Zöhler.csv', 'März/a.csv'].entries())
    write(name, formatJune(10 + index));
  write('Zähler.csv', formatJune(13), 'utf8');
  for (const folder of ['#recycle', '@Recycle', '$RECYCLE.BIN', '@eaDir', '#snapshot'])
    write(`${folder}/wrong.csv`, formatJune(15));
  for (const name of ['desktop.ini', 'a.csv:Zone.Identifier']) write(name, '[Section]\nKey=3\n');
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[4, 0], 4 * DAY_WH]);
  assert.deepEqual(
    listStates(register),
    ['Zähler.csv', 'Zähler.csv', 'Zöhler.csv', 'a.csv'].map((name) => `${name} imported`),
  );
});

test('what cannot be read waits with its cause, and is imported once it can', async (t) => {
  if (process.geteuid?.() === 0) {
    process.seteuid?.(NOBODY);
    t.after(() => process.seteuid?.(0));
  }
  const { register, sumWh } = createCommunity(t);
  const { path, fetchNew } = await connectFolder(register);
  const locate = (name: string): string => join(path, name);
  symlinkSync('circle.csv', locate('circle.csv'));
  symlinkSync('gone.csv', locate('dangling.csv'));
  symlinkSync('.', locate('again'));
  execFileSync('mkfifo', [locate('pipe.csv')]);
  mkdirSync(locate('locked'));
  for (const [index, name] of ['locked/a.csv', 'b.csv', 'z.csv'].entries())
    writeFileSync(locate(name), formatJune(10 + index));
  for (const name of ['empty.csv', 'transfer.done']) writeFileSync(locate(name), '');
  for (const name of ['locked', 'b.csv']) chmodSync(locate(name), 0);
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[1, 6], DAY_WH]);
  assert.deepEqual(listStates(register), [
    'b.csv waiting unreadableFile',
    'circle.csv waiting brokenLink',
    'dangling.csv waiting brokenLink',
    'empty.csv waiting incomplete',
    'locked waiting unreadableFolder',
    'pipe.csv waiting notRegularFile',
    'transfer.done ignored empty',
    'z.csv imported',
  ]);
  const { id = 0 } = readInbox(register).waiting.find(({ name }) => name === 'b.csv') ?? {};
  dismissFiles(register, id, true);
  assert.deepEqual(await fetchNew(), [0, 0], 'a further attempt undoes no dismissal');
  dismissFiles(register, id, false);
  for (const name of ['locked', 'b.csv']) chmodSync(locate(name), 0o700);
  writeFileSync(locate('empty.csv'), formatJune(13));
  rmSync(locate('circle.csv'));
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[3, 0], 4 * DAY_WH]);
  assert.equal(readInbox(register).counts.waiting, 2);
});

test('a damaged copy is not imported, and its source repairs it', { skip }, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { mail, fetchNew, fetchAll } = await connectMailbox(t, register);
  const text = formatJune(10).replaceAll('P1', 'P0');
  mail({ 'a.csv': text });
  await fetchNew();
  const file = register.get<InboxFile>('SELECT * FROM inbox_files');
  assert.ok(file);
  // One flipped bit gives a value to another point.
  const damage = (): void => writeFileSync(locateCopy(register, file), text.replace('P0', 'P1'));
  const readText = (): string => String(Buffer.from(loadCopy(register, file.id).bytes));
  damage();
  assert.throws(readText, /copy .* is damaged/);
  await fetchAll();
  assert.equal(readText(), text);
  damage();
  register.transact(() => register.run("UPDATE inbox_files SET triedWith = 'other answers'"));
  await fetchNew();
  assert.deepEqual([listStates(register), sumWh('P1')], [['a.csv waiting copyDamaged'], 0]);
  await fetchAll();
  assert.deepEqual([listStates(register), readText()], [['a.csv waiting unknownPoints'], text]);
});

test('an FTPS server’s odd entries are listed, and block no other', {
  skip: VSFTPD_SKIP,
}, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { path, fetchNew } = await connectFtps(t, register);
  const locate = (name: string): Buffer => Buffer.from(join(path, name), 'latin1');
  for (const name of ['März', 'locked', '#recycle', '.hidden']) mkdirSync(locate(name));
  const names = ['Zähler.csv', 'Zöhler.csv', 'März/a.csv', 'locked/b.csv', 'c.csv'];
  for (const [index, name] of [...names, '#recycle/d.csv', '.hidden/e.csv', 'f\t.csv'].entries())
    writeFileSync(locate(name), formatJune(10 + index));
  writeFileSync(join(path, 'voilà.csv'), formatJune(20));
  symlinkSync('circle.csv', locate('circle.csv'));
  execFileSync('mkfifo', [join(path, 'pipe.csv')]);
  for (const name of ['locked', 'c.csv']) chmodSync(locate(name), 0);
  await fetchNew();
  assert.deepEqual(listStates(register), [
    'Zähler.csv imported',
    'Zöhler.csv imported',
    'a.csv imported',
    'c.csv waiting fileWithheld',
    'circle.csv waiting serverLink',
    'f_.csv waiting badName',
    'locked waiting unreadableFolder',
    'pipe.csv waiting notRegularFile',
    'voilà.csv imported',
  ]);
  for (const name of ['locked', 'c.csv']) chmodSync(locate(name), 0o755);
  for (const name of ['circle.csv', 'f\t.csv']) rmSync(locate(name));
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[2, 0], 6 * DAY_WH]);
  assert.equal(readInbox(register).counts.waiting, 1);
});

// By default Dovecot says goodbye at such a mail, while other servers answer NO.
for (const failure of ['disconnect-immediately', 'no-after'])
  test(`a mail that the server withholds waits, and blocks no other: ${failure}`, {
    skip,
  }, async (t) => {
    const { register, sumWh } = createCommunity(t);
    const { id, server, mail, fetchNew, fetchAll } = await connectMailbox(
      t,
      register,
      `imap_fetch_failure = ${failure}\n`,
    );
    const countAll = (): number[] => Object.values(readInbox(register).counts);
    for (const day of [10, 11, 12, 13]) mail({ [`${day}.csv`]: formatJune(day) });
    for (const index of [0, 2]) server.setReadable(index, false);
    assert.deepEqual([await fetchNew(), sumWh('P1')], [[2, 2], 2 * DAY_WH]);
    assert.equal(readInbox(register).waiting[0]?.reason?.reason, 'errors.inbox.mailWithheld');
    await saveSource(register, { id, settings: sourceSettings.parse(describeMailbox(server)) });
    mail({ '14.csv': formatJune(14) });
    server.setReadable(2, true);
    assert.deepEqual(
      [await fetchNew(), countAll()],
      [
        [2, 0],
        [4, 1, 0, 0],
      ],
    );
    server.setReadable(0, true);
    assert.deepEqual(
      [await fetchNew(), countAll()],
      [
        [1, 0],
        [5, 0, 0, 0],
      ],
    );
    // The server now has the headers in its cache, and fails only at the body.
    server.setReadable(1, false);
    await fetchAll();
    assert.ok(listStates(register).includes('Data waiting mailWithheld'));
    server.setReadable(1, true);
    await fetchNew();
    assert.deepEqual([countAll(), sumWh('P1')], [[5, 0, 0, 0], 5 * DAY_WH]);
  });

test('a lost connection fails the source, and is not blamed on a mail', { skip }, async (t) => {
  const { register } = createCommunity(t);
  const { server, mail } = await connectMailbox(t, register);
  for (const day of [10, 11]) mail({ 'a.csv': formatJune(day) });
  const [source] = listSources(register);
  assert.ok(source);
  const deliveries = openDeliveries(register, source)[Symbol.asyncIterator]();
  await deliveries.next();
  await server.stop();
  await assert.rejects(deliveries.next(), { code: 'NOT_READY' });
});

test('every mail and attachment is listed for what it is', { skip }, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { server, fetchNew, fetchAll } = await connectMailbox(t, register);
  const enveloped = Buffer.from('308006092a864886f70d010703a080308002010031000000', 'hex');
  const unclosed = joinParts(
    attachFile('first.csv', formatJune(16)),
    attachFile('cut.csv', formatJune(17)),
  );
  for (const content of [
    joinParts(forwardMail(joinParts(attachFile('forwarded.csv', formatJune(10))))),
    joinParts(attachFile('saved.eml', writeMail(attachFile('inner.csv', formatJune(11))))),
    signContent(joinParts(attachFile('signed.csv', formatJune(12)))),
    joinParts(writePart('Content-Type: text/plain; name=named.csv', formatJune(13))),
    joinParts(`Content-Disposition: inline; filename=inline.csv\r\n\r\n${formatJune(14)}`),
    joinParts(attachFile('ATT00002.txt', formatJune(15)), attachFile('ATT00001.txt', 'Regards')),
    joinParts(writePart('Content-Type: image/png', Buffer.from('89504e470d0a1a0a', 'hex'))),
    joinParts(
      attachFile('winmail.dat', Buffer.from(`\x78\x9f\x3e\x22${formatJune(18)}`, 'latin1')),
    ),
    writePart('Content-Type: application/pkcs7-mime; name=smime.p7m', enveloped),
    joinParts(attachFile('again.csv', formatJune(10))),
    unclosed.slice(0, -500),
    Array.from({ length: 300 }).reduce<string>((inner) => joinParts(inner), '\r\n'),
    '\r\nYour export is ready in the portal.',
  ])
    server.deliver(writeMail(content));
  server.deliver(Buffer.from([0xff, 0, 0xfe, 0x0a, 0x3a]));
  for (let i = 0; i < 3; i++) server.deliver(writeMail('\r\nForged', []));
  const expected = [
    'ATT00001.txt ignored',
    'ATT00002.txt imported',
    'Values 1∕2 ignored noAttachment',
    'Values 1∕2 waiting mailDamaged',
    'again.csv ignored repeated',
    'attachment.png ignored',
    'cut.csv waiting mailCut',
    `${SENDER} waiting unchecked`,
    ...['first', 'forwarded', 'inline', 'inner', 'named', 'signed'].map(
      (name) => `${name}.csv imported`,
    ),
    'smime.p7m waiting encrypted',
    'winmail.dat waiting outlookFormat',
  ];
  for (const fetch of [fetchNew, fetchAll]) {
    await fetch();
    assert.deepEqual([listStates(register), sumWh('P1')], [expected, 7 * DAY_WH]);
    const counts = { imported: 7, waiting: 7, ignored: 5, dismissed: 0 };
    assert.deepEqual(readInbox(register).counts, counts);
  }
});

const RESULTS = 'Authentication-Results:';
const ARRIVAL =
  'Received: from mail.grid.example (mail.grid.example [192.0.2.1]) by mx.example.org';
const SEVERAL = [
  `${RESULTS} bimi.provider.example; bimi=none`,
  `${RESULTS} dkim.provider.example; dkim=pass header.d=grid.example`,
];

test('the connection test names the provider, or calls it unsuitable', { skip }, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const connect = async (...mails: string[]) => {
    const mailbox = await connectMailbox(t, register);
    for (const mail of mails) mailbox.server.deliver(mail);
    const describe = (authServer: string) => ({
      settings: sourceSettings.parse({ ...describeMailbox(mailbox.server), authServer }),
      password: mailbox.server.password,
    });
    const probe = async (authServer: string): Promise<string> =>
      (await probeSource(register, describe(authServer))).map(formatEnglish).join(' ');
    return { ...mailbox, describe, probe };
  };
  const content = attachFile('a.csv', formatJune(10));
  const above = await connect(
    writeMail(content, [...SEVERAL, ARRIVAL]),
    writeMail('\r\nDraft', []),
  );
  await assert.rejects(above.probe(''), /it is provider\.example;/);
  await saveSource(register, { id: above.id, ...above.describe('provider.example') });
  assert.deepEqual([await above.fetchNew(), sumWh('P1')], [[1, 1], DAY_WH]);

  const below = await connect(writeMail(content, [ARRIVAL, ...SEVERAL]));
  await assert.rejects(below.probe(''), /unsuitable/);
  assert.match(await below.probe('bimi.provider.example'), /unsuitable/);

  const unchecked = await connect(
    writeMail(content, [ARRIVAL]),
    writeMail(content, [VOUCHED, ARRIVAL]),
  );
  assert.match(await unchecked.probe('mx.example.org'), /unsuitable/);

  // This provider appends its header, so a sender's own would be the topmost.
  const appending = await connect(writeMail(`${VOUCHED}\r\n${content}`, [ARRIVAL]));
  const form = appending.describe('mx.example.org');
  await assert.rejects(saveSource(register, form), /unsuitable/);
  assert.deepEqual(await appending.fetchNew(), [0, 0]);
  await saveSource(register, { id: appending.id, ...form });
});
