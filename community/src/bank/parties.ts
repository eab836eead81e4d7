// Whose money an unassigned entry may be, and how likely each member is.
import { toSepaText, transliterate } from '../../../formats/src/bank/sepaText.js';
import { listOpenLedgerItems, type OpenLedgerItem } from '../ledger/balances.js';
import type { Register } from '../register/database.js';
import type { Entry } from './entries.js';
import { findOrderById, listReturnable } from './matchOrders.js';
import { createNumberSearch, listAccountHolders, listReferencedItems } from './quotedItems.js';

export interface Parties {
  /** By member: 4 for an account, mandate or id, 3 for a name, and both added for both. */
  readonly scores: ReadonlyMap<number, number>;
  /** The open items that the text names. */
  readonly quoted: readonly OpenLedgerItem[];
  /** The only open item of the entry's amount. */
  readonly onlyEqual: OpenLedgerItem | undefined;
}

const splitWords = (text: string): string[] =>
  (toSepaText(transliterate(text)) || text).toUpperCase().match(/[\p{L}\p{N}]+(?:-\d+)*/gu) ?? [];

/** A shorter number would be found in every date. */
const MIN_NUMBER_CHARS = 5;

export function createPartyFinder(
  register: Register,
  items: readonly OpenLedgerItem[] = listOpenLedgerItems(register),
): (entry: Entry) => Parties {
  const names = register
    .all<{ id: number; name: string }>(
      'SELECT id, name FROM members UNION SELECT member, name FROM mandate_holders',
    )
    .map(({ id, name }) => ({ id, words: splitWords(name) }))
    .filter(({ words }) => words.length > 0);
  const numbers = items.map((item) => ({
    item,
    dense: (item.label || item.item).toUpperCase().replace(/[^\p{L}\d]/gu, ''),
  }));
  return (entry) => {
    const orders = [findOrderById(register, entry) ?? [], listReturnable(register, entry)].flat();
    const known = [...orders, ...listReferencedItems(register, entry)].map(({ member }) => member);
    const sure = new Set([...listAccountHolders(register, entry.iban), ...known]);
    const scores = new Map([...sure].map((id) => [id, 4]));
    const said = new Set(splitWords(`${entry.name} ${entry.text}`));
    for (const { id, words } of names)
      if (words.every((word) => said.has(word))) scores.set(id, sure.has(id) ? 7 : 3);
    const search = createNumberSearch(entry.text);
    const text = entry.text.toUpperCase().replace(/[^\p{L}\d]/gu, '');
    const quoted = numbers
      .filter(({ dense }) => dense.length >= MIN_NUMBER_CHARS && text.includes(dense))
      .flatMap(({ item }) => (search(item.label || item.item) < 0 ? [] : item));
    const equal = items.filter(({ openCents }) => openCents === entry.cents);
    return { scores, quoted, onlyEqual: equal.length === 1 ? equal[0] : undefined };
  };
}
