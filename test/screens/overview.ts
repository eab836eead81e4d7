// Draws docs/overview.png, the README's picture, from screenshots of three running pages.
// Run it with `npm run picture`.
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { PNG } from 'pngjs';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { makeNetwork } from '../../lab/src/network/local.js';
import { VERIFIER_FILE } from '../../operator/src/installation.js';
import { openBrowser } from '../browser.js';
import { DevNetwork } from '../e2e/devNetwork.js';
import { readRealMs } from '../support/followClock.js';
import { SharedClock } from '../support/sharedClock.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import { encodePicture } from './picture.js';
import { BROWSER_FLAGS, Screen } from './screen.js';

const FILE = 'docs/overview.png';
const SIZE = { width: 1600, height: 900 };
/** The pages are enlarged, so that their text is legible at the README's width. */
const SCALE = 1.15;
const PANEL_HEIGHT = 700;
const REST_MS = 2000;

const HOMES = 8;
const PRICES = { retail: '0.30', feedIn: '0.08' };
const BILLING_MS = Date.parse('2026-07-06T08:00:30Z');
/** On the first of a month, one simulated day is the whole month so far. */
const MORNING_MS = Date.parse('2026-07-01T06:00:00Z');
const EVENING_MS = Date.parse('2026-07-01T18:50:20Z');

interface Panel {
  readonly caption: string;
  readonly width: number;
  /** Selects what the window is scrolled to; absent: the top of the page. */
  readonly from?: string;
  /** The space above `from`, chosen so that the lower edge cuts no line of text. */
  readonly marginPx?: number;
}

/** Returns the screenshot with its caption, as HTML. */
async function capturePanel(page: Page, panel: Panel): Promise<string> {
  const { caption, width, from, marginPx = 16 } = panel;
  const session = await page.context().newCDPSession(page);
  const metrics = { width, height: PANEL_HEIGHT, deviceScaleFactor: SCALE, mobile: false };
  await session.send('Emulation.setDeviceMetricsOverride', metrics);
  await sleep(REST_MS);
  if (from !== undefined) {
    const box = await page.locator(from).first().boundingBox();
    await page.evaluate(`scrollBy(0, ${Math.round(box?.y ?? 0) - marginPx})`);
  }
  const { data } = await session.send('Page.captureScreenshot');
  const image = `<img src="data:image/png;base64,${data}">`;
  return `<figure><figcaption>${caption}</figcaption>${image}</figure>`;
}

async function captureHousehold(browser: Browser): Promise<string> {
  const net = new DevNetwork({ rate: 'step', homes: HOMES, more: ['--live', '--no-open'] });
  try {
    await makeNetwork(
      net.dir,
      {
        kind: 'dev',
        market: 'metered',
        rate: undefined,
        isStepped: true,
        validators: 1,
        centresValidate: true,
        homes: HOMES,
      },
      {
        ...PRICES,
        name: 'Linden Road',
        isRepeatable: true,
        names: Array.from({ length: HOMES }, (_, i) => `home-${i + 1}`),
        green: (i) => i % 2 === 0,
        currency: 'EUR',
        rate: 1,
        wallStartMs: MORNING_MS,
        chainStartMs: MORNING_MS,
      },
    );
    await net.up();
    const url = await until(
      'the link to the page',
      () => /Web UI of a home: (\S+)/.exec(readFileSync(net.logFile, 'utf8'))?.[1],
    );
    await net.control('dev_advance', { time: String(EVENING_MS) });
    const { page } = await Screen.open(browser, { url, nowMs: EVENING_MS }, 1280);
    await page.locator('header select').selectOption({ label: 'home-8' });
    await sleep(REST_MS);
    await page.locator('.lead strong').waitFor();
    await page.locator('.seal.proved').first().waitFor();
    return await capturePanel(page, { caption: 'A household sees its day', width: 400 });
  } finally {
    await net.close();
  }
}

async function billMonth(site: TestConsole): Promise<void> {
  // The module chooses its month when it is loaded, so the clock must be set first.
  const { COMMUNITY, writeMonthFiles } = await import('../../lab/src/demo/sharingMonth/files.js');
  const dir = createTempFolder('overview');
  writeMonthFiles(dir, HOMES, 1);
  const upload = (path: string): Promise<string> =>
    site.upload(basename(path), readFileSync(join(dir, path)));
  await site.call('settings_save', COMMUNITY);
  const list = await upload('members.csv');
  await site.call('members_importList', { upload: list, columns: [], mayChangePayment: true });
  await site.call('tariffs_publish', { upload: await upload('tariff.toml') });
  await site.call('reports_setSupplier', { buy: PRICES.retail, sell: PRICES.feedIn });
  const reports = ['first/days-01-10.csv', 'first/days-11-20.csv', 'late/days-21-30.csv'];
  await site.call('data_import', { uploads: await Promise.all(reports.map(upload)) });
  await site.call('billing_close', { month: '2026-06' });
}

async function captureConsole(browser: Browser, site: TestConsole): Promise<string> {
  const url = `${site.url}console/#/overview`;
  const { page } = await Screen.open(
    browser,
    { url, nowMs: BILLING_MS, script: site.signInScript },
    1280,
  );
  await page.locator('.drawing').first().waitFor();
  const from = 'h2:has-text("Energy")';
  return capturePanel(page, { caption: 'The console bills the month', width: 480, from });
}

async function captureVerifier(browser: Browser, site: TestConsole): Promise<string> {
  const [invoice] = await site.call('billing_documents', {});
  const buffer = await site.download('billing_pdf', { number: invoice?.number ?? '' });
  const url = pathToFileURL(VERIFIER_FILE).href;
  const { page } = await Screen.open(browser, { url, nowMs: BILLING_MS }, 1280);
  await page.setInputFiles('[type=file]', { name: 'invoice.pdf', mimeType: '', buffer });
  await page.getByRole('button', { name: 'My neighbour has the same' }).click();
  await page.locator('.verdict[data-status=valid]').waitFor();
  return capturePanel(page, {
    caption: 'A member verifies the invoice',
    width: 420,
    from: '.community',
    marginPx: 28,
  });
}

const STYLE = `
  body { margin: 0; display: flex; justify-content: space-evenly; background: #e4e9e4; }
  h1 { position: absolute; opacity: 0; }
  figure { margin: 0; }
  figcaption { font-size: 32px; font-weight: 700; line-height: 74px; color: #1c1e24; }
  img { display: block; border-radius: 16px; outline: 1px solid #b9c0ba; }`;

async function composePanels(browser: Browser, panels: readonly string[]): Promise<Buffer> {
  const file = join(createTempFolder('overview'), 'index.html');
  writeFileSync(file, `<!doctype html><style>${STYLE}</style><h1>Busbar</h1>${panels.join('')}`);
  const { page } = await Screen.open(browser, { url: pathToFileURL(file).href, nowMs: 0 }, 1280);
  await page.setViewportSize(SIZE);
  return encodePicture(PNG.sync.read(await page.screenshot()));
}

const clock = new SharedClock();
clock.setAhead(BILLING_MS - readRealMs());
clock.holdAt(BILLING_MS);

const browser = await openBrowser(BROWSER_FLAGS);
const site = await startTestConsole({ name: 'Linden Energy Community', from: '2026-01-01' });
try {
  await billMonth(site);
  const billing = [await captureConsole(browser, site), await captureVerifier(browser, site)];
  writeFileSync(FILE, await composePanels(browser, [await captureHousehold(browser), ...billing]));
} finally {
  await site.stop();
  await browser.close();
}
