// What the members are told. Mails go through a real SMTP server, and paper is handed over. Their
// text is compared with the ledger, and with what the bank then takes or pays.
import assert from 'node:assert/strict';
import type { ResultOf } from '../../community/src/console/routeTable.js';
import type { MockBank, MockOrder } from '../../community/test/mockBank.js';
import { refuse, refuseOverQuota } from '../../community/test/provider.js';
import {
  type Announced,
  readAccount,
  readAnnouncements,
  readMail,
  readPdfText,
} from '../../community/test/readLetters.js';
import { mailServer } from '../../home/test/alertServers.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { parseDay } from './model.js';
import { findToday, type Site } from './site.js';

interface Payer {
  readonly id: number;
  readonly isErased: boolean;
}

/** What the post needs of a year. */
interface Books {
  readonly site: Site;
  readonly bank: MockBank;
  readonly byIban: ReadonlyMap<string, Payer>;
  readonly members: readonly Payer[];
  readonly exportDate: string;
  readonly statementDate: string;
  readonly isRestored: boolean;
}

/** "Or shortly after", and the age up to which a statement counts as current. */
const [MAX_DELAY_DAYS, MAX_STATEMENT_DAYS] = [5, 7];
const DUE = ['waiting', 'uncertain', 'print'];

/** How much was read in this process, so that a run in which nothing happened shows. */
export const tallies = { mails: 0, pdfs: 0, notices: 0, payments: 0 };

const sumCents = (rows: readonly { cents: bigint }[]) =>
  rows.reduce((sum, { cents }) => sum + cents, 0n);
const show = (rows: readonly Announced[] = []) =>
  rows.map(({ kind, cents, date }) => `${kind} ${cents} ${date}`).join(', ');
const isForBank = ({ kind }: Announced) => /debit|payout/i.test(kind);

function fits({ kind, cents, date }: Announced, order: { cents: bigint; date: string }): boolean {
  const delay = parseDay(order.date) - parseDay(date);
  const latest = kind === 'debit' ? MAX_DELAY_DAYS : 0;
  return cents === order.cents && delay <= latest && (delay >= 0 || kind === 'payout');
}

/** Longer than the queue's first pause, so that some of its attempts come too early. */
const QUOTA_MS = 2 * MINUTE_MS;

/** Lets so many mails pass, and then none until the clock has moved. */
class Quota {
  size = Infinity;
  left = Infinity;
  untilMs = 0;
  /** A web host's quota has a permanent code, and comes after the mail's last line. */
  isPermanent = false;
  #refusals = 0;

  take(address: string): Error | undefined {
    if (Date.now() >= this.untilMs) [this.left, this.untilMs] = [this.size, Date.now() + QUOTA_MS];
    if (this.left-- > 0) return undefined;
    if (this.isPermanent) return refuseOverQuota(address, ++this.#refusals);
    return refuse(450, '4.7.1 Too many messages');
  }
}

type MailServer = Awaited<ReturnType<typeof mailServer>>;

export class Post {
  readonly #books: Books;
  readonly #server: MailServer;
  readonly #quota: Quota;
  /** The mails since `limit`, of which none may come again. */
  #received: Set<string> | undefined;
  /** The debits and payouts that each member still expects. */
  readonly #expected = new Map<number, Announced[]>();
  readonly #compared = new Set<MockOrder>();
  /** Nothing is then sent or read, and a handed-over letter is only marked. */
  isSilent = false;
  /** Whether all letters of the year were issued with billing by member. */

  static async open(books: Books): Promise<Post> {
    const quota = new Quota();
    const server = await mailServer(
      {
        authOptional: true,
        disableReverseLookup: true,
        onRcptTo: ({ address }, _, done) => done(quota.isPermanent ? null : quota.take(address)),
      },
      (recipients) => (quota.isPermanent ? quota.take(`${recipients}`) : undefined),
    );
    const port = Number(server.address.split(':')[1]);
    const settings = { host: '127.0.0.1', port, from: 'office@example.org' };
    await books.site.call('mail_setSettings', { ...settings, security: 'none' });
    return new Post(books, server, quota);
  }

  private constructor(books: Books, server: MailServer, quota: Quota) {
    [this.#books, this.#server, this.#quota] = [books, server, quota];
  }

  /** The server takes `left` mails now, and `size` in each later window. An odd one uses 554. */
  limit(size: number, left = size): void {
    const isPermanent = size % 2 === 1;
    Object.assign(this.#quota, { size, left, isPermanent, untilMs: Date.now() + QUOTA_MS });
    this.#received ??= new Set();
  }

  endLimit(): void {
    this.limit(Infinity);
    this.#received = undefined;
  }

  stop(): Promise<void> {
    return this.#server.stop();
  }

  /** One sum for each member and file. A member has asked for a payout of points themselves. */
  #sumOrders(orders: readonly MockOrder[]) {
    const sums = new Map<string, { payer: Payer; cents: bigint; date: string }>();
    for (const { iban, messageId, cents, date, endToEndId } of orders) {
      const payer = this.#books.byIban.get(iban) as Payer;
      const key = `${payer.id} ${messageId}`;
      if (!endToEndId.startsWith('PAYOUT') && !payer.isErased)
        sums.set(key, { payer, date, cents: cents + (sums.get(key)?.cents ?? 0n) });
    }
    return [...sums.values()];
  }

  #readBalance(member: number, lastEntry = Number.MAX_SAFE_INTEGER): bigint {
    const sql = 'SELECT sum(cents) AS cents FROM ledger_lines WHERE account = ? AND entry <= ?';
    const { register } = this.#books.site;
    return BigInt(register.get<{ cents?: number }>(sql, `member:${member}`, lastEntry)?.cents ?? 0);
  }

  #hear(member: number, what: string, text: string): Announced[] {
    const parts = readAnnouncements(text);
    this.#books.site.trace.push(`  ${what} to ${member}: ${show(parts)}`);
    this.#expected.set(member, parts.filter(isForBank));
    return parts;
  }

  /** For a text that was written just now. `newCents` is what no earlier letter has asked for. */
  async #checkCurrent(member: number, parts: readonly Announced[], newCents: bigint) {
    const { site, bank, byIban, isRestored, statementDate, exportDate } = this.#books;
    if (parts.every(({ kind }) => kind !== 'unclear'))
      assert.equal(sumCents(parts), this.#readBalance(member), `the text to ${member} adds up`);
    const waiting = this.#sumOrders(bank.waiting).filter(({ payer }) => payer.id === member);
    for (const order of isRestored ? [] : waiting)
      assert.ok(
        parts.some((part) => isForBank(part) && fits(part, order)),
        `${member} is not told of the ${order.cents} that the bank has for ${order.date}`,
      );
    if (sumCents(parts.filter(({ kind }) => kind === 'transfer')) <= newCents) return;
    const knownDay = parseDay([exportDate, statementDate].sort()[1] ?? '');
    const unassigned = await site.call('bank_unmatched', {});
    assert.ok(
      findToday() - knownDay <= MAX_STATEMENT_DAYS &&
        unassigned.every(({ iban }) => byIban.get(iban)?.id !== member),
      `${member} is asked again for what they may have paid`,
    );
  }

  /** Returns the plan, if the PDF has the account. */
  async #readPdf(member: number, number: string, bytes: Uint8Array): Promise<string | undefined> {
    const text = await readPdfText(bytes);
    const account = readAccount(text);
    tallies.pdfs++;
    if (account === undefined) {
      assert.deepEqual(readAnnouncements(text), [], `${number} has no account, but a payment`);
      return undefined;
    }
    const sql = 'SELECT lastEntry FROM document_letters WHERE document = ?';
    const { lastEntry } = this.#books.site.register.get<{ lastEntry: number }>(sql, number) ?? {};
    const { rows, balanceCents } = account;
    assert.equal(balanceCents, this.#readBalance(member, lastEntry), `the balance on ${number}`);
    assert.equal(sumCents(rows.map((cents) => ({ cents }))), balanceCents, `${number} adds up`);
    return text;
  }

  async #countNew(member: number): Promise<bigint> {
    const rows = await this.#books.site.call('billing_documents', { member });
    return sumCents(
      rows.flatMap(({ sentMs, openCents: cents }) =>
        sentMs === undefined && cents > 0n ? { cents } : [],
      ),
    );
  }

  /** Only a business, or a member who also sells, gets several PDFs with one letter. */
  #checkPdfs(numbers: readonly string[]): void {
    const sql = `SELECT lastEntry || (documents.data ->> '$.side') AS key FROM documents
      JOIN document_letters ON document = number
      WHERE number = ? AND documents.data ->> '$.member.vatId' = ''`;
    const { register } = this.#books.site;
    const keys = numbers.flatMap((number) => register.get<{ key: string }>(sql, number)?.key ?? []);
    assert.equal(new Set(keys).size, keys.length, `one PDF would do for ${numbers}`);
  }

  /** Reads the mails that have arrived. */
  async read(newCents: ReadonlyMap<number, bigint> = new Map()): Promise<void> {
    for (const raw of this.#server.got.splice(0)) {
      if (this.isSilent) continue;
      const { to, subject, text, html, pdfs } = await readMail(raw);
      const member = Number(/^m(\d+)@/.exec(to[0] ?? '')?.[1]);
      const key = `${subject} (${pdfs.map(({ name }) => name)}) to ${member}`;
      assert.ok(!this.#received?.has(key), `the mail ${key} came twice`);
      this.#received?.add(key);
      if (/Test mail|eminder/.test(subject)) continue;
      const parts = this.#hear(member, pdfs.length > 0 ? 'mail' : 'notice', text);
      tallies[pdfs.length > 0 ? 'mails' : 'notices']++;
      assert.deepEqual(readAnnouncements(html.replace(/<.*?>/g, ' ')), parts, 'HTML and text');
      await this.#checkCurrent(
        member,
        parts,
        newCents.get(member) ?? (await this.#countNew(member)),
      );
      const numbers = pdfs.map(({ name }) => name.replace(/-[^-]*(-cancelled)?\.pdf$/, ''));
      this.#checkPdfs(numbers);
      let plan: string | undefined;
      for (const [i, { bytes }] of pdfs.entries())
        plan = (await this.#readPdf(member, numbers[i] ?? '', bytes)) ?? plan;
      if (plan === undefined || text.includes('has changed since')) continue;
      // A later mail of the same letter calls its transfer an earlier one.
      const [printed, mailed] = [readAnnouncements(plan), parts].map((all) =>
        all
          .map(
            ({ kind, cents, date }) =>
              `${kind === 'requested' ? 'transfer' : kind} ${cents} ${date}`,
          )
          .sort(),
      );
      assert.deepEqual(printed, mailed, `the PDF and the mail to ${member}`);
    }
  }

  /** Reads the mails that `send` causes, and the letters that it marks as posted. */
  async readSent(send: () => Promise<unknown>): Promise<void> {
    const listRows = () => this.#books.site.call('billing_documents', {});
    const old = (await listRows()).flatMap((row) => (row.sentMs === undefined ? [] : row.number));
    await send();
    const fresh = (await listRows()).filter(({ number }) => !old.includes(number));
    const newCents = new Map<number, bigint>();
    for (const { member, openCents } of fresh)
      if (openCents > 0n) newCents.set(member, (newCents.get(member) ?? 0n) + openCents);
    await this.read(newCents);
    // Members with odd numbers have no mail address.
    await this.#readLetters(
      fresh.filter((row) => row.sentMs !== undefined && row.member % 2 === 1),
    );
  }

  /** A letter may be handed over after the bank has booked the very order that it announces. */
  #dropBooked(member: number): void {
    const booked = this.#sumOrders([...this.#compared]).filter(({ payer }) => payer.id === member);
    const isBooked = (part: Announced) =>
      parseDay(part.date) < findToday() && booked.some((order) => fits(part, order));
    this.#expected.set(member, this.#expected.get(member)?.filter((part) => !isBooked(part)) ?? []);
  }

  async #readLetters(rows: ResultOf<'billing_documents'>): Promise<void> {
    const { site } = this.#books;
    for (const { number, member, shownIn } of rows) {
      if (shownIn !== undefined || this.isSilent) continue;
      const { bytes } = await site.call('billing_pdf', { number });
      const plan = await this.#readPdf(member, number, bytes);
      if (plan === undefined) continue;
      this.#hear(member, `letter ${number}`, plan);
      this.#dropBooked(member);
    }
  }

  /** Reads what is then marked as handed over. */
  async handOver(numbers: readonly string[]): Promise<void> {
    const { site } = this.#books;
    const due = (await site.call('billing_documents', {})).filter(
      ({ number, sentMs }) => numbers.includes(number) && sentMs === undefined,
    );
    await this.#readLetters(due);
    if (numbers.length > 0) await site.call('billing_markSent', { numbers: [...numbers] });
  }

  /** Sends or hands over all that the console lists as unsent. */
  async sendLetters(): Promise<void> {
    const { site, members } = this.#books;
    const rows = (await site.call('billing_documents', {})).filter(
      ({ mail, member, sentMs }) =>
        sentMs === undefined && DUE.includes(mail) && members.some(({ id }) => id === member),
    );
    const isPaper = ({ mail, run }: (typeof rows)[number]) => mail === 'print' || run === 0;
    await this.handOver(rows.filter(isPaper).map(({ number }) => number));
    for (const run of new Set(rows.flatMap((row) => (isPaper(row) ? [] : row.run)))) {
      const newCents = new Map<number, bigint>();
      for (const { id } of members) newCents.set(id, await this.#countNew(id));
      await site.call('mail_send', { run, includesUncertain: true });
      await this.read(newCents);
    }
  }

  /** Does all that the console asks for. */
  async tellAll(): Promise<void> {
    if (this.isSilent) return;
    const { site } = this.#books;
    await this.sendLetters();
    const notices = await site.call('notices_list', {});
    for (const { member, text } of notices.filter(({ hasMail }) => !hasMail)) {
      await this.#checkCurrent(
        member,
        this.#hear(member, 'call', text),
        await this.#countNew(member),
      );
      tallies.notices++;
      await site.call('notices_markTold', { member });
    }
    await site.call('notices_send', {});
    await this.read();
  }

  /** The bank has executed or rejected these orders. */
  settle(orders: readonly MockOrder[], isRejected = false): void {
    if (this.isSilent) return;
    const fresh = orders.filter((order) => !this.#compared.has(order));
    for (const order of fresh) this.#compared.add(order);
    for (const { payer, ...order } of this.#sumOrders(fresh)) {
      const expected = this.#expected.get(payer.id) ?? [];
      const at = expected.findIndex((part) => fits(part, order));
      const what = `${order.cents} on ${order.date} for ${payer.id}`;
      assert.ok(at >= 0 || isRejected, `the bank books ${what}, who expects: ${show(expected)}`);
      if (at >= 0) expected.splice(at, 1);
      tallies.payments++;
    }
  }

  /** A restored register may not know the waiting orders, so the letters before it must. */
  async prepareLoss(): Promise<void> {
    await this.tellAll();
    this.settle(this.#books.bank.waiting);
  }

  /** Once no further bank file can be made, nobody waits for a debit or payout. */
  checkNothingExpected(): void {
    for (const { id } of this.#books.members) {
      const left = (this.#expected.get(id) ?? []).filter(({ kind }) => !kind.startsWith('ordered'));
      const isSettled = this.#readBalance(id) === 0n;
      assert.ok(left.length === 0 || isSettled, `${id} waits in vain for: ${show(left)}`);
    }
  }
}
