// The annual accounts and the journal of a finished year, against the mock bank's bookings and the
// documents. The year is cut at several days, as if each were the turn of a year.
import assert from 'node:assert/strict';
import type { BillingDocument } from '../../bills/src/document/model.js';
import type { ResultOf } from '../../community/src/console/routeTable.js';
import { readTaggedJson } from '../../rpc/src/protocol/taggedJson.js';
import type { Random } from '../../state/test/whole/random.js';
import { type Books, OPENING_CENTS, type Purpose, readText } from './books.js';
import { formatDay, parseDay } from './model.js';
import { findToday } from './site.js';

const CUTS = 3;
const CATEGORIES = [undefined, 'insurance', 'grants', 'vatSettled'] as const;
const BALANCE_ACCOUNTS =
  /^(Member|Bank|Cash|Money in|Unassigned|Prepaid|Points|VAT|Input VAT|Opening)(?! charges)/;

type Report = ResultOf<'reports_get'>;
type Span = Readonly<Record<'from' | 'to', string>> & Pick<Report, 'by'>;

/** A document, or what an adopted run has billed. Amounts are positive where the member pays. */
interface Paper extends Readonly<Record<'date' | 'from' | 'to', string>> {
  readonly member: number;
  readonly isSale: boolean;
  readonly netCents: bigint;
  readonly vatCents: bigint;
  readonly dueCents: bigint;
}

/** A part of what the bank booked: for a member's id, or for what a name says. */
interface Payment {
  readonly date: string;
  readonly to: number | string;
  readonly cents: bigint;
}

/** The amount chooses the category, so that the year's later draws stay the same. */
export const choosePurpose = (kind: 'ignore' | 'charges', cents: bigint): Purpose => {
  const category = kind === 'ignore' ? CATEGORIES[Number(cents) % CATEGORIES.length] : undefined;
  return category === undefined ? { kind } : { kind: 'ignore', category };
};

const add = <Row>(rows: readonly Row[], read: (row: Row) => bigint | false): bigint =>
  rows.reduce((sum, row) => sum + (read(row) || 0n), 0n);

const IS_LIVE = `reverses IS NULL
  AND id NOT IN (SELECT reverses FROM ledger_entries WHERE reverses IS NOT NULL)`;

const LOST = `SELECT day, firstDay, lastDay,
    max(iif(item IS NULL, 0, substr(account, 8) + 0)) AS member,
    min(account != 'purchases') AS isSale, sum(iif(item IS NULL, 0, cents)) AS due,
    -sum(iif(account IN ('sales', 'fees', 'purchases'), cents, 0)) AS net,
    -sum(iif(account GLOB '*[vV]at:*', cents, 0)) AS vat
  FROM ledger_entries JOIN ledger_lines ON entry = id
  WHERE source GLOB 'document LOST*' AND ${IS_LIVE} GROUP BY id`;

function listPapers({ site: { register } }: Books): Paper[] {
  const issued = register
    .all<{ member: number; data: string }>('SELECT member, data FROM documents')
    .map(({ member, data }) => {
      const { side, date, from, to, netCents, grossCents, dueCents } = readTaggedJson(
        data,
      ) as BillingDocument;
      const vatCents = grossCents - netCents;
      return { member, isSale: side === 'charges', date, from, to, netCents, vatCents, dueCents };
    });
  type Row = Record<'day' | 'firstDay' | 'lastDay' | 'member' | 'isSale', number> &
    Record<'due' | 'net' | 'vat', number>;
  const lost = register.all<Row>(LOST).map((row) => ({
    member: row.member,
    isSale: row.isSale === 1,
    date: formatDay(row.day),
    from: formatDay(row.firstDay),
    to: formatDay(row.lastDay),
    netCents: BigInt(row.net),
    vatCents: BigInt(row.vat),
    dueCents: BigInt(row.due),
  }));
  return [...issued, ...lost];
}

const listPayments = (books: Books): Payment[] =>
  books.bank.bookings.flatMap(({ date, payments }) =>
    payments.flatMap((payment): Payment[] => {
      const { cents, chargeCents = 0n, iban = '' } = payment;
      const purpose =
        books.purposes.get(payment) ?? assert.fail(`${date}: ${cents} has no purpose`);
      if (purpose.kind === 'member')
        return purpose.parts.map(([to, part]) => ({ date, to, cents: part }));
      if (purpose.kind === 'ignore') return [{ date, to: purpose.category ?? 'other', cents }];
      if (purpose.kind !== 'order') return [{ date, to: purpose.kind, cents }];
      return [
        { date, to: books.byIban.get(iban)?.id ?? assert.fail(iban), cents: cents + chargeCents },
        { date, to: 'charges', cents: -chargeCents },
      ];
    }),
  );

class Truth {
  readonly papers: readonly Paper[];
  readonly payments: readonly Payment[];
  inputVatFrom = '9999';

  constructor(books: Books) {
    [this.papers, this.payments] = [listPapers(books), listPayments(books)];
  }

  /** The VAT on a purchase is deducted once invoices of its year have charged VAT. */
  isCost({ isSale, to }: Paper): boolean {
    const sales = this.papers.filter((one) => one.isSale && one.to.slice(0, 4) === to.slice(0, 4));
    const sumPeriod = (of: Paper): bigint =>
      add(sales, (one) => one.from === of.from && one.to === of.to && one.vatCents);
    const isTaxed =
      add(sales, (one) => one.vatCents) !== 0n &&
      sales.some((one) => one.from <= to && sumPeriod(one) !== 0n);
    return !isSale && !isTaxed && to < this.inputVatFrom;
  }

  select({ from, to, by }: Span) {
    const isIn = (day: string): boolean => day >= from && day <= to;
    return {
      papers: this.papers.filter((one) => isIn(by === 'delivery' ? one.to : one.date)),
      payments: this.payments.filter(({ date }) => isIn(date)),
    };
  }
}

function checkResult(truth: Truth, span: Span, { money, assets }: Report): void {
  const { papers, payments } = truth.select(span);
  const paid = (to: string): bigint => add(payments, (one) => one.to === to && one.cents);
  const costs = add(papers, (one) => truth.isCost(one) && one.vatCents);
  assert.equal(money.undeductedVatCents, -costs, 'the VAT that is not deducted');
  const categories = ['insurance', 'grants', 'other']
    .map((category) => ({ category, cents: paid(category) }))
    .filter(({ cents }) => cents !== 0n);
  assert.deepEqual(money.categories, categories, 'other income and expenses by category');
  const others = add(categories, ({ cents }) => cents) + paid('charges');
  const gain = add(papers, (one) => one.netCents) + costs + others;
  assert.equal(money.resultCents, gain - money.writeOffCents, 'the result');
  assert.equal(
    assets.openingCents + assets.broughtInCents + money.resultCents,
    assets.closingCents,
    'opening assets plus result are the closing assets',
  );
}

/** Cash, opening items and requested payouts are known only from the ledger. */
const BY_HAND = `SELECT coalesce(sum(cents), 0) AS cents
  FROM ledger_entries JOIN ledger_lines ON entry = id
  WHERE account = ? AND day <= ? AND kind IN ('cash', 'opening', 'payout') AND ${IS_LIVE}`;
const WRITTEN_OFF = `SELECT 1 FROM ledger_entries JOIN ledger_lines ON entry = id
  WHERE account = ? AND kind = 'writeOff'`;

function checkAssets(books: Books, truth: Truth, span: Span, report: Report): void {
  const { register } = books.site;
  const { papers, payments } = truth.select({ ...span, from: '' });
  const closing = (position: string): bigint =>
    report.assets.rows.find((row) => row.position === position)?.closingCents ?? 0n;
  const owedVat =
    add(papers, (one) => !truth.isCost(one) && one.vatCents) +
    add(payments, (one) => one.to === 'vatSettled' && one.cents);
  assert.deepEqual(
    ['bank', 'unassigned', 'transit', 'vat'].map(closing),
    [OPENING_CENTS + add(payments, ({ cents }) => cents), 0n, 0n, -owedVat],
    'the bank, unassigned money, money in transit, and VAT',
  );
  const open = add(report.openItems, ({ openCents }) => openCents);
  assert.equal(closing('receivable') + closing('payable'), open, 'the sum of the open items');
  for (const { id, name } of books.everybody) {
    if (register.get(WRITTEN_OFF, `member:${id}`)) continue;
    const byHand = register.get<{ cents: number }>(BY_HAND, `member:${id}`, parseDay(span.to));
    assert.equal(
      add(report.openItems, (item) => item.member === id && item.openCents),
      add(papers, (one) => one.member === id && one.dueCents) -
        add(payments, (one) => one.to === id && one.cents) +
        BigInt(byHand?.cents ?? 0),
      `what ${name} owes`,
    );
  }
}

async function checkJournal(books: Books, truth: Truth, span: Span, { money }: Report) {
  const wish = { ...span, layout: 'accounts', format: 'csv', language: 'en' } as const;
  const text = readText(await books.site.call('bank_journal', { ...wish, hasCaveats: false }));
  const rows = text
    .trim()
    .split('\r\n')
    .slice(1)
    .flatMap((row) => {
      const [[date, kind], [debit = '', credit = '', amount = '']] = [
        row.split(','),
        row.split(',').slice(-3),
      ];
      const cents = BigInt(amount.replace('.', ''));
      assert.notEqual(kind, 'Bank statement', `${row} is not assigned`);
      return [
        { date, kind, account: debit, cents },
        { date, kind, account: credit, cents: -cents },
      ];
    });
  const result = add(rows, ({ account, cents }) => !BALANCE_ACCOUNTS.test(account) && -cents);
  assert.equal(result, money.resultCents, "the journal's result");
  const bank = rows.filter(({ kind, account }) => account === 'Bank' && kind !== 'Opening balance');
  const { payments } = truth.select(span);
  for (const day of new Set([...bank, ...payments].map(({ date }) => date)))
    assert.equal(
      add(bank, ({ date, cents }) => date === day && cents),
      add(payments, ({ date, cents }) => date === day && cents),
      `the journal's bank account on ${day}`,
    );
}

async function checkSpan(books: Books, truth: Truth, span: Span): Promise<Report> {
  const report = await books.site.call('reports_get', span);
  books.site.trace.push(`  the accounts of ${span.from} to ${span.to}, by ${span.by}`);
  checkResult(truth, span, report);
  checkAssets(books, truth, span, report);
  await checkJournal(books, truth, span, report);
  return report;
}

/** The console knows all bookings, and what they were for. */
export async function checkAnnualAccounts(books: Books, random: Random): Promise<void> {
  const truth = new Truth(books);
  const first = formatDay(books.model.firstDay);
  const days = [...truth.payments.map(({ date }) => date), ...truth.papers.map(({ to }) => to)];
  const drawn = Array.from({ length: CUTS }, () => random.pick([first, ...days]));
  const ends = [...drawn, `${first.slice(0, 4)}-12-31`, formatDay(findToday() + 400)];
  for (const by of ['delivery', 'booking'] as const) {
    let [from, closingCents] = ['2020-01-01', 0n];
    for (const to of [...new Set(ends.filter((day) => day >= first))].sort()) {
      const { assets } = await checkSpan(books, truth, { from, to, by });
      assert.equal(assets.openingCents, closingCents, 'a span opens as the last one closed');
      [from, closingCents] = [formatDay(parseDay(to) + 1), assets.closingCents];
    }
  }
  truth.inputVatFrom = drawn[0] ?? first;
  await books.site.call('settings_save', {
    inputVatFrom: truth.inputVatFrom,
    isSmallBusiness: false,
  });
  await checkSpan(books, truth, { from: '2020-01-01', to: formatDay(findToday()), by: 'delivery' });
}
