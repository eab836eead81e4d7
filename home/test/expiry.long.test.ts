// A real home program on a chain whose blocks expire, first at a neighbour and then at the centre.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { after, test } from 'node:test';
import * as statement from '../../cli/src/commands/statement.js';
import { bookPoints } from './balanceScene.js';
import { Community, type Lie } from './community.js';
import { COUNTERSIGNATURES } from '../../state/src/confirmation/tables.js';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { ProtocolError } from '../../core/src/errors.js';
import { SETTLEMENTS } from '../../state/src/schema.js';
import { equalBytes } from '../../core/src/bytes.js';
import { homePaths } from '../src/folder/paths.js';
import { dismissAlarm } from '../src/run/auditing.js';
import { person } from '../../state/test/harness.js';
import { runCommand } from '../../cli/test/run.js';

const isRefusing = { v1: false, centre: false };
const refuseAs =
  (name: keyof typeof isRefusing): Lie =>
  (methods) => {
    const wrapped = ['account_changes', 'account_totals'].map((method) => {
      const honest = methods[method] ?? assert.fail();
      const call: typeof honest.call = (context, given) => {
        if (isRefusing[name]) throw new ProtocolError('HISTORY_PRUNED', 'not kept');
        return honest.call(context, given);
      };
      return [method, { ...honest, call }];
    });
    return { ...methods, ...Object.fromEntries(wrapped) };
  };

const params = { feedIn: '0.08', retail: '0.30', correctionDays: 1 };
const community = await Community.open({
  homes: ['ann', 'bob'],
  rate: 'step',
  startMs: Date.UTC(2026, 0, 31, 20),
  change: {
    markets: [{ id: 'spot', mechanism: 'metered', periodMs: HOUR_MS, params }],
    consensus: {
      checkpointMinutes: 60,
      centreRetentionDays: 4,
      nodeRetentionDays: 1,
      maxIdleMs: 900_000,
    },
  },
  nodes: { v1: refuseAs('v1'), centre: refuseAs('centre') },
});
after(() => community.close());
const { view } = community;
const dir = community.folder('ann', { uses: 0.01, makes: 0 });
const sellerDir = community.folder('bob', { uses: 0, makes: 0.01 });
const id = view.test.id(person('ann'));

/** Runs both homes for some hours, and returns the status of the first. */
async function runHomes(hours: number, check?: () => Promise<void>) {
  const [height, lines] = [view.tip().height, [] as string[]];
  const [home, seller] = [await community.start(dir, lines), await community.start(sellerDir)];
  await community.advanceBy(hours * HOUR_MS);
  await check?.();
  const { attention } = home.status;
  await Promise.all([home.close(), seller.close()]);
  dismissAlarm(homePaths(dir).notices);
  const hasSigned = (view.world().get(COUNTERSIGNATURES, id)?.checkpoint.height ?? 0n) > height;
  return {
    attention: attention.join(),
    hasSigned,
    log: lines.join('\n'),
  };
}

test('a home gets from the centre what a neighbour has dropped, and saves the month', async () => {
  bookPoints(community, 'issue', 50n);
  bookPoints(community, 'redeem', 40n);
  await runHomes(3);
  // The chain bills an absent home, and drops those records, while another meter reports.
  for (const restHours of [64, 0]) {
    const seller = await community.start(sellerDir);
    await community.advanceBy(4 * HOUR_MS);
    await seller.close();
    await community.advanceBy(restHours * HOUR_MS);
  }
  isRefusing.v1 = true;
  const { attention, hasSigned, log } = await runHomes(3);
  assert.ok(hasSigned, log);
  assert.match(attention, /Records from 2026-01-31.* expired before .* account for 0\.\d+ CNY/);
  assert.deepEqual(readdirSync(homePaths(dir).statements), ['2026-01.json']);
  isRefusing.v1 = false;
});

test('light-clients 5.3: a home that was off beyond the retention carries on', async () => {
  await community.advanceBy(5 * DAY_MS);
  view.firstEvents = view.tip().height - 8n;
  const { attention, hasSigned, log } = await runHomes(4, async () => {
    const run = (...span: string[]) =>
      runCommand([statement], ['statement', '--dir', dir, ...span]);
    const saved = await run('--month', '2026-01');
    assert.match(saved.out, /you pay .*proved +block/s, saved.message);
    assert.match(saved.out, /Opening balance +100.00.*Top-up +50.00.*Payout.* −40.00.*Closing/s);
    assert.doesNotMatch(saved.out, /Other changes/);
    assert.match((await run('--month', '2026-02')).message, /begins on 2026-02-(09|10)/);
  });
  assert.ok(hasSigned, log);
  assert.match(attention, /^On 2026-02-09.* a long gap .* cost you 1\.164 CNY[^,]*$/);
  const own = view
    .world()
    .entries(SETTLEMENTS)
    .filter(({ key }) => equalBytes(key.account, id));
  assert.ok((own.at(-1)?.value.tradedWh ?? 0n) > 0n);
});

test('light-clients 5.3: a claim of expiry within the retention is a warning', async () => {
  Object.assign(isRefusing, { v1: true, centre: true });
  const { attention, hasSigned, log } = await runHomes(26);
  assert.match(log, /could not be checked: no node shows their blocks, which have not expired/);
  assert.match(attention, /No node shows the proofs of what was booked.*Ask your operator why/);
  assert.equal(hasSigned, false);
});

test('a home whose account the chain does not know says what may have happened', async () => {
  const home = await community.start(community.folder('gone', { uses: 0, makes: 0 }));
  await community.advanceBy(10_000);
  assert.match(home.status.attention.join(), /account was erased after moving out/);
});
