// The verifier's HTML file in Chromium, from a disk and without a network: true and forged
// invoices, another community, a rewritten chain, and files that are no invoices.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, type TestContext, test } from 'node:test';
import { extractText } from 'unpdf';
import { formatFingerprint } from '../../bills/src/document/fingerprint.js';
import type { Printable } from '../../bills/src/document/model.js';
import { renderBill } from '../../bills/src/sharing/page.js';
import { NEWEST_TEMPLATE } from '../../bills/src/templates/versions.js';
import { listForgeries } from '../../cli/test/forgeries.js';
import {
  changeDocument,
  rewritePdf,
  SealedCommunity,
  TARIFF,
} from '../../cli/test/sealedCommunity.js';
import { formatRows, HOUR_MS } from '../../cli/test/sharingCommunity.js';
import { TestNode } from '../../cli/test/testNode.js';
import { fetchGenesisCopy } from '../../community/src/billing/genesisCopy.js';
import { openPrinter } from '../../community/src/billing/printable.js';
import { bookByHand } from '../../community/src/bank/manual.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { addFreeLine } from '../../community/src/fees/freeLines.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { publishTariff } from '../../community/src/sharing/publishPrices.js';
import { setUpSharing } from '../../community/src/sharing/setUp.js';
import { decodeBlock } from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { decodeTx, type Tx } from '../../core/src/tx.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { openClient } from '../../operator/src/connection/client.js';
import { VERIFIER_FILE } from '../../operator/src/installation.js';
import { testGenesis } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { findBarriers } from '../../test/e2e/everyView.js';
import { VerifierPage } from './verifierPage.js';

const skip = noBrowser;
const community = await SealedCommunity.start();
const { register, node, genesis } = community.base;
const browser = skip ? undefined : await openBrowser();
after(() => Promise.all([browser?.close(), community.base.stop()]));

const open = (t: TestContext, options?: Parameters<typeof VerifierPage.open>[2]) =>
  VerifierPage.open(t, browser ?? assert.fail(), options);

/** The first member's invoice of a run, as the operator's program prints it with that node. */
async function print(run: number, { dir } = node): Promise<Printable> {
  const printer = await openPrinter({ register, client: openClient({ dir }) }, run);
  return printer.load(listDocuments(register, { run, member: 1 })[0] ?? assert.fail());
}

/** An invoice is paid before the next, because arrears are only partly verified. */
async function billNextDay(run: number): Promise<Printable> {
  bookByHand(register, { number: `${run - 1}-0001`, kind: 'cash' });
  await community.close(`2025-04-${String(run + 1).padStart(2, '0')}`);
  node.view.block(node.view.tip().timeMs + 10n);
  return print(run);
}

const invoices = [await print(1)];
for (let run = 2; run <= 15; run++) invoices.push(await billNextDay(run));
const invoice = (run: number): Printable => invoices[run - 1] ?? assert.fail();
const pdf = (run: number): Promise<Uint8Array> => renderPdf(invoice(run));

/** A browser that has checked the first invoice, and compared the fingerprint, some days ago. */
async function openAgain(t: TestContext, run = 1): Promise<VerifierPage> {
  const page = await open(t);
  await page.check(await pdf(run));
  await page.confirmFingerprint();
  await page.tab.reload();
  return page;
}

/** The same transactions at the same times, signed again after a change to the first block. */
async function rewriteChain(t: TestContext): Promise<TestNode> {
  const twin = await TestNode.start({ genesis, modules: [], keys: [] });
  t.after(() => twin.stop());
  const { view } = node;
  for (let height = 1n; height <= view.tip().height; height++) {
    const { head, txs } = decodeBlock(view.blockBytes(height) ?? assert.fail()) ?? assert.fail();
    const decoded = txs.map((bytes) => decodeTx(view.chain.chainId, bytes) as Tx);
    twin.view.block(height === 1n ? head.time - 1n : head.time, decoded);
  }
  return twin;
}

test('an invoice is verified alone, and is valid once the fingerprint is compared', {
  skip,
}, async (t) => {
  const page = await open(t);
  const [first] = await page.check(await pdf(1));
  assert.equal(first?.status, 'validIfCompared');
  assert.match(first.text, /1-0001 was issued on .* over 18\.67\sEUR\./);
  assert.match(first.text, /Not checked\s+Whether this is your community/);
  assert.match(first.text, /Whether it was cancelled or paid after this file was made/);
  assert.doesNotMatch(first.text, /you pay/i);
  const fingerprint = formatFingerprint(toHex(node.view.chain.chainId));
  assert.equal(await page.tab.locator('.fingerprint').innerText(), fingerprint);
  await page.confirmFingerprint();
  assert.equal((await page.read())[0]?.status, 'valid');

  await page.tab.reload();
  assert.equal(await page.tab.locator('.fingerprint').innerText(), fingerprint);
  const [next] = await page.check(await pdf(2));
  assert.equal(next?.status, 'valid');
  assert.match(next.text, /shares one unbroken history with invoice 1-0001\./);
  const stored = await page.tab.evaluate('JSON.stringify(localStorage)');
  assert.doesNotMatch(String(stored), /Member 1|18\.67/);
});

test("each forgery of the manual's table gets the table's verdict", { skip }, async (t) => {
  const page = await openAgain(t);
  for (const [what, [verdict], files] of listForgeries(invoice(1), await pdf(1))) {
    const statuses = await page.checkStatuses(
      ...(await Promise.all(files.map(([make]) => make()))),
    );
    const expected = verdict === 'not valid' ? 'invalid' : 'partly-verified';
    assert.deepEqual(new Set(statuses), new Set([expected]), what);
  }
});

test('an invoice from a rewritten chain is refused, in either order', { skip }, async (t) => {
  const rewritten = await renderPdf(await print(3, await rewriteChain(t)));
  assert.equal((await community.verify(rewritten)).code, undefined, 'alone it is valid');

  const page = await openAgain(t);
  const [refused, known] = await page.check(rewritten, await pdf(1));
  assert.deepEqual([refused?.status, known?.status], ['rewritten', 'valid']);
  assert.match(refused?.text ?? '', /cannot come from the same history as invoice 1-0001/);
  await findBarriers(page.tab, 'a refused and a valid invoice');
  await page.tab.reload();
  assert.deepEqual(await page.checkStatuses(rewritten), ['rewritten']);
  await page.tab.getByRole('button', { name: 'accept the newer history' }).click();
  assert.equal((await page.read())[0]?.status, 'valid');
  await page.tab.reload();
  assert.deepEqual(await page.checkStatuses(await pdf(2)), ['rewritten']);

  const fresh = await open(t);
  const together = await fresh.checkStatuses(rewritten, await pdf(1));
  assert.deepEqual(together, ['rewritten', 'validIfCompared']);
});

test('a rewritten chain that hides its history is never valid', { skip }, async (t) => {
  const forged = await print(3, await rewriteChain(t));
  const seal = forged.seal ?? assert.fail();
  const page = await openAgain(t);
  for (const [hidden, status, text] of [
    [{ ancestors: [] }, 'partly-verified', /Their seals agree, but/],
    [{ ancestors: undefined, leaves: seal.leaves.slice(0, 1) }, 'partly-verified', /in common/],
    [{ ancestors: invoice(3).seal?.ancestors }, 'invalid', /do not lead to a record/],
  ] as const) {
    const [shown] = await page.check(await renderPdf({ ...forged, seal: { ...seal, ...hidden } }));
    assert.equal(shown?.status, status);
    assert.match(shown.text, text);
  }
});

test('another closing of the same months is refused', { skip }, async (t) => {
  const twin = await SealedCommunity.start();
  t.after(() => twin.base.stop());
  await twin.close('2025-04-03');
  const page = await openAgain(t);
  const [other] = await twin.print(2);
  assert.deepEqual(await page.checkStatuses(await renderPdf(other as Printable)), ['rewritten']);
  // A later invoice of the true chain is not at fault.
  assert.deepEqual(await page.checkStatuses(await pdf(4)), ['valid']);
});

test('eleven invoices may be skipped, and one between bridges a longer gap', {
  skip,
}, async (t) => {
  const page = await openAgain(t);
  const [far] = await page.check(await pdf(15));
  assert.equal(far?.status, 'partly-verified');
  assert.match(far.text, /history with invoice 1-0001: the files have no entry in common/);
  await page.check(await pdf(13));
  for (const { status, text } of await page.read()) {
    assert.equal(status, 'valid');
    assert.match(text, /unbroken history with invoice \S+ and 1 more\./);
  }
});

test('another fingerprint raises a warning, also under the same name', { skip }, async (t) => {
  const page = await openAgain(t);
  const other = JSON.stringify({ ...genesis, pools: { reward: '1' } });
  const [swapped, file] = await page.check(
    await renderPdf({ ...invoice(2), genesis: other }),
    other,
  );
  assert.deepEqual([swapped?.status, file?.status], ['invalid', 'otherCommunity']);

  const moved = await open(t);
  await moved.check(other);
  await moved.confirmFingerprint();
  await moved.tab.reload();
  assert.deepEqual(await moved.checkStatuses(await pdf(1)), ['otherCommunity']);
  await moved.tab.getByRole('heading', { name: 'Another fingerprint' }).waitFor();
  await moved.confirmFingerprint();
  assert.equal((await moved.read())[0]?.status, 'valid');
  assert.equal(await moved.tab.locator('[data-state=compared]').count(), 2);
});

test('an invoice carries no genesis file that names households or machines', async (t) => {
  const read = async (given: object): Promise<string | undefined> => {
    const own = await TestNode.start({ genesis: given, modules: [], keys: [] });
    t.after(() => own.stop());
    return fetchGenesisCopy({ register, client: openClient({ dir: own.dir }) });
  };
  const plain = testGenesis([]) as { validators: { publicKey: string }[] };
  assert.equal(await read(plain), JSON.stringify(plain));
  assert.equal(await read(testGenesis(['ann'])), undefined);
  const peer = { publicKey: plain.validators[0]?.publicKey, address: '/ip4/127.0.0.1/tcp/9000' };
  assert.equal(await read({ ...plain, peers: [peer] }), undefined);
});

test('a wrong file gets its cause', { skip }, async (t) => {
  const { proof } = invoice(1);
  const newer = await rewritePdf(await pdf(1), (one) =>
    one.head === `(${NEWEST_TEMPLATE})` ? { ...one, head: '(99)' } : one,
  );
  const cases = [
    ['', 'obstacle', /is empty/],
    [Uint8Array.of(0xff, 0xd8, 0xff), 'obstacle', /is not a PDF/],
    [renderBill(proof?.kind === 'bill' ? proof.bill : assert.fail()), 'obstacle', /a bill/],
    [JSON.stringify(genesis).slice(0, -9), 'obstacle', /genesis file is damaged/],
    [`%PDF-${' '.repeat(17 << 20)}`, 'obstacle', /larger than any invoice/],
    [newer, 'obstacle', /newer release/],
    [(await pdf(1)).subarray(0, -100), 'invalid', /saved again/],
    [await renderPdf({ ...invoice(1), genesis: '{}' }), 'invalid', /are damaged/],
  ] as const;
  const page = await open(t);
  const shown = await page.check(...cases.map(([file]) => file));
  for (const [i, [, status, text]] of cases.entries()) {
    assert.equal(shown[i]?.status, status, String(text));
    assert.match(shown[i].text, text);
  }
  assert.equal(await page.tab.locator('.fingerprint').count(), 0);
});

test('a download is compared with the invoices, in either order', { skip }, async (t) => {
  const createDownload = (noon: string): string =>
    formatRows([{ day: '2025-04-02', point: '1C', kwh: { 12: noon } }], HOUR_MS);
  const page = await openAgain(t);
  const [alone] = await page.check(createDownload('50'));
  assert.match(alone?.text ?? '', /^Meter values read[\s\S]*Nothing was compared yet/);
  const [agreeing, other] = await page.check(await pdf(1), await pdf(2));
  assert.deepEqual([agreeing?.status, other?.status], ['valid', 'valid']);
  assert.match(agreeing?.text ?? '', /1C \(consumption\) agrees with your file in 24 of 48/);
  assert.doesNotMatch(other?.text ?? '', /your file/);
  await page.check(createDownload('25'));
  const [download, differing] = await page.read();
  assert.match(download?.text ?? '', /compared with one invoice/);
  assert.equal(differing?.status, 'differs');
  assert.match(differing.text, /once, first at .* 12:00: the invoice has 50 kWh, and your file 25/);
});

test("the page reads each profile's sample, in any format and code page", { skip }, async (t) => {
  const folder = 'formats/profiles/meters';
  const names = readdirSync(folder).filter((name) => !name.endsWith('.toml'));
  assert.ok(names.some((name) => name.endsWith('.xlsx')));
  const rows = formatRows([{ day: '2025-04-02', point: 'Zähler € 1C', kwh: {} }], HOUR_MS);
  const western = Buffer.from(rows.replaceAll('€', '\x80'), 'latin1');
  const page = await open(t);
  const shown = await page.check(western, ...names.map((one) => readFileSync(`${folder}/${one}`)));
  const refused = shown.flatMap(({ status, text }, i) =>
    status === 'download' ? [] : [`${names[i - 1]}: ${text}`],
  );
  assert.deepEqual(refused, []);
});

test('a dropped invoice gets its verdict in German and in Chinese', { skip }, async (t) => {
  const page = await open(t, { locale: 'de' });
  const { tab } = page;
  await tab.getByRole('heading', { name: 'Rechnung prüfen' }).waitFor();
  await tab.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.of(${await pdf(1)})], '<b>.pdf'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }`);
  const verdict = await tab.locator('.verdict').innerText();
  assert.match(
    verdict,
    /^Gültig, wenn[\s\S]*<b>\.pdf[\s\S]*18,67\sEUR ausgestellt[\s\S]*storniert/,
  );
  await tab.getByRole('combobox').selectOption('zh');
  await tab.locator('.verdict').getByText('单据是否已被冲销或已付款').waitFor();
  assert.doesNotMatch(await tab.locator('.verdict').innerText(), /Gültig|Whether/);
});

test('the foot of an invoice lets it go to the accountant, and names no file', async () => {
  const { text } = await extractText(new Uint8Array(await pdf(1)), { mergePages: true });
  assert.match(text, /Pass it to your accountant unchanged/);
  assert.doesNotMatch(text, /private|\.html/);
});

test('without storage the page says so, and compares what is dropped', { skip }, async (t) => {
  const script = `Object.defineProperty(window, 'localStorage', {
    get() { throw new DOMException('', 'SecurityError'); } })`;
  const page = await open(t, { script });
  await page.tab.getByText('This browser cannot store').waitFor();
  await page.check(await pdf(2));
  assert.match((await page.check(await pdf(1)))[0]?.text ?? '', /history with invoice 2-0001\./);
});

test('on a web space, its policy stops every request', { skip }, async (t) => {
  const paths: (string | undefined)[] = [];
  const server = createServer((request, response) => {
    paths.push(request.url);
    response.setHeader('content-type', 'text/html').end(readFileSync(VERIFIER_FILE));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const tab = await (browser ?? assert.fail()).newPage({ locale: 'en' });
  t.after(() => tab.close().then(() => server.close().closeAllConnections()));
  await tab.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/check.html`);
  const file = { name: 'a.pdf', mimeType: 'application/pdf', buffer: Buffer.from(await pdf(1)) };
  await tab.locator('input[type=file]').setInputFiles(file);
  await tab.locator('[data-status=validIfCompared]').waitFor();
  assert.equal(await tab.evaluate("fetch('other').then(() => 'sent', () => 'stopped')"), 'stopped');
  assert.deepEqual(paths, ['/check.html']);
});

test('a German verdict has German figures, days and keys', { skip }, async (t) => {
  const { base, office } = community;
  await setUpSharing(register, office.client, { key: 'as-delivered', fallbackKey: 'dynamic' });
  const day = '2025-04-17';
  const kwh = { '1C': '38.889', '2C': '7.778', '2G': '70', '3C': '23.333' };
  for (const [point, noon] of Object.entries(kwh))
    base.import({ day, point, quantity: 'shared', kwh: { 12: noon } });
  const printable = await billNextDay(16);
  const forged = changeDocument(printable, { date: '2025-05-01', grossCents: 123n });
  const page = await open(t, { locale: 'de' });
  const [valid, invalid] = await page.check(await renderPdf(printable), await renderPdf(forged));
  assert.match(valid?.text ?? '', /1C hat 38,889 kWh, der Schlüssel „Nach Verbrauch“ ergibt/);
  assert.match(invalid?.text ?? '', /„1,23 \(Forderung\)“/);
  assert.match(invalid?.text ?? '', /„01\.05\.2025“/);
  assert.doesNotMatch(`${valid?.text} ${invalid?.text}`, /\d{4}-\d\d-\d\d|\d\.\d+ (kWh|EUR)/);
});

test('a raised price, an unproved line and another account are named', { skip }, async (t) => {
  const { base, office } = community;
  await setUpSharing(register, office.client, { key: 'dynamic' });
  writeCommunity(register, { iban: 'AT710000000000007000' });
  const moved = await renderPdf(await billNextDay(17));
  node.view.block(BigInt(Date.parse('2025-05-05')));
  const dearer = TARIFF.replace('2025-01-01', '2025-04-19').replace('0.20', '0.30');
  await publishTariff(register, base.actor, readTariffFile(base.write(dearer, 'toml')));
  addFreeLine(register, { member: 1, text: 'Key', cents: 500n, vatPpm: 0n });
  const raised = await renderPdf(await billNextDay(18));
  const page = await open(t, { locale: 'de' });
  await page.check(await pdf(15));
  await page.confirmFingerprint();
  await page.tab.reload();
  const [second, first] = await page.check(raised, moved);
  assert.deepEqual([first?.status, second?.status], ['otherAccount', 'raised']);
  assert.match(first?.text ?? '', /15-0001 nannte AT61 1904 3002 3457 3201, diese nennt AT71 0000/);
  for (const sentence of [
    /Nicht nachgewiesen: 5,00 EUR der Summe von 19,00 EUR\./,
    /Am 05\.05\.2025 .* netto 0,30 EUR statt 0,20 EUR\. .* kostet Sie 4,66 EUR\./,
    /In Rechnung 17-0001 war er 0,20*\sEUR, in dieser ist er 0,30*\sEUR/,
  ])
    assert.match(second?.text ?? '', sentence);
  assert.doesNotMatch(second?.text ?? '', /Bankkonto/);
  await findBarriers(page.tab, 'a raised price and another account');
});
