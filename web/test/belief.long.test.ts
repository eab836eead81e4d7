// The page between a node and a liar, in a real browser: what does not follow from what the
// validators signed is named, before there is another block, and another node is asked.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Browser, Page as Tab } from 'playwright-core';
import { checkEvidence, evidence } from '../../client/src/verify/evidence.js';
import { profileOf } from '../../rpc/src/methods/leaves/account.js';
import { leavesAt } from '../../rpc/src/methods/read.js';
import { served } from '../../rpc/src/methods/serve.js';
import { asksOf } from '../../rpc/test/methods/asks.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { contractIdOf } from '../../core/src/listing.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { FakeView } from '../../node/test/fakeView.js';
import { Page } from '../../rpc/src/server/page.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { stillTiming } from '../../rpc/test/server/fixture.js';
import { TRADES } from '../../state/src/schema.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { bundleDesk } from '../../tools/bundleWeb.js';
import { ALTERATIONS, type Reply } from './alterations.js';

/** Of the trades below. */
const AGE_MS = 2_500_000;
/** Who serves the page; it says so by the token of its link. */
const SERVERS = ['honest', 'liar', 'home'] as const;
const LIES = Object.entries(ALTERATIONS);

const genesis = {
  ...cleanGenesis({ consensus: { maxIdleMs: 3_600_000 } }),
  clock: { wallStartMs: Date.now() - AGE_MS, chainStartMs: 0, rate: 1 },
};
const view = new FakeView(genesis);
const run = new CleanRun({}, view);
run.trade(1n, [{ seller: 'sun', buyer: 'shade', wh: 5000n }]);
run.deliver(1n, { sun: [0n, 5000n], shade: [5000n, 0n] });
// What is in the newest block is proved by the next one.
run.now();
const account = printAccount(run.id('sun'));
const [trade] = view.world().entries(TRADES);
/** The newest change of its money. */
const [entry] = asksOf(view).account_journal({ account: run.id('sun') }).entries;
const { place } = present(entry, 'a payment');
const QUESTIONS: Readonly<Record<string, object>> = {
  account_get: { account },
  account_orders: { account },
  meter_readings: { meter: account },
  market_settlement: { market: 'spot', period: '1', account },
  contract_get: { id: toHex(contractIdOf(view.chain.chainId, present(trade, 'a trade').key)) },
};

const dir = mkdtempSync(join(tmpdir(), 'busbar-desk-'));
const ends: (() => unknown)[] = [() => rmSync(dir, { recursive: true })];
let browser: Browser;
let liar: string;
let node: string;

const textOf = async (request: IncomingMessage): Promise<string> => {
  let text = '';
  for await (const part of request) text += part;
  return text;
};

const lie = (place: number, method: string, reply: Reply): void => {
  const [, { of, alter }] = LIES[place] ?? ['', { of: '', alter: () => undefined }];
  if (method === of) alter(reply.result as never, reply);
};

/** Nodes that were named to the home. */
const blamed: string[] = [];

/**
 * A home that has a node for each lie, and an honest one behind them. It goes to the next one when
 * the page says so; then there is a new block, too, whose header and leaves have to be asked for.
 */
function atHome(method: string, params: { readonly node?: string }, reply: Reply): void {
  if (method === 'my_blame') {
    blamed.push(params.node ?? '');
    run.now();
    delete reply.error;
    reply.result = { next: `v${blamed.length}` };
    return;
  }
  const toldBy = `v${blamed.length}`;
  lie(blamed.length, method, reply);
  if (reply.result) reply.result = { ...reply.result, toldBy };
  if (reply.error) reply.error.data = { ...reply.error.data, toldBy };
}

/** Passes questions on, and alters the answers. */
async function serve(page: Page, request: IncomingMessage, response: ServerResponse) {
  if (request.method !== 'POST') {
    const file = await page.at(request.url ?? '/', undefined);
    return response.writeHead(file?.status ?? 404, file?.headers).end(file?.body);
  }
  const { authorization = '' } = request.headers;
  const headers = { authorization, 'content-type': 'application/json' };
  const body = await textOf(request);
  const answer = await fetch(node, { method: 'POST', headers, body });
  const reply = (await answer.json()) as Reply;
  const { method, params } = JSON.parse(body) as { method: string; params: object };
  if (authorization.endsWith('home')) atHome(method, params, reply);
  if (authorization.endsWith('liar')) lie(LIES.length - 1, method, reply);
  return response.writeHead(200, headers).end(JSON.stringify(reply));
}

const listening = (server: Server): Promise<string> =>
  new Promise((resolve) =>
    server.listen(0, '127.0.0.1', () =>
      resolve(`http://127.0.0.1:${(server.address() as AddressInfo).port}`),
    ),
  );

before(async () => {
  if (noBrowser) return;
  const server = createServer((request, response) => void serve(page, request, response));
  liar = await listening(server);
  const rpc = await createRpcServer({
    ...served(Object.assign(view, { genesisText: () => JSON.stringify(genesis) })),
    tokens: SERVERS.map((token) => ({ token, scopes: ['read'], accounts: [account] })),
    origins: [liar],
    timing: stillTiming(),
  });
  node = await rpc.listen();
  ends.unshift(() => server.close(), rpc.close);
  const asking = fileURLToPath(new URL('page/asking.js', import.meta.url));
  await bundleDesk(asking, dir);
  const page = new Page([node], `${dir}/`);
  browser = await openBrowser();
  ends.unshift(() => browser.close());
});
after(async () => {
  for (const end of ends) await end();
});

/** The page with every question, from one of the servers. */
async function open(
  token: (typeof SERVERS)[number],
  chain = toHex(view.chain.chainId),
): Promise<Tab> {
  const tab = await browser.newPage({ locale: 'en-GB' });
  const ask = [
    ...Object.entries(QUESTIONS).map(([method, params]) => ({ method, params })),
    { place },
  ];
  const link = new URLSearchParams({
    ...{ token, chain },
    view: encodeURIComponent(JSON.stringify(ask)),
  });
  await tab.goto(`${liar}/#${link}`);
  return tab;
}

const allProved = async (tab: Tab): Promise<void> =>
  tab.locator('.seal.proved').nth(Object.keys(QUESTIONS).length).waitFor();

test('what an honest node tells is proved', { skip: noBrowser }, async () => {
  const tab = await open('honest');
  await allProved(tab);
  assert.equal(await tab.getByText('sent data that failed').count(), 0);
  await tab.getByRole('button', { name: 'Proved' }).first().click();
  await tab.getByText(`This figure comes from block ${view.tip().height}.`).waitFor();
  const [file] = await Promise.all([
    tab.waitForEvent('download'),
    tab.getByRole('button', { name: 'Save the proof' }).click(),
  ]);
  const proof = evidence.parse(JSON.parse(readFileSync(await file.path(), 'utf8')));
  const { chain, first } = homeChainOf(view.genesis);
  const known = { chain, genesis: first, now: BigInt(2 * AGE_MS) };
  const { answer } = await checkEvidence(proof, known);
  assert.deepEqual(answer, profileOf(leavesAt(view), run.id('sun')));
});

test('what was believed of an earlier chain accuses nobody', { skip: noBrowser }, async () => {
  const tab = await open('honest', 'ab'.repeat(32));
  await tab.getByText('sent data that failed').first().waitFor();
  const kept = JSON.stringify({ chain: 'ab'.repeat(32), isFirstUse: false, trusted: null });
  await tab.evaluate(`localStorage.setItem('busbar.believed', '${kept}')`);
  const link = new URL(tab.url());
  const view = encodeURIComponent(JSON.stringify([{ place }]));
  link.hash = new URLSearchParams({ token: 'honest', view }).toString();
  await tab.goto('about:blank');
  await tab.goto(link.href);
  await tab.locator('.seal.proved').waitFor();
  assert.equal(await tab.getByText('sent data that failed').count(), 0);
});

test('the page of a node that lies asks another one', { skip: noBrowser }, async () => {
  const tab = await open('liar');
  await tab.getByText(`${new URL(liar).host} sent data that failed`).waitFor();
  await tab.getByText('The page has switched to another node').waitFor();
  await allProved(tab);
});

test('each lie is named before there is another block', { skip: noBrowser }, async (t) => {
  const tab = await open('home');
  for (const [place, [name]] of LIES.entries())
    await t.test(name, () =>
      tab.getByText(new RegExp(`^v${place} sent data that failed`)).waitFor(),
    );
  await allProved(tab);
  assert.deepEqual(
    blamed,
    LIES.map((_, place) => `v${place}`),
  );
});
