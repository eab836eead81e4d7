// What happens to money in a treasurer's year, in either kind of community, mistakes included.
import assert from 'node:assert/strict';
import { MockBank, type MockOrder } from '../../community/test/mockBank.js';
import { createIban } from '../../community/test/monthFiles.js';
import type { Random } from '../../state/test/whole/random.js';
import { choosePurpose } from './annualAccounts.js';
import {
  assignAll,
  BLOCKING_CODES,
  bookPayment,
  catchUp,
  createFile,
  drop,
  execute,
  findPayer,
  noteReported,
  notify,
  readStatement,
  sendBack,
  submitFile,
  submitFiles,
  withdrawAfter,
  writeStatement,
} from './bank.js';
import { type Books, formatCents, type Payer, type Step } from './books.js';
import { checkAccounts } from './checks.js';
import { formatDay } from './model.js';
import { findToday } from './site.js';

async function pickDebt(books: Books, random: Random, isFree = false) {
  const items = (await books.site.call('bank_items', {})).flatMap((item) => {
    const payer = books.members.find(({ id }) => id === item.member);
    return payer && item.cents > 0n && !(isFree && item.state === 'inFile')
      ? [{ ...item, payer }]
      : [];
  });
  return random.one(items)[0];
}

const pickCode = (random: Random): string =>
  random.pick(['AM04', 'AM04', 'MS02', ...BLOCKING_CODES]);

/** A code speaks of the account and the mandate that the order used. */
function noteCode(books: Books, order: { iban: string; cents: bigint }, code: string): void {
  const payer = books.byIban.get(order.iban) as Payer;
  if (code === 'AC04' ? payer.iban === order.iban : BLOCKING_CODES.includes(code))
    payer.isBlocked = true;
}

const BANK_STEPS: Record<string, Step> = {
  async collect(books, random) {
    await catchUp(books, random);
    await submitFiles(books, random, random.chance(0.3));
  },
  async collectInHaste(books, random) {
    await catchUp(books, random);
    await BANK_STEPS.transfer?.(books, random);
    await readStatement(books, writeStatement(books, random));
    await submitFiles(books, random);
  },
  async transferBesideDebit(books, random) {
    const bookings = await execute(books, random, false);
    const [order] = random.one(bookings.flatMap(({ payments }) => payments as MockOrder[]));
    if (order === undefined || order.cents < 0n || findPayer(books, order).isErased) return;
    const [{ id, name, iban }, { cents }] = [findPayer(books, order), order];
    bookPayment(
      books,
      { cents, name, iban, text: 'Electricity' },
      { kind: 'member', parts: [[id, cents]] },
    );
    await notify(books, bookings, random, true);
    await readStatement(books, writeStatement(books, random));
  },
  async execute(books, random) {
    const bookings = await execute(books, random, random.chance(0.7));
    if (random.chance(0.4)) await notify(books, bookings, random);
  },
  async catchUp(books, random) {
    await catchUp(books, random);
    await checkAccounts(books);
  },
  async transfer(books, random) {
    const debt = await pickDebt(books, random);
    const { id, name, iban } = debt?.payer ?? random.pick(books.members);
    // From an account that is remembered for another member, the amount of a fee would be theirs.
    const paysForOther = 'SELECT 1 FROM bank_rules WHERE isAccepted AND iban = ? AND member <> ?';
    const owed = debt?.cents ?? (books.site.register.get(paysForOther, iban, id) ? 703n : 700n);
    const cents = random.pick([owed, owed, owed + 1000n, owed / 2n + 1n]);
    const text = random.pick([debt?.reference, debt && `Invoice ${debt.number}`]) ?? 'Electricity';
    const payment = { cents, name, iban, text: random.chance(0.3) ? 'Electricity' : text };
    bookPayment(books, payment, { kind: 'member', parts: [[id, cents]] });
  },
  async transferForTwo(books, random) {
    const [payer, other] = [random.pick(books.members), random.pick(books.members)];
    const parts = [
      [payer.id, 500n + BigInt(++books.serial)],
      [other.id, 300n],
    ] as const;
    const payment = {
      cents: parts[0][1] + 300n,
      name: payer.name,
      iban: payer.iban,
      text: `Both ${books.serial}`,
    };
    bookPayment(books, payment, { kind: 'member', parts });
  },
  async strangerPays(books, random) {
    const kind = random.pick(['ignore', 'charges'] as const);
    const cents = random.amount(1n, 5000n) * (kind === 'charges' ? -1n : 1n);
    const purpose = choosePurpose(kind, cents);
    const booking = bookPayment(books, { cents, name: 'Somebody', text: 'Other' }, purpose);
    if (random.chance(0.5)) return;
    await drop(books, books.bank.writeCsv([booking]), 'export.csv');
    books.exportDate = booking.date;
    noteReported(books, [booking]);
  },
  async sendBack(books, random) {
    const debits = books.bank.executed.filter((order) => order.cents > 0n || random.chance(0.3));
    const [order] = random.one(debits.filter((one) => !findPayer(books, one).isErased).slice(-8));
    if (order === undefined) return;
    const code = order.cents > 0n ? pickCode(random) : 'AC04';
    const options = {
      chargeCents: order.cents > 0n ? random.pick([0n, 300n]) : 0n,
      hasId: random.chance(0.7),
    };
    const isMarked = random.chance(0.2);
    if (isMarked) await catchUp(books, random);
    await books.passDays(1);
    sendBack(books, order, code, options);
    if (order.cents > 0n) noteCode(books, order, code);
    if (!isMarked) return;
    // A return without an id may have been matched with this order instead of an equal one.
    const hasEqual = [...books.purposes.keys()].some(
      ({ iban, cents, endToEndId = order.endToEndId }) =>
        iban === order.iban && cents === order.cents && endToEndId !== order.endToEndId,
    );
    const mark = { endToEndId: order.endToEndId, isReturned: true, code };
    await books.site.attempt('bank_order_mark', mark, hasEqual ? ['CONFLICT'] : []);
  },
  async reject(books, random) {
    const [order] = random.one(books.bank.waiting);
    if (order === undefined) return;
    const level = random.pick(['order', 'order', 'block', 'file'] as const);
    const field = level === 'block' ? 'blockId' : 'messageId';
    const orders =
      level === 'order' ? [order] : books.bank.waiting.filter((one) => one[field] === order[field]);
    const isPartlyDone = books.bank.bookings.some(({ payments }) =>
      payments.some((one) => (one as typeof order).messageId === order.messageId),
    );
    if (isPartlyDone) return;
    const code = level === 'order' && order.cents > 0n ? pickCode(random) : 'FF01';
    const report = books.bank.reject(orders, code, level);
    books.post.settle(orders, true);
    noteCode(books, order, code);
    if (level !== 'order' || random.chance(0.7)) return drop(books, report, 'status.xml');
    return books.site.call('bank_order_mark', {
      endToEndId: order.endToEndId,
      isReturned: true,
      code,
    });
  },
  async skipStatement(books, random) {
    await catchUp(books, random);
    await BANK_STEPS.transfer?.(books, random);
    await books.passDays(1);
    writeStatement(books, random);
    await books.passDays(1);
    await readStatement(books, writeStatement(books, random));
    const [gap] = (await books.site.call('bank_balances', {})).flatMap(({ gaps }) => gaps);
    assert.ok(gap, 'a skipped statement is raised');
    if (random.chance(0.5)) return;
    for (const isAccepted of [true, false])
      await books.site.call('bank_gap_accept', { statement: gap.statement, isAccepted });
  },
  async repeatStatements(books, random) {
    await catchUp(books, random);
    const [booking] = random.one(books.bank.bookings);
    if (booking === undefined) return;
    if (random.chance(0.5)) return notify(books, [booking], random);
    await drop(books, books.bank.exportStatement(booking.date));
    books.statementDate = books.bank.today;
  },
  async assignWrongly(books, random) {
    await BANK_STEPS.transferForTwo?.(books, random);
    await readStatement(books, writeStatement(books, random));
    const [entry] = random.one(await books.site.call('bank_unmatched', {}));
    if (entry === undefined) return;
    await books.site.call('bank_targets', { entry: entry.id, search: 'Member' });
    const target = { kind: 'member', member: random.pick(books.members).id } as const;
    await books.site.call('bank_assign', { entries: [entry.id], target });
    await books.site.call('bank_undo', { id: entry.id });
  },
  async undoBooking(books, random) {
    await catchUp(books, random);
    const bookings = await books.site.call('bank_bookings', { search: '' });
    const names = ['', 'Somebody', ...books.members.map(({ name }) => name)];
    const [booking] = random.one(
      bookings.filter(({ id, name }) => typeof id === 'number' && names.includes(name)),
    );
    if (booking === undefined || books.everybody.some(({ isErased }) => isErased)) return;
    await books.site.attempt('bank_undo', { id: booking.id }, ['CONFLICT']);
    await assignAll(books, random);
  },
  async cancelFile(books, random) {
    await catchUp(books, random);
    const file = await createFile(books, { kind: random.pick(['debit', 'payout'] as const) });
    if (file === undefined) return;
    if (random.chance(0.5))
      for (const isExecuted of [true, false])
        await books.site.call('bank_file_confirm', { id: file.id, isExecuted });
    await books.site.call('bank_file_cancel', { id: file.id });
  },
};

const MANUAL_STEPS: Record<string, Step> = {
  async settleByHand(books, random) {
    const debt = await pickDebt(books, random, true);
    if (debt === undefined) return;
    const kind = random.pick(['cash', 'writeOff', 'writeOff', 'offset'] as const);
    const cents =
      kind === 'offset' ? undefined : random.pick([debt.cents, random.amount(1n, debt.cents)]);
    const refusals = kind === 'offset' ? ['CONFLICT', 'NOT_FOUND', 'USAGE'] : [];
    await books.site.attempt('bank_settle', { number: debt.number, kind, cents }, refusals);
    if (kind === 'cash') debt.payer.paidCents += cents ?? 0n;
  },
  async undoByHand(books, random) {
    const bookings = await books.site.call('bank_bookings', { search: '' });
    const [booking] = random.one(bookings.filter(({ id }) => typeof id === 'string'));
    const payer = books.members.find(({ name }) => name === booking?.name);
    if (booking === undefined || payer === undefined) return;
    const done = await books.site.attempt('bank_undo', { id: booking.id }, ['CONFLICT']);
    if (done && booking.state === 'cash') payer.paidCents -= booking.cents;
  },
  async bringBalance(books, random) {
    const { site } = books;
    const [payer, cents] = [random.pick(books.members), random.pick([3500n, 1999n, -1200n])];
    const [number, date] = [`OLD${++books.serial}`, formatDay(books.model.firstDay - 20)];
    if (random.chance(0.5))
      await site.call('ledger_addOpening', { member: payer.id, number, cents, date });
    else {
      const member = (await site.call('members_get', { id: payer.id })).details.number;
      const upload = site.upload(
        'open.csv',
        `Invoice number,Member,Amount,Date\n${[number, member, formatCents(cents), date]}\n`,
      );
      await site.call('ledger_previewOpenings', { upload });
      await site.call('ledger_importOpenings', { upload });
    }
    const removed =
      random.chance(0.3) && (await site.attempt('ledger_removeOpening', { number }, ['CONFLICT']));
    if (!removed) payer.openingCents += cents;
    await site.call('ledger_setCash', { cents: random.amount(0n, 9000n), date });
  },
  async changeMandate(books, random) {
    const { site } = books;
    const payer = random.pick(books.members);
    const member = payer.id;
    // What the treasurer does about a return comes after reading of it.
    await catchUp(books, random);
    const choice = random.below(4);
    if (choice === 0) {
      await site.call('members_save', { id: member, details: { iban: books.changeIban(payer) } });
      payer.isBlocked &&= (await site.call('mandate_get', { member })).state !== 'active';
    } else if (choice === 1) {
      if (await site.attempt('mandate_revoke', { member }, ['CONFLICT'])) payer.isBlocked = true;
    } else if (choice === 2) {
      const resumed = await site.attempt('mandate_resume', { member }, ['CONFLICT']);
      if (resumed) payer.isBlocked = false;
    } else
      await site.call('mandate_save', {
        member,
        name: `Partner of ${payer.name}`,
        postcode: '1010',
        town: 'Town',
        country: 'AT',
      });
  },
  setNetting: ({ site }, random) =>
    site.call('billing_setSchedule', { netsDocuments: random.chance(0.7) }),
  async remind(books, random) {
    const { site } = books;
    await books.passDays(random.pick([0, 3]));
    const { due, costs } = await site.call('reminders_list', {});
    for (const { endToEndId, member, cents } of costs) {
      const { line } = await site.call('reminders_chargeCost', { endToEndId });
      assert.equal(cents, 300n);
      books.model.lines.set(line, { member, cents: 300, vat: 0 });
    }
    if (due.length === 0) return;
    // A skipped statement may hold the payment.
    const refusals = books.unread.length > 0 ? ['NOT_FOUND', 'NOT_READY'] : ['NOT_FOUND'];
    const { ids = [] } = (await site.attempt('reminders_print', {}, refusals))?.result ?? {};
    for (const id of ids.slice(0, 1)) {
      await site.call('reminders_pdf', { ids: [id] });
      if (random.chance(0.5)) await site.call('reminders_withdraw', { id });
    }
  },
  async changeNumbers(books, random) {
    const letter = String.fromCharCode(65 + (++books.serial % 26)) + books.serial;
    const [numberPattern, nextCount] = [`${letter}-{YY}-{NNN}`, 1 + random.below(995)];
    books.firstCounts.set(`${letter}-${formatDay(findToday()).slice(2, 4)}-`, nextCount);
    await books.site.call('billing_setSchedule', { numberPattern, nextCount });
  },
};

export const MONEY_STEPS = { ...BANK_STEPS, ...MANUAL_STEPS };

/** The tour's chance alone may miss these ways back. */
export const RARE_MONEY_STEPS: Record<string, Step> = {
  async withdrawLine({ site, members }) {
    const line = { member: members[0]?.id ?? 0, text: 'Not meant', amount: '1.00' };
    await site.call('fees_withdrawLine', { id: (await site.call('fees_addLine', line)).id });
  },
  async withdrawStatement(books, random) {
    const { site } = books;
    await BANK_STEPS.transfer?.(books, random);
    for (const earlier of books.unread) await readStatement(books, earlier);
    const lastId = (await site.call('bank_imports', {})).imports[0]?.id ?? 0;
    const statement = writeStatement(books, random);
    await site.call('bank_preview', { upload: site.upload('page.xml', statement.pages[0] ?? '') });
    await readStatement(books, statement);
    if (random.chance(0.5)) await assignAll(books, random);
    if (random.chance(0.5)) await site.call('bank_topups_issue', {});
    await withdrawAfter(books, lastId);
    await readStatement(books, statement);
    await assignAll(books, random);
  },
  async readForeignAccount(books) {
    const foreign = new MockBank(createIban(900), books.bank.today, 500n);
    foreign.book({ cents: 700n, name: 'Somebody', text: 'Private' });
    const upload = books.site.upload('private.xml', foreign.writeStatement());
    await books.site.call('bank_import', { upload, isOwnAccount: true });
    const { account } = (await books.site.call('bank_balances', {})).at(-1) ?? assert.fail();
    await books.site.call('bank_account_remove', { id: account });
  },
  async chaseReturn(books, random) {
    const { site } = books;
    const payer = await books.addMember(true);
    const [member, date] = [payer.id, formatDay(findToday() - 40)];
    payer.since = books.model.lastDay + 1;
    await site.call('fees_setMembership', { member, since: formatDay(payer.since) });
    await site.call('mandate_revoke', { member });
    await site.call('mandate_resume', { member });
    await site.call('ledger_addOpening', { member, number: 'OLD0', cents: 4200n, date });
    payer.openingCents += 4200n;
    await catchUp(books, random);
    const { id } = await site.call('bank_file_create', {
      kind: 'debit',
      includesTransfers: true,
      item: 'OLD0',
    });
    const [order = assert.fail()] = (await submitFile(books, id)).orders;
    await execute(books, random);
    await books.passDays(1);
    sendBack(books, order, 'AM04', { chargeCents: 300n });
    await catchUp(books, random);
    const { line } = await site.call('reminders_chargeCost', { endToEndId: order.endToEndId });
    books.model.lines.set(line, { member, cents: 300, vat: 0 });
    const [reminder = 0] = (await site.call('reminders_print', { member })).ids;
    await site.call('reminders_pdf', { ids: [reminder] });
    await site.call('reminders_withdraw', { id: reminder });
    await site.call('bank_settle', { number: 'OLD0', kind: 'writeOff' });
  },
};
