// Three times `busbar run`, and everything else in the browser (firstStartScenario.ts).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { openClient } from '../../operator/src/connection/client.js';
import { noBrowser } from '../browser.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { genesisOf } from './audit.js';
import { ConsolePage } from './consolePage.js';
import { periodOf } from './desk.js';
import { findBarriers } from './everyView.js';
import { type Installation, playFirstStart } from './firstStartScenario.js';
import { TestLauncher } from './launcher.js';
import { Phases } from './phases.js';

const INTERVAL_MS = 60_000;
/** The browser keeps the real time, so the jumps must not take the chain into its future. */
const clock = new SharedClock(3 * INTERVAL_MS);
const inspected = new Set<string>();

async function inspect(page: Page, name: string): Promise<void> {
  if (inspected.has(name)) return;
  inspected.add(name);
  await Object.assign(new ConsolePage(() => ''), { page }).checkFit(`first start ${name}`);
  await findBarriers(page, name);
  await page.emulateMedia({ colorScheme: 'light' });
}

/** Ends and settles the present interval and the next, each once the meters have been read. */
async function skipTime(dir: string): Promise<void> {
  const client = openClient({ dir });
  const phases = new Phases(clock, genesisOf(dir), () => [client]);
  const first = phases.nowMs / BigInt(INTERVAL_MS);
  for (const period of [first, first + 1n]) {
    const { settleAt } = (await periodOf(client, period)).settlement;
    await phases.advanceTo((period + 1n) * BigInt(INTERVAL_MS));
    await until('both readings, or their deadline', async () => {
      const { counts } = await periodOf(client, period);
      return Number(counts.readings) === 2 || phases.nowMs > BigInt(settleAt);
    });
    await phases.advanceTo(BigInt(settleAt));
  }
}

test('a community is founded, and two households join it and trade', {
  skip: noBrowser,
}, async (t) => {
  const root = mkdtempSync(join(tmpdir(), 'busbar-first-start-'));
  const launchers: TestLauncher[] = [];
  t.after(async () => {
    await Promise.all(launchers.map((launcher) => launcher.stop('SIGKILL')));
    rmSync(root, { recursive: true, force: true });
  });
  const install = async (name: string): Promise<Installation> => {
    const launcher = new TestLauncher(join(root, name));
    launchers.push(launcher);
    await launcher.start();
    return { url: launcher.url, readLog: () => launcher.log };
  };
  const [centre, ...homes] = await Promise.all([install('centre'), install('a'), install('b')]);
  await playFirstStart({
    centre,
    homes,
    inspect,
    skipTime: () => skipTime(join(root, 'centre', 'community')),
  });
});
