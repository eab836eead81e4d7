// A household connects evcc in its web UI, and gets tariffs that open its prices.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as home from '../../cli/src/commands/home.js';
import { runCommand } from '../../cli/test/run.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { readSettings } from '../../home/src/folder/settings.js';
import { Community } from '../../home/test/community.js';
import { MockEvcc } from '../../home/test/evccServer.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { findBarriers } from '../../test/e2e/everyView.js';
import { until } from '../../test/support/until.js';

test('evcc is connected, given prices and disconnected', { skip: noBrowser }, async (t) => {
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes: { v1: undefined } });
  const [evcc, browser] = await Promise.all([MockEvcc.start(), openBrowser()]);
  t.after(() => browser.close().then(() => community.close().finally(() => evcc.close())));
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  const paths = homePaths(dir);
  Object.assign(community.view, { genesisText: () => readFileSync(paths.genesis, 'utf8') });
  const { url = '' } = await community.start(dir);
  const tab = await browser.newPage({ locale: 'en', viewport: { width: 390, height: 800 } });
  const press = (name: string) => tab.getByRole('button', { name, exact: true }).click();
  await tab.goto(linkTo({ url, token: readFileSync(paths.token, 'utf8').trim() }));
  await tab.getByRole('link', { name: 'Settings' }).first().click();
  await tab.getByRole('link', { name: /^evcc/ }).click();

  evcc.token = 'open-sesame';
  await tab.getByLabel('Address of evcc').fill(evcc.url.replace('http://', ''));
  await press('See what evcc has');
  await tab.getByText('401').waitFor();
  await tab.getByLabel('Token, only if').fill(evcc.token);
  await press('See what evcc has');
  await tab.getByText('evcc can control the battery.').waitFor();
  assert.equal(readSettings(dir).devices, undefined, 'looking changes nothing');
  await press('Connect');
  await tab.getByLabel('Car: ready by').fill('06:15');
  await press('Save');
  await tab.getByText('Saved, and in use.').waitFor();
  assert.equal(readSettings(dir).devices?.car?.readyBy, '06:15');
  await until('the running home gives the car a plan', () =>
    evcc.commands.join().includes('/plan/'),
  );
  assert.ok(!readdirSync(paths.state).some((name) => name.startsWith('evcc-token')));

  await press('Serve only this computer');
  const form = await tab.locator('pre').first().innerText();
  const [, uri = '', token] = /^forecast: .*uri: "(.*\/grid)".*token: "(\w+)"/.exec(form) ?? [];
  const askPrices = () => fetch(uri, { headers: { authorization: `Bearer ${token}` } });
  assert.equal((await askPrices()).status, 200);
  assert.ok(!(await tab.getByText('tariffs:').isVisible()), 'the lines for the file come second');
  await findBarriers(tab, 'evcc');
  const { out, said } = await runCommand([home], ['home', 'signal', '--dir', dir]);
  assert.ok(said.includes(`\n${form}\n`) && said.includes('stop evcc from charging'));
  assert.match(out, /^tariffs:\n( .*\n){6}$/);
  await press('Replace the token');
  await until(
    'the old token ends',
    async () => (await askPrices().catch(() => {}))?.status === 401,
  );

  await press('Disconnect');
  await tab.getByRole('heading', { name: 'Your devices' }).waitFor({ state: 'detached' });
  const { devices, roof } = readSettings(dir);
  assert.deepEqual([devices, roof], [undefined, undefined]);
});
