// Pairs reported transactions with the known ones that they repeat. Each known transaction stands
// for at most one new one, and where that leaves a choice that matters, none is made.
import { omitCellBreaks } from '../../../formats/src/bank/rowText.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import { isAlike } from './repeats.js';

export interface Pairing<Row> {
  readonly compare: (reported: Row, known: Row) => number;
  /** The least score of a pair. */
  readonly least: number;
  /** Where a choice is left, the order of the files decides it. */
  readonly takesFirst: boolean;
}

/** Whether it does not matter which of `a` are paired with `b`. */
const areInterchangeable = (a: readonly Transaction[], b: readonly Transaction[]): boolean =>
  a.length >= b.length && a.every((one) => isAlike(one, a[0] ?? one) && one.iban === a[0]?.iban);

function listBest<Row>(rows: ReadonlySet<Row>, least: number, score: (row: Row) => number): Row[] {
  const scores = [...rows].map(score);
  const best = scores.reduce((max, one) => Math.max(max, one), least);
  return [...rows].filter((_, index) => scores[index] === best);
}

const formatKey = (one: Transaction): string =>
  [
    one.format,
    one.day,
    one.cents,
    one.entryId,
    one.detailId,
    one.endToEndId,
    one.iban,
    one.name,
    omitCellBreaks(one.text),
  ].join('\n');

/** No row is closer than an exact copy, so a file that is read again needs no search. */
function pairCopies<Row extends Transaction>(
  reported: readonly Row[],
  known: readonly Row[],
  { compare, least }: Pairing<Row>,
): Map<Row, Row> {
  const copies = new Map<string, Row[]>(reported.map((one) => [formatKey(one), []]));
  for (const one of known) copies.get(formatKey(one))?.push(one);
  const pairs = new Map<Row, Row>();
  for (const one of reported) {
    const rows = copies.get(formatKey(one)) ?? [];
    const index = rows.findIndex((other) => compare(one, other) >= least);
    if (index >= 0) pairs.set(one, rows.splice(index, 1)[0] as Row);
  }
  return pairs;
}

/** Pairs the rows of one amount that are each other's best candidates. */
export function findRepeats<Row extends Transaction>(
  reported: readonly Row[],
  known: readonly Row[],
  pairing: Pairing<Row>,
): Map<Row, Row> {
  const { compare, least, takesFirst } = pairing;
  const groups = new Map(
    reported.map(({ cents }) => [cents, [new Set<Row>(), new Set<Row>()] as const]),
  );
  const pairs = pairCopies(reported, known, pairing);
  const taken = new Set(pairs.values());
  for (const one of reported) if (!pairs.has(one)) groups.get(one.cents)?.[0].add(one);
  for (const one of known) if (!taken.has(one)) groups.get(one.cents)?.[1].add(one);
  for (const [open, free] of groups.values()) {
    const pair = (one: Row, isForced: boolean): boolean => {
      const candidates = listBest(free, least, (other) => compare(one, other));
      const [first] = candidates;
      if (first === undefined) return open.delete(one);
      const rivals = listBest(open, least, (other) => compare(other, first));
      const isSettled =
        areInterchangeable(rivals, candidates) || areInterchangeable(candidates, rivals);
      if (!rivals.includes(one) || !(isForced || isSettled)) return false;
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
