// Members' bills of a closed run, and its table for bookkeeping (docs/operators/sharing.md).
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  computeSavingCents,
  type InvoiceInput,
  type SupplierTariff,
  type VatStatus,
} from '../../../market/src/sharing/invoice.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import {
  assembleBill,
  collectRunProof,
  type CommittedDay,
  type RunProof,
} from '../../../bills/src/sharing/assemble.js';
import type { Bill } from '../../../bills/src/sharing/bill.js';
import { renderBill } from '../../../bills/src/sharing/page.js';
import type { Language } from '../../../bills/src/statement/words.js';
import { csvText } from '../../../formats/src/files/csvOut.js';
import { makeFolder, writeText } from '../../../formats/src/files/write.js';
import { findMember, listMembers } from '../register/members.js';
import { createBillTable } from './billTable.js';
import { type Books, fetchIndex, fetchPrices } from './books.js';
import { selectPrices } from './corrections.js';
import { createCalendars, type OnProgress } from './days.js';
import { hasAllDays, listRuns, type Run, readMemberPoints } from './frozen.js';
import {
  findSupplier,
  groupByDay,
  listInvoices,
  listReissues,
  type Prices,
  type StoredInvoice,
} from './invoices.js';
import { listCommittedPoints } from './revisions.js';
import { listWithheldSides } from './withheld.js';
import { toHex } from '../../../core/src/bytes.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findAdoption } from '../invoices/adoptions.js';

/** What all bills of one run have in common. */
export interface BilledRun {
  readonly books: Books;
  readonly run: Run;
  readonly prices: Prices;
  readonly proof: RunProof;
  readonly findCalendar: (day: number) => LocalDay;
}

/** Adds the series that only members' own suppliers use. */
export async function addSupplierIndexes(books: Books, prices: Prices): Promise<Prices> {
  const suppliers = listMembers(books.register).flatMap(
    ({ id }) => findSupplier(books.register, id) ?? [],
  );
  const bands = suppliers.flatMap(({ buy, sell }) => [...buy, ...sell]);
  const indexes = [...prices.indexes];
  for (const name of new Set(bands.flatMap(({ index }) => index ?? [])))
    if (!indexes.some((part) => part.name === name))
      indexes.push(...(await fetchIndex(books, name)));
  return { ...prices, indexes };
}

/** Undefined where the supplier's index lacks a price. */
export function findSavingCents(input: InvoiceInput, supplier: SupplierTariff): bigint | undefined {
  try {
    return computeSavingCents(input, supplier);
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return undefined;
    throw error;
  }
}

/** By default the last closed run. Throws NOT_FOUND. */
export async function openBilledRun(books: Books, number?: number): Promise<BilledRun> {
  const closed = listRuns(books.register).filter(({ isClosed }) => isClosed);
  const run = number === undefined ? closed.at(-1) : closed[number - 1];
  if (run === undefined) {
    const why =
      number === undefined
        ? explain('errors.sharing.noClosedRun')
        : explain('errors.sharing.runNotClosed', { run: number });
    throw new ExplainedError('NOT_FOUND', why);
  }
  if (findAdoption(books.register, run.run) !== undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.adoption.noDocuments', { run: run.run }));
  const prices = await addSupplierIndexes(books, selectPrices(await fetchPrices(books), run));
  const bills = [...listInvoices(books.register, run), ...listReissues(books.register, run)];
  const revisions = bills.flatMap(({ data }) => data.revisions ?? []);
  const query = { market: books.market, run: run.run, revisions };
  const proof = await collectRunProof(books.client, query);
  return { books, run, prices, proof, findCalendar: createCalendars(books.settings) };
}

/** Only what a member can recompute. A reissue's own days open with the key of its invoice. */
function listCommittedDays({ books, proof }: BilledRun, stored: StoredInvoice): CommittedDay[] {
  const { data, member, isCorrection } = stored;
  return (data.revisions ?? []).flatMap((revision) => {
    if (revision.before?.hasOtherShares ?? revision.after.hasOtherShares) return [];
    const points = listCommittedPoints(books.register, { ...data, revisions: [revision] });
    return points.flatMap((point) => {
      // An adopted run has values in the register that its commitments do not hold.
      if (point.commitment === undefined || !proof.parts.has(toHex(point.commitment))) return [];
      const givenBlinding = isCorrection || point.member !== member ? point.blinding : undefined;
      return [{ run: Number(revision.run), day: point.day, points: [{ givenBlinding, ...point }] }];
    });
  });
}

/** Undefined once the member is erased, or retention has deleted the invoice's values. */
export function buildMemberBill(billed: BilledRun, stored: StoredInvoice): Bill | undefined {
  const { books, run, prices, proof, findCalendar } = billed;
  const { register } = books;
  const { data: invoice, exposedIntervals, isCorrection } = stored;
  const member = findMember(register, stored.member);
  if (member === undefined) return undefined;
  const { secret } = member;
  const runs = new Set([run.run, ...(invoice.revisions ?? []).map((one) => Number(one.run))]);
  const withheld = [...runs].flatMap((one) => listWithheldSides(register, one));
  if (invoice.kind !== 'invoice') {
    const committed = listCommittedDays(billed, stored);
    return assembleBill(proof, {
      invoice,
      secret,
      days: [],
      committed,
      withheld,
      ...(!isCorrection && { exposedIntervals }),
    });
  }
  if (!hasAllDays(register, run)) return undefined;
  const days = groupByDay(readMemberPoints(register, member.id, { run }), findCalendar);
  const supplier = findSupplier(register, member.id);
  const vat = invoice.member.vat as VatStatus;
  const savingCents = supplier && findSavingCents({ ...prices, days, vat }, supplier);
  return assembleBill(proof, { invoice, secret, days, savingCents, exposedIntervals, withheld });
}

export interface BillOptions {
  readonly out: string;
  readonly run?: number | undefined;
  readonly language?: Language | undefined;
  readonly onProgress?: OnProgress | undefined;
}

export interface WrittenBills {
  readonly run: number;
  readonly table: string;
  readonly bills: readonly {
    readonly member: string;
    readonly invoice: string;
    readonly file: string;
  }[];
  /** The numbers of invoices that are only in the table, after an erasure or retention. */
  readonly withoutBill: readonly string[];
  /** Those whose bill shows no saving, because the index of the member's supplier lacks prices. */
  readonly withoutSaving: readonly string[];
}

/** A bill holds its member's meter values. */
const PRIVATE = { mode: 0o600 } as const;

/** Writes each bill as a page that embeds its proof. Throws NOT_FOUND, FILE_FORMAT. */
export async function writeBills(books: Books, options: BillOptions): Promise<WrittenBills> {
  const { out, language = 'en' } = options;
  const billed = await openBilledRun(books, options.run);
  const { run } = billed.run;
  const invoices = listInvoices(books.register, { run });
  makeFolder(out);
  const [bills, withoutBill]: [WrittenBills['bills'][number][], string[]] = [[], []];
  const withoutSaving: string[] = [];
  for (const [i, stored] of invoices.entries()) {
    const { kind, number, member } = stored.data;
    const bill = buildMemberBill(billed, stored);
    if (bill === undefined) withoutBill.push(number);
    else {
      const suffix = member.number.replace(/[^A-Za-z0-9-]/g, '_').slice(0, 40);
      const file = join(out, `${kind}-${number}-${suffix}.html`);
      writeText(file, renderBill(bill, language), PRIVATE);
      bills.push({ member: member.number, invoice: number, file });
      const lacksSaving = !stored.isCorrection && bill.savingCents === undefined;
      if (lacksSaving && findSupplier(books.register, stored.member)) withoutSaving.push(number);
    }
    options.onProgress?.('writing bills', i + 1, invoices.length);
  }
  const table = join(out, `run-${run}.csv`);
  writeText(table, csvText(createBillTable(books.register, run, invoices), language), PRIVATE);
  return { run, table, bills, withoutBill, withoutSaving };
}
