// Half-written files: they wait, or the whole file replaces them, in the inbox and by hand.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assignEntries } from '../src/bank/decisions.js';
import { listEntries } from '../src/bank/entries.js';
import { listWaiting, readInbox } from '../src/inbox/waiting.js';
import { readBalance } from '../src/ledger/balances.js';
import type { Register } from '../src/register/database.js';
import { forgetFiles, type InboxFile } from '../src/register/inboxTables.js';
import { type Layout, openCommunity, quoteInvoice, writeExport } from './arrivals.js';

const LAYOUT: Layout = { columns: ['date', 'name', 'iban', 'text', 'amount'] };
const FEE = { day: 6, cents: -85n, payer: 0, text: 'Porto' };
const PAYMENT = { day: 7, cents: 12_540n, payer: 1, text: quoteInvoice(1) };

const listStates = (register: Register): string[] => {
  const { waiting, recent } = readInbox(register);
  return [...waiting, ...recent].map(({ name, state, reason }) =>
    `${name} ${state} ${reason?.reason.split('.').at(-1) ?? ''}`.trim(),
  );
};

test('an export that ends inside an amount waits, until the whole one replaces it', (t) => {
  const { register, take } = openCommunity(t, LAYOUT);
  const whole = writeExport(LAYOUT, [FEE, PAYMENT]);
  take('may.csv', whole.subarray(0, -5));
  assert.deepEqual(listStates(register), ['may.csv waiting incomplete']);
  assert.equal(readBalance(register, 'bank:1'), -155n);
  take('copy.csv', whole);
  assert.deepEqual(listStates(register), ['copy.csv imported', 'may.csv ignored replaced']);
  assert.equal(readBalance(register, 'bank:1'), 12_300n);
});

test('a cut export that follows its whole one is not needed, unless it differs', (t) => {
  const { register, take } = openCommunity(t, LAYOUT);
  const whole = writeExport(LAYOUT, [FEE, PAYMENT]);
  take('may.csv', whole);
  take('cut.csv', whole.subarray(0, -5));
  take('reserved.csv', Buffer.from(whole).fill(0, whole.length - 9));
  take('may.csv', writeExport(LAYOUT, [FEE, { ...PAYMENT, day: 8 }]).subarray(0, -5));
  assert.deepEqual(listStates(register), [
    'may.csv waiting incomplete',
    'reserved.csv ignored replaced',
    'cut.csv ignored replaced',
    'may.csv imported',
  ]);
  assert.equal(readBalance(register, 'bank:1'), 12_300n);
  register.transact(() => forgetFiles(register, () => false));
  const kept = register.all<InboxFile>('SELECT * FROM inbox_files WHERE copyBytes > 0');
  assert.deepEqual(
    kept.map(({ state }) => state),
    ['waiting'],
    'any erasure drops booked copies',
  );
});

test('a file whose space is reserved, but not yet written, waits', (t) => {
  const { register, take } = openCommunity(t, LAYOUT);
  const whole = writeExport(LAYOUT, [FEE, PAYMENT]);
  take('may.csv', Buffer.alloc(whole.length));
  assert.deepEqual(listStates(register), ['may.csv waiting incomplete']);
  take('may.csv', Buffer.from(whole).fill(0, whole.indexOf('07.05')));
  const replaced = 'may.csv ignored replaced';
  assert.deepEqual(listStates(register), ['may.csv waiting incomplete', replaced]);
  take('may.csv', whole);
  assert.deepEqual(listStates(register), ['may.csv imported', replaced, replaced]);
});

test('a cut export is not replaced by another one that merely has its name or titles', (t) => {
  const { register, take } = openCommunity(t, LAYOUT);
  const cut = writeExport(LAYOUT, [FEE, PAYMENT]).subarray(0, -5);
  take('export.csv', cut);
  take('titles.csv', cut.subarray(0, 10));
  take('export.csv', writeExport(LAYOUT, [{ ...FEE, day: 20 }]));
  const names = listWaiting(register).map(({ name }) => name);
  assert.deepEqual(names, ['titles.csv', 'export.csv']);
});

test('by hand, a cut row is left out, and a wrong amount is reversed', (t) => {
  const { register, importByHand } = openCommunity(t, LAYOUT);
  const { leftOut } = importByHand(writeExport(LAYOUT, [FEE, PAYMENT]).subarray(0, -5));
  assert.deepEqual([leftOut[0]?.reason, readBalance(register, 'bank:1')], ['cut', -240n]);
  // No other row shows how many decimals an amount has.
  const single = writeExport(LAYOUT, [PAYMENT]);
  importByHand(single.subarray(0, -5));
  assert.equal(readBalance(register, 'bank:1'), 960n);
  importByHand(single);
  assert.equal(readBalance(register, 'bank:1'), 12_300n);
  assert.ok(register.get('SELECT 1 FROM ledger_entries WHERE reverses IS NOT NULL'));
});

test('a payment whose text was cut keeps the member that the operator has chosen', (t) => {
  const layout: Layout = { columns: ['date', 'amount', 'text'] };
  const { register, importByHand } = openCommunity(t, layout);
  const whole = writeExport(layout, [{ ...PAYMENT, cents: 777n, text: 'For my neighbour' }]);
  importByHand(whole.subarray(0, -4));
  assignEntries(register, [listEntries(register, 'cents = 777')[0]?.id ?? 0], {
    kind: 'member',
    member: 5,
  });
  importByHand(whole);
  assert.deepEqual(
    listEntries(register, 'cents = 777').map(({ member, text }) => [member, text]),
    [[5, 'For my neighbour']],
  );
});

test('a cut meter table changes no value, before or after the whole one', (t) => {
  const { register, take, sumWh } = openCommunity(t, LAYOUT);
  const write = (day: number, ...values: string[]): Buffer => {
    const rows = values.map(
      (kwh, i) => `2026-06-${day}T10:${15 + 15 * i}Z,15,consumption,P1,${kwh}\n`,
    );
    return Buffer.from(`ts,minutes,direction,point,kwh\n${rows.join('')}`);
  };
  take('a.csv', write(10, '0.125', '0.125').subarray(0, -2));
  assert.deepEqual([listStates(register), sumWh('P1')], [['a.csv waiting incomplete'], 0]);
  const uneven = write(11, '0.5', '0.25', '0.125');
  take('b.csv', uneven);
  take('c.csv', uneven.subarray(0, -3));
  assert.deepEqual([listStates(register)[1], sumWh('P1')], ['c.csv ignored replaced', 875]);
});
