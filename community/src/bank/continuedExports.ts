// An export may continue one that ended inside a row, as its first bytes prove. It then corrects
// what that one has booked (docs/spec/bank.md, "Half-written exports").
import { findReferences } from '../../../formats/src/bank/reference.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import { hashStarts, splitsRow } from '../importing/fileStarts.js';
import type { Register } from '../register/database.js';
import { formatPayment, takePairs } from './cutExports.js';
import { type Entry, listEntries, saveOutcome, updateEntry } from './entries.js';
import type { StoredImport } from './imports.js';
import type { BankFileContents } from './statementFile.js';
import { removeStatement } from './tableStatements.js';
import { discardEntry } from './unpost.js';

function listContinued(register: Register, bytes: Uint8Array): StoredImport[] {
  const open = register
    .all<StoredImport>('SELECT * FROM bank_imports WHERE openBytes < ?', bytes.length)
    .filter(({ openBytes = 0 }) => splitsRow(bytes, openBytes));
  const hashes = hashStarts(
    bytes,
    open.map(({ openBytes = 0 }) => openBytes),
  );
  return open.filter((one) => hashes.get(one.openBytes ?? 0)?.toString('hex') === one.openDigest);
}

function dropEntry(register: Register, entry: Entry): void {
  discardEntry(register, entry);
  for (const { id } of listEntries(register, "state = 'unmatched' AND twin = ?", entry.id))
    saveOutcome(register, id, { state: 'unmatched' });
}

/** An assignment stays, unless the whole row says what the payment is for. */
function completeEntry(register: Register, entry: Entry, whole: Transaction): void {
  if (entry.reason === 'erased') return;
  const saysMore = whole.isReturn !== entry.isReturn || findReferences(whole.text).length > 0;
  const { name, iban, text, entryId } = whole;
  if (entry.state === 'unmatched' || (saysMore && entry.state !== 'issued'))
    dropEntry(register, entry);
  else updateEntry(register, entry.id, { name, iban, text, entryId });
}

function correctImport(register: Register, cut: StoredImport, payments: Transaction[]): void {
  // Its last balance may be cut too, and the new file brings all balances again.
  const sql = 'SELECT id, filler FROM bank_statements WHERE id > ? AND id <= ?';
  const range = [cut.afterStatement, cut.lastStatement];
  for (const { id, filler } of register.all<{ id: number; filler?: number }>(sql, ...range))
    removeStatement(register, id, filler);
  const where = 'id > ? AND id <= ? AND isSplitOff IS NOT 1 ORDER BY id';
  const rest = new Set(payments);
  const added = listEntries(register, where, cut.afterEntry, cut.lastEntry);
  const changed = takePairs(added, rest, formatPayment);
  const formatMoney = ({ day, cents }: Transaction): string => `${day} ${cents}`;
  const candidates = Map.groupBy(rest, formatMoney);
  for (const entry of changed) {
    const wholes = candidates.get(formatMoney(entry)) ?? [];
    const begun = wholes.findIndex(({ text }) => text.startsWith(entry.text));
    const [whole] = wholes.splice(Math.max(0, begun), 1);
    // Another file has confirmed this one.
    if (entry.statement !== undefined || entry.parent !== undefined) continue;
    if (whole === undefined) dropEntry(register, entry);
    else completeEntry(register, entry, whole);
  }
}

/** The columns by which a later file recognises that it continues this one. */
export const describeOpenEnd = ({ table, bytes, digest }: BankFileContents) =>
  table?.isUnterminated ? { openBytes: bytes.length, openDigest: digest } : undefined;

/** Inside the transaction that records the file, before its entries are stored. */
export function correctContinued(register: Register, contents: BankFileContents): void {
  if (contents.table === undefined) return;
  const payments = contents.reports.flatMap(({ entries }) => entries.map(({ whole }) => whole));
  const { openBytes, openDigest } = describeOpenEnd(contents) ?? {};
  for (const cut of listContinued(register, contents.bytes)) {
    correctImport(register, cut, payments);
    // Its entries are now those of this file, so only a still longer one may correct them.
    const sql = 'UPDATE bank_imports SET openBytes = ?, openDigest = ? WHERE id = ?';
    register.run(sql, openBytes, openDigest, cut.id);
  }
}
