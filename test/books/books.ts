// One random year: the product, its model, the bank, and what the members have really paid.
import type { Download } from '../../community/src/console/route.js';
import { type MockBooking, MockBank, type MockPayment } from '../../community/test/mockBank.js';
import { createIban } from '../../community/test/monthFiles.js';
import type { Random } from '../../state/test/whole/random.js';
import { always, formatDay, type Model, type Person } from './model.js';
import type { Post } from './post.js';
import { findToday, type Site } from './site.js';

export const OPENING_CENTS = 250_000n;

export interface Payer extends Person {
  iban: string;
  isErased: boolean;
  /** Owed from before the first day. */
  openingCents: bigint;
  /** In cash, and by transfers and orders that the bank has booked. */
  paidCents: bigint;
  /** The treasurer knows that account or mandate must not be used. */
  isBlocked: boolean;
}

/** What a payment on the bank account really is. */
export type Purpose =
  | { readonly kind: 'member'; readonly parts: readonly (readonly [member: number, bigint])[] }
  | { readonly kind: 'order'; readonly endToEndId: string }
  | { readonly kind: 'topup'; readonly member: number }
  | { readonly kind: 'ignore'; readonly category?: 'insurance' | 'grants' | 'vatSettled' }
  | { readonly kind: 'charges' };

export interface Statement {
  readonly date: string;
  readonly pages: readonly string[];
  readonly bookings: readonly MockBooking[];
}

export type Step<Own extends Books = Books> = (books: Own, random: Random) => Promise<unknown>;

export function formatCents(cents: number | bigint): string {
  const digits = String(cents).replace('-', '').padStart(3, '0');
  return `${cents < 0 ? '-' : ''}${digits.slice(0, -2)}.${digits.slice(-2)}`;
}

export const readText = (file: unknown): string => Buffer.from((file as Download).bytes).toString();

export abstract class Books<Own extends Model = Model> {
  readonly site: Site;
  readonly model: Own;
  readonly bank = new MockBank(createIban(0), formatDay(findToday()), OPENING_CENTS);
  readonly purposes = new Map<MockPayment, Purpose>();
  readonly byIban = new Map<string, Payer>();
  /** The ids that the console gave to bank files, by the ids of their payment blocks. */
  readonly files = new Map<string, number>();
  /** All that the bank has written. */
  readonly statements: Statement[] = [];
  /** The register may lack orders and documents. */
  isRestored = false;
  /** Written by the bank, and not yet dropped on the console. */
  unread: Statement[] = [];
  /** How many of the bank's bookings its statements cover. */
  stated = 0;
  /** The date of the newest statement that the console has read. */
  statementDate = '';
  /** The last day of the newest CSV export that it has read. */
  exportDate = '';
  /** The bookings that the console has been shown. */
  readonly shown = new Set<MockBooking>();
  readonly notifiedSingly = new Map<MockBooking, boolean>();
  /** The least count of the numbers with each stem. */
  readonly firstCounts = new Map<string, number>();
  /** Makes names, texts and references unique. */
  serial = 0;
  /** The year opens it before its first step. */
  post!: Post;
  /** The ledger as the last check saw it. */
  pastLines: readonly string[] = [];

  constructor(site: Site, model: Own) {
    [this.site, this.model] = [site, model];
  }

  get everybody(): Payer[] {
    return this.model.people as Payer[];
  }

  get members(): Payer[] {
    return this.everybody.filter(({ isErased }) => !isErased);
  }

  /** Enters the first members. */
  abstract begin(random: Random): Promise<void>;
  /** Lets time pass until the morning of `day`. */
  protected abstract live(day: number): Promise<void>;
  /** Lets time pass within the day, at least until `ms`. */
  abstract waitUntil(ms: number): void;
  /** Lets days pass, and provides their values, until `lastDay` can be closed. */
  abstract prepareClose(lastDay: number): Promise<void>;

  async passDays(count: number): Promise<void> {
    await this.live(findToday() + count);
    this.bank.today = formatDay(findToday());
  }

  changeIban(payer: Payer): string {
    payer.iban = createIban(++this.serial);
    this.byIban.set(payer.iban, payer);
    return payer.iban;
  }

  /** Completes the details of a member whom the console has just added. */
  async enrol(id: number, name: string, hasMandate: boolean): Promise<Payer> {
    const facts = {
      group: always('standard'),
      isLiable: always(false),
      creditVat: always(undefined),
    };
    const money = { iban: '', openingCents: 0n, paidCents: 0n, isBlocked: false, isErased: false };
    const payer: Payer = { id, name, ...facts, ...money };
    this.model.people.push(payer);
    const details = {
      address: `Side Road ${id}\n1010 Town`,
      iban: this.changeIban(payer),
      vatId: id % 4 === 2 ? '' : `ATU1000000${id % 10}`,
      mail: id % 2 === 0 ? `m${id}@example.org` : '',
      ...(hasMandate && { mandate: `MANDATE-${id}`, mandateDate: formatDay(findToday() - 9) }),
    };
    await this.site.call('members_save', { id, details });
    return payer;
  }

  async addMember(hasMandate: boolean): Promise<Payer> {
    const name = `Member ${++this.serial}x`;
    const { id } = await this.site.call('members_save', { details: { name } });
    return this.enrol(id, name, hasMandate);
  }

  async close(lastDay: number, random: Random): Promise<void> {
    await this.prepareClose(lastDay);
    const to = formatDay(lastDay);
    const preview = random.chance(0.4)
      ? await this.site.call('billing_preview', { to })
      : undefined;
    await this.site.call('billing_close', { to, previewHash: preview?.hash });
    this.model.lastDay = lastDay;
  }

  /** Any day from the first up to shortly after the last billed one. */
  pickDay(random: Random, first = this.model.firstDay): number {
    return first + random.below(Math.max(first, this.model.lastDay + 2) - first + 1);
  }
}
