// What a test does on the console's page, in the words that an operator reads there.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Browser, Locator, Page } from 'playwright-core';
import { OPERATOR } from '../../community/test/console.js';
import { noBrowser } from '../browser.js';

const WAIT_MS = 180_000;
const WIDTHS = [390, 1280];

type Texts = Readonly<Record<string, string>>;

const matchStart = (text: string): RegExp => new RegExp(`^${text.replace(/[(.?)]/g, '\\$&')}`);

export class ConsolePage {
  /** The page on which the methods act. */
  page!: Page;
  /** Exceptions that any of the opened pages did not catch. */
  readonly faults: string[] = [];
  readonly #readNodeLog: () => string;
  #hasFailed = false;

  constructor(readNodeLog: () => string) {
    this.#readNodeLog = readNodeLog;
  }

  /** Each step builds on the last. A failure reports what the page and the node said. */
  readonly step = (name: string, work: () => Promise<void>): void => {
    test(name, { skip: noBrowser }, async () => {
      assert.ok(!this.#hasFailed, 'an earlier step has failed');
      await work().catch(async (cause) => {
        this.#hasFailed = true;
        const shown = await this.page.locator('body').innerText();
        throw new Error(`${shown.slice(0, 3000)}\n${this.#readNodeLog().slice(-3000)}`, { cause });
      });
    });
  };

  async open(browser: Browser, url: string, timezoneId?: string): Promise<Page> {
    const opened = await browser.newPage({ locale: 'en', timezoneId, ignoreHTTPSErrors: true });
    opened.setDefaultTimeout(WAIT_MS);
    opened.on('pageerror', (error) => this.faults.push(String(error)));
    // On a slow machine the console asks for the password again. Playwright looks for this dialog
    // before every action, and a search by role would read the whole page each time.
    const dialog = opened.locator('dialog[open][aria-label="Confirm with your password"]');
    await opened.addLocatorHandler(dialog, async () => {
      await dialog.getByLabel('Password').fill(OPERATOR.password);
      await this.press('Continue', dialog);
    });
    await opened.goto(url);
    return opened;
  }

  /** On the page of a one-time link, the verb is "Continue". */
  readonly signIn = async (name = OPERATOR.name, verb = 'Sign in'): Promise<void> => {
    await this.fill({ 'Your name': name, Password: OPERATOR.password });
    await this.press(verb);
    await this.page.getByRole('navigation').waitFor();
  };

  readonly press = (name: string | RegExp, within: Page | Locator = this.page): Promise<void> =>
    within.getByRole('button', { name, exact: true }).click();

  readonly see = (text: string | RegExp, within: Page | Locator = this.page): Promise<void> =>
    within.getByText(text).first().waitFor();

  readonly goTo = async (name: string, tab?: string): Promise<void> => {
    await this.page.getByRole('navigation').getByRole('link', { name }).click();
    if (tab) await this.page.locator('.place-tabs').getByRole('link', { name: tab }).click();
  };

  readonly openMember = async (name: string): Promise<void> => {
    await this.goTo('Members');
    await this.page.locator('.roster').getByRole('link', { name }).click();
  };

  readonly findRow = (text: string, within: Page | Locator = this.page): Locator =>
    within.getByRole('row').filter({ hasText: text });

  /** The first one, because the question for the password can open above it. */
  readonly findDialog = (): Locator => this.page.getByRole('dialog').first();

  readonly findSection = (title: string): Locator =>
    this.page.locator('section.section', {
      has: this.page.getByRole('heading', { name: matchStart(title) }),
    });

  /** Waits until the figure or list entry with this label shows the value. */
  readonly seeFigure = (label: string, value: string): Promise<void> =>
    this.see(value, this.page.locator('dl > div, .rows > li', { hasText: matchStart(label) }));

  readonly drop = async (label: RegExp, name: string, text: string): Promise<void> => {
    const input = this.page.getByLabel(label).and(this.page.locator('[type=file]:enabled'));
    await input.setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  };

  readonly importReport = async (name: string, text: string): Promise<void> => {
    await this.goTo('Meter data');
    await this.drop(/grid operator’s files/, name, text);
    await this.press('Import the file');
    await this.see('Imported', this.page.getByRole('listitem').filter({ hasText: name }));
  };

  /** Returns the file that the button downloads. */
  readonly save = async (name: string): Promise<Buffer> => {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(name)]);
    return readFileSync(await download.path());
  };

  /** Finds each field by the start of its label. */
  readonly fill = async (values: Texts, within: Page | Locator = this.page): Promise<void> => {
    for (const [label, value] of Object.entries(values)) {
      const field = within.getByLabel(matchStart(label));
      const isSelect = await field.evaluate(({ tagName }) => tagName === 'SELECT');
      await (isSelect ? field.selectOption(value) : field.fill(value));
    }
  };

  /** Fills in and saves a form of the settings. It finds each field by its name. */
  readonly fillForm = async (values: Texts): Promise<void> => {
    const { page } = this;
    for (const [name, value] of Object.entries(values)) await page.fill(`[name=${name}]`, value);
    await this.press('Save');
    await this.see(/^Saved\.$/);
  };

  /** Fills in the open dialog, checks its width, submits it and waits until it has closed. */
  readonly submit = async (verb: string, values: Texts = {}): Promise<void> => {
    const dialog = this.findDialog();
    await this.fill(values, dialog);
    await this.checkFit(`dialog ${await dialog.getAttribute('aria-label')}`);
    await this.press(verb, dialog);
    await dialog.waitFor({ state: 'detached' });
  };

  /** The texts of the view's buttons, without tabs, and the number of fields that can be edited. */
  readonly listControls = async (): Promise<[string[], number]> => {
    const main = this.page.getByRole('main');
    const buttons = await main.locator('button:not([aria-pressed]):visible').allInnerTexts();
    const fields = await main.locator(':is(input, select, textarea):enabled:visible').count();
    return [[...new Set(buttons)], fields];
  };

  /** Neither page nor dialog may scroll sideways. CONSOLE_SHOTS names a folder for screenshots. */
  readonly checkFit = async (name: string): Promise<void> => {
    const { page } = this;
    const folder = process.env.CONSOLE_SHOTS;
    const isDialog = (await this.findDialog().count()) > 0;
    const box = isDialog ? this.findDialog() : page.locator('html');
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 900 });
      // A chart takes its new width a frame later.
      await page.evaluate('new Promise((go) => requestAnimationFrame(() => setTimeout(go)))');
      const path = folder && join(folder, `${name.replace(/\W+/g, '-')}-${width}.png`);
      if (path) await page.screenshot({ path, fullPage: !isDialog, animations: 'disabled' });
      const excess = await box.evaluate((one) => one.scrollWidth - one.clientWidth);
      assert.equal(excess, 0, `${name} is too wide for ${width} px`);
    }
  };
}
