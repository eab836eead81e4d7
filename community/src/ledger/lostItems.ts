// What an adopted run has billed. Its documents are lost and their numbers unknown, so each enters
// the ledger as an item from other books, with the run's sales, purchases and VAT.
import type { Register } from '../register/database.js';
import { findItem } from './balances.js';
import { appendDocument, type DocumentPosting } from './document.js';
import { hasLiveEntry, type Item } from './entries.js';
import { reverseUnreleased } from './post.js';
import { settleAccount } from './settle.js';
import { readSetting } from '../register/settingTable.js';

/** LOST, the run, the member's id, and a count of the member's documents. */
const NAME = /^LOST(\d+)-\d+-\d+$/;
const ALL = "SELECT item FROM ledger_items WHERE item GLOB 'LOST*' AND kind = 'opening'";

/** Undefined for any other item. */
export function findLostRun(item: string): number | undefined {
  const run = NAME.exec(item)?.[1];
  return run === undefined ? undefined : Number(run);
}

/** Inside the caller's transaction. */
export function postLostDocuments(register: Register, postings: readonly DocumentPosting[]): void {
  const counts = new Map<number, number>();
  for (const { member, document } of postings) {
    counts.set(member, (counts.get(member) ?? 0) + 1);
    const number = `LOST${document.run}-${member}-${counts.get(member)}`;
    appendDocument(register, { member, document: { ...document, number }, isLost: true });
  }
  const nets = readSetting(register, 'netsDocuments');
  for (const member of counts.keys()) settleAccount(register, member, { nets });
}

/** Payments for them stay on the members' accounts, and meet the next adoption. */
export function reverseLostDocuments(register: Register, firstRun: number): void {
  const items = register.all<{ item: string }>(ALL).map(({ item }) => item);
  reverseUnreleased(
    register,
    items.filter((item) => Number(NAME.exec(item)?.[1]) >= firstRun),
  );
}

export const listLostItems = (register: Register, member: number): Item[] =>
  register
    .all<{ item: string }>(`${ALL} AND member = ? ORDER BY day`, member)
    .filter(({ item }) => hasLiveEntry(register, `document ${item}`))
    .flatMap(({ item }) => findItem(register, item) ?? []);
