// "Valid" covers all that a member sees: forged PDFs, corrections, a neighbour's node and signed
// audits, in a community with a real register. The manual's second table must say the same.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { PNG } from 'pngjs';
import type { Printable } from '../../bills/src/document/model.js';
import type { Bill, Revision } from '../../bills/src/sharing/bill.js';
import { renderBill } from '../../bills/src/sharing/page.js';
import { bookByHand } from '../../community/src/bank/manual.js';
import { auditCommunity } from '../../community/src/billing/audit.js';
import { reissueDocuments } from '../../community/src/billing/reissue.js';
import { sealDocuments } from '../../community/src/billing/seals.js';
import { renderFile } from '../../community/src/billing/write.js';
import { addFreeLine } from '../../community/src/fees/freeLines.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { releaseHeld } from '../../community/src/invoices/held.js';
import { readInvoicePdf } from '../../community/src/invoicePdf/read.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { writeCommunity, writeLogo } from '../../community/src/register/community.js';
import { editMember, selectMember } from '../../community/src/office/editMember.js';
import { listHolders, savePoint } from '../../community/src/register/points.js';
import {
  findNewestVersion,
  readDayPoints,
  readSums,
  saveDay,
} from '../../community/src/sharing/frozen.js';
import { publishTariff } from '../../community/src/sharing/publishPrices.js';
import { createLogo } from '../../community/test/printables.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { listForgeries, OTHER_IBAN, OTHER_SEAL } from './forgeries.js';
import { changeDocument, rewritePdf, SealedCommunity, TARIFF } from './sealedCommunity.js';

const community = await SealedCommunity.start();
const { base, office } = community;
const { register, node } = base;
after(() => base.stop());

const firstRun = await community.print(1);
const invoice = firstRun[0] as Printable;
const { document } = invoice;
const truePdf = await renderPdf(invoice);

const readBill = ({ proof }: Printable): Bill =>
  proof?.kind === 'bill' ? proof.bill : assert.fail();
const verify = async (printable: Printable, ...options: string[]) =>
  community.verify(await renderPdf(printable), ...options);

async function assertValid(all: readonly Printable[]): Promise<string> {
  assert.ok(all.length > 0);
  let printed = '';
  for (const printable of all) {
    const { code, out, message } = await verify(printable);
    assert.equal(code, undefined, out + message);
    assert.match(out, /\nvalid\n$/);
    assert.doesNotMatch(out, /^(not proved|page)/m);
    printed += out;
  }
  return printed;
}

test('a true invoice ends in a plain "valid", whichever compressor wrote it', async () => {
  assert.match(
    await assertValid(firstRun),
    /^parties +from .*, AT611904300234573201 to Member 1$/m,
  );
  const repacked = await rewritePdf(truePdf);
  assert.notEqual(repacked.length, truePdf.length);
  const { valid, verdict, unproved } = JSON.parse((await community.verify(repacked, '--json')).out);
  assert.deepEqual({ valid, verdict, unproved }, { valid: true, verdict: 'valid', unproved: [] });
});

test('a document keeps the footer and logo that were sealed', async () => {
  writeCommunity(register, { footer: 'A new footer.' });
  writeLogo(register, PNG.sync.write(createLogo(32)));
  const [again] = await community.print(1);
  assert.deepEqual([again?.footer, again?.logo], [invoice.footer, invoice.logo]);
});

test('an identifier with the check digits of an IBAN is no account', async () => {
  const footer = 'VAT id DE123456005, Amtsgericht Bonn';
  const { out } = await verify({ ...invoice, seal: undefined, footer });
  assert.match(out, /^not proved the document has no seal/m);
  assert.doesNotMatch(out, /names the account/);
});

const FORGERIES = listForgeries(invoice, truePdf);

for (const [what, [verdict, expected], files] of FORGERIES)
  test(`${what}: ${verdict}`, async () => {
    for (const [create, line] of files) {
      const { code, out, message } = await community.verify(await create());
      assert.equal(code, expected, out + message);
      assert.match(out, line);
      assert.doesNotMatch(out, /^valid/m);
    }
  });

test("the manual's second table names the same PDFs and verdicts", () => {
  const manual = readFileSync('docs/households/sharing-bill.md', 'utf8');
  const table = manual.slice(manual.indexOf('| a PDF that | verdict |')).split('\n\n')[0] ?? '';
  assert.deepEqual(
    table.trim().split('\n').slice(2),
    FORGERIES.map(([what, [verdict]]) => `| ${what} | ${verdict} |`),
  );
});

test('damaged inputs get a clear error', async () => {
  const changeInputs = (from: string | RegExp, to: string) =>
    rewritePdf(truePdf, (one) => {
      const text = Buffer.from(one.stream ?? []).toString();
      return text.startsWith('{"document"')
        ? { ...one, stream: Buffer.from(text.replace(from, to)) }
        : one;
    });
  for (const [from, to, expected] of [
    ['"language":"en"', '"language":"xx"', /^FILE_FORMAT .*document\.language/],
    [/"logo":"\w{60}/, '"logo":"00', /^FILE_FORMAT .*logo/],
    ['Thank you.', 'x'.repeat(600_000), /^TOO_LARGE/],
    [/}$/, '', /^FILE_FORMAT/],
  ] as const) {
    const { code, message } = await community.verify(await changeInputs(from, to));
    assert.match(`${code} ${message}`, expected);
  }
});

test('settlement 13.2: a second person signs an audit, and a node shows it', async () => {
  const sign = (key: string) =>
    node.run(['audit', '--dir', node.dir, '--sign', '--key', node.file(`${key}.json`)]);
  assert.match((await community.verify(truePdf, ...community.rpc)).out, /^audit +none signed$/m);
  assert.equal((await sign('centre')).code, 'NOT_ALLOWED');
  const { code, out } = await sign('v1');
  assert.equal(code, undefined, out);
  assert.match(out, /^Checked: .*documents 4\. Faults: none\.\nSigned on the chain/);
  const signed = new RegExp(
    `^audit +signed by ${node.idOf('v1')} \\(validator\\) .*no faults$`,
    'm',
  );
  assert.match(
    (await community.verify(truePdf)).out,
    /^audit +none signed when this file was made/m,
  );
  const asked = await community.verify(truePdf, ...community.rpc);
  assert.match(asked.out, signed);
  assert.match(asked.out, /^node +http.* has it too[\s\S]*\nvalid\n$/m);
  const [later] = await community.print(1);
  assert.match((await verify(later as Printable)).out, signed);
  assert.match((await community.verify(renderBill(readBill(later as Printable)))).out, signed);
});

test('arrears and a set-off lower no verdict, and the carried balance is named', async (t) => {
  const own = await SealedCommunity.start();
  t.after(() => own.base.stop());
  const { register } = own.base;
  for (const { document, member, openCents } of listDocuments(register))
    if (member === 2 && openCents !== 0n)
      bookByHand(register, { number: document.number, kind: 'cash' });
  await own.close('2025-04-03');
  const describe = async (printable: Printable): Promise<string> => {
    const { code, out } = await own.verify(await renderPdf(printable));
    return [code ?? 'valid', ...(/(?<=carries over ).*? EUR/.exec(out) ?? [])].join(': ');
  };
  const [late, ...netted] = (await own.print(2)).slice(0, 3) as [Printable, ...Printable[]];
  assert.equal(await describe(late), 'valid: a debt of 18.67 EUR');
  for (const printable of netted) {
    assert.notEqual(printable.document.payment.offsetCents, 0n);
    assert.equal(await describe(printable), 'valid');
  }
  bookByHand(register, { number: '2-0003', kind: 'cash' });
  bookByHand(register, { number: '1-0003', kind: 'cash', cents: 100n });
  await reissueDocuments(own.office, { number: '1-0003', reason: 'Wrong address' });
  releaseHeld(register);
  await sealDocuments(own.office);
  const reissued = (await own.print(1)).at(-1) as Printable;
  assert.equal(reissued.document.payment.offsetCents, 100n);
  assert.match(await describe(reissued), /^valid: a debt of/);
});

test('a node with another history of the same chain does not confirm an invoice', async (t) => {
  const twin = await SealedCommunity.start();
  t.after(() => twin.base.stop());
  const { view } = twin.base.node;
  while (view.tip().height <= node.view.tip().height) view.block(view.tip().timeMs + 10n);
  const { code, out } = await community.verify(truePdf, ...twin.rpc);
  assert.equal(code, 'BAD_PROOF');
  assert.match(out, /^wrong +the node's chain does not hold this document/m);
});

const edit = (member: string, ...pairs: string[]) =>
  editMember(register, { member: selectMember(register, member), pairs });

test('a member recomputes a correction of the price', async () => {
  const cheaper = readTariffFile(base.write(TARIFF.replace('0.20', '0.12'), 'toml'));
  await publishTariff(register, base.actor, cheaper);
  const corrections = await community.close('2025-04-03');
  const out = await assertValid(corrections);
  assert.match(
    out,
    /^note +Corrects run 1, which had billed you 18\.67 EUR in all and now bills 11\.20/m,
  );
  assert.match(out, /^audit +none signed/m);

  const bill = readBill(corrections[0] as Printable);
  const [revision] = bill.invoice.revisions as [Revision];
  const revise = (change: Partial<Revision>): Bill => ({
    ...bill,
    invoice: { ...bill.invoice, revisions: [{ ...revision, ...change }] },
  });
  const committed = bill.committed?.map((one) => ({
    ...one,
    metered: one.metered.replace('5', '6'),
  }));
  for (const [forged, fault] of [
    [revise({ run: '2' }), /names no earlier run/],
    [revise({ before: revision.after }), /not the difference between/],
    [revise({ after: { ...revision.after, tariffs: '1' } }), /run 1: the bill counts 11\.20/],
    [{ ...bill, invoice: { ...bill.invoice, revisions: undefined } }, /^not proved .* no run/m],
    [{ ...bill, committed }, /open no commitment/],
  ] as const)
    assert.match((await community.verify(JSON.stringify(forged))).out, fault);
  const bare = await community.verify(JSON.stringify({ ...bill, committed: undefined }));
  assert.equal(bare.code, 'PARTLY_VERIFIED');
});

test('a member recomputes corrections of VAT and of the holder', async () => {
  edit('M2', 'vat=liable', 'vatId=ATU98765432', 'since=2025-04-02');
  const [hold] = listHolders(register, '3C');
  const lastDay = parseDay('2025-04-01');
  savePoint(register, { ...(hold ?? assert.fail()), lastDay });
  const member = selectMember(register, 'M4').id;
  savePoint(register, { id: '3C', direction: 'consumption', member, firstDay: lastDay + 1 });
  const corrections = await community.close('2025-04-04');
  assert.deepEqual(
    corrections.map((one) => one.document.member.number),
    ['M2', 'M3', 'M4'],
  );
  assert.match(await assertValid(corrections), /^note +3C is newly billed to you from 2025-04-02/m);
  const { committed = [] } = readBill(corrections[2] as Printable);
  assert.deepEqual(
    committed.map(({ day }) => day),
    ['2025-04-02', '2025-04-03'],
  );
});

/** A PDF that is made after its cancellation proves that, and asks for no payment. */
async function assertCancelled(original: Printable, { document: by }: Printable): Promise<void> {
  const { name, bytes } = await renderFile(original);
  assert.match(name, /-cancelled\.pdf$/);
  const { text, eInvoice } = await readInvoicePdf(name, new Uint8Array(bytes));
  assert.match(text, new RegExp(`\\(cancelled\\).*Cancelled by ${by.number} of`, 's'));
  assert.doesNotMatch(text, /You pay|You receive|transfer|Scan to pay/);
  assert.doesNotMatch(eInvoice, /PaymentMeans/);
  const { out } = await community.verify(bytes);
  assert.match(out, new RegExp(`^cancelled +by ${by.number} of ${by.date}: do not pay it$`, 'm'));
  assert.doesNotMatch(out, /^(wrong|not known)|you pay/m);
  const cancellation = original.cancellation ?? assert.fail();
  const cancels = { number: document.number, date: document.date };
  for (const forged of [
    { ...invoice, cancellation },
    { ...invoice, cancellation: { ...cancellation, document: { ...by, cancels } } },
  ])
    assert.match((await verify(forged)).out, /^wrong +the file says that .* cancels it/m);
  const unsealed = { document: { ...by, cancels }, footer: '' };
  const { message } = await verify({ ...invoice, cancellation: unsealed });
  assert.match(message, /partly verified: its cancellation .* has no seal/);
}

test('a verdict says what was issued, and what a file cannot know', async () => {
  const { out } = await community.verify(truePdf);
  assert.match(out, /^document +1-0001, issued over 18\.67 EUR$/m);
  assert.match(out, /^not known +whether it was cancelled or paid after this file was made/m);
  assert.match(out, /^community +fingerprint( [0-9A-F]{4}){8}$/m);
  assert.doesNotMatch(out, /you pay/i);
});

test('a cancellation and a reissue are valid, and a free line is partly verified', async () => {
  edit('M1', 'address=Street 2, 4020 Linz');
  for (const { document, openCents } of listDocuments(register, { member: 1 }))
    if (document.run < 3 && openCents > 0n)
      bookByHand(register, { number: document.number, kind: 'cash' });
  const [last] = await community.print(3);
  const wish = { number: last?.document.number, reason: 'Wrong address' };
  const { documents } = await reissueDocuments(office, wish);
  releaseHeld(register);
  await sealDocuments(office);
  const issued = (await community.print(3)).filter((one) =>
    documents.includes(one.document.number),
  );
  assert.deepEqual(
    issued.map((one) => one.document.cancels?.number),
    [wish.number, undefined],
  );
  const printed = await assertValid(issued);
  assert.match(printed, new RegExp(`^cancels +${wish.number}, whose proof follows$`, 'm'));
  assert.match(printed, new RegExp(`^replaces +${wish.number}$`, 'm'));
  const original = (await community.print(3)).find((one) => one.document.number === wish.number);
  await assertCancelled(original as Printable, issued[0] as Printable);
  const reissue = renderBill(readBill(issued[1] as Printable));
  assert.match((await community.verify(reissue)).message, /partly verified: a reissued bill/);
  const member = selectMember(register, 'M1').id;
  addFreeLine(register, { member, text: 'Key', cents: 500n, vatPpm: 200_000n });
  community.importDay('2025-04-05');
  const close = ['sharing', 'close', '--to', '2025-04-05', '--dry-run', '--dir', node.dir];
  const preview = await node.run([...close, '--key', node.file('centre.json')]);
  assert.match(preview.out, /^Shared .* kWh; invoices .*, corrections .*, fees 6\.00 EUR\.$/m);
  await community.close('2025-04-05');
  const fees = (await community.print(4)).find((one) =>
    one.document.lines.some(({ text }) => text === 'Key'),
  );
  const { code, out } = await verify(fees as Printable, '--json');
  assert.deepEqual([code, JSON.parse(out).verdict], ['PARTLY_VERIFIED', 'partly-verified']);
  const elsewhere = { community: { ...document.community, iban: OTHER_IBAN } };
  const forged = await verify(changeDocument(fees as Printable, elsewhere));
  assert.match(forged.out, OTHER_SEAL);
});

test('a correction of replaced values carries no values, and is left to the audit', async () => {
  base.import({
    day: '2025-04-05',
    point: '1C',
    kwh: { 12: '80' },
    version: '2025-07-01T00:00:00Z',
  });
  const corrections = await community.close('2025-04-06');
  assert.ok(corrections.length > 1);
  for (const correction of corrections) {
    const { committed, values } = readBill(correction);
    assert.deepEqual([committed, values], [undefined, []]);
    const { code, message } = await verify(correction);
    assert.match(`${code} ${message}`, /^PARTLY_VERIFIED .*shares of run 4 were replaced/);
  }
  const { faults, unchecked } = await auditCommunity(office);
  assert.deepEqual({ faults, unchecked }, { faults: [], unchecked: [] });
});

test('the audit finds a changed, a hidden and an unposted document', async () => {
  const { number } = document;
  const tamper = async (sql: string, undo: string, ...expected: RegExp[]): Promise<void> => {
    register.exec(sql);
    const found = (await auditCommunity(office)).faults.join('\n');
    register.exec(undo);
    for (const fault of expected) assert.match(found, fault);
  };
  const rename = (from: string, to: string): string =>
    `UPDATE documents SET data = replace(data, '${from}', '${to}') WHERE number = '${number}'`;
  const addCents = (cents: number): string =>
    `UPDATE documents SET dueCents = dueCents + ${cents} WHERE number = '${number}'`;
  register.exec('DROP TRIGGER document_is_final');
  const { iban } = document.community;
  await tamper(rename(iban, OTHER_IBAN), rename(OTHER_IBAN, iban), /bank account: /, /was sealed/);
  await tamper(addCents(1), addCents(-1), new RegExp(number));
  await tamper(
    `DELETE FROM documents WHERE number = '${number}'`,
    '',
    /has no document/,
    /seal 1 holds 4 documents, the register only 3/,
  );
});

test('a document that has outlived its retention may be missing', async (t) => {
  const laterMs = register.now() + 20 * 366 * 86_400_000;
  register.exec(`DELETE FROM documents WHERE number = '${document.number}'`);
  const findMissing = async (): Promise<string[]> =>
    (await auditCommunity(office)).faults.filter((fault) => fault.includes('has no document'));
  assert.equal((await findMissing()).length, 1);
  t.mock.method(register, 'now', () => laterMs);
  assert.deepEqual(await findMissing(), []);
});

test('the audit finds a meter that is billed to an erased member and to a successor', async () => {
  const member = selectMember(register, 'M3').id;
  // Release 0.7.0 left these books: the erased holder stays in the sums beside the successor.
  register.run('DELETE FROM revisions WHERE member = ?', member);
  register.run('DELETE FROM members WHERE id = ?', member);
  const findDouble = async (): Promise<string[]> =>
    (await auditCommunity(office)).faults.filter((fault) => fault.includes('billed twice'));
  assert.deepEqual(await findDouble(), []);
  const version = findNewestVersion(register, parseDay('2025-04-02'));
  const sums = readSums(register, version) ?? assert.fail();
  const consumption = { ...sums.consumption, count: sums.consumption.count + 1 };
  const points = readDayPoints(register, version);
  saveDay(register, { ...version, run: 5 }, { sums: { ...sums, consumption }, points });
  assert.deepEqual(await findDouble(), ['2025-04-02: the meter 3C (consumption) is billed twice']);
});
