// The web UI of a chain whose only market is `sharing`, in a real browser: it checks a bill, and
// no view fails or shows figures that the chain does not have.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { Community } from '../../home/test/community.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import type { Bill } from '../../bills/src/sharing/bill.js';
import { renderBill } from '../../bills/src/sharing/page.js';
import { stillTiming } from '../../rpc/test/server/fixture.js';
import { GENESIS, Operator } from '../../bills/test/operator.js';
import type { Printable } from '../../bills/src/document/model.js';
import { changeDocument, SealedCommunity, swapPage } from '../../cli/test/sealedCommunity.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';

test('the browser verifies a sharing bill by itself', { skip: noBrowser }, async (t) => {
  const operator = new Operator().close();
  const [bill] = (await operator.issue(operator.drafts.slice(0, 1), 123n)) as [Bill];
  const view = Object.assign(operator.view, { genesisText: () => JSON.stringify(GENESIS) });
  view.block(BigInt(Date.now()));
  const rpc = await createRpcServer({
    ...served(view),
    tokens: [
      { token: 'member', scopes: ['read'] },
      { token: 'operator', scopes: ['read', 'operate'] },
    ],
    timing: stillTiming(),
  });
  const [url, browser] = await Promise.all([rpc.listen(), openBrowser()]);
  t.after(() => browser.close().then(rpc.close));
  const tab = await browser.newPage({ locale: 'en' });
  const problems: string[] = [];
  tab.on('pageerror', (error) => problems.push(String(error)));
  tab.on('request', (request) => {
    if (request.postData()?.includes(bill.openingKey)) problems.push('the bill left the browser');
  });

  await tab.goto(`${url}/#token=member`);
  for (const name of ['Market', 'Community']) {
    await tab.getByRole('link', { name, exact: true }).click();
    await tab.getByText('each member receives a bill afterwards').waitFor();
    assert.doesNotMatch(await tab.locator('main').innerText(), /kWh|settled|readings/);
  }
  await tab.getByRole('link', { name: 'Check a bill' }).click();
  const choose = async (text: string, expected: string): Promise<string> => {
    const file = { name: 'bill.html', mimeType: 'text/html', buffer: Buffer.from(text) };
    await tab.locator('input[type=file]').setInputFiles(file);
    const status = tab.getByRole('status').filter({ hasText: expected });
    return status.innerText();
  };
  const html = renderBill(bill, 'de');
  assert.match(
    await choose(html, 'This bill is valid.'),
    /Member 1, .*3\.06 EUR[\s\S]*not checked/,
  );
  const values = bill.values.map((one) => ({ ...one, metered: one.metered.replace('0', '7') }));
  assert.match(
    await choose(JSON.stringify({ ...bill, values }), 'This bill is not valid.'),
    /2025-03-29: the values and settings of AT\w+ \(consumption\) open no commitment/,
  );
  await choose(html.slice(0, -2000), 'cut off or damaged');

  const german = await browser.newPage({ locale: 'de' });
  await german.goto(`${url}/#token=member`);
  await german.getByRole('link', { name: 'Eine Rechnung prüfen' }).click();
  const buffer = Buffer.from(JSON.stringify({ ...bill, values }));
  const changed = { name: 'bill.json', mimeType: 'application/json', buffer };
  await german.locator('input[type=file]').setInputFiles(changed);
  await german.getByRole('status').getByText('(Verbrauch) passen zu keinem').first().waitFor();

  await tab.goto(`${url}/#token=operator&view=operate`);
  await tab.getByRole('heading', { level: 1 }).waitFor();
  assert.deepEqual(problems, []);
});

test('the browser draws a dropped PDF again, with the verdicts of the command', {
  skip: noBrowser,
}, async (t) => {
  const community = await SealedCommunity.start('zh');
  const { base } = community;
  const { view } = base.node;
  const [invoice] = (await community.print(1)) as [Printable];
  view.block(view.chainNowMs());
  const browser = await openBrowser();
  t.after(() => browser.close().then(() => base.stop()));
  const tab = await browser.newPage({ locale: 'en' });
  const problems: string[] = [];
  tab.on('pageerror', (error) => problems.push(String(error)));
  tab.on('request', (request) => {
    if (/Member 1|%PDF/.test(request.postData() ?? '')) problems.push('the PDF left the browser');
  });
  await tab.goto(`${community.rpc[1]}/#token=T&view=bill`);
  const choose = async (pdf: Uint8Array, expected: string): Promise<string> => {
    const file = { name: 'invoice.pdf', mimeType: 'application/pdf', buffer: Buffer.from(pdf) };
    await tab.locator('input[type=file]').setInputFiles(file);
    return tab.getByRole('status').filter({ hasText: expected }).innerText();
  };
  const pdf = await renderPdf(invoice);
  assert.match(
    await choose(pdf, 'This bill is valid.'),
    /Member 1: 18\.67 EUR .*AT6119[\s\S]*holds it too[\s\S]*Nobody has signed an audit/,
  );
  const dearer = await renderPdf(changeDocument(invoice, { dueCents: 9000n }));
  assert.match(await choose(await swapPage(dearer, pdf), 'not valid'), /page is not the one/);
  const unsealed = await renderPdf({ ...invoice, seal: undefined });
  assert.match(await choose(unsealed, 'only partly verified'), /has no seal/);
  await choose(pdf.subarray(0, -1), 'This PDF proves nothing');
  assert.deepEqual(problems, []);
});

test("a home's page asks for no money", { skip: noBrowser }, async (t) => {
  const meter = { number: '000000000001', publicKey: toHex(person('ann meter').key) };
  const connection = { pMaxImport: '17', pMaxExport: '17', meter };
  const accounts = [{ publicKey: toHex(person('ann').key), balance: '0', ...connection }];
  const change = { markets: [{ id: 'share', mechanism: 'sharing' }], accounts };
  const community = await Community.open({ homes: [], rate: 1, nodes: { v1: undefined }, change });
  const browser = await openBrowser();
  t.after(() => browser.close().then(() => community.close()));
  const dir = community.folder('ann', { uses: 0.1, makes: 0 });
  const { url = '' } = await community.start(dir);
  const link = linkTo({ url, token: readFileSync(homePaths(dir).token, 'utf8').trim() });
  for (const view of ['today', 'topup']) {
    const tab = await browser.newPage({ locale: 'en' });
    await tab.goto(`${link}&view=${view}`);
    await tab.getByText('each member receives a bill afterwards').waitFor();
    assert.doesNotMatch(await tab.locator('main').innerText(), /top (it )?up|trad(e|ing)/i);
  }
});
