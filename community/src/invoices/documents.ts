// Issued documents in the register, with what the ledger holds open of them.
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { selectOpenCents, listOpenLedgerItems } from '../ledger/balances.js';
import { appendDocument, type DocumentPosting } from '../ledger/document.js';
import { settleAccount } from '../ledger/settle.js';
import { IS_RELEASED } from './held.js';
import { announceOffset } from './netting.js';
import type { Register } from '../register/database.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { readSetting } from '../register/settingTable.js';
import { largest, least, sumOf } from '../../../core/src/amount.js';

export interface StoredDocument {
  readonly document: BillingDocument;
  /** The `id` of the member, who may have been erased since. */
  readonly member: number;
  /** When it was mailed or marked as handed over, in ms since 1970. */
  readonly sentMs: number | undefined;
  /** What the ledger holds open of `dueCents`. */
  readonly openCents: bigint;
}

function insertDocument(register: Register, member: number, document: BillingDocument): void {
  const { number, run, date, dueDate, grossCents, dueCents, payment } = document;
  register.run(
    `INSERT INTO documents (number, run, member, day, reference, dueDay, grossCents, dueCents, data)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    ...[number, run, member, parseDay(date), payment.reference, parseDay(dueDate)],
    ...[grossCents, dueCents, writeTaggedJson(document)],
  );
  register.run('INSERT INTO held_documents VALUES (?)', number);
  for (const corrected of document.corrects)
    register.run('INSERT INTO document_corrections VALUES (?, ?)', corrected.number, number);
}

export const isBlank = ({ lines, grossCents }: BillingDocument): boolean =>
  grossCents === 0n && lines.every(({ netCents }) => netCents === 0n);

/**
 * Posts new documents, uses their members' credit, nets them if that is set, and stores each with
 * what is left to pay. Inside the caller's transaction. A cancellation names its original in
 * `cancels`, and comes before the reissue. The caller then issues the members' letters.
 */
export function saveDocuments(register: Register, postings: readonly DocumentPosting[]): void {
  for (const posting of postings) appendDocument(register, posting);
  for (const member of new Set(postings.map((one) => one.member))) settleAccount(register, member);
  const netted = readSetting(register, 'netsDocuments') ? postings.map(({ member }) => member) : [];
  for (const member of new Set(netted)) settleAccount(register, member, { nets: true });
  const numbers = new Set(postings.map(({ document }) => document.number));
  for (const { member, document, cancels } of postings) {
    const isJoined = cancels === undefined;
    let issued = announceOffset(register, member, document);
    if (isJoined && issued.arrearsCents > 0n) {
      // A new self-billing note may just have settled them.
      const earlier = listOpenLedgerItems(register, { member }).filter(
        ({ item }) => !numbers.has(item),
      );
      const leftCents = largest(0n, sumOf(earlier.map(({ openCents }) => openCents)));
      issued = { ...issued, arrearsCents: least(issued.arrearsCents, leftCents) };
    }
    insertDocument(register, member, issued);
    if (isJoined && isBlank(issued))
      register.run("INSERT INTO document_mails VALUES (?, 'needless', '')", issued.number);
  }
}

/** For a document that comes alone. */
export const saveDocument = (
  register: Register,
  member: number,
  document: BillingDocument,
  { cancels }: Pick<DocumentPosting, 'cancels'> = {},
): void => saveDocuments(register, [{ member, document, cancels }]);

export interface DocumentFilter {
  readonly number?: string;
  readonly run?: number;
  readonly member?: number;
  readonly reference?: string;
  /** Also those that wait for the chain or for a backup, which nobody may be given. */
  readonly includesHeld?: boolean;
}

/** SQL for what is open of a row of `documents`. */
export const OPEN_CENTS = selectOpenCents('number');

/** SQL for a row of `documents` that is unsettled or not yet handed out. */
export const IS_OPEN = `(${OPEN_CENTS} != 0 OR NOT (${IS_RELEASED}))`;

interface Row extends Pick<StoredDocument, 'member' | 'sentMs'> {
  readonly data: string;
  readonly openCents: number | bigint;
}

/** In the order of issue. */
export function listDocuments(register: Register, filter: DocumentFilter = {}): StoredDocument[] {
  const fields = (['number', 'run', 'member', 'reference'] as const).filter(
    (field) => filter[field] !== undefined,
  );
  const released = filter.includesHeld === true ? '1' : IS_RELEASED;
  const where = [released, ...fields.map((field) => `${field} = ?`)].join(' AND ');
  const sql = `SELECT member, sentMs, data, ${OPEN_CENTS} AS openCents
    FROM documents WHERE ${where}`;
  const rows = register.all<Row>(`${sql} ORDER BY id`, ...fields.map((field) => filter[field]));
  return rows.map(({ member, sentMs, data, openCents }) => {
    const document = readTaggedJson(data) as BillingDocument;
    return { document, member, sentMs, openCents: BigInt(openCents) };
  });
}

export const findDocument = (register: Register, number: string): StoredDocument | undefined =>
  listDocuments(register, { number })[0];
