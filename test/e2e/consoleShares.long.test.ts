// A new community bills the shares in an EDA workbook. Under another key, the console shows both
// figures and closes only with the operator's consent (docs/operators/sharing.md).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createWorkbook, formatEdaSheet, nameEdaPoint } from '../../lab/test/workbooks.js';
import { OPERATOR, startTestConsole } from '../../community/test/console.js';
import { YEAR } from '../../community/test/monthFiles.js';
import { noBrowser, openBrowser } from '../browser.js';
import { findBarriers } from './everyView.js';

const MEMBERS = ['consumption', 'consumption', 'generation']
  .map((direction, i) => `Member ${i + 1},Road 1,${nameEdaPoint(i + 1)},${direction}\n`)
  .join('');

test("the console bills the DSO's shares, or asks", { skip: noBrowser }, async (t) => {
  const site = await startTestConsole();
  t.after(() => site.stop());
  const list = await site.upload('members.csv', `name,address,point,direction\n${MEMBERS}`);
  await site.call('members_importList', { upload: list, columns: [], mayChangePayment: true });
  await site.call('settings_save', { isSmallBusiness: true });
  const workbook = createWorkbook({ Energiedaten: formatEdaSheet(YEAR) });
  // The workbook's generation is the same all day and night.
  await site.call('data_import', {
    uploads: [await site.upload('report.xlsx', workbook)],
    reading: { accept: ['night'] },
  });
  const month = `${YEAR}-04`;
  const booked = await site.call('billing_preview', { month });
  assert.deepEqual([booked.obstacles, booked.differences], [[], []]);
  // At 10 cents, the workbook's 4.8, 0.96 and 5.76 kWh.
  assert.deepEqual(
    booked.rows.map(({ totalCents }) => totalCents),
    [48n, 10n, -58n],
  );

  await site.call('tariffs_setKey', { key: 'dynamic' });
  await assert.rejects(site.call('billing_close', { month }), /9\.6 kWh, booked 4\.8 kWh/);
  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en' });
  const dialog = page.getByRole('dialog', { name: 'Confirm with your password' });
  await page.addLocatorHandler(dialog, async () => {
    await dialog.getByLabel('Password').fill(OPERATOR.password);
    await dialog.getByRole('button', { name: 'Continue' }).click();
  });
  await page.addInitScript(site.signInScript);
  await page.goto(`${site.url}console/#/billing`);
  await page.getByRole('button', { name: 'Show the preview' }).click();
  await page.getByRole('row', { name: /Member 1.*9\.600.kWh.4\.800.kWh/ }).waitFor();
  assert.ok(booked.findings.every(({ kind }) => kind !== 'exposed'));
  const warnings = page.locator('.decisions > li');
  assert.deepEqual(await warnings.getByRole('link').allInnerTexts(), [
    'Go to the settings',
    'Complete the details',
  ]);
  assert.equal(await warnings.count(), 2, 'each warning has a button, and none is about the sums');
  await findBarriers(page, 'the differences');
  await page.getByLabel(/^Bill these amounts although/).check();
  await page.getByRole('button', { name: `Close April ${YEAR}` }).click();
  await page.getByRole('button', { name: 'Download all PDFs' }).waitFor();
  assert.equal((await site.call('billing_documents', {})).length, 3);

  // A share that the DSO replaces after the close is the only difference not yet accepted.
  const row = `${YEAR}-04-30T10:00:00Z,${nameEdaPoint(1)},consumption,7,shared,15`;
  const late = `ts,point,direction,kwh,quantity,minutes,version\n${row},${YEAR}-12-01T00:00:00Z\n`;
  await site.call('data_import', { uploads: [await site.upload('late.csv', late)] });
  const next = await site.call('billing_preview', { month: `${YEAR}-05` });
  assert.ok(next.obstacles.includes('difference'));
  assert.deepEqual(
    next.differences.map(({ name, cause, intervals }) => [name, cause, intervals]),
    [['Member 1', 'closedKey', 1]],
  );
  await page.goto(`${site.url}console/#/billing/open`);
  await page.reload();
  await page.getByRole('button', { name: 'Show the preview' }).click();
  await page.getByRole('row', { name: /Member 1.*Already closed/ }).waitFor();
  await page.getByText('Closed days keep their key.').waitFor();
  await page.getByLabel(/^Bill these amounts although/).waitFor();
});
