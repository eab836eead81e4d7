// A home's proved balance and its statement in Chromium: on its page, and in the offline verifier.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as statement from '../../cli/src/commands/statement.js';
import { runCommand } from '../../cli/test/run.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { bookPoints, openBalanceScene } from '../../home/test/balanceScene.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { VerifierPage } from './verifierPage.js';

test('a payout is on the page, and its proofs verify offline', { skip: noBrowser }, async (t) => {
  const { community, node, dir } = await openBalanceScene();
  const paths = homePaths(dir);
  const browser = await openBrowser();
  const verifier = await VerifierPage.open(t, browser);
  t.after(() => Promise.all([browser.close(), community.close()]));
  const tab = await browser.newPage({ locale: 'en' });
  const openPage = (url = '') =>
    tab.goto(linkTo({ url, token: readFileSync(paths.token, 'utf8').trim() }));
  const home = await community.start(dir);
  bookPoints(community, 'issue', 50n);
  bookPoints(community, 'redeem', 40n);
  await community.advanceBy(45 * MINUTE_MS);
  await openPage(home.url);
  await tab.getByRole('link', { name: 'Bill', exact: true }).click();
  const lines = /Opening balance.*100\.00.*Top-up.*50\.00.*Payout.*40\.00.*Closing.*110\.00/s;
  await tab.getByRole('list').filter({ hasText: lines }).waitFor();
  const file = join(dir, 'june.html');
  const span = ['--month', '2026-06', '--language', 'en'];
  await runCommand([statement], ['statement', '--dir', dir, ...span, '--out', file]);

  node.isOff = true;
  await home.close();
  await tab.goto('about:blank');
  const restarted = await community.start(dir);
  await community.advanceBy(MINUTE_MS);
  await openPage(restarted.url);
  await tab.getByText(/last proved balance is of June 2\d, 2026/).waitFor();
  await tab.getByText(/110\.00 was available/).waitFor();

  const [page = '', balance = '', genesis = ''] = [file, paths.balance, paths.genesis].map((path) =>
    readFileSync(path, 'utf8'),
  );
  assert.deepEqual(await verifier.checkStatuses(balance), ['noGenesis']);
  await verifier.check(genesis);
  await verifier.confirmFingerprint();
  const [, ofBalance] = await verifier.read();
  assert.equal(ofBalance?.status, 'valid');
  assert.match(ofBalance.text, /28 Jun 2026, \d\d:\d\d\. .*110\.00.CNY available/s);
  const [ofPage, ...altered] = await verifier.check(
    page,
    page.replace('>110.00<', '>150.00<'),
    balance.replace(/("value": "\w+)\w\w"/, (_, start) => `${start}01"`),
    balance.slice(0, -20),
  );
  assert.equal(ofPage?.status, 'valid');
  assert.match(ofPage.text, lines);
  assert.deepEqual(new Set(altered.map(({ status }) => status)), new Set(['invalid']));
  assert.match(altered[0]?.text ?? '', /balance.closing: the file says 150.00, but .* 110.00/);
});
