// What the page of a real home says during an outage, and afterwards.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import type { Locator } from 'playwright-core';
import { ProtocolError } from '../../core/src/errors.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { homePaths } from '../../home/src/folder/paths.js';
import type { HomeStatus } from '../../home/src/run/status.js';
import { Community, type Lie } from '../../home/test/community.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';

test('one banner names the bond until its deadline', { skip: noBrowser }, async (t) => {
  let isCut = false;
  const refuse = (): never => {
    throw new ProtocolError('NOT_READY', 'the line is cut');
  };
  const centre: Lie = (methods) =>
    Object.fromEntries(
      Object.entries(methods).map(([name, method]) => [
        name,
        { ...method, call: (context, params) => (isCut ? refuse() : method.call(context, params)) },
      ]),
    );
  const community = await Community.open({ homes: ['ann'], rate: 'step', nodes: { centre } });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0.2, makes: 0 });
  const ann = await community.start(dir);
  const findBond = (): bigint | undefined =>
    community.view.test.balance(person('ann')).locked || undefined;
  assert.equal(await community.advanceUntil('a sealed bid', findBond), 935_000n);
  await community.advanceBy(10_000);
  const browser = await openBrowser();
  t.after(() => browser.close());
  const tab = await browser.newPage({ locale: 'en' });
  const token = readFileSync(homePaths(dir).token, 'utf8').trim();
  await tab.goto(linkTo({ url: ann.url ?? '', token }));
  await tab.getByText(/held for orders/).waitFor();

  isCut = true;
  await community.advanceUntil('the warning', () => /up to 0\.935/.test(`${ann.status.attention}`));
  assert.equal(ann.status.attention.length, 1);
  const banners = tab.locator('[role=status] > .alarm');
  await banners.getByText(/you forfeit up to \D*0\.94 at \d+:\d\d/).waitFor();
  assert.equal(await banners.count(), 1);

  await community.advanceUntil('the deadline', () => findBond() === undefined);
  await banners
    .getByText(/paused\. No node of your community responds\..*keeps retrying/)
    .waitFor();
  assert.match(`${ann.status.attention}`, /no node responds \(centre\).*keeps retrying/);
  assert.doesNotMatch(await banners.innerText(), /forfeit|Nothing is lost/);

  isCut = false;
  const hasOnlyForfeit = () => /^A sealed bid [^\n]*$/.test(ann.status.attention.join('\n'));
  await community.advanceUntil('only the notice of the forfeit', hasOnlyForfeit);
  assert.match(`${ann.status.attention}`, /0\.935 CNY/);
  const losses = await community.advanceUntil('the bill', () => ann.status.today.losses);
  assert.deepEqual(losses, [{ cause: 'forfeited', amount: '0.94' }]);
  await tab.getByText(/worse off today/).waitFor();
  await tab.locator('p', { hasText: /not revealed in time forfeited \D*0\.94/ }).waitFor();
  await tab.getByRole('link', { name: 'Market', exact: true }).click();
  await tab.getByText(/^Forfeited\..*That cost \D*0\.94/).waitFor();
});

/** Two homes that have traded from 12:00 to 12:48, and the buyer's page on a phone. */
async function openStreet(t: TestContext) {
  const change = { consensus: { maxIdleMs: 2 * MINUTE_MS } };
  const nodes = { v1: undefined, v2: undefined };
  const community = await Community.open({ homes: ['ann', 'bob'], rate: 'step', change, nodes });
  t.after(() => community.close());
  const log: string[] = [];
  const dir = community.folder('ann', { uses: 0.2, makes: 0 });
  const ann = await community.start(dir, log);
  await community.start(community.folder('bob', { uses: 0, makes: 0.5 }));
  await community.advanceBy(48 * MINUTE_MS);
  const browser = await openBrowser();
  t.after(() => browser.close());
  const tab = await browser.newPage({ locale: 'en', viewport: { width: 390, height: 800 } });
  const token = readFileSync(homePaths(dir).token, 'utf8').trim();
  await tab.goto(linkTo({ url: ann.url ?? '', token }));
  const open = (name: string): Promise<void> =>
    tab.getByRole('link', { name, exact: true }).click();
  const findTotal = (name: string): Locator => tab.locator(`[data-total=${name}] dd`);
  return { community, ann, log, tab, open, findTotal };
}

test('light-clients 3.6a: a halt, and the totals after it', { skip: noBrowser }, async (t) => {
  const { community, ann, log, tab, open, findTotal } = await openStreet(t);
  const listOutages = (): string[] => log.filter((line) => line.includes('trading has paused'));
  const fetchStatus = async (): Promise<HomeStatus> =>
    JSON.parse(
      String((await ann.answer({ path: '/status', text: '', signature: undefined })).text),
    );
  await open('Market');
  await tab.locator('.folded > summary').click();

  // The next block is due at 12:52:30, and the newest one is stale from 12:54.
  community.isHalted = true;
  await community.advanceBy(4 * MINUTE_MS + 45_000);
  assert.deepEqual([(await fetchStatus()).outage, listOutages()], [undefined, []]);
  await community.advanceBy(15_000);
  const outage = { cause: 'noBlocks', since: '2024-10-04T12:48:00Z' };
  const banner = tab.locator('[data-outage=noBlocks]');
  for (const minutes of [0, 14]) {
    await community.advanceBy(minutes * MINUTE_MS);
    const status = await fetchStatus();
    assert.deepEqual([status.outage, status.attention.length], [outage, 1]);
    await banner.getByText(/Trading has paused\. .* nothing since 12:48/).waitFor();
    await tab.locator('.worth h2', { hasText: 'paused' }).waitFor({ state: 'attached' });
    assert.doesNotMatch((await tab.locator('.worth').textContent()) ?? '', /open|so far/);
    assert.equal(await tab.locator('[role=status] > .note, .note[role=status]').count(), 1);
  }
  await open('Today');
  // Both periods since 12:30 have ended, and the running one has 7 of its 15 minutes.
  await findTotal('unsettled')
    .getByText(/^0\.(4\d|50)\skWh/)
    .waitFor();
  assert.match(await tab.locator('.legend').innerText(), /Grid 0\.4\skWh\sNot settled yet 0\.5/);

  community.isHalted = false;
  await community.advanceBy(5000);
  assert.deepEqual([ann.status.outage, ann.status.attention], [undefined, []]);
  assert.doesNotMatch(JSON.stringify(ann.status.nodes), /no block/);
  await banner.waitFor({ state: 'detached' });
  assert.deepEqual(
    listOutages().map((line) => line.startsWith('Resolved')),
    [false, true],
  );
  const during = log.slice(...listOutages().map((line) => log.indexOf(line)));
  assert.doesNotMatch(during.join(), /switched|meter has/);

  // The operator corrects a period that the home has long had, and no longer polls.
  await community.advanceBy(20 * MINUTE_MS);
  const { view } = community;
  const endMs = BigInt(Date.parse('2024-10-04T12:30Z'));
  const registers = { endMs, importWh: 600n, exportWh: 0n, reason: 'misread' };
  const body = { market: 'spot', meter: view.test.id(person('ann meter')), ...registers };
  view.block(community.nowMs, [view.test.tx(person('centre'), 'correct', body as never)]);
  await community.advanceBy(10 * MINUTE_MS);
  await tab.locator('.energy-chart summary').click();
  await tab.getByRole('row', { name: /^12:15–12:30 0\.400\skWh/ }).waitFor();
  await open('Bill');
  await tab.getByRole('heading', { name: /\d spent, / }).waitFor();
  // The home has no signed reading of its first period's start, and says so.
  assert.notDeepEqual(ann.status.audit?.notChecked, []);
  const sentence = /has recomputed this bill up to .* but could not check every part/;
  await tab.locator('.recomputed', { hasText: sentence }).waitFor();
  const better = await tab.getByText(/better than with the grid alone/).innerText();
  const [saved] = /\d+\.\d\d/.exec(better) ?? [];
  assert.equal(ann.status.today.earned, saved);
  await open('Today');
  await findTotal('better').getByText(`${saved}`).waitFor();
});
