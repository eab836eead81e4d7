// The page of a real home names a missing neighbour, and takes the owner's word that it has gone.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { Records } from '../../client/src/audit/records.js';
import { CHAIN_DAY_MS } from '../../core/src/time.js';
import { Notebook } from '../../home/src/folder/notebook.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { Community } from '../../home/test/community.js';
import { describeMarket } from '../../home/test/lyingScene.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';

test('confirmation 9.3: an owner says that a neighbour has gone', {
  skip: noBrowser,
}, async (t) => {
  const change = { markets: [describeMarket('metered')], consensus: { checkpointMinutes: 15 } };
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann', 'bob'], rate: 'step', change, nodes });
  t.after(() => community.close());
  const { view, nowMs } = community;
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  const paths = homePaths(dir);
  Object.assign(view, { genesisText: () => readFileSync(paths.genesis, 'utf8') });
  const bob = person('bob');
  view.block(nowMs, [view.test.tx(bob, 'nickname', { market: '', name: 'Bob' })]);
  // As release 0.9.0 stores a neighbour whom the home has known for a week.
  const known = { sinceMs: nowMs - 7n * CHAIN_DAY_MS, listedMs: nowMs };
  mkdirSync(dirname(paths.kept), { recursive: true });
  new Records(new Notebook(paths.kept), 'confirm/neighbours').put('', [
    { account: view.test.id(bob), publicKey: bob.key, ...known },
  ]);
  const program = await community.start(dir);
  const first = await community.advanceUntil('a count', () => program.status.confirmation);
  assert.equal(first.confirmed, 0);
  await community.advanceUntil(
    'a confirmation',
    () => program.status.confirmation?.confirmed !== 0,
  );
  const lateMs = Number(community.nowMs) - Date.parse(first.beginsAt ?? '');
  assert.ok(lateMs >= 0 && lateMs <= 2 * Number(PERIOD), `${lateMs} ms after the announced time`);
  assert.equal(program.status.confirmation?.beginsAt, undefined);
  const findWarning = () => program.status.attention.find((text) => text.includes('Bob (bb1'));
  const isDue = () => findWarning() !== undefined && program.status.confirmation?.confirmed !== 0;
  await community.advanceUntil('the warning', isDue, Number(PERIOD));

  const browser = await openBrowser();
  t.after(() => browser.close());
  const tab = await browser.newPage({ locale: 'en' });
  const token = readFileSync(paths.token, 'utf8').trim();
  await tab.goto(linkTo({ url: program.url ?? '', token }));
  await tab.getByRole('link', { name: 'See what differs' }).click();
  const { confirmed, settled } = program.status.confirmation ?? assert.fail();
  await tab.getByText(`${confirmed} of ${settled} periods are confirmed by signatures`).waitFor();
  const button = tab.getByRole('button', { name: /^Bob \(bb1.*\) has gone$/ });
  await button.click();
  await button.waitFor({ state: 'detached' });
  assert.deepEqual([findWarning(), program.status.confirmation?.missing], [undefined, []]);
});
