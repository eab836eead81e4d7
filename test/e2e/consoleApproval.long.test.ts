// The routine of docs/operators/monthly-approval.md in a browser: a source is set up, a file that
// waits is answered, and the second month takes four clicks on a phone.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { unzipSync } from 'fflate';
import type { Browser, Download } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import * as files from '../../community/test/monthFiles.js';
import { startProvider } from '../../community/test/provider.js';
import { readMail } from '../../community/test/readLetters.js';
import { noBrowser, openBrowser } from '../browser.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';
import { findBarriers } from './everyView.js';

const { YEAR, MEMBERS } = files;
const provider = await startProvider({ after }, Date.now);
let [site, browser, folder] = [{} as TestConsole, {} as Browser, ''];
const ui = new ConsolePage(() => site.log);
const { checkFit, fill, findDialog, goTo, press, see, signIn, step } = ui;

before(async () => {
  if (noBrowser) return;
  // Hours give the same sums as quarters of an hour, with a quarter of the work.
  const community = { price: '0.12', intervalMinutes: 60 };
  [site, browser] = await Promise.all([startTestConsole(community), openBrowser()]);
  folder = join(site.dir, '..', 'incoming');
  mkdirSync(folder);
  await site.call('settings_save', files.COMMUNITY);
  const upload = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload, mayChangePayment: true });
  ui.page = await ui.open(browser, `${site.url}console/`);
});
after(async () => {
  await browser.close?.();
  await site.stop?.();
});

step('a source is tested and saved, and a file that waits opens in its view', async () => {
  writeFileSync(join(folder, 'april.csv'), files.formatReport(`${YEAR}-04-30`, 1));
  writeFileSync(join(folder, 'broken.xml'), '<ConsumptionRecord><Market');
  const export_ = `Date;Name;Amount\n20.04.${YEAR};Bank;-1,00\n21.04.${YEAR};Bank;1,00\n`;
  writeFileSync(join(folder, 'account.csv'), export_.replace('Date', 'Booking date'));
  await signIn();
  await goTo('Meter data', 'Inbox');
  await press('Add a source');
  await checkFit('a mailbox as a source');
  await findBarriers(ui.page, 'a mailbox as a source');
  await fill({ 'Kind of source': 'folder', 'Full path': `${folder}-mistyped` }, findDialog());
  await press('Test the connection');
  await see(/check the path/);
  await fill({ 'Full path': folder }, findDialog());
  await press('Test the connection');
  await see('The folder can be read, and has 3 files.');
  await ui.submit('Save and fetch');
  await see('One file was imported, and 2 wait for you.');
  await see('Arrivals so far: 1 imported, 2 waiting, 0 not needed, 0 dismissed.');
  await checkFit('the inbox');
  await findBarriers(ui.page, 'the inbox');
  await press('Dismiss: broken.xml');
  await press('Open: account.csv');
  await see('account.csv', findDialog());
  await ui.page.keyboard.press('Escape');
  await goTo('Meter data', 'Inbox');
  await press('Dismiss: account.csv');
  await see('No file waits for you.');
  const rows = `${YEAR}-04-30T10:00Z,NEWCOMER,consumption,1,15\n`;
  writeFileSync(join(folder, 'new.csv'), `ts,point,direction,kwh,minutes\n${rows}`);
  await press('Fetch now');
  await press('Open: new.csv');
  await ui.page.getByRole('button', { name: 'Assign', exact: true }).waitFor();
  await goTo('Meter data', 'Inbox');
  await press('Dismiss: new.csv');
  for (let n = 1; n <= 25; n++)
    copyFileSync(join(folder, 'april.csv'), join(folder, `copy-${n}.csv`));
  await press('Fetch now');
  await see('Arrivals so far: 1 imported, 0 waiting, 25 not needed, 3 dismissed.');
  const findRow = (name: string) => ui.page.getByRole('listitem').filter({ hasText: name });
  await see(/not needed.*the same file has arrived before/is, findRow('copy-25.csv'));
  await press('Older files');
  await see('imported', findRow('april.csv'));
  await press('Back to the newest');
  await see('copy-25.csv');
});

step('the second month takes four clicks on a phone', async () => {
  await site.call('billing_close', { month: `${YEAR}-04` });
  const numbers = (await site.call('billing_documents', {})).map(({ number }) => number);
  await site.call('billing_markSent', { numbers });
  await site.call('members_save', { id: 7, details: { mail: '' } });
  writeFileSync(join(folder, 'may.csv'), files.formatReport(`${YEAR}-05-01`, 31));
  await press('Fetch now');
  await see('may.csv');
  await goTo('Settings');
  const { host, port, user, password, from } = provider.settings;
  await ui.page.getByLabel('Accept a self-signed').check();
  await ui.fillForm({ host, port: `${port}`, user, password, from, treasurer: from });
  await until("the treasurer's mail", () => provider.got.length > 0);
  const { subject, text } = await readMail(provider.got.pop() ?? '');
  assert.match(subject, new RegExp(`May ${YEAR} is ready`));
  const shown = [...text.matchAll(/members pay ([\d.]+) EUR/g)].map(([, sum]) => sum);
  const sumDays = (days: number): number =>
    Array.from({ length: MEMBERS }, (_, i) => files.computeCents(i + 1, days)).reduce(
      (a, b) => a + b,
    );
  assert.deepEqual(shown, [(sumDays(31) / 100).toFixed(2), (sumDays(1) / 100).toFixed(2)]);

  // The first click is that on the link, and the second signs in.
  ui.page = await ui.open(browser, /http\S+/.exec(text)?.[0] ?? assert.fail(text));
  await ui.page.setViewportSize({ width: 390, height: 800 });
  await signIn();
  await see(`emails ${MEMBERS - 1} letters`);
  // The box keeps its state from month to month.
  await ui.page.getByLabel('I print and post the letter to Member 07').check();
  await checkFit('the approval');
  await ui.page.setViewportSize({ width: 390, height: 800 });
  const printed = unzipSync(await ui.save(`Approve May ${YEAR}`));
  assert.match(Object.keys(printed).join(), /^[^,]*7\.pdf$/);
  const saved: Download[] = [];
  ui.page.on('download', (file) => saved.push(file));
  await see(/^Debit file for/);
  await see('Bank files to download and take to the bank: 2');
  await checkFit('the bank files of an approval');
  await findBarriers(ui.page, 'the bank files of an approval');
  await press('Download the bank files');
  await until('both bank files', () => saved.length === 2);
  const texts = await Promise.all(saved.map(async (one) => readFileSync(await one.path(), 'utf8')));
  const orders = texts.flatMap(files.listTransfers);
  assert.equal(orders.length, MEMBERS);
  const last = orders.find(({ iban }) => iban === files.createIban(MEMBERS));
  const cents = files.computeCents(MEMBERS, 31) + files.computeCents(MEMBERS, 1);
  assert.equal(last?.amount, (cents / 100).toFixed(2));
  assert.deepEqual([provider.got.length, ui.faults], [MEMBERS - 1, []]);
  assert.doesNotMatch(site.log, /"level":"error"/);
  await ui.page.locator('.approval-progress').waitFor({ state: 'detached' });
  await see('Nothing is waiting for a bank file.');
});
