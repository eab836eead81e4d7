// The items that the text of a bank entry names: by a reference, or by a number as people write it.
import { sumOf } from '../../../core/src/amount.js';
import { createReference, findReferences } from '../../../formats/src/bank/reference.js';
import { IS_RELEASED } from '../invoices/held.js';
import { findItem, selectOpenCents } from '../ledger/balances.js';
import type { Item } from '../ledger/entries.js';
import type { Register } from '../register/database.js';
import type { Entry } from './entries.js';
import { omitDescription } from './orderText.js';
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
  const said = splitNumber(omitDescription(text));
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

/** A shorter number would be found in every date. */
const MIN_NUMBER_CHARS = 5;
const MAX_NUMBER_PARTS = 8;
/** The text of a table's row includes its balance. */
const AMOUNTS = /(?<![\p{L}\d]-?)\d+[.,]\d\d(?![.,]?\d)/gu;

/** The runs of the text's letters and digits, each as its parts. */
function listRuns(text: string): string[][] {
  const said = splitNumber(text);
  return said.flatMap((_, at) =>
    said.slice(at, at + MAX_NUMBER_PARTS).map((_, more) => said.slice(at, at + more + 1)),
  );
}

/** Where one part ends and the next begins. */
const listBreaks = (parts: readonly string[]): number[] =>
  parts.map((_, at) => parts.slice(0, at).join('').length);

type Numbered = Pick<Item, 'item' | 'label'>;

/**
 * Returns a search for the items whose numbers an entry quotes, in the order of the text. Those of
 * `members`, whom other clues indicate, may be short or broken anywhere. Any other number must be
 * broken only where it has a break itself, or a date such as 10.01.27 would quote 10-0127.
 * If the `referenced` items explain the amount, a number of digits must also have all its breaks,
 * or the postcode 10115 would quote 1-0115.
 */
export function createNumberFinder(
  register: Register,
): (entry: Entry, members: readonly number[], referenced: readonly Item[]) => Item[] {
  let byLabel: Map<string, Numbered[]> | undefined;
  const select = (where: string, ...values: string[]): Numbered[] =>
    register.all<Numbered>(`SELECT item, label FROM ledger_items WHERE ${where}`, ...values);

  function listExact(text: string, isExplained: boolean): Numbered[] {
    const runs = Map.groupBy(listRuns(text.replace(AMOUNTS, ' ')), (parts) => parts.join(''));
    const said = [...runs.keys()].filter(({ length }) => length >= MIN_NUMBER_CHARS);
    byLabel ??= Map.groupBy(select("kind = 'opening'"), ({ label }) => splitNumber(label).join(''));
    return [
      ...select("replace(item, '-', '') IN (SELECT value FROM json_each(?))", JSON.stringify(said)),
      ...said.flatMap((dense) => byLabel?.get(dense) ?? []),
    ].filter(({ item, label }) => {
      const own = splitNumber(label || item);
      const isExact = (run: string[]): boolean =>
        listBreaks(run).every((at) => listBreaks(own).includes(at)) &&
        !(isExplained && run.length < own.length && /^\d+$/.test(run.join('')));
      return runs.get(own.join(''))?.some(isExact);
    });
  }

  return ({ text, endToEndId, cents }, members, referenced) => {
    const search = createNumberSearch(`${text} / ${endToEndId}`);
    const own = select('member IN (SELECT value FROM json_each(?))', JSON.stringify(members));
    const exact = listExact(text, sumOf(referenced.map((item) => item.cents)) === cents);
    const byIndex = new Map<number, string>();
    // The longer of 1-0012 and 1-0012-C is meant.
    const all = [...exact, ...own].sort((a, b) => a.item.length - b.item.length);
    for (const { item, label } of all)
      byIndex.set(Math.max(search(item), label === '' ? -1 : search(label)), item);
    byIndex.delete(-1);
    const found = [...byIndex].sort(([a], [b]) => a - b);
    return found.flatMap(([, item]) => findItem(register, item) ?? []);
  };
}
