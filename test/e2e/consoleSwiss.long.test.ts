// A Swiss month in a browser: its files come from a server with the data hub's rules, and the
// preview says why to wait (docs/operators/sharing.md).
// Needs its own process: it replaces the clock.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { startTestConsole } from '../../community/test/console.js';
import { createSdatE31, createSdatE66 } from '../../community/test/deliveries.js';
import { noBrowser, openBrowser } from '../browser.js';
import { SharedClock } from '../support/sharedClock.js';
import { startVsftpd, VSFTPD_SKIP } from '../support/vsftpd.js';
import { ConsolePage } from './consolePage.js';
import { findBarriers } from './everyView.js';

const NOW_MS = Date.parse('2025-12-03T08:00Z');
const MONTH = { firstDay: '2025-11-01', intervalMinutes: 60, createdMs: NOW_MS };
const POINTS = (['generation', 'consumption'] as const).map((direction, i) => ({
  point: `CH109999012345000000000000000000${i + 1}`,
  direction,
}));
const listHours = (find: (hour: number) => number): number[] =>
  Array.from({ length: 30 * 24 }, (_, hour) => find(hour));

const skip = noBrowser || VSFTPD_SKIP;

test('the preview of a Swiss month says why to wait', { skip }, async (t) => {
  new SharedClock(Date.now() - NOW_MS);
  const community = { country: 'CH', zone: 'Europe/Zurich', intervalMinutes: 60 };
  const [site, browser, hub] = await Promise.all([
    startTestConsole(community),
    openBrowser(),
    startVsftpd(),
  ]);
  t.after(() => Promise.all([browser.close(), site.stop(), hub.stop()]));
  const rows = POINTS.map(({ point, direction }, i) => `Home ${i},Road 1,${point},${direction}`);
  const upload = await site.upload('list.csv', `name,address,point,direction\n${rows.join('\n')}`);
  await site.call('members_importList', { upload, mayChangePayment: true });
  const curves = [
    listHours((hour) => (hour % 24 === 12 ? 2000 : 0)),
    listHours((hour) => (hour < 27 * 24 ? 500 : 0)),
  ];
  for (const [i, point] of POINTS.entries()) {
    const xml = createSdatE66({ ...MONTH, ...point, values: curves[i] ?? [] });
    writeFileSync(join(hub.folder, `${i}.xml`), xml);
  }

  const ui = new ConsolePage(() => site.log);
  ui.page = await ui.open(browser, `${site.url}console/`);
  await ui.signIn();
  await ui.goTo('Meter data', 'Inbox');
  await ui.press('Add a source');
  await ui.fill({ 'Kind of source': 'ftps' }, ui.findDialog());
  const { host, port, user, password, certificate } = hub;
  for (const [name, text] of Object.entries({ host, port, user, password, certificate }))
    await ui.findDialog().locator(`[name=${name}]`).fill(String(text));
  await ui.press('Test the connection');
  await ui.see('The folder can be read, and has 2 files.');
  await ui.submit('Save and fetch');
  await ui.see('2 files were imported.');
  assert.equal(hub.countLogins().refused, 0);

  await ui.goTo('Invoices');
  await ui.press('Show the preview');
  await ui.see(/November 2025 are not yet validated.*monthly totals \(E31\)/);
  await ui.see(/Home 1: the meter CH\d+2 read no consumption on 3 days/);
  const totals = createSdatE31({
    ...MONTH,
    direction: 'consumption',
    values: listHours(() => 500),
  });
  await ui.importReport('totals.xml', totals.toString());
  await ui.see(/the grid operator's totals from/);
  await ui.goTo('Invoices');
  await ui.press('Show the preview');
  await ui.see(/totals \(E31\) have 36 kWh, and the meters 0 kWh/);
  await ui.checkFit('an unvalidated month');
  await findBarriers(ui.page, 'an unvalidated month');
  await ui.page.getByLabel(/^Bill values that are not validated/).check();
  await ui.press('Close November 2025');
  await ui.page.getByRole('button', { name: 'Download all PDFs' }).waitFor();
  assert.equal((await site.call('billing_documents', {})).length, 2);
});
