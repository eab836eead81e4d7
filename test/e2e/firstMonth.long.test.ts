// A newcomer follows docs/operators/first-month.md and its German translation, from `busbar run` to
// a paid month, and docs/operators/restore.md on another computer. `npm run screenshots` runs this
// file with --update.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { after, before, type TestContext, test } from 'node:test';
import { unzipSync } from 'fflate';
import type { Browser, Page } from 'playwright-core';
import { readMemberList } from '../../community/src/importing/memberList.js';
import { OPERATOR } from '../../community/test/console.js';
import { listTransfers } from '../../community/test/monthFiles.js';
import { noBrowser, openBrowser } from '../browser.js';
import { listLabels, listStructure, Reader } from '../screens/reader.js';
import { BROWSER_FLAGS, type Substitute } from '../screens/screen.js';
import { readRealMs } from '../support/followClock.js';
import { SharedClock } from '../support/sharedClock.js';
import { createTempFolder } from '../support/tempFolder.js';
import { TestLauncher } from './launcher.js';

const ENGLISH = 'docs/operators/first-month.md';
const GERMAN = 'docs/de/erster-monat.md';
const RESTORE = 'docs/operators/restore.md';
const NOW_MS = Date.parse('2026-07-06T08:00:30Z');
const TIME: Substitute = [/\b\d\d:\d\d\b/g, '10:00'];
const options = { skip: noBrowser };

const clock = new SharedClock();
clock.setAhead(NOW_MS - readRealMs());

let browser: Browser;
before(async () => {
  if (!noBrowser) browser = await openBrowser(BROWSER_FLAGS);
});
after(() => browser?.close());

/** Runs the page's command, and returns the folder with the sample files. */
function writeSamples(page: string): string {
  const cwd = createTempFolder('first-month');
  const [, script = ''] = /^node (\S+)$/m.exec(readFileSync(page, 'utf8')) ?? [];
  execFileSync(process.execPath, [resolve(script)], { cwd });
  return join(cwd, 'busbar-sample');
}

/** Starts `busbar run`, and opens its address. A failed test reports what the page showed. */
async function start(t: TestContext, launcher: TestLauncher, locale: string): Promise<Page> {
  await launcher.start();
  const page = await browser.newPage({
    locale,
    timezoneId: 'Europe/Vienna',
    reducedMotion: 'reduce',
    ignoreHTTPSErrors: true,
  });
  t.after(async () => {
    if (!t.passed) t.diagnostic(`${await page.locator('body').innerText()}\n${launcher.log}`);
    await Promise.all([page.close(), launcher.stop('SIGKILL')]);
  });
  await page.addInitScript(`Date.now = () => +new Date() + ${Date.now() - readRealMs()}`);
  await page.goto(`http://localhost:${launcher.port}/start/`);
  return page;
}

const drop = (page: Page, path: string): Promise<void> =>
  page.locator('main [type=file]:enabled').last().setInputFiles(path);

/** Returns the recovery code. `values` are the page's sample values that are still to be typed. */
async function found(reader: Reader, code: string, values: string[]): Promise<string> {
  const { page, fill, press, see } = reader;
  await fill('One-time code', code);
  await press('Continue');
  await reader.follow('Found a community');
  await fill('Name of the community', 'Linden');
  await reader.findField('Country').selectOption('AT');
  assert.ok(await reader.findField('Sharing on the public grid').isChecked());
  await fill('Shared energy', values.shift() ?? '');
  await see('Folder for backups');
  await reader.compare('month-found', { parts: 'h1, form' });
  await press('Continue');
  const recoveryCode = await page.locator('.secret').innerText();
  assert.ok(String(await reader.save('Save as a file')).includes(recoveryCode));
  await reader.findField('I have saved the code or written it down').check();
  await press('Start the community');
  await fill('Your name', OPERATOR.name);
  await fill('Password', OPERATOR.password);
  await press('Continue');
  return recoveryCode;
}

async function enterData(reader: Reader, samples: string, values: string[]): Promise<void> {
  const { page, fill, follow, press, see } = reader;
  await follow('Settings');
  await fill('IBAN', values.shift() ?? '');
  await fill('Creditor identifier', values.shift() ?? '');
  await fill('Address', 'Road 9\n1234 Town');
  await page.getByRole('heading', { name: reader.takeLabel('Email'), exact: true }).waitFor();
  await press('Save');
  await page.getByText(/^(Saved|Gespeichert)\.$/).waitFor();
  await see('Prices');

  await follow('Members');
  await page
    .getByText(/member list|Mitgliederliste/)
    .first()
    .waitFor();
  await drop(page, join(samples, values.shift() ?? ''));
  await press('Import');
  await page.locator('.roster').getByText('Member 3').waitFor();
  await reader.compare('month-members', { parts: 'nav a, h1, .roster' });

  await follow('Meter data');
  await page
    .getByText(/grid operator’s files|Dateien des Netzbetreibers/)
    .first()
    .waitFor();
  await drop(page, join(samples, values.shift() ?? ''));
  await press('Import the file');
  await page
    .getByText(/^(Imported|Importiert)$/)
    .first()
    .waitFor();
  await reader.compare('month-data', { parts: 'nav a, h1, .calendar', substitutes: [TIME] });
}

/** From 10:00 to 16:00 on 30 days, two members use 0.5 and 1 kW, at 12 cents a kWh. */
async function billMonth(reader: Reader): Promise<void> {
  const { page, press, save } = reader;
  await reader.follow('Invoices');
  await press('Show the preview');
  const answer = reader.findButton('It applies');
  await answer.click();
  await answer.waitFor({ state: 'detached' });
  const close = reader.findButton('Close June 2026');
  await close.waitFor();
  await reader.compare('month-preview', { parts: '[data-step=preview], [data-step=close] > *' });
  await close.click();
  assert.equal(Object.keys(unzipSync(await save('Download all PDFs'))).length, 3);
  await press('Mark the rest as handed over');
  const step = page.locator('[data-step=collect]');
  await step.getByRole('button').nth(1).waitFor();
  await reader.compare('month-bank', { parts: '[data-step=collect] > *' });
  const listAmounts = (file: Buffer) => listTransfers(String(file)).map(({ amount }) => amount);
  assert.deepEqual(listAmounts(await save('Create debit file')), ['10.80', '21.60']);
  assert.deepEqual(listAmounts(await save('Create payout file')), ['32.40']);
}

async function matchPayments(reader: Reader, statement: string): Promise<void> {
  await reader.see('Match payments');
  await drop(reader.page, statement);
  await reader.press('Import');
  await reader.see('Everything is paid.');
  await reader.compare('month-paid', { parts: '[data-step=match], .closed-run table' });
}

/** Returns what a restore needs: the backup is a copy from before the bank statement. */
async function followFirstMonth(t: TestContext, locale: string, translation: string) {
  const samples = writeSamples(translation);
  const launcher = new TestLauncher(join(samples, 'trial'));
  const reader = new Reader(await start(t, launcher, locale), { path: ENGLISH, translation });
  const values = [...reader.text.matchAll(/\((?:sample|Beispiel): `(.*?)`\)/g)].map(
    ([, value = '']) => value,
  );
  const recoveryCode = await found(reader, await launcher.readCode(), values);
  await enterData(reader, samples, values);
  await billMonth(reader);
  const backup = join(samples, 'usb', 'busbar');
  cpSync(join(launcher.dir, 'community', 'backups'), backup, { recursive: true });
  const statement = join(samples, values.shift() ?? '');
  await matchPayments(reader, statement);
  return { reader, backup, recoveryCode, statement };
}

let lost: Awaited<ReturnType<typeof followFirstMonth>> | undefined;

test('the first month is billed from its German page', options, async (t) => {
  (await followFirstMonth(t, 'de', GERMAN)).reader.finish();
});

test('the first month is billed from its English page', options, async (t) => {
  lost = await followFirstMonth(t, 'en', ENGLISH);
  lost.reader.finish();
});

test('that community is restored from the page on restores', options, async (t) => {
  const { backup, recoveryCode, statement } = lost ?? assert.fail('no month was billed');
  const launcher = new TestLauncher(createTempFolder('restored'));
  const page = await start(t, launcher, 'en');
  const reader = new Reader(page, { path: RESTORE, until: '## If the restore stops' });
  const { compare, fill, findField, follow, press, see } = reader;
  await page.getByRole('textbox').fill(await launcher.readCode());
  await page.keyboard.press('Enter');
  await follow('Restore');
  await follow('Restore a community');
  await findField('No, Busbar ran on one computer only').check();
  await fill('Path of the backup', backup);
  await see('Upload a file');
  await fill('Recovery code', recoveryCode);
  await findField('The old computer is off, and will never run this again').check();
  const substitutes: Substitute[] = [
    [/^\/.*\/usb/, '/media/usb'],
    [new RegExp(recoveryCode), recoveryCode.replace(/\w/g, 'X')],
  ];
  await compare('restore-form', { parts: 'h1, form', substitutes });
  await press('Restore');
  await see('The community is restored');
  await compare('restore-done', { parts: 'h1, .actions' });
  await press('Continue');
  await fill('Your name', OPERATOR.name);
  await fill('Password', OPERATOR.password);
  await press('Sign in');

  await see('After the restore');
  await compare('restore-report', { parts: '.section:has(.remarks)', substitutes: [TIME] });
  await press('I have dealt with this');
  await follow('Bank');
  const confirm = reader.findButton('The open items are correct');
  await confirm.waitFor();
  // So far the bank has booked only the debits.
  const xml = readFileSync(statement, 'utf8');
  writeFileSync(statement, xml.replace(/<Bal>.*<\/Bal>|<Ntry><Amt[^>]*>32\.40.*<\/Ntry>/gs, ''));
  await drop(page, statement);
  await page.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByRole('status').getByText('statement.xml').first().waitFor();
  await compare('restore-bank', { parts: 'h1, .bank-decisions' });
  await confirm.click();
  await confirm.waitFor({ state: 'detached' });
  await follow('Settings');
  await follow('Backups');
  await page.getByRole('button', { name: 'Change the folder' }).waitFor();
  await page.evaluate("location.hash = '/billing/1'");
  await page.getByText('Payments still open: 1.').waitFor();
  await page.getByText('1-0002.pdf').waitFor();
  reader.finish();
});

test('the German page has the steps, labels and pictures of the English one', () => {
  const [english, german] = [ENGLISH, GERMAN].map((path) => readFileSync(path, 'utf8'));
  assert.deepEqual(listStructure(german ?? ''), listStructure(english ?? ''));
});

test('the member list on each page is read as the first row of the sample', () => {
  const samples = writeSamples(ENGLISH);
  const file = join(samples, 'members.csv');
  const read = () => readMemberList(file).entries.map(({ details, points }) => [details, points]);
  const [first] = read();
  for (const page of [ENGLISH, GERMAN]) {
    writeFileSync(file, /```csv\n(.*?)```/s.exec(readFileSync(page, 'utf8'))?.[1] ?? '');
    assert.deepEqual(read(), [first], page);
  }
});

test('the labels of rare restores and of moving are in the catalogue', () => {
  const catalogue = readFileSync('messages/catalogues/en.toml', 'utf8');
  const [, rare = ''] = readFileSync(RESTORE, 'utf8').split('## If the restore stops');
  const labels = listLabels(rare + readFileSync('docs/operators/moving.md', 'utf8'));
  assert.deepEqual(
    labels.filter((label) => !catalogue.includes(` = "${label}"\n`)),
    [],
  );
});
