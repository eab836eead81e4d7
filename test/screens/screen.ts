// A browser window that draws the same on every machine, and the checks of one view in it.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page, Request } from 'playwright-core';
import { PNG, type PNGWithMetadata } from 'pngjs';
import { GENEROUS_MS } from '../support/until.js';
import { describeDifference, encodePicture } from './picture.js';

const IS_UPDATE = process.argv.includes('--update');
const STORED = 'test/screens/pictures';
const DRAWN = '.cache/screens';
const HEIGHT = 800;
/** Around the parts of a page that an illustration shows. */
const MARGIN_PX = 14;
/** So much of a view's list or next step must be on the first screen. */
const LEAST_VISIBLE_PX = 40;
/** A picture that differs is taken again after a longer rest, because the machine may be busy. */
const RESTS_MS = IS_UPDATE ? [50, 1000] : [50, 500, 5000];

/** These override the machine's settings for text and colours. */
export const BROWSER_FLAGS = [
  '--font-render-hinting=none',
  '--disable-lcd-text',
  '--force-color-profile=srgb',
];

const readFont = (name: string): string =>
  readFileSync(
    createRequire(import.meta.url).resolve(`@expo-google-fonts/arimo/${name}/Arimo_${name}.ttf`),
    'base64',
  );

/** Gives all text, also that of a canvas, a font from the package's own dependencies. */
const USE_FIXED_FONT = `if (!window.hasFixedFont) {
  window.hasFixedFont = true;
  const fonts = { 400: '${readFont('400Regular')}', 700: '${readFont('700Bold')}' };
  for (const [weight, data] of Object.entries(fonts)) {
    const bytes = Uint8Array.from(atob(data), (char) => char.charCodeAt(0));
    document.fonts.add(new FontFace('Fixed', bytes, { weight }));
  }
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { font-family: Fixed !important; text-rendering: geometricPrecision; }' +
    // The browser draws these itself, by its version and the language of the machine.
    '::-webkit-datetime-edit, ::-webkit-calendar-picker-indicator { visibility: hidden; }' +
    '::-webkit-datetime-edit { width: 80px; } * { caret-color: transparent; }' +
    '[data-shown]::before { content: attr(data-shown); position: absolute; }' +
    'textarea { resize: none !important; }');
  document.adoptedStyleSheets = [sheet];
  const canvas = CanvasRenderingContext2D.prototype;
  const { get, set } = Object.getOwnPropertyDescriptor(canvas, 'font');
  Object.defineProperty(canvas, 'font', {
    get, set(font) { set.call(this, font.replace(/px .*/, 'px Fixed')); },
  });
}`;

/** Text that differs from run to run, and what the picture shows instead. */
export type Substitute = readonly [pattern: RegExp, text: string];

/** Versions of the browser's locale data put different spaces into dates and ranges. */
const SPACES: Substitute = [/[\u2009\u202f]/g, ' '];

/** Replaces text and the values of fields, until the page calls `undoSubstitution`. */
const formatSubstitution = (substitutes: readonly Substitute[]): string => `{
  const places = [...document.querySelectorAll('input')].map((field) => [field, 'value']);
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode()); ) places.push([node, 'data']);
  const changes = places.flatMap(([node, key]) => {
    const old = node[key];
    const text = old${substitutes.map(([from, to]) => `.replace(${from}, '${to}')`).join('')};
    return text === old ? [] : [{ node, key, old, text: (node[key] = text) }];
  });
  window.undoSubstitution = () => {
    for (const { node, key, old, text } of changes) if (node[key] === text) node[key] = old;
  };
}`;

/** The fixed font hides a date field's own text, and in the manual a proposed date must show. */
const SHOW_DATES = `for (const field of document.querySelectorAll('[type=date]'))
  field.dataset.shown =
    field.valueAsDate?.toLocaleDateString(navigator.language === 'de' ? 'de' : 'en-GB') ?? '';`;

type Clip = Record<'x' | 'y' | 'width' | 'height' | 'scale', number>;

/** The rectangle around all visible elements that match. */
const formatClip = (selector: string): string => `{
  const boxes = [...document.querySelectorAll(${JSON.stringify(selector)})]
    .filter((one) => one.checkVisibility())
    .map((one) => one.getBoundingClientRect());
  if (boxes.length === 0) throw new Error('nothing to draw');
  const list = (side) => boxes.map((box) => Math.round(box[side]));
  const [x, y] = ['left', 'top'].map((side) => Math.max(0, Math.min(...list(side)) - ${MARGIN_PX}));
  const [right, bottom] = ['right', 'bottom'].map((side) => Math.max(...list(side)) + ${MARGIN_PX});
  ({ x, y, width: right - x, height: bottom - y, scale: 1 });
}`;

/** The page and its tables, if they scroll sideways. */
const LIST_OVERFLOWS = `[...document.querySelectorAll('html, .scroll, nav span')]
  .filter((one) => one.checkVisibility() && one.scrollWidth > one.clientWidth)
  .map((one) => (one.ariaLabel ?? one.tagName) + ': ' + (one.scrollWidth - one.clientWidth))`;

export interface View {
  readonly name: string;
  /** What follows the # of the address. */
  readonly hash?: string;
  readonly prepare?: (page: Page) => Promise<unknown>;
  /** Selects the view's list or its next step, which a wide window shows without scrolling. */
  readonly opensWith: string;
  /** Selects a part that appears late. */
  readonly waitsFor?: string;
  readonly substitutes?: readonly Substitute[];
  /** Its rows depend on the machine's speed, so only its layout is checked. */
  readonly hasNoPicture?: true;
  /** The manual's file that shows the top of the wide picture. */
  readonly manual?: { readonly path: string; readonly height: number };
}

/** What a picture shows. */
export interface Subject {
  /** Selects the parts to which the picture is cropped; absent: the whole page. */
  readonly parts?: string;
  readonly substitutes?: readonly Substitute[];
}

export interface Site {
  readonly url: string;
  readonly nowMs: number;
  /** Runs before the page's own scripts. */
  readonly script?: string;
}

export class Screen {
  readonly page: Page;
  readonly #width: number;
  readonly #pending = new Set<Request>();
  readonly #faults: string[] = [];

  constructor(page: Page, width: number) {
    this.page = page;
    this.#width = width;
    page.on('request', (one) => one.resourceType() !== 'other' && this.#pending.add(one));
    page.on('requestfinished', (one) => this.#pending.delete(one));
    page.on('requestfailed', (one) => this.#pending.delete(one));
    page.on('pageerror', (error) => this.#faults.push(String(error)));
  }

  /** The phone is in German, which has the longest words. */
  static async open(browser: Browser, site: Site, width: 390 | 1280): Promise<Screen> {
    const page = await browser.newPage({
      viewport: { width, height: HEIGHT },
      locale: width === 390 ? 'de' : 'en',
      timezoneId: 'Europe/Vienna',
      reducedMotion: 'reduce',
      ignoreHTTPSErrors: true,
    });
    const screen = new Screen(page, width);
    await page.addInitScript(`${USE_FIXED_FONT} Date.now = () => ${site.nowMs}; ${site.script}`);
    await page.goto(site.url);
    await page.locator('h1').first().waitFor();
    return screen;
  }

  async check(view: View): Promise<void> {
    const { page } = this;
    const file = `${view.name}-${this.#width}.png`;
    if (view.hash !== undefined) await page.evaluate(`location.hash = '${view.hash}'`);
    await view.prepare?.(page);
    const opening = page.locator(view.opensWith).filter({ visible: true }).first();
    await opening.waitFor();
    if (view.waitsFor) await page.locator(view.waitsFor).first().waitFor();
    if (view.hasNoPicture) await this.#waitForRest(50);
    const path = `${STORED}/${file}`;
    const difference = view.hasNoPicture ? undefined : await this.#compare(view, path);
    if (IS_UPDATE && view.manual && this.#width === 1280) {
      const kept = PNG.sync.read(readFileSync(path));
      writeFileSync(
        view.manual.path,
        encodePicture(kept, Math.min(kept.height, view.manual.height)),
      );
    }
    assert.deepEqual(this.#faults.splice(0), []);
    assert.deepEqual(await page.evaluate(LIST_OVERFLOWS), [], `${file} is too wide by so many px`);
    const top = (await opening.boundingBox())?.y ?? HEIGHT;
    const isInSight = this.#width === 390 || top + LEAST_VISIBLE_PX <= HEIGHT;
    assert.ok(isInSight, `${file}: ${view.opensWith} begins ${top} px down`);
    assert.ok(difference === undefined, difference);
  }

  /** Compares a picture of the manual with the page as it is now, and returns the complaint. */
  async illustrate(path: string, subject: Subject): Promise<string | undefined> {
    await this.page.mouse.move(0, 0);
    await this.page.evaluate(USE_FIXED_FONT);
    await this.page.evaluate(`${SHOW_DATES} document.activeElement.blur(); scrollTo(0, 0)`);
    return this.#compare(subject, path);
  }

  /** An update keeps a stored picture that still matches, so that git stores no new one. */
  async #compare(subject: Subject, path: string): Promise<string | undefined> {
    const stored = existsSync(path) && PNG.sync.read(readFileSync(path));
    for (let attempt = 1; ; attempt++) {
      const drawn = await this.#draw(subject, RESTS_MS[attempt - 1] ?? 0);
      const difference = stored ? describeDifference(stored, drawn) : 'it is new';
      if (difference === undefined) return undefined;
      if (attempt < RESTS_MS.length) continue;
      const target = IS_UPDATE ? path : `${DRAWN}/${path.replace(`${STORED}/`, '')}`;
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, encodePicture(drawn));
      if (IS_UPDATE) return undefined;
      return `${target}: ${difference}. If that is intended, run \`npm run screenshots\`.`;
    }
  }

  async #draw({ substitutes = [], parts }: Subject, restMs: number): Promise<PNGWithMetadata> {
    const { page } = this;
    const width = this.#width;
    await page.setViewportSize({ width, height: HEIGHT });
    await this.#waitForRest(restMs);
    const height = await page.evaluate<number>(
      `${formatSubstitution([SPACES, ...substitutes])} document.documentElement.scrollHeight`,
    );
    // In a window as high as the view, a bar at the bottom covers nothing.
    await page.setViewportSize({ width, height });
    const clip = parts && (await page.evaluate<Clip>(formatClip(parts)));
    // Playwright's own screenshot spends most of its time on compression.
    const session = await page.context().newCDPSession(page);
    const options = { optimizeForSpeed: true, ...(clip && { clip }) };
    const { data } = await session.send('Page.captureScreenshot', options);
    await page.evaluate('undoSubstitution()');
    return PNG.sync.read(Buffer.from(data, 'base64'));
  }

  /** Some pages never stop polling, so this waits until a round of responses changes nothing. */
  async #waitForRest(restMs: number): Promise<void> {
    const endMs = performance.now() + GENEROUS_MS;
    const pause = (ms: number): Promise<void> => {
      assert.ok(performance.now() < endMs, `${this.page.url()} keeps loading or changing`);
      return sleep(ms);
    };
    for (let last = ''; ; await pause(restMs)) {
      const awaited = [...this.#pending];
      while (awaited.some((one) => this.#pending.has(one))) await pause(10);
      const html = await this.page.evaluate<string>(
        'new Promise(requestAnimationFrame).then(() => document.body.innerHTML)',
      );
      if (html === last) return;
      last = html;
    }
  }
}
