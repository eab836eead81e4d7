// A prepaid community of `busbar setup` with a wrong clock, and a home program with a right one.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { buildStatement } from '../../bills/src/statement/build.js';
import { checkStatement } from '../../bills/src/statement/check.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { DAY_MS } from '../../core/src/time.js';
import { readGenesisFile } from '../../node/src/process/process.js';
import { openClient } from '../../operator/src/connection/client.js';
import { readRealMs } from '../../test/support/followClock.js';
import { until } from '../../test/support/until.js';
import { listMembers } from '../src/register/members.js';
import { startTestConsole, type TestConsole } from './console.js';
import {
  FAST_BLOCKS,
  folder,
  formatToday,
  Machine,
  runBusbar,
  setClock,
  waitForBlock,
  waitForCode,
} from './wrongClock.js';

const EURO = 10_000_000n;
const PERIOD_MS = 900_000;
const home = new Machine('home');
let site: TestConsole;
let account = '';

const client = () => openClient({ dir: site.dir });
const startHome = (): void => void home.start('home', 'start', '--details', '--no-open');
const readBalance = async (): Promise<bigint> => {
  const { available, arrears } = await client().call('account_get', { account });
  return BigInt(available) - BigInt(arrears ?? 0);
};

/** The start of the newest period that is billed, whenever that is. */
async function readBilledMs(): Promise<number> {
  const { lines } = await client().call('account_totals', { account, at: [`${2 ** 44}`] });
  return Number(lines[0]?.period ?? 0) * PERIOD_MS;
}

function setClocks(nowMs: number): void {
  const aheadDays = (nowMs - readRealMs()) / DAY_MS;
  setClock(aheadDays);
  home.setClock(aheadDays);
}

before(async () => {
  site = await startTestConsole({ market: 'metered', zone: 'UTC', consensus: FAST_BLOCKS });
  const invitation = await site.call('members_invite', {
    name: 'Home',
    maxImport: '17',
    money: '20',
  });
  const file = join(folder, 'invitation.txt');
  writeFileSync(file, invitation.file);
  const joined = home.start('home', 'join', file, '--simulated', '--roof', '0');
  const { number, digits } = await until(
    () => `a request\n${home.log}`,
    async () => (await site.call('members_invitations', {})).requests[0],
  );
  await site.call('members_admit', { number, digits });
  await joined;
  account = await site.useOffice(({ register }) => listMembers(register)[0]?.account ?? '');
});
after(() => site.stop());

test('consensus 5.4a: a home on another computer confirms the date after a downtime', async () => {
  setClock(3);
  await waitForCode(site.dir, 'CLOCK_UNCONFIRMED');
  // On the node's own computer, the home program has the same clock.
  void home.startBesideNode('home', 'start', '--details', '--no-open');
  await home.waitForLog(/a node responds, but has no block newer/);
  assert.doesNotMatch(site.log, /a home.*confirmed the date/);
  await home.stop();
  home.setClock(3);
  startHome();
  await waitForBlock(site.dir);
  assert.match(site.log, /a home.*confirmed the date/);
  await home.stop();
});

test('consensus 5.4b: a repair keeps payments, and the home follows', async () => {
  // No step of the market is due for minutes after this moment.
  setClocks((Math.floor(Date.now() / PERIOD_MS) + 3) * PERIOD_MS + 5000);
  await waitForBlock(site.dir);
  await waitForBlock(site.dir);
  const repairedMs = Date.now();
  setClock(368);
  const { time } = await waitForCode(site.dir, 'CLOCK_UNCONFIRMED');
  const balance = await readBalance();
  await runBusbar(site.dir, 'clock', 'confirm', formatToday());
  await waitForBlock(site.dir);
  await site.signUp();
  const topUp = { id: 1, amount: '12.50', reference: 'ab'.repeat(16) };
  await site.call('members_topUp', topUp);
  setClocks(Number(time) + 1000);
  await waitForCode(site.dir, 'CHAIN_AHEAD');
  startHome();
  await home.waitForLog(/agrees with this computer's, so the community's chain is ahead/);
  await site.halt();

  assert.match(await runBusbar(site.dir, 'clock', 'repair', '--today', formatToday()), /1 kept/);
  await site.start();
  await waitForBlock(site.dir);
  assert.ok((await readBilledMs()) < repairedMs);
  await site.call('members_topUp', topUp);
  const { entries } = await client().call('points_audit', { from: `${repairedMs}` });
  assert.deepEqual(
    entries.map(({ amount }) => BigInt(amount)),
    [(125n * EURO) / 10n],
  );
  assert.equal(await readBalance(), balance + (125n * EURO) / 10n);

  // The end of a period is read from a value before it and one after it, so the clock rests until
  // the home has a first value, and then until each reading has arrived.
  // The outage ends under its last cause, which is the repair if the home has noticed that.
  await home.waitForLog(/Resolved: (the home cannot verify|trading has paused: no node responds)/);
  await until('a value of the meter', async () =>
    /"heardAt"/.test(await runBusbar(home.dir, 'home', 'status', '--json')),
  );
  while ((await readBilledMs()) <= repairedMs) {
    const endMs = (Math.floor(Date.now() / PERIOD_MS) + 1) * PERIOD_MS;
    assert.ok(endMs < repairedMs + DAY_MS / 8, 'a new period is billed within three hours');
    setClocks(endMs + 5000);
    await until(
      () => `the reading of ${endMs}\n${home.log.slice(-3000)}`,
      async () => (await client().call('meter_list', {})).meters[0]?.endMs === `${endMs}`,
    );
  }
  const from = new Date(repairedMs - 3 * DAY_MS).toISOString().slice(0, 10);
  const span = { from, to: formatToday(), zone: 'UTC' };
  const statement = await buildStatement(client(), { account, span, withNeighbours: false });
  const genesis = readGenesisFile(join(site.dir, 'genesis.json'));
  assert.deepEqual(checkStatement(statement, knownGenesis(genesis, BigInt(Date.now()))).faults, []);
  assert.doesNotMatch(home.log, /a bill is wrong|two different blocks/);
});
