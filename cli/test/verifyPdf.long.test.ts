// `busbar verify` on invoices as PDF: on chains that cannot seal, in a prepaid market, and on files
// that are no invoices. verifyDocuments.long.test.ts has the forgeries of sealed ones.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { inflateSync } from 'node:zlib';
import PDFDocument from 'pdfkit';
import { releaseHeld } from '../../community/src/invoices/held.js';
import { headerHash } from '../../core/src/header.js';
import { toHex } from '../../core/src/bytes.js';
import { writeTerms } from '../../community/src/prepaid/terms.js';
import type { Office } from '../../community/src/register/office.js';
import { MAX_STATEMENT_BYTES } from '../../operator/src/files/statementFile.js';
import { E_INVOICE_FILE, PROOF_FILE } from '../../community/src/invoicePdf/attachments.js';
import { readClaims } from '../../community/src/invoicePdf/claims.js';
import { compareWithBill, compareWithText } from '../../community/src/invoicePdf/compare.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { listDocuments as listIssued } from '../../community/src/invoices/documents.js';
import { splitBill } from '../../bills/src/document/fromBill.js';
import type { BillingDocument, DocumentProof } from '../../bills/src/document/model.js';
import { openPrinter } from '../../community/src/billing/printable.js';
import { closeBilling } from '../../community/src/billing/runs.js';
import { writeRunFiles } from '../../community/src/billing/write.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import {
  createEInvoice,
  COMMUNITY,
  createDocument,
  MEMBER,
} from '../../community/test/printables.js';
import type { Bill } from '../../bills/src/sharing/bill.js';
import {
  createCorrection,
  createSecret,
  type Draft,
  GENESIS,
  Operator,
} from '../../bills/test/operator.js';
import * as verifyCommand from '../src/commands/verify.js';
import { community as startPrepaid, moveIn, trade } from './community.js';
import { runCommand } from './run.js';
import { FLAT_TARIFF, SharingCommunity } from './sharingCommunity.js';
import { readInvoicePdf } from '../../community/src/invoicePdf/read.js';
import { sealDocuments } from '../../community/src/billing/seals.js';
import { auditCommunity } from '../../community/src/billing/audit.js';
import { openActor } from '../../operator/src/signing/submit.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-pdf-'));
after(() => rmSync(dir, { recursive: true }));

const OLDER_GENESIS = { ...GENESIS, format: 6 };
const operator = new Operator(OLDER_GENESIS).close({
  invoices: (drafts) => drafts.push(createCorrection(drafts[0] as Draft, -150n)),
});
const [bill, , , , correction] = (await operator.issue(operator.drafts)) as Bill[] &
  Record<0 | 4, Bill>;
const WITH_GENESIS = ['--genesis', join(dir, 'genesis.json')] as const;
writeFileSync(WITH_GENESIS[1], JSON.stringify(OLDER_GENESIS));

function verify(pdf: Uint8Array, options: readonly string[] = WITH_GENESIS) {
  const file = join(dir, 'invoice.pdf');
  writeFileSync(file, pdf);
  return runCommand([verifyCommand], ['verify', file, ...options]);
}

const listDocuments = ({ invoice }: Bill): BillingDocument[] =>
  splitBill(invoice).map((part) =>
    createDocument({
      ...part,
      date: invoice.date,
      from: invoice.from,
      to: invoice.to,
      lines: part.lines.map((line) => ({ ...line, text: line.kind, detail: '' })),
      community: { ...COMMUNITY, ...invoice.issuer },
      member: { ...MEMBER, ...invoice.member, vat: 'private' },
    }),
  );
const [invoice] = listDocuments(bill) as [BillingDocument];

const print = (document: BillingDocument, proof: DocumentProof = { kind: 'bill', bill }) =>
  renderPdf({ document, proof, days: [], footer: '' });

function createForeignPdf(files: Record<string, string>): Promise<Buffer> {
  const pdf = new PDFDocument().text(`${invoice.number} You pay 9.99 EUR Total 9.99 EUR`);
  for (const [name, text] of Object.entries(files)) pdf.file(Buffer.from(text), { name });
  pdf.end();
  return buffer(pdf);
}

test('under rules version 6, an invoice is valid and names what is not sealed', async () => {
  const { code, out } = await verify(await print(invoice));
  assert.equal(code, undefined, out);
  assert.match(out, /^document +2025-1, issued over 3\.06 EUR$/m);
  assert.doesNotMatch(out, /which the page shows|attachment/);
  assert.match(out, /^not proved the document has no seal.*\nvalid .*\n$/m);
  const late = await verify(await print({ ...invoice, arrearsCents: 500n }));
  assert.match(late.out, /^not proved the arrears of 5\.00 EUR.*\nvalid .*\n$/m);
});

test('the PDFs of a real close hold: of a prosumer, and corrections of both signs', async (t) => {
  const community = await SharingCommunity.start({ members: [['1C'], ['2C', '2G']] });
  t.after(() => community.stop());
  const { register, actor, node } = community;
  const { address, country, vatId, iban } = COMMUNITY;
  writeCommunity(register, { address, country, vatId, iban, language: 'zh' });
  const importDay = (day: string, kwh: string, version: string): void =>
    community.import(
      { day, version, point: '1C', kwh: { 12: kwh } },
      { day, version, point: '2C', kwh: { 12: '1' } },
      { day, version, point: '2G', kwh: { 12: '9' } },
    );
  importDay('2025-04-01', '5', '2025-06-01T00:00:00Z');
  await community.close('2025-04-01');
  importDay('2025-04-01', '3', '2025-07-01T00:00:00Z');
  importDay('2025-04-02', '4', '2025-07-01T00:00:00Z');
  await community.close('2025-04-02');
  const office = { register, client: actor.client };
  const { files } = await writeRunFiles(office, { out: node.file('pdfs') });
  const totals: string[] = [];
  for (const { file } of files) {
    const { out } = await verify(readFileSync(file), ['--json']);
    const { selfConsistent, faults, document } = JSON.parse(out);
    assert.deepEqual({ selfConsistent, faults }, { selfConsistent: true, faults: [] });
    totals.push(document.grossCents);
  }
  assert.deepEqual(totals.sort(), ['-40', '-50', '20', '20', '80']);
});

test('without a genesis file or header, a PDF is only partly verified', async (t) => {
  const pdf = await print(invoice);
  const { code, out } = await verify(pdf, []);
  assert.equal(code, 'PARTLY_VERIFIED');
  assert.equal((await verify(pdf, ['--json'])).code, 'PARTLY_VERIFIED');
  // A forger can send a genesis file along with the invoice.
  const before = process.cwd();
  t.after(() => process.chdir(before));
  process.chdir(dir);
  assert.equal((await verify(pdf, [])).code, 'PARTLY_VERIFIED');
  assert.match(out, /^self-consistent only/m);
  assert.doesNotMatch(out, /^valid|signed by/m);
  const { valid, selfConsistent } = JSON.parse((await verify(pdf, ['--json'])).out);
  assert.deepEqual({ valid, selfConsistent }, { valid: false, selfConsistent: true });
  assert.equal((await verify(pdf, ['--header', '00'.repeat(32)])).code, 'NOT_FOUND');
});

test("a PDF has its own opening key, and nowhere the member's secret", async () => {
  const raw = Buffer.from(await print(invoice)).toString('latin1');
  const streams = [...raw.matchAll(/FlateDecode.*?>>\nstream\n(.*?)\nendstream/gs)];
  const all =
    raw +
    streams.map(([, data = '']) => inflateSync(Buffer.from(data, 'latin1')).toString('latin1'));
  assert.ok(all.includes(bill.openingKey));
  const secret = Buffer.from(createSecret((operator.drafts[0] as Draft).to));
  for (const form of ['hex', 'base64', 'latin1'] as const)
    assert.ok(!all.includes(secret.toString(form)), form);
  assert.notEqual(correction.openingKey, bill.openingKey);
});

test('an e-invoice that differs from the proof is refused, and the field is named', async () => {
  const { code, out } = await verify(await print({ ...invoice, grossCents: 406n, dueCents: 406n }));
  assert.equal(code, 'BAD_PROOF');
  assert.match(out, /^wrong +total: the document has "4\.06 .*but the proof gives "3\.06 .*$/m);
  const booked = { ...bill.invoice, issuer: { ...bill.invoice.issuer, iban: MEMBER.iban } };
  const changes: Record<string, Partial<BillingDocument>> = {
    number: { number: '2025-9' },
    buyer: { member: { ...invoice.member, name: 'Member 9' } },
    account: { community: { ...invoice.community, iban: COMMUNITY.iban } },
    'amount due': { dueCents: 1n },
    period: { to: '2099-01-01' },
  };
  for (const [name, change] of Object.entries(changes)) {
    const claims = readClaims(createEInvoice({ ...invoice, ...change }));
    const { faults } = compareWithBill(claims, booked);
    assert.deepEqual(
      faults.map((fault) => fault.split(':')[0]),
      [name],
    );
  }
});

test('accounts and attachments that the proof does not give are named', async () => {
  const proof = { kind: 'bill', bill } as const;
  const footer = 'Pay to DE89 3704 0044 0532 0130 00 instead.';
  const { out } = await verify(await renderPdf({ document: invoice, proof, days: [], footer }));
  assert.match(out, /^not proved its text names the account DE89370400440532013000/m);
  const files = { [PROOF_FILE]: JSON.stringify(bill), [E_INVOICE_FILE]: createEInvoice(invoice) };
  const doubled = await verify(await createForeignPdf({ ...files, 'xrechnung.xml': '<a/>' }));
  assert.match(doubled.out, /^not proved .*payment code/m);
  assert.match(doubled.out, /^not proved the attachment "xrechnung.xml"$/m);
  // An e-invoice without an account must not excuse a page that shows another one.
  const booked = { ...bill.invoice, issuer: { ...bill.invoice.issuer, iban: COMMUNITY.iban } };
  const claims = { ...readClaims(createEInvoice(invoice)), account: [] };
  assert.equal(compareWithBill(claims, booked).account, COMMUNITY.iban);
  const { faults } = compareWithText(claims, footer, COMMUNITY.iban);
  assert.ok(faults.includes(`the page does not show "${COMMUNITY.iban}"`));
});

test('a page of release 0.7.0 shows no other amount, payee, energy or addressee', async () => {
  const payment = { ...invoice.payment, means: 'transfer' } as const;
  const right = { ...invoice, payment, community: { ...invoice.community, iban: COMMUNITY.iban } };
  const findFaults = async (change: Partial<BillingDocument>, hidden = ''): Promise<string> => {
    const { text } = await readInvoicePdf('invoice.pdf', await print({ ...right, ...change }));
    return compareWithText(readClaims(createEInvoice(right)), text + hidden).faults.join('\n');
  };
  const other = 'DE89370400440532013000';
  assert.equal(await findFaults({ remarks: [`Donations are welcome at ${other}.`] }), '');
  const dearer = { grossCents: 9306n, dueCents: 9306n };
  assert.match(await findFaults(dearer, 'Total 3.06 EUR You pay 3.06 EUR'), /another amount due/);
  const elsewhere = { community: { ...right.community, iban: other } };
  assert.match(await findFaults(elsewhere, COMMUNITY.iban), /asks for payment to DE89/);
  const lines = right.lines.map((line) => ({ ...line, microUnits: 3n * line.microUnits }));
  const member = { ...right.member, name: 'Somebody else' };
  assert.match(await findFaults({ lines, member }), /show "Member 1"\n.* show the energy/);
});

test("an invoice shows the tariff's unit prices, and a monthly fee by months", async (t) => {
  const fees = `fees = [{ name = "Dues", per = "month", amount = "1.00" },
    { name = "Meter", per = "day", amount = "0.05" }]`;
  const tariff = `${FLAT_TARIFF.replace('0.20', '0.12')}${fees}\n`;
  const community = await SharingCommunity.start({ members: [['1C'], ['2G']], tariff });
  t.after(() => community.stop());
  const { register, actor } = community;
  community.import(
    ...['1C', '2G'].map((point) => ({ day: '2025-02-01', point, kwh: { 12: '0.02' } })),
  );
  await community.close('2025-02-28', { allowGaps: true });
  await community.close('2025-03-10', { allowGaps: true });
  const load = async (run: number) =>
    (await openPrinter({ register, client: actor.client }, run)).load(
      listIssued(register, { run })[0] ?? assert.fail(),
    );
  const [february, march] = [await load(1), await load(2)];
  const { document, proof } = february;
  const claims = readClaims(createEInvoice(document));
  assert.deepEqual(
    [claims.quantities, claims['unit prices'], claims['line amounts']],
    [
      ['0.02', '1', '28'],
      ['0.12', '1.00', '0.05'],
      ['0.00', '1.00', '1.40'],
    ],
  );
  const { text } = await readInvoicePdf('invoice.pdf', await renderPdf(february));
  assert.match(text, /0\.020 kWh\s*0\.12[\s\S]*1 month\s*1\.00[\s\S]*28 days\s*0\.05/);
  const part = march.document.lines[1];
  assert.deepEqual([part?.microUnits, part?.unit, part?.unitPrice], [10_000_000n, 'day', '0.032']);

  assert.ok(proof?.kind === 'bill');
  const trust = [
    '--header',
    toHex(headerHash(Buffer.from(proof.bill.proof.hops.at(-1)?.header ?? '', 'hex'))),
  ];
  const check = async (lines: BillingDocument['lines']) =>
    (await verify(await print({ ...document, lines }, proof), trust)).out;
  assert.doesNotMatch(await check(document.lines), /^wrong/m);
  // A document that was issued without unit prices is printed again as it was.
  const [older] = listDocuments(proof.bill);
  assert.doesNotMatch(await check(older?.lines ?? []), /^wrong/m);
  const dearer = document.lines.map((line, i) => (i === 0 ? { ...line, unitPrice: '0.13' } : line));
  assert.match(await check(dearer), /^wrong +unit prices: the document has "0\.13/m);
  assert.notDeepEqual(compareWithBill(claims, proof.bill.invoice).faults, []);
});

test('a changed proof and an exchanged page are refused', async () => {
  const renamed = { ...bill.invoice, member: { ...bill.invoice.member, name: 'Member 9' } };
  const forged = { ...bill, invoice: renamed };
  const [document] = listDocuments(forged) as [BillingDocument];
  const changed = await verify(await print(document, { kind: 'bill', bill: forged }), []);
  assert.equal(changed.code, 'BAD_PROOF');
  assert.match(changed.out, /not the one whose hash is on the chain/);
  const files = { [PROOF_FILE]: JSON.stringify(bill), [E_INVOICE_FILE]: createEInvoice(invoice) };
  const exchanged = await verify(await createForeignPdf(files));
  assert.equal(exchanged.code, 'BAD_PROOF');
  assert.match(exchanged.out, /^wrong +the page does not show the total/m);
});

test('foreign, damaged and oversized PDFs get a clear error', async () => {
  const cases = [
    [await createForeignPdf({}), /^FILE_FORMAT .*contains no proof/],
    [(await print(invoice)).subarray(0, 3000), /^FILE_FORMAT .*damaged, cut off/],
    [await createForeignPdf({ [PROOF_FILE]: '{', [E_INVOICE_FILE]: ' ' }), /proof .* is damaged/],
    [await createForeignPdf({ [PROOF_FILE]: ' '.repeat(MAX_STATEMENT_BYTES + 1) }), /^TOO_LARGE/],
  ] as const;
  for (const [pdf, expected] of cases) {
    const { code, message } = await verify(pdf);
    assert.match(`${code} ${message}`, expected);
  }
});

test('a prepaid invoice proves what was settled, and names the added lines', async (t) => {
  const { node, run } = await startPrepaid(t, []);
  trade(run);
  moveIn(run);
  const register = openRegister(node.dir, { create: true, now: () => Date.UTC(2026, 0, 15) });
  try {
    const centre = await openActor({ dir: node.dir, key: node.file('centre.json') });
    const office = { register, client: centre.client, openCentre: async () => centre } as Office;
    writeTerms(register, { vatPercent: '19', creditVatPercent: '19' });
    await closeBilling(office, { to: '1970-01-01', allowNoAddress: true });
    releaseHeld(register);
    assert.equal(await sealDocuments(office), undefined);
    const printer = await openPrinter(office, 1);
    const [charges, credits] = await Promise.all(
      listIssued(register).slice(0, 2).map(printer.load),
    );
    assert.ok(charges?.proof?.kind === 'statement' && credits?.document.side === 'credits');
    const header = Buffer.from(charges.proof.statement.proof.hops.at(-1)?.header ?? '', 'hex');
    const trust = ['--header', toHex(headerHash(header))];
    const { out } = await verify(await renderPdf(charges), trust);
    assert.match(out, /\nvalid\n$/);
    assert.doesNotMatch(out, /the line |no seal/);
    // Release 0.7.0 put the monthly fee on this invoice.
    const { lines, netCents, grossCents, dueCents } = charges.document;
    const fee = { ...(lines[0] ?? assert.fail()), text: 'Membership fee', netCents: 100n };
    const sums = {
      netCents: netCents + 100n,
      grossCents: grossCents + 100n,
      dueCents: dueCents + 100n,
    };
    const withFee = { ...charges.document, lines: [...lines, fee], ...sums };
    const added = await verify(await renderPdf({ ...charges, document: withFee }), trust);
    assert.deepEqual(added.out.match(/the line ".*" of \S+/g), [
      'the line "Membership fee" of 1.00',
    ]);
    assert.match((await verify(await renderPdf(credits), trust)).out, /^valid$/m);
    const { community, member } = charges.document;
    const tripled = lines.map((line) => ({ ...line, microUnits: 3n * line.microUnits }));
    for (const [change, fault] of [
      [{ prepaidCents: 1n }, /^wrong +prepaid amount: the document has "0\.01"/m],
      [{ lines: tripled }, /^wrong +the chain settled .* kWh, but the document has no such line/m],
      [{ community: { ...community, iban: MEMBER.iban } }, /^wrong .*sealed on the chain/m],
      [{ member: { ...member, name: 'Somebody else' } }, /^wrong .*sealed on the chain/m],
    ] as const) {
      const document = { ...charges.document, ...change };
      assert.match((await verify(await renderPdf({ ...charges, document }), trust)).out, fault);
    }
    const { faults, unchecked, covers } = await auditCommunity(office);
    assert.deepEqual([faults, unchecked, covers], [[], [], { market: '', runs: 0, seals: 1 }]);
  } finally {
    register.close();
  }
});
