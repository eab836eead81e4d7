// Collects what the PDF of an issued document shows and embeds, in any market.
import { ProtocolError } from '../../../core/src/errors.js';
import { loadStatement } from '../prepaid/run.js';
import type { Office } from '../console/route.js';
import { findLogo } from '../register/community.js';
import type { Register } from '../register/database.js';
import { buildMemberBill, openBilledRun } from '../sharing/bills.js';
import { openBooks } from '../sharing/books.js';
import { listChartDays } from '../sharing/documents.js';
import { listRuns, readMemberPoints } from '../sharing/frozen.js';
import { groupByDay, listInvoices } from '../sharing/invoices.js';
import type { StoredDocument } from '../invoices/documents.js';
import { splitBill } from '../../../bills/src/document/fromBill.js';
import type { Printable } from '../../../bills/src/document/model.js';
import { type DocumentRun, selectDocumentRun } from '../invoices/runTable.js';

export type PrintOffice = Pick<Office, 'register' | 'client' | 'onProgress'>;

export interface Printer {
  /** `stored` is a document of the printer's run. */
  load(stored: StoredDocument): Promise<Printable>;
}

type LoadEvidence = (stored: StoredDocument) => Promise<Pick<Printable, 'days' | 'proof'>>;

/** By default the last run. Throws NOT_FOUND, and NOT_READY until it is published and backed up. */
export function selectReleasedRun(register: Register, number?: number): DocumentRun {
  const run = selectDocumentRun(register, number);
  if (run.stage === 'released') return run;
  const why =
    run.stage === 'frozen'
      ? `the close of run ${run.run} was interrupted: finish it first`
      : `run ${run.run} is closed, but its invoices wait for a backup: make one first`;
  throw new ProtocolError('NOT_READY', why);
}

async function openBills({ register, client }: PrintOffice, run: number): Promise<LoadEvidence> {
  const billed = await openBilledRun(await openBooks(register, client), run);
  return async ({ document, member }) => {
    const invoice = listInvoices(register, { run, member }).find(({ data }) =>
      splitBill(data).some(({ number }) => number === document.number),
    );
    const bill = invoice && buildMemberBill(billed, invoice);
    if (bill === undefined) return { days: [] };
    const points = invoice?.isCorrection ? [] : readMemberPoints(register, member, billed);
    const days = listChartDays(groupByDay(points, billed.findCalendar));
    return { days, proof: { kind: 'bill', bill } };
  };
}

/** Fetches once what the run's proofs have in common. Throws as `selectReleasedRun`. */
export async function openPrinter(office: PrintOffice, run: number): Promise<Printer> {
  const { register } = office;
  const released = selectReleasedRun(register, run);
  const loadEvidence: LoadEvidence = listRuns(register).some((one) => one.run === run)
    ? await openBills(office, run)
    : ({ member }) => loadStatement(office, released, member);
  const common = { logo: findLogo(register), footer: released.footer };
  return {
    load: async (stored) => ({
      document: stored.document,
      ...common,
      ...(await loadEvidence(stored)),
    }),
  };
}
