// Which transactions of a statement were reported before. The bank's id decides where there is one,
// but ids may be missing, reused, or differ between a statement and a notification. So each known
// transaction stands for at most one of the statement, and the surest pairs are formed first.
import { findReferences } from '../../../formats/src/bank/reference.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';

export interface Repeats<New, Known> {
  /** The same payment, reported again. */
  readonly pairs: ReadonlyMap<New, Known>;
  /** A sum whose parts are known. */
  readonly sums: ReadonlySet<New>;
  /** A part of an entry that is known only as a sum. */
  readonly parts: ReadonlyMap<New, Known>;
}

/** A shorter id may be a counter that starts again every day. */
const MIN_LASTING_ID_CHARS = 8;
/** How far two reports of one id may be apart. */
export const MAX_SHIFT_DAYS = 5;

const differ = (a: string, b: string): boolean => a !== '' && b !== '' && a !== b;
const agree = (a: string, b: string): boolean => a !== '' && a === b;

const references = new WeakMap<Transaction, readonly string[]>();

function getReferences(transaction: Transaction): readonly string[] {
  const found = references.get(transaction) ?? findReferences(transaction.text);
  references.set(transaction, found);
  return found;
}

const shareReference = (a: Transaction, b: Transaction): boolean =>
  getReferences(a).some((reference) => getReferences(b).includes(reference));

function mayBeSame(a: Transaction, b: Transaction): boolean {
  if (differ(a.endToEndId, b.endToEndId) || differ(a.iban, b.iban)) return false;
  if (getReferences(a).length > 0 && getReferences(b).length > 0 && !shareReference(a, b))
    return false;
  if (a.format !== b.format) return true;
  const isOtherPayer = a.format === '054' && differ(a.name, b.name);
  return !(differ(a.entryId, b.entryId) || differ(a.detailId, b.detailId) || isOtherPayer);
}

type Test = (a: Transaction, b: Transaction) => boolean;

const hasId = (field: 'entryId' | 'detailId', a: Transaction, b: Transaction): boolean =>
  agree(a[field], b[field]) &&
  Math.abs(a.day - b.day) <= (a[field].length < MIN_LASTING_ID_CHARS ? 0 : MAX_SHIFT_DAYS);

const isDescribed = ({ name, iban, text }: Transaction): boolean => name + iban + text !== '';

const TESTS: readonly Test[] = [
  (a, b) => hasId('detailId', a, b),
  (a, b) => hasId('entryId', a, b) && a.text === b.text && a.name === b.name,
  (a, b) => hasId('entryId', a, b),
  (a, b) => a.day === b.day && a.text === b.text && a.name === b.name,
  (a, b) => a.day === b.day && (shareReference(a, b) || agree(a.endToEndId, b.endToEndId)),
  (a, b) => a.day === b.day && (agree(a.iban, b.iban) || agree(a.name, b.name)),
  (a, b) => a.day === b.day && !(differ(a.entryId, b.entryId) && isDescribed(a) && isDescribed(b)),
];

function pairUp<New extends Transaction, Known extends Transaction>(
  statement: readonly New[],
  known: readonly Known[],
): Map<New, Known> {
  const free = new Map<bigint, Known[]>();
  for (const one of known) free.get(one.cents)?.push(one) ?? free.set(one.cents, [one]);
  const pairs = new Map<New, Known>();
  for (const test of TESTS)
    for (const one of statement.filter((other) => !pairs.has(other))) {
      const candidates = free.get(one.cents) ?? [];
      const index = candidates.findIndex((other) => test(one, other) && mayBeSame(one, other));
      if (index >= 0) pairs.set(one, candidates.splice(index, 1)[0] as Known);
    }
  return pairs;
}

const isBareSum = (one: Transaction): boolean =>
  one.cents === one.totalCents && one.endToEndId === '' && getReferences(one).length === 0;

const isPartOf: Test = (part, sum) =>
  part.cents !== part.totalCents &&
  part.totalCents === sum.cents &&
  !differ(part.batchId, sum.batchId) &&
  (hasId('entryId', part, sum) ||
    (part.day === sum.day && !(part.format === sum.format && differ(part.entryId, sum.entryId))));

export function findRepeats<New extends Transaction, Known extends Transaction>(
  statement: readonly New[],
  known: readonly Known[],
): Repeats<New, Known> {
  const pairs = pairUp(statement, known);
  const paired = new Set(pairs.values());
  const rest = statement.filter((one) => !pairs.has(one));
  const knownRest = known.filter((one) => !paired.has(one));
  const knownSums = knownRest.filter(isBareSum);
  const parts = new Map<New, Known>();
  for (const part of rest) {
    const sum = knownSums.find((one) => isPartOf(part, one));
    if (sum !== undefined) parts.set(part, sum);
  }
  const sums = rest.filter((sum) => isBareSum(sum) && knownRest.some((one) => isPartOf(one, sum)));
  return { pairs, sums: new Set(sums), parts };
}
