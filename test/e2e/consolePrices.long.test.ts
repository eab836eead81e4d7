// The forms of the view Prices, and what it says in the operator's language about a file.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { addMember } from '../../community/src/register/members.js';
import { startTestConsole, type TestConsole, OPERATOR } from '../../community/test/console.js';
import { noBrowser, openBrowser } from '../browser.js';
import { ConsolePage } from './consolePage.js';

const createTariff = (fields: string): string =>
  `from = 2026-01-01\n[[group]]\nname = "standard"\nsell = "0.09"\n${fields}\n`;

const createFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

let site: TestConsole;
let browser: Awaited<ReturnType<typeof openBrowser>>;

before(async () => {
  if (noBrowser) return;
  site = await startTestConsole();
  const upload = await site.upload(
    'index.toml',
    createTariff('buy = { index = "spot", plus = "-0.01" }'),
  );
  await site.call('tariffs_publish', { upload });
  browser = await openBrowser();
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

async function openPrices(locale: string) {
  const page = await browser.newPage({ locale });
  await page.addInitScript(site.signInScript);
  await page.goto(`${site.url}console/#/tariffs`);
  return page;
}

test('a German console explains tariff and price files', { skip: noBrowser }, async () => {
  const page = await openPrices('de');

  const weekly = 'buy = "0.12"\nfees = [{ name = "Membership", per = "week", amount = "20" }]';
  await page
    .locator('input[type=file]')
    .setInputFiles(createFile('weekly.toml', createTariff(weekly)));
  assert.equal(
    await page.getByText(/Verwenden Sie einen dieser Werte/).innerText(),
    'Die Datei ließ sich nicht lesen. weekly.toml: group Nr. 1, fees Nr. 1, per: ' +
      'Verwenden Sie einen dieser Werte: "kWh-bought", "kWh-sold", "day", "month", "year", "once".',
  );

  const prices = 'ts,eur_per_mwh\n2026-01-01T00:00Z,80\n2026-01-01T01:00Z,\n';
  await page.getByLabel(/^Preisdatei/).setInputFiles(createFile('spot.csv', prices));
  await page.getByText('Zeilen ohne Preis wurden ausgelassen.').waitFor();
});

test('the operator chooses a zone, and corrects a wrong choice', { skip: noBrowser }, async () => {
  const page = await openPrices('en');
  const dialog = page.getByRole('dialog');
  const prices = 'start;AT EUR/MWh;DE EUR/MWh\n2026-02-01 00:00;80;60\n2026-02-01 01:00;100;70\n';
  const choose = async (label: string): Promise<void> => {
    await page.getByLabel(/^Drop a file of prices/).setInputFiles(createFile('zones.csv', prices));
    await dialog.getByText('Several columns may hold the prices').waitFor();
    assert.ok(await dialog.getByRole('button', { name: 'Publish' }).isDisabled());
    await dialog.getByLabel('Price column').selectOption({ label });
  };
  await choose('DE EUR/MWh');
  await dialog.getByRole('row', { name: 'Mean €0.065' }).waitFor();
  await dialog.getByRole('button', { name: 'Publish' }).click();
  await dialog.waitFor({ state: 'detached' });
  await choose('AT EUR/MWh');
  await dialog.getByRole('row', { name: 'Mean €0.09 €0.065' }).waitFor();
  await dialog.getByLabel(/^Replace the different prices/).check();
  await dialog.getByRole('button', { name: 'Correct' }).click();
  await page.getByText(/^Corrected on /).waitFor();
});

test('groups, time bands, fees and free lines need no file', { skip: noBrowser }, async () => {
  const page = await openPrices('en');
  const dialog = page.getByRole('dialog');
  const press = (name: string, within: Pick<typeof page, 'getByRole'> = page) =>
    within.getByRole('button', { name, exact: true }).first().click();
  const submit = async (name: string): Promise<void> => {
    await press(name, dialog);
    await dialog.waitFor({ state: 'detached' });
  };
  assert.equal(await page.getByLabel('Surcharge').inputValue(), '-0.01');
  assert.equal(await page.getByLabel('Buyers pay (EUR/kWh)').count(), 0);
  await press('Add a price group');
  const group = page.getByRole('group', { name: 'Price group 2' });
  await group.getByLabel('Name of the group').fill('night');
  await press('Use a fixed price', group);
  await group.getByLabel('Buyers pay (EUR/kWh)').fill('12');
  await press('Add a time band', group);
  await group.getByLabel('Begins at').fill('22:00');
  await group.getByLabel('Ends at').fill('06:00');
  await group.getByLabel('Season begins: month').selectOption('10');
  await group.getByLabel('Sun').uncheck();
  await group.getByLabel('Price in this band').fill('0.08');
  await press('Preview');
  await dialog.getByText(/is 12\.00 EUR per kWh, as if it had been entered in cents/).waitFor();
  assert.equal(await dialog.locator('form:invalid').count(), 1, 'the price must be confirmed');
  await press('Cancel', dialog);
  await group.getByLabel('Buyers pay (EUR/kWh)').fill('0.12');
  await press('Preview');
  await submit('Publish');
  const [old, added] = (await site.call('tariffs_list', {})).sharing?.versions.slice(-2) ?? [];
  assert.deepEqual(added?.groups[0], old?.groups[0]);
  assert.deepEqual(
    added?.groups[1]?.buy.map((band) => Object.values(band).join(' ').trim()),
    ['1001 1231 63 1320 360 8000 0', '101 1231 127 0 1440 12000 0'],
  );

  await press('Add a fee');
  await dialog.getByLabel('Amount before VAT').fill('20');
  await dialog.getByLabel('VAT (%)').fill('10');
  await dialog.getByLabel('Price group').selectOption('night');
  await submit('Save');
  await page.getByText(/20\.00 per year, plus 10 % VAT/).waitFor();

  const { id } = await site.useOffice(({ register }) => addMember(register, { name: 'Member 1' }));
  await page.goto(`${site.url}console/#/members/${id}`);
  await press('Charge or credit');
  await dialog.getByLabel('Text on the invoice').fill('Goodwill');
  await dialog.getByLabel('Kind').selectOption('credit');
  await dialog.getByLabel('Amount before VAT').fill('5');
  await dialog.getByLabel('When').selectOption('now');
  await submit('Save');
  const [{ number, grossCents } = assert.fail()] = await site.call('billing_documents', {});
  assert.equal(grossCents, -500n);
  assert.equal((await site.download('billing_pdf', { number })).toString('latin1', 0, 4), '%PDF');
});

test('a question about a price has decimal commas in German', { skip: noBrowser }, async () => {
  const page = await openPrices('de');
  await page.getByLabel('Erzeuger erhalten (EUR/kWh)').first().fill('12,5');
  await page.locator('.tariff-form').getByRole('button', { name: 'Vorschau', exact: true }).click();
  assert.match(await page.locator('.doubts', { hasText: 'EUR' }).innerText(), /12,50 EUR/);
});

test('a phone shows in German what a new retention will delete', { skip: noBrowser }, async () => {
  const view = new ConsolePage(() => site.log);
  view.page = await openPrices('de');
  await site.request('confirm', { password: OPERATOR.password });
  await view.page.goto(`${site.url}console/#/backups`);
  await view.see('400 Tage, die Rechner der Nachbarn 45 Tage');
  await view.checkFit('retention');
  await view.press('Fristen ändern');
  await view.fill({ 'Tage auf diesem': '90' });
  await view.checkFit('retention form');
  await view.press('Folgen anzeigen');
  await view.see(/alles vor dem .*, später alles nach 90 Tagen/);
  await view.submit('Vorschlagen');
  await view.see('90 Tage, die Rechner der Nachbarn 45 Tage');
});
