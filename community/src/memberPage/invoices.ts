// A member's own invoices: their list, and the proof and PDF of one of them.
import { MINUTE_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { MemberContext } from '../register/office.js';
import { findCancellation } from '../invoices/cancellations.js';
import { listDocuments, type StoredDocument } from '../invoices/documents.js';
import { selectItemsInFile } from '../ledger/inFile.js';
import { openStates } from '../invoices/state.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { BillingDocument, Printable } from '../../../bills/src/document/model.js';
import { openPrinter } from '../billing/printable.js';
import { readSealVersion } from '../invoices/sealTables.js';
import { Cache } from '../register/cache.js';
import { sumFeeLines } from '../../../bills/src/document/feeLines.js';

export interface InvoiceRow
  extends Pick<BillingDocument, 'number' | 'date' | 'dueDate' | 'from' | 'to'>,
    Pick<BillingDocument, 'side' | 'grossCents' | 'prepaidCents'>,
    Pick<BillingDocument['payment'], 'means' | 'reference'> {
  readonly isCorrection: boolean;
  readonly isCancellation: boolean;
  readonly isCancelled: boolean;
  /** The part of `grossCents` that comes from lines which its proof does not cover. */
  readonly feeCents: bigint;
  readonly openCents: bigint;
  /** `ordered`: the bank has the debit or payout. */
  readonly state: 'open' | 'ordered' | 'overdue' | 'paid';
}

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
    const isOverpaid = document.cancels === undefined && openCents * document.dueCents < 0n;
    // The order of a cancelled document pays the one that replaces it.
    const replaced = document.replaces?.map((one) => one.number) ?? [];
    const isOrdered = selectItemsInFile(register, openCents === 0n ? replaced : [number]).size > 0;
    const own = state === 'paid' || isOverpaid ? 'paid' : isLate ? 'overdue' : 'open';
    return {
      number,
      date,
      dueDate,
      from,
      to,
      side,
      grossCents,
      prepaidCents,
      feeCents: sumFeeLines(document),
      openCents,
      means: payment.means,
      reference: payment.reference,
      isCorrection: corrects.length > 0,
      isCancellation: document.cancels !== undefined,
      isCancelled: findCancellation(register, number) !== undefined,
      state: isOrdered && !isOverpaid ? 'ordered' : own,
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
