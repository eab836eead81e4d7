// A home and its page, in a real browser, on a metered market whose later terms are approved
// already: the log and every view show the prices of the period that they speak of.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { linkTo } from '../../operator/src/connection/showPage.js';
import type { PeriodIndex, Price } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { Community } from '../../home/test/community.js';
import { SETTLEMENTS } from '../../state/src/schema.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../browser.js';

/** Approves a retail price of 0.50 and a price of 0.29 from a week ahead on. */
function approveLaterTerms({ view, nowMs }: Community): void {
  const market = present(view.chain.markets[0], 'a market');
  const params = { ...market.params, tariffs: [], retail: 500n as Price, price: 290n as Price };
  const period = (nowMs / PERIOD + 7n * 96n) as PeriodIndex;
  const body = { market: 'spot', period, config: { ...market, params } };
  view.block(view.tip().timeMs + 1n, [view.test.tx(person('v1'), 'terms', body)]);
  assert.equal(view.chain.markets[0]?.params.price, 290n);
}

test('the log and the page show the terms of each period', { skip: noBrowser }, async (t) => {
  // The band makes the price 0.24. Without it the price would be 0.19, and later it is 0.29.
  const tariffs = [{ retail: '0.40', feedIn: '0.08' }];
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: 600_000, tariffs };
  const change = { markets: [{ id: 'spot', mechanism: 'metered', params }] };
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann', 'bob'], rate: 'step', nodes, change });
  t.after(() => community.close());
  approveLaterTerms(community);
  const log: string[] = [];
  const dir = community.folder('bob', { uses: 0.4, makes: 0 });
  const bob = await community.start(dir, log);
  await community.start(community.folder('ann', { uses: 0.1, makes: 0.4 }));
  const findPurchase = () => log.find((line) => /bought 0\.\d+ kWh from neighbours/.test(line));
  assert.match(await community.advanceUntil('a purchase', findPurchase), / at 0\.240 /);

  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en-GB' });
  const token = readFileSync(homePaths(dir).token, 'utf8').trim();
  const chain = toHex(community.view.chain.chainId);
  await page.goto(linkTo({ url: present(bob.url, 'a home has a page'), token, chain }));
  await page.getByRole('img', { name: /Neighbours → Home [0.]*[1-9].*, Grid → Home/ }).waitFor();
  const coming = page.locator('section', { hasText: 'Coming price changes' });
  assert.match(await coming.innerText(), /Between neighbours, per kWh\s+\D*0\.290/);
  await page.getByText('Your first day: everything is set up').waitFor();
  assert.ok(await page.getByText('First reading').isHidden());
  await page.getByRole('link', { name: 'Prices' }).click();
  await page.getByRole('heading', { name: /^Now.*0\.240.* per kWh between neighbours/ }).waitFor();
  await page.getByRole('row', { name: /^Shared you take ≈/ }).waitFor();
  // Once the home has a forecast, the next period shows its part too.
  await community.advanceBy(4 * Number(PERIOD));
  for (const name of [/^Shared you take ≈.*0\.240/, /^From the grid you take ≈.*0\.400/])
    await page.getByRole('row', { name }).nth(1).waitFor();
  await page.getByRole('img', { name: /hours around now/ }).hover();
  await page.getByText(/^\d\d:\d\d–\d\d:\d\d · \D*0\.240/).waitFor();
  await page.getByRole('button', { name: 'Day', exact: true }).click();
  assert.match(
    await page
      .getByText(/per kWh all the time/)
      .first()
      .innerText(),
    /0\.240/,
  );

  const lines = community.view.world().entries(SETTLEMENTS);
  const settled = lines.find(({ value }) => value.tradedWh > 0n)?.key.period;
  await page.evaluate(`location.hash = '#/trade/spot/${settled}'`);
  const comparison = page.getByRole('row', { name: /^With the grid alone/ }).first();
  assert.match(await comparison.innerText(), /× \D*0\.400/);
});
