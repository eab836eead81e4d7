// A statement that somebody opened in a browser and saved again is still the same: browsers write
// anew what they show.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noBrowser, openBrowser } from '../../../test/browser.js';
import { checkStatement } from '../../../bills/src/statement/check.js';
import { embeddedIn } from '../../../bills/src/statement/markup.js';
import { sealOf, statementPage } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import { made } from './statements.js';

const NAME = `O'Neil & "Söhne"\u00a0<b>x</b>`;

test('a page that a browser saved holds', { skip: noBrowser }, async () => {
  const { built, known } = await made({ name: NAME });
  const seal = sealOf(checkStatement(built, known));
  const browser = await openBrowser();
  try {
    const tab = await browser.newPage();
    for (const language of ['en', 'de', 'zh'] as const) {
      const page = statementPage(built, language, seal);
      await tab.setContent(page);
      const saved = await tab.content();
      assert.deepEqual(JSON.parse(embeddedIn(saved) ?? ''), built);
      const noted = '<!DOCTYPE html>\n<!-- saved from url=(0011)about:blank -->\n';
      for (const html of [saved, saved.replace('<!DOCTYPE html>', noted)])
        assert.deepEqual(pageFaults(html, built, seal), []);
    }
  } finally {
    await browser.close();
  }
});

test('a page says when a single validator keeps the ledger', async () => {
  const { built, known } = await made({ name: NAME });
  const seal = sealOf(checkStatement(built, known));
  assert.match(statementPage(built, 'en', seal), /A single validator keeps it/);
  assert.match(statementPage(built, 'en', { ...seal, signers: 3 }), /none can change it alone/);
});
