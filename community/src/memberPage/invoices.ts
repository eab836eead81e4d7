// A member's own invoices: their list, and the proof, PDF and payment code of one of them.
import { MINUTE_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { IS_LIVE } from '../ledger/entries.js';
import type { MemberContext } from '../register/office.js';
import { findCancellation } from '../invoices/cancellations.js';
import { listDocuments, type StoredDocument } from '../invoices/documents.js';
import { openStates } from '../invoices/state.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { BillingDocument, Printable } from '../../../bills/src/document/model.js';
import { openPrinter } from '../billing/printable.js';
import { readSealVersion } from '../invoices/sealTables.js';
import { readCommunity } from '../register/community.js';
import { Cache } from '../register/cache.js';

export interface InvoiceRow
  extends Pick<BillingDocument, 'number' | 'date' | 'dueDate' | 'from' | 'to'>,
    Pick<BillingDocument, 'side' | 'grossCents' | 'prepaidCents'>,
    Pick<BillingDocument['payment'], 'means' | 'reference'> {
  readonly isCorrection: boolean;
  readonly isCancellation: boolean;
  readonly isCancelled: boolean;
  readonly openCents: bigint;
  /** Its direct debit came back, so nothing is collected by itself. */
  readonly isReturned: boolean;
  readonly state: 'open' | 'overdue' | 'paid';
}

const RETURNED = `SELECT 1 FROM ledger_lines JOIN ledger_entries ON id = entry
  WHERE item = ? AND cents > 0 AND kind IN ('return', 'bank') AND ${IS_LIVE}`;

/** The newest first. `listDocuments` leaves out the runs that are not yet backed up. */
export function listOwnInvoices({ register, member }: MemberContext): InvoiceRow[] {
  const findState = openStates(register);
  const rows = listDocuments(register, { member: member.id }).map((stored): InvoiceRow => {
    const { document, openCents, sentMs } = stored;
    const { number, date, dueDate, from, to, side, grossCents, prepaidCents } = document;
    const { corrects, payment } = document;
    const state = findState({ day: parseDay(date), dueDay: parseDay(dueDate), sentMs, openCents });
    // The member is not late with a payout, nor with a debit that the community has to collect.
    const isLate = state === 'overdue' && openCents > 0n && payment.means === 'transfer';
    return {
      number,
      date,
      dueDate,
      from,
      to,
      side,
      grossCents,
      prepaidCents,
      openCents,
      means: payment.means,
      reference: payment.reference,
      isCorrection: corrects.length > 0,
      isCancellation: document.cancels !== undefined,
      isCancelled: findCancellation(register, number) !== undefined,
      isReturned: payment.means === 'debit' && register.get(RETURNED, number) !== undefined,
      state: state === 'paid' ? state : isLate ? 'overdue' : 'open',
    };
  });
  return rows.reverse();
}

/** Another member's number gets the same NOT_FOUND as one that does not exist. */
function findOwnDocument({ register, member }: MemberContext, number: string): StoredDocument {
  const [stored] = listDocuments(register, { member: member.id, number });
  if (stored === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.members.noInvoice'));
  return stored;
}

const MAX_CACHED_RUNS = 3;
/** A printer also holds the logo and the footer, which the operator may change. */
const PRINTER_LIFE_MS = 10 * MINUTE_MS;
/** Collecting a run's proofs is the same work for all its members. */
const printers = new Cache<ReturnType<typeof openPrinter>>(MAX_CACHED_RUNS);

export async function loadOwnInvoice(context: MemberContext, number: string): Promise<Printable> {
  const stored = findOwnDocument(context, number);
  const { register, client } = context;
  const { run } = stored.document;
  const version = `${Math.floor(register.now() / PRINTER_LIFE_MS)} ${readSealVersion(register)}`;
  const open = () => openPrinter({ register, client }, run);
  return (await printers.share(register, { key: run, version }, open)).load(stored);
}

/** The EPC QR code for what is still open; undefined outside the euro's bank transfers. */
export async function createPaymentCode(
  context: MemberContext,
  number: string,
): Promise<string | undefined> {
  const { document, openCents } = findOwnDocument(context, number);
  const { name, holder, iban } = readCommunity(context.register);
  const { createEpcPayload } = await import('../invoicePdf/v2/paymentCode.js');
  const community = { ...document.community, name: holder || name, iban };
  const payment = { ...document.payment, offsetCents: document.dueCents - openCents };
  return createEpcPayload({ ...document, community, payment });
}
