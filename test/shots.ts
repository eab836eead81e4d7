// Pictures of every view of the page, of a small community that really trades, with a page to look
// through them: what tests cannot say is whether it looks right.
//   npm run screenshots -- DIR [--widths 360,768,1280] [--themes light,dark]
//     [--languages en,zh,de] [--views market,bill] [--link LINK]...
// A link is that of a page that is open already; without one a community is started.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { noBrowser, openBrowser } from './browser.js';
import { type Picture, writeAlbum } from './shots/album.js';
import { openCommunity } from './smallCommunity.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    widths: { type: 'string', default: '360,768,1280' },
    themes: { type: 'string', default: 'light' },
    languages: { type: 'string', default: 'en' },
    views: { type: 'string' },
    link: { type: 'string', multiple: true },
    rate: { type: 'string', default: '240' },
  },
});
const [folder = 'pictures'] = positionals;
const listOf = (text: string): readonly string[] => text.split(',');
const widths = listOf(values.widths).map(Number);

const HEIGHT = 900;
/** For answers, and for figures that are drawn from them. */
const ANSWERED_MS = 2500;
const RESIZED_MS = 400;
/** Wall ms: the homes trade for some hours of chain time first, so that there is a day to see. */
const HOURS_MS = (6 * 3_600_000) / Number(values.rate);

/** #/bill/2026-12-23 is `bill-0-0-0`: one picture for all addresses of a kind. */
const nameOf = (address: string): string =>
  address
    .replace(/^#\/|\?.*$/g, '')
    .replace(/\d+/g, '0')
    .replaceAll('/', '-');

/** px that the view is too wide, and its height. */
const SIZES = `(({ scrollWidth, clientWidth, scrollHeight }) =>
  [scrollWidth - clientWidth, scrollHeight])(document.documentElement)`;

const linksOn = (page: Page): Promise<readonly string[]> =>
  page.$$eval('a[href^="#/"]', (links) => links.map((link) => link.getAttribute('href') ?? ''));

interface Look {
  readonly page: Page;
  readonly prefix: string;
  readonly theme: string;
  readonly language: string;
}

async function takeOne({ page, prefix, theme, language }: Look, kind: string): Promise<Picture[]> {
  const pictures: Picture[] = [];
  for (const width of widths) {
    await page.setViewportSize({ width, height: HEIGHT });
    await sleep(RESIZED_MS);
    const [overflow, height] = (await page.evaluate(SIZES)) as [number, number];
    // As high as the view: what stays at the edge of a window would lie over the middle of it.
    await page.setViewportSize({ width, height });
    const view = prefix + kind;
    const file = `${view}-${width}-${theme}-${language}.png`;
    await page.screenshot({ path: join(folder, file), fullPage: true });
    pictures.push({ file, view, width, theme, language, overflow });
  }
  return pictures;
}

/** Goes wherever a link leads, once for each kind of address. */
async function takeAll(look: Look): Promise<readonly Picture[]> {
  const { page } = look;
  const pictures: Picture[] = [];
  const seen = new Set<string>();
  const ahead = [...(await linksOn(page))];
  for (let address = ahead.shift(); address !== undefined; address = ahead.shift()) {
    const kind = nameOf(address);
    if (seen.has(kind)) continue;
    seen.add(kind);
    await page.evaluate(`location.hash = ${JSON.stringify(address)}`);
    await sleep(ANSWERED_MS);
    ahead.push(...(await linksOn(page)));
    const isWanted = values.views === undefined || listOf(values.views).includes(kind);
    if (isWanted) pictures.push(...(await takeOne(look, kind)));
  }
  return pictures;
}

async function takeFrom(
  browser: Browser,
  link: string,
  prefix: string,
): Promise<readonly Picture[]> {
  const pictures: Picture[] = [];
  for (const language of listOf(values.languages))
    for (const theme of listOf(values.themes)) {
      const context = await browser.newContext({
        ...{ locale: language, colorScheme: theme as 'light' | 'dark', ignoreHTTPSErrors: true },
      });
      const page = await context.newPage();
      page.on('pageerror', (error) => console.error(`${prefix}${page.url()}: ${error.message}`));
      await page.goto(link);
      await sleep(ANSWERED_MS);
      pictures.push(...(await takeAll({ page, prefix, theme, language })));
      await context.close();
    }
  return pictures;
}

if (noBrowser !== false) {
  console.error(noBrowser);
  process.exit(1);
}
mkdirSync(folder, { recursive: true });
const community = values.link ? undefined : await openCommunity(Number(values.rate));
const browser = await openBrowser();
try {
  if (community !== undefined) await sleep(HOURS_MS);
  const links = values.link ?? [community?.home ?? '', community?.node ?? ''];
  const pictures: Picture[] = [];
  for (const [i, link] of links.entries())
    pictures.push(...(await takeFrom(browser, link, i === 0 ? '' : 'node-')));
  writeAlbum(folder, pictures);
  for (const { file, overflow } of pictures)
    if (overflow > 0) console.log(`${file}: ${overflow} px too wide`);
  console.log(`${pictures.length} pictures: ${join(folder, 'index.html')}`);
} finally {
  await browser.close();
  await community?.close();
}
