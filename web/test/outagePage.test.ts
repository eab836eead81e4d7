// What the page of a real home says while it cannot reveal a bid, and afterwards.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { homePaths } from '../../home/src/folder/paths.js';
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
  await banners.getByText('No node of your community responds.').waitFor();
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
