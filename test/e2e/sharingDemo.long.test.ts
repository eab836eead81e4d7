// `busbar demo --market sharing` on four node processes, as a user runs it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';

const runDemo = (...args: string[]) =>
  spawnSync(process.execPath, [PROGRAM, 'demo', '--market', 'sharing', ...args], {
    encoding: 'utf8',
  });

test("a month goes from the DSO's files to verified invoices and a debit file", (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-sharing-demo-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  const { status, stdout, stderr } = runDemo('--homes', '5', '--dir', join(dir, 'net'), '--json');
  assert.equal(status, 0, stderr);
  const { members, invoices, verifiedInvoices, debitFile, ...links } = JSON.parse(stdout);
  assert.equal(members, 5);
  assert.ok(invoices.length > 5, 'producers also get a credit note');
  assert.match(stderr, /4 nodes/);
  assert.match(stderr, /Shared [1-9][0-9.]* kWh/);
  assert.match(readFileSync(verifiedInvoices[0], 'latin1'), /^%PDF-/);
  assert.match(readFileSync(debitFile, 'utf8'), /pain\.008\.001\.08.*<MndtId>M-\d/s);
  assert.match(links.console, /^http:\/\/127\.0\.0\.1:\d+\/console\/#signUp=/);
  assert.match(links.memberPage, /^http:\/\/127\.0\.0\.1:\d+\/#link=/);
});

test('options of the trading demo are refused by name', () => {
  const { status, stderr } = runDemo('--batteries', '2');
  assert.notEqual(status, 0);
  assert.match(stderr, /--batteries does not apply to --market sharing/);
});
