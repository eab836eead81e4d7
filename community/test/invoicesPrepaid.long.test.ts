// The documents of a prepaid market, against sums by hand.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import * as books from '../../cli/src/commands/books.js';
import { community, moveIn, NAMES, trade } from '../../cli/test/community.js';
import type { CleanOptions } from '../../state/test/clean.js';
import { HOUR, person } from '../../state/test/harness.js';
import { NO_END, saveFee } from '../src/fees/list.js';
import { releaseHeld } from '../src/invoices/held.js';
import { writeTerms } from '../src/prepaid/terms.js';
import { openClient } from '../../operator/src/connection/client.js';
import type { Office } from '../src/register/office.js';
import { listDocuments } from '../src/invoices/documents.js';
import { listProvedDays } from '../../bills/src/document/chart.js';
import { auditCommunity } from '../src/billing/audit.js';
import { openPrinter } from '../src/billing/printable.js';
import { closeBilling, previewBilling, readBillingStatus } from '../src/billing/runs.js';
import { eraseMember } from '../src/office/erase.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { editMember } from '../src/office/editMember.js';
import { addMember, findMember, listMembers } from '../src/register/members.js';
import { openRegister } from '../src/office/openRegister.js';
import { collectBooks } from '../src/prepaid/collect.js';
import { readMemberships } from '../src/prepaid/membership.js';
import { draftDocuments } from '../src/prepaid/documents.js';
import { priceLine } from '../src/invoicePdf/v2/presentation.js';
import { readCommunity } from '../src/register/community.js';
import { listUnrecordedRuns, recordEarlierRuns } from '../src/prepaid/energySums.js';
import { createReport } from '../src/reports/report.js';
import { openActor } from '../../operator/src/signing/submit.js';
import { amountsBy } from '../../core/src/totals.js';

const FIRST_DAY = { to: '1970-01-01', allowNoAddress: true };

async function start(t: TestContext, more?: CleanOptions) {
  const registers: { close(): void }[] = [];
  t.after(() => registers[0]?.close());
  const { node, run } = await community(t, [books], more);
  const register = openRegister(node.dir, { create: true, now: () => Date.UTC(2026, 0, 15) });
  registers.push(register);
  const office: Office = {
    register,
    client: openClient({ dir: node.dir }),
    config: node.file('node.toml'),
    openCentre: () => openActor({ dir: node.dir, key: node.file('centre.json') }),
    publicUrl: 'http://127.0.0.1/',
  };
  trade(run);
  addMember(register, { name: 'Member 1', account: node.idOf('sun'), vat: 'liable' });
  addMember(register, { name: 'Member 2', account: node.idOf('shade'), language: 'de' });
  return { node, run, register, office };
}

test('a prepaid run deducts the points, and charges the fee by days', async (t) => {
  const { run, register, office } = await start(t);
  const terms = { vatPercent: '19', creditVatPercent: '19,0' };
  assert.throws(() => writeTerms(register, { ...terms, vatPercent: '190' }), { code: 'TOO_LARGE' });
  assert.equal(writeTerms(register, terms).creditVatPercent, '19');
  saveFee(register, {
    name: '',
    cents: 3100n,
    per: 'month',
    each: 'member',
    members: 'withMeter',
    vatPpm: 190_000n,
    groups: [],
    firstDay: 0,
    lastDay: NO_END,
  });
  assert.equal((await readBillingStatus(office)).next?.month, '1970-01');
  assert.deepEqual((await auditCommunity(office)).faults, [], 'before the first invoice');
  const early = await previewBilling(office, { month: '1970-01' });
  assert.deepEqual([early.to, early.obstacles], ['1970-01-01', ['notOver']]);
  assert.deepEqual(early.rows.find(({ name }) => name === NAMES[3])?.warnings[0], 'notRegistered');
  assert.equal(listMembers(register).length, 2);
  await assert.rejects(closeBilling(office, FIRST_DAY), { code: 'NOT_READY' });

  moveIn(run);
  const { sums } = await previewBilling(office, FIRST_DAY);
  const closed = await closeBilling(office, FIRST_DAY);
  assert.equal(closed.chargesCents + closed.creditsCents, sums.totalCents);
  assert.equal((await closeBilling(office, FIRST_DAY)).outcome, 'unchanged');
  releaseHeld(register);
  const all = listDocuments(register);
  const fees = all
    .map(({ document }) => document)
    .filter(({ lines }) => lines.some(({ netCents }) => netCents === 100n));
  const [sold, bought] = [all[1], all[2]].map((stored) => stored?.document ?? assert.fail());
  // 24.00 and a partly estimated 96.00 include VAT, and 19 % are added to one day's fee of 1.00.
  assert.deepEqual(
    bought?.lines.map(({ text, netCents }) => `${text} ${netCents}`),
    ['Strom von Nachbarn 2017', 'Strom aus dem Netz 8067', 'Mitgliedsbeitrag 100'],
  );
  assert.deepEqual(bought?.vat, [
    { category: 'S', ratePpm: 190_000n, netCents: 10_184n, vatCents: 1935n },
  ]);
  assert.deepEqual([bought?.prepaidCents, bought?.dueCents], [12_000n, 119n]);
  assert.match(bought?.remarks.join() ?? '', /geschätzte Perioden: \d+/);
  // 28.00 were credited in points; their VAT is paid out.
  assert.deepEqual([sold?.number, sold?.prepaidCents, sold?.dueCents], ['1-0001-C', -2800n, -532n]);
  const hasFee = (name: string): boolean => fees.some(({ member }) => member.name === name);
  assert.deepEqual([hasFee(NAMES[3] ?? ''), hasFee('Heir')], [false, true], 'the day of a move');
  const printable = await (await openPrinter(office, 1)).load(all[2] ?? assert.fail());
  const [{ proof }, days] = [printable, listProvedDays(printable)];
  assert.deepEqual([proof?.kind, days[0]?.sharedImportWh], ['statement', 120_000]);
  const member = listMembers(register)[0] ?? assert.fail();
  assert.throws(() => eraseMember(register, member), /from 1970-01-02 on are not billed/);
});

test('a prepaid invoice shows the price of little energy', async (t) => {
  const { register, office } = await start(t);
  const parameters = await office.client.call('chain_parameters', {});
  const span = { from: '1970-01-01', to: '1970-01-01', zone: 'UTC' };
  const books = await collectBooks(office.client, { parameters, span });
  const membership =
    (await readMemberships(office.client, books, () => undefined))[0] ?? assert.fail();
  // 0.02 kWh for 0.00288, which includes 20 % VAT.
  const sum = {
    ...amountsBy(() => 0n),
    periods: 1n,
    importWh: 20n,
    boughtWh: 20n,
    boughtMoney: 288n,
  };
  const issuing = {
    register,
    community: readCommunity(register),
    run: 1,
    day: 59,
    currency: 'EUR',
  };
  const [draft] = draftDocuments(issuing, {
    ...membership,
    isUnconfirmed: false,
    home: { ...membership.home, sum, excess: undefined },
    member: listMembers(register)[1] ?? assert.fail(),
    takeNumber: () => '1-0001',
    terms: { vatPercent: '20', creditVatPercent: '0' },
    moneyDecimals: 5,
  });
  assert.deepEqual(
    draft?.lines.map((line) => Object.values(priceLine(line, 1n)).join(' ')),
    ['20000 kWh 0.12 0'],
  );
});

test('a reissued prepaid run has the new name and VAT, and the same points', async (t) => {
  const { node, run, register, office } = await start(t);
  writeTerms(register, { vatPercent: '19', creditVatPercent: '19' });
  const fee = { name: 'Club', per: 'month', each: 'member', members: 'withMeter' } as const;
  saveFee(register, { ...fee, cents: 3100n, vatPpm: 0n, groups: [], firstDay: 0, lastDay: NO_END });
  moveIn(run);
  await closeBilling(office, FIRST_DAY);
  const edit = (id: number, ...pairs: string[]) =>
    editMember(register, { member: findMember(register, id), pairs });
  edit(1, 'creditVat=13', 'since=1970-01-01');
  edit(2, 'name=Right Name');
  const dry = await node.run(['books', 'reissue', '--run', '1', '--dry-run', '--dir', node.dir]);
  assert.match(dry.out, /M2 Right Name +1-0002 .*Nothing was stored/s);
  const { rows } = await reissueDocuments(office, { run: 1, reason: 'Wrong rate' });
  releaseHeld(register);
  const listNew = (member: number) =>
    listDocuments(register, { member }).filter(({ document }) => document.replaces !== undefined);
  const sold = listNew(1).find(({ document }) => document.side === 'credits')?.document;
  assert.deepEqual([sold?.prepaidCents, sold?.dueCents], [-2800n, -364n]);
  assert.deepEqual(
    listNew(2).map(({ document, openCents }) => [document.member.name, openCents]),
    [['Right Name', 100n]],
  );
  assert.ok(rows.slice(1).every((row) => row.cancelledCents === row.newCents));
  const [energy] = listNew(2);
  const printer = await openPrinter(office, 1);
  assert.equal((await printer.load(energy ?? assert.fail())).proof?.kind, 'statement');
});

test("a prepaid report has the documents' sums, also if read from the chain", async (t) => {
  const { run, register, office } = await start(t);
  moveIn(run);
  await closeBilling(office, FIRST_DAY);
  const report = () => createReport(register, { firstDay: 0, lastDay: 30, by: 'delivery' });
  const closed = report();
  const all = listDocuments(register, { includesHeld: true }).map(({ document }) => document);
  const addUp = (text: RegExp): number =>
    all
      .flatMap(({ lines }) => lines.filter((line) => text.test(line.text)))
      .reduce((sum, line) => sum + Number(line.microUnits), 0);
  const { used, bought } = closed.energy.total;
  assert.ok(bought > 0);
  assert.deepEqual(
    [bought, used - bought],
    [addUp(/from neighbours|von Nachbarn/), addUp(/from the grid|aus dem Netz/)],
  );
  assert.equal(
    closed.money.resultCents,
    all.reduce((sum, { netCents }) => sum + netCents, 0n),
  );
  register.exec('DELETE FROM energy_days; DELETE FROM energy_months; DELETE FROM energy_hours');
  assert.equal(listUnrecordedRuns(register).length, 1);
  await recordEarlierRuns(office);
  assert.deepEqual([report(), listUnrecordedRuns(register)], [closed, []]);
});

test('confirmation 10: a close waits a day, and its invoices say unconfirmed', async (t) => {
  const { run, register, office } = await start(t, { consensus: { checkpointMinutes: 60 } });
  const volunteer = (name: string) =>
    run.chain.tx(person(name), 'volunteer', { market: '', isWilling: true });
  run.now(...run.homes.map(volunteer));
  moveIn(run);
  await assert.rejects(closeBilling(office, FIRST_DAY), {
    code: 'NOT_READY',
    message: /confirmed only 0 of \d+ periods.*From 1970-01-03/,
  });
  run.block(48n * HOUR + 1n);
  await closeBilling(office, FIRST_DAY);
  releaseHeld(register);
  assert.match(
    JSON.stringify(listDocuments(register), (_, one) => (typeof one === 'bigint' ? 0 : one)),
    /Unconfirmed: too few households/,
  );
});
