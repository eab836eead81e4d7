// Invoices and corrections as the register keeps them, and how their amounts follow from frozen
// days (docs/operators/sharing.md).
import { sumOf } from '../../../core/src/amount.js';
import type { InvoiceEntry } from '../../../core/src/sharing.js';
import type {
  Invoice,
  InvoiceDay,
  InvoiceInput,
  InvoiceLine,
  SupplierTariff,
  VatLine,
} from '../../../market/src/sharing/invoice.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import { type InvoiceData, sealInvoice } from '../../../bills/src/sharing/bill.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import type { Member } from '../register/members.js';
import type { FrozenPoint } from './frozen.js';

export type Prices = Pick<InvoiceInput, 'tariffs' | 'indexes'>;

export interface StoredInvoice extends InvoiceEntry {
  readonly run: number;
  /** The `id` of the member, who may have been erased since. */
  readonly member: number;
  readonly data: InvoiceData;
  readonly exposedIntervals: number;
  readonly blinding: Uint8Array;
}

export function saveInvoice(
  register: Register,
  member: Member,
  { data, exposedIntervals }: Pick<StoredInvoice, 'data' | 'exposedIntervals'>,
): void {
  const { isCorrection, blinding, commitment, hash } = sealInvoice(data, member.secret);
  register.run(
    'INSERT INTO invoices VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)',
    ...[Number(data.run), member.id, Number(isCorrection), parseDay(data.date)],
    ...[JSON.stringify(data), exposedIntervals, blinding, commitment, hash],
  );
}

/** Those of a run, of a member, or of both, in the order of their numbers. */
export function listInvoices(
  register: Register,
  of: { readonly run?: number; readonly member?: number },
): StoredInvoice[] {
  type Row = Omit<StoredInvoice, 'data' | 'isCorrection'> & { data: string; isCorrection: number };
  const fields = (['run', 'member'] as const).filter((field) => of[field] !== undefined);
  const where = ['1', ...fields.map((field) => `${field} = ?`)].join(' AND ');
  const sql = `SELECT * FROM invoices WHERE ${where} ORDER BY run, isCorrection, member`;
  return register.all<Row>(sql, ...fields.map((field) => of[field])).map((row) => ({
    ...row,
    data: JSON.parse(row.data) as InvoiceData,
    isCorrection: row.isCorrection === 1,
  }));
}

export interface MemberDay extends InvoiceDay {
  readonly day: number;
  readonly points: readonly FrozenPoint[];
}

/** `points` is sorted by day. */
export function groupByDay(
  points: readonly FrozenPoint[],
  findCalendar: (day: number) => LocalDay,
): MemberDay[] {
  const days: { day: number; calendar: LocalDay; points: FrozenPoint[] }[] = [];
  for (const point of points) {
    const { day } = point;
    if (days.at(-1)?.day !== day) days.push({ day, calendar: findCalendar(day), points: [] });
    days.at(-1)?.points.push(point);
  }
  return days;
}

type Signed = readonly [sign: bigint, invoice: Invoice];

function addLines(terms: readonly Signed[]): InvoiceLine[] {
  const sums = new Map<string, InvoiceLine>();
  for (const [sign, { lines }] of terms)
    for (const line of lines) {
      const { kind, name, group, tariffFromDay, unit, vatPpm } = line;
      const key = JSON.stringify([kind, name, group, tariffFromDay, unit, String(vatPpm)]);
      const add = (field: 'quantity' | 'amount' | 'cents'): bigint =>
        (sums.get(key)?.[field] ?? 0n) + sign * line[field];
      sums.set(key, {
        ...line,
        quantity: add('quantity'),
        amount: add('amount'),
        cents: add('cents'),
      });
    }
  return [...sums.values()].filter(({ quantity, cents }) => quantity !== 0n || cents !== 0n);
}

function addVat(terms: readonly Signed[]): VatLine[] {
  const sums = new Map<string, VatLine>();
  for (const [sign, { vatLines }] of terms)
    for (const line of vatLines) {
      const key = `${line.on} ${line.ratePpm}`;
      const add = (field: 'netCents' | 'cents'): bigint =>
        (sums.get(key)?.[field] ?? 0n) + sign * line[field];
      sums.set(key, { ...line, netCents: add('netCents'), cents: add('cents') });
    }
  return [...sums.values()].filter(({ netCents, cents }) => netCents !== 0n || cents !== 0n);
}

/**
 * The sum of the differences between rounded invoices. An invoice and all its corrections thus add
 * up, to the cent, to the invoice that the newest values would have given.
 */
export function subtractInvoices(
  pairs: readonly { readonly before: Invoice; readonly after: Invoice }[],
): Invoice {
  const terms = pairs.flatMap(({ before, after }): Signed[] => [
    [1n, after],
    [-1n, before],
  ]);
  const add = (field: Exclude<keyof Invoice, 'lines' | 'vatLines'>): bigint =>
    sumOf(terms.map(([sign, invoice]) => sign * invoice[field]));
  return {
    lines: addLines(terms),
    vatLines: addVat(terms),
    boughtMicroKwh: add('boughtMicroKwh'),
    soldMicroKwh: add('soldMicroKwh'),
    netCents: add('netCents'),
    totalCents: add('totalCents'),
  };
}

/** Keeps the prices of a member's own supplier, from which their bills show a saving. */
export function saveSupplier(register: Register, member: number, tariff?: SupplierTariff): void {
  const data = JSON.stringify(tariff, (_, v) => (typeof v === 'bigint' ? { bigint: `${v}` } : v));
  register.transact(() =>
    tariff === undefined
      ? register.run('DELETE FROM supplier_tariffs WHERE member = ?', member)
      : register.run('INSERT OR REPLACE INTO supplier_tariffs VALUES (?, ?)', member, data),
  );
}

export function findSupplier(register: Register, member: number): SupplierTariff | undefined {
  const sql = 'SELECT data FROM supplier_tariffs WHERE member = ?';
  const row = register.get<{ data: string }>(sql, member);
  return row && JSON.parse(row.data, (_, v) => (v?.bigint === undefined ? v : BigInt(v.bigint)));
}
