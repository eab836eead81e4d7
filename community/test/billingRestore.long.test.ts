// Billing through the console of a real node: backups, a kill while a mail leaves, and restores.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { unzipSync } from 'fflate';
import { SMTPServer } from 'smtp-server';
import { findDirection, formatRows } from '../../cli/test/sharingCommunity.js';
import { listBackups } from '../src/backups/backUp.js';
import { listBatches } from '../src/bank/batches.js';
import { listDocuments } from '../src/invoices/documents.js';
import { loadOptions } from '../../node/src/config.js';
import { listDocumentRows } from '../src/invoices/overview.js';
import { formatLocalUrl } from '../src/office/open.js';
import { importData } from '../src/importing/importData.js';
import { writeCommunity } from '../src/register/community.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { createIban } from './bankAccount.js';
import { OPERATOR, startTestConsole, TestConsole } from './console.js';
import { keepBackup } from './wholeBackup.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { copyFolder } from '../../test/support/copyFolder.js';

const [DAY_1, DAY_2] = ['2025-03-30', '2025-03-31'];
const POINTS = ['roofG', 'flatC'];
const QUARTER_HOUR_MS = 900_000;

function addMembers(site: TestConsole): Promise<void> {
  const file = join(site.dir, '..', 'values.csv');
  const rows = [DAY_1, DAY_2].flatMap((day) =>
    POINTS.map((point) => ({ day, point, kwh: { 48: '9' } })),
  );
  writeFileSync(file, formatRows(rows, QUARTER_HOUR_MS));
  return site.useOffice(({ register }) => {
    writeCommunity(register, { iban: createIban(9) });
    for (const [i, id] of POINTS.entries()) {
      const details = {
        name: `Member ${i + 1}`,
        mail: `member${i + 1}@example.org`,
        iban: createIban(i + 1),
      };
      savePoint(register, {
        id,
        direction: findDirection(id),
        member: addMember(register, details).id,
      });
    }
    assert.deepEqual(importData(register, [file]).refused, []);
  });
}

const readDocuments = (site: TestConsole) =>
  site.useOffice(({ register }) => listDocuments(register).map(({ document }) => document));

/** Kills the node when its first mail has arrived, and before it learns that. */
async function serveMail(t: TestContext, site: TestConsole): Promise<unknown[]> {
  const recipients: unknown[] = [];
  const server = new SMTPServer({
    authOptional: true,
    disableReverseLookup: true,
    onData: (stream, { envelope }, done) =>
      void stream.resume().on('end', async () => {
        if (recipients.push(envelope.rcptTo[0]?.address) === 1) await site.halt('SIGKILL');
        done();
      }),
  }).on('error', () => undefined);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const { port } = server.server.address() as AddressInfo;
  const smtp = { host: '127.0.0.1', port, security: 'none', from: 'billing@example.org' } as const;
  await site.call('mail_setSettings', smtp);
  return recipients;
}

test('no mail, number or payout is repeated after a kill or a restore', async (t) => {
  const site = await startTestConsole();
  const sites = [site];
  t.after(async () => {
    for (const one of sites) await one.halt('SIGKILL');
    await site.stop();
  });
  async function restore(file: string): Promise<TestConsole> {
    await sites.at(-1)?.halt('SIGKILL');
    const dir = join(site.dir, '..', `restored-${sites.length}`);
    await restoreCommunity(file, dir);
    await finishRestore(dir, true);
    const restored = new TestConsole(dir, formatLocalUrl(loadOptions(join(dir, 'node.toml'))));
    sites.push(restored);
    return restored;
  }
  await addMembers(site);

  // A file is in the place of the backups' folder.
  const { folder } = await site.useOffice(listBackups);
  rmSync(folder, { recursive: true, force: true });
  writeFileSync(folder, '');
  assert.notEqual((await site.call('billing_close', { to: DAY_1 })).backupError, undefined);
  await assert.rejects(site.download('billing_zip', { run: 1 }), /wait for a backup/);
  await assert.rejects(site.call('mail_send', { run: 1 }), /wait for a backup/);
  rmSync(folder);
  assert.equal((await site.call('billing_close', {})).stage, 'released');
  const older = await keepBackup(site.dir, join(site.dir, '..', 'older.backup'));
  await site.call('billing_close', { month: '2025-03' });
  const { id } = await site.call('bank_file_create', { kind: 'payout' });
  await site.download('bank_file_download', { id });
  const newest = await keepBackup(site.dir, join(site.dir, '..', 'newest.backup'));
  const zip = unzipSync(await site.download('billing_zip', { run: 2 }));
  assert.deepEqual(Object.keys(zip), ['2-0001-M1.pdf', '2-0002-M2.pdf']);

  const recipients = await serveMail(t, site);
  await assert.rejects(site.call('mail_send', { run: 2 }));
  await site.halt('SIGKILL');
  await site.start();
  await site.call('mail_send', { run: 2 });
  assert.deepEqual(recipients, ['member1@example.org', 'member2@example.org']);
  const rows = await site.call('billing_documents', { run: 2 });
  assert.deepEqual(
    rows.map(({ mail }) => mail),
    ['uncertain', 'mailed'],
  );
  const issued = await readDocuments(site);

  const same = await restore(newest);
  assert.deepEqual(await readDocuments(same), issued);
  assert.equal((await same.useOffice(({ register }) => listBatches(register))).length, 1);
  const states = await same.useOffice(({ register }) => listDocumentRows(register, { run: 2 }));
  assert.deepEqual(
    states.map(({ mail }) => mail),
    ['uncertain', 'uncertain'],
  );

  const behind = await restore(older);
  await behind.start();
  const payOut = () => behind.call('bank_file_create', { kind: 'payout' });
  await assert.rejects(payOut(), /was restored/);
  await behind.call('bank_hold_lift', {});
  assert.equal((await payOut()).count, 1);
  await behind.call('billing_close', { month: '2025-03' });
  await assert.rejects(payOut(), /was restored/);
  const numbers = (await behind.call('billing_documents', {})).map(({ number }) => number);
  assert.match(numbers.join(), /^1-0001,1-0002,([A-Z]{6})-2-0001,\1-2-0002$/);
  const pdf = await behind.download('billing_pdf', { number: numbers[3] ?? '' });
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
});

test('the console adopts a run that only the chain has', { skip: noBrowser }, async (t) => {
  const site = await startTestConsole();
  t.after(() => site.stop());
  const [register, older] = [join(site.dir, 'register'), join(site.dir, '..', 'older')];
  await site.halt();
  copyFolder(register, older);
  await site.start();
  await addMembers(site);
  await site.call('billing_close', { to: DAY_1, date: DAY_2 });
  await site.halt();
  rmSync(register, { recursive: true });
  copyFolder(older, register);
  await site.start();
  await addMembers(site);
  await assert.rejects(site.call('billing_close', { to: DAY_2 }), { code: 'CONFLICT' });

  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en' });
  await site.request('confirm', { password: OPERATOR.password });
  await page.addInitScript(site.signInScript);
  await page.goto(`${site.url}console/#/billing`);
  await page.getByLabel('Date of its invoices').fill(DAY_2);
  await page.getByRole('button', { name: 'Close run 1 again' }).click();
  await page.getByText(/choose “Mark as closed”/).waitFor();
  await page.getByLabel('Did the members get the invoices?').selectOption('none');
  const adopt = page.getByRole('button', { name: 'Mark as closed' });
  await adopt.click();
  await adopt.waitFor({ state: 'detached' });
  await page.goto(`${site.url}console/#/billing/1`);
  await page.getByText(/its 2 bills are lost/).waitFor();
  const { run, documents } = await site.call('billing_close', { to: DAY_2 });
  assert.deepEqual([run, documents], [2, 2]);
});
