// What a real home tells its owner of a debit: in its status, by a webhook, and in Chromium.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import * as home from '../../cli/src/commands/home.js';
import { runCommand } from '../../cli/test/run.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { writeSecret } from '../../home/src/alerts/settings.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { readSettings, writeSettings } from '../../home/src/folder/settings.js';
import { bookPoints, openBalanceScene } from '../../home/test/balanceScene.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { Ledger } from '../../state/src/ledger/ledger.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';

test('light-clients 5.3: a debit is signed, a notice or an alarm', {
  skip: noBrowser,
}, async (t) => {
  const { community, dir } = await openBalanceScene();
  const { view } = community;
  const alerts: string[] = [];
  const server = createServer(async (request, response) => {
    alerts.push(await text(request));
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  writeSecret(dir, 'webhook', `http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  writeSettings(dir, { ...readSettings(dir), alerts: { webhook: { as: 'text' } } });
  const browser = await openBrowser();
  t.after(() => Promise.all([browser.close(), community.close(), server.close()]));
  let ann = await community.start(dir);
  const wait = () => community.advanceBy(20 * MINUTE_MS);
  const awaitAlert = (pattern: RegExp) =>
    community.advanceUntil(`${pattern}`, () => alerts.some((one) => pattern.test(one)), MINUTE_MS);
  await wait();

  // Another program with the home's key.
  const to = view.chain.system.grid;
  const body = { market: '', to, amount: 5_000_000n, memo: new Uint8Array() };
  view.block(community.nowMs, [view.test.tx(person('ann'), 'transfer', body as never)]);
  await wait();
  assert.deepEqual([ann.status.money?.available, ann.status.attention], ['95.00', []]);

  for (const units of [2n, 60n]) {
    bookPoints(community, 'redeem', units);
    await awaitAlert(new RegExp(`took ${units} CNY off your account`));
  }
  await ann.close();
  ann = await community.start(dir);
  await wait();
  assert.match(ann.status.attention.join('\n'), /^On .* took 2 CNY .*\nOn .* took 60 CNY [^\n]*$/);
  const tab = await browser.newPage({ locale: 'en' });
  const token = readFileSync(homePaths(dir).token, 'utf8').trim();
  await tab.goto(linkTo({ url: ann.url ?? '', token }));
  const note = tab.getByRole('paragraph').filter({ hasText: /operator took .*60\.00/ });
  await note.getByRole('button', { name: 'Acknowledge' }).click();
  await note.waitFor({ state: 'detached' });
  assert.match(ann.status.attention.join('\n'), /^On .* took 2 CNY [^\n]*$/);
  await runCommand([home], ['home', 'acknowledge', '--dir', dir]);
  assert.deepEqual(ann.status.attention, []);

  // The signature of the first transfer does not serve a second one.
  const { post } = Ledger.prototype;
  t.mock.method(
    Ledger.prototype,
    'post',
    function (this: Ledger, entry: Parameters<typeof post>[0]) {
      post.call(this, { ...entry, type: 'transfer', to: { account: to, pot: 'available' } });
    },
  );
  bookPoints(community, 'redeem', 5n);
  t.mock.restoreAll();
  await awaitAlert(/transferred to other accounts is 5 CNY against a limit of 0 CNY/);
  await tab.getByText(/Transferred to other accounts.* a difference of .*5\.0000/).waitFor();
});
