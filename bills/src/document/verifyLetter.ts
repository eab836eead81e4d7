// A member's check of all documents that one PDF shows, and of the sums of their letter.
import { largest, sumOf } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { computeCarriedCents, isLetterBalanced, type Letter, listEnclosed } from './letter.js';
import {
  type CheckedDocument,
  type DocumentInputs,
  mergeChecked,
  type Trust,
  verifyDocument,
} from './verify.js';

/** A plan that adds up could still collect too much, and promise the rest back. */
function listExcess(letter: Letter, currency: string): Explanation[] {
  const sumDebts = (rows: readonly { readonly cents: bigint }[]): bigint =>
    sumOf(rows.map(({ cents }) => largest(cents, 0n)));
  const cents = sumDebts(
    letter.parts.filter(({ kind }) => kind === 'debit' || kind === 'transfer'),
  );
  const owedCents = sumDebts([...letter.documents, { cents: computeCarriedCents(letter) }]);
  const amount = `${printFixed(cents - owedCents, 2)} ${currency}`;
  return cents > owedCents ? [explain('errors.verify.planExceeds', { amount })] : [];
}

/** `enclosed` have the letter of `own`. Throws as `verifyDocument` does. */
export function verifyLetter(
  own: DocumentInputs,
  enclosed: readonly DocumentInputs[],
  trust?: Trust,
): CheckedDocument {
  const { letter, document } = own;
  const first = verifyDocument(own, trust);
  if (letter === undefined && enclosed.length === 0) return first;
  const listed = letter ? listEnclosed(letter, document.number).map(({ number }) => number) : [];
  const given = enclosed.map((one) => one.document.number);
  const isListed = ({ document: { number, dueCents } }: DocumentInputs): boolean =>
    letter?.documents.some((one) => one.number === number && one.cents === dueCents) === true;
  const isSound =
    letter !== undefined &&
    isLetterBalanced(letter) &&
    [own, ...enclosed].every(isListed) &&
    listed.filter((number) => given.includes(number)).join() === given.join();
  if (!isSound)
    return { ...first, faults: [...first.faults, explain('errors.verify.otherLetter')] };
  const proved = enclosed.filter(({ proof, seal }) => (proof ?? seal) !== undefined);
  const unproved = listed
    .filter((number) => !proved.some((one) => one.document.number === number))
    .map((number) => explain('errors.verify.enclosedUnproved', { number }));
  return mergeChecked(
    {
      ...first,
      unchecked: [...first.unchecked, ...unproved],
      notes: [...first.notes, ...listExcess(letter, document.currency)],
    },
    proved.map((one) => verifyDocument(one, trust)),
  );
}
