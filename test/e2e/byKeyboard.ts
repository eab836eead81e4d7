// The page without a mouse: things are reached with Tab, and used with Enter, Space and arrows.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';

/** More than any view has to reach. */
const MOST = 120;

async function reach(page: Page, target: Locator): Promise<void> {
  await target.waitFor();
  for (let i = 0; i < MOST; i++) {
    if ((await target.and(page.locator(':focus')).count()) > 0) return;
    await page.keyboard.press('Tab');
  }
  assert.fail(`${target} cannot be reached with Tab`);
}

async function press(page: Page, name: string, key = 'Enter'): Promise<void> {
  await reach(page, page.getByRole('button', { name, exact: true }));
  await page.keyboard.press(key);
}

/** It stays so in the home, not only on the page. */
export async function pauseAndGoOn(page: Page): Promise<void> {
  for (const checked of [true, false]) {
    await reach(page, page.getByRole('switch', { name: 'Trading', checked }));
    await page.keyboard.press('Space');
    await page.getByRole('switch', { name: 'Trading', checked: !checked }).waitFor();
    await page.reload();
    await page.getByRole('switch', { name: 'Trading', checked: !checked }).waitFor();
  }
}

/** Periods after the first that can be had: so that nothing hurries. */
const LATER = 10;
const DONE = /^Done\. Your choice for (\d\d:\d\d) is saved\.$/;

export async function buyAndCancel(page: Page): Promise<void> {
  await reach(page, page.getByRole('link', { name: 'Market' }));
  await page.keyboard.press('Enter');
  await press(page, 'Buy or sell');
  const focus = page.locator(':focus');
  await page.getByRole('radio', { name: 'Buy' }).and(focus).waitFor();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('radio', { name: 'Sell', checked: true }).and(focus).waitFor();
  await page.keyboard.press('ArrowLeft');
  await reach(page, page.getByLabel('When'));
  for (let i = 0; i < LATER; i++) await page.keyboard.press('ArrowDown');
  await reach(page, page.getByLabel('How much, kWh'));
  await page.keyboard.type('0.07');
  await page.keyboard.press('Enter');
  const said = (await page.getByText(DONE).textContent()) ?? '';
  const time = DONE.exec(said)?.[1] ?? assert.fail(said);
  const wish = page.getByRole('listitem').filter({ hasText: time });
  await wish
    .filter({ hasText: 'Buys 0.07 kWh' })
    .filter({ hasText: 'Your manual choice' })
    .waitFor();
  await press(page, `Change ${time}`);
  await press(page, 'Do not trade in this period', 'Space');
  await wish.filter({ hasText: 'Trades nothing' }).waitFor();
  // The sheet gives the focus back to where it came from.
  await press(page, `Change ${time}`);
  const sheet = page.getByRole('dialog');
  await sheet.waitFor();
  await page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
  await page
    .getByRole('button', { name: `Change ${time}` })
    .and(focus)
    .waitFor();
}
