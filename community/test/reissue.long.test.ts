// Facts that hold from a day, the corrections that follow from them, and cancelling and reissuing.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import type { CommunityOptions, DayRows } from '../../cli/test/sharingCommunity.js';
import { sumOf } from '../../core/src/amount.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { createJournal } from '../src/bank/journal.js';
import { bookByHand } from '../src/bank/manual.js';
import { auditCommunity } from '../src/billing/audit.js';
import { openPrinter } from '../src/billing/printable.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { previewBilling } from '../src/billing/runs.js';
import { verifyPdf } from '../src/invoicePdf/redraw.js';
import { renderPdf } from '../src/invoicePdf/render.js';
import { findDocument, listDocuments } from '../src/invoices/documents.js';
import { releaseHeld } from '../src/invoices/held.js';
import { listDocumentRows } from '../src/invoices/overview.js';
import { eraseMember } from '../src/office/erase.js';
import { editMember } from '../src/office/editMember.js';
import { mergeMembers } from '../src/importing/importMembers.js';
import { readMemberList } from '../src/importing/memberList.js';
import { listMemberPoints } from '../src/register/points.js';
import { moveOut, requireMember } from '../src/office/memberForm.js';
import { publishTariff } from '../src/sharing/publishPrices.js';
import { findPendingCorrection } from '../src/sharing/pendingCorrections.js';
import { setUpSharing } from '../src/sharing/setUp.js';
import { readSettings, writeSettings } from '../src/register/settings.js';
import { RUN_TABLES } from '../src/sharing/tables.js';
import { startCommunity } from './billedCommunity.js';
import type { ReissueWish } from '../src/billing/reissueCases.js';

const [DAY_1, DAY_2, DAY_3, DAY_4] = ['2025-12-29', '2025-12-30', '2025-12-31', '2026-01-01'];
const [PRODUCER, A, B] = [1, 2, 3];
const python = process.env.BUSBAR_INVOICE_PYTHON ?? '';
const SCRIPT = fileURLToPath(new URL('../../../community/test/checkEInvoices.py', import.meta.url));

const writeTariff = (price: string, more = ''): string =>
  `from = 2025-01-01\nvat = "20"\ncreditVat = "20"
[[group]]\nname = "standard"\nbuy = "${price}"\nsell = "${price}"\n${more}`;
const REDUCED = '[[group]]\nname = "reduced"\nbuy = "0.05"\nsell = "0.05"\n';

/** The roof has 500 kWh at noon, and each other point uses 100. */
const createDays = (days: readonly string[], points = ['roofG', 'aC']): DayRows[] =>
  days.flatMap((day) =>
    points.map((point) => ({ day, point, kwh: { 12: point === 'roofG' ? '500' : '100' } })),
  );

interface Options extends Partial<CommunityOptions> {
  /** `setup` writes `correct`; a register of release 0.7.0 has no such setting. */
  readonly isUpgraded?: boolean;
}

async function start(t: TestContext, { isUpgraded, ...options }: Options = {}) {
  const defaults = { members: [['roofG'], ['aC']], tariff: writeTariff('0.10') };
  const { community, register, office } = await startCommunity(t, { ...defaults, ...options });
  if (isUpgraded === true)
    writeSettings(register, { ...readSettings(register), closedDays: 'keep' });
  const listOwn = (member: number) => listDocuments(register, { member });
  return {
    community,
    register,
    office,
    edit: (id: number | undefined, ...pairs: string[]) =>
      editMember(register, { member: id === undefined ? id : requireMember(register, id), pairs }),
    publish: (tariff: string) =>
      publishTariff(register, community.actor, readTariffFile(community.write(tariff, 'toml'))),
    async reissue(wish: ReissueWish) {
      const result = await reissueDocuments(office, { reason: 'A mistake', ...wish });
      releaseHeld(register);
      return result;
    },
    billed: (member: number) => sumOf(listOwn(member).map(({ document }) => document.grossCents)),
    pay(member: number) {
      for (const { document, openCents } of listOwn(member))
        if (openCents !== 0n) bookByHand(register, { number: document.number, kind: 'cash' });
    },
    async check() {
      assert.deepEqual((await community.audit()).faults, []);
      await community.verifyBills();
    },
  };
}

type Site = Awaited<ReturnType<typeof start>>;

async function checkEInvoices({ office, register, community }: Site): Promise<void> {
  const files: string[] = [];
  for (const stored of listDocuments(register)) {
    const printer = await openPrinter(office, stored.document.run);
    files.push(community.node.file(`${stored.document.number}.pdf`));
    writeFileSync(files.at(-1) as string, await renderPdf(await printer.load(stored)));
  }
  const printed = execFileSync(python, [SCRIPT, ...files], { encoding: 'utf8', stdio: 'pipe' });
  assert.deepEqual(
    Object.values(JSON.parse(printed)),
    files.map(() => []),
  );
}

test('a run with a wrong price and VAT status is cancelled and reissued', async (t) => {
  const site = await start(t, { tariff: writeTariff('1.00'), isUpgraded: true });
  const { community, register, edit, billed } = site;
  edit(PRODUCER, 'vat=liable', 'vatId=ATU11111111', 'address=Road 1\n1010 Town');
  community.import(...createDays([DAY_3, DAY_4]));
  await community.close(DAY_3);
  const before = listDocuments(register).map(({ document }) => document);
  bookByHand(register, { number: '1-0002', kind: 'cash', cents: 500n });
  await site.publish(writeTariff('0.10'));
  edit(PRODUCER, 'vat=private');
  edit(A, 'name=Right Name', 'address=Road 2\n1010 Town');

  const preview = await site.reissue({ run: 1, dryRun: true });
  const amounts = preview.rows.map((row) => [row.cancelledCents, row.newCents]);
  assert.deepEqual(amounts, [
    [-12_000n, -1000n],
    [12_000n, 1200n],
  ]);
  assert.equal(listDocuments(register).length, 2);
  await assert.rejects(site.reissue({ run: 1, reason: ' ' }), { code: 'USAGE' });
  await assert.rejects(site.reissue({ run: 1, reissue: false }), { code: 'USAGE' });
  const { documents } = await site.reissue({ run: 1 });
  assert.deepEqual(documents, ['1-0003', '1-0004', '1-0005', '1-0006']);
  assert.deepEqual(
    listDocuments(register)
      .slice(0, 2)
      .map(({ document }) => document),
    before,
  );

  const [cancellation, reissued] = ['1-0005', '1-0006'].map((one) => findDocument(register, one));
  assert.deepEqual(cancellation?.document.vat, [
    { category: 'S', ratePpm: 200_000n, netCents: -10_000n, vatCents: -2000n },
  ]);
  const { member, replaces, reason } = reissued?.document ?? assert.fail();
  assert.deepEqual(
    [member.name, replaces?.[0]?.number, reason],
    ['Right Name', '1-0002', 'A mistake'],
  );
  assert.deepEqual(
    listDocumentRows(register, { member: A }).map((row) => [row.openCents, row.cancelledBy]),
    [
      [0n, '1-0005'],
      [0n, undefined],
      [700n, undefined],
    ],
  );
  const span = { from: '2026-01-01', to: '2026-01-31', language: 'en', currency: 'EUR' } as const;
  const journal = createJournal(register, span).filter((row) => row.includes(DAY_3));
  assert.equal(journal.length, 6, 'each document has a row with its delivery period');
  for (const number of ['1-0002', '1-0005'])
    await assert.rejects(site.reissue({ number }), { code: 'CONFLICT' });

  const next = await community.close(DAY_4);
  assert.equal(next.correctionCents, 0n);
  assert.deepEqual([billed(A), billed(PRODUCER)], [2400n, -2000n]);
  await site.check();
  await t.test('all pass EN 16931', { skip: python === '' }, () => checkEInvoices(site));

  const expiry = { valuesBeforeDay: parseDay(DAY_4), invoicesBeforeDay: 0 };
  register.transact(() => RUN_TABLES.applyRetention?.(register, expiry));
  assert.deepEqual((await auditCommunity(site.office)).faults, [], 'once its values have expired');
});

test('a cancellation that leaves money open is sent, even if its original was not', async (t) => {
  const { community, register, publish, reissue } = await start(t);
  community.import(...createDays([DAY_1]));
  await community.close(DAY_1);
  for (const { number } of listDocumentRows(register))
    bookByHand(register, { number, kind: 'cash' });
  await publish(writeTariff('0.05'));
  await reissue({ run: 1 });
  const open = listDocumentRows(register).filter(({ openCents }) => openCents !== 0n);
  assert.deepEqual(
    open.map(({ cancels, mail }) => [cancels !== undefined, mail]),
    [
      [true, 'print'],
      [true, 'print'],
    ],
  );
});

test('after an upgrade, a late tariff and undated edits leave closed days alone', async (t) => {
  const site = await start(t, {
    isUpgraded: true,
    key: 'static',
    members: [['roofG'], [{ id: 'aC', fractionPpm: 100_000n }]],
  });
  const { community, edit, billed } = site;
  community.import(...createDays([DAY_1, DAY_2]));
  await community.close(DAY_1);
  await site.publish(writeTariff('0.20'));
  edit(PRODUCER, 'vat=liable');
  edit(A, 'point=aC', 'fraction=20%');
  community.import({
    day: DAY_1,
    point: 'roofG',
    kwh: { 12: '600' },
    version: '2026-01-02T00:00:00Z',
  });
  await community.close(DAY_2);
  // 60 kWh at 0.10 without the producer's VAT, and 100 kWh at 0.20 with it.
  assert.deepEqual([billed(A), billed(PRODUCER)], [720n + 2400n, -600n - 2400n]);
  await site.check();
});

test('a fraction without a first day holds for the open days, also from a list', async (t) => {
  const members = [['roofG'], [{ id: 'aC', fractionPpm: 100_000n }]];
  const { community, register, edit, billed } = await start(t, { key: 'static', members });
  const importList = (cells: string): string => {
    const titles = 'member number,name,point,direction,from,to,fraction';
    const text = `${titles}\nM2,A,aC,consumption,${cells}`;
    const list = readMemberList(community.write(text, 'csv'));
    assert.deepEqual(register.transact(() => mergeMembers(register, list)).errors, []);
    return listMemberPoints(register, A)
      .map(({ fractionPpm }) => fractionPpm / 10_000n)
      .join();
  };
  community.import(...createDays([DAY_1, DAY_2, DAY_3, DAY_4]));
  assert.equal(importList(`${DAY_1},,2%`), '2', 'nothing is billed yet');
  await community.close(DAY_1);
  edit(A, 'point=aC', 'fraction=4%');
  assert.deepEqual([`${DAY_1},,4%`, ',,4%'].map(importList), ['2,4', '2,4']);
  await community.close(DAY_2);
  assert.equal(importList(`${DAY_1},,10%`), '2,4,10');
  assert.equal((await community.close(DAY_3)).correctionCents, 0n);
  assert.equal(billed(A), 120n + 240n + 600n);

  // A move that is reported late drops the later holds, and leaves the others their fractions.
  assert.equal(importList(`,${DAY_2},0%`), '2,4');
  assert.throws(() => edit(A, 'point=aC', 'fraction=1%'), { code: 'USAGE' });
  edit(A, 'point=aC', `from=${DAY_1}`, `to=${DAY_1}`, 'fraction=6%');
  await community.close(DAY_4);
  assert.equal(billed(A), 360n + 240n);
});

test('the next close corrects a price, group, VAT status and rate from their days', async (t) => {
  const site = await start(t, { members: [['roofG'], ['aC'], ['bC']] });
  const { community, register, office, edit, billed } = site;
  community.import(...createDays([DAY_1, DAY_2, DAY_3, DAY_4], ['roofG', 'aC', 'bC']));
  edit(PRODUCER, 'vat=liable', 'vatId=ATU11111111', `since=${DAY_2}`);
  await community.close(DAY_2);
  assert.equal(billed(PRODUCER), -2000n - 2400n);
  await site.check();
  await site.publish(writeTariff('0.20', REDUCED));
  edit(B, 'group=reduced', `since=${DAY_2}`);
  edit(PRODUCER, 'creditVat=13', `since=${DAY_1}`);
  site.pay(A);
  assert.throws(
    () => eraseMember(register, requireMember(register, A)),
    /correction from 2025-12-29/,
  );
  const { sums } = await previewBilling(office, { to: DAY_3 });
  assert.equal((await community.close(DAY_3)).correctionCents, sums.correctionCents);
  assert.deepEqual([PRODUCER, A, B].map(billed), [-4000n - 2n * 4520n, 7200n, 2400n + 1200n]);
  const correction = listDocuments(register, { member: A }).at(-1)?.document;
  assert.deepEqual(
    correction?.lines.map(({ unitPrice, netCents }) => [unitPrice, netCents]),
    [
      ['0.20', 4000n],
      ['0.10', -2000n],
    ],
  );
  await site.check();

  // Cancelling a correction draws in the invoice that it corrects, and leaves one plain invoice.
  const { rows } = await site.reissue({ number: correction?.number });
  assert.deepEqual(
    rows.map((row) => [row.cancelled.length, row.cancelledCents, row.newCents]),
    [[2, 4800n, 4800n]],
  );
  assert.equal((await community.close(DAY_4)).correctionCents, 0n);
  await site.check();
  await t.test('all pass EN 16931', { skip: python === '' }, () => checkEInvoices(site));
});

for (const isUpgraded of [false, true])
  test(`late entries pass the checks of open days (upgraded: ${isUpgraded})`, async (t) => {
    const members = [['roofG'], [{ id: 'aC', fractionPpm: 600_000n }]];
    const site = await start(t, { key: 'static', members, isUpgraded });
    const { community, register, edit, billed } = site;
    community.import(...createDays([DAY_1, DAY_2, DAY_3, DAY_4]));
    await community.close(DAY_2);
    const late = edit(
      undefined,
      'name=Late',
      'point=lC',
      'direction=consumption',
      `from=${DAY_1}`,
      'fraction=20%',
    ).id;
    community.import(...createDays([DAY_3, DAY_4], ['lC']));
    await assert.rejects(community.close(DAY_3), /lC.*2025-12-29/);
    await assert.rejects(site.reissue({ run: 1 }), { code: 'CHECK_FAILED' });
    community.import(...createDays([DAY_1, DAY_2], ['lC']));

    await site.publish(writeTariff('0.10', REDUCED));
    const next = moveOut(register, { id: late, day: DAY_1, successor: 'Next', address: 'Road 3' });
    edit(next?.id, 'group=reduced');
    edit(A, 'point=aC', 'fraction=10%', `since=${DAY_2}`);
    const last = edit(
      undefined,
      'name=Last',
      'point=kC',
      'direction=consumption',
      `from=${DAY_2}`,
      'fraction=70%',
    ).id;
    community.import(...createDays([DAY_2, DAY_3], ['kC']));
    await community.close(DAY_3);
    assert.equal(next?.address, 'Road 3');
    assert.deepEqual([A, late, next?.id ?? 0, last].map(billed), [2400n, 1200n, 1200n, 2400n]);
    await site.check();
  });

test('a key with a first day reaches closed days, at once where they are reissued', async (t) => {
  const members = [
    ['roofG'],
    [{ id: 'aC', fractionPpm: 100_000n }],
    [{ id: 'bC', fractionPpm: 40_000n }],
  ];
  const site = await start(t, { members });
  const { community, register, office, billed } = site;
  community.import(...createDays([DAY_1, DAY_2, DAY_3], ['roofG', 'aC', 'bC']));
  await community.close(DAY_2);
  await setUpSharing(register, office.client, { key: 'static', keyFrom: DAY_2 });
  await site.reissue({ number: '1-0002' });
  assert.deepEqual([A, B].map(billed), [1200n + 600n, 2400n]);
  const { invoices } = await community.close(DAY_3);
  const corrected = invoices.flatMap(({ kind, member }) => (kind === 'correction' ? member : []));
  assert.deepEqual(corrected, ['M1', 'M3']);
  assert.deepEqual([PRODUCER, A, B].map(billed), [-3400n, 2400n, 1680n]);
  await site.check();
});

test('a reissue that has billed all changes leaves no correction pending', async (t) => {
  const site = await start(t, { members: [['roofG'], ['aC'], ['bC']] });
  const { community, register, edit } = site;
  community.import(...createDays([DAY_1, DAY_2], ['roofG', 'aC', 'bC']));
  await community.close(DAY_1);
  const changes = [
    () => site.publish(writeTariff('0.20', REDUCED)),
    () => edit(A, 'group=reduced', `since=${DAY_1}`),
    () =>
      community.import({
        day: DAY_1,
        point: 'aC',
        kwh: { 12: '1' },
        version: '2026-01-09T00:00:00Z',
      }),
    () => site.publish(writeTariff('0.25', REDUCED)),
  ];
  for (const change of changes) {
    await change();
    assert.notEqual(findPendingCorrection(register, A), undefined);
    await site.reissue({ run: 1, includesUnchanged: true });
    assert.equal(findPendingCorrection(register, A), undefined);
  }
  moveOut(register, { id: A, day: DAY_1 });
  assert.equal(findPendingCorrection(register, A), undefined);
  eraseMember(register, requireMember(register, A), true);
  assert.equal((await community.close(DAY_2)).correctionCents, 0n);
});

for (const order of ['move, wait', 'move, force', 'erase, move', 'move, reissue'])
  test(`a move and an erasure bill each kWh once: ${order}`, async (t) => {
    const site = await start(t);
    const { community, register, edit, billed } = site;
    community.import(...createDays([DAY_1, DAY_2, DAY_3]));
    await community.close(DAY_3);
    site.pay(A);
    const erase = (force: boolean) => eraseMember(register, requireMember(register, A), force);
    if (order === 'erase, move') {
      erase(false);
      edit(undefined, 'name=Next', 'point=aC', 'direction=consumption', `from=${DAY_2}`);
      community.import(...createDays([DAY_2, DAY_3], ['aC']));
    } else {
      moveOut(register, { id: A, day: DAY_1, successor: 'Next' });
      assert.throws(() => erase(false), /correction from 2025-12-30/);
    }
    if (order === 'move, force') erase(true);
    if (order === 'move, reissue') {
      await site.reissue({ run: 1 });
      assert.throws(() => erase(true), { code: 'NOT_READY' });
    }
    community.import(...createDays([DAY_4]));
    await community.close(DAY_4);
    const isRefunded = order === 'move, wait' || order === 'move, reissue';
    assert.deepEqual(
      [A, B, PRODUCER].map(billed),
      isRefunded ? [1200n, 3600n, -4000n] : [3600n, 1200n, -4000n],
    );
    await site.check();
  });

for (const isReleased of [false, true])
  test(`a reissue deducts a correction of a final run (0.7.0: ${isReleased})`, async (t) => {
    const site = await start(t);
    const { community, register, office, edit, billed } = site;
    const version = '2026-01-02T00:00:00Z';
    community.import(...createDays([DAY_1, DAY_2, DAY_3, DAY_4]));
    await community.close(DAY_1);
    await community.close(DAY_2);
    community.import(
      ...[DAY_1, DAY_2].map((day) => ({ day, point: 'aC', kwh: { 12: '110' }, version })),
    );
    await community.close(DAY_3);
    const correction = listDocuments(register, { member: A }).at(-1)?.document.number;
    const expiry = { valuesBeforeDay: parseDay(DAY_2), invoicesBeforeDay: 0 };
    register.transact(() => RUN_TABLES.applyRetention?.(register, expiry));
    if (isReleased)
      register.exec(`DELETE FROM revisions;
        UPDATE invoices SET data = json_remove(data, '$.revisions')`);
    await assert.rejects(site.reissue({ number: correction }), /run 1 cannot be billed again/);

    edit(A, 'name=Right Name');
    const [row] = (await site.reissue({ number: '2-0002' })).rows;
    assert.deepEqual([row?.cancelled, row?.newCents], [['2-0002'], 1200n]);
    await site.publish(writeTariff('0.20'));
    await site.reissue({ run: 2 });
    // Only the second run has the new price so far.
    assert.equal(billed(A), 1320n + 2640n + 1200n);
    if (isReleased) return;
    const stored = listDocuments(register, { member: A }).at(-1) ?? assert.fail();
    assert.match(stored.document.remarks.join(), new RegExp(`${correction} stays in force`));
    const printable = await (await openPrinter(office, 2)).load(stored);
    const checked = await verifyPdf(await renderPdf(printable));
    assert.ok(typeof checked === 'object');
    assert.deepEqual(checked.faults, []);
    assert.ok(checked.unchecked.some(({ reason }) => String(reason) === 'errors.verify.deducted'));
    await community.close(DAY_4);
    assert.deepEqual([billed(A), billed(PRODUCER)], [1320n + 2640n + 2n * 2400n, -7300n]);
    assert.deepEqual((await auditCommunity(office)).faults, []);
    await t.test('all pass EN 16931', { skip: python === '' }, () => checkEInvoices(site));
  });
