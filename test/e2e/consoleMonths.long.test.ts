// Two months of a volunteer with 20 members (docs/operators/README.md): the installed package, one
// command, and then only a browser. Where Caddy is installed, all of it goes through the manual's
// TLS proxy, below a path.
// The gate runs: /^(?!every view fits|<root>|$)/
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { unzipSync } from 'fflate';
import type { Browser, Page } from 'playwright-core';
import { SMTPServer } from 'smtp-server';
import * as files from '../../community/test/monthFiles.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { noBrowser, openBrowser } from '../browser.js';
import { openBank, openRecord, turnPages } from './bankPages.js';
import { ConsolePage } from './consolePage.js';
import { findBarriers } from './everyView.js';
import { Installed } from './installed.js';
import { hasCaddy, startCaddy } from './tlsProxy.js';

const [CORRECTED, LEAVER, RETURNED, REVOKING] = [7, 8, 9, 10];

const installed = new Installed();
const processes: ChildProcess[] = [];
const recipients: string[] = [];
const smtp = new SMTPServer({
  disabledCommands: ['AUTH', 'STARTTLS'],
  onData(stream, { envelope }, done) {
    recipients.push(...envelope.rcptTo.map(({ address }) => address));
    stream.on('end', () => done()).resume();
  },
});
let nodeLog = '';
const ui = new ConsolePage(() => nodeLog);
const { drop, fillForm, goTo, importReport, openMember, press, save, see, signIn, step } = ui;
let browser: Browser;
let page: Page;
let april: Record<'debit' | 'payout', files.Transfer[]>;

/** Returns the one-time link that `busbar setup` prints. */
async function runSetUp(): Promise<string> {
  const proxyPort = await reservePort();
  const url = `https://localhost:${proxyPort}/busbar/`;
  const answers = ['--name', 'Linden & <Co>', '--country', 'AT', '--market', 'sharing'];
  const local = ['--port', '0', '--host', '127.0.0.1', '--no-service', '--json'];
  const flags = [...answers, '--price', '0.12', ...local, ...(hasCaddy ? ['--url', url] : [])];
  const env = { PATH: process.env.PATH, HOME: installed.dir };
  const node = spawn(
    process.execPath,
    [installed.program, 'setup', ...flags, ...files.FIRST_TARIFF],
    { env },
  );
  processes.push(node);
  const addToLog = (text: Buffer): void => {
    nodeLog += text;
  };
  node.stderr.on('data', addToLog);
  const [printed] = await Promise.race([once(node.stdout, 'data'), once(node, 'exit')]);
  node.stdout.on('data', addToLog);
  const link = new URL(JSON.parse(String(printed)).console);
  if (!hasCaddy) return link.href;
  processes.push(await startCaddy(installed.dir, url, link.origin));
  return `${url}console/${link.hash}`;
}

const findRow = (n: number) => ui.findRow(files.nameMember(n));

/** From the preview to the debit file. */
async function billMonth(month: string): Promise<files.Transfer[]> {
  await press('Show the preview');
  await findRow(1).waitFor();
  if (month === 'May') await see(/^The run before .*: members paid/);
  await findBarriers(page, 'the preview');
  await press(`Close ${month} ${files.YEAR}`);
  await press(/^Send \d+ by email$/);
  await see(/Emails sent: \d+/);
  return files.listTransfers(String(await save('Create debit file')));
}

const sumCents = (transfers: readonly files.Transfer[], n: number): number =>
  transfers
    .filter(({ iban }) => iban === files.createIban(n))
    .reduce((sum, { amount }) => sum + Math.round(Number(amount) * 100), 0);

/** Each view must fit the window and pass axe. screens.long.test.ts checks the fit in German. */
async function checkLooks(on: Page, hashes: readonly string[]): Promise<void> {
  for (const [language, width] of [
    ['zh', 390],
    ['en', 1280],
  ] as const) {
    await on.setViewportSize({ width, height: 900 });
    await on.evaluate(`localStorage.setItem('busbar.language', '${language}')`);
    for (const hash of hashes) {
      await on.evaluate(`location.hash = '#/${hash}'`);
      await on.reload({ waitUntil: 'networkidle' });
      await on.getByRole('heading', { level: 1 }).waitFor();
      const where = `${hash}, ${language}`;
      assert.equal(await on.evaluate('document.documentElement.scrollWidth'), width, where);
      assert.equal(await on.locator('b:text-is(\'&"Member 20"\')').count(), 0, where);
      await findBarriers(on, where);
    }
  }
}

before(async () => {
  if (noBrowser) return;
  await new Promise<void>((resolve) => smtp.listen(0, '127.0.0.1', resolve));
  [browser] = await Promise.all([openBrowser(), installed.install()]);
  page = await ui.open(browser, await runSetUp());
  ui.page = page;
});
after(async () => {
  await browser?.close();
  for (const child of processes) if (child.kill('SIGKILL')) await once(child, 'exit');
  smtp.close();
  installed.remove();
});

step('the first month: from the one-time link to invoices and a debit file', async () => {
  await signIn('Operator 1', 'Continue');
  await see("Enter your community's address and bank account");
  await goTo('Settings');
  await fillForm(files.COMMUNITY);
  await page.getByLabel('Encryption').selectOption('none');
  const port = String((smtp.server.address() as AddressInfo).port);
  await fillForm({ host: '127.0.0.1', port, from: 'office@example.org' });

  // These months keep debits and payouts apart; consoleYear.long.test.ts nets them.
  await page.getByLabel('Net invoices and self-billing notes').uncheck();
  await fillForm({});

  await goTo('Members');
  await drop(/member list/, 'members.csv', files.formatMemberList());
  await press('Import');
  await see(`All ${files.MEMBERS}`);
  await importReport('april.csv', files.formatReport(`${files.YEAR}-04-01`, 30));
  await goTo('Invoices');
  await see('30 of 30 days are complete.');
  await see(/^No bank statement has been read yet/);
  const debit = await billMonth('April');
  april = { debit, payout: files.listTransfers(String(await save('Create payout file'))) };

  assert.equal(debit.length, files.MEMBERS);
  for (let n = 1; n <= files.MEMBERS; n++)
    assert.equal(sumCents(debit, n), files.computeCents(n, 30), `member ${n}`);
  assert.equal(april.payout.length, files.PRODUCERS);
  assert.equal(new Set(recipients).size, files.MEMBERS);
  assert.equal(recipients.length, files.MEMBERS);

  const pdfs = Object.values(unzipSync(await save('Download all PDFs')));
  assert.equal(pdfs.length, files.MEMBERS + files.PRODUCERS);
  writeFileSync(join(installed.dir, 'invoice.pdf'), pdfs.at(-1) ?? '');
  const genesis = ['--genesis', join('busbar-community', 'genesis.json')];
  assert.doesNotMatch(
    await installed.busbar('verify', 'invoice.pdf', ...genesis),
    /self-consistent/,
  );
  await assert.rejects(installed.busbar('verify', 'invoice.pdf'), /PARTLY_VERIFIED/);
});

step('a statement pays the invoices once, and a returned debit reopens one', async () => {
  const returned = april.debit.filter(({ iban }) => iban === files.createIban(RETURNED));
  const statement = files.formatStatement([
    ...april.debit.map((one) => ({ ...one, kind: 'debit' as const })),
    ...april.payout.map((one) => ({ ...one, kind: 'payout' as const })),
    ...returned.map((one) => ({ ...one, kind: 'return' as const })),
  ]);
  await drop(/bank statement/, 'statement.xml', statement);
  await press(/^Import$/);
  await see('statement.xml', page.getByRole('status'));
  await see('Returned, so open again');
  await see('Payments still open: 1.');
  await drop(/bank statement/, 'again.xml', statement);
  await press(/^Import$/);
  await see('again.xml', page.getByRole('status'));
  await see('Read before');
  await see('open', findRow(RETURNED));
  await see('paid', findRow(CORRECTED));
  await goTo('Overview');
  await see('Payments that the bank returned: 1');
});

step('the second month: a late correction, and a member who moves out', async () => {
  await openMember(files.nameMember(LEAVER));
  await press('Moves out');
  await page.getByLabel('Last day').fill(`${files.YEAR}-05-10`);
  await page.getByLabel('Who takes over').selectOption('new');
  await page.getByLabel('Name of the new member').fill('Member 21');
  await press('Save');
  await see('Moved out');
  await importReport('late.csv', files.formatReport(`${files.YEAR}-04-10`, 1, CORRECTED));
  await importReport('may.csv', files.formatReport(`${files.YEAR}-05-01`, 31));
  await goTo('Invoices');
  await see('31 of 31 days are complete.');
  const debit = await billMonth('May');

  const added = files.computeCents(CORRECTED, 31) - files.computeCents(CORRECTED, 30);
  assert.equal(sumCents(debit, CORRECTED), files.computeCents(CORRECTED, 31) + added);
  assert.equal(sumCents(debit, LEAVER), files.computeCents(LEAVER, 10));
  await press(files.nameMember(CORRECTED));
  await see(/corrects 1-\d+/, ui.findDialog());
  await page.keyboard.press('Escape');
  const successor = page.getByRole('row').filter({ hasText: 'Member 21' });
  await see(`€${(files.computeCents(LEAVER, 21) / 100).toFixed(2)}`, successor);

  const both = files.computeCents(RETURNED, 30) + files.computeCents(RETURNED, 31);
  assert.equal(sumCents(debit, RETURNED), both, 'the letter has announced the returned debit too');
});

step('a reissue asks about the waiting file, and a dropped debit is told', async () => {
  await press(files.nameMember(REVOKING));
  await press(/^Reissue /);
  await ui.fill({ Reason: 'Wrong address' });
  await see(/^The debit file of .* holds these documents/);
  assert.equal(await page.locator('dialog form:invalid').count(), 1, 'there is no default');
  await findBarriers(page, 'the question about the file');
  await page.getByLabel(/Yes: I have not uploaded it/).check();
  await press('Cancel and reissue');
  await see(/^2 documents were issued/);
  await page.keyboard.press('Escape');
  await press('Send 1 by email');
  await see(/Emails sent: 1\b/);

  await openMember(files.nameMember(REVOKING));
  await press('Revoke mandate');
  await ui.seeFigure('Direct debits', 'revoked');
  await goTo('Overview');
  await see('Members who must be told of a changed payment: 1');
  await goTo('Bank');
  await page.locator('.bank-notices summary').click();
  await see(/ist per Überweisung zu zahlen/);
  await see('Returned before and now tried again: 1.');
  const before = recipients.length;
  const again = files.listTransfers(String(await save('Create debit file')));
  assert.deepEqual([sumCents(again, REVOKING), recipients.length - before], [0, 1]);
  await page.locator('.bank-notices').waitFor({ state: 'detached' });
});

step('a record folds documents, a fee begins in January, and payments have pages', async () => {
  await openMember(files.nameMember(CORRECTED));
  const [invoices, pdf] = [ui.findSection('Invoices'), { name: /\.pdf$/ }];
  await invoices.locator('summary').nth(1).waitFor();
  assert.equal(await invoices.getByRole('button').count(), 0);
  await invoices.locator('summary').last().click();
  assert.equal(await invoices.getByRole('button', pdf).count(), 1);
  assert.match(String(await save('Export as PDF')), /^%PDF/);

  await goTo('Prices');
  await press('Add a fee');
  const from = page.getByLabel('Holds from');
  assert.match(await from.inputValue(), /^\d{4}-01-01$/);
  await ui.fill({ Charged: 'month' });
  assert.equal(await from.inputValue(), `${files.YEAR}-06-01`);
  await ui.fill({ 'Holds from': '2031-02-03', Charged: 'year' });
  assert.equal(await from.inputValue(), '2031-02-03');
  await press('Cancel');

  await openBank(ui);
  await see(/^at the bank for /, findRow(CORRECTED));
  await press(files.nameMember(CORRECTED));
  await see('executed', ui.findDialog());
  await findBarriers(page, 'a member at the bank');
  await page.keyboard.press('Escape');
  await openRecord(ui, 'Payments');
  await turnPages(ui, page.getByRole('main'), 25, april.debit.length + april.payout.length + 1);
});

step("a member's link opens their page, until it is revoked", async () => {
  await openMember(files.MARKUP_NAME);
  await press(/^(Show|Create) link$/);
  await see('This link opens only on the computer that runs Busbar.');
  assert.equal(await page.locator('.handover svg').count(), 0, 'no phone could use a QR code');
  const own = await ui.open(
    browser,
    await page.getByRole('textbox', { name: 'Personal link' }).inputValue(),
  );
  await see('Linden & <Co>', own);
  await own.locator('.checks[data-state=done]').waitFor();
  await own.locator('.seal.proved').first().waitFor();
  await checkLooks(own, ['']);
  await press('Revoke');
  await page.getByRole('button', { name: 'Create link' }).waitFor();
  await own.reload();
  await see(/link/i, own);
  assert.equal(await own.getByText('Member 20').count(), 0);
  await own.close();
});

step('every view fits a phone and a wide screen, and axe finds nothing', async () => {
  // The fees are a part of other views, and only a private grid has points.
  const views = readdirSync('web/src/console/views').filter((name) => !/fees|points/.test(name));
  await checkLooks(page, [
    ...views,
    'bank/reminders',
    'access',
    'experts',
    'billing/2',
    `members/${files.MEMBERS}`,
    'explorer/block/2',
    'explorer/verifiers',
  ]);
  assert.deepEqual(ui.faults, []);
});

const noProxy = noBrowser || (!hasCaddy && 'caddy is not installed');
test("the steps went through the console's TLS proxy", { skip: noProxy }, () => {
  assert.match(page.url(), /^https:\/\/localhost:\d+\/busbar\//);
});
