// What the previews of meter files and bank exports show, in a browser of another time zone.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import type { Browser, Locator } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import * as files from '../../community/test/monthFiles.js';
import { noBrowser, openBrowser } from '../browser.js';
import { ConsolePage } from './consolePage.js';
import { findBarriers } from './everyView.js';
import { findOutcome, MappingDialog } from './mappingDialog.js';

/** The community's clocks in Vienna go forward on this day, and those of New York do not. */
const DAY = '2025-03-30';
const QUARTER_MS = 900_000;

let site: TestConsole;
let browser: Browser;
const view = new ConsolePage(() => site.log);
const { step, see, drop } = view;

before(async () => {
  if (noBrowser) return;
  [site, browser] = await Promise.all([startTestConsole(), openBrowser()]);
  view.page = await view.open(browser, `${site.url}console/#/data`, 'Asia/Tokyo');
  await view.signIn();
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

/** The quarter hours of the day in Vienna, with a roof whose best one begins at 11:00 UTC. */
const listQuarters = (write: (time: string, pvKwh: string) => string): string =>
  Array.from({ length: 92 }, (_, i) => {
    const time = new Date(Date.parse(`${DAY}T00:00+01:00`) + i * QUARTER_MS).toISOString();
    return write(time, Math.max(0, 2 - (i - 48) ** 2 / 250).toFixed(3));
  }).join('\n');

/** The time of the bar with the most generation, as the chart's table gives it. */
async function findPeak(within: Locator): Promise<string> {
  const chart = within.locator('.energy-chart');
  await chart.waitFor();
  const fold = chart.locator('details:not([open]) > summary');
  if ((await fold.count()) > 0) await fold.click();
  return chart.locator('tr', { hasText: '2.000 kWh' }).locator('th').innerText();
}

step("the preview of a fixed format draws one day by the community's clocks", async () => {
  const rows = listQuarters((time, kWh) => `${time},${files.namePoint(1)},generation,${kWh},7`);
  await drop(/grid operator’s files/, 'plain.csv', `ts,point,direction,kwh,fee\n${rows}\n`);
  const outcome = findOutcome(view.page, 'plain.csv');
  await see('One day of the file: 30 Mar 2025, Europe/Vienna', outcome);
  await see('the column "fee" was left out', outcome);
  assert.equal(await findPeak(outcome), '13:00–13:15');
});

step("a table's preview names the amounts that it leaves out, and follows its zone", async () => {
  const rows = listQuarters((time, kWh) => `${time};0.300;${kWh};0.07`);
  await drop(/grid operator’s files/, 'table.csv', `Idő;+A kWh;-A kWh;Díj €\n${rows}\n`);
  const outcome = findOutcome(view.page, 'table.csv');
  await see(/(left out|ignored): Díj €/, outcome);
  await view.checkFit('preview with a curve');
  await findBarriers(view.page, 'preview with a curve');
  assert.equal(await findPeak(outcome), '13:00–13:15');
  const dialog = await MappingDialog.open(view.page, 'table.csv');
  assert.equal(await findPeak(dialog.box), '13:00–13:15');
  await dialog.set({ 'Time zone of the file': 'America/New_York' });
  await see('One day of the file: 30 Mar 2025, America/New_York', dialog.box);
  await see('columns of amounts left out: Díj €', dialog.box);
  assert.equal(await findPeak(dialog.box), '07:00–07:15');
  await view.press('Cancel', dialog.box);
});

step("the preview of a bank's export names a fee until it is booked", async () => {
  await view.page.goto(`${site.url}console/#/bank`);
  await drop(
    /bank statement/,
    'bank.csv',
    'Datum;Name;Betrag;Entgelt\n02.05.2025;Berg;9,00;0,35\n',
  );
  const note = view.findDialog().getByText(/amounts that are not booked: Entgelt\./);
  await note.waitFor();
  await view.fill({ Entgelt: 'Fee, on top of the amount' }, view.findDialog());
  await see('2 entries: €9.00 in, €0.35 out');
  assert.equal(await note.count(), 0);
});
