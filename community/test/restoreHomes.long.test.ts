// Restores of a prepaid community with a real home program: one that loses no block, with an older
// register, and one that loses a redemption which the home has seen.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { parseAccount } from '../../core/src/ids.js';
import { loadOptions } from '../../node/src/config.js';
import { until } from '../../test/support/until.js';
import { formatLocalUrl } from '../src/office/open.js';
import {
  finishRestore,
  isRestoreUnfinished,
  restoreCommunity,
} from '../../launcher/src/setup/restore.js';
import { type BankEntry, writeCamt } from './bankAccount.js';
import { startTestConsole, TestConsole } from './console.js';
import { root, startBusbar, startSetUp } from './setupRun.js';
import { homePaths } from '../../home/src/folder/paths.js';
import type { HomeStatus } from '../../home/src/run/status.js';
import { askRunning } from '../../home/src/serve/door.js';
import { keepBackup } from './wholeBackup.js';
import { copyFolder } from '../../test/support/copyFolder.js';

const EURO = 10_000_000n;
const HOME = ['--dir', join(root, 'home')];
/** The wait ends as soon as the home has answered. */
const PATIENT = { homesMs: 120_000 };

async function run(...args: readonly string[]): Promise<string> {
  const { status, out, err } = await startBusbar(args).ended;
  assert.equal(status, 0, err);
  return out;
}

async function admitHome(site: TestConsole): Promise<void> {
  const invitation = await site.call('members_invite', { name: 'Member 1', maxImport: '17' });
  const file = join(root, invitation.fileName);
  writeFileSync(file, invitation.file);
  const meter = ['--number', '12345678', '--import', '234.5', '--export', '0'];
  const joined = run('home', 'join', file, ...HOME, ...meter);
  const findRequest = async () => (await site.call('members_invitations', {})).requests[0];
  await until('a request to join', findRequest);
  const { number, digits } = (await findRequest()) ?? assert.fail();
  await site.call('members_admit', { number, digits });
  await joined;
}

async function importEntries(site: TestConsole, entries: readonly BankEntry[]): Promise<number> {
  await site.call('bank_import', { upload: await site.upload('bank.xml', writeCamt(entries)) });
  return site.call('bank_topups_issue', {});
}

const readHome = async (site: TestConsole) =>
  (await site.call('members_list', {}))[0] ?? assert.fail();

const fetchStatus = async () =>
  (await askRunning(homePaths(join(root, 'home')), '/status', {})) as HomeStatus | undefined;

/** Until the home program has verified this balance. */
const awaitBalance = (euros: number) =>
  until(`a balance of ${euros} at the home`, async () => {
    return Number((await fetchStatus())?.money?.available) === euros;
  });

/** The backup has the home's request, but not the redemption of the payout that the bank made. */
async function restoreWithLoss(
  backup: string,
  open: (dir: string) => TestConsole,
  statement: readonly BankEntry[],
): Promise<void> {
  const dir = join(root, 'short');
  await restoreCommunity(backup, dir);
  await assert.rejects(finishRestore(dir, true, PATIENT), {
    code: 'CONFLICT',
    message: /a home has shown blocks up to \d+ with this key's signature.* --accept-loss/,
  });
  assert.ok(isRestoreUnfinished(dir));
  const accepted = await startSetUp(['--dir', dir, '--accept-loss']);
  const { notes = [], obstacles } = accepted.report.restore ?? {};
  assert.deepEqual(obstacles, []);
  assert.match(notes.join('\n'), /Blocks \d+ to \d+, .* are lost: .* until at least /);
  assert.match(notes.join('\n'), /Balances lack the trades, top-ups and payouts/);
  await accepted.stop('SIGTERM');
  const short = open(dir);
  await short.start();
  await importEntries(short, statement);
  assert.deepEqual(JSON.parse(await run('points', 'payouts', '--json', '--dir', dir)).payouts, []);
  assert.equal((await short.call('bank_requests_accept', {})).count, 1);
  assert.deepEqual(await short.call('bank_items', {}), []);
  assert.equal((await readHome(short)).points, 30n * EURO);
  const [, ...checkpoint] = /busbar home trust (\d+) (\w{64})/.exec(notes.join()) ?? assert.fail();
  await run('home', 'trust', ...checkpoint, ...HOME);
  await awaitBalance(30);
}

test('a restore asks the homes, says what is lost, and moves no money twice', async (t) => {
  const old = await startTestConsole({ market: 'metered' });
  const sites = [old];
  t.after(async () => {
    for (const site of sites) await site.halt('SIGKILL');
    await old.stop();
  });
  const open = (dir: string): TestConsole => {
    sites.push(new TestConsole(dir, formatLocalUrl(loadOptions(join(dir, 'node.toml')))));
    return sites.at(-1) as TestConsole;
  };
  const [requested, newest] = [join(root, 'requested.backup'), join(root, 'newest.backup')];
  const emptyRegister = join(root, 'register');
  await old.useOffice(() => copyFolder(join(old.dir, 'register'), emptyRegister));
  await admitHome(old);
  startBusbar(['home', 'start', '--no-open', ...HOME]);
  const { account } = await readHome(old);
  const date = new Date().toISOString().slice(0, 10);
  const topUp = {
    amount: '50.00',
    text: referenceOf(parseAccount(account)),
    id: 'TOPUP-0001',
    date,
  };
  assert.equal(await importEntries(old, [topUp]), 1);
  await awaitBalance(50);
  await run('home', 'payout', '20', ...HOME);
  await until('the request', async () => (await old.call('bank_requests', {})).count === 1);
  await keepBackup(old.dir, requested);
  await old.call('bank_requests_accept', {});
  const [payout] = await old.call('bank_items', {});
  const transfer = { amount: '-20.00', text: payout?.number ?? '', id: 'PAYOUT-0001', date };
  await awaitBalance(30);
  await old.halt();
  await keepBackup(old.dir, newest);
  rmSync(old.dir, { recursive: true });

  // All blocks, and a register from before the home joined.
  const wholeDir = join(root, 'whole');
  await restoreCommunity(newest, wholeDir);
  rmSync(join(wholeDir, 'register'), { recursive: true });
  copyFolder(emptyRegister, join(wholeDir, 'register'));
  await finishRestore(wholeDir, false, PATIENT);
  const whole = open(wholeDir);
  await whole.start();
  const listReasons = async (site: TestConsole): Promise<string[]> =>
    (await site.call('restore_report', {})).map(({ reason }) => reason.split('.').at(-1) ?? '');
  assert.deepEqual(await listReasons(whole), ['register', 'blocksConfirmed', 'homes']);
  await whole.call('members_save', { details: { name: 'Member 1', account } });
  assert.equal(await importEntries(whole, [topUp, transfer]), 0);
  assert.equal((await whole.call('bank_requests', {})).count, 0);
  assert.equal((await readHome(whole)).points, 30n * EURO);
  await whole.call('members_topUp', { id: 1, amount: '1', reference: 'ab'.repeat(16) });
  await awaitBalance(31);
  assert.doesNotMatch(`${(await fetchStatus())?.attention}`, /bill is wrong|two different|shorter/);
  await whole.call('restore_dismiss', {});
  assert.deepEqual(await listReasons(whole), []);
  await whole.halt('SIGKILL');
  rmSync(wholeDir, { recursive: true });

  await restoreWithLoss(requested, open, [topUp, transfer]);
});
