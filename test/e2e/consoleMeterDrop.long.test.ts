// An operator drops meter files that Busbar does not know or believe, and settles each in the page.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { zipSync } from 'fflate';
import type { Browser, Locator } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import * as files from '../../community/test/monthFiles.js';
import { noBrowser, openBrowser } from '../browser.js';
import { ConsolePage } from './consolePage.js';
import { findBarriers } from './everyView.js';
import { findOutcome, MappingDialog } from './mappingDialog.js';

const DAY = `${files.YEAR}-05-06`;
const MARKUP = '<img src=x>Kanal B';
const PLAIN = 'ts,point,direction,kwh,minutes\n';
const QUARTERS = Array.from({ length: 96 }, (_, i) => i);

let site: TestConsole;
let browser: Browser;
const view = new ConsolePage(() => site.log);
const { step, press, see } = view;

before(async () => {
  if (noBrowser) return;
  [site, browser] = await Promise.all([startTestConsole(), openBrowser()]);
  const upload = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload, columns: [], mayChangePayment: true });
  view.page = await view.open(browser, `${site.url}console/#/data`);
  await view.signIn();
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

const formatClock = (quarter: number): string =>
  new Date(quarter * 900_000).toISOString().slice(11, 16);

/** In Wh: `wh` in each quarter of an hour, and 500 fed in from 10:00 to 14:00. */
function formatPortal(member: number, wh: number, day = DAY): string {
  const rows = QUARTERS.map((i) => [
    `${day} ${formatClock(i)}`,
    files.namePoint(member),
    wh,
    i >= 40 && i < 56 ? 500 : 0,
  ]);
  const all = [['Zeitpunkt', 'Kennung', 'Kanal A', MARKUP], ...rows];
  return `${all.map((row) => row.join(';')).join('\n')}\n`;
}

async function drop(contents: Readonly<Record<string, string | Uint8Array>>): Promise<void> {
  const dropped = Object.entries(contents).map(([name, content]) => ({
    name,
    mimeType: 'text/plain',
    buffer: Buffer.from(content),
  }));
  await view.page.locator('[type=file]:enabled').setInputFiles(dropped);
}

const find = (name: string): Locator => findOutcome(view.page, name);

async function inspect(name: string): Promise<void> {
  await view.checkFit(name);
  await findBarriers(view.page, name);
}

const listImported = async (): Promise<string[]> =>
  (await site.call('data_imports', {})).imports.flatMap((one) => (one.withdrawnMs ? [] : one.name));

step('an unknown file is mapped once, and another of its layout follows', async () => {
  const archive = zipSync({ 'first.csv': Buffer.from(formatPortal(6, 100)) });
  await drop({ 'may.zip': archive, 'second.csv': formatPortal(7, 200) });
  await find('second.csv').waitFor();
  assert.deepEqual(await listImported(), []);
  await inspect('unknown files');

  const dialog = await MappingDialog.open(view.page, 'may.zip/first.csv');
  await see(MARKUP, dialog.box);
  await view.checkFit('mapping proposed');
  assert.match(await dialog.readError(), /names no unit/);
  assert.ok(await dialog.box.getByRole('button', { name: 'Confirm and import' }).isDisabled());
  await dialog.setColumns({ 1: 'Not needed' });
  assert.match(await dialog.readError(), /cannot be read like this yet/);
  assert.ok(await dialog.box.getByRole('button', { name: 'Confirm and import' }).isDisabled());
  await dialog.setColumns({ 1: 'time', 2: 'Metering point', 3: 'Consumption', 4: 'Generation' });
  await dialog.set({ Unit: 'Wh' });
  const point = files.namePoint(6);
  assert.deepEqual(await dialog.readTotals(), [
    `Consumption ${point} 9.600 kWh`,
    `Generation ${point} 8.000 kWh`,
  ]);
  await dialog.box.getByRole('img', { name: /^One day of the file/ }).waitFor();
  await inspect('mapping corrected');
  await dialog.setColumns({ 4: 'Not needed' });
  await dialog.confirm('Town <portal>');

  await see('Consumption 9.600 kWh', find('may.zip/first.csv'));
  await see('Consumption 19.200 kWh', find('second.csv'));
  assert.deepEqual(await listImported(), ['may.zip/first.csv']);
  await inspect('preview');
  await press('Import the file');
  await see('Town <portal> · Values: 96 new', find('second.csv'));
  assert.deepEqual(await listImported(), ['second.csv', 'may.zip/first.csv']);
});

step('a later file of that layout needs no answer, and can be read differently', async () => {
  await drop({ 'third.csv': formatPortal(8, 50) });
  await see('Consumption 4.800 kWh', find('third.csv'));
  await press('Import the file');
  await see('Imported', find('third.csv'));
  const dialog = await MappingDialog.open(view.page, 'third.csv');
  await dialog.set({ 'Multiply the numbers by': '2,5' });
  await dialog.confirm();
  await see('Consumption 12.000 kWh', find('third.csv'));
  await see('96 replaced', find('third.csv'));
});

step('a row for each day, without titles or a point, is mapped and assigned', async () => {
  const rows = [20, 21].map((day) => [`${day}.05.${files.YEAR}`, ...QUARTERS.map(() => 2)]);
  await drop({ 'days.csv': rows.map((row) => row.join(';')).join('\n') });
  const dialog = await MappingDialog.open(view.page, 'days.csv');
  await dialog.set({ 'Row with the titles': '0' });
  await dialog.setColumns({ 1: 'Date' });
  await dialog.setRange(2, 97, { 'These columns hold': 'Consumption' });
  await dialog.set({ 'Each row is': 'day', Unit: 'kW' });
  assert.deepEqual(await dialog.readTotals(), ['Consumption Not named in the file 96.000 kWh']);
  await view.checkFit('mapping of days');
  await dialog.confirm();

  await press('Choose the metering point', find('days.csv'));
  const owner = `${files.MARKUP_NAME} · Consumption · ${files.namePoint(files.MEMBERS)}`;
  await view.submit('Assign and import', { 'Whose meter': owner });
  await see(`${files.namePoint(files.MEMBERS)} · Values: 192 new`, find('days.csv'));
});

step('the operator says what the texts in the rows mean', async () => {
  const rows = ['Q1', 'Q2'].flatMap((label, i) =>
    [0, 1, 2, 3].map((n) => `${DAY} ${formatClock(n)};${files.namePoint(9)};${label};${i + 1}`),
  );
  await drop({ 'labels.csv': `Zeitpunkt;Zählpunkt;Reihe;kWh\n${rows.join('\n')}\n` });
  const dialog = await MappingDialog.open(view.page, 'labels.csv');
  await dialog.setColumns({ 3: 'label', 4: 'energy' });
  await dialog.setLabels({ Q1: 'Leave these rows out', Q2: 'Consumption' });
  await dialog.set({ 'A time marks': 'start' });
  await view.checkFit('mapping of labels');
  await dialog.confirm();
  await see('Consumption 8.000 kWh', find('labels.csv'));
});

step('a column of shares is proposed, in view, and one choice in its menu', async () => {
  const point = files.namePoint(10);
  const rows = QUARTERS.map((i) => {
    const [from, to] = [i, i + 1].map((n) => new Date(Date.parse(DAY) + n * 900_000).toISOString());
    return [point, 'Verbrauch', from, to, i === 48 ? 0.8 : 0.1, i === 48 ? 0.6 : 0].join(';');
  });
  const titles = 'Zählpunkt;Energierichtung;Von;Bis;Messwert (kWh);Anteil Gemeinschaft (kWh)';
  await drop({ 'shares.csv': `${titles}\n${rows.join('\n')}\n` });
  const dialog = await MappingDialog.open(view.page, 'shares.csv');
  const menu = dialog.box.getByLabel('Column 6');
  assert.equal(await menu.inputValue(), 'shared');
  const [own, table] = await Promise.all(
    [menu, dialog.box.locator('.file-rows')].map((one) => one.boundingBox()),
  );
  assert.ok(own && table && own.x >= table.x && own.x + own.width <= table.x + table.width);
  await see('The numbers cannot confirm this proposal', dialog.box);
  const proposed = await dialog.readTotals();
  assert.match(proposed.join('\n'), /^Consumption.* 10\.300 kWh\nConsumption.* 0\.600 kWh$/);
  await dialog.setColumns({ 6: 'Not needed' });
  assert.deepEqual(await dialog.readTotals(), proposed.slice(0, 1));
  await dialog.setColumns({ 6: 'The community’s share' });
  assert.deepEqual(await dialog.readTotals(), proposed);
  await dialog.box.getByRole('button', { name: 'Cancel' }).click();
});

step('a value from the future and a jump are questioned', async () => {
  const rows = [files.YEAR, files.YEAR + 3].map(
    (year) => `${year}-05-07T10:00Z,${files.namePoint(10)},consumption,1,15\n`,
  );
  await drop({
    'future.csv': PLAIN + rows.join(''),
    'jump.csv': formatPortal(7, 200_000, `${files.YEAR}-05-07`),
  });
  await see('Needs your answer', find('future.csv'));
  await see('Needs your answer', find('jump.csv'));
  await inspect('questions');
  await press('Import without these values', find('future.csv'));
  await see('Values: 1 new', find('future.csv'));
  assert.ok(!(await listImported()).includes('jump.csv'));
  await press('It is correct, import it', find('jump.csv'));
  await see('Values: 96 new', find('jump.csv'));
});

step('an auditor sees imports and profiles, and can only download', async () => {
  const { link } = await site.call('settings_invite', { role: 'auditor' });
  const own = view.page;
  view.page = await view.open(browser, link);
  await view.signIn('operator 2', 'Continue');
  await view.goTo('Meter data');
  await see('jump.csv');
  await see('Town <portal>', view.findSection('Saved profiles'));
  const [buttons, fields] = await view.listControls();
  assert.deepEqual([buttons.filter((text) => !/\d/.test(text)), fields], [['Download'], 0]);
  await view.page.close();
  view.page = own;
});

step('an import is withdrawn, and a profile downloaded and deleted', async () => {
  await press('Withdraw: jump.csv');
  await view.seeFigure('Values that will be missing', '96');
  await findBarriers(view.page, 'withdrawing');
  await view.submit('Withdraw');
  await see('Withdrawn', view.findRow('jump.csv'));
  assert.equal(await find('jump.csv').count(), 0);
  const { points } = await site.call('data_day', { day: `${files.YEAR}-05-07` });
  assert.equal(points.find(({ id }) => id === files.namePoint(7))?.intervals, 96);
  await view.checkFit('imports');

  assert.match(String(await view.save('Download: Town <portal>')), /^name = "Town <portal>"$/m);
  await press('Delete: Town <portal>');
  await view.submit('Delete');
  assert.deepEqual(await site.call('data_profiles', {}), []);
});

step('a member list is sent to its view, imported there and withdrawn', async () => {
  const list = { 'list.csv': 'Name;Town;Mail\nMember 99;Linz;member99@example.org\n' };
  const count = async (): Promise<number> => (await site.call('members_list', {})).length;
  await drop(list);
  await see('This file looks like a member list.', find('list.csv'));
  await find('list.csv').getByRole('link').click();
  await see('Import a member list');
  await drop(list);
  await press('Import');
  await view.page.getByRole('link', { name: 'Member 99' }).waitFor();
  await view.page.goBack();
  await see('1 new, 0 changed');
  await inspect('last list');
  await press('Withdraw the list');
  await view.submit('Withdraw the list');
  assert.equal(await count(), files.MEMBERS);
});

step('an unreadable meter file is explained in German', async () => {
  view.page = await browser.newPage({ locale: 'de' });
  const { page } = view;
  await page.addInitScript(site.signInScript);
  await page.goto(`${site.url}console/#/data`);
  await drop({
    'cut.json': '{"meter_reading":',
    'dates.csv': 'ts,point,direction,kwh\n05/01/2025 10:00,A,consumption,1\n',
    'portal.csv': formatPortal(11, 100),
  });

  await see('Das JSON ist beschädigt oder unvollständig.', find('cut.json'));
  assert.match(await find('cut.json').innerText(), /legen Sie sie wieder hier ab/);
  await view.checkFit('German files');
  await press('Leseweise wählen', find('portal.csv'));
  await see('Was importiert würde');
  await view.checkFit('German mapping');
  await press('Abbrechen');

  const dates = find('dates.csv');
  assert.match(await dates.innerText(), /Zeile 2: .* Wählen Sie die Reihenfolge im Datum\./);
  await press('Leseweise wählen', dates);
  await page.getByLabel('Reihenfolge im Datum').selectOption('dmy');
  await press('Erneut lesen');
  await see('Busbar-Tabelle', dates);
});
