// The browser of this machine, for tests of the page: Debian's chromium, or what CHROMIUM names.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import { GENEROUS_MS } from './support/until.js';

/** The headless shell has the same engine, and spends no time on the browser's own windows. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

function findBrowser(): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const places = NAMES.flatMap((name) => folders.map((folder) => join(folder, name)));
  return [process.env.CHROMIUM ?? '', ...places].find((path) => path !== '' && existsSync(path));
}

export const browserPath = findBrowser();
/** For `skip` of a test. */
export const noBrowser =
  browserPath === undefined && 'no browser: install chromium, or name one in CHROMIUM';

/** It asks nobody but the test. */
const QUIET = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-gpu',
  '--no-first-run',
];

/** Pages wait as long as `until` does: Playwright's 30 s are too short for a busy machine. */
export async function openBrowser(args: readonly string[] = []): Promise<Browser> {
  const browser = await chromium.launch({
    executablePath: browserPath as string,
    args: [...QUIET, ...args],
  });
  return browser.on('context', (context) => context.setDefaultTimeout(GENEROUS_MS));
}
