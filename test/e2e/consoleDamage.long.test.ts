// Reliability D31: what the console shows of damage, while the node runs in its own process.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before } from 'node:test';
import type { Browser } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { flipBit } from '../books/flipBit.js';
import { noBrowser, openBrowser } from '../browser.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';

let site: TestConsole;
let browser: Browser;
const view = new ConsolePage(() => site.log);
const { step, see, goTo, press } = view;

before(async () => {
  if (noBrowser) return;
  [site, browser] = await Promise.all([startTestConsole(), openBrowser()]);
  await site.call('backups_create', {});
  view.page = await view.open(browser, `${site.url}console/`);
  await view.signIn();
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

step('options that damage has made unreadable are repaired, and both views say so', async () => {
  const path = join(site.dir, 'node.toml');
  const sound = readFileSync(path);
  flipBit(path, sound.indexOf('\n[rpc]') + 1);
  await until('the repair', () => readFileSync(path).equals(sound), 60_000);
  await view.page.reload();
  await see('Damaged data were repaired');
  assert.equal(await view.page.getByText('Stored data are damaged').count(), 0);
  await goTo('Settings', 'Backups');
  await see('1 file with settings or keys had been damaged, and could be repaired');
});

step('damage that remains is shown with its remedy, until that has worked', async () => {
  const store = join(site.dir, 'data', 'store');
  flipBit(join(store, readdirSync(store).find((name) => name.startsWith('MANIFEST')) ?? ''), 12);
  await press('Back up now');
  await see(/The stored blocks or their state are damaged .* restart Busbar/);
  await goTo('Overview');
  await see('Stored data are damaged');
  await site.halt();
  await site.start();
  await view.page.reload();
  await view.signIn();
  await see('Damaged data were repaired');
  assert.equal(await view.page.getByText('Stored data are damaged').count(), 0);
  assert.deepEqual(view.faults, []);
});
