// The items that the text of a bank entry names: by a reference, or by a number as people write it.
import { createReference, findReferences } from '../../../formats/src/bank/reference.js';
import { IS_RELEASED } from '../invoices/held.js';
import { findItem, selectOpenCents } from '../ledger/balances.js';
import type { Item } from '../ledger/entries.js';
import type { Register } from '../register/database.js';
import type { Entry } from './entries.js';
import { findQuotedPayout } from './payees.js';

/** A reminder also gives a reference for a debt that has no document. */
function listOtherDebts(register: Register, references: readonly string[]): string[] {
  if (references.length === 0) return [];
  const sql = `SELECT item FROM ledger_items WHERE kind IN ('opening', 'credit')
    AND ${selectOpenCents('ledger_items.item')} > 0`;
  const items = register.all<{ item: string }>(sql).map(({ item }) => item);
  return items.filter((item) => references.includes(createReference(item)));
}

/** References have check digits, so they count whoever pays. */
export function listReferencedItems(register: Register, entry: Entry): Item[] {
  const sql = `SELECT number FROM documents WHERE reference = ? AND ${IS_RELEASED}`;
  const references = findReferences(`${entry.text} / ${entry.endToEndId}`);
  const documents = references.flatMap((reference) =>
    register.all<{ number: string }>(sql, reference).map(({ number }) => number),
  );
  const numbers = documents.length > 0 ? documents : listOtherDebts(register, references);
  const payout = findQuotedPayout(register, entry);
  return [...numbers, ...(payout === undefined ? [] : [payout])].flatMap(
    (number) => findItem(register, number) ?? [],
  );
}

/** The members who have, or had, that account. */
export function listAccountHolders(register: Register, iban: string): number[] {
  const sql = `SELECT id FROM members WHERE iban = ?1
    UNION SELECT member FROM bank_orders WHERE iban = ?1 AND member > 0`;
  return iban === '' ? [] : register.all<{ id: number }>(sql, iban).map(({ id }) => id);
}

const splitNumber = (text: string): string[] => text.toUpperCase().match(/\p{L}+|\d+/gu) ?? [];

/**
 * A test for the numbers that a text quotes, whatever stands between their letters and digits:
 * "Re 2026/0012" quotes RE2026-0012. It returns the position of the first part, or -1.
 */
export function createNumberSearch(text: string): (number: string) => number {
  const said = splitNumber(text);
  return (number) => {
    const parts = splitNumber(number);
    const dense = parts.join('');
    return said.findIndex((_, at) => {
      let joined = '';
      for (let end = at; end < said.length && end < at + parts.length + 1; end++) {
        joined += said[end];
        if (joined === dense) return true;
        if (!dense.startsWith(joined)) break;
      }
      return false;
    });
  };
}

/** Numbers are short and easily mistyped, so they count only from the member's own account. */
export function listNumberedItems(register: Register, { iban, text, endToEndId }: Entry): Item[] {
  const search = createNumberSearch(`${text} / ${endToEndId}`);
  const sql = 'SELECT item, label FROM ledger_items WHERE member = ? ORDER BY length(item)';
  const byPlace = new Map<number, string>();
  // The longer of 1-0012 and 1-0012-C is meant.
  for (const member of listAccountHolders(register, iban))
    for (const { item, label } of register.all<Pick<Item, 'item' | 'label'>>(sql, member))
      byPlace.set(Math.max(search(item), label === '' ? -1 : search(label)), item);
  byPlace.delete(-1);
  const found = [...byPlace].sort(([a], [b]) => a - b);
  return found.flatMap(([, item]) => findItem(register, item) ?? []);
}
