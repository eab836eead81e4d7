// The alarms of a real home program in a browser: the owner sees the difference, saves the proof,
// and ends the alarm with one click.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import type { Page } from 'playwright-core';
import { homePaths } from '../../home/src/folder/paths.js';
import { openScene, rewrite, type Scene } from '../../home/test/lyingScene.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { findBarriers } from '../../test/e2e/everyView.js';

async function openAlarm(t: TestContext, { ann, dir }: Scene, title: string): Promise<Page> {
  const browser = await openBrowser();
  t.after(() => browser.close());
  const tab = await browser.newPage({ locale: 'en' });
  const token = readFileSync(homePaths(dir).token, 'utf8').trim();
  await tab.goto(linkTo({ url: ann.url ?? '', token }));
  await tab.getByRole('link', { name: 'See what differs' }).click();
  await tab.getByRole('heading', { name: title }).waitFor();
  await findBarriers(tab, title);
  return tab;
}

const press = (tab: Page, name: string) => tab.getByRole('button', { name, exact: true }).click();

async function saveProof(tab: Page): Promise<string> {
  const [download] = await Promise.all([
    tab.waitForEvent('download'),
    press(tab, 'Save the proof'),
  ]);
  return download.path();
}

test('a wrong bill is shown, proved and dismissed', { skip: noBrowser }, async (t) => {
  const scene = await openScene(t, 'metered', 'tree');
  const { community, chain, ann } = scene;
  chain.lie = 'price';
  await community.advanceUntil('the alarm', () => ann.status.attention[0], scene.periodMs);
  const tab = await openAlarm(t, scene, 'What your home found wrong');
  assert.equal((await scene.repeat(await saveProof(tab))).code, 'CHECK_FAILED');
  await press(tab, 'Dismiss the alarm');
  await community.advanceUntil('no alarm', () => ann.status.attention.length === 0);
});

test('a rewritten chain is shown, proved and accepted', { skip: noBrowser }, async (t) => {
  const scene = await openScene(t, 'metered', 'tree');
  const { community, ann } = scene;
  await rewrite(scene, 'denies');
  const tab = await openAlarm(t, scene, 'Blocks were lost or replaced');
  assert.match(
    await tab.getByRole('row', { name: /^Balance/ }).innerText(),
    /15\d\.\d\d.*10\d\.\d\d/s,
  );
  assert.equal((await scene.repeat(await saveProof(tab))).code, 'CONFLICT');
  const agreedAt = ann.status.audit?.balanceAt;
  await Promise.all([tab.waitForEvent('load'), press(tab, 'Accept the other chain')]);
  await community.advanceBy(3 * scene.periodMs);
  assert.deepEqual(ann.status.attention, []);
  assert.notEqual(ann.status.audit?.balanceAt, agreedAt);
});
