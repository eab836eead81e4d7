// Troubles that take several steps in the right order, which chance alone seldom finds. Each
// befalls a new member, amid whatever else the year has brought.
import assert from 'node:assert/strict';
import type { Random } from '../../state/test/whole/random.js';
import {
  BLOCKING_CODES,
  bookPayment,
  catchUp,
  execute,
  notify,
  readStatement,
  sendBack,
  submitFiles,
  writeStatement,
} from './bank.js';
import { type Books, formatCents, type Payer, type Step } from './books.js';
import { formatDay } from './model.js';
import { findToday } from './site.js';

const NO_FEES_DAYS = 2000;

async function charge(
  { site, model }: Books,
  { id: member }: Payer,
  cents: number,
): Promise<string> {
  const line = { member, text: 'Repair', amount: formatCents(cents), isImmediate: true };
  const { id, number = '' } = await site.call('fees_addLine', line);
  model.lines.set(id, { member, cents, vat: 0 });
  return number;
}

/** The member has no meter, and pays no fees. */
export async function addPayer(books: Books, hasMandate: boolean): Promise<Payer> {
  const payer = await books.addMember(hasMandate);
  payer.since = findToday() + NO_FEES_DAYS;
  await books.site.call('fees_setMembership', { member: payer.id, since: formatDay(payer.since) });
  return payer;
}

async function addDebtor(books: Books, random: Random) {
  await catchUp(books, random);
  const payer = await addPayer(books, true);
  const cents = 1000 + random.below(9000);
  return { payer, cents, number: await charge(books, payer, cents) };
}

async function debitNewMember(books: Books, random: Random) {
  const debtor = await addDebtor(books, random);
  await submitFiles(books, random);
  const bookings = await execute(books, random);
  const order = books.bank.executed.find(({ iban }) => iban === debtor.payer.iban);
  return { ...debtor, bookings, order: order ?? assert.fail('the new member is debited') };
}

function transfer(books: Books, { id, name, iban }: Payer, amount: number): void {
  const cents = BigInt(amount);
  bookPayment(
    books,
    { cents, name, iban, text: 'Electricity' },
    { kind: 'member', parts: [[id, cents]] },
  );
}

export const TROUBLE_STEPS: Record<string, Step> = {
  async returnForGood(books, random) {
    const { payer, order } = await debitNewMember(books, random);
    await catchUp(books, random);
    await books.passDays(1);
    sendBack(books, order, random.pick(BLOCKING_CODES), { hasId: false });
    payer.isBlocked = true;
    await readStatement(books, writeStatement(books, random));
    assert.deepEqual(
      await books.site.call('bank_unmatched', {}),
      [],
      'a return matches by mandate',
    );
    await submitFiles(books, random);
  },
  async changeAccount(books, random) {
    const { payer } = await debitNewMember(books, random);
    await catchUp(books, random);
    await books.site.call('members_save', {
      id: payer.id,
      details: { iban: books.changeIban(payer) },
    });
    await charge(books, payer, 700);
    await submitFiles(books, random);
  },
  async creditAfterWriteOff(books, random) {
    const { payer, number } = await addDebtor(books, random);
    await books.site.call('bank_settle', { number, kind: 'writeOff' });
    await charge(books, payer, -700);
    await submitFiles(books, random);
  },
  async payWithoutReference(books, random) {
    const { payer, cents } = await addDebtor(books, random);
    transfer(books, payer, cents);
    await readStatement(books, writeStatement(books, random));
    await submitFiles(books, random);
  },
  async payTwice(books, random) {
    const { payer, cents, bookings } = await debitNewMember(books, random);
    transfer(books, payer, cents);
    await notify(books, bookings, random, true);
    await readStatement(books, writeStatement(books, random, { hasDetails: false }));
  },
};
