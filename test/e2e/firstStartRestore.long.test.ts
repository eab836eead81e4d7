// A community without a terminal: it shows where members find their pages, downloads a backup and
// stays off for a quarter. Ten months later it is restored in German, and its numbers go on.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after } from 'node:test';
import type { Browser } from 'playwright-core';
import { findRestoreRecord } from '../../community/src/billing/restoreReport.js';
import { openNumbering, setNumberPattern } from '../../community/src/invoices/numbering.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { findToday } from '../../community/src/register/community.js';
import { OPERATOR } from '../../community/test/console.js';
import { folder, readStatus, setClock } from '../../community/test/wrongClock.js';
import { openBrowser } from '../browser.js';
import { DAY_MS } from '../../core/src/time.js';
import { GENEROUS_MS, until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';
import { TestLauncher } from './launcher.js';

const [old, next] = [new TestLauncher(join(folder, 'old')), new TestLauncher(join(folder, 'next'))];
const operator = new ConsolePage(() => old.log + next.log);
const { step, press, see, fill } = operator;
const path = join(folder, 'saved.backup');
const ZONE = 'Europe/Vienna';
const CHAIN_WORDS = /bl[oö]ck|chain|kette|validator|node|knoten|busbar why|[A-Z]_[A-Z]|UTC/i;
let browser: Browser;
let recoveryCode = '';

after(() => Promise.all([browser?.close(), old.stop('SIGKILL'), next.stop('SIGKILL')]));

const waitForToday = (dir: string): Promise<unknown> =>
  until('a block of today', async () => Number((await readStatus(dir)).time) > Date.now() - DAY_MS);

/** Signs in a browser on the launcher's own machine, after founding through the API if asked. */
async function begin(launcher: TestLauncher, founding?: object): Promise<void> {
  await launcher.start(['--allow-host', 'busbar.example']);
  const local = { from: '127.0.0.1', isPlain: true };
  launcher.token = (await launcher.call('claim', { code: await launcher.readCode() }, local)).token;
  if (founding !== undefined) await launcher.call('found', founding, local);
  const { code } = await launcher.call('newCode', {}, local);
  await operator.page.goto(`http://localhost:${launcher.port}/start/`);
  await operator.page.getByRole('textbox').fill(code);
  await operator.page.keyboard.press('Enter');
}

step('the settings show the address for other devices, and download a backup', async () => {
  browser = await openBrowser();
  operator.page = await operator.open(browser, 'about:blank');
  const { page } = operator;
  const place = { country: 'AT', zone: ZONE };
  await begin(old, { name: 'Oak Street', market: 'sharing', price: '0.18', ...place });
  recoveryCode = await page.locator('.secret').innerText();
  await see('to restore a backup that you have downloaded');
  await page.getByLabel('I have saved the code').check();
  await press('Start the community');
  await operator.signIn(undefined, 'Continue');
  await useRegister(join(old.dir, 'community'), (register) =>
    setNumberPattern(register, 'RE{NNNN}'),
  );
  await operator.goTo('Settings');
  await operator.fillForm({ holder: 'Oak Street Association', payoutSenderId: 'P1' });
  await see('Microsoft 365');
  await operator.checkFit('settings');
  await operator.goTo('Settings', 'Access');
  await see(`own network can open the pages at: https://busbar.example:${old.port}/`);
  await operator.checkFit('access');
  await operator.goTo('Settings', 'Backups');
  await press('Encrypt with the recovery code');
  await operator.submit('Encrypt with the recovery code', { 'Recovery code': recoveryCode });
  writeFileSync(path, await operator.save('Download a backup'));
  await operator.checkFit('backups');
  await old.stop();
});

step('after a quarter off, the overview asks for the date and raises no alarm', async () => {
  setClock(82);
  await old.start();
  await old.waitForStatus('running');
  const { page } = operator;
  await page.goto(`http://localhost:${old.port}/console/`);
  await operator.signIn();
  const today = new Date(Date.now()).toLocaleDateString('en-GB', {
    dateStyle: 'medium',
    timeZone: ZONE,
  });
  const checkCalm = async (): Promise<void> => {
    await see('Add your members');
    assert.deepEqual(await page.locator('.alarm, .urgent').allInnerTexts(), []);
    assert.doesNotMatch(await page.locator('main').innerText(), CHAIN_WORDS);
  };
  await checkCalm();
  await see(`Is today ${today}?`);
  await press('No');
  await see('Set the date in that computer’s system settings');
  await operator.checkFit('date question');
  const dir = join(old.dir, 'community');
  assert.ok(Number((await readStatus(dir)).time) < Date.now() - 81 * DAY_MS);
  await press(`Yes, today is ${today}`);
  await see('The date is confirmed');
  await checkCalm();
  await waitForToday(dir);
  await old.stop();
});

step('a late restore asks for the date and the last number, and then goes on', async () => {
  setClock(300);
  operator.page = await browser.newPage({ locale: 'de' });
  operator.page.setDefaultTimeout(GENEROUS_MS);
  const { page } = operator;
  await begin(next);
  await page.getByRole('link', { name: /^Wiederherstellen/ }).click();
  await page.locator('[href="#restoreCommunity"]').click();
  await page.getByLabel('Nein, Busbar lief nur auf einem Computer').check();
  await press('Datei hochladen');
  await page.getByLabel(/\.backup/).setInputFiles(path);
  await fill({ Wiederherstellungscode: recoveryCode });
  await page.locator('[name=isOff]').check();
  await operator.checkFit('restore');
  await press('Wiederherstellen');
  await see('Die Gemeinschaft ist wiederhergestellt');
  await see('Die Sicherung ist alt');
  assert.doesNotMatch(await page.locator('body').innerText(), CHAIN_WORDS);
  assert.doesNotMatch(await page.locator('body').innerText(), /Nachbar/);
  await operator.checkFit('restored');
  await press(/^Ja, heute ist der/);
  await fill({ 'Ihr Name': OPERATOR.name, Passwort: OPERATOR.password });
  await press('Anmelden');
  const dir = join(next.dir, 'community');
  await waitForToday(dir);
  await fill({ 'Zuletzt vergebene Nummer': 'RE0041' });
  await see('Die Aufzeichnungen sind bis');
  assert.doesNotMatch(await page.locator('main').innerText(), CHAIN_WORDS);
  const style = { dateStyle: 'medium', timeStyle: 'short', timeZone: ZONE } as const;
  const restoredUpToMs = Number(findRestoreRecord(dir)?.blocks?.timeMs);
  await see(`Die Aufzeichnungen sind bis ${new Date(restoredUpToMs).toLocaleString('de', style)}`);
  await operator.checkFit('last number');
  await press('Bestätigen');
  await operator.page.locator('[name=last]').waitFor({ state: 'detached' });
  const number = await useRegister(dir, (register) =>
    openNumbering(register, { run: 1, day: findToday(register) })(),
  );
  assert.equal(number, 'RE0042');
  await operator.goTo('Übersicht', 'Energie');
  await see('Die Bücher wurden aus einer Sicherung wiederhergestellt');
  await operator.checkFit('restored energy');
  await operator.goTo('Einstellungen', 'Sicherungen');
  await see('Die Sicherungen sind');
  await see('Aufbewahrung');
  assert.doesNotMatch(await page.locator('main').innerText(), CHAIN_WORDS);
  await operator.checkFit('restored backups');
});
