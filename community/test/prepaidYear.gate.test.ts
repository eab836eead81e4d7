// A prepaid community that bills by year, with a fee, a change of VAT status and a reissue.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listFreeLines } from '../src/fees/freeLines.js';
import { verifyPdf } from '../src/invoicePdf/redraw.js';
import { listDocuments } from '../src/invoices/documents.js';
import { selectDocumentRun } from '../src/invoices/runTable.js';
import { prepareRedraft } from '../src/prepaid/redraft.js';
import { requireMember } from '../src/office/memberForm.js';
import { PrepaidSite } from './prepaidSite.js';

test('a year is billed, cancelled and reissued, and the points still agree', async (t) => {
  const site = await PrepaidSite.start({ day: '2026-01-01' });
  t.after(() => site.stop());
  site.skipTo('2026-12-29');
  const [roof, flat] = [await site.addHome('Roof'), await site.addHome('Flat')];
  await site.call('billing_setSchedule', { months: 12 });
  await site.call('billing_setTerms', { vatPercent: '0', creditVatPercent: '20' });
  await site.call('fees_save', { name: 'Fee', amount: '62', per: 'month', from: '2026-01-01' });
  await site.call('members_topUp', { id: flat, amount: '500', reference: 'ab'.repeat(16) });
  site.passPeriods(2, () => ({}));
  site.passPeriods(72, (id) => (id === roof ? { exportWh: 4000n } : { importWh: 10_000n }));
  const { next } = await site.call('billing_runs', {});
  assert.deepEqual([next?.from, next?.to], ['2026-01-01', '2026-12-31']);
  await site.call('billing_close', { to: '2026-12-31' });
  const listTotals = async (member: number): Promise<bigint[]> =>
    (await site.call('billing_documents', { member }))
      .map(({ grossCents }) => grossCents)
      .sort((a, b) => Number(a - b));
  // Each of 70 hours has 4 kWh between neighbours at 0.18, and 6 kWh from the grid at 0.30.
  assert.deepEqual(await listTotals(flat), [17_640n + 600n]);
  assert.deepEqual(await listTotals(roof), [-5040n, 600n]);
  // One has its fee on the invoice for energy, and the other on an invoice of its own.
  for (const { number, grossCents } of await site.call('billing_documents', {})) {
    if (grossCents < 0n) continue;
    const checked = await verifyPdf((await site.call('billing_pdf', { number })).bytes);
    assert.ok(typeof checked !== 'string');
    const open = checked.unchecked.filter(({ reason }) => reason !== 'errors.verify.setOff');
    assert.deepEqual([checked.faults, open, checked.sums[0]?.unprovedCents], [[], [], 0n]);
  }
  const closed = await site.call('points_compare', {});
  assert.deepEqual(closed.differences, [{ kind: 'unbilled', cents: 360n }]);

  await site.call('members_save', { id: roof, details: { vat: 'liable' }, since: '2026-01-01' });
  const documents = await site.call('billing_documents', { member: roof });
  const { number } = documents.find(({ grossCents }) => grossCents < 0n) ?? assert.fail();
  await site.call('billing_reissue', { number, reason: 'liable for VAT' });
  assert.deepEqual(await listTotals(roof), [-6048n, -5040n, 600n, 5040n]);
  assert.deepEqual(await site.call('points_compare', {}), closed);
  assert.equal((await site.call('members_get', { id: roof })).entry?.openCents, 600n - 1008n);

  // Release 0.7.0 had the monthly fee on the invoice for energy, and a reissue must not lose it.
  const { register } = site.office;
  const [invoice = assert.fail()] = listDocuments(register, { member: flat }).map(
    ({ document }) => document,
  );
  const cancelled = [{ ...invoice, lines: invoice.lines.map(({ source: _, ...line }) => line) }];
  const redraft = await prepareRedraft(site.office, selectDocumentRun(register, 1));
  const { drafts } = register.transact(() =>
    redraft(requireMember(register, flat), {
      day: 0,
      takeNumber: () => 'NEW',
      cancelled,
      kept: [],
    }),
  );
  assert.deepEqual(
    drafts.map(({ source, grossCents }) => [source, grossCents]),
    [
      [undefined, 17_640n],
      ['fees', 600n],
    ],
  );
  assert.deepEqual(
    listFreeLines(register).map(({ cents, state }) => [cents, state]),
    [[600n, 'billed']],
  );
});
