// A member creates a token in the web UI and revokes it; a page of another origin uses it.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { homePaths } from '../../home/src/folder/paths.js';
import { Community } from '../../home/test/community.js';
import { createRequest } from '../../home/test/programHome.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { findBarriers } from '../../test/e2e/everyView.js';
import { until } from '../../test/support/until.js';

/** Returns the response's text, or "blocked" if the browser withholds it. */
const postFrom = (page: Page, to: { url: string; token: string }, request: object) =>
  page.evaluate(
    ({ url, token, body }) => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
      return fetch(url, { method: 'POST', headers, body }).then(
        (response) => response.text(),
        () => 'blocked',
      );
    },
    { body: JSON.stringify(request), ...to },
  );

test('a token is created, used from a page and revoked', { skip: noBrowser }, async (t) => {
  const change = { money: { currency: 'EUR', priceDecimals: 3 } };
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes, change });
  const browser = await openBrowser();
  const site = createServer((_, response) => response.end('a dashboard'));
  t.after(() => browser.close().then(() => Promise.all([site.close(), community.close()])));
  await once(site.listen(0, '127.0.0.1'), 'listening');
  const { port } = site.address() as AddressInfo;
  const origin = `http://127.0.0.1:${port}`;
  const dir = community.folder('ann', { uses: 0, makes: 0 });
  const genesis = readFileSync(homePaths(dir).genesis, 'utf8');
  Object.assign(community.view, { genesisText: () => genesis });
  const { url = '' } = await community.start(dir);
  const tab = await browser.newPage({ locale: 'en' });
  const press = (name: string) => tab.getByRole('button', { name, exact: true }).click();
  await tab.goto(linkTo({ url, token: readFileSync(homePaths(dir).token, 'utf8').trim() }));
  await tab.getByRole('navigation').first().waitFor();
  await tab.goto(`${url}/#/settings`);
  await tab.getByRole('link', { name: /^Programs/ }).click();
  await press('New token');
  await tab.getByLabel('Name of the program').fill('<b>Panel');
  await tab.getByLabel('May spend money').check();
  await tab.getByLabel('Daily limit in EUR').fill('2.50');
  await tab.getByLabel('address of its web page').fill('panel');
  await press('Create token');
  await tab.getByText('without a path').waitFor();
  await findBarriers(tab, 'new token');
  await tab.getByLabel('address of its web page').fill(origin);
  await press('Create token');
  const home = { url, token: await tab.getByText(/^bbp_/).innerText() };
  await tab.getByText(`url: '${url}/'`).waitFor();
  const command = await tab.getByText(/^curl '/).innerText();
  assert.match((await promisify(execFile)('sh', ['-c', command])).stdout, /"moneyDecimals":\d/);
  await findBarriers(tab, 'token');
  await tab.keyboard.press('Escape');

  const dashboard = await browser.newPage();
  await dashboard.goto(origin);
  const order = createRequest('my_order', { side: 'buy', energyWh: '1000', price: '200' });
  await until('an order', async () => /"placed"/.test(await postFrom(dashboard, home, order)));
  await tab.getByText('Today: €0.31 of €2.50').waitFor();
  await tab.getByText('Last used').waitFor();
  await findBarriers(tab, 'programs');

  const tokens = [{ token: 'token-of-the-dashboard', scopes: ['read' as const] }];
  const server = await createRpcServer({ ...served(community.view), tokens, callers: [origin] });
  t.after(() => server.close());
  const node = { url: await server.listen(), token: 'token-of-the-dashboard' };
  assert.match(await postFrom(dashboard, node, createRequest('market_list')), /"spot"/);
  await dashboard.goto(`http://localhost:${port}`);
  for (const to of [home, node])
    assert.equal(await postFrom(dashboard, to, createRequest('market_list')), 'blocked');

  await press('Revoke the token of <b>Panel');
  await press('Revoke');
  await tab.getByText('No program has a token yet.').waitFor();
  assert.match(await postFrom(tab, home, order), /RPC_TOKEN/);
});
