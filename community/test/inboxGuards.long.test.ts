// What the inbox refuses: forged senders, oversized and broken files, and unsafe connections.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type TestContext, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { createCommunity, formatCurve } from '../../cli/test/importCommunity.js';
import { MAX_INTERVAL_FILE_BYTES } from '../../core/src/limits.js';
import { DOVECOT_SKIP, startDovecot } from '../../test/support/dovecot.js';
import { startVsftpd, VSFTPD_SKIP } from '../../test/support/vsftpd.js';
import { UNPACKED_LIMITS } from '../src/inbox/limits.js';
import { listSources, probeSource, saveSource, sourceSettings } from '../src/inbox/sources.js';
import { dismissFiles, type InboxRow, readInbox } from '../src/inbox/waiting.js';
import type { Register } from '../src/register/database.js';
import {
  AUTH_SERVER,
  connectMailbox,
  describeFtps,
  describeMailbox,
  SENDER,
  VOUCHED,
} from './inboxSources.js';

const MIB = 1 << 20;
const skip = DOVECOT_SKIP;

/** 9,600 Wh. */
const formatJune = (day: number): string => formatCurve({ day: `2026-06-${day}`, kwh: () => 0.1 });
const listReasons = (rows: readonly InboxRow[]): string[] =>
  rows.map(({ name, reason }) => `${name} ${reason?.reason.split('.').at(-1)}`).sort();

/** Gzip members may follow each other, so the test packs only one. */
const createGzipBomb = (bytes: number): Buffer =>
  Buffer.concat(Array(bytes / MIB + 1).fill(gzipSync(Buffer.alloc(MIB))));

/** Its directory states a size that the content does not have. */
function createZip(content: Uint8Array, statedBytes: number): Buffer {
  const zip = Buffer.from(zipSync({ 'a.csv': content }));
  zip.writeUInt32LE(statedBytes, zip.lastIndexOf('PK\x01\x02') + 24);
  return zip;
}

const probe = (register: Register, settings: object, password: string) =>
  probeSource(register, { settings: sourceSettings.parse(settings), password });

test('forged mails are not read, and a sender can be allowed later', { skip }, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { server, id, mail, fetchNew } = await connectMailbox(t, register);
  const failed = `Authentication-Results: ${AUTH_SERVER}; dkim=fail header.d=grid.example`;
  const other = [VOUCHED.replace('grid', 'other')];
  for (const forgery of [
    { headers: [] },
    { headers: [failed, VOUCHED] },
    { headers: [VOUCHED.replace(AUTH_SERVER, 'mx.other.example')] },
    { headers: [VOUCHED, `From: ${SENDER}`], from: 'a@other.example' },
    { headers: other, from: `"${SENDER}" <b@other.example>` },
    { headers: other, from: `${SENDER} <b@other.example>` },
    { headers: other },
  ])
    mail({ 'forged.csv': formatJune(10) }, forgery);
  mail({ 'new.csv': formatJune(11) }, { headers: other, from: 'new@other.example' });
  mail({ 'genuine.csv': formatJune(12) }, { from: `Grid <${SENDER}>` });
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[1, 2], 9600]);
  const { waiting, strangers } = readInbox(register);
  assert.deepEqual(listReasons(waiting), [`${SENDER} unchecked`, `${SENDER} unvouched`]);
  assert.deepEqual(listReasons(strangers), [
    '? stranger',
    'b@other.example stranger',
    `${SENDER}, a@other.example stranger`,
    'new@other.example stranger',
  ]);

  for (const row of waiting) dismissFiles(register, row.id, true);
  mail({ 'forged.csv': formatJune(10) }, { headers: [] });
  assert.deepEqual(await fetchNew(), [0, 1], 'a dismissal hides no later mail');

  const senders = [SENDER, 'new@other.example'];
  const settings = sourceSettings.parse({ ...describeMailbox(server), senders });
  await saveSource(register, { id, settings });
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[1, 2], 19_200]);
  assert.equal(readInbox(register).strangers.length, 3);
});

test('oversized and broken files change nothing, and block no other', { skip }, async (t) => {
  const { register, sumWh, listFaults } = createCommunity(t);
  const { mail, fetchNew, fetchAll } = await connectMailbox(t, register);
  const values = Buffer.from(formatJune(10));
  const files = {
    'large.zip': createZip(values, UNPACKED_LIMITS.bytes + 1),
    'lying.zip': createZip(values, 100),
    'large.gz': createGzipBomb(UNPACKED_LIMITS.bytes),
    'deep.gz': [1, 2, 3, 4, 5, 6].reduce((bytes) => gzipSync(bytes), values),
    'cut.gz': gzipSync(values).subarray(0, -20),
    'cut.zip': zipSync({ 'a.csv': values }).subarray(0, -30),
    'broken.csv': `${values}2026-06-10T22:00:00Z,P1,consumption,many\n`,
    'broken.xml': '<?xml version="1.0"?><ConsumptionRecord><Energy>',
  };
  mail({ ...files, 'letter.pdf': '%PDF-1.7', 'beside.csv': formatJune(11) });
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[1, 8], 9600]);
  const rows = readInbox(register).waiting;
  assert.equal(rows.find(({ reason }) => reason?.reason.endsWith('archiveTooLarge'))?.count, 3);
  mail({ 'later.zip': zipSync({ 'bad.gz': files['cut.gz'], z: Buffer.from(formatJune(12)) }) });
  assert.deepEqual([await fetchAll(), sumWh('P1'), listFaults()], [[1, 1], 19_200, []]);
});

test('a gzip file is imported by hand, unless it is damaged or too large', async (t) => {
  const { run, write, sumWh, listFaults } = createCommunity(t);
  const packed = gzipSync(formatJune(10));
  for (const [bytes, why] of [
    [packed.subarray(0, -4), /gzip.*damaged|damaged.*gzip/],
    [createGzipBomb(MAX_INTERVAL_FILE_BYTES), /larger than/],
  ] as const) {
    const { code, out, message } = await run('import', write('bad.csv.gz', bytes));
    assert.ok(code);
    assert.match(`${out} ${message}`, why);
  }
  assert.equal(sumWh('P1'), 0);
  assert.equal((await run('import', write('values.csv.gz', packed))).code, undefined);
  assert.deepEqual([sumWh('P1'), listFaults()], [9600, []]);
});

test('only a trusted certificate is accepted', { skip: skip || VSFTPD_SKIP }, async (t) => {
  const { register } = createCommunity(t);
  const [mailbox, ftps] = [await startDovecot(), await startVsftpd()];
  t.after(() => Promise.all([mailbox.stop(), ftps.stop()]));
  const starttls = { security: 'starttls', port: mailbox.starttlsPort };
  for (const [given, { password }, other] of [
    [describeMailbox(mailbox), mailbox, ftps],
    [{ ...describeMailbox(mailbox), ...starttls }, mailbox, ftps],
    [describeFtps(ftps), ftps, mailbox],
  ] as const) {
    for (const certificate of ['', other.certificate]) {
      const settings = sourceSettings.parse({ ...given, certificate });
      await assert.rejects(saveSource(register, { settings, password }), /is not trusted/);
    }
    assert.equal((await probe(register, given, password)).length, 1);
  }
  assert.deepEqual(listSources(register), []);
});

/** A server without TLS that records what it hears. */
async function servePlain(t: TestContext, greeting: string, answer: (line: string) => string) {
  const heard: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => undefined).write(`${greeting}\r\n`);
    socket.on('data', (line) => {
      heard.push(String(line));
      socket.write(`${answer(String(line))}\r\n`);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  return { heard, port: (server.address() as AddressInfo).port };
}

test('a server that offers no TLS gets no password', async (t) => {
  const { register } = createCommunity(t);
  const capabilities = 'CAPABILITY IMAP4rev1 AUTH=PLAIN';
  const imap = await servePlain(t, '* OK', (line) => {
    return `* ${capabilities}\r\n${line.split(' ')[0]} OK`;
  });
  const ftp = await servePlain(t, '220 Ready', (line) =>
    /^AUTH/.test(line) ? '502 No' : '331 Go',
  );
  const mailbox = { kind: 'mailbox', security: 'starttls', senders: [], isClosed: true };
  for (const [{ heard, port }, given] of [
    [imap, mailbox],
    [ftp, { kind: 'ftps' }],
  ] as const) {
    const settings = { ...given, host: '127.0.0.1', port, user: 'user' };
    await assert.rejects(probe(register, settings, 'secret'), /cannot be read; check/);
    assert.match(heard.join(), /CAPABILITY|AUTH TLS/);
    assert.doesNotMatch(heard.join(), /LOGIN|AUTHENTICATE|USER|PASS|secret/);
  }
});
