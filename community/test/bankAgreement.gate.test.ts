// The ledger's bank account agrees with a mock bank to the cent, whichever files report it.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../core/src/time.js';
import { sumCents } from '../../formats/src/bank/cents.js';
import { createPrng, type Prng } from '../../lab/src/discreteEvents/prng.js';
import { unpackArchive } from '../../test/released/stored.js';
import { listRuns } from '../../test/seed.js';
import { listAccountBalances } from '../src/bank/agreement.js';
import { confirmBatch } from '../src/bank/batches.js';
import { listBookings } from '../src/bank/bookings.js';
import { assignEntries, splitEntry, undoEntry } from '../src/bank/decisions.js';
import { findDoubtfulMembers, listBankObstacles } from '../src/bank/doubts.js';
import { listEntries } from '../src/bank/entries.js';
import { importStatement } from '../src/bank/importStatement.js';
import { listImports } from '../src/bank/imports.js';
import { withdrawImport } from '../src/bank/withdrawImport.js';
import { matchWaitingEntries } from '../src/bank/match.js';
import { countMissingOrders, markOrder, searchOrders } from '../src/bank/orderMarks.js';
import { listOwnIbans } from '../src/bank/ownAccounts.js';
import { acceptGap, removeAccount } from '../src/bank/postEntries.js';
import { createDebitFile } from '../src/bank/sepa.js';
import { trustDate } from '../../cli/test/registerFolder.js';
import { listUnmatched, searchTargets } from '../src/bank/suggestions.js';
import { type Account, memberAccount } from '../src/ledger/accounts.js';
import { listOpenLedgerItems, readBalance } from '../src/ledger/balances.js';
import { openItem } from '../src/ledger/post.js';
import { findMandate } from '../src/mandates/mandate.js';
import { eraseMember } from '../src/office/erase.js';
import { openRegister } from '../src/office/openRegister.js';
import { writeCommunity } from '../src/register/community.js';
import { addDocument, BankAccount, createIban } from './bankAccount.js';
import { MockBank, type MockOrder } from './mockBank.js';
import { COMMUNITY } from './printables.js';

const OPENING_CENTS = 12_345n;

/** Members 1, 2, ... owe these amounts, and the bank has the file that collects them today. */
function openBooks(t: TestContext, amounts: readonly bigint[] = [1000n, 2000n, 3000n]) {
  const books = new BankAccount(t);
  const { register } = books;
  const bills = amounts.map((cents, place) => books.bill(place + 1, cents));
  const file = createDebitFile(register);
  const bank = new MockBank(COMMUNITY.iban.replaceAll(' ', ''), file.date, OPENING_CENTS);
  const orders = bank.submit(file.xml) as [MockOrder, MockOrder, MockOrder];
  const readAccount = (account: Account): bigint => readBalance(register, account);
  return {
    books,
    register,
    bills,
    bank,
    orders,
    file,
    readAccount,
    read: (content: string) => books.readFile(content, {}),
    wait(days = 1): void {
      bank.today = formatDay(parseDay(bank.today) + days);
    },
    listOwed: (): bigint[] => bills.map(({ member }) => readAccount(memberAccount(member.id))),
    assertAgreement(label?: string): void {
      const [{ ledgerCents, bankCents, differenceCents, gaps } = assert.fail()] =
        listAccountBalances(register);
      const cents = bank.balanceCents;
      const open = gaps.filter(({ isAccepted }) => !isAccepted);
      assert.deepEqual(
        [ledgerCents, bankCents, differenceCents, open],
        [cents, cents, 0n, []],
        label,
      );
      const unmatched = listEntries(register, "state = 'unmatched'");
      assert.equal(readAccount('unassigned'), -sumCents(unmatched), label);
    },
  };
}

for (const isNotificationFirst of [true, false])
  test(`a transfer beside the debit is money (details first: ${isNotificationFirst})`, (t) => {
    const { bank, read, register, bills, listOwed, assertAgreement } = openBooks(t);
    bank.book({ cents: 3000n, name: 'Member 3', iban: createIban(3), text: 'Electricity' });
    const details = bank.writeNotification(bank.execute(), { isSingly: true });
    const files = [bank.writeStatement({ hasDetails: false, hasBatchIds: false }), details];
    for (const file of isNotificationFirst ? files.reverse() : files) read(file);
    assertAgreement();
    assert.deepEqual([...findDoubtfulMembers(register)], [bills[2]?.member.id]);
    const [entry = assert.fail()] = listUnmatched(register);
    assignEntries(register, [entry.id], entry.suggestions[0]?.target ?? assert.fail());
    assert.deepEqual(listOwed(), [0n, 0n, -3000n]);
    assert.equal(findDoubtfulMembers(register).size, 0);
  });

test('a transfer that is assigned while its debit waits is not taken for the debit', (t) => {
  const { bank, read, register, listOwed, assertAgreement } = openBooks(t);
  bank.book({ cents: 1000n, iban: createIban(1) });
  read(bank.writeStatement());
  const [entry = assert.fail()] = listUnmatched(register);
  assignEntries(register, [entry.id], entry.suggestions[0]?.target ?? assert.fail());
  assert.equal(searchOrders(register, '1-0001')[0]?.state, 'pending');
  read(bank.writeNotification(bank.execute()));
  read(bank.writeStatement({ hasDetails: false }));
  assert.deepEqual(listOwed(), [-1000n, 0n, 0n]);
  assertAgreement();
});

test('a return matches by mandate, and its code and charge go where they belong', (t) => {
  const { bank, read, register, orders, bills, listOwed, readAccount, wait } = openBooks(t);
  bank.execute();
  wait();
  bank.sendBack(orders[1], 'AC04', { chargeCents: 300n, hasId: false });
  assert.deepEqual(read(bank.writeStatement()), { booked: 3, returned: 1 });
  assert.deepEqual([listOwed(), readAccount('bankCharges')], [[0n, 2000n, 0n], 300n]);
  const readState = () => findMandate(register, bills[1]?.member.id ?? 0)?.state;
  assert.equal(readState(), 'suspended');
  const back = listBookings(register, '').find(({ state }) => state === 'returned');
  undoEntry(register, Number(back?.id));
  assert.deepEqual([listOwed()[1], readAccount('bankCharges'), readState()], [0n, 0n, 'active']);
  const [entry = assert.fail()] = listUnmatched(register);
  assert.deepEqual(entry.suggestions[0]?.target, { kind: 'order', endToEndId: '1-0002.1' });
  assignEntries(register, [entry.id], entry.suggestions[0].target);
  assert.deepEqual([listOwed()[1], readAccount('bankCharges')], [2000n, 300n]);
});

test('a skipped statement is raised until it is read, or done without', (t) => {
  const { bank, read, register, orders, listOwed, assertAgreement, wait } = openBooks(t);
  bank.execute();
  read(bank.writeStatement());
  wait();
  bank.sendBack(orders[2], 'AM04');
  const skipped = bank.writeStatement();
  wait();
  read(bank.writeStatement());
  const [
    {
      gaps: [gap = assert.fail()],
      differenceCents,
    } = assert.fail(),
  ] = listAccountBalances(register);
  assert.deepEqual([gap.cents, gap.numbers, differenceCents], [-3000n, [2, 2], 3000n]);
  const listReasons = () => listBankObstacles(register).map(({ reason }) => reason);
  assert.deepEqual(listReasons(), ['errors.bank.statementMissing']);
  acceptGap(register, gap.statement, true);
  acceptGap(register, gap.statement, false);
  assert.equal(listAccountBalances(register)[0]?.differenceCents, 3000n);
  acceptGap(register, gap.statement, true);
  assertAgreement();
  assert.deepEqual(listReasons(), ['errors.bank.unnamedEntry']);
  assignEntries(register, [listUnmatched(register)[0]?.id ?? 0], { kind: 'charges' });
  read(skipped);
  assertAgreement();
  assert.deepEqual([listOwed(), listReasons()], [[0n, 0n, 3000n], []]);
  assert.equal(readBalance(register, 'bankCharges'), 0n);

  // The entries of this one add up to 0, so only its number shows that it is missing.
  for (const cents of [500n, -500n]) bank.book({ cents });
  bank.writeStatement();
  read(bank.writeStatement());
  assert.deepEqual(listAccountBalances(register)[0]?.gaps[0]?.numbers, [4, 4]);
});

test('a statement that does not add up books nothing', (t) => {
  const { bank, read, register } = openBooks(t);
  bank.execute();
  const filtered = bank.writeStatement().replace(/<Ntry>.*<\/Ntry>/s, '');
  assert.throws(() => read(filtered), /miss the closing balance by 60\.00/);
  assert.deepEqual(listAccountBalances(register), []);
});

test('pages that each repeat the balances of the whole statement are joined', (t) => {
  const { bank, read, assertAgreement } = openBooks(t);
  bank.execute({ isSingly: true });
  const whole = bank.exportStatement(bank.today).match(/<Bal>.*<\/Bal>/)?.[0] ?? '';
  for (const page of bank.writePages(1).reverse()) read(page.replace(/<Bal>.*<\/Bal>/, whole));
  assertAgreement();
});

test('CSV is booked provisionally in both directions, and the statement has the last word', (t) => {
  const { bank, read, register, orders, listOwed, assertAgreement, wait } = openBooks(t);
  bank.execute();
  wait();
  bank.sendBack(orders[0], 'AM04', { chargeCents: 250n });
  const phantom = `${bank.today};+7.00;Payment;Somebody;;Gift\n`;
  assert.deepEqual(read(bank.writeCsv() + phantom), { booked: 1, returned: 1, unmatched: 1 });
  assert.deepEqual(listOwed(), [1000n, 0n, 0n]);
  assert.equal(searchOrders(register, '1-0001')[0]?.returnCode, 'AM04');
  const [gift = assert.fail()] = listUnmatched(register);
  assignEntries(register, [gift.id], { kind: 'document', number: '1-0001' });
  assert.deepEqual(read(bank.writeStatement()), { known: 4 });
  assertAgreement();
  assert.deepEqual(listOwed(), [1000n, 0n, 0n]);
  assert.equal(listUnmatched(register)[0]?.reason, 'notOnStatement');
  assert.throws(() => assignEntries(register, [gift.id], { kind: 'charges' }), {
    code: 'CONFLICT',
  });
  assignEntries(register, [gift.id], { kind: 'duplicate' });
  assert.deepEqual(read(bank.writeCsv() + phantom), { known: 3 });
  assert.deepEqual(listUnmatched(register), []);
  undoEntry(register, gift.id);
  assert.equal(listUnmatched(register).length, 1);
  assertAgreement();
});

test('each account is compared by itself: a former one, and another once it is confirmed', (t) => {
  const { bank, read, register, orders, listOwed } = openBooks(t);
  writeCommunity(register, { iban: createIban(998) });
  bank.execute();
  bank.sendBack(orders[0], 'AM04');
  assert.deepEqual(read(bank.writeStatement()), { booked: 3, returned: 1 });
  assert.equal(listOwed()[0], 1000n);
  const [present, savings] = [998, 997].map((n) => new MockBank(createIban(n), bank.today, 5n));
  for (const one of [present, savings]) one?.book({ cents: -200n, text: 'Charges' });
  assert.deepEqual(read(present?.writeStatement() ?? ''), { unmatched: 1 });
  assert.deepEqual(read(savings?.writeStatement() ?? ''), { otherAccount: 1 });
  const file = `${register.dir}/statement`;
  importStatement(register, { file, currency: 'EUR', homes: new Map(), isOwnAccount: true });
  assert.deepEqual(
    listAccountBalances(register).map((one) => [one.ledgerCents, one.differenceCents]),
    [bank.balanceCents, -195n, -195n].map((cents) => [cents, 0n]),
  );
  for (const id of [1, 2]) assert.throws(() => removeAccount(register, id), { code: 'CONFLICT' });
  removeAccount(register, 3);
  assert.deepEqual([readBalance(register, 'bank:3'), listUnmatched(register).length], [0n, 1]);
});

for (const level of ['file', 'block'] as const)
  test(`a rejected ${level} frees its items, and suspends no mandate`, (t) => {
    const { bank, read, register, orders } = openBooks(t);
    const report = bank.reject(orders, 'AC01', level);
    assert.deepEqual(read(report.replace('AC01', 'DU01')), { repeatedFile: 3 });
    assert.deepEqual(read(report), { rejected: 3 });
    assert.deepEqual(read(report), { known: 3 });
    assert.equal(createDebitFile(register).cents, 6000n);
  });

for (const way of ['report first', 'report last', 'details', 'hand'])
  test(`a partly executed file is settled by ${way}`, (t) => {
    const { bank, read, register, orders, listOwed, assertAgreement, readAccount } = openBooks(t);
    const report = bank.reject([orders[1]], 'AC01');
    const details = bank.writeNotification(bank.execute());
    if (way === 'report first') assert.deepEqual(read(report), { rejected: 1 });
    read(bank.writeStatement({ hasDetails: false }));
    if (way !== 'report first') assert.equal(listUnmatched(register)[0]?.reason, 'partial');
    if (way === 'report last') read(report);
    if (way === 'details') read(details);
    assert.equal(countMissingOrders(register), way === 'details' ? 1 : 0);
    if (!way.startsWith('report'))
      markOrder(register, { endToEndId: '1-0002.1', isReturned: true });
    matchWaitingEntries(register);
    assert.deepEqual([listOwed(), readAccount('transit')], [[0n, 2000n, 0n], 0n]);
    assert.equal(searchOrders(register, 'Member 2')[0]?.state, 'rejected');
    assertAgreement();
  });

test('a debit that is marked as returned is not returned again by the statement', (t) => {
  const { bank, read, register, orders, file, listOwed, assertAgreement, readAccount } =
    openBooks(t);
  confirmBatch(register, file.id, true);
  const mark = (isReturned: boolean) => markOrder(register, { endToEndId: '1-0003.1', isReturned });
  mark(true);
  assert.deepEqual([listOwed(), readAccount('transit')], [[0n, 0n, 3000n], 3000n]);
  mark(false);
  assert.deepEqual(listOwed(), [0n, 0n, 0n]);
  mark(true);
  bank.execute();
  read(bank.writeStatement({ hasDetails: false }));
  bank.sendBack(orders[2], 'MD06', { hasId: false });
  read(bank.writeStatement());
  assert.deepEqual([listOwed(), readAccount('transit')], [[0n, 0n, 3000n], 0n]);
  assert.throws(() => mark(false), { code: 'CONFLICT' });
  assertAgreement();
});

test("a number matches from the member's own account, however it is written", (t) => {
  const books = new BankAccount(t);
  const { register } = books;
  const { member } = books.bill(1, 1000n, { mandate: '' });
  addDocument(register, member, { number: '1-0001-C', cents: 200n });
  addDocument(register, member, { number: 'RE2025-0007', cents: 400n });
  const opening = { kind: 'opening', against: 'opening', entryKind: 'opening' } as const;
  const old = { item: 'OLD-17', label: '2024/17', member: member.id, cents: 800n, source: 'old' };
  openItem(register, { ...opening, ...old });
  const pay = (amount: string, text: string, iban = member.iban) =>
    books.read([{ amount, text, iban }]);
  assert.deepEqual(pay('10', 'Invoice 1-0001', createIban(2)), { unmatched: 1 });
  assert.deepEqual(pay('5', 'Invoice 11-0001 or 1-00012'), { unmatched: 1 });
  for (const [amount, text] of [
    ['2', 'Nr.1-0001-C'],
    ['4', 're 2025/0007 thanks'],
    ['8', 'Rechnung 2024-17'],
  ] as const)
    assert.deepEqual(pay(amount, text), { booked: 1 }, text);
  assert.deepEqual(books.listOpen('1-0001', '1-0001-C', 'RE2025-0007'), [1000n, 0n, 0n]);
  assert.equal(readBalance(register, memberAccount(member.id)), 1000n);
});

test('an entry is split, assigned and joined again, and erasure reaches all its parts', (t) => {
  const { bank, read, register, bills, listOwed, assertAgreement, readAccount } = openBooks(t);
  bank.execute();
  bank.book({ cents: 4900n, name: 'Landlord', text: 'for both flats' });
  const statement = bank.writeStatement();
  read(statement);
  const id = listUnmatched(register)[0]?.id ?? 0;
  const member = bills[0]?.member ?? assert.fail();
  assert.throws(() => splitEntry(register, id, [4000n, 1000n]), { code: 'USAGE' });
  const divide = (): void => {
    const [a = 0, b = 0, c = 0] = splitEntry(register, id, [4000n, 1000n, -100n]);
    const found = searchTargets(register, a, 'member 1').map(({ target }) => target);
    assert.deepEqual(found, [{ kind: 'member', member: member.id }]);
    assignEntries(register, [a], found[0] ?? assert.fail());
    assignEntries(register, [b], { kind: 'ignore' });
    assignEntries(register, [c], { kind: 'charges' });
  };
  const listAccounts = () => [listOwed()[0], readAccount('other'), readAccount('bankCharges')];
  divide();
  assert.deepEqual(read(statement), { known: 4 });
  assert.deepEqual(listAccounts(), [-4000n, -1000n, 100n]);
  undoEntry(register, id);
  assert.deepEqual([listAccounts(), listUnmatched(register).length], [[0n, 0n, 0n], 1]);
  assert.throws(() => assignEntries(register, [id], { kind: 'duplicate' }), { code: 'CONFLICT' });
  divide();
  assertAgreement();
  eraseMember(register, member, true);
  assert.doesNotMatch(
    JSON.stringify(register.all('SELECT * FROM bank_entries')),
    /Landlord|MANDATE-1/,
  );
});

test('the balance still agrees after retention has deleted the first statements', (t) => {
  const { books, bank, read, register, assertAgreement, wait } = openBooks(t);
  bank.execute();
  const first = bank.writeStatement();
  read(first);
  wait(365 * 20);
  books.nowMs = Date.parse(bank.today);
  bank.book({ cents: -100n });
  register.transact(() => trustDate(register));
  assert.deepEqual(register.all('SELECT id FROM bank_statements'), []);
  read(bank.writeStatement());
  assert.deepEqual(read(first), { known: 1 });
  assertAgreement();
});

test('a repeat that gets through shows as a difference, and can be dismissed', (t) => {
  const { bank, read, register, assertAgreement } = openBooks(t);
  for (const cents of [100n, 200n, 400n]) bank.book({ cents, name: 'Donor', iban: createIban(8) });
  for (const page of bank.writePages(2, { hasIds: false })) read(page);
  // The same day in another order, without ids, and with another account for one payment.
  bank.bookings.reverse();
  const reordered = bank
    .exportStatement(bank.today, { hasIds: false })
    .replace(createIban(8), createIban(9));
  read(reordered);
  assert.equal(listAccountBalances(register)[0]?.unexplainedCents, 400n);
  assert.equal(listBankObstacles(register)[0]?.reason, 'errors.bank.balanceDiffers');
  assignEntries(register, [listUnmatched(register).at(-1)?.id ?? 0], { kind: 'duplicate' });
  assert.deepEqual(read(reordered), { known: 3 });
  assertAgreement();
  assert.ok(listUnmatched(register).every(({ mayBeRepeat }) => !mayBeRepeat));
});

test('a register of release 0.7.0 agrees with the next statement, and with older ones', (t) => {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-bank-'));
  unpackArchive('a219cf1', 'communities/sharing', parent);
  const { stoppedMs } = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const register = openRegister(join(parent, 'community'), { now: () => stoppedMs + 9 * DAY_MS });
  t.after(() => {
    register.close();
    rmSync(parent, { recursive: true, force: true });
  });
  const entries = listEntries(register, '1');
  const day = entries[0]?.day ?? assert.fail('the release read no statement');
  const bank = new MockBank(listOwnIbans(register)[0] ?? '', formatDay(day), OPENING_CENTS);
  bank.book(...entries.map(({ cents, endToEndId }) => ({ cents, endToEndId })));
  const old = bank.writeStatement();
  bank.today = formatDay(day + 1);
  bank.book({ cents: -100n });
  const [file, open] = [join(parent, 'statement'), listOpenLedgerItems(register)];
  for (const statement of [bank.writeStatement(), old]) {
    writeFileSync(file, statement);
    importStatement(register, { file, currency: 'EUR', homes: new Map() });
    const { ledgerCents, differenceCents } = listAccountBalances(register)[0] ?? assert.fail();
    assert.deepEqual([ledgerCents, differenceCents], [bank.balanceCents, 0n]);
    assert.equal(readBalance(register, 'opening'), -OPENING_CENTS);
    assert.deepEqual([listOpenLedgerItems(register), listUnmatched(register).length], [open, 1]);
  }
});

/** Plays some days at the bank. Returns all that it reports, and what each member has paid. */
function playDays({ bank, orders, bills, wait }: ReturnType<typeof openBooks>, random: Prng) {
  const files: string[] = [];
  const [hasIds, isSingly] = [random.chance(0.6), random.chance(0.3)];
  const days = [bank.today];
  if (random.chance(0.3)) files.push(bank.reject([random.pick(orders)], 'AM04'));
  let reported = 0;
  for (let step = 0; step < 4; step++) {
    for (let count = random.below(3); count > 0; count--) {
      const { member, reference, number } = random.pick(bills);
      const [cents, text] = [random.pick([1000n, 2000n]), random.pick([reference, number])];
      bank.book({ cents, text, name: member.name, iban: member.iban });
    }
    if (random.chance(0.3)) bank.book({ cents: -1000n, name: 'Bank', text: 'Charges' });
    if (step === 0) bank.execute({ isSingly });
    for (const order of bank.executed.filter(() => step > 0 && random.chance(0.2)))
      bank.sendBack(order, 'AM04', {
        chargeCents: random.pick([0n, 300n]),
        hasId: random.chance(0.5),
      });
    const style = { hasIds, hasDetails: random.chance(0.5), hasBatchIds: random.chance(0.5) };
    files.push(...bank.writePages(random.pick([2, Infinity]), style));
    if (random.chance(0.3)) continue;
    // Notifications and exports hold whole days.
    const bookings = bank.bookings.slice(reported);
    reported = bank.bookings.length;
    files.push(bank.writeNotification(bookings, { isSingly: random.chance(0.5), hasIds }));
    if (random.chance(0.4)) files.push(bank.writeCsv(bookings));
    if (random.chance(0.3)) files.push(bank.exportStatement(random.pick(days), style));
    wait(random.between(1, 3));
    days.push(bank.today);
  }
  files.push(bank.writeNotification(bank.bookings.slice(reported), { hasIds }));
  const payments = bank.bookings.flatMap((booking) => booking.payments);
  const paid = bills.map(({ member }) =>
    payments
      .filter(({ iban }) => iban === member.iban)
      .reduce((sum, { cents, chargeCents = 0n }) => sum + cents + chargeCents, 0n),
  );
  return { files, paid };
}

for (const { seed, count } of listRuns(24))
  test(`files in any order, read twice or withdrawn, give the balance (seed ${seed})`, (t) => {
    for (let run = 0; run < count; run++) {
      const random = createPrng(seed * 1000 + run);
      const amounts = [1000n, 1000n, 2000n];
      const books = openBooks(t, amounts);
      const { files, paid } = playDays(books, random);
      const again = files.filter(() => random.chance(0.3));
      const { register } = books;
      const label = `run ${run}`;
      const [queue, imported] = [random.shuffle([...files, ...again]), new Map<number, string>()];
      for (const file of queue) {
        books.books.readFile(file, {});
        const all = listImports(register);
        if (all[0] && !imported.has(all[0].id)) imported.set(all[0].id, file);
        if (all[0] === undefined || !random.chance(run % 3 === 0 ? 0 : 0.3)) continue;
        const { id } = random.pick([all[0], random.pick(all)]);
        try {
          withdrawImport(register, id, new Map());
          queue.push(imported.get(id) ?? '');
        } catch (error) {
          assert.match(String(error), /withdraw it first/, label);
        }
      }
      // These members pay round sums, so a surplus is often exactly what another one owes.
      for (const { id, iban, reason } of listUnmatched(register)) {
        const { id: member = 0 } =
          books.bills.find((one) => one.member.iban === iban)?.member ?? {};
        if (reason === 'conflict') assignEntries(register, [id], { kind: 'member', member });
      }
      books.assertAgreement(label);
      const owed = amounts.map((cents, place) => cents - (paid[place] ?? 0n));
      assert.deepEqual(books.listOwed(), owed, label);
      const left = listUnmatched(books.register).filter(({ name }) => name !== 'Bank');
      assert.deepEqual([left, books.readAccount('transit')], [[], 0n], label);
      for (const { id } of listImports(register)) withdrawImport(register, id, new Map());
      const accounts = ['bank:1', 'unassigned', 'transit', 'opening', 'bankCharges'] as const;
      assert.deepEqual(
        [books.listOwed(), listEntries(register, '1'), accounts.filter(books.readAccount)],
        [amounts, [], []],
        label,
      );
    }
  });
