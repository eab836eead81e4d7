// Scores the evidence that two reports of one amount are one payment (docs/spec/bank.md,
// "Payments that are reported twice").
import { findReferences } from '../../../formats/src/bank/reference.js';
import { omitCellBreaks } from '../../../formats/src/bank/rowText.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import type { Entry } from './entries.js';

/** A transaction, with what the register knows of it if it is stored. */
export interface Report extends Transaction, Partial<Omit<Entry, keyof Transaction>> {
  /** The end-to-end id of the community's order that it names. */
  readonly order?: string | undefined;
  /** The bank file that it, or its order, names. */
  readonly batch?: number | undefined;
  /** Whether its day lies in the span of the file that it is compared with. */
  readonly isCovered?: boolean;
}

export type Verdict = 'same' | 'ask' | 'different';

export const SCORE = { different: 0, ask: 1, same: 2, sameById: 3, sameByBalances: 4 } as const;

/** How far two reports of one payment may be apart. */
export const MAX_SHIFT_DAYS = 5;
/** A shorter id may be a counter that starts again every day. */
export const MIN_LASTING_ID_CHARS = 8;

type Value = string | number | undefined;
type Test = (a: Report, b: Report) => boolean;

export const agree = (a: Value, b: Value): boolean => Boolean(a) && a === b;
export const differ = (a: Value, b: Value): boolean => Boolean(a && b) && a !== b;

const references = new WeakMap<Report, readonly string[]>();

function getReferences(report: Report): readonly string[] {
  const found = references.get(report) ?? findReferences(report.text);
  references.set(report, found);
  return found;
}

/** Neither a statement nor a sum contains it, and the operator has not dismissed it. */
export const isLoose = ({ statement, parent, state }: Report): boolean =>
  statement === undefined && parent === undefined && state !== 'duplicate';
export const isPart = ({ cents, totalCents }: Report): boolean => cents !== totalCents;
/** It names no payer and no document, as the sum of a batch does. */
export const isBare = (one: Report): boolean =>
  one.endToEndId + one.iban + one.mandate === '' && getReferences(one).length === 0;
const isDescribed = ({ name, iban, text }: Report): boolean => name + iban + text !== '';

const isSameDay: Test = (a, b) => a.day === b.day || a.day === b.recordDay;
const isNear: Test = (a, b) => Math.abs(a.day - b.day) <= MAX_SHIFT_DAYS;
export const isAlike: Test = (a, b) =>
  a.name === b.name && omitCellBreaks(a.text) === omitCellBreaks(b.text);
const shareReference: Test = (a, b) =>
  getReferences(a).some((reference) => getReferences(b).includes(reference));

/** The text of a CSV row is its cells, of which another report may have only some. */
const isQuotedIn: Test = (a, b) =>
  b.format === 'csv' &&
  a.text !== '' &&
  (a.format === 'csv' || !differ(a.name, b.name)) &&
  a.text.split(' / ').every((cell) => ` ${omitCellBreaks(b.text)} `.includes(` ${cell} `));

/**
 * A CSV export may give the value date, or the day of the payer's order, for the booking day. Two
 * exports are suspect only where one covers the day of the other's payment, and yet lacks it.
 */
function mayBeShifted(a: Report, b: Report, sharesAny: boolean): boolean {
  const isLikely = sharesAny && isNear(a, b);
  if (a.format !== 'csv' || b.format !== 'csv')
    return (a.format === 'csv' || b.format === 'csv') && isLikely && !a.order && !b.order;
  if (differ(a.entryId, b.entryId)) return false;
  return Boolean(isLikely ? a.isCovered || b.isCovered : a.isCovered && b.isCovered);
}

/** Tells a payment of a batch from an equal booking, such as the same member's own transfer. */
function isBesideBatch(one: Report, other: Report): boolean {
  if (isPart(one) && isBare(other) && one.totalCents !== other.totalCents) return true;
  if (!one.order || other.order || other.text === one.text) return false;
  if (other.format === 'csv') return isPart(one) && !shareReference(one, other);
  return other.iban !== '' && other.mandate === '';
}

/** A statement or a sum may give a known payment another id, which other reports do not. */
function contradict(a: Report, b: Report): boolean {
  const isOtherName = a.format === '054' && differ(a.name, b.name);
  const isOtherId = differ(a.entryId, b.entryId) || differ(a.detailId, b.detailId);
  return (
    differ(a.iban, b.iban) ||
    differ(a.endToEndId, b.endToEndId) ||
    differ(a.order, b.order) ||
    (getReferences(a).length > 0 && getReferences(b).length > 0 && !shareReference(a, b)) ||
    (isLoose(a) && a.format === b.format && (isOtherId || isOtherName))
  );
}

const agreeInId = (a: Report, b: Report, id: string, other: Value): boolean =>
  agree(id, other) && (id.length < MIN_LASTING_ID_CHARS ? isSameDay(a, b) : isNear(a, b));
const shareEntryId: Test = (a, b) =>
  agreeInId(a, b, a.entryId, b.entryId) || agreeInId(a, b, a.entryId, b.recordId);

/** What both reports have in common, the strongest first. */
const listSigns = (a: Report, b: Report) => ({
  detailId: agreeInId(a, b, a.detailId, b.detailId),
  entryId: shareEntryId(a, b),
  order: agree(a.order, b.order) && (a.format === b.format ? a.day === b.day : isNear(a, b)),
  reference: agree(a.endToEndId, b.endToEndId) || shareReference(a, b) || agree(a.batch, b.batch),
  text: isAlike(a, b) || isQuotedIn(a, b) || isQuotedIn(b, a),
  iban: agree(a.iban, b.iban),
  name: agree(a.name, b.name),
  day: isSameDay(a, b),
  copy: isAlike(a, b),
});

/** Without an id, two of day, details and balance make one payment, and one makes a question. */
function weighSigns(a: Report, b: Report, signs: ReturnType<typeof listSigns>, overlap?: Verdict) {
  if (overlap === 'same') return SCORE.sameByBalances;
  if (overlap === 'ask') return signs.copy || b.format !== '053' ? SCORE.ask : SCORE.different;
  if (signs.detailId || signs.entryId || signs.order) return SCORE.sameById;
  if (differ(a.batch, b.batch) || isBesideBatch(a, b) || isBesideBatch(b, a))
    return SCORE.different;
  const sharesAny = signs.reference || signs.iban || signs.name || (signs.text && isDescribed(a));
  if (!signs.day) return mayBeShifted(a, b, sharesAny) ? SCORE.ask : SCORE.different;
  if (!sharesAny && isDescribed(a) && isDescribed(b) && differ(a.entryId, b.entryId))
    return SCORE.different;
  // The balance of a statement, or the amount of a sum, leaves no room for a second payment.
  const hasBalance = !(isLoose(a) && isLoose(b));
  // A payer may pay twice on one day, and a notification shows only some of the day's payments.
  const showsWholeDay = a.format !== '054' || b.format !== '054';
  const isOnePayer = showsWholeDay && signs.iban;
  // An erasure has left no details to compare.
  const hasDetails = signs.reference || signs.text || isOnePayer || b.reason === 'erased';
  return hasBalance || hasDetails ? SCORE.same : SCORE.ask;
}

/**
 * `a` is the newer report, and `b` the known one. `overlap` is what the balances say, if both are
 * entries of statements. The whole part of the result is a `SCORE`, and its fraction
 * ranks candidates by what they share.
 */
export function compareReports(a: Report, b: Report, overlap?: Verdict): number {
  if (a.cents !== b.cents || overlap === 'different') return SCORE.different;
  // An earlier merge may have given a statement's entry the details of an equal payment.
  if (contradict(a, b) && !(overlap === 'same' && shareEntryId(a, b))) return SCORE.different;
  const signs = listSigns(a, b);
  const score = weighSigns(a, b, signs, overlap);
  return score && score + Object.values(signs).reduceRight((rank, has) => (rank + +has) / 2, 0);
}
