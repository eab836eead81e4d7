// The verifier in a browser without a network, opened from a disk as a member would.
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { VERIFIER_FILE } from '../../operator/src/installation.js';

export interface Shown {
  readonly status: string;
  readonly text: string;
}

export class VerifierPage {
  readonly tab: Page;

  private constructor(tab: Page) {
    this.tab = tab;
  }

  /** Each has a memory of its own. The test fails on any request or uncaught error. */
  static async open(
    t: TestContext,
    browser: Browser,
    { script, ...options }: BrowserContextOptions & { readonly script?: string } = {},
  ): Promise<VerifierPage> {
    const context = await browser.newContext({ offline: true, locale: 'en', ...options });
    const url = pathToFileURL(VERIFIER_FILE).href;
    const problems: string[] = [];
    context.on('request', (request) => {
      if (request.url() !== url && !request.url().startsWith('blob:')) problems.push(request.url());
    });
    context.on('weberror', (error) => problems.push(String(error.error())));
    t.after(async () => {
      await context.close();
      assert.deepEqual(problems, []);
    });
    if (script !== undefined) await context.addInitScript(script);
    const tab = await context.newPage();
    await tab.goto(url);
    return new VerifierPage(tab);
  }

  /** Chooses the files at once, and returns their verdicts in the same order. */
  async check(...files: readonly (Uint8Array | string)[]): Promise<Shown[]> {
    const { tab } = this;
    await tab.locator('input[type=file]').waitFor();
    const before = await tab.locator('.verdict').count();
    await tab
      .locator('input[type=file]')
      .setInputFiles(
        files.map((file, i) => ({ name: `file-${i}`, mimeType: '', buffer: Buffer.from(file) })),
      );
    await tab
      .locator('.verdict')
      .nth(before + files.length - 1)
      .waitFor();
    return (await this.read()).slice(0, files.length);
  }

  async checkStatuses(...files: readonly (Uint8Array | string)[]): Promise<string[]> {
    return (await this.check(...files)).map(({ status }) => status);
  }

  /** All verdicts on the page, those of the last drop first. */
  async read(): Promise<Shown[]> {
    const all = await this.tab.locator('.verdict').all();
    return Promise.all(
      all.map(async (one) => ({
        status: (await one.getAttribute('data-status')) ?? '',
        text: await one.innerText(),
      })),
    );
  }

  async confirmFingerprint(): Promise<void> {
    await this.tab.locator('.community button').last().click();
  }
}
