// All views of the page, one after another, as an address that somebody opens. A new folder of
// web/src/views is one more of them.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

const VIEWS = readdirSync('web/src/views').filter((name) => name !== 'trade');

async function open(page: Page, path: string): Promise<void> {
  await page.goto(new URL(`/#/${path}`, page.url()).href);
  await page.reload();
  await page.getByRole('heading', { level: 1 }).waitFor();
  // Its chart is loaded after its heading.
  if (path === 'today') await page.locator('.energy-chart').waitFor();
}

export async function everyView(page: Page, look: (name: string) => Promise<void>): Promise<void> {
  const faults: string[] = [];
  page.on('pageerror', (error) => faults.push(String(error)));
  page.on('console', (line) => line.type() === 'error' && faults.push(line.text()));
  for (const name of VIEWS) {
    await open(page, name);
    await look(name);
  }
  // A home has always bid for something.
  await open(page, 'market');
  // A phone folds the orders away.
  for (const fold of await page.locator('.folded > summary').all()) await fold.click();
  const story = page
    .getByRole('listitem')
    .getByRole('link', { name: /^\d\d:\d\d$/ })
    .first();
  await open(page, ((await story.getAttribute('href')) ?? '').slice(2));
  await look('trade');
  assert.deepEqual(faults, []);
}

interface Finding {
  readonly id: string;
  readonly help: string;
  readonly nodes: readonly { readonly html: string }[];
}

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** What readers with weak eyes or a screen reader would stumble over, by day and by night. */
export async function findBarriers(page: Page, where: string): Promise<void> {
  if (await page.evaluate('window.axe === undefined')) await page.evaluate(`${AXE};0`);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate<readonly Finding[]>(
      'axe.run(document, { resultTypes: ["violations"] }).then(({ violations }) => violations)',
    );
    const texts = found.flatMap(({ id, help, nodes }) =>
      nodes.map(({ html }) => `${id}: ${help}: ${html.slice(0, 200)}`),
    );
    assert.deepEqual(texts, [], `${where}, ${colorScheme}`);
  }
}
