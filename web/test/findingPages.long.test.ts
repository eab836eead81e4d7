// The file of a real home's alarm, on a neighbour's page and in the offline verifier.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { homePaths } from '../../home/src/folder/paths.js';
import { readAlarm } from '../../home/src/run/auditing.js';
import { openScene, rewrite } from '../../home/test/lyingScene.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { VerifierPage } from './verifierPage.js';

test('light-clients 5.4: pages say what a finding proves', { skip: noBrowser }, async (t) => {
  const scene = await openScene(t, 'metered', 'tree');
  const { community, chain, ann, bob, dir } = scene;
  chain.lie = 'fee';
  await community.advanceUntil('the alarm', () => ann.status.attention[0], scene.periodMs);
  const { differences, file = '' } = readAlarm(homePaths(dir).alarm) ?? assert.fail();
  const finding = readFileSync(file, 'utf8');
  const start = new Date(Number(differences[0]?.startMs)).toISOString().slice(11, 16);
  const fee = new RegExp(`Fee, period from .*${start} UTC: .*a difference of 0\\.000007\\sCNY`);
  const browser = await openBrowser();
  t.after(() => browser.close());

  const tab = await browser.newPage({ locale: 'en' });
  const token = readFileSync(homePaths(join(community.dir, 'bob')).token, 'utf8').trim();
  await tab.goto(linkTo({ url: bob.url ?? '', token, view: 'bill' }));
  const buffer = Buffer.from(finding);
  await tab.locator('input[type=file]').setInputFiles({ name: 'a.json', mimeType: '', buffer });
  const note = tab.locator('.note.alarm', { hasText: 'The chain holds a wrong figure' });
  assert.match(await note.innerText(), fee);
  assert.ok((await note.innerText()).includes(ann.account));
  // Only the home without an alarm speaks of a saving.
  const saving = tab.getByText(/with the grid alone/).first();
  await tab.goto(linkTo({ url: bob.url ?? '', token, view: 'today' }));
  await saving.waitFor();
  const annToken = readFileSync(homePaths(dir).token, 'utf8').trim();
  await tab.goto(linkTo({ url: ann.url ?? '', token: annToken, view: 'today' }));
  await tab.getByText(/on your account/).waitFor();
  await tab.waitForLoadState('networkidle');
  assert.equal(await saving.count(), 0);
  await tab.close();

  const verifier = await VerifierPage.open(t, browser);
  assert.deepEqual(await verifier.checkStatuses(finding), ['noGenesis']);
  await verifier.check(readFileSync(homePaths(dir).genesis));
  const [, repeated] = await verifier.read();
  assert.match(repeated?.text ?? '', /^The chain holds a wrong figure/);
  assert.match(repeated?.text ?? '', fee);

  await rewrite(scene, 'denies');
  const json = JSON.parse(finding);
  const shown = await verifier.check(
    readFileSync(homePaths(dir).conflict),
    JSON.stringify({ ...json, leaves: json.leaves.slice(1) }),
    JSON.stringify({ ...json, chainId: '00'.repeat(32) }),
    finding.slice(0, 500),
  );
  assert.deepEqual(
    shown.map(({ text }) => text.split('\n')[0]),
    [
      'The community has signed two histories',
      'This file proves nothing',
      'Not from your community',
      'This file cannot be read',
    ],
  );
});
