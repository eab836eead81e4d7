// What the PDF of a document shows and embeds, as another library reads it back.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import jpeg from 'jpeg-js';
import { PNG } from 'pngjs';
import { extractText, getDocumentProxy } from 'unpdf';
import { readClaims } from '../src/invoicePdf/claims.js';
import { listDefects } from '../src/invoicePdf/defects.js';
import { checkLogo, MAX_LOGO_BYTES } from '../src/invoicePdf/logo.js';
import { createEpcPayload, createSwissBill } from '../src/invoicePdf/v2/paymentCode.js';
import { priceLine } from '../src/invoicePdf/v2/presentation.js';
import { renderPdf } from '../src/invoicePdf/render.js';
import type { BillingDocument } from '../../bills/src/document/model.js';
import {
  createEInvoice,
  CASES,
  COMMUNITY,
  createDocument,
  createLine,
  createLogo,
  createPrintable,
  INVALID_CASES,
  MEMBER,
} from './printables.js';

async function readBack(changes: Partial<BillingDocument>) {
  const pdf = await getDocumentProxy(new Uint8Array(await renderPdf(createPrintable(changes))));
  const pages = (await extractText(pdf)).text.map((page) => page.replace(/\s+/g, ' '));
  const files = [...((await pdf.getAttachments())?.keys() ?? [])];
  return { pages, text: pages.join(' '), files };
}

test('each kind of document has its title, type code, seller and a positive total', async () => {
  const kinds = [
    ['invoice', 'Rechnung Sie zahlen 22,90 EUR', '380', COMMUNITY.name, '22.90'],
    ['correction', 'Nachberechnung Sie zahlen 0,58 EUR', '380', COMMUNITY.name, '0.58'],
    ['creditNote', 'Rechnungskorrektur Sie erhalten 0,58 EUR', '381', COMMUNITY.name, '0.58'],
    ['liable', 'Gutschrift Sie erhalten 14,48 EUR', '389', MEMBER.name, '14.48'],
    ['selfBilledMore', 'Gutschrift (Korrektur) Sie erhalten 0,36', '389', MEMBER.name, '0.36'],
    ['selfBilledLess', 'Gutschrift (Korrektur) Sie zahlen 0,36', '261', MEMBER.name, '0.36'],
  ] as const;
  for (const [name, title, ...expected] of kinds) {
    const { text } = await readBack({ ...CASES[name], language: 'de' });
    assert.ok(text.includes(title), text);
    const { type, seller, total } = readClaims(createEInvoice(createDocument(CASES[name])));
    assert.deepEqual([...type, ...seller, ...total], expected);
  }
});

test('the page gives the reason for no VAT, the debit, arrears, chart and saving', async () => {
  const expected = [
    ['small', /scheme for small businesses/],
    ['reverseCharge', /Self-billing.*Reverse charge/],
    ['private', /supplied by a private person.*We will transfer 12\.81 EUR to you/],
    ['prepaid', /Settled through your balance −18\.90 Remaining amount 0\.00 EUR/],
    ['debit', /collect 22\.90 EUR .* on 18 May 2026.*M1 of 9 January 2026.*AT61ZZZ.*19\.99 EUR/],
    ['invoice', /From the community 142\.2 kWh \(48 %\).*kWh per day.*You saved 11\.40 EUR/],
  ] as const;
  for (const [name, pattern] of expected) assert.match((await readBack(CASES[name])).text, pattern);
});

test('a fee is printed like any other line', async () => {
  const { lines } = createDocument({});
  const fees = lines.map((line) => ({ ...line, source: 'fees' as const }));
  for (const language of ['en', 'de', 'zh'] as const)
    assert.equal(
      (await readBack({ language, lines: fees })).text,
      (await readBack({ language, lines })).text,
    );
});

test('a preview is marked, and can be neither paid nor booked', async () => {
  const { text, files } = await readBack({ number: '' });
  assert.match(text, /Preview: Invoice/);
  assert.doesNotMatch(text, /Scan to pay|RF18/);
  assert.deepEqual(files, []);
  assert.deepEqual((await readBack({})).files, ['factur-x.xml']);
});

test('names stay text in any script, and a character without a glyph is named', async () => {
  const name = '<b>&"=1+1 &lt; {amount} 3x4';
  const member = { ...MEMBER, name, address: 'Łódź Ελένη Иван\n张喆 陳\n한\u0007' };
  for (const language of ['en', 'zh'] as const) {
    const { text } = await readBack({ member, language });
    assert.ok(text.includes(`${name} Łódź Ελένη Иван 张喆 陳 [U+D55C][U+0007]`), text);
    assert.equal(text.split('[U+').length, 3, 'the fonts have all of our own words');
  }
  const claims = readClaims(createEInvoice(createDocument({ member })));
  assert.deepEqual(claims.buyer, [name]);
  assert.equal(claims["buyer's address"].at(-1), '한\ufffd');
});

test('many lines continue on further pages below the same column titles', async () => {
  const lines = Array.from({ length: 40 }, (_, i) => createLine({ text: `Line ${i}.` }));
  const { pages, text } = await readBack({ lines });
  for (const line of lines) assert.ok(text.includes(line.text));
  assert.match(pages[1] ?? '', /^Item Quantity.*Page 2 of 3/);
});

test('the same input gives the same bytes, whatever was printed before and when', async (t) => {
  const printable = { ...createPrintable({ language: 'zh' }), logo: PNG.sync.write(createLogo()) };
  const first = await renderPdf(printable);
  await renderPdf(createPrintable(CASES.swiss));
  t.mock.timers.enable({ apis: ['Date'], now: 0 });
  assert.deepEqual(await renderPdf(printable), first);
});

test('a unit price is never negative, and gives the amount of its line', () => {
  const price = (microUnits: bigint, netCents: bigint): string =>
    Object.values(priceLine(createLine({ microUnits, netCents }), 1n)).join(' ');
  assert.equal(price(142_318_000n, 1_708n), '142318000 kWh 0.12 1708');
  assert.equal(price(30_000_000n, -200n), '-30000000 kWh 0.0667 -200');
  assert.equal(price(0n, -5n), '-1000000 piece 0.05 -5');
});

test('only a transfer in euros has an EPC code, and a name cannot shift its fields', () => {
  const community = { ...COMMUNITY, name: 'Community\nDE00' };
  assert.equal(
    createEpcPayload(createDocument({ community })),
    `BCD\n002\n1\nSCT\n\nCommunity DE00\n${COMMUNITY.iban}\nEUR22.90\n\nRF18539007547034`,
  );
  for (const changes of [CASES.debit, CASES.private, CASES.prepaid, { currency: 'CNY' }])
    assert.equal(createEpcPayload(createDocument(changes)), undefined);
});

test("the account's holder is the payee, and the community stays the issuer", async () => {
  const { text } = await readBack({ community: { ...COMMUNITY, holder: 'Holder 1' } });
  assert.ok(text.startsWith(COMMUNITY.name), text);
  assert.match(text, /Holder 1 IBAN/);
  const community = { ...CASES.swiss.community, holder: 'Holder 1' };
  assert.match((await readBack({ ...CASES.swiss, community })).text, /Payment part.*Holder 1/);
});

test('a Swiss account gets a QR bill if the address and the IBAN allow one', async () => {
  const slip = /Payment part.*CHF 18\.46.*Street 1a 8000 Zürich.*Payable by Member 1/;
  assert.match((await readBack(CASES.swiss)).text, slip);
  const member = { ...MEMBER, name: '张' };
  assert.match((await readBack({ ...CASES.swiss, member })).text, /Payable by \(name\/address\)/);
  for (const change of [{ address: 'Street 1' }, { iban: 'CH4431999123000889012' }]) {
    const community = { ...CASES.swiss.community, ...change };
    const document = createDocument({ ...CASES.swiss, community });
    assert.equal(createSwissBill(document), undefined);
    assert.deepEqual(listDefects([document]), ['iban' in change ? 'qrIban' : 'swissAddress']);
  }
});

test('the operator is told of an e-invoice that lacks a country or VAT number', () => {
  assert.deepEqual(listDefects(Object.values(CASES).map(createDocument)), []);
  for (const changes of Object.values(INVALID_CASES))
    assert.deepEqual(listDefects([createDocument(changes)]), ['invalidEInvoice']);
});

test('a logo is an intact PNG or JPEG of limited size', async () => {
  const [png, jpg] = [PNG.sync.write(createLogo()), jpeg.encode(createLogo()).data];
  for (const logo of [png, jpg]) {
    checkLogo(logo);
    const pdf = Buffer.from(await renderPdf({ ...createPrintable(), logo }));
    assert.ok(pdf.includes('/Subtype /Image'));
    assert.throws(() => checkLogo(logo.subarray(0, -200)), { code: 'FILE_FORMAT' });
  }
  const [flipped, huge] = [Buffer.from(png), Buffer.from(png)];
  flipped.writeUInt8(flipped.readUInt8(100) ^ 1, 100);
  huge.writeUInt32BE(1_000_000, 16);
  for (const logo of [flipped, Buffer.from('<svg/>'), Buffer.alloc(0), png.subarray(0, 10)])
    assert.throws(() => checkLogo(logo), { code: 'FILE_FORMAT' });
  for (const logo of [huge, Buffer.alloc(MAX_LOGO_BYTES + 1)])
    assert.throws(() => checkLogo(logo), { code: 'TOO_LARGE' });
});
