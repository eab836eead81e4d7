// npm run bench -- desk [--runs 5] [--rate 240] [--link LINK]: how quick the page is, in a
// real browser, beside a small community that trades, or at the page of a link: its first figure,
// how long its threads are busy at a stretch while it proves, a month of prices plotted and
// scrolled, and the proof of a year-old line of a bill.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { openBrowser } from '../../test/browser.js';
import { openCommunity } from '../../test/smallCommunity.js';
import { monthUntil, PERIODS } from './desk/month.js';
import { longestDuring } from './desk/tasks.js';

const MOST_FIRST_MS = 1000;
/** Of the page's own thread. */
const MOST_TASK_MS = 50;

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '5' },
    rate: { type: 'string', default: '240' },
    link: { type: 'string' },
  },
});

let isFast = true;
function tell(what: string, figure: number, most?: number): void {
  if (most !== undefined && figure > most) isFast = false;
  const limit = most === undefined ? '' : ` (at most ${most})`;
  console.log(`${what}: ${figure.toFixed(0)} ms${limit}`);
}

/** ms since the page was asked for, once there is such a thing on it. */
async function timeOf(page: Page, selector: string): Promise<number> {
  await page.locator(selector).first().waitFor();
  return Number(await page.evaluate('performance.now()'));
}

const FIGURE = '.lead strong:not(:empty)';
const PROVED = '.seal.proved';

/** As somebody who comes for the first time: nothing is in the browser's store. */
async function withNewPage<T>(browser: Browser, run: (page: Page) => Promise<T>): Promise<T> {
  const context: BrowserContext = await browser.newContext({ locale: 'en' });
  try {
    return await run(await context.newPage());
  } finally {
    await context.close();
  }
}

async function measureStart(browser: Browser, link: string): Promise<void> {
  const [figures, proofs]: [number[], number[]] = [[], []];
  for (let run = 0; run < Number(values.runs); run++)
    await withNewPage(browser, async (page) => {
      await page.goto(link, { waitUntil: 'commit' });
      figures.push(await timeOf(page, FIGURE));
      proofs.push(await timeOf(page, PROVED));
    });
  // Whatever else the machine does only adds to it.
  tell('first figure, the quickest', Math.min(...figures), MOST_FIRST_MS);
  tell('first proved figure, the quickest', Math.min(...proofs));
}

async function measureProving(browser: Browser, link: string): Promise<void> {
  await withNewPage(browser, async (page) => {
    const today = await longestDuring(browser, page, async () => {
      await page.goto(link, { waitUntil: 'commit' });
      await timeOf(page, PROVED);
    });
    tell('longest task while Today is proved', today.page, MOST_TASK_MS);
    tell('of its worker', today.worker);
    const bill = await longestDuring(browser, page, async () => {
      await page.evaluate("location.hash = '#/bill'");
      // It is not shown before.
      await page.getByRole('heading', { name: 'Breakdown' }).waitFor();
    });
    tell('longest task while a bill is proved', bill.page, MOST_TASK_MS);
    tell('of its worker', bill.worker);
  });
}

/** From top to bottom, a little with each picture of the screen. */
const SCROLL = `new Promise((done) => {
  const step = () => {
    const before = scrollY;
    scrollBy(0, 24);
    if (scrollY === before) done();
    else requestAnimationFrame(step);
  };
  step();
})`;

/** The node's answers of prices are those of a full month. */
async function serveMonth(page: Page): Promise<void> {
  let answer: ReturnType<typeof monthUntil> | undefined;
  await page.route('**/', async (route) => {
    const asked = route.request().method() === 'POST' ? route.request().postDataJSON() : undefined;
    if (asked?.method !== 'market_prices') return route.continue();
    answer ??= monthUntil(BigInt(Date.now()), 900_000n);
    const { id, params } = asked;
    return route.fulfill({ json: { jsonrpc: '2.0', id, result: answer(params) } });
  });
}

async function measureMonth(browser: Browser, link: string): Promise<void> {
  await withNewPage(browser, async (page) => {
    await serveMonth(page);
    await page.goto(link);
    await timeOf(page, FIGURE);
    await page.evaluate("location.hash = '#/market'");
    const month = page.getByRole('button', { name: 'Month' });
    await month.waitFor();
    const plotted = await longestDuring(browser, page, async () => {
      await month.click();
      await page.waitForTimeout(2000);
    });
    tell(`longest task while ${PERIODS} periods are plotted`, plotted.page, MOST_TASK_MS);
    await page.locator('details summary').last().click();
    const scrolled = await longestDuring(browser, page, () => page.evaluate(SCROLL));
    tell('longest task while they are scrolled', scrolled.page, MOST_TASK_MS);
  });
}

const community = values.link ? undefined : await openCommunity(Number(values.rate));
const link = values.link ?? community?.home ?? '';
const browser = await openBrowser();
try {
  await measureStart(browser, link);
  await measureProving(browser, link);
  await measureMonth(browser, link);
} finally {
  await browser.close();
  await community?.close();
}
const totals = fileURLToPath(new URL('totals.js', import.meta.url));
const { status } = spawnSync(process.execPath, [totals], { stdio: 'inherit' });
process.exitCode = isFast && status === 0 ? 0 : 1;
