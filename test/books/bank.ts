// The treasurer's routine with the bank: files go out, statements come in, and what the console
// could not match is assigned as it really is.
import assert from 'node:assert/strict';
import { listBatches } from '../../community/src/bank/batches.js';
import type { ParamsOf, ResultOf } from '../../community/src/console/routeTable.js';
import type {
  MockBank,
  MockBooking,
  MockOrder,
  MockPayment,
  ReportStyle,
} from '../../community/test/mockBank.js';
import type { Random } from '../../state/test/whole/random.js';
import { type Books, type Payer, type Purpose, readText, type Statement } from './books.js';
import { checkOrders } from './checks.js';
import { parseDay } from './model.js';
import { findToday } from './site.js';

/** The account is closed, there is no mandate, the debtor has died. */
export const BLOCKING_CODES = ['AC04', 'MD01', 'MD07'];

export const findPayer = ({ byIban }: Books, { iban }: MockOrder): Payer =>
  byIban.get(iban) ?? assert.fail(`an order names the account ${iban}, which is nobody's`);

export async function drop({ site }: Books, text: string, name = 'statement.xml') {
  const upload = site.upload(name, text);
  if (!name.endsWith('.csv')) return site.call('bank_import', { upload });
  const { table, result } = await site.call('bank_preview', { upload });
  const mapping = table?.source === 'remembered' ? undefined : table?.mapping;
  const imported = await site.call('bank_import', { upload, mapping });
  assert.deepEqual(imported.counts, result?.counts, 'the import does what its preview said');
  return imported;
}

/** Withdraws the files that were imported after this one. */
export async function withdrawAfter({ site }: Books, lastId: number): Promise<void> {
  for (const { id } of (await site.call('bank_imports', {})).imports.filter(
    (one) => one.id > lastId,
  )) {
    const { removed } = await site.call('bank_previewWithdrawal', { id });
    assert.equal((await site.call('bank_withdraw', { id })).removed, removed);
  }
}

export function bookPayment(books: Books, payment: MockPayment, purpose: Purpose): MockBooking {
  books.purposes.set(payment, purpose);
  for (const [member, cents] of purpose.kind === 'member' ? purpose.parts : [])
    (books.everybody.find(({ id }) => id === member) as Payer).paidCents += cents;
  books.site.trace.push(`  the bank books ${payment.cents} from ${payment.name}: ${payment.text}`);
  return books.bank.book(payment);
}

/** The bank returns an executed order. */
export function sendBack(books: Books, ...given: Parameters<MockBank['sendBack']>): void {
  const [order, code] = given;
  books.site.trace.push(`  the bank returns ${order.endToEndId}: ${code}`);
  const [payment = assert.fail()] = books.bank.sendBack(...given).payments;
  books.purposes.set(payment, { kind: 'order', endToEndId: order.endToEndId });
  findPayer(books, order).paidCents -= order.cents;
}

export function writeStatement(books: Books, random: Random, given: ReportStyle = {}): Statement {
  const style = { hasDetails: random.chance(0.7), hasBatchIds: random.chance(0.8), ...given };
  const pages = books.bank.writePages(random.chance(0.2) ? 2 : Infinity, style);
  const statement = {
    date: books.bank.today,
    pages,
    bookings: books.bank.bookings.slice(books.stated),
  };
  books.stated = books.bank.bookings.length;
  books.unread.push(statement);
  books.statements.push(statement);
  return statement;
}

export async function readStatement(books: Books, statement: Statement): Promise<void> {
  books.site.trace.push(`  statement of ${statement.bookings.map(({ cents }) => cents)}`);
  for (const page of statement.pages) await drop(books, page);
  noteRead(books, statement);
}

export function noteRead(books: Books, statement: Statement): void {
  for (const booking of statement.bookings) books.shown.add(booking);
  if (statement.date > books.statementDate) books.statementDate = statement.date;
  books.unread = books.unread.filter((other) => other !== statement);
}

/** Without a statement, a booking counts only on a day that no statement covers yet. */
export function noteReported(books: Books, bookings: readonly MockBooking[]): void {
  for (const booking of bookings) if (booking.date > books.statementDate) books.shown.add(booking);
}

export async function notify(
  books: Books,
  bookings: readonly MockBooking[],
  random: Random,
  prefersSingly = random.chance(0.3),
) {
  if (bookings[0] === undefined) return;
  // A bank that reports a booking again does so in the same form.
  const isSingly = books.notifiedSingly.get(bookings[0]) ?? prefersSingly;
  for (const booking of bookings) books.notifiedSingly.set(booking, isSingly);
  books.site.trace.push(`  camt.054 of ${bookings.map(({ cents }) => cents)}, singly: ${isSingly}`);
  await drop(books, books.bank.writeNotification(bookings, { isSingly }));
  noteReported(books, bookings);
}

type Entry = ResultOf<'bank_unmatched'>[number];

function findPurpose(books: Books, entry: Entry): Purpose | undefined {
  const payments = books.bank.bookings.flatMap(({ date, payments: own }) =>
    date === entry.date ? own : [],
  );
  const found = payments.find(
    ({ cents, iban = '', text }) =>
      cents === entry.cents && iban === entry.iban && text === entry.text,
  );
  if (found !== undefined) return books.purposes.get(found);
  const parts = payments.flatMap((payment) => {
    const purpose = books.purposes.get(payment);
    return purpose?.kind === 'member' && payment.text === entry.text ? purpose.parts : [];
  });
  const part = parts.find(([, cents]) => cents === entry.cents);
  return part && { kind: 'member', parts: [part] };
}

export async function assign(books: Books, entry: Entry, purpose: Purpose): Promise<void> {
  const { site } = books;
  if (purpose.kind !== 'member')
    return site.call('bank_assign', { entries: [entry.id], target: purpose });
  const [first = assert.fail(), ...others] = purpose.parts;
  if (others.length > 0)
    await site.call('bank_split', {
      entry: entry.id,
      cents: purpose.parts.map(([, cents]) => cents),
    });
  const parts = (await site.call('bank_unmatched', {})).filter(
    ({ splitFrom }) => splitFrom === entry.id,
  );
  for (const [i, [member]] of [first, ...others].entries())
    await site.call('bank_assign', {
      entries: [(parts[i] ?? entry).id],
      target: { kind: 'member', member },
    });
}

/** Of two files with the same sum and day, the one that the console does not know as booked. */
function findSum({ bank, files, site }: Books, entry: Entry): MockBooking | undefined {
  const sums = bank.bookings.filter(
    ({ date, cents, blockId }) => blockId && date === entry.date && cents === entry.cents,
  );
  const booked = listBatches(site.register).flatMap(({ id, state }) =>
    state === 'booked' ? id : [],
  );
  return sums.find(({ blockId = '' }) => !booked.includes(files.get(blockId) ?? 0)) ?? sums[0];
}

export async function assignAll(books: Books, random: Random): Promise<void> {
  const { site } = books;
  for (let explained = 0, tries = 0; ; tries++) {
    const [entry] = await site.call('bank_unmatched', {});
    if (entry === undefined) return;
    const text = `${entry.date} ${entry.cents} ${entry.text} (${entry.reason})`;
    assert.ok(tries < 100 && entry.reason !== 'notOnStatement', `the entry ${text} stays listed`);
    const purpose = findPurpose(books, entry);
    const sum = findSum(books, entry);
    if (books.isRestored && (purpose?.kind === 'order' || entry.reason === 'lost')) {
      const own = { kind: 'member', member: books.byIban.get(entry.iban)?.id ?? 0 } as const;
      const target = entry.suggestions[0]?.target ?? own;
      await site.call('bank_assign', { entries: [entry.id], target });
      continue;
    }
    if (purpose?.kind === 'order') assert.ok(entry.suggestions[0], `${text} has no suggestion`);
    if (purpose !== undefined) await assign(books, entry, purpose);
    else if (sum === undefined) assert.fail(`the bank never booked the entry ${text}`);
    else if (explained !== entry.id) await notify(books, [sum], random);
    else
      await site.call('bank_assign', {
        entries: [entry.id],
        target: { kind: 'batch', batch: books.files.get(sum.blockId ?? '') ?? 0 },
      });
    explained = entry.id;
  }
}

/** Afterwards the console knows all that the bank has booked, and what it was for. */
export async function catchUp(books: Books, random: Random): Promise<void> {
  if (books.stated < books.bank.bookings.length) writeStatement(books, random);
  while (books.unread.length > 0) await readStatement(books, random.pick(books.unread));
  await assignAll(books, random);
}

export async function createFile(books: Books, wish: ParamsOf<'bank_plan'>) {
  // Each close of days from before a restore asks again.
  if (books.isRestored) await books.site.call('bank_hold_lift', {});
  if ((await books.site.call('bank_plan', wish)).count === 0) return undefined;
  return books.site.call('bank_file_create', wish);
}

export async function submitFile(books: Books, id: number) {
  const xml = readText(await books.site.call('bank_file_download', { id }));
  const orders = books.bank.submit(xml);
  await books.post.read();
  books.site.trace.push(
    `  orders ${orders.map((one) => `${one.endToEndId} ${one.cents} ${one.date}`)}`,
  );
  for (const order of orders) {
    books.files.set(order.blockId, id);
    books.purposes.set(order, { kind: 'order', endToEndId: order.endToEndId });
  }
  return { orders, xml };
}

/** Deletes in online banking those of the files that the bank has not begun, and returns them. */
export function stopFiles(
  { bank, files }: Books,
  given: readonly ResultOf<'bank_files'>[number][],
) {
  const listWaiting = (id: number) =>
    bank.waiting.filter(({ blockId }) => files.get(blockId) === id);
  const ids = given.filter(({ id, count }) => listWaiting(id).length === count).map(({ id }) => id);
  bank.waiting = bank.waiting.filter(({ blockId }) => !ids.includes(files.get(blockId) ?? 0));
  return ids;
}

/** The console knows all bookings. */
export async function submitFiles(books: Books, random: Random, waitsForNotice = false) {
  for (const kind of ['debit', 'payout'] as const) {
    const file = await createFile(books, {
      kind,
      includesTransfers: random.chance(0.3),
      waitsForNotice,
    });
    if (file === undefined) continue;
    const { orders, xml } = await submitFile(books, file.id);
    await checkOrders(books, orders, xml);
  }
}

/** Waits for the first of the bank's waiting orders, or for all. */
export async function execute(books: Books, random: Random, isAll = true): Promise<MockBooking[]> {
  const days = books.bank.waiting.map(({ date }) => parseDay(date));
  if (days.length === 0) return [];
  await books.post.tellAll();
  await books.passDays(Math.max(0, (isAll ? Math.max(...days) : Math.min(...days)) - findToday()));
  const bookings = books.bank.execute({ isSingly: random.chance(0.2) });
  const orders = bookings.flatMap(({ payments }) => payments as MockOrder[]);
  for (const order of orders) findPayer(books, order).paidCents += order.cents;
  books.site.trace.push(`  the bank executes ${bookings.map(({ cents }) => cents)}`);
  books.post.settle(orders);
  return bookings;
}
