// A language is one new file and one line (CONTRIBUTING.md): a build with a generated language
// shows no English on any view of its three pages, or in a refusal.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { after, before, type TestContext, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import type { Browser, Page, Request } from 'playwright-core';
import { OPERATOR, type TestConsole } from '../../community/test/console.js';
import { COMMUNITY, createIban, YEAR } from '../../community/test/monthFiles.js';
import { createWorkbook, formatEdaSheet, nameEdaPoint } from '../../lab/test/workbooks.js';
import type { Language } from '../../messages/generated/languages.js';
import { noBrowser, openBrowser } from '../browser.js';
import { createTempFolder } from '../support/tempFolder.js';
import { everyView } from './everyView.js';
import {
  buildWithPseudoLanguage,
  importFromCopy,
  listEnglish,
  PSEUDO,
  toGreek,
} from './pseudoLanguage.js';

const ROUNDS = 4;
const POLL_MS = 80;
const NAME = toGreek('Community');
const NONSENSE = `${toGreek('no,such')}\n${toGreek('columns,here')}\n`;
/** Identifiers that users enter in Latin letters, and the names in the fixtures. */
const DATA = new RegExp(
  [
    /\b(AT|RF)\d\d[\w ]+|Europe\/Vienna|evcc\.yaml|\.(csv|xlsx|toml|xml|pdf)\b/,
    /RE\{YYYY\}\{NNNN\}/,
    /operator 1|home-\d|validator-\d|^(dev|standby)$|\bspot\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

const root = createTempFolder('language');
let browser: Browser;

before(async () => {
  if (noBrowser) return;
  await buildWithPseudoLanguage(root);
  browser = await openBrowser();
});
after(() => browser?.close());

interface Visit {
  readonly page: Page;
  /** Waits until the page has its answers, and notes the English on it. */
  look(where: string): Promise<void>;
}

/** The web UI never stops asking, so the result waits for a few rounds of answers, not for rest. */
function followRequests(page: Page): () => Promise<void> {
  const pending = new Set<Request>();
  page.on('request', (request) => pending.add(request));
  page.on('requestfinished', (request) => pending.delete(request));
  page.on('requestfailed', (request) => pending.delete(request));
  page.on('framenavigated', () => pending.clear());
  return async () => {
    for (let round = 0; round < ROUNDS; round++) {
      const awaited = [...pending];
      do await setTimeout(POLL_MS);
      while (awaited.some((request) => pending.has(request)));
    }
  };
}

/** Reports all English that the visit has met, each text with the place where it first appeared. */
async function visit(url: string, work: (visit: Visit) => Promise<void>): Promise<void> {
  const page = await browser.newPage({ locale: PSEUDO });
  const found = new Map<string, string>();
  page.on('pageerror', (error) => found.set(String(error), 'an exception'));
  const settle = followRequests(page);
  const look = async (where: string): Promise<void> => {
    await settle();
    await page.locator('.busy').first().waitFor({ state: 'detached' });
    assert.equal(await page.getAttribute('html', 'lang'), PSEUDO);
    for (const text of await listEnglish(page, DATA)) found.set(text, found.get(text) ?? where);
  };
  await page.goto(url);
  await work({ page, look }).finally(() => page.close());
  assert.deepEqual(
    [...found].map(([text, where]) => `${where}: ${text}`),
    [],
  );
}

async function open(page: Page, hash: string): Promise<void> {
  await page.evaluate(`location.hash = '#/${hash}'`);
  await page.reload();
  await page.getByRole('heading', { level: 1 }).waitFor();
}

async function billOneMonth(site: TestConsole): Promise<void> {
  await site.call('settings_save', { ...COMMUNITY, address: toGreek('Road 1') });
  const rows = ['consumption', 'consumption', 'generation'].map((direction, i) =>
    [toGreek(`Member ${i},Road ${i}`), createIban(i + 1), nameEdaPoint(i + 1), direction].join(),
  );
  const list = ['name,address,iban,point,direction', ...rows].join('\n');
  const upload = await site.upload('1.csv', list);
  await site.call('members_importList', { upload, columns: [], mayChangePayment: true });
  const workbook = createWorkbook({ Energiedaten: formatEdaSheet(YEAR) });
  await site.call('data_import', {
    uploads: [await site.upload('2.xlsx', workbook)],
    reading: { accept: ['night'] },
  });
  await site.call('billing_close', { month: `${YEAR}-04` });
}

async function signIn(page: Page, password: string): Promise<void> {
  await page.fill('[name=name]', OPERATOR.name);
  await page.fill('[name=password]', password);
  await page.keyboard.press('Enter');
}

const visitConsole = (site: TestConsole, work: (visit: Visit) => Promise<void>): Promise<void> =>
  visit(`${site.url}console/`, async (one) => {
    await signIn(one.page, OPERATOR.password);
    await one.page.getByRole('navigation').waitFor();
    await work(one);
  });

async function lookAtViews({ page, look }: Visit, details: readonly string[]): Promise<void> {
  for (const hash of [...readdirSync('web/src/console/views'), ...details]) {
    await open(page, hash);
    await look(hash);
  }
}

async function dropBadFiles({ page, look }: Visit): Promise<void> {
  for (const [hash, name] of [
    ['data', '3.csv'],
    ['tariffs', '4.toml'],
    ['members/import', '5.csv'],
    ['bank', '6.xml'],
  ] as const) {
    await open(page, hash);
    const file = { name, mimeType: 'text/plain', buffer: Buffer.from(NONSENSE) };
    await page.locator('[type=file]').first().setInputFiles(file);
    await page.locator('[role=alert], .outcomes li, dialog').first().waitFor();
    await look(`a bad file in ${hash}`);
  }
  await open(page, 'access');
  await look('the audit log');
}

async function checkCommunity(t: TestContext): Promise<void> {
  type Fixture = typeof import('../../community/test/console.js');
  const { startTestConsole } = await importFromCopy<Fixture>(root, 'community/test/console.js');
  const site = await startTestConsole({ name: NAME, language: PSEUDO as Language });
  t.after(() => site.stop());
  await billOneMonth(site);

  const details = ['backups', 'experts', 'billing/1', 'members/1', 'explorer/block/2'];
  await t.test('the views of the console', () =>
    visitConsole(site, (one) => lookAtViews(one, details)),
  );
  await t.test("a member's page", async () => {
    const { url } = await site.call('members_issueLink', { id: 1 });
    await visit(url, async ({ page, look }) => {
      await page.locator('.checks[data-state=done]').waitFor();
      await page.locator('.seal.proved').first().waitFor();
      await look('the page');
      await site.call('members_revokeLink', { id: 1 });
      await page.reload();
      await page.locator('.closed h1').waitFor();
      await look('a revoked link');
    });
  });
  await t.test('a wrong password', () =>
    visit(`${site.url}console/`, async ({ page, look }) => {
      await signIn(page, toGreek('not the password'));
      await page.getByRole('alert').waitFor();
      await look('signing in');
    }),
  );
  await t.test('bad files, and the audit log', () => visitConsole(site, dropBadFiles));
}

async function checkPrepaid(t: TestContext): Promise<void> {
  type Fixture = typeof import('../../community/test/console.js');
  const { startTestConsole } = await importFromCopy<Fixture>(root, 'community/test/console.js');
  const language = PSEUDO as Language;
  const site = await startTestConsole({ name: NAME, language, market: 'metered' });
  t.after(() => site.stop());
  await visitConsole(site, (one) => lookAtViews(one, []));
}

async function checkHome(t: TestContext): Promise<void> {
  type Fixture = typeof import('../smallCommunity.js');
  const { openCommunity } = await importFromCopy<Fixture>(root, 'test/smallCommunity.js');
  const community = await openCommunity(240);
  t.after(() => community.close());
  await visit(community.home, ({ page, look }) => everyView(page, look));
}

test('a new language leaves no English', { skip: noBrowser }, async (t) => {
  await t.test('a billing community', checkCommunity);
  await t.test('a prepaid community', checkPrepaid);
  await t.test('a home', checkHome);
});
