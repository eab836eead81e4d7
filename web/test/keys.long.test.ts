// A household that has a key and no program at home, in a real browser on the page of a node: it
// buys, loads the page anew, and its order is opened in time. The key stays where it is.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Browser, BrowserContext, Page as Tab } from 'playwright-core';
import { served } from '../../rpc/src/methods/serve.js';
import { asksOf } from '../../rpc/test/methods/asks.js';
import { toHex } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { Community } from '../../home/test/community.js';
import type { FakeView } from '../../node/test/fakeView.js';
import { SCRYPT_N_DEMO, writeKeyFile } from '../../platform/src/keyfile.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { stillTiming } from '../../rpc/test/server/fixture.js';
import { LIMITS } from '../../state/src/markets/metered/tables.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { until } from '../../test/support/until.js';

const PASSPHRASE = 'seven geese over the mill';
const ann = person('ann');
const OFFSETS = { close: 240_000, clear: 840_000, pay: 860_000 };

let browser: Browser;
const ends: (() => unknown)[] = [];
before(async () => {
  if (noBrowser) return;
  browser = await openBrowser();
  ends.push(() => browser.close());
});
after(async () => {
  for (const end of ends.reverse()) await end();
});

interface Household {
  readonly community: Community;
  readonly view: FakeView;
  readonly context: BrowserContext;
  /** To the page of a node. */
  readonly link: string;
  readonly keyFile: string;
  /** All that left the browser. */
  readonly sent: readonly string[];
}

async function household(mechanism: string, offsets?: object): Promise<Household> {
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = [{ id: 'spot', mechanism, params, ...(offsets && { offsets }) }];
  const community = await Community.open({
    ...{ homes: ['ann'], rate: 'step', nodes: {} },
    change: { markets },
  });
  ends.push(() => community.close());
  await community.advanceBy(1000);
  const { view, dir } = community;
  const genesis = readFileSync(homePaths(community.folder('ann', { uses: 1, makes: 0 })).genesis);
  const rpc = await createRpcServer({
    ...served(Object.assign(view, { genesisText: () => genesis.toString() })),
    tokens: [{ token: 'ann', scopes: ['read', 'trade'], accounts: [accountIn(view)] }],
    timing: stillTiming(),
  });
  ends.push(rpc.close);
  const session = new URLSearchParams({ token: 'ann', chain: toHex(view.chain.chainId) });
  const link = `${await rpc.listen()}/#${session}`;
  const keyFile = join(dir, 'ann-berg.json');
  const key = { kind: 'ed25519', secret: ann.seed, publicKey: ann.key } as const;
  writeKeyFile(keyFile, key, { password: PASSPHRASE, n: SCRYPT_N_DEMO });
  const context = await browser.newContext({ locale: 'en-GB' });
  const sent: string[] = [];
  context.on('request', (request) =>
    sent.push(`${request.url()} ${JSON.stringify(request.headers())} ${request.postData() ?? ''}`),
  );
  return { community, view, context, link, keyFile, sent };
}

const accountIn = (view: FakeView): string => printAccount(view.test.id(ann));

async function unlock(tab: Tab, passphrase = PASSPHRASE): Promise<void> {
  await tab.getByLabel('Passphrase').fill(passphrase);
  await tab.getByRole('button', { name: 'Open', exact: true }).click();
}

/** Makes blocks for what the page sends, while the clock stands still. */
const untilOrder = (community: Community, state: string): Promise<true> =>
  community.advanceUntil(
    `the order is ${state}`,
    () => {
      const { view } = community;
      const { orders } = asksOf(view).account_orders({ account: view.test.id(ann) });
      return orders[0]?.state === state || undefined;
    },
    0,
  );

test('an order outlives the page, and the key never leaves it', { skip: noBrowser }, async () => {
  const { community, context, link, keyFile, sent } = await household('call', OFFSETS);
  const tab = await context.newPage();
  await tab.goto(link);
  await tab.getByRole('link', { name: 'Use my key here' }).click();
  await tab.getByLabel('Open a key file').setInputFiles(keyFile);
  await unlock(tab, 'eight geese');
  await tab.getByText('This passphrase does not open the key').waitFor();
  await unlock(tab);
  await tab.getByRole('link', { name: 'To the market' }).click();
  await tab.getByRole('button', { name: 'Buy or sell' }).click();
  await tab.getByLabel('How much, kWh').fill('0.5');
  await tab.getByRole('button', { name: 'Buy', exact: true }).click();
  await tab.getByText('Keep this page open (on a phone, in the foreground) until').waitFor();
  await untilOrder(community, 'sealed');
  await tab.reload();
  await tab.getByText('is sealed. Open your key before').waitFor();
  await tab.getByRole('link', { name: 'Open my key' }).first().click();
  await unlock(tab);
  await community.advanceBy(OFFSETS.close);
  await untilOrder(community, 'revealed');
  const other = await context.newPage();
  await other.goto(`${link}&view=keys`);
  await unlock(other);
  await other.getByText('Another tab of this browser is using your key').waitFor();
  assert.ok(
    sent.some((request) => request.includes('"tx_submit"')),
    'the worker was heard',
  );
  const secret = Buffer.from(ann.seed);
  for (const text of [PASSPHRASE, secret.toString('hex'), secret.toString('base64')])
    assert.deepEqual(
      sent.filter((request) => decodeURIComponent(request).includes(text)),
      [],
    );
});

test('where nobody bids, the chain keeps the terms', { skip: noBrowser }, async () => {
  const { community, view, context, link, keyFile } = await household('metered');
  const tab = await context.newPage();
  await tab.goto(`${link}&view=keys`);
  await tab.getByLabel('Open a key file').setInputFiles(keyFile);
  await unlock(tab);
  await tab.getByRole('link', { name: 'Today' }).click();
  await tab.getByRole('switch', { name: 'Share with neighbours' }).click();
  const terms = await community.advanceUntil(
    'the limits',
    () => view.world().entries(LIMITS)[0]?.value.terms.at(-1),
    0,
  );
  assert.deepEqual([terms.sellFrom, terms.buyUpTo], [undefined, undefined]);
});

test('a key is made before its account has a link', { skip: noBrowser }, async () => {
  const { context, link } = await household('metered');
  const tab = await context.newPage();
  await tab.goto(`${new URL(link).origin}/#/keys`);
  await tab.getByRole('button', { name: 'Make a new key' }).click();
  await tab.getByLabel('New passphrase').fill(PASSPHRASE);
  await tab.getByLabel('Repeat the passphrase').fill(PASSPHRASE);
  await tab.getByRole('button', { name: 'Make the key' }).click();
  await tab.getByRole('heading', { name: 'Your key is ready' }).waitFor();
  const key = (await tab.locator('code').textContent()) ?? '';
  assert.match(key, /^[0-9a-f]{64}$/);
  // The link that the operator sends, in the same tab; this one is for somebody else.
  await tab.goto(link);
  await tab.getByRole('link', { name: 'Open my key' }).click();
  await tab.getByRole('heading', { name: 'Your key is locked' }).waitFor();
  await unlock(tab);
  await tab.getByText('Next, your operator admits the key').waitFor();
  assert.equal(await tab.locator('code').textContent(), key);
});

/** Names of what the database of the page has. */
const KEPT = `new Promise((resolve, reject) => {
  const open = indexedDB.open('busbar', 1);
  open.onerror = reject;
  open.onsuccess = () => {
    const asked = open.result.transaction('kept').objectStore('kept').getAllKeys();
    asked.onsuccess = () => resolve(asked.result);
  };
})`;

async function forget(tab: Tab): Promise<void> {
  await tab.getByRole('button', { name: 'Forget this key' }).click();
  await tab.getByRole('dialog').getByRole('button', { name: 'Forget this key' }).click();
  await tab.getByText('Open a key file').waitFor();
}

test('no key is lost between tabs, and a forgotten one is gone', { skip: noBrowser }, async () => {
  const { view, context, link, keyFile } = await household('metered');
  const [tab, other] = [await context.newPage(), await context.newPage()];
  for (const one of [tab, other]) await one.goto(`${link}&view=keys`);
  await tab.getByRole('button', { name: 'Make a new key' }).click();
  await tab.getByLabel('New passphrase').fill(PASSPHRASE);
  await tab.getByLabel('Repeat the passphrase').fill(PASSPHRASE);
  await tab.getByRole('button', { name: 'Make the key' }).click();
  await tab.getByRole('heading', { name: 'Your key is ready' }).waitFor();
  await other.getByText('Your key is locked').waitFor();
  const alone = tab.getByText('Your key exists only in this browser');
  await alone.waitFor();
  const saved = tab.waitForEvent('download');
  await tab.getByRole('button', { name: 'Save as a file' }).click();
  assert.match((await saved).suggestedFilename(), /^my-key\.json$/);
  await alone.waitFor({ state: 'detached' });
  await forget(tab);
  await other.getByLabel('Open a key file').setInputFiles(keyFile);
  await unlock(other);
  await other.getByText('Your key is open').waitFor();
  const chain = toHex(view.chain.chainId);
  assert.deepEqual(await other.evaluate(KEPT), [`${chain}/${accountIn(view)}`]);
  await forget(other);
  await until('nothing is kept', async () =>
    ((await other.evaluate(KEPT)) as readonly string[]).length === 0 ? true : undefined,
  );
});
