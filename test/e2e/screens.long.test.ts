// Draws the main views of every page from fixed data, and compares them with the stored pictures
// (docs/developers/testing.md). `npm run screenshots` runs this file with --update.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { after, before, type TestContext, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { GENERATED_START_MS } from '../../lab/src/demo/generate.js';
import { makeNetwork } from '../../lab/src/network/local.js';
import { VERIFIER_FILE } from '../../operator/src/installation.js';
import { noBrowser, openBrowser } from '../browser.js';
import { DevNetwork } from './devNetwork.js';
import { TestLauncher } from './launcher.js';
import { readRealMs } from '../support/followClock.js';
import { SharedClock } from '../support/sharedClock.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import { BROWSER_FLAGS, Screen, type Site, type View } from '../screens/screen.js';
import * as views from '../screens/views.js';

const NOW_MS = Date.parse('2026-07-06T08:00:30Z');
const NAME = 'Linden Energy Community';
const options = { skip: noBrowser };

const clock = new SharedClock();
clock.setAhead(NOW_MS - readRealMs());
clock.holdAt(NOW_MS);

let browser: Browser;
before(async () => {
  if (!noBrowser) browser = await openBrowser(BROWSER_FLAGS);
});
after(() => browser?.close());

async function checkViews(t: TestContext, site: Site, list: readonly View[]): Promise<void> {
  const screens = await Promise.all([
    Screen.open(browser, site, 390),
    Screen.open(browser, site, 1280),
  ]);
  for (const view of list)
    await t.test(view.name, async () => {
      const checks = screens.map((screen) => screen.check(view));
      await Promise.allSettled(checks);
      await Promise.all(checks);
    });
  await Promise.all(screens.map(({ page }) => page.close()));
}

const locateConsole = ({ url, signInScript }: TestConsole): Site => ({
  url: `${url}console/#/experts`,
  nowMs: NOW_MS,
  script: signInScript,
});

async function importMonth(site: TestConsole): Promise<void> {
  // The module chooses its month when it is loaded, so the clock must be set first.
  const { COMMUNITY, writeMonthFiles } = await import('../../lab/src/demo/sharingMonth/files.js');
  const dir = createTempFolder('screens');
  writeMonthFiles(dir, 8, 1);
  const upload = (path: string): Promise<string> =>
    site.upload(basename(path), readFileSync(join(dir, path)));
  await site.call('settings_save', COMMUNITY);
  const list = await upload('members.csv');
  await site.call('members_importList', { upload: list, columns: [], mayChangePayment: true });
  await site.call('tariffs_publish', { upload: await upload('tariff.toml') });
  const reports = ['first/days-01-10.csv', 'first/days-11-20.csv', 'late/days-21-30.csv'];
  await site.call('data_import', { uploads: await Promise.all(reports.map(upload)) });
}

test("a month of sharing: the console, a member's page and the verifier", options, async (t) => {
  const site = await startTestConsole({ name: NAME, from: '2026-01-01' });
  await site.call('recovery_newCode', {});
  t.after(() => site.stop());
  await importMonth(site);
  const { iban } = (await site.call('settings_get', {})).details;
  // Without an account, the preview has a warning to show.
  await site.call('settings_save', { iban: '' });
  await checkViews(t, locateConsole(site), views.OPEN_MONTH);
  await site.call('settings_save', { iban });
  await site.call('billing_close', { month: '2026-06' });
  await checkViews(t, locateConsole(site), views.CLOSED_MONTH);

  const { url } = await site.call('members_issueLink', { id: 1 });
  await checkViews(t, { url, nowMs: NOW_MS }, views.MEMBER);
  const [invoice] = await site.call('billing_documents', {});
  const pdf = await site.download('billing_pdf', { number: invoice?.number ?? '' });
  const verifier = { url: pathToFileURL(VERIFIER_FILE).href, nowMs: NOW_MS };
  await checkViews(t, verifier, [views.describeVerifier(pdf)]);
});

test('the console of a new prepaid community', options, async (t) => {
  const site = await startTestConsole({ name: NAME, market: 'metered' });
  t.after(() => site.stop());
  await checkViews(t, locateConsole(site), views.PREPAID);
});

test('the first start', options, async (t) => {
  const launcher = new TestLauncher(createTempFolder('screens'));
  t.after(() => launcher.stop());
  await launcher.start();
  const claim = { code: await launcher.readCode() };
  const { token } = await launcher.call('claim', claim, { from: '127.0.0.1' });
  const script = `localStorage.setItem('busbar.start /start/', '${token}')`;
  await checkViews(t, { url: `${launcher.url}start/`, nowMs: NOW_MS, script }, views.FIRST_START);
});

test("a household's page on a sunny morning", options, async (t) => {
  const homes = 8;
  const net = new DevNetwork({ rate: 'step', homes, more: ['--live', '--no-open'] });
  t.after(() => net.close());
  await makeNetwork(
    net.dir,
    {
      kind: 'dev',
      market: 'metered',
      rate: undefined,
      isStepped: true,
      validators: 1,
      centresValidate: true,
      homes,
    },
    {
      name: 'Linden Road',
      isRepeatable: true,
      names: Array.from({ length: homes }, (_, i) => `home-${i + 1}`),
      green: (i) => i % 2 === 0,
      retail: '0.30',
      feedIn: '0.08',
      currency: 'EUR',
      rate: 1,
      wallStartMs: GENERATED_START_MS,
      chainStartMs: GENERATED_START_MS,
    },
  );
  await net.up();
  const url = await until(
    'the link to the page',
    () => /Web UI of a home: (\S+)/.exec(readFileSync(net.logFile, 'utf8'))?.[1],
  );
  const nowMs = Date.parse('2026-06-21T11:05:20Z');
  await net.control('dev_advance', { time: String(nowMs) });
  await checkViews(t, { url, nowMs }, views.HOUSEHOLD);
});
