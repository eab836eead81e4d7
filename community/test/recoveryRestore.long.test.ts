// A sole validator is lost beside one neighbour, on real processes: what the recovery code brings
// back with an older backup, and without any.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { z } from 'zod';
import { formatRecoveryCode } from '../../core/src/recoveryCode.js';
import { until } from '../../test/support/until.js';
import { issueLink } from '../src/access/links.js';
import { useRegister } from '../src/office/openRegister.js';
import { defineMeta } from '../src/register/database.js';
import { addMember, listMembers } from '../src/register/members.js';
import { OPERATOR, startTestConsole, type TestConsole } from './console.js';
import * as files from './monthFiles.js';
import { root, startBusbar, startSetUp } from './setupRun.js';
import { keepBackup } from './wholeBackup.js';

const [BACKUP, NEIGHBOUR] = [join(root, 'old.backup'), join(root, 'neighbour')];
/** Each look costs the centre several requests. */
const POLL_MS = 400;
let site: TestConsole;
let code: string;
let link: string;
let invoice: string;

const run = (...args: string[]) => startBusbar(args).ended;
const recover = (...args: string[]) => run('recover', '--dir', NEIGHBOUR, '--yes', ...args);

const countMembers = (dir: string): Promise<number> =>
  useRegister(dir, (register) => listMembers(register).length);

async function closeDays(firstDay: string, to: string): Promise<void> {
  const report = await site.upload('report.csv', files.formatReport(firstDay, 2));
  await site.call('data_import', { uploads: [report] });
  await site.call('billing_close', { to });
}

/** The neighbour's copy has all that the register had when this was called. */
async function waitForCopy(): Promise<void> {
  const sinceMs = Date.now();
  await site.useOffice(({ register }) =>
    register.writeMeta(defineMeta('test', z.number()), sinceMs),
  );
  const describe = (): string => `the neighbour's copy\n${site.log.slice(-2000)}`;
  await until(describe, async () => {
    await setTimeout(POLL_MS);
    const [holder] = (await site.call('recovery_status', {})).holders;
    return holder?.state === 'current' && Number(holder.madeMs) > sinceMs;
  });
}

before(async () => {
  site = await startTestConsole({ price: '0.12' });
  ({ code } = await site.call('recovery_newCode', {}));
  await site.call('settings_save', files.COMMUNITY);
  // The backup knows nothing of the neighbour.
  await keepBackup(site.dir, BACKUP);
  const { address } = await site.call('neighbours_list', {});
  const { text } = await site.call('neighbours_invite', { name: 'Machine 2', ...address });
  await startSetUp(['--join', text, '--dir', NEIGHBOUR, '--port', '0']);
  const list = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload: list, columns: [], mayChangePayment: true });
  await closeDays(`${files.YEAR}-04-01`, `${files.YEAR}-04-02`);
  const [{ number, member } = assert.fail()] = await site.call('billing_documents', {});
  invoice = number;
  link = await site.useOffice(({ register }) => issueLink(register, member).token);
});
after(() => site.stop());

test('an erasure names the copies, and the console shows when it has reached them', async () => {
  await site.useOffice(({ register }) => addMember(register, { number: '99', name: 'Leaver' }));
  await waitForCopy();
  const { out } = await run('members', 'erase', '99', '--yes', '--dir', site.dir);
  assert.match(out, /encrypted copies on neighbours' machines \(1\)/);
  await waitForCopy();
  const status = await run('recovery-code', '--dir', site.dir);
  assert.match(status.out, /Machine 2: up to date; made [-\d :]+ UTC\n/);
});

test('without a backup, recover says what is left, and saves the register', async () => {
  await site.halt('SIGKILL');
  rmSync(site.dir, { recursive: true });
  const other = formatRecoveryCode(new Uint8Array(16));
  assert.match((await recover('--recovery-code', other)).err, /opens none of the copies/);
  const { status, err } = await recover('--recovery-code', code);
  assert.equal(status, 1);
  assert.match(err, /only validator.*setup --restore.*never make another block.*--out DIR/s);
  const out = join(root, 'saved');
  assert.equal((await recover('--recovery-code', code.toLowerCase(), '--out', out)).status, 0);
  assert.equal(await countMembers(out), files.MEMBERS);
  assert.match((await run('members', 'list', '--dir', out)).out, /Member 07/);
});

test('an older backup takes the newer copy, and the next days close', async () => {
  const restore = ['--restore', BACKUP, '--old-machine-off', '--recovery-code', code];
  const { report } = await startSetUp([...restore, '--dir', site.dir]);
  assert.match(report.restore?.notes[0] ?? '', /a neighbour's copy of/);
  site.token = ((await (await site.post('signIn', OPERATOR)).json()) as { token: string }).token;
  assert.equal(await countMembers(site.dir), files.MEMBERS);
  assert.ok((await site.download('billing_pdf', { number: invoice })).length > 1000);
  assert.ok((await site.download('member_invoice', { number: invoice }, link)).includes('%PDF'));
  await closeDays(`${files.YEAR}-04-03`, `${files.YEAR}-04-04`);
  assert.equal(
    (await site.call('billing_documents', { run: 2 })).length,
    files.MEMBERS + files.PRODUCERS,
  );
  await waitForCopy();
});
