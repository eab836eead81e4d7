// Mandates: what suspends them, how changes reach the bank, and addresses outside the EEA.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { releaseHeld } from '../src/invoices/held.js';
import { cancelBatch, confirmBatch, loadBankFile } from '../src/bank/batches.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { BY_HAND, listOrders, type Order, updateOrder } from '../src/bank/orders.js';
import { createDebitFile, createPayoutFile, planFile } from '../src/bank/sepa.js';
import { undoEntry } from '../src/bank/decisions.js';
import { cancelDocument } from '../src/invoices/cancellations.js';
import { findDocument } from '../src/invoices/documents.js';
import { readBankAddress } from '../src/mandates/address.js';
import { resumeMandate, revokeMandate, saveHolder } from '../src/mandates/changes.js';
import { findMandate, listMandateEvents, listSuspended } from '../src/mandates/mandate.js';
import { eraseMember, listObstacles } from '../src/office/erase.js';
import { openRegister } from '../src/office/openRegister.js';
import { findToday, writeCommunity } from '../src/register/community.js';
import type { Register } from '../src/register/database.js';
import { editMember } from '../src/office/editMember.js';
import { findMember, type Member } from '../src/register/members.js';
import { createNumberSearch } from '../src/bank/quotedItems.js';
import { dropChecksums } from '../src/register/checksums.js';
import { addDocument, addPayer, BankAccount, createIban, listTexts } from './bankAccount.js';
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

const FAMILY = { iban: createIban(1), mandate: 'MANDATE-1' };

/** Member 1's debit comes back. 2 has the same mandate, and 3 another one for the same account. */
function returnOfFamily(t: TestContext, code: string): Register {
  const bank = new BankAccount(t);
  returnDebits(bank, [code]);
  bank.bill(2, 1000n, FAMILY);
  bank.bill(3, 1000n, { iban: FAMILY.iban });
  bank.bill(4, 1000n);
  bank.bill(5, -1000n, { iban: FAMILY.iban, mandate: '' });
  return bank.register;
}

const ALL_HELD = 'suspended,suspended,suspended,ready,closed';
const ALL_READY = 'ready,ready,ready,ready,ready';

test('a closed account holds back every member who uses it, until it is used again', (t) => {
  const register = returnOfFamily(t, 'AC04');
  assert.equal(listHindrances(register), ALL_HELD);
  assert.deepEqual(
    listSuspended(register).map(({ id }) => findMandate(register, id)?.stoppedBy),
    ['', 'Member 1', 'Member 1'],
  );
  assert.deepEqual(listTexts(createDebitFile(register).xml, 'EndToEndId'), ['1-0004.1']);
  assert.throws(() => createPayoutFile(register), { code: 'NOT_FOUND' });
  const expectAfter = (change: () => unknown, hindrances: string): void =>
    register.rehearse(() => {
      change();
      assert.equal(listHindrances(register), hindrances);
    });
  expectAfter(() => undoEntry(register, 2), 'ready,ready,ready,ready');
  expectAfter(() => resumeMandate(register, 5), ALL_READY);
  expectAfter(
    () => edit(register, 1, `iban=${createIban(41)}`),
    'ready,suspended,suspended,ready,closed',
  );
  expectAfter(() => {
    revokeMandate(register, 2);
    resumeMandate(register, 1);
  }, 'ready,revoked,ready,ready,ready');
  // The mandates of many members are read at once.
  register.rehearse(() => {
    const members = Array.from({ length: 50 }, (_, n) => addPayer(register, 6 + n, FAMILY));
    assert.equal(listSuspended(register).length, 3 + members.length);
  });
  eraseMember(register, findMember(register, 1) as Member, true);
  assert.equal(listHindrances(register), 'erased,suspended,suspended,ready,closed');
  resumeMandate(register, 3);
  assert.equal(listHindrances(register), 'erased,ready,ready,ready,ready');
});

test('a return holds back others only in what it says of their account or mandate', (t) => {
  assert.equal(listHindrances(returnOfFamily(t, 'AM04')), ALL_READY);
  assert.equal(listHindrances(returnOfFamily(t, 'AG01')), ALL_HELD.replace('closed', 'ready'));
  const register = returnOfFamily(t, 'MD01');
  revokeMandate(register, 3);
  resumeMandate(register, 3);
  assert.equal(listHindrances(register), 'suspended,suspended,ready,ready,ready');
  resumeMandate(register, 2);
  assert.equal(listHindrances(register), ALL_READY);
});

test("an order's text names the member and the period, and is matched without them", (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const names = ['Kim Bërg / Flat 12', 'Pia Berg', '王芳'];
  for (const [i, name] of names.entries()) {
    const document = { number: `1-000${i + 1}`, from: '2025-04-01', to: '2025-04-30' };
    addDocument(register, addPayer(register, i, { name, ...FAMILY }), { cents: 900n, ...document });
  }
  const texts = listTexts(createDebitFile(register).xml, 'Ustrd');
  assert.deepEqual(
    texts.map((text) => text.replace(/^RF\d\d/, '')),
    ['Kim Berg Flat 12', 'Pia Berg', 'Member M3'].map(
      (name, i) => `1X000${i + 1} / 1-000${i + 1} / ${name} / 01.04.2025-30.04.2025`,
    ),
  );
  const search = createNumberSearch(texts[0] ?? '');
  assert.deepEqual(
    ['1-0001', '12', '04-2025'].filter((one) => search(one) >= 0),
    ['1-0001'],
  );
  bank.read(names.map((_, i) => ({ amount: '9.00', endToEndId: `1-000${i + 1}.1` })));
  // The three debits differ only in their texts, which this bank cuts.
  const back = {
    amount: '-9.00',
    text: texts[1]?.slice(0, 27) ?? '',
    returnCode: 'AM04',
    ...FAMILY,
  };
  assert.deepEqual(bank.read([back]), { returned: 1 });
  assert.deepEqual(bank.listOpen('1-0001', '1-0002', '1-0003'), [0n, 900n, 0n]);
  eraseMember(register, findMember(register, 1) as Member, true);
  assert.match(listOrders(register, 'member = 1')[0]?.text ?? '', /^RF\w+ \/ 1-0001$/);
});

test('references come before the name in a text that is too long', (t) => {
  const { register } = new BankAccount(t);
  for (const count of [8, 16]) {
    const member = addPayer(register, count, { name: 'Berg'.repeat(20) });
    for (let n = 0; n < count; n++)
      addDocument(register, member, { number: `${count}-${100 + n}`, cents: 100n });
  }
  const [cut = '', bare = ''] = listTexts(createDebitFile(register).xml, 'Ustrd');
  assert.equal(cut.length, 140);
  assert.match(cut, /^RF\w+ \/ (8-10\d ){8}\/ Berg\w+ \/ [\d.]{10}-[\d.]{10}$/);
  assert.match(bare, /^RF\w+ \/( 16-1\d\d){16}$/);
});

test('a cancelled document that waits in a file is no obstacle of its own to an erasure', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const { member, number } = bank.bill(1, 900n);
  createDebitFile(register);
  const cancelling = { register, day: findToday(register), reason: '', takeNumber: () => '1-0002' };
  register.transact(() =>
    cancelDocument(cancelling, findDocument(register, number) ?? assert.fail()),
  );
  releaseHeld(register);
  const listReasons = () =>
    listObstacles(register, member).map(({ reason }) => formatEnglish(reason));
  assert.deepEqual(
    listObstacles(register, member).map(({ reason }) => reason.reason),
    ['errors.office.orderUnsettled'],
  );
  bank.read([{ amount: '9.00', endToEndId: '1-0001.1' }]);
  assert.match(listReasons().join(), /^document 1-0002 is open,the member can have/);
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
  dropChecksums(register);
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
