// A treasurer's year in a sharing community, in a browser and without a terminal
// (docs/operators/README.md). The test moves the clock, and plays the DSO and the bank.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { unzipSync } from 'fflate';
import type { Browser } from 'playwright-core';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { formatRows } from '../../cli/test/sharingCommunity.js';
import { OPERATOR, startTestConsole, type TestConsole } from '../../community/test/console.js';
import { MockBank, type MockOrder } from '../../community/test/mockBank.js';
import { COMMUNITY, createIban, nameMember } from '../../community/test/monthFiles.js';
import { HOUR_MS } from '../../core/src/time.js';
import { noBrowser, openBrowser } from '../browser.js';
import { SharedClock } from '../support/sharedClock.js';
import { openBank, openRecord, seeOwed, seeSettled, writeOffByKeyboard } from './bankPages.js';
import { tryBankTables, tryRules } from './bankTables.js';
import { ConsolePage } from './consolePage.js';
import { formatMemberList, POINTS } from './yearMembers.js';

const NEW_IBAN = createIban(33);
const [SECOND_TREASURER, AUDITOR] = ['operator 2', 'operator 3'];

const findMorning = (day: string): number => Date.parse(`${day}T09:00Z`);
const bank = new MockBank(COMMUNITY.iban, '2025-01-10', 500_00n);
const clock = new SharedClock(Date.now() - findMorning(bank.today));

let site: TestConsole;
let browser: Browser;
const ui = new ConsolePage(() => site.log);
const { checkFit, drop, fill, fillForm, findDialog, findRow, findSection, goTo } = ui;
const { importReport, openMember, press, save, see, seeFigure, signIn, step, submit } = ui;

before(async () => {
  if (noBrowser) return;
  site = await startTestConsole({ intervalMinutes: 60, from: '2024-01-01' });
  browser = await openBrowser();
  ui.page = await ui.open(browser, `${site.url}console/`);
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

/** The kWh at 03:00 comes from the grid, and the roof has 6 kWh a day to spare. */
function importDays(from: string, to: string): Promise<void> {
  const [first, version] = [parseDay(from), `${bank.today}T00:00:00Z`];
  const days = Array.from({ length: parseDay(to) - first + 1 }, (_, i) => formatDay(first + i));
  const [home, roof] = [
    { 3: '1', 12: '1', 17: '1' },
    { 12: '8', 17: '8' },
  ];
  const rows = days.flatMap((day) =>
    POINTS.map((point) => ({ day, point, version, kwh: point.endsWith('G') ? roof : home })),
  );
  return importReport(`${to}.csv`, formatRows(rows, HOUR_MS));
}

/** The bank executes what is due by then. The session has ended, so the operator signs in. */
async function comeBackOn(day: string, operator = OPERATOR.name): Promise<void> {
  await ui.page.goto('about:blank');
  for (const date of new Set(bank.waiting.map((order) => order.date).sort())) {
    bank.today = date;
    if (date <= day) bank.execute();
  }
  bank.today = day;
  clock.jumpTo(findMorning(day));
  await ui.page.goto(`${site.url}console/`);
  await signIn(operator);
}

async function showPreview(): Promise<void> {
  await goTo('Invoices');
  await press('Show the preview');
  await findRow(nameMember(1)).waitFor();
}

async function closeRun(): Promise<void> {
  await press(/^Close .*\d$/);
  await see(/^\d+ documents issued on/);
}

async function handOver(): Promise<void> {
  await press('Mark the rest as handed over');
  await see(/^(\d+) of \1 letters sent or handed over/);
}

/** Takes a new file to the bank, and checks its cents by member. */
async function sendFile(kind: 'debit' | 'payout', cents: Readonly<Record<number, bigint>>) {
  await openBank(ui);
  const xml = String(await save(`Create ${kind} file`));
  const orders = bank.submit(xml);
  const sums: Record<number, bigint> = {};
  for (const order of orders) {
    const n = Number(order.name.slice(-2));
    sums[n] = (sums[n] ?? 0n) + order.cents;
  }
  assert.deepEqual(sums, cents);
  return { xml, orders };
}

async function dropAtBank(name: string, xml: string): Promise<void> {
  await openBank(ui);
  await drop(/bank statement/, name, xml);
  await press(/^Import$/);
  await see(name, ui.page.getByRole('status'));
}

async function seeAgreement(): Promise<void> {
  await seeFigure('In the books', `€${(Number(bank.balanceCents) / 100).toFixed(2)}`);
  await see(/^agrees$/);
}

async function readStatement(): Promise<void> {
  await dropAtBank(`${bank.today}.xml`, bank.writeStatement());
  await seeAgreement();
}

/** Opens the preview of new prices from 1 April. */
async function previewPrice(price: string): Promise<void> {
  const form = findSection('New prices');
  await fill({ From: '2025-04-01' }, form);
  await fill({ 'Buyers pay (': price }, form.getByRole('group', { name: 'Price group 1' }));
  await press('Preview');
}

async function correctPrice(price: string): Promise<void> {
  await goTo('Prices');
  await press('Correct these prices', findSection('Current prices'));
  await previewPrice(price);
  await submit('Publish');
}

async function editMember(n: number, values: Readonly<Record<string, string>>): Promise<void> {
  await openMember(nameMember(n));
  await press('Edit');
  await submit('Save', values);
}

const isOf = (n: number) => (order: MockOrder) => order.name === nameMember(n);

step('January: the community switches from another program', async () => {
  await signIn();
  await goTo('Settings');
  await fillForm(COMMUNITY);
  await fill({ 'Billing period': 'Quarterly' });
  await fillForm({ firstDay: '2025-01-01', numberPattern: 'RE{YYYY}{NNNN}', nextCount: '118' });
  await see('The next run begins with the number RE20250118.');
  await checkFit('settings');

  await goTo('Members');
  await drop(/member list/, 'members.csv', formatMemberList());
  await see(/^Comments, sums and repeated titles are not read: line 3/);
  await checkFit('member list');
  await press('Import');
  await see('All 5');
  await press('Add a member');
  await press('Remove', findDialog());
  await submit('Save', { Name: nameMember(6), 'Member number': '6', Address: 'Side Road 6' });
  await see('No metering point yet');

  await openRecord(ui, 'Opening balances');
  await press('Add an opening balance');
  const invoice = { 'Old invoice number': 'RE20240099', Amount: '30', Date: '2024-12-31' };
  await submit('Book', { Member: `2 ${nameMember(2)}`, ...invoice });
  await press('Opening cash');
  await submit('Book', { Amount: '50' });
  await checkFit('opening balances');
  await seeOwed(ui, '€30.00');
  await tryBankTables(ui);
});

step('groups, time bands and fees are entered in forms', async () => {
  await goTo('Prices');
  const form = findSection('New prices');
  const prices = { 'Buyers pay (': '0.10', 'Producers get (': '0.08' };
  await fill({ From: '2025-01-01', 'VAT on credits': '20', ...prices }, form);
  await press('Add a price group');
  await fill({ 'Name of the group': 'Social' }, form.getByRole('group', { name: 'Price group 2' }));
  const standard = form
    .getByRole('group', { name: 'Price group 1' })
    .getByRole('group', { name: 'Buyers pay' });
  await press('Add a time band', standard);
  const noon = { 'Begins at': '10:00', 'Ends at': '15:00', 'Price in this band': '0.11' };
  await fill({ 'Buyers pay (': '0.15', ...noon }, standard);
  await press('Preview');
  await submit('Publish');

  for (const [name, amount, terms] of [
    ['Membership', '36.50', {}],
    ['Metering', '3.65', { Counted: 'For each metering point' }],
    ['Joining', '10', { Charged: 'once', 'Holds from': '2025-02-01' }],
  ] as const) {
    await press('Add a fee');
    const fee = { 'Name of the fee': name, Amount: amount, 'Holds from': '2025-01-01' };
    await submit('Save', { ...fee, ...terms });
  }
  await see('€10.00 once');
  await checkFit('prices');

  await openMember(nameMember(4));
  await press('Change from a day');
  await fill({ 'What changes': 'Price group' });
  await submit('Save', { 'New value': 'Social', 'Applies from': '2025-01-01' });
});

step('April: a missing address is questioned, and the first quarter is billed', async () => {
  await comeBackOn('2025-04-07');
  await importDays('2024-12-29', '2025-03-31');
  await checkFit('meter data');
  await showPreview();
  await see(/^Invoices · January\s–\sMarch 2025$/);
  await see('90 of 90 days are complete.');
  await see(`1 member has no address, which an invoice needs: ${nameMember(3)}`);
  assert.equal(await ui.page.locator('[data-step=close] form:invalid').count(), 1);
  await checkFit('preview');
  await editMember(3, { Address: 'Side Road 3' });
  await showPreview();
  await fill({ 'Date of the invoices': '2025-04-01' });
  await closeRun();
  await see(/^7 documents issued on (1 Apr|Apr 1,) 2025/);
  await see(nameMember(1), findRow('RE20250118'));
  await handOver();
  await checkFit('closed run');
  await press(nameMember(1));
  await see(/^Self-billing note/, findDialog());
  await checkFit('documents of a member');
  await ui.page.keyboard.press('Escape');

  // 90 days at 0.26 or 0.20, the year's fee of 36.50, and 3.65 for each point.
  const usual = 23_40n + 40_15n;
  const cents = { 2: usual, 3: usual, 4: 18_00n + 40_15n, 5: usual };
  const { orders } = await sendFile('debit', cents);
  await sendFile('payout', { 1: usual + 3_65n - 72_00n });
  await dropAtBank('status.xml', bank.reject(orders.filter(isOf(4)), 'MS03'));
  await seeFigure('Rejected, so open again', '1');
  await openRecord(ui, 'Orders');
  await see('rejected', findRow(nameMember(4)));
  await checkFit('orders');
});

step('a return suspends a mandate until there is a new IBAN; a debtor is reminded', async () => {
  await comeBackOn('2025-04-30');
  const order = bank.executed.find(isOf(3));
  bank.sendBack(order ?? assert.fail('no debit'), 'AC04', { chargeCents: 3_00n, hasId: false });
  await readStatement();
  await see(`Returned by the bank: ${nameMember(3)}`);
  await checkFit('decisions');
  await ui.page.getByRole('link', { name: 'Go to the reminders' }).click();
  await see('Costs of returned debits');
  await checkFit('reminders');
  assert.match(String(await save(`Print: ${nameMember(6)}`)), /^%PDF/);
  await see('Reminded and still open');
  await press(`Charge the member: ${nameMember(3)}`);
  await ui.page.getByText('Costs of returned debits').waitFor({ state: 'detached' });
  await goTo('Overview');
  await see('Mandates suspended after a return: 1');

  await openMember(nameMember(3));
  await see('The bank returned a payment: account closed.');
  await checkFit('member with a return');
  await editMember(3, { IBAN: NEW_IBAN });
  await seeFigure('Direct debits', 'active');
  const { xml, orders } = await sendFile('debit', { 3: 63_55n, 4: 58_15n });
  assert.equal(orders.find(isOf(3))?.iban, NEW_IBAN);
  assert.match(xml, /<AmdmntInd>true<.*SMNDA/s);
});

step('June: a skipped statement is noticed, and a transfer is split by hand', async () => {
  await comeBackOn('2025-06-02');
  const skipped = bank.writeStatement();
  bank.book({ cents: 50_00n, name: 'A relative', iban: createIban(50), text: 'For both' });
  await dropAtBank('third.xml', bank.writeStatement());
  await see('A statement is missing between');
  await see('It changed the balance by €121.70.');
  await checkFit('skipped statement');
  await goTo('Overview', 'Annual accounts');
  await press('Annual report');
  await see(/a difference of .121\.70/, findDialog());
  await checkFit('incomplete report');
  assert.match(String(await save('Create it with these notes')), /^%PDF/);
  await dropAtBank('second.xml', skipped);
  await seeAgreement();

  // The second click of a double click must not reach a button.
  await ui.page.getByRole('button', { name: 'Split…' }).dispatchEvent('click', { detail: 2 });
  await press('Assign…');
  await see('Bank charges', findDialog());
  assert.equal(await ui.page.getByRole('dialog').count(), 1);
  await ui.page.keyboard.press('Escape');
  await press('Split…');
  await submit('Split', { 'Amount of the first part': '30' });
  for (const [amount, n] of [
    ['€30.00', 2],
    ['€20.00', 6],
  ] as const) {
    const part = findSection('Payments to assign')
      .getByRole('listitem')
      .filter({ has: ui.page.getByText(amount, { exact: true }) });
    await press('Assign…', part);
    await submit(`${nameMember(n)} · On account`, { 'Name or number': nameMember(n) });
    await part.waitFor({ state: 'detached' });
  }
  await tryRules(ui, nameMember(6));
  await seeOwed(ui, '€16.50');
});

step('a member moves and cannot be erased yet; VAT and a free line', async () => {
  await openMember(nameMember(5));
  await press('Moves out');
  const successor = { 'Who takes over': 'new', 'Name of the new member': nameMember(7) };
  await submit('Save', { 'Last day': '2025-05-31', ...successor });
  await see('Moved out');
  await press('Erase');
  await see(/he member can have the last direct debit refunded until (\d+ \w+|\w+ \d+,) 2025/);
  assert.equal(await findDialog().locator('form:invalid').count(), 1);
  await submit('Cancel');
  const mandate = { 'Mandate reference': 'MANDATE-7', 'Mandate signed on': '2025-06-01' };
  await editMember(7, { IBAN: createIban(7), ...mandate });

  await editMember(1, { 'VAT number': 'ATU13585627' });
  await press('Change from a day');
  await submit('Save', { 'New value': 'Liable for VAT', 'Applies from': '2025-06-01' });
  await openMember(nameMember(2));
  await press('Charge or credit');
  await submit('Save', { 'Text on the invoice': 'Cabinet key', Amount: '10', 'VAT (%)': '20' });
  await see('waits for the next close');

  await openRecord(ui, 'Files');
  await checkFit('files');
});

step('July: a price in cents is questioned, and a wrong one cancelled and reissued', async () => {
  await comeBackOn('2025-07-07');
  await importDays('2025-04-01', '2025-06-30');
  await goTo('Prices');
  await previewPrice('17');
  await findDialog().getByLabel('These prices are intended').check();
  await submit('Publish');
  await showPreview();
  await see(
    /^Unusual prices from (1 Apr|Apr 1,) 2025: .* is 17\.00 EUR per kWh, as if it had been/,
  );
  assert.equal(await ui.page.locator('[data-step=close] form:invalid').count(), 1);
  await checkFit('questioned price');
  await correctPrice('0.17');
  await showPreview();
  await closeRun();
  await see('€37.48', findRow(nameMember(2)));
  await handOver();

  await correctPrice('0.16');
  await findSection('Current prices')
    .getByRole('link', { name: /^Invoices for/ })
    .click();
  await press('Cancel and reissue the run');
  await see('€36.57', findRow(nameMember(2), findDialog()));
  await submit('Cancel and reissue', { Reason: 'The price is 0.16' });
  await see('€36.57', findRow(nameMember(2)));
  await press(nameMember(2));
  await see(/^Invoice · replaces RE2025/, findDialog());
  await see('Cancelled documents and cancellations (2)');
  await ui.page.keyboard.press('Escape');
  await handOver();
  await checkFit('reissued run');

  // 91 days at 0.27. The move shifts 30 of them, and 214 days of fees at 0.11, to member 7.
  const [usual, moved] = [24_57n, 8_10n + 23_54n];
  await sendFile('debit', { 2: usual + 12_00n, 3: usual + 3_00n, 4: 18_20n, 7: moved + 10_00n });
  // The roof earns 0.80 a day, and 0.96 with VAT from June.
  await sendFile('payout', { 1: usual - 61n * 80n - 30n * 96n, 5: usual - moved });
});

/** Each of the last two quarters has 92 days. Netting leaves one payout to member 1. */
async function billQuarter(from: string, to: string): Promise<void> {
  await importDays(from, to);
  await showPreview();
  await closeRun();
  await handOver();
  await sendFile('debit', { 2: 24_84n, 3: 24_84n, 4: 18_40n, 7: 24_84n });
  assert.equal((await sendFile('payout', { 1: 24_84n - 92n * 96n })).orders.length, 1);
}

/** The invited person then uses this browser. */
async function invite(button: string, name: string): Promise<void> {
  await goTo('Settings', 'Access');
  await press(button);
  const [link = ''] = /http\S+/.exec(await findDialog().innerText()) ?? [];
  await checkFit('invitation');
  await ui.page.goto('about:blank');
  await ui.page.goto(link);
  await signIn(name, 'Continue');
}

step('October: a write-off; a second treasurer closes, and erases', async () => {
  await comeBackOn('2025-10-06');
  await readStatement();
  await see('first reminder', findRow(nameMember(6)));
  await writeOffByKeyboard(ui, nameMember(6));
  await seeSettled(ui, 7);
  await openRecord(ui, 'Payments');
  await see('written off');
  await see('Credit on account', findRow(nameMember(6)));
  await checkFit('payments');

  await openMember(nameMember(5));
  await press('Erase');
  await see('Erase for good', findDialog());
  assert.doesNotMatch(await findDialog().innerText(), /is pending/, 'the reissue has billed it');
  await press('Cancel');
  await invite('Invite a treasurer', SECOND_TREASURER);
  await billQuarter('2025-07-01', '2025-09-30');
  await openMember(nameMember(5));
  await press('Erase');
  await submit('Erase for good');
  await see('All 6');
  await checkFit('members');
});

step('January: the last quarter is billed, and the bank agrees to the cent', async () => {
  await comeBackOn('2026-01-07', SECOND_TREASURER);
  await readStatement();
  await billQuarter('2025-10-01', '2025-12-31');
  await comeBackOn('2026-01-30');
  await readStatement();
  await seeSettled(ui, 6);
  // The opening balances, the result below, VAT of 2.00 and input VAT of 214 days at 0.16.
  assert.equal(bank.balanceCents, 500_00n + 30_00n + 416_00n + 2_00n - 34_24n);
});

step('an auditor reads the energy, the reports and the journal, and changes nothing', async () => {
  await invite('Invite an auditor', AUDITOR);
  await see('You are signed in as an auditor');
  await seeFigure('Bank balance', '€913.76');
  await seeFigure('Shared', 'kWh');
  await checkFit('overview');
  for (const [label, value] of Object.entries({
    Generated: '5,840',
    Used: '5,475',
    Shared: '3,650',
    'Sales of energy': '€463.60',
    'Purchases of energy': '€292.00',
    Fees: '€263.90',
    'Write-offs': '€16.50',
    'Bank charges': '€3.00',
    Result: '€416.00',
  })) {
    await goTo('Overview', value.startsWith('€') ? 'Annual accounts' : 'Energy');
    await seeFigure(label, value);
  }
  await checkFit('annual accounts');
  assert.match(String(await save('Annual report')), /^%PDF/);
  assert.equal(Object.keys(unzipSync(await save('Members’ statements'))).length, 6);

  await openRecord(ui, 'Journal');
  await see('€913.76', findRow('Bank'));
  await checkFit('journal');
  await fill({ From: '2024-12-01', To: '2026-12-31', Format: 'CSV' });
  const rows = String(await save('Download the journal'))
    .trim()
    .split(/\r?\n/);
  let bankCents = 0;
  for (const row of rows.slice(1)) {
    const [debit = '', credit = '', amount] = row.split(',').slice(-3);
    const sign = Number(/^Bank( \d+)?$/.test(debit)) - Number(/^Bank( \d+)?$/.test(credit));
    bankCents += sign * Math.round(Number(amount) * 100);
  }
  assert.equal(BigInt(bankCents), bank.balanceCents, rows.slice(0, 30).join('\n'));

  await seeOwed(ui, '€0.00');
  assert.equal(await ui.page.getByLabel(/bank statement/).count(), 0);
  await openMember(nameMember(1));
  await see('Show all (4)', findSection('Invoices'));
  await ui.page.getByRole('button', { name: 'Annual statement' }).waitFor();
  await checkFit('member after a year');
  await seeFigure('Direct debits', 'active');
  const [buttons, fields] = await ui.listControls();
  const others = buttons.filter((text) => !/\.pdf$|^Show all/.test(text));
  assert.deepEqual([others, fields], [['Annual statement'], 1]);
  await goTo('Prices');
  // The member's page names the fees too, but not their terms.
  await see('€10.00 once');
  assert.deepEqual(await ui.listControls(), [[], 0]);
  await goTo('Invoices');
  await fill({ Month: '4' });
  await see('RE20260001');
  const [offered, inputs] = await ui.listControls();
  const actions = offered.filter((text) => !/(\.pdf|\d)$/.test(text));
  assert.deepEqual([actions, inputs], [['Download all PDFs', 'PDF'], 1]);
  await checkFit('invoices of an auditor');
  await goTo('Settings');
  await see('Number pattern');
  assert.deepEqual(await ui.listControls(), [['Sign out'], 1]);
  await goTo('Settings', 'Access');
  await see(SECOND_TREASURER, findSection('Audit log'));
  await checkFit('settings of an auditor');
  assert.deepEqual(await ui.listControls(), [['Older'], 0]);
  assert.deepEqual(ui.faults, []);
});
