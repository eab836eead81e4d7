// Transfers are booked where the evidence decides, wait where it disagrees, and teach rules.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { trustDate } from '../../cli/test/registerFolder.js';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { listBookings } from '../src/bank/bookings.js';
import { assignEntries, decideRules, type Target, undoEntry } from '../src/bank/decisions.js';
import { listImports } from '../src/bank/imports.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { listRules } from '../src/bank/rules.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { listBankObstacles } from '../src/bank/doubts.js';
import { withdrawImport } from '../src/bank/withdrawImport.js';
import { readBalance, readMemberBalances } from '../src/ledger/balances.js';
import { eraseMember } from '../src/office/erase.js';
import { exportMember } from '../src/office/exportMember.js';
import { findMember } from '../src/register/members.js';
import { createReference } from '../../formats/src/bank/reference.js';
import { addDocument, BankAccount, type BankEntry, createIban } from './bankAccount.js';

const NAMES = ['Ann Berg', 'Ben Berg', 'Cleo Holm', 'Dan Holm'];
const [ANN, BEN, CLEO] = [1, 2, 3].map((n) => ({ name: NAMES[n - 1], iban: createIban(n) }));
/** Dan's record has no IBAN. */
const DAN = { name: 'HOLM, DAN', iban: createIban(44) };
const STRANGER = { name: 'Somebody', iban: createIban(99) };
const refer = (n: number): string => createReference(`1-000${n}`);

/** They owe 10, 15, 20 and 25. */
function openStreet(t: TestContext) {
  const bank = new BankAccount(t);
  const { register } = bank;
  const members = NAMES.map((name, at) => {
    const details = { name, mandate: '', ...(at === 3 && { iban: '' }) };
    return bank.bill(at + 1, BigInt(1000 + 500 * at), details).member;
  });
  let serial = 0;
  const pay = (entry: BankEntry) => bank.read([{ id: `BANK-0000000${++serial}`, ...entry }], '054');
  const listDebts = () =>
    members.map(({ id }) => Number(readMemberBalances(register).get(id)) / 100);
  const assign = (target: Target) => {
    const { id } = listUnmatched(register).at(-1) ?? assert.fail('nothing waits');
    assignEntries(register, [id], target);
    return id;
  };
  const accept = () => decideRules(register, [listRules(register)[0]?.id ?? 0], true);
  const bill = (n: number, number: string, cents: bigint) =>
    addDocument(register, members[n - 1] ?? assert.fail(), { number, cents });
  return { bank, register, members, pay, listDebts, assign, accept, bill };
}

const BOOKED: [string, BankEntry, number[]][] = [
  ['two numbers', { ...ANN, amount: '25', text: 'Invoices 1-0001, 1-0002' }, [0, 0, 20, 25]],
  [
    'a reference and a number',
    { ...CLEO, amount: '45', text: `${refer(3)} and 1-0004` },
    [10, 15, 0, 0],
  ],
  ["a stranger's two numbers", { ...STRANGER, amount: '35', text: '1 0001 10004' }, [0, 15, 20, 0]],
  ["the payer's and a named debt", { ...ANN, amount: '25', text: refer(2) }, [0, 0, 20, 25]],
  ['name, number and amount', { ...DAN, amount: '25', text: '10004' }, [10, 15, 20, 0]],
  ['account and amount', { ...BEN, amount: '15', text: 'Electricity' }, [10, 0, 20, 25]],
  ["a relative's reference and amount", { ...ANN, amount: '15', text: refer(2) }, [10, 0, 20, 25]],
  ['a part that another member owes', { ...BEN, amount: '10', text: refer(2) }, [10, 5, 20, 25]],
  ['a date that looks like a number', { ...ANN, amount: '10', text: '100.02' }, [0, 15, 20, 25]],
  ['a postcode', { ...ANN, amount: '10', text: `${refer(1)} 10002 Berlin` }, [0, 15, 20, 25]],
  ["a table's balance", { ...ANN, amount: '10', text: 'Power / 10002.50' }, [0, 15, 20, 25]],
];

const WAITING: [string, BankEntry, string][] = [
  ['two numbers, another sum', { ...ANN, amount: '24', text: '1-0001, 1-0002' }, 'several'],
  ['one amount, a further number', { ...ANN, amount: '10', text: `${refer(1)} 1-0002` }, 'several'],
  ["a neighbour's reference", { ...ANN, amount: '10', text: refer(2) }, 'conflict'],
  ["a part of a neighbour's debt", { ...ANN, amount: '7', text: refer(2) }, 'conflict'],
  ["a surplus that is another's debt", { ...ANN, amount: '35', text: refer(1) }, 'conflict'],
  ['another name in the text', { ...ANN, amount: '10', text: 'for Ben Berg' }, 'conflict'],
  [
    "a neighbour's number before a period",
    { ...ANN, amount: '10', text: 'Power / 1-0002 / 01.04.2025-30.04.2025' },
    'conflict',
  ],
  ['only name and amount', { ...DAN, amount: '25' }, 'unknown'],
  ['only number and amount', { ...STRANGER, amount: '25', text: '1-0004' }, 'unknown'],
  [
    'an unknown home',
    { ...ANN, amount: '10', text: referenceOf(new Uint8Array(20) as never) },
    'unknown',
  ],
  ['only the account', { ...ANN, amount: '7' }, 'unknown'],
];

test('a transfer is booked if its evidence agrees, and waits if not', (t) => {
  const { register, pay, listDebts } = openStreet(t);
  for (const [name, entry, debts] of BOOKED)
    assert.deepEqual(
      register.rehearse(() => [pay(entry), listDebts()]),
      [{ booked: 1 }, debts],
      name,
    );
  for (const [name, entry, reason] of WAITING)
    register.rehearse(() => {
      assert.deepEqual([pay(entry), listDebts()], [{ unmatched: 1 }, [10, 15, 20, 25]], name);
      const [waiting] = listUnmatched(register);
      assert.deepEqual([waiting?.reason, Boolean(waiting?.suggestions[0])], [reason, true], name);
    });
});

test('a dispute holds both members, offers both, and outlasts one of the debts', (t) => {
  const { register, pay, listDebts } = openStreet(t);
  pay({ ...ANN, amount: '10', text: refer(2) });
  const offered = listUnmatched(register)[0]?.suggestions.map(({ number }) => number);
  assert.deepEqual(offered?.slice(0, 2).sort(), ['1-0001', '1-0002']);
  const held = listOpenItems(register).filter(({ hindrance }) => hindrance === 'unassigned');
  assert.deepEqual(
    held.map(({ number }) => number),
    ['1-0001', '1-0002'],
  );
  pay({ ...BEN, amount: '15', text: refer(2) });
  assert.deepEqual(listDebts(), [10, 0, 20, 25]);
});

test("an old reference pays the member's new debt, but not what a relative owes", (t) => {
  const { pay, listDebts, bill } = openStreet(t);
  pay({ ...ANN, amount: '10', text: refer(1) });
  bill(1, '2-0001', 1800n);
  assert.deepEqual(pay({ ...ANN, amount: '15', text: refer(1) }), { unmatched: 1 });
  assert.deepEqual(pay({ ...ANN, amount: '18', text: refer(1) }), { booked: 1 });
  assert.deepEqual(listDebts(), [0, 15, 20, 25]);
});

test('a divided transfer is undone, withdrawn and erased for each of its members', (t) => {
  const { register, members, pay, listDebts } = openStreet(t);
  const entry = { ...ANN, id: 'BANK-000000777', amount: '25', text: '1-0001 Ben Berg' };
  pay(entry);
  withdrawImport(register, listImports(register)[0]?.id ?? 0, new Map());
  assert.deepEqual([listDebts(), listBankObstacles(register).length], [[10, 15, 20, 25], 1]);
  pay(entry);
  assert.deepEqual([listDebts(), listBankObstacles(register)], [[0, 0, 20, 25], []]);
  assert.deepEqual(pay(entry), { known: 1 });
  const whole = listBookings(register, '').find(({ state }) => state === 'split');
  register.rehearse(() => {
    undoEntry(register, Number(whole?.id));
    assert.deepEqual([listDebts(), listUnmatched(register).length], [[10, 15, 20, 25], 1]);
  });
  eraseMember(register, members[1] ?? assert.fail(), true);
  assert.doesNotMatch(JSON.stringify(register.all('SELECT * FROM bank_entries')), /Ben/);
});

test('an amount proves nothing beside an equal debit, or before its invoice', (t) => {
  const bank = new BankAccount(t);
  const { member } = bank.bill(1, 1000n);
  createDebitFile(bank.register);
  assert.deepEqual(bank.read([{ amount: '10', iban: member.iban }], '054'), { unmatched: 1 });
  addDocument(bank.register, member, { number: '2-0001', cents: 700n, date: '2025-06-01' });
  assert.deepEqual(bank.read([{ amount: '7', iban: member.iban }], '054'), { unmatched: 1 });
});

test('a whole balance is suggested, and booked once the payer is remembered', (t) => {
  const { register, pay, listDebts, assign, accept, bill } = openStreet(t);
  for (const run of [2, 3, 4]) bill(4, `${run}-0004`, 300n);
  pay({ ...DAN, amount: '34' });
  const [{ target, cents } = assert.fail()] = listUnmatched(register)[0]?.suggestions ?? [];
  assert.deepEqual([target, cents], [{ kind: 'member', member: 4 }, 3400n]);
  assign(target);
  bill(4, '5-0004', 410n);
  assert.deepEqual(pay({ ...DAN, amount: '4.10' }), { unmatched: 1 }, 'an offer books nothing');
  accept();
  assert.deepEqual([listUnmatched(register), listDebts()], [[], [10, 15, 20, 0]]);
  assert.deepEqual(pay({ ...DAN, amount: '34' }), { booked: 1 }, 'a standing order');
  assert.deepEqual(pay({ ...DAN, amount: '15' }), { unmatched: 1 }, "Ben's debt");
  assign({ kind: 'member', member: 2 });
  assert.equal(findMember(register, 4)?.iban, '');
  assert.throws(() => createPayoutFile(register), { code: 'NOT_FOUND' });
  const rule = listRules(register).find(({ isAccepted }) => isAccepted) ?? assert.fail();
  decideRules(register, [rule.id], false);
  assert.deepEqual(pay({ ...DAN, amount: '34' }), { unmatched: 1 });
  assert.throws(() => decideRules(register, [rule.id], false), { code: 'NOT_FOUND' });
});

test('a payer who is remembered for a relative pays for either, or for both', (t) => {
  const { register, members, pay, listDebts, assign, accept, bill } = openStreet(t);
  pay({ ...ANN, amount: '25' });
  const mistake = assign({ kind: 'member', member: 3 });
  accept();
  undoEntry(register, mistake);
  assert.deepEqual(listRules(register), []);
  assign({ kind: 'member', member: 4 });
  accept();
  bill(4, '2-0004', 600n);
  assert.deepEqual([pay({ ...ANN, amount: '16' }), listDebts()], [{ booked: 1 }, [0, 15, 20, 0]]);
  const references = [bill(1, '3-0001', 900n), bill(4, '3-0004', 900n)];
  assert.deepEqual(
    register.rehearse(() => pay({ ...ANN, amount: '9' })),
    { unmatched: 1 },
  );
  pay({ ...ANN, amount: '9', text: references[1] });
  assert.deepEqual(listDebts(), [9, 15, 20, 0]);
  const ann = members[0] ?? assert.fail();
  assert.match(JSON.stringify(exportMember(register, ann)), /"bankRules":\[\{"name":"Ann Berg"/);
  eraseMember(register, ann, true);
  assert.deepEqual(listRules(register), []);
});

test('a first payment by name, number and amount offers its account, for two weeks', (t) => {
  const { bank, register, pay, bill } = openStreet(t);
  pay({ ...DAN, amount: '25', text: '1-0004' });
  const offers = listRules(register).map((one) => [one.iban, one.isAccepted, one.mayRefund]);
  assert.deepEqual(offers, [[DAN.iban, false, true]]);
  bank.nowMs = Date.parse('2025-07-06');
  trustDate(register);
  bill(4, '2-0004', 500n);
  assert.deepEqual(pay({ ...DAN, amount: '5', text: '2-0004' }), { booked: 1 });
  assert.deepEqual(listRules(register), []);
});

test('a fee is remembered by its words or its payee, up to a limit', (t) => {
  const { register, pay, assign, accept } = openStreet(t);
  pay({ amount: '-5.50', text: 'Kontoführung Jänner 2025' });
  assign({ kind: 'charges' });
  accept();
  pay({ ...STRANGER, amount: '80', text: 'Grant 7' });
  assign({ kind: 'ignore', category: 'grants' });
  accept();
  const counts = [
    { amount: '-6.10', text: 'KONTOFUEHRUNG Februar 2025' },
    { ...STRANGER, amount: '84', text: 'Support' },
    { amount: '-16.51', text: 'Kontoführung' },
    { amount: '5.50', text: 'Kontoführung' },
    { amount: '-5.50', text: 'Kontoführung', isReversal: true },
    { amount: '-5.50', text: 'Kontoführung Ann Berg' },
    { amount: '-5.50', text: 'Card' },
  ].map((entry) => Object.keys(pay(entry)).join());
  assert.deepEqual(counts, ['booked', 'booked', ...Array(5).fill('unmatched')]);
  const spent = [readBalance(register, 'bankCharges'), readBalance(register, 'grants')];
  assert.deepEqual(spent, [1160n, -16400n]);
});

test("a rule takes no payment that only shares the bank's words, or that a member owes", (t) => {
  const { pay, assign, accept } = openStreet(t);
  pay({ amount: '12', text: 'SEPA credit transfer / Donation' });
  assign({ kind: 'ignore' });
  accept();
  const counts = [
    { amount: '13', text: 'SEPA credit transfer / Donation' },
    { amount: '13', text: 'SEPA credit transfer / Electricity April' },
    { amount: '20', text: 'SEPA credit transfer / Donation' },
  ].map((entry) => Object.keys(pay(entry)).join());
  assert.deepEqual(counts, ['booked', 'unmatched', 'unmatched']);
});

test('a debt that the same file has paid disputes no surplus', (t) => {
  const { bank, listDebts } = openStreet(t);
  const entries = [
    { ...CLEO, amount: '21', text: refer(3) },
    { ...BEN, amount: '15', text: refer(2) },
    { ...ANN, amount: '27', text: refer(1) },
    { ...DAN, amount: '40', text: refer(4) },
  ].map((entry, at) => ({ id: `BANK-0000000${at}`, ...entry }));
  assert.deepEqual([bank.read(entries, '054'), listDebts()], [{ booked: 4 }, [-17, 0, -1, -15]]);
});

test("a rule for a relative takes none of the payer's own money", (t) => {
  const { register, pay, listDebts, assign, accept, bill } = openStreet(t);
  pay({ ...ANN, amount: '25', text: '1-0001, 1-0002' });
  accept();
  pay({ ...CLEO, amount: '25' });
  assign({ kind: 'member', member: 4 });
  accept();
  assert.deepEqual([listRules(register).length, listDebts()], [2, [0, 0, 20, 0]]);
  bill(1, '2-0001', 1800n);
  bill(3, '2-0003', 500n);
  assert.deepEqual(pay({ ...ANN, amount: '15', text: 'A part' }), { unmatched: 1 });
  assert.deepEqual([pay({ ...CLEO, amount: '25' }), listDebts()], [{ booked: 1 }, [18, 0, 0, 0]]);
});

test("only the member's own account is offered for refunds", (t) => {
  const { register, pay, assign } = openStreet(t);
  pay({ ...STRANGER, amount: '25' });
  assign({ kind: 'member', member: 4 });
  assert.deepEqual(
    listRules(register).map(({ mayRefund }) => mayRefund),
    [false],
  );
});

test('each disputed member is suggested, and so is a balance that only the amount shows', (t) => {
  const { register, members, pay, bill } = openStreet(t);
  for (const run of [2, 3, 4]) bill(4, `${run}-0004`, 300n);
  addDocument(register, members[2] ?? assert.fail(), {
    number: '9-0003',
    cents: 100n,
    date: '2025-06-01',
  });
  pay({ iban: ANN?.iban, amount: '10', text: refer(4) });
  pay({ ...STRANGER, amount: '34' });
  pay({ name: CLEO?.name, amount: '21' });
  const first = listUnmatched(register).map(
    ({ suggestions: [one] }) => `${one?.name} ${one?.cents}`,
  );
  assert.deepEqual(first, ['Ann Berg 1000', 'Dan Holm 3400', 'Cleo Holm 2100']);
});
