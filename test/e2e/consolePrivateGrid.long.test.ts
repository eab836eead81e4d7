// What the treasurer of a private grid does in the browser. The test moves the clock and plays the
// gateway of the only home, which pays 0.30 for a kWh.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import type { Browser } from 'playwright-core';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { toHex } from '../../core/src/bytes.js';
import type { BodyOf } from '../../core/src/tx.js';
import { person } from '../../state/test/harness.js';
import { noBrowser, openBrowser } from '../browser.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';
import { chainIdOf, finalTime, moneyOf, settle } from './desk.js';
import { MARKET, Signer, windowFrom } from './hand.js';

const NAME = 'Member 1';
const UNITS_PER_CENT = 100_000n;
const MINUTE_MS = 60_000;

const clock = new SharedClock(Date.now() - Date.parse('2025-03-02T22:10Z'));
const meter = person('meter');
let sequence = 0n;
let site: TestConsole;
let browser: Browser;
const ui = new ConsolePage(() => site.log);
const { checkFit, fill, goTo, openMember, press, see, seeFigure, signIn, step, submit } = ui;

before(async () => {
  if (noBrowser) return;
  site = await startTestConsole({ market: 'metered', intervalMinutes: 60, zone: 'UTC' });
  browser = await openBrowser();
  ui.page = await ui.open(browser, `${site.url}console/`);
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

function sendReading(time: string, kwh: bigint): Promise<void> {
  const endMs = BigInt(Date.parse(time));
  clock.jumpTo(Number(endMs) + 1000);
  return site.useOffice(async ({ client }) => {
    const signer = new Signer({ seed: meter.seed, publicKey: meter.key }, await chainIdOf(client));
    const body = {
      market: MARKET,
      endMs,
      importWh: kwh * 1000n,
      exportWh: 0n,
      sequence: ++sequence,
    };
    await until('a block after the period', async () => (await finalTime(client)) >= endMs);
    const reading = signer.tx('reading', body as BodyOf<'reading'>, windowFrom(endMs));
    assert.equal(await settle(client, reading), 'final');
  });
}

/** Lets time pass block by block until the chain has these arrears, and then shows them. */
async function seeArrears(cents: bigint): Promise<void> {
  await site.signIn();
  const { account } = (await site.call('members_get', { id: 1 })).details;
  await site.useOffice(({ client }) =>
    until(`arrears of ${cents} cents`, async () => {
      if ((await moneyOf(client, account)).arrears === cents * UNITS_PER_CENT) return true;
      clock.jumpTo(Number(await finalTime(client)) + 2 * MINUTE_MS + 1000);
      return false;
    }),
  );
  await ui.page.evaluate('localStorage.clear()');
  await ui.page.reload();
  await signIn();
  await goTo('Bank', 'Prepaid');
  await seeFigure('Arrears', `€${(Number(cents) / 100).toFixed(2)}`);
}

step("a gateway's meter is bound, and its home runs into arrears", async () => {
  await signIn();
  await goTo('Members');
  await press('Add a member');
  await submit('Save', { Name: NAME });
  await see('Data protection');
  await goTo('Meter data');
  await press("Bind a gateway's meter");
  await ui.findDialog().getByRole('combobox').selectOption('1');
  assert.equal(await ui.findDialog().getByLabel('Export reading').inputValue(), '');
  await submit('Bind the meter', {
    'Meter number': '1001',
    'Public key': toHex(meter.key),
    'Import reading': '100',
    'Export reading': '0',
    'Connection for import': '17',
  });
  await openMember(NAME);
  await press('Top up');
  await submit('Top up', { Amount: '1' });

  await sendReading('2025-03-03T00:00Z', 110n);
  await seeArrears(3_00n - 1_00n);
  await see('The books agree with the members’ balances.');
  await checkFit('prepaid');
  await goTo('Overview');
  await seeFigure('Prepaid accounts overdrawn', '€2.00');
  await see('Members whose prepaid money has run out: 1');
  await checkFit('overview of a private grid');
});

step("the supplier's bill is compared with the books", async () => {
  await goTo('Meter data');
  await press("Check the supplier's bill");
  const day = { 'First day': '2025-03-02', 'Last day': '2025-03-02' };
  const energy = { 'Energy from the grid': '10', 'Energy to the grid': '0' };
  await fill({ ...day, ...energy, 'Charged for energy': '3.50' });
  await press('Compare');
  await see('The energy agrees, but the money differs.');
  await checkFit('bill of the supplier');
  await fill({ 'Charged for energy': '3' });
  await press('Compare');
  await see('The bill agrees with your books');
  await press('Cancel');
});

step('the meter is replaced, and a wrong reading of the new one is corrected', async () => {
  await press(`Replace the meter: ${NAME}`);
  await submit('Save', {
    'Old meter: last import': '110',
    'Old meter: last export': '0',
    'Number of the new meter': '1002',
    'Import reading': '500',
    'Export reading': '0',
  });
  await sendReading('2025-03-03T01:00Z', 511n);
  await seeArrears(2_00n + 3_30n);

  await goTo('Meter data');
  await see('1002');
  await checkFit('meters');
  await press(`Readings: ${NAME}`);
  await press(/^Correct /, ui.findRow('511.000', ui.findDialog()));
  await fill({ 'Import reading': '501' });
  await checkFit('correction of a reading');
  await press('Save');
  await see('501.000', ui.findDialog());
  await checkFit('readings');
  await seeArrears(2_00n + 30n);
});

step('a debtor is not erased without a warning, and VAT may have a decimal comma', async () => {
  await openMember(NAME);
  await press('Erase');
  await see('prepaid balance is -2.30 EUR');
  await see('meter is still being billed');
  await ui.findDialog().locator('form:invalid').waitFor();
  await submit('Cancel');

  await goTo('Settings');
  await ui.fillForm({ vatPercent: '8,1' });
  await site.signIn();
  assert.equal((await site.call('billing_terms', {})).vatPercent, '8.1');
  assert.deepEqual(ui.faults, []);
});

step('Settings asks before it drops input, and saves with one button', async () => {
  const { page } = ui;
  const typed = { IBAN: 'AT00', 'Number pattern': 'RE{YYYY}{NNNN}', Server: '127.0.0.1' };
  await fill({ ...typed, "Sender's address": 'office@example.org' });
  const answer = (verb: 'accept' | 'dismiss', leave: () => Promise<unknown>): Promise<unknown> =>
    Promise.all([page.waitForEvent('dialog').then((question) => question[verb]()), leave()]);
  await answer('dismiss', () => goTo('Members'));
  await answer('dismiss', () => page.evaluate('history.back()'));
  await answer('dismiss', () => press('Sign out'));
  await press('Save');
  await see('IBAN', page.getByRole('alert'));
  await see('not saved yet');
  await ui.fillForm({ iban: 'AT611904300234573201' });

  await fill({ 'Number pattern': 'X{NNNN}' });
  await answer('accept', () => goTo('Members'));
  await page.locator('.roster').waitFor();
  await goTo('Settings');
  const read = (name: string): Promise<string> => page.inputValue(`[name=${name}]`);
  assert.deepEqual(await Promise.all(['iban', 'numberPattern', 'host'].map(read)), [
    'AT611904300234573201',
    'RE{YYYY}{NNNN}',
    '127.0.0.1',
  ]);
});

step('a treasurer makes a token, sees what its script did, and revokes it', async () => {
  await goTo('Settings', 'For experts');
  await press('New token');
  await fill({ Name: 'nightly backup' }, ui.findDialog());
  for (const scope of ['read', 'settings']) await ui.page.check(`dialog [name=${scope}]`);
  await checkFit('new token');
  await press('Create', ui.findDialog());
  await see(/^bbc_/, ui.findDialog());
  const [token] = /bbc_[\w-]+/.exec(await ui.findDialog().innerText()) ?? [];
  await checkFit('created token');
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'restore_dismiss' });
  const runScript = () => fetch(`${site.url}rpc`, { method: 'POST', headers, body });
  assert.deepEqual(await (await runScript()).json(), { jsonrpc: '2.0', id: 1, result: null });
  await ui.page.reload();
  await see('Read everything · Settings', ui.findSection('API tokens'));
  await checkFit('tokens');
  await press('Revoke: nightly backup');
  await ui.page.getByLabel('Revoke: nightly backup').waitFor({ state: 'detached' });
  await goTo('Settings', 'Access');
  await see('with the token nightly backup', ui.findSection('Audit log'));
  await see('Revoke the API token nightly backup');
  assert.equal((await runScript()).status, 401);
  assert.deepEqual(ui.faults, []);
});

step('new prices need notice, and can be withdrawn', async () => {
  const countTerms = async () => (await site.call('tariffs_list', {})).markets[0]?.terms.length;
  await site.call('tariffs_propose', { market: MARKET, prices: { retail: '0.34' } });
  await goTo('Prices');
  await see('At least 7 days after the approval');
  await press('Withdraw');
  await see('This change does not take effect');
  assert.equal(await countTerms(), 2);
  await submit('Withdraw');
  await until('the withdrawal', async () => (await countTerms()) === 1);
  await ui.page.getByRole('button', { name: 'Withdraw' }).waitFor({ state: 'detached' });
});
