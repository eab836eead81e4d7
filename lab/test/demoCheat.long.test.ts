// The cheat of `busbar demo --cheat`: where it works, and what the cheated home's page says.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { printAccount } from '../../core/src/ids.js';
import { World } from '../../state/src/world.js';
import { testGenesis } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';
import { installCheat } from '../src/demo/cheat.js';
import { openDesk } from '../src/demo/desk.js';
import { generateProfiles } from '../src/demo/generate.js';
import { launchDemo } from '../src/demo/launch.js';
import { cutProfiles, PROFILE_MS } from '../src/demo/profiles.js';
import type { Summary } from '../src/demo/summary.js';

test("the cheat alters no process with a node of another chain than a demo's", (t) => {
  const dir = createTempFolder('cheat');
  const [demo = '', real = ''] = [true, false].map((isDemo) => {
    const config = join(dir, `${isDemo}.toml`);
    writeFileSync(join(dir, `${isDemo}.json`), JSON.stringify(testGenesis([], { demo: isDemo })));
    writeFileSync(config, `name = "node"\ndataDir = "data"\ngenesis = "${isDemo}.json"\n`);
    return config;
  });
  const { set } = World.prototype;
  t.after(() => Object.assign(World.prototype, { set }));
  const cheat = `${printAccount(new Uint8Array(20) as never)}/1`;
  installCheat(cheat, [real]);
  installCheat(cheat, [demo, real]);
  assert.equal(World.prototype.set, set);
  installCheat(cheat, [demo]);
  assert.notEqual(World.prototype.set, set);
});

test("the cheated home's page leads to the proof", { skip: noBrowser }, async (t) => {
  const day = generateProfiles({ seed: 1, homes: 3, days: 1 });
  const profiles = cutProfiles(day, { from: 24, periods: 2, periodMs: PROFILE_MS });
  const [dir, stop, desk] = [
    createTempFolder('cheat'),
    new AbortController(),
    await openDesk(profiles.homes),
  ];
  let summary: Summary | undefined;
  const ignore = (): void => undefined;
  const prices = { retail: '0.30', feedIn: '0.08' };
  const running = launchDemo({
    options: {
      market: 'metered',
      seed: 1,
      validators: 1,
      oneProcess: true,
      restart: false,
      ...prices,
    },
    profiles,
    dir,
    progress: { show: ignore, say: ignore, end: ignore },
    stop: stop.signal,
    victim: desk.home,
    goesOn: true,
    onHomes: (network, { keepers }) => desk.begin(network, keepers),
    onSummary: (made) => {
      summary = made;
    },
  });
  t.after(async () => {
    stop.abort();
    await running.finally(() => desk.close());
  });
  await Promise.race([running, until('the summary', () => summary)]);
  const browser = await openBrowser();
  t.after(() => browser.close());
  const tab = await browser.newPage({ locale: 'en' });
  await tab.goto(desk.url);
  await tab.getByRole('button', { name: 'Signed, but your home has an alarm' }).first().waitFor();
  assert.equal(await tab.getByRole('button', { name: 'Proved', exact: true }).count(), 0);
  await tab.getByRole('link', { name: 'Bill', exact: true }).click();
  await tab.getByText('Your home disputes the figures').waitFor();
  assert.doesNotMatch(await tab.locator('main').innerText(), /nothing was lost|right now/i);
  await tab.getByRole('link', { name: 'Operate', exact: true }).click();
  await tab.getByText(/things? needs? attention/).waitFor();

  await tab.getByRole('link', { name: 'See what differs' }).click();
  const [download] = await Promise.all([
    tab.waitForEvent('download'),
    tab.getByRole('button', { name: 'Save the proof' }).click(),
  ]);
  const { file = '' } = summary?.confirmation?.alarms.find(({ home }) => home === desk.home) ?? {};
  assert.equal(readFileSync(await download.path(), 'utf8'), readFileSync(file, 'utf8'));
  const { out } = await runCommand([verify], ['verify', await download.path(), '--dir', dir]);
  assert.match(out, /the grid's charge .* a difference of 0\.05 EUR/);
  await tab.getByRole('button', { name: 'Dismiss the alarm' }).click();
  await tab.getByRole('button', { name: 'Proved', exact: true }).first().waitFor();
});
