// A server that returns a stranger's mail signs it with its own domain.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listMailFiles } from '../src/inbox/mailFiles.js';

const FILE = 'Content-Type: application/xml; name=values.xml\n\n<x/>';
const RETURNED = `Content-Type: message/rfc822

From: stranger@else.example
Content-Type: multipart/mixed; boundary=b

--b
${FILE}
--b--`;

async function list(head: string, part: string) {
  const text = `${head}; boundary=a\n\n--a\n${part}\n--a--\n`.replaceAll('\n', '\r\n');
  const files = await listMailFiles({ name: 'mail', bytes: Buffer.from(text) });
  return files.map((file) => ('unneeded' in file ? file.unneeded.reason : file.name));
}

test('a bounce or an automatic reply delivers no file, and a forwarded mail does', async () => {
  const mixed = 'Content-Type: multipart/mixed';
  const heads = [
    'From: data@grid.example\nContent-Type: multipart/report; report-type=delivery-status',
    `Return-Path: <>\nFrom: data@grid.example\n${mixed}`,
    `From: MAILER-DAEMON@grid.example\n${mixed}`,
    `From: data@grid.example\nAuto-Submitted: auto-replied\n${mixed}`,
  ];
  for (const head of heads) assert.deepEqual(await list(head, RETURNED), ['errors.inbox.bounce']);
  const generated = `From: data@grid.example\nAuto-Submitted: auto-generated\n${mixed}`;
  assert.deepEqual(await list(generated, RETURNED), ['values.xml']);
  assert.deepEqual(await list(heads[1] ?? '', FILE), ['values.xml']);
});
