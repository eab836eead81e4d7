// Puts each member's new documents into one letter, with their account and payment plan
// (docs/operators/invoices.md).
import type { Letter, LetterDocument } from '../../../bills/src/document/letter.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { listComingItems } from '../bank/openItems.js';
import { APPROVAL_META } from '../invoices/approvalState.js';
import { isBlank } from '../invoices/documents.js';
import { selectMeans } from '../invoices/hindrance.js';
import { findLastEntry } from '../invoices/letterTables.js';
import { readCommunity } from '../register/community.js';
import { groupByMember } from '../register/byMember.js';
import type { Register } from '../register/database.js';
import { findMember, type Member } from '../register/members.js';
import { listMovements } from './movements.js';
import { type MemberPlan, openPlans } from './plans.js';

/** An earlier release may have sealed a document that still waits for a backup. */
const NEW_DOCUMENTS = `SELECT member, data FROM held_documents
  CROSS JOIN documents ON number = held_documents.document
  WHERE number NOT IN (SELECT document FROM document_letters)
    AND number NOT IN (SELECT document FROM document_seals) ORDER BY id`;

/** The lowest rank comes first: invoices before self-billing notes, then what changes them. */
function rankDocument(document: BillingDocument): number {
  const { cancels, corrects, side } = document;
  const kind = cancels === undefined ? Math.min(1, corrects.length) : 2;
  return 2 * (isBlank(document) ? 3 : kind) + (side === 'charges' ? 0 : 1);
}

/** A business books each document with VAT from its own e-invoice, and a PDF carries only one. */
const needsOwnPdf = ({ member, vat }: BillingDocument): boolean =>
  member.vatId !== '' && vat.some(({ category }) => category === 'S' || category === 'AE');

/** An invoice and a self-billing note have different sellers, and so never share a PDF. */
function arrangeDocuments(all: readonly BillingDocument[]): LetterDocument[] {
  const ranked = [...all].sort((a, b) => rankDocument(a) - rankDocument(b) || b.run - a.run);
  return ranked.map((document) => {
    const { number, dueCents, side, run } = document;
    const first = ranked.find((other) => other.side === side && other.run === run) ?? document;
    const shownIn = needsOwnPdf(document) ? number : first.number;
    return { number, cents: dueCents, shownIn };
  });
}

/** A letter outlives an erasure, so it holds only the bank details that its plan uses. */
function selectAccount(member: Member | undefined, { parts }: MemberPlan): Letter['account'] {
  const has = (kind: string): boolean => parts.some((part) => part.kind === kind);
  const { mandate = '', mandateDate = '' } = (has('debit') && member) || {};
  return { iban: ((has('debit') || has('payout')) && member?.iban) || '', mandate, mandateDate };
}

function composeLetter(
  register: Register,
  { id, member }: { readonly id: number; readonly member: Member | undefined },
  documents: readonly LetterDocument[],
  plan: MemberPlan,
): Letter {
  const { firstFile: _, ...printed } = plan;
  const numbers = documents.map(({ number }) => number);
  const movements = listMovements(register, id, numbers);
  const previousCents = plan.balanceCents - sumCents(documents) - sumCents(movements);
  return { ...printed, documents, previousCents, movements, account: selectAccount(member, plan) };
}

/** Inside the transaction that stores the documents, after the last of them. */
export function issueLetters(register: Register): void {
  const rows = register.all<{ member: number; data: string }>(NEW_DOCUMENTS);
  if (rows.length === 0) return;
  const [lastEntry, { dueDays }] = [findLastEntry(register), readCommunity(register)];
  const approval = register.readMeta(APPROVAL_META);
  const mailDay = approval?.stage === 'closing' ? approval.mailDay : 0;
  const letters = [...groupByMember(rows)].map(([id, own]) => {
    const all = own.map(({ data }) => readTaggedJson(data) as BillingDocument);
    const [member, { currency, date }] = [findMember(register, id), all[0] as BillingDocument];
    const means = member ? selectMeans(register, member, { cents: 1n, currency }) : 'transfer';
    const documents = arrangeDocuments(all);
    // The open items take the terms of a cancellation from these rows.
    for (const { number, shownIn } of documents)
      register.run(
        `INSERT INTO document_letters (document, shownIn, means, dueDay, lastEntry, mailDay)
         VALUES (?, ?, ?, ?, ?, ?)`,
        ...[number, shownIn, means, parseDay(date) + dueDays, lastEntry, mailDay],
      );
    return { id, member, documents };
  });
  const readPlan = openPlans(register, { items: listComingItems(register), isLetter: true });
  for (const { documents, ...addressee } of letters) {
    const plan = readPlan(addressee.id);
    const data = writeTaggedJson(composeLetter(register, addressee, documents, plan));
    const sql = 'UPDATE document_letters SET firstFile = ?, data = ? WHERE document = ?';
    for (const { number } of documents) register.run(sql, plan.firstFile, data, number);
  }
}
