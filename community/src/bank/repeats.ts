// Which transactions were reported before. Two reports are one payment if they share an id of the
// bank's, or on one day what identifies the payer's order, or if a statement's balance leaves no
// room for both. Each known transaction stands for at most one new one, and where that leaves a
// choice that matters, none is made.
import { findReferences } from '../../../formats/src/bank/reference.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';

/** A shorter id may be a counter that starts again every day. */
export const MIN_LASTING_ID_CHARS = 8;
/** How far two reports of one id may be apart. */
export const MAX_SHIFT_DAYS = 5;

export const differ = (a: string, b: string): boolean => a !== '' && b !== '' && a !== b;
export const agree = (a: string, b: string): boolean => a !== '' && a === b;

const references = new WeakMap<Transaction, readonly string[]>();

function getReferences(transaction: Transaction): readonly string[] {
  const found = references.get(transaction) ?? findReferences(transaction.text);
  references.set(transaction, found);
  return found;
}

export const shareReference = (a: Transaction, b: Transaction): boolean =>
  getReferences(a).some((reference) => getReferences(b).includes(reference));

/** Nothing that the payer gave tells them apart. */
export function haveLikeDetails(a: Transaction, b: Transaction): boolean {
  if (differ(a.endToEndId, b.endToEndId) || differ(a.iban, b.iban)) return false;
  return getReferences(a).length === 0 || getReferences(b).length === 0 || shareReference(a, b);
}

/** Within one format, the bank's ids must agree too. */
export function mayBeSame(a: Transaction, b: Transaction): boolean {
  if (!haveLikeDetails(a, b)) return false;
  if (a.format !== b.format) return true;
  const isOtherPayer = a.format === '054' && differ(a.name, b.name);
  return !(differ(a.entryId, b.entryId) || differ(a.detailId, b.detailId) || isOtherPayer);
}

export type Test<Row = Transaction> = (a: Row, b: Row) => boolean;

export const hasId = (field: 'entryId' | 'detailId', a: Transaction, b: Transaction): boolean =>
  agree(a[field], b[field]) &&
  Math.abs(a.day - b.day) <= (a[field].length < MIN_LASTING_ID_CHARS ? 0 : MAX_SHIFT_DAYS);

export const isAlike: Test = (a, b) => a.text === b.text && a.name === b.name;

/** An entry also has the day that its statement gave it. */
export const isSameDay: Test<Transaction & { readonly recordDay?: number | undefined }> = (a, b) =>
  a.day === b.day || a.day === b.recordDay;

const isDescribed = ({ name, iban, text }: Transaction): boolean => name + iban + text !== '';

/** It names no payer and no document, as the sum of a batch does. */
export const isBare = (one: Transaction): boolean =>
  one.endToEndId + one.iban + one.mandate === '' && getReferences(one).length === 0;

export const shareBankId: Test = (a, b) => hasId('detailId', a, b) || hasId('entryId', a, b);

/** The text of a CSV row is its cells, of which another report may have only some. */
const isQuotedIn: Test = (a, b) =>
  b.format === 'csv' &&
  a.text !== '' &&
  (a.format === 'csv' || !differ(a.name, b.name)) &&
  a.text.split(' / ').every((cell) => ` ${b.text} `.includes(` ${cell} `));

export const shareWording: Test = (a, b) => isAlike(a, b) || isQuotedIn(a, b) || isQuotedIn(b, a);

export const sharePayersId: Test = (a, b) =>
  shareWording(a, b) || shareReference(a, b) || agree(a.endToEndId, b.endToEndId);

/** All that can be said of a pair without ids. It needs a balance, or the operator's word. */
export const fitsDay: Test = (a, b) =>
  isSameDay(a, b) &&
  (sharePayersId(a, b) ||
    sharePayer(a, b) ||
    !(differ(a.entryId, b.entryId) && isDescribed(a) && isDescribed(b)));

export const sharePayer: Test = (a, b) => agree(a.iban, b.iban) || agree(a.name, b.name);

/** A CSV export may give the value date, or the day of the payer's order, for the booking day. */
export const isDatedOtherwise: Test = (a, b) =>
  (a.format === 'csv') !== (b.format === 'csv') &&
  a.day !== b.day &&
  Math.abs(a.day - b.day) <= MAX_SHIFT_DAYS &&
  haveLikeDetails(a, b) &&
  (shareReference(a, b) || sharePayer(a, b));

export interface Pairing<Row> {
  readonly isSame: Test<Row>;
  /** Where a choice is left, the order of the files decides it. */
  readonly takesFirst?: boolean;
}

const areInterchangeable = (rows: readonly Transaction[]): boolean =>
  rows.every((one) => isAlike(one, rows[0] ?? one) && one.iban === rows[0]?.iban);

/** Whether every way to pair them gives the same books. */
function isSettled(a: readonly Transaction[], b: readonly Transaction[]): boolean {
  return (
    (areInterchangeable(a) && a.length >= b.length) ||
    (areInterchangeable(b) && b.length >= a.length)
  );
}

/** What two reports have in common. */
const MARKS: readonly Test[] = [
  (a, b) => hasId('detailId', a, b),
  (a, b) => hasId('entryId', a, b),
  (a, b) => agree(a.endToEndId, b.endToEndId),
  (a, b) => agree(a.iban, b.iban),
  (a, b) => agree(a.name, b.name),
  isSameDay,
  isAlike,
  shareWording,
  shareReference,
];

/** Leaves out a row if another has all that it has in common with `one`, and more. */
function keepClosest<Row extends Transaction>(one: Row, rows: readonly Row[]): readonly Row[] {
  if (rows.length < 2) return rows;
  const sets = rows.map((row) => MARKS.reduce((bits, has) => 2 * bits + Number(has(one, row)), 0));
  const distinct = [...new Set(sets)];
  const isExceeded = (own = 0): boolean =>
    distinct.some((bits) => bits !== own && (bits & own) === own);
  return rows.filter((_, index) => !isExceeded(sets[index]));
}

const formatKey = (one: Transaction): string =>
  JSON.stringify([
    one.format,
    one.day,
    String(one.cents),
    one.entryId,
    one.detailId,
    one.endToEndId,
    one.iban,
    one.name,
    one.text,
  ]);

/** No row is closer than an exact copy, so a file that is read again needs no search. */
function pairCopies<Row extends Transaction>(
  reported: readonly Row[],
  known: readonly Row[],
  isSame: Test<Row>,
): Map<Row, Row> {
  const copies = new Map<string, Row[]>(reported.map((one) => [formatKey(one), []]));
  for (const one of known) copies.get(formatKey(one))?.push(one);
  const pairs = new Map<Row, Row>();
  for (const one of reported) {
    const rows = copies.get(formatKey(one)) ?? [];
    const index = rows.findIndex((other) => isSame(one, other));
    if (index >= 0) pairs.set(one, rows.splice(index, 1)[0] as Row);
  }
  return pairs;
}

/** Maps reported transactions to the known ones of the same amount that they repeat. */
export function findRepeats<Row extends Transaction>(
  reported: readonly Row[],
  known: readonly Row[],
  { isSame, takesFirst }: Pairing<Row>,
): Map<Row, Row> {
  const groups = new Map(
    reported.map(({ cents }) => [cents, [new Set<Row>(), new Set<Row>()] as const]),
  );
  const pairs = pairCopies(reported, known, isSame);
  const taken = new Set(pairs.values());
  for (const one of reported) if (!pairs.has(one)) groups.get(one.cents)?.[0].add(one);
  for (const one of known) if (!taken.has(one)) groups.get(one.cents)?.[1].add(one);
  for (const [open, free] of groups.values()) {
    const pair = (one: Row, isForced: boolean): boolean => {
      const candidates = keepClosest(
        one,
        [...free].filter((other) => isSame(one, other)),
      );
      const [first] = candidates;
      if (first === undefined) return open.delete(one);
      const rivals = keepClosest(
        first,
        [...open].filter((other) => isSame(other, first)),
      );
      if (!rivals.includes(one) || !(isForced || isSettled(rivals, candidates))) return false;
      pairs.set(one, first);
      free.delete(first);
      return open.delete(one);
    };
    // Each pair may leave another row with a single candidate.
    const pairAll = (isForced: boolean): boolean =>
      [...open].filter((one) => pair(one, isForced)).length > 0;
    while (pairAll(false) || (takesFirst && pairAll(true)));
  }
  return pairs;
}

/** For `points topups`, where a doubtful pair is safe: it only skips a row. */
export const ANY_REPEAT: Pairing<Transaction> = {
  isSame: (a, b) => mayBeSame(a, b) && (shareBankId(a, b) || fitsDay(a, b)),
  takesFirst: true,
};
