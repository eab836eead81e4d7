// What the page is for, in a real browser on a real network: somebody who has never seen it sets
// terms, buys, sees it settled, follows the trade, and checks proofs and bill. Found as a screen
// reader finds things: by their roles and names.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { noBrowser, openBrowser } from '../browser.js';
import { GENEROUS_MS, until } from '../support/until.js';
import { buyAndCancel, pauseAndGoOn } from './byKeyboard.js';
import { DevNetwork } from './devNetwork.js';
import { everyView, findBarriers } from './everyView.js';
import { checkBlockCommand, findFirstTrade, followTrade } from './explore.js';
import { run } from './household.js';
import { renameAll, staysInPlace } from './namesOfOthers.js';

const PERIOD_MS = 900_000;
/** Tests act from here in a period: its bidding is over, and the next deadline is minutes away. */
const CALM_MS = 300_000;
/** The chain begins at 06:00. Three hours later the roofs have energy to spare in any weather. */
const SUNRISE_MS = 12 * PERIOD_MS + CALM_MS;
/** An order is for the period after the next, which then has a period for its readings. */
const STORY_PERIODS = 4;

const more = ['--live', '--no-open', '--validators', '1'];
const net = new DevNetwork({ rate: 'step', homes: 8, more });
let browser: Browser;
let link = '';

before(async () => {
  if (noBrowser) return;
  [browser] = await Promise.all([openBrowser(), net.up()]);
  await net.control('dev_advance', { ms: `${SUNRISE_MS}` });
  link = await until(
    'the link of the page',
    () => /Web UI of a home: (\S+)/.exec(readFileSync(net.logFile, 'utf8'))?.[1],
  );
});
after(async () => {
  await browser?.close();
  await net.close();
});

interface Words {
  readonly locale: string;
  readonly terms: string;
  readonly buyUpTo: string;
  readonly save: string;
  readonly saved: string;
  readonly market: string;
  readonly byHand: string;
  readonly when: string;
  readonly energy: string;
  readonly buy: string;
  readonly stands: RegExp;
  /** Of an order that is not decided yet. */
  readonly asks: RegExp;
  readonly bought: RegExp;
  readonly settled: string;
  readonly proved: string;
  readonly follows: RegExp;
  readonly bill: string;
  /** As a file. */
  readonly keep: string;
  readonly holds: RegExp;
  readonly changed: string;
  readonly says: (said: string, proved: string) => string;
}

const ENGLISH: Words = {
  locale: 'en-GB',
  terms: 'My preferences',
  buyUpTo: 'Maximum buying price per kWh',
  save: 'Save',
  saved: 'Saved. The change applies from the next bid.',
  market: 'Market',
  byHand: 'Buy or sell',
  when: 'When',
  energy: 'How much, kWh',
  buy: 'Buy',
  stands: /^Done\. Your choice for (\d\d:\d\d) is saved\.$/,
  asks: /Bids for/,
  bought: /Bought 0\.\d\d\skWh (of 0\.05\skWh )?at €0\.\d+/,
  settled: 'Settled',
  proved: 'Proved',
  follows: /^This figure comes from block \d+\. Your browser has verified its proof/,
  bill: 'Bill',
  keep: 'To print',
  holds: /^All figures are verified: .* signed by 1 validator of your community\.$/,
  changed: 'This file was changed.',
  says: (said, proved) => `the file says ${said}, but the proof shows ${proved}.`,
};

const CHINESE: Words = {
  locale: 'zh-CN',
  terms: '我的条件',
  buyUpTo: '向邻居购买的最高价（每 kWh）',
  save: '保存',
  saved: '已保存，从下一次出价起生效。',
  market: '市场',
  byHand: '买电或卖电',
  when: '时间',
  energy: '电量（kWh）',
  buy: '购买',
  stands: /^好了，(\d\d:\d\d) 按您的意愿进行。$/,
  asks: /求购/,
  bought: /(已购买|0\.05\skWh 中购得) 0\.\d\d\skWh，单价 €0\.\d+/,
  settled: '结算',
  proved: '已证明',
  follows: /^这来自区块 \d+。您的浏览器检查了证明/,
  bill: '账单',
  keep: '供程序使用',
  holds: /^每个数字都正确：.*由社区的 1 位验证者签名。$/,
  changed: '此文件被改动过。',
  says: (said, proved) => `文件写的是 ${said}，证明的是 ${proved}。`,
};

const button = (place: Page | Locator, name: string): Locator =>
  place.getByRole('button', { name, exact: true });

/** The link is that of one home; such a network lets its readers turn to the others. */
async function open(home: string | undefined, options: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(GENEROUS_MS);
  await page.goto(link);
  if (home === undefined) return page;
  const turn = page.getByRole('combobox').selectOption({ label: home });
  await Promise.all([page.waitForEvent('load'), turn]);
  return page;
}

async function setTerms(page: Page, words: Words): Promise<void> {
  await button(page, words.terms).click();
  const sheet = page.getByRole('dialog', { name: words.terms });
  await sheet.getByLabel(words.buyUpTo).fill('0.28');
  await button(sheet, words.save).click();
  await sheet.getByText(words.saved).waitFor();
  await page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
}

/** Gives the time of the delivery, as the page writes it. */
async function order(page: Page, words: Words): Promise<string> {
  await button(page, words.byHand).click();
  const sheet = page.getByRole('dialog', { name: words.byHand });
  await sheet.getByLabel(words.energy).fill('0.05');
  await button(sheet, words.buy).click();
  const said = await page.getByText(words.stands).textContent();
  return words.stands.exec(said ?? '')?.[1] ?? assert.fail(`${said}`);
}

/** From the order to its story, whose last step is settled and proved. */
async function follow(page: Page, words: Words, line: Locator): Promise<void> {
  await line.getByRole('link').click();
  const settled = page.getByRole('listitem').filter({ hasText: words.settled }).last();
  await button(settled, words.proved).click();
  await page.getByRole('dialog', { name: words.proved }).getByText(words.follows).waitFor();
  await page.keyboard.press('Escape');
}

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  const path = join(net.dir, file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** As the hand does it: playwright itself only fills the field behind it. */
async function drop(page: Page, file: string): Promise<void> {
  const place = page.locator('.drop');
  await place.scrollIntoViewIfNeeded();
  const { x, y } = (await place.boundingBox()) ?? assert.fail('it is shown');
  const at = { x: x + 9, y: y + 9, data: { items: [], files: [file], dragOperationsMask: 1 } };
  const devtools = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devtools.send('Input.dispatchDragEvent', { type, ...at });
}

const BOUGHT = /("boughtKwh": ?")([\d.]+)/;

/** The file holds in the page and for the command; with another digit, both name the place. */
async function checkBill(page: Page, words: Words): Promise<void> {
  await page.getByRole('link', { name: words.bill }).click();
  const file = await download(page, words.keep);
  await drop(page, file);
  await page.getByText(words.holds).waitFor();
  const held = await run(net.dir, 'verify', file, '--dir', net.dir);
  assert.equal(held.code, 0, held.said);
  const text = readFileSync(file, 'utf8');
  const [, , kWh = ''] = BOUGHT.exec(text) ?? [];
  assert.ok(Number(kWh) > 0, `${kWh} kWh are bought`);
  const wrong = `${(Number(kWh[0]) + 1) % 10}${kWh.slice(1)}`;
  writeFileSync(file, text.replace(BOUGHT, `$1${wrong}`));
  await drop(page, file);
  await page.getByText(words.changed).waitFor();
  await page.getByText(words.says(wrong, kWh)).waitFor();
  const refused = await run(net.dir, 'verify', file, '--dir', net.dir);
  assert.match(
    refused.out,
    new RegExp(`boughtKwh: the file says ${wrong}, but the proofs show ${kWh}`),
  );
  assert.notEqual(refused.code, 0);
}

/** Returns the rest of the story, which goes on once the order's period is settled. */
async function beginStory(words: Words, home?: string): Promise<() => Promise<void>> {
  const page = await open(home, { locale: words.locale });
  await setTerms(page, words);
  await page.getByRole('link', { name: words.market }).click();
  const link = page.getByRole('link', { name: await order(page, words) });
  return async () => {
    const line = page.getByRole('listitem').filter({ has: link, hasNotText: words.asks });
    assert.match((await line.textContent()) ?? '', words.bought);
    await follow(page, words, line);
    await checkBill(page, words);
    await page.close();
  };
}

test('a stranger buys, and checks what came of it', { skip: noBrowser }, async (t) => {
  const [english, chinese] = await Promise.all([
    beginStory(ENGLISH),
    beginStory(CHINESE, 'home-3'),
  ]);
  await net.control('dev_advance', { ms: `${STORY_PERIODS * PERIOD_MS}` });
  await t.test('in English', english);
  await t.test('in Chinese', chinese);
});

const TESTS: Readonly<Record<string, () => Promise<void>>> = {
  async 'buying, cancelling and pausing by keyboard alone'() {
    const page = await open('home-6', { locale: 'en-GB' });
    await buyAndCancel(page);
    await page.getByRole('link', { name: 'Today' }).click();
    await pauseAndGoOn(page);
  },
  async 'what is refused, or cannot be asked, is said in a sentence'() {
    const page = await open('home-5, with a roof', { locale: 'en-GB' });
    await page.getByRole('link', { name: 'Market' }).click();
    await button(page, 'Buy or sell').click();
    const sheet = page.getByRole('dialog');
    await sheet.getByLabel('How much, kWh').fill('900');
    await button(sheet, 'Buy').click();
    await sheet
      .getByText(/^Your grid connection cannot carry that .* Nothing was locked/)
      .waitFor();
    await page.keyboard.press('Escape');
    await page.context().setOffline(true);
    const away = page.getByText(/^This address does not respond.* Nothing is lost/).first();
    await away.waitFor();
    await page.context().setOffline(false);
    await away.waitFor({ state: 'detached' });
  },
  async 'a trade leads into the explorer, and `busbar block` says the same'() {
    const found = await findFirstTrade(net.clients()[0] ?? assert.fail());
    const page = await open(undefined, { locale: 'en-GB' });
    const homes = page.getByRole('combobox');
    const option = homes.getByRole('option', { name: new RegExp(`^${found.buyer}\\b`) });
    const turn = homes.selectOption({ label: (await option.textContent()) ?? '' });
    await Promise.all([page.waitForEvent('load'), turn]);
    await followTrade(page, found);
    await page.close();
    await checkBlockCommand(net.dir, found);
  },
  async 'no view has barriers'() {
    const page = await open(undefined, { locale: 'en-GB' });
    await everyView(page, (name) => findBarriers(page, name));
  },
  async 'names that others typed are text, and break no view'() {
    const page = await open(undefined, { locale: 'en-GB', viewport: { width: 360, height: 800 } });
    await renameAll(page);
    await everyView(page, (name) => staysInPlace(page, name));
    // The page goes on asking; a request under way when the browser closes would fail the file.
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  },
};

test('the page of a home', { skip: noBrowser, concurrency: 4 }, async (t) => {
  await Promise.all(Object.entries(TESTS).map(([name, run]) => t.test(name, run)));
});

test('the page of a node speaks for no home, and blames nobody', { skip: noBrowser }, async () => {
  const { out } = await run(net.dir, 'page', '--no-open', '--dir', net.dir);
  const page = await browser.newPage({ locale: 'en' });
  await page.goto(out.trim());
  for (const name of ['Operate', 'Market', 'Community', 'Bill']) {
    await page.getByRole('link', { name }).click();
    await page.locator('main h1, main h2').first().waitFor();
  }
  await page.getByText('Choose a file').waitFor();
  // It would be blamed with the first answer.
  await page.getByRole('link', { name: 'Operate' }).click();
  await page.getByText('up to date').first().waitFor();
  assert.equal(await page.getByText('sent data that failed').count(), 0);
});
