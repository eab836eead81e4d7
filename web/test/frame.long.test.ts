// The frame of the page, in a real browser: links, also where the page is open already, so that the
// browser changes the part behind the # and loads nothing; and what it says when nobody answers.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Browser, Page as Tab } from 'playwright-core';
import { PERIOD_MS, Village } from '../../client/test/village.js';
import { served } from '../../rpc/src/methods/serve.js';
import { printAccount } from '../../core/src/ids.js';
import { FakeView } from '../../node/test/fakeView.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { stillTiming } from '../../rpc/test/server/fixture.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { testGenesis } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { openProxy } from './proxy.js';

const ends: (() => unknown)[] = [];
let browser: Browser;
let url: string;

before(async () => {
  if (noBrowser) return;
  const genesis = cleanGenesis();
  const view = new FakeView(genesis);
  const account = printAccount(new CleanRun({}, view).id('sun'));
  const rpc = await createRpcServer({
    ...served(Object.assign(view, { genesisText: () => JSON.stringify(genesis) })),
    tokens: ['first', 'second'].map((token) => ({ token, scopes: ['read'], accounts: [account] })),
    timing: stillTiming(),
  });
  url = await rpc.listen();
  browser = await openBrowser();
  ends.push(() => browser.close(), rpc.close);
});
after(async () => {
  for (const end of ends) await end();
});

async function openFirst(): Promise<{ readonly tab: Tab; readonly tokens: Set<string> }> {
  const tab = await browser.newPage({ locale: 'en' });
  await tab.goto(`${url}/#token=first`);
  await tab.getByRole('link', { name: 'Market' }).waitFor();
  const tokens = new Set<string>();
  tab.on('request', (request) => {
    if (request.method() === 'POST') tokens.add(request.headers().authorization ?? '');
  });
  return { tab, tokens };
}

test('a link is taken where the page is open already', { skip: noBrowser }, async () => {
  const { tab, tokens } = await openFirst();
  await tab.goto(`${url}/#token=second&view=bill`);
  await tab.getByText('Choose a file').waitFor();
  assert.equal(tab.url(), `${url}/#/bill`);
  tokens.clear();
  const asked = tab.waitForRequest((request) => request.method() === 'POST');
  await tab.getByRole('link', { name: 'Community' }).click();
  await asked;
  assert.deepEqual([...tokens], ['Bearer second']);
  await tab.goto(`${url}/#code=123456`);
  assert.equal(await tab.getByLabel('Code').inputValue(), '123456');
  assert.equal(tab.url(), `${url}/`);
});

test('the page of a node works below a path of a reverse proxy', { skip: noBrowser }, async () => {
  const proxy = await openProxy(url);
  ends.unshift(proxy.close);
  const tab = await browser.newPage({ locale: 'en' });
  await tab.goto(linkTo({ url: proxy.url, token: 'first', view: 'bill' }));
  // The worker that proves the bill has asked the node, too.
  await tab.getByText('Nothing is settled for these dates yet').waitFor();
  assert.equal(tab.url(), `${proxy.url}/#/bill`);
  assert.deepEqual(proxy.strays, []);
  await tab.close();
});

test('an address that names no view, or no time, shows the first one', {
  skip: noBrowser,
}, async () => {
  const { tab } = await openFirst();
  for (const wrong of ['#/nowhere', '#/%E0', '#/bill/2026-99', '#/community/century']) {
    await tab.goto(`${url}/${wrong}`);
    await tab.reload();
    await tab.locator('main h1, main h2, main .note').first().waitFor();
  }
});

test('every view says that nobody answers, and guesses no other cause', {
  skip: noBrowser,
}, async () => {
  const { tab } = await openFirst();
  const views = ['Market', 'Community', 'Bill'];
  const open = (name: string) => tab.getByRole('link', { name }).click();
  for (const name of views) {
    await open(name);
    await tab.locator('main h1, main h2').first().waitFor();
  }
  // The heading may still have been that of the view before.
  await tab.getByRole('link', { name: 'Earlier' }).waitFor();
  await tab.context().setOffline(true);
  const away = tab.getByText('This address does not respond');
  await away.waitFor();
  for (const name of views) {
    await open(name);
    assert.equal(await away.count(), 1, name);
  }
  // A month that was not asked for before.
  await tab.getByRole('link', { name: 'Earlier' }).click();
  await tab.waitForTimeout(1000);
  assert.equal(await tab.getByText(/cannot be proved|No new block/).count(), 0);
  await tab.context().setOffline(false);
  await away.waitFor({ state: 'detached' });
  await tab.getByText('Nothing is settled for these dates yet').waitFor();
});

test('a view that is opened first while nobody answers comes by itself later', {
  skip: noBrowser,
}, async () => {
  const { tab } = await openFirst();
  await tab.locator('main h1, main h2').first().waitFor();
  await tab.context().setOffline(true);
  await tab.getByRole('link', { name: 'Bill' }).click();
  await tab.getByText('This address does not respond').waitFor();
  await tab.waitForTimeout(500);
  assert.equal(await tab.getByRole('link', { name: 'Bill' }).count(), 1, 'the page is still there');
  await tab.context().setOffline(false);
  await tab.getByText('Choose a file').waitFor();
});

test("a household's token gets no explorer, and no link to it", { skip: noBrowser }, async () => {
  const { tab } = await openFirst();
  const methods = new Set<string>();
  tab.on('request', (request) => methods.add(request.postDataJSON()?.method));
  await tab.goto(`${url}/#/explorer/block/1`);
  await tab.getByText('only operators and the regulator can open it').waitFor();
  assert.ok(!methods.has('chain_block'));
  await tab.goto(`${url}/#/trade/spot/1`);
  await tab.getByRole('heading', { name: 'What happened' }).waitFor();
  assert.equal(await tab.locator('a[href*="explorer"]').count(), 0);
  await tab.close();
});

/** The page of `flat`, one of two homes, which bids for 60 Wh in each period and uses 50. */
async function openTwoHomes(): Promise<Tab> {
  const strategy = () => ({ side: 'buy', energyWh: 60, price: 300 }) as const;
  const homes = [
    { name: 'sun', netWh: 700 },
    { name: 'flat', netWh: -50, change: { strategy } },
  ];
  const params = { feedIn: '0.08', retail: '0.30' };
  const genesis = testGenesis(['sun', 'flat'], {
    markets: [{ id: 'spot', mechanism: 'uniform', params }],
    money: { currency: 'EUR', priceDecimals: 3 },
    clock: { wallStartMs: Date.now() - 4.2 * PERIOD_MS, chainStartMs: 0, rate: 1 },
  });
  const village = new Village({ genesis }, homes);
  for (let ms = 1000; ms < 4.2 * PERIOD_MS; ms += PERIOD_MS / 18) await village.step(ms);
  const rpc = await createRpcServer({
    ...served(Object.assign(village.view, { genesisText: () => JSON.stringify(genesis) })),
    tokens: [{ token: 'flat', scopes: ['read'], accounts: [village.accountOf('flat')] }],
    timing: stillTiming(),
  });
  ends.push(rpc.close);
  const tab = await browser.newPage({ locale: 'en', viewport: { width: 390, height: 800 } });
  await tab.goto(linkTo({ url: await rpc.listen(), token: 'flat' }));
  return tab;
}

test('a new home of two, on a phone', { skip: noBrowser }, async (t) => {
  const tab = await openTwoHomes();
  const open = (view: string) => tab.goto(new URL(`/#/${view}`, tab.url()).href);
  await t.test('My energy says that the buyer used less', async () => {
    await open('energy');
    const contract = tab.getByRole('listitem').filter({ hasText: /Bought 0\.06.*0\.01\skWh/ });
    assert.match(await contract.first().innerText(), /you used 0\.01\skWh less/);
  });
  await t.test('Community says that totals need three homes', async () => {
    // This chain begins in 1970, and a node takes no time before that.
    await tab.route('**/', (route) =>
      route.continue({
        postData: route
          .request()
          .postData()
          ?.replace(/"-\d+"/g, '"0"'),
      }),
    );
    await open('community');
    const said = tab.getByText(/^Nothing is settled|three or more homes/);
    assert.match(await said.innerText(), /three or more homes/);
  });
  await t.test('Market has one curve; below it, a price stays on one line', async () => {
    await open('market');
    await tab.locator('.day-curve .cheap').waitFor();
    assert.equal(await tab.locator('main svg[role=img]').count(), 1);
    await tab.locator('.folded > summary').click();
    const order = tab.locator('.pair li', { hasText: '€0.300' });
    assert.match(await order.innerText(), /0\.06\skWh/);
    const { height = 0 } = (await order.getByText('€0.300').boundingBox()) ?? {};
    assert.ok(height > 0 && height < 30, `${height} px`);
  });
  await tab.close();
});
