// An erasure makes the chain forget the member's account, in both kinds of community.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import { PrepaidSite } from './prepaidSite.js';
import { accountAt, openCentre, submitTx } from '../../operator/src/signing/submit.js';
import { fetchChanges, postChanges } from '../src/bank/pointLedger.js';
import { forgetErased } from '../src/members/forget.js';
import { parseAccount } from '../../core/src/ids.js';
import { person } from '../../state/test/harness.js';
import { startTestConsole } from './console.js';
import { toHex } from '../../core/src/bytes.js';

test('a prepaid account is forgotten once it is empty and invoiced', async (t) => {
  const site = await PrepaidSite.start({ day: '2025-03-30' });
  t.after(() => site.stop());
  const { office } = site;
  const id = await site.addHome('Ann');
  const { account } = (await site.call('members_get', { id })).details;
  const find = () => accountAt(office.client, parseAccount(account));
  assert.match((await find())?.meter?.number ?? '', /^~/);
  await site.call('members_topUp', { id, amount: '0.01', reference: 'ab'.repeat(16) });
  site.passPeriods(3, () => ({ importWh: 1n }));
  await site.call('members_endMeter', { id, ...site.readDisplay(id) });
  site.homes.delete(id);
  site.passPeriods(4, () => undefined);
  assert.equal((await site.call('members_previewErasure', { id })).forgetsAccount, true);
  await site.call('members_erase', { id, force: true });
  const waiting = await find();
  assert.deepEqual([waiting?.status, waiting?.available], ['suspended', '0']);
  site.skipTo('2025-05-15');
  assert.deepEqual([...(await forgetErased(office))], [[account, 'NOT_INVOICED']]);
  const body = { market: '', untilMs: site.view.tip().timeMs };
  await submitTx(await openCentre({ dir: site.dir }), { kind: 'markInvoiced', body }, {});
  assert.equal((await forgetErased(office)).size, 0);
  assert.equal(await find(), undefined);
  // A restored register may lack the top-up of an account that no longer exists.
  const [change = assert.fail()] = await fetchChanges(office.client, 0n);
  assert.equal(await postChanges(office, [{ ...change, cause: 'cd'.repeat(32) }]), 1);
});

test('an account stays while its request for a payout is open', async (t) => {
  const site = await PrepaidSite.start({ day: '2025-03-30' });
  t.after(() => site.stop());
  const id = await site.addHome('Ann');
  await site.call('members_topUp', { id, amount: '5', reference: 'ab'.repeat(16) });
  site.passPeriods(3, () => ({}));
  await site.call('members_endMeter', { id, ...site.readDisplay(id) });
  site.requestPayout(id, 500n);
  site.homes.delete(id);
  site.passPeriods(4, () => undefined);
  await site.call('members_erase', { id, force: true });
  site.skipTo('2025-05-15');
  const body = { market: '', untilMs: site.view.tip().timeMs };
  await submitTx(await openCentre({ dir: site.dir }), { kind: 'markInvoiced', body }, {});
  assert.deepEqual([...(await forgetErased(site.office)).values()], ['ACCOUNT_IN_USE']);
});

test('`members erase` forgets a sharing member at once; only blocks still name it', async (t) => {
  const site = await startTestConsole();
  t.after(() => site.stop());
  const { id } = await site.call('members_save', { details: { name: 'Ann' } });
  await site.call('members_invite', { name: 'Ann' });
  const [publicKey, number] = [toHex(person('meter').key), '471108154711'];
  await site.call('meters_bind', {
    id,
    publicKey,
    number,
    import: '0',
    export: '0',
    maxImport: '9',
  });
  const { account } = (await site.call('members_get', { id })).details;
  const search = (): string[] =>
    (readdirSync(site.dir, { recursive: true }) as string[]).filter((name) => {
      const path = join(site.dir, name);
      if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return false;
      const bytes = readFileSync(path);
      return [account, publicKey, number, '"Ann"'].some((text) => bytes.includes(text));
    });
  assert.notDeepEqual(search(), []);
  const command = [PROGRAM, 'members', 'erase', 'Ann', '--yes', '--dir', site.dir];
  assert.match(String(execFileSync(process.execPath, command)), /the account itself is forgotten/);
  await site.halt();
  assert.deepEqual(
    search().filter((name) => !name.startsWith('backups')),
    [],
  );
  assert.ok(!site.log.includes(account));
});
