// A prepaid community neither credits a payment twice, nor strands a balance, nor misapplies VAT.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { referenceOf } from '../../bills/src/payment/reference.js';
import * as members from '../../cli/src/commands/members.js';
import * as points from '../../cli/src/commands/points.js';
import { runCommand } from '../../cli/test/run.js';
import { parseAccount } from '../../core/src/ids.js';
import { importStatement } from '../src/bank/importStatement.js';
import { readChainFacts } from '../src/bank/prepaid.js';
import { readBalance } from '../src/ledger/balances.js';
import { PrepaidSite } from './prepaidSite.js';

const REFERENCE = 'ab'.repeat(16);

async function start(t: TestContext, day: string) {
  const site = await PrepaidSite.start({ day });
  t.after(() => site.stop());
  const run = (...args: string[]) => runCommand([members, points], [...args, '--dir', site.dir]);
  return { site, run };
}

test('a transfer whose points were issued by hand is a question', async (t) => {
  const { site, run } = await start(t, '2026-03-01');
  const { register, client } = site.office;
  const id = await site.addHome('Ann');
  const { account } = site.homes.get(id) ?? assert.fail();
  await site.call('members_topUp', { id, amount: '50', reference: REFERENCE });
  await run('points', 'issue', account, '20', '--wait');
  const file = join(site.dir, '..', 'statement.csv');
  const rows = ['02-10;50.00', '02-27;50.00', '03-01;20.00', '03-01;7.00'].map(
    (cells) => `2026-${cells};${referenceOf(parseAccount(account))}\n`,
  );
  writeFileSync(file, `Date;Amount;Purpose\n${rows.join('')}`);
  assert.equal((await run('points', 'topups', file, '--dry-run')).code, 'CONFLICT');
  importStatement(register, { file, mapping: {}, ...(await readChainFacts(client)) });
  assert.equal(await site.call('bank_topups_issue', {}), 2);
  const asked = await site.call('bank_unmatched', {});
  assert.equal(asked.length, 2);
  const target = { kind: 'points', member: id } as const;
  for (const entry of asked) {
    assert.deepEqual([entry.reason, entry.suggestions[0]?.target], ['issued', target]);
    await site.call('bank_assign', { entries: [entry.id], target });
  }
  await site.call('points_settle', { member: id, cents: -5000n, against: 'cash' });
  const { chainCents, pending } = await site.call('points_compare', {});
  assert.deepEqual([chainCents, pending, readBalance(register, 'cash')], [12_700n, [], 0n]);
});

test('a balance and a bound meter stop an erasure', async (t) => {
  const { site, run } = await start(t, '2026-03-01');
  const id = await site.addHome('Ann');
  await site.call('members_topUp', { id, amount: '5', reference: REFERENCE });
  const message = /balance is 5\.00 EUR.*meter/;
  assert.match((await run('members', 'erase', 'Ann', '--yes')).message, message);
  await assert.rejects(site.call('members_erase', { id }), { code: 'NOT_READY', message });
  assert.equal((await site.call('members_previewErasure', { id })).obstacles.length, 2);
  site.passPeriods(2, () => ({}));
  await site.call('members_endMeter', { id, ...site.readDisplay(id) });
  site.homes.delete(id);
  site.passPeriods(4, () => undefined);
  await site.call('points_payOut', { id, amount: '5', means: 'cash', reference: 'cd'.repeat(16) });
  await site.call('members_erase', { id });
});

test('a run ends before a change of VAT, and the next one goes on from it', async (t) => {
  const { site } = await start(t, '2026-03-29');
  const id = await site.addHome('Roof');
  await site.call('billing_setTerms', { vatPercent: '0', creditVatPercent: '20' });
  site.passPeriods(74, () => ({ exportWh: 1000n }));
  await site.call('members_save', { id, details: { vat: 'liable' }, since: '2026-03-30' });
  await site.call('members_save', { id, details: { creditVat: '13' }, since: '2026-03-31' });
  await assert.rejects(site.call('billing_close', { month: '2026-03' }), /on 2026-03-29/);
  for (const to of ['2026-03-29', '2026-03-30', '2026-03-31']) {
    assert.equal((await site.call('billing_runs', {})).next?.to, to);
    assert.deepEqual((await site.call('approval_preview', { to })).billing.obstacles, []);
    await site.call('billing_close', { to });
  }
  // A whole day has 24 kWh at 0.07.
  const documents = await site.call('billing_documents', { member: id });
  assert.deepEqual(
    [2, 3].map((run) => documents.find((one) => one.run === run)?.grossCents),
    [-202n, -190n],
  );
});
