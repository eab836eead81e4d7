// Mandates: what suspends them, how changes reach the bank, and addresses outside the EEA.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cancelBatch, confirmBatch, loadBankFile } from '../src/bank/batches.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { BY_HAND, listOrders, type Order, updateOrder } from '../src/bank/orders.js';
import { createDebitFile, createPayoutFile, planFile } from '../src/bank/sepa.js';
import { readBankAddress } from '../src/mandates/address.js';
import { resumeMandate, revokeMandate, saveHolder } from '../src/mandates/changes.js';
import { findMandate, listMandateEvents, listSuspended } from '../src/mandates/mandate.js';
import { eraseMember } from '../src/office/erase.js';
import { openRegister } from '../src/office/openRegister.js';
import { writeCommunity } from '../src/register/community.js';
import type { Register } from '../src/register/database.js';
import { editMember } from '../src/office/editMember.js';
import { findMember, type Member } from '../src/register/members.js';
import { addDocument, BankAccount, createIban, listTexts } from './bankAccount.js';
import { NO_VALIDATOR, validatePain } from './validatePain.js';

const SWISS_IBAN = 'CH9300762011623852957';
const NO_HOLDER = { name: '', street: '', postcode: '', town: '', country: '', bic: '' };

const edit = (register: Register, id: number, ...pairs: string[]): Member =>
  editMember(register, { member: findMember(register, id), pairs });

const listHindrances = (register: Register): string =>
  listOpenItems(register)
    .map(({ hindrance }) => hindrance ?? 'ready')
    .join();

/** Collects 30.00 from one member for each code, and reads the statement that returns it. */
function returnDebits(bank: BankAccount, codes: readonly string[]): void {
  for (const n of codes.keys()) bank.bill(n + 1, 3000n);
  createDebitFile(bank.register);
  const ids = codes.map((_, n) => `1-000${n + 1}.1`);
  bank.read([
    ...ids.map((endToEndId) => ({ amount: '30.00', endToEndId })),
    ...ids.map((endToEndId, n) => ({ amount: '-30.00', endToEndId, returnCode: codes[n] ?? '' })),
  ]);
}

function mark(register: Register, endToEndId: string, changes: Partial<Order>): void {
  const [order] = listOrders(register, 'endToEndId = ?', endToEndId);
  register.transact(() => updateOrder(register, order as Order, changes));
}

test('a return that concerns account or mandate suspends it until the operator acts', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  returnDebits(bank, ['MD07', 'AC04', 'MD01', 'AG01', 'AM04', 'MS03']);
  assert.equal(listHindrances(register), 'suspended,suspended,suspended,suspended,ready,ready');
  assert.deepEqual(
    listSuspended(register).map(({ id }) => findMandate(register, id)?.code),
    ['MD07', 'AC04', 'MD01', 'AG01'],
  );
  for (const id of [1, 2, 3]) edit(register, id, `iban=${createIban(40 + id)}`);
  assert.match(listHindrances(register), /^suspended,ready,suspended,/, 'only AC04 is of an IBAN');
  edit(register, 2, `iban=${createIban(2)}`);
  edit(register, 3, 'mandateDate=2025-06-01');
  resumeMandate(register, 4);
  revokeMandate(register, 5);
  assert.equal(listHindrances(register), 'suspended,suspended,ready,ready,revoked,ready');
  assert.throws(() => revokeMandate(register, 5), { code: 'CONFLICT' });
  assert.throws(() => resumeMandate(register, 6), { code: 'CONFLICT' });
  assert.throws(() => resumeMandate(register, 99), { code: 'NOT_FOUND' });
  mark(register, '1-0004.1', { returnCode: 'AG01' });
  assert.deepEqual(listTexts(createDebitFile(register).xml, 'EndToEndId'), [
    '1-0003.2',
    '1-0004.2',
    '1-0006.2',
  ]);
  assert.deepEqual(
    listMandateEvents(register, 4).map(({ kind }) => kind),
    ['entered', 'debitReturned', 'resumed'],
  );
  mark(register, '1-0001.1', { returnedBy: undefined });
  assert.equal(findMandate(register, 1)?.state, 'active', 'the return was assigned by mistake');
});

test('a payout waits if the account is closed, but not if it only refuses debits', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  returnDebits(bank, ['AC04', 'AG01']);
  for (const id of [1, 2])
    addDocument(register, findMember(register, id) as Member, { number: `2-${id}`, cents: -5000n });
  const file = createPayoutFile(register);
  assert.deepEqual([file.cents, file.leftOut[0]?.hindrance], [2000n, 'closed']);
  mark(register, '2-2.1', { returnedBy: BY_HAND, returnCode: 'AC06' });
  assert.equal(listHindrances(register), 'closed,closed');
  edit(register, 1, `iban=${createIban(41)}`);
  resumeMandate(register, 2);
  assert.equal(createPayoutFile(register).cents, 4000n);
});

test('a mandate lapses 36 months after the last debit that was presented', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  bank.bill(1, 100n, { mandateDate: '2015-01-01' });
  createDebitFile(register);
  mark(register, '1-0001.1', { returnedBy: BY_HAND, returnCode: 'AM04' });
  bank.bill(2, 100n);
  const listOn = (day: string): string => {
    bank.nowMs = Date.parse(`${day}T10:00:00Z`);
    return listHindrances(register);
  };
  assert.deepEqual(['2028-05-05', '2028-05-19', '2028-05-20'].map(listOn), [
    'ready,ready',
    'ready,lapsed',
    'lapsed,lapsed',
  ]);
  assert.throws(() => resumeMandate(register, 1), /36 months/);
  edit(register, 1, 'mandateDate=2028-05-20');
  assert.equal(listHindrances(register), 'ready,lapsed');
});

test('a change goes out as an amendment until such a debit has succeeded', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const { member } = bank.bill(1, 100n);
  confirmBatch(register, createDebitFile(register).id, true);
  let count = 0;
  const collect = () => {
    addDocument(register, member, { number: `2-${++count}`, cents: 100n });
    const { id, xml } = createDebitFile(register);
    if (!NO_VALIDATOR) validatePain('pain.008.001.08', xml);
    const [, details = ''] = /<AmdmntInfDtls>(.*?)<\/AmdmntInfDtls>/.exec(xml) ?? [];
    assert.equal(listTexts(xml, 'AmdmntInd')[0], String(details !== ''));
    return { id, changes: details.replace(/(<[^>]*>)+/g, ' ').trim() };
  };
  edit(register, 1, `iban=${createIban(41)}`);
  const cancelled = collect();
  cancelBatch(register, cancelled.id);
  const returned = collect();
  for (const { endToEndId } of listOrders(register, 'batch = ?', returned.id))
    mark(register, endToEndId, { returnedBy: BY_HAND, returnCode: 'AM04' });
  edit(register, 1, 'mandate=NEW-1');
  writeCommunity(register, { creditorId: 'DE98ZZZ09999999999' });
  const third = collect();
  confirmBatch(register, third.id, true);
  const fourth = collect();
  edit(register, 1, `iban=${createIban(42)}`, 'mandate=OTHER', 'mandateDate=2025-05-01');
  assert.deepEqual(
    [cancelled, returned, third, fourth, collect()].map(({ changes }) => changes),
    ['SMNDA', 'SMNDA', 'MANDATE-1 AT61ZZZ01234567890 SEPA SMNDA', '', ''],
  );
  assert.match(loadBankFile(register, returned.id).xml, /<MndtId>MANDATE-1<.*SMNDA/);
});

test('an address is read from free text only where its town and country are clear', () => {
  const texts = [
    'Road 2\n1010 Town',
    'Weg 1, CH-8000 Zürich',
    'Weg 1\nD-80331 München',
    'Weg 1\n8000 Zürich\nSchweiz',
    'Weg 1\n8000 Zürich\nsecond floor',
    '10 High Street\nLondon SW1A 1AA',
    '100000 北京',
  ];
  assert.deepEqual(
    texts.map((text) => readBankAddress(text, 'AT')?.country),
    ['AT', 'CH', 'DE', 'CH', undefined, undefined, undefined],
  );
});

test("an account outside the EEA goes out with its holder's address, or is left out", (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  bank.bill(1, 100n, { iban: SWISS_IBAN, address: 'Weg 1\nCH-8000 Zürich' });
  bank.bill(2, 200n, { iban: SWISS_IBAN, address: 'Road 2\n1010 Town' });
  bank.bill(3, 300n, { address: 'Road 3\n1010 Town' });
  bank.bill(4, -400n, { iban: SWISS_IBAN, address: 'Road 4\n1010 Town' });
  const holder = { ...NO_HOLDER, name: "Parent O'Two" };
  saveHolder(register, 2, holder);
  writeCommunity(register, { address: 'at the church' });
  assert.equal(listHindrances(register), 'ready,address,ready,ownAddress');
  for (const wrong of [{ town: 'Bern' }, { town: '北京', country: 'CN' }, { bic: 'X' }])
    assert.throws(() => saveHolder(register, 2, { ...holder, ...wrong }), { code: 'USAGE' });
  saveHolder(register, 2, { ...holder, town: 'Bern', country: 'Suisse', bic: 'ubsw chzh80a' });
  writeCommunity(register, { address: 'Square 1\n4020 Linz' });
  const [debits, payouts] = [createDebitFile(register).xml, createPayoutFile(register).xml];
  assert.deepEqual(listTexts(debits, 'TwnNm'), ['Linz', 'Zuerich', 'Bern']);
  assert.deepEqual(listTexts(debits, 'Ctry'), ['AT', 'CH', 'CH']);
  assert.deepEqual(listTexts(debits, 'BICFI'), ['UBSWCHZH80A']);
  assert.equal(listTexts(debits, 'Nm')[3], 'Parent O&apos;Two');
  assert.deepEqual(listTexts(payouts, 'TwnNm'), ['Linz', 'Town']);
  if (!NO_VALIDATOR) {
    validatePain('pain.008.001.08', debits);
    validatePain('pain.001.001.09', payouts);
  }
  eraseMember(register, findMember(register, 2) as Member, true);
  const left = ['bank_orders', 'mandate_holders', 'mandate_events'].map((table) =>
    register.all(`SELECT * FROM ${table}`),
  );
  assert.doesNotMatch(JSON.stringify(left), /Bern|Parent|UBSW/);
});

test('a register from before mandates had a history keeps what its returns said', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  returnDebits(bank, ['AC04', 'AC06', 'AM04']);
  resumeMandate(register, 2);
  confirmBatch(register, createDebitFile(register, { item: '1-0002' }).id, true);
  register.exec(`DROP TRIGGER mandate_added; DROP TRIGGER mandate_changed;
    DROP TABLE mandate_events; DROP TABLE mandate_holders; DROP INDEX bank_orders_by_member;
    ALTER TABLE bank_orders DROP returnCode; ALTER TABLE bank_orders DROP details;
    DELETE FROM migrations WHERE name = 'mandates'`);
  const migrated = openRegister(register.dir, { now: register.now });
  const states = [1, 2, 3].map((id) => findMandate(migrated, id)?.state);
  const codes = planFile(migrated, 'debit').items.map(({ returnCode }) => returnCode);
  migrated.close();
  assert.deepEqual([states, codes], [['suspended', 'active', 'active'], ['AM04']]);
});
