// The part of the audit that ties each issued document to its bill or statement and to its seal
// (docs/operators/audit.md).
import { createCancellation } from '../../../bills/src/document/cancellation.js';
import {
  addsUp,
  compareWithBill,
  compareWithStatement,
} from '../../../bills/src/document/compare.js';
import { splitBill } from '../../../bills/src/document/fromBill.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { encodeSorted, hashDocument } from '../../../bills/src/document/seal.js';
import type { Deduction } from '../../../bills/src/sharing/bill.js';
import { combineRevisions } from '../../../bills/src/sharing/revision.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { listRoot } from '../../../core/src/merkle.js';
import type { SharingTariff } from '../../../core/src/sharingTariff.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import { SEALS } from '../../../state/src/seals/tables.js';
import { findCancellation } from '../invoices/cancellations.js';
import { findLetter } from '../invoices/letterTables.js';
import { listDocuments, type StoredDocument } from '../invoices/documents.js';
import { listRestorePoints } from '../invoices/restorePoints.js';
import { type DocumentRun, listDocumentRuns } from '../invoices/runTable.js';
import { listSealedDocuments, readSeal } from '../invoices/sealTables.js';
import type { Reader } from '../kinds/kind.js';
import type { Register } from '../register/database.js';
import { readRetention } from '../register/settings.js';
import type { AuditReport } from '../sharing/audit.js';
import { readLeaf } from '../sharing/books.js';
import { hasAllDays, listRuns } from '../sharing/frozen.js';
import { listInvoices, listReissues, type StoredInvoice } from '../sharing/invoices.js';
import { checkStatement } from '../../../bills/src/statement/check.js';
import { bytesOf, type Statement } from '../../../bills/src/statement/form.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { headerHash } from '../../../core/src/header.js';
import { openStatements } from '../prepaid/proofs.js';
import { formatCount } from '../../../core/src/plural.js';

export interface DocumentAudit extends Reader, Pick<AuditReport, 'faults' | 'unchecked'> {
  /** All published versions; none in a prepaid market. */
  readonly tariffs: readonly SharingTariff[];
}

function report(audit: DocumentAudit, number: string, faults: readonly Explanation[]): void {
  for (const fault of faults) audit.faults.push(`document ${number}: ${formatEnglish(fault)}`);
}

function auditCancellation(audit: DocumentAudit, document: BillingDocument, cancels: string): void {
  const original = listDocuments(audit.register, { number: cancels, includesHeld: true })[0];
  if (original === undefined)
    return void audit.unchecked.push(`document ${document.number}: its original is deleted`);
  const { number, date, reason = '', payment } = document;
  const due = createCancellation(original.document, {
    number,
    date,
    reason,
    reference: payment.reference,
  });
  if (encodeSorted(due) !== encodeSorted(document))
    audit.faults.push(`document ${number} does not mirror ${cancels}, which it cancels`);
}

/** The next close corrects what stands in `revisions`, and the audit recomputes that correction. */
function auditReissue(audit: DocumentAudit, { data, member, run }: StoredInvoice): void {
  const { register } = audit;
  const isCancelled = register.get('SELECT 1 FROM ledger_items WHERE cancels = ?', data.number);
  if (isCancelled !== undefined) return;
  // Retention deletes the revisions with the run's values, years before the bills.
  if (!listRuns(register).some((one) => one.run === run && hasAllDays(register, one)))
    return void audit.unchecked.push(`the reissue ${data.number}: its run's values are deleted`);
  const state = encodeSorted(data.revisions?.[0]?.after);
  const sql =
    'SELECT byRun, state FROM revisions WHERE member = ? AND run = ? AND NOT isCorrection';
  const recorded = register
    .all<{ byRun: number; state: string }>(sql, member, run)
    .find((row) => encodeSorted(JSON.parse(row.state)) === state);
  const { totalCents } = combineRevisions(data.revisions ?? [], data.deducted);
  const isDeducted = ({ number, before, after }: Deduction): boolean => {
    const bill = listInvoices(register, { member }).find((one) => one.data.number === number);
    const own = encodeSorted({ run, before, after });
    const isNamed = bill?.data.revisions?.some((one) => encodeSorted(one) === own) ?? true;
    return bill?.isCorrection === true && isNamed && !findCancellation(register, number);
  };
  const isBilled =
    data.totalCents === String(totalCents) && (data.deducted ?? []).every(isDeducted);
  if (recorded === undefined || !isBilled)
    audit.faults.push(`the reissue ${data.number} is not what the register counts as billed`);
  else if (recorded.byRun > listRuns(register).length)
    audit.unchecked.push(`the reissue ${data.number}: its shares are audited after the next close`);
}

function auditAgainstBills(
  audit: DocumentAudit,
  run: number,
  all: readonly StoredDocument[],
): void {
  const { register, faults } = audit;
  const published = listRuns(register)
    .find((one) => one.run === run)
    ?.tariffs.at(-1);
  const reissues = listReissues(register, { run });
  const bills = [...listInvoices(register, { run }), ...reissues];
  const unmatched = new Map(all.map((stored) => [stored.document.number, stored]));
  // One open document keeps all bills of its run, while retention deletes the paid documents.
  const firstKeptYear =
    new Date(register.now()).getUTCFullYear() - readRetention(register).invoiceYears;
  for (const { data, member } of bills) {
    const isExpired = Number(data.date.slice(0, 4)) < firstKeptYear;
    const count = data.kind === 'reissue' ? Number(data.revisions?.[0]?.after.tariffs) : published;
    for (const { number } of splitBill(data)) {
      const stored = unmatched.get(number);
      unmatched.delete(number);
      if (stored === undefined && isExpired) continue;
      if (stored?.member !== member) faults.push(`${data.kind} ${number} has no document`);
      else
        report(
          audit,
          number,
          compareWithBill(stored.document, data, audit.tariffs.slice(0, count)),
        );
    }
  }
  for (const reissue of reissues) auditReissue(audit, reissue);
  // Retention deletes a run's bills, and keeps those of its documents that are still open.
  if (!bills.some(({ data }) => data.kind !== 'reissue') && unmatched.size > 0)
    audit.unchecked.push(
      `run ${run}: the bills behind ${formatCount(unmatched.size, 'document')} are deleted`,
    );
  else for (const number of unmatched.keys()) faults.push(`document ${number} has no bill`);
}

/** The statement comes from the register under audit, and only its last header from the node. */
function isProved(statement: Statement): boolean {
  const header = headerHash(bytesOf(statement.proof.hops.at(-1)?.header ?? '', 'hops'));
  try {
    return checkStatement(statement, { header }).faults.length === 0;
  } catch (error) {
    if (error instanceof ProtocolError) return false;
    throw error;
  }
}

async function auditAgainstStatements(
  audit: DocumentAudit,
  run: DocumentRun,
  all: readonly StoredDocument[],
): Promise<void> {
  const members = [...new Set(all.map(({ member }) => member))];
  const load = openStatements(audit, run);
  let unproved = 0;
  for (const [i, member] of members.entries()) {
    const proof = await load(member);
    for (const { document } of all.filter((stored) => stored.member === member)) {
      if (proof === undefined || proof.source === 'stored') unproved++;
      else if (proof.source === 'renewed' && !isProved(proof.statement))
        audit.faults.push(`document ${document.number}: its stored proof does not match the chain`);
      else report(audit, document.number, compareWithStatement(document, proof.statement).faults);
    }
    audit.onProgress?.(`auditing the documents of run ${run.run}`, i + 1, members.length);
  }
  if (unproved > 0)
    audit.unchecked.push(
      `run ${run.run}: ${formatCount(unproved, 'document is', 'documents are')} ` +
        'of erased members or of days that the node lacks',
    );
}

/** Returns how many there are. */
export async function auditDocuments(audit: DocumentAudit): Promise<number> {
  const { register } = audit;
  const runs = listDocumentRuns(register).filter(({ stage }) => stage !== 'frozen');
  let count = 0;
  // A free line can be issued before the first run.
  for (const run of [undefined, ...runs]) {
    const all = listDocuments(register, { run: run?.run ?? 0, includesHeld: true });
    count += all.length;
    for (const { document } of all) {
      if (!addsUp(document)) audit.faults.push(`document ${document.number} does not add up`);
      if (document.cancels) auditCancellation(audit, document, document.cancels.number);
    }
    if (run === undefined) continue;
    const energy = all.filter(({ document }) => !document.cancels && document.source !== 'fees');
    if (listRuns(register).some((one) => one.run === run.run))
      auditAgainstBills(audit, run.run, energy);
    else await auditAgainstStatements(audit, run, energy);
  }
  return count;
}

function findSealFaults(register: Register, id: number): string[] {
  const { root, items, footer, logo, isPruned } = readSeal(register, id);
  const sealed = listSealedDocuments(register, id);
  const faults = sealed.flatMap(({ document: number, position, salt }) => {
    const stored = listDocuments(register, { number, includesHeld: true })[0];
    const letter = findLetter(register, number);
    const item = hashDocument(salt, { document: stored?.document, letter, footer, logo });
    const isSealed = equalBytes(item, items[position] ?? new Uint8Array(0));
    return isSealed ? [] : [`document ${number} is not the one that was sealed`];
  });
  if (!equalBytes(listRoot(items), root)) faults.push(`seal ${id} of the register was changed`);
  if (sealed.length < items.length && !isPruned)
    faults.push(
      `seal ${id} holds ${formatCount(items.length, 'document')}, the register ` +
        `only ${sealed.length}`,
    );
  return faults;
}

/**
 * `own` maps the chain's numbers of the register's seals to their ids. The others are `lost` where
 * they follow a restore, and `foreign` elsewhere.
 */
function countMissingSeals(
  register: Register,
  own: ReadonlyMap<number, number>,
  published: number,
) {
  const restoredAt = new Set(listRestorePoints(register).map(({ seal }) => seal));
  const counts = { lost: 0, foreign: 0 };
  for (let [number, id] = [1, 0]; number <= published; number++) {
    id = own.get(number) ?? id;
    if (!own.has(number)) counts[restoredAt.has(id) ? 'lost' : 'foreign']++;
  }
  return counts;
}

/** `published` is the number of seals on the chain. */
export async function auditSeals(audit: DocumentAudit, published: number): Promise<void> {
  const { register, faults, unchecked } = audit;
  const seals = register.all<{ id: number }>('SELECT id FROM seals');
  const own = new Map<number, number>();
  let sealed = 0;
  for (const [i, { id }] of seals.entries()) {
    faults.push(...findSealFaults(register, id));
    const leaf = await readLeaf(audit, SEALS, readSeal(register, id));
    if (leaf !== undefined) sealed += listSealedDocuments(register, id).length;
    if (leaf !== undefined) own.set(leaf.number, id);
    audit.onProgress?.('auditing the seals', i + 1, seals.length);
  }
  const { count = 0 } =
    register.get<{ count: number }>('SELECT count(*) AS count FROM documents') ?? {};
  if (sealed < count)
    unchecked.push(
      `${formatCount(count - sealed, 'document is', 'documents are')} not sealed on the chain yet`,
    );
  const { lost, foreign } = countMissingSeals(register, own, published);
  if (lost > 0)
    unchecked.push(
      `${lost} of the chain's ${formatCount(published, 'seal')} ` +
        `${lost === 1 ? 'was' : 'were'} lost in a restore, as the register says, ` +
        'so their documents were not audited',
    );
  if (foreign > 0)
    faults.push(
      `${foreign} of the chain's ${formatCount(published, 'seal')} ` +
        `${foreign === 1 ? 'is' : 'are'} not in this register: documents were ` +
        'issued outside the books, or this copy is old. Audit a new copy',
    );
}
