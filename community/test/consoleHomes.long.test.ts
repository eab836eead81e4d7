// The console of a prepaid market, over HTTP: a real home joins, is topped up and moves out.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { findLocalDay, formatDay } from '../../bills/src/sharing/calendar.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { listSilentMeters } from '../src/meterChecks/silent.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { startTestConsole, type TestConsole } from './console.js';

const NAME = 'Member 1';
const EURO = 10_000_000n;

let site: TestConsole;
before(async () => {
  site = await startTestConsole({ market: 'metered' });
});
after(() => site.stop());

const readMember = async () => (await site.call('members_list', {}))[0] ?? assert.fail('no member');

test('an invited home is admitted by its digits, and is the member of that name', async (t) => {
  await site.call('members_save', { details: { name: NAME } });
  assert.equal((await readMember()).state, 'notJoined');
  const invitation = await site.call('members_invite', {
    name: NAME,
    maxImport: '17',
    money: '20',
  });
  const file = join(site.dir, '..', invitation.fileName);
  writeFileSync(file, invitation.file);
  const meter = ['--number', '1ABC0012345678', '--import', '234.5', '--export', '0'];
  const args = ['home', 'join', file, '--dir', join(site.dir, '..', 'home'), ...meter];
  const home = spawn(process.execPath, [PROGRAM, ...args], { stdio: 'ignore' });
  t.after(() => home.kill('SIGKILL'));
  const findRequest = async () => (await site.call('members_invitations', {})).requests[0];
  while ((await findRequest()) === undefined) {
    assert.equal(home.exitCode, null);
    await setTimeout(100);
  }
  const { number, digits } = (await findRequest()) ?? assert.fail();
  await assert.rejects(site.call('members_admit', { number, digits: 'other' }), { code: 'USAGE' });
  assert.deepEqual(await site.call('members_admit', { number, digits }), { id: 1 });
  const { state, points, meters } = await readMember();
  assert.deepEqual([state, points, meters], ['waiting', 20n * EURO, ['1ABC0012345678']]);
  // Its first reading is not due for ten minutes at least.
  assert.deepEqual(await site.useOffice(listSilentMeters), []);
  assert.deepEqual(
    (await site.call('data_meters', {})).map(({ name }) => name),
    [NAME],
  );
  assert.ok(!site.log.includes(NAME));
});

test("the first month to bill is that of the chain's first block", async () => {
  const { time } = await site.useOffice(({ client }) =>
    client.call('chain_header', { height: '1' }),
  );
  const firstDay = formatDay(findLocalDay('Europe/Vienna', Number(time)));
  const { next } = await site.call('billing_runs', {});
  assert.equal(next?.from, firstDay);
  assert.equal((await site.call('billing_preview', { month: next?.month })).from, firstDay);
  await assert.rejects(site.call('billing_close', { month: '1970-01' }), { code: 'USAGE' });
});

test('the page says what a close waits for after an outage', { skip: noBrowser }, async (t) => {
  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en' });
  // As after an outage, the month is over by the clock while the chain has not settled it.
  await page.route('**/api/billing_runs', async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace('"isOver":false', '"isOver":true');
    await route.fulfill({ response, body });
  });
  await page.addInitScript(site.signInScript);
  await page.goto(`${site.url}console/#/billing`);
  await page.getByRole('button', { name: 'Show the preview' }).click();
  const step = page.locator('[data-step=close]');
  assert.ok(await step.getByRole('button', { name: /^Close / }).isDisabled());
  await step.getByText(/Busbar is still settling the days up to \w/).waitFor();
  const asked = page.waitForRequest('**/api/approval_preview');
  await step.getByRole('button', { name: 'Check again' }).click();
  await asked;
});

test('the page tells a proved alarm from a mere claim', { skip: noBrowser }, async (t) => {
  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en' });
  await page.addInitScript(site.signInScript);
  await page.goto(`${site.url}console/#/alarms`);
  await page.getByText('No home has reported an alarm').waitFor();
  // alarms.gate.test.ts gets such a list from a real home and a lying node.
  const claimed = {
    currency: 'EUR',
    priceDecimals: 4,
    differences: [{ subject: 'fees', expected: '0', found: `${EURO}`, isLimit: false }],
  };
  const alarm = { account: 'bb1', sinceMs: 0, claimed };
  const verdict = { ...claimed, status: 'bill', height: '7', account: 'bb1' };
  const result = [
    { ...alarm, name: NAME, member: 1, verdict },
    { ...alarm, account: 'bb2', name: 'Member 2' },
  ];
  await page.route('**/api/alarms_list', (route) => route.fulfill({ json: result }));
  await page.reload();
  const readSection = (hasText: string) => page.locator('section', { hasText }).innerText();
  assert.match(
    await readSection(NAME),
    /wrong figure.*a difference of 1\.00\sEUR.*Refund any money/s,
  );
  assert.match(
    await readSection('Member 2'),
    /unverified.*1\.00\sEUR.*Refund nothing on the claim/s,
  );
});

test('a top-up that is repeated is issued once', async () => {
  const topUp = { id: 1, amount: '12.50', reference: 'ab'.repeat(16) };
  await site.call('members_topUp', topUp);
  await site.call('members_topUp', topUp);
  assert.equal((await readMember()).points, (325n * EURO) / 10n);
});

test('a member is suspended, readmitted, and moves out', async () => {
  await site.call('members_suspend', { id: 1, isSuspended: true });
  assert.equal((await readMember()).state, 'suspended');
  await site.call('members_suspend', { id: 1, isSuspended: false });
  await site.call('members_endMeter', { id: 1 });
  assert.equal((await readMember()).state, 'movedOut');
  assert.deepEqual(await site.useOffice(listSilentMeters), []);
});

test('new prices are previewed, and the only validator accepts its own proposal', async () => {
  const market = (await site.call('tariffs_list', {})).markets[0]?.id ?? '';
  const proposal = { market, prices: { retail: '0.34' } };
  assert.deepEqual((await site.call('tariffs_previewProposal', proposal)).differences, [
    { name: 'retail', before: '0.3', after: '0.34' },
    { name: 'price', before: '0.19', after: '0.21' },
  ]);
  await assert.rejects(site.call('tariffs_propose', { ...proposal, from: '2020-01-01' }), {
    code: 'USAGE',
  });
  const soon = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  await assert.rejects(
    site.call('tariffs_propose', { ...proposal, from: soon }),
    /7 days of notice/,
  );
  await site.call('tariffs_propose', proposal);
  const { markets } = await site.call('tariffs_list', {});
  assert.deepEqual(
    markets[0]?.terms.map(({ price }) => price),
    [1900n, 2100n],
  );
  await site.call('tariffs_withdraw', { market });
  assert.equal((await site.call('tariffs_list', {})).markets[0]?.terms.length, 1);
  await assert.rejects(site.call('tariffs_withdraw', { market }), /no such approved change/);
  assert.deepEqual(await site.call('votes_list', {}), []);
});
