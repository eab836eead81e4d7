// A member's check of all documents that one PDF shows, and of the sums of their letter.
import { largest, magnitude, sumOf } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import {
  computeCarriedCents,
  isLetterBalanced,
  type Letter,
  type LetterDocument,
  listEnclosed,
} from './letter.js';
import {
  type CheckedDocument,
  type DocumentInputs,
  mergeChecked,
  type Trust,
  verifyDocument,
} from './verify.js';

/**
 * A plan can collect more than the balance, and promise the rest back. Without netting an honest
 * one does too, so this is named like the carried balance.
 */
function listExcess(letter: Letter, currency: string): Explanation[] {
  const sumDebts = (rows: readonly { readonly cents: bigint }[]): bigint =>
    sumOf(rows.map(({ cents }) => largest(cents, 0n)));
  const cents = sumDebts(
    letter.parts.filter(({ kind }) => ['debit', 'transfer', 'difference'].includes(kind)),
  );
  const owedCents = sumDebts([...letter.documents, { cents: computeCarriedCents(letter) }]);
  const amount = `${printFixed(cents - owedCents, 2)} ${currency}`;
  return cents > owedCents ? [explain('errors.verify.planExceeds', { amount })] : [];
}

/** Whether the letter adds up, and lists each of the file's documents once, for one member. */
function isSound(
  letter: Letter,
  own: DocumentInputs,
  enclosed: readonly DocumentInputs[],
): boolean {
  const listNumbers = (all: readonly { readonly number: string }[]): string[] =>
    all.map(({ number }) => number);
  const given = listNumbers(enclosed.map(({ document }) => document));
  const listed = listNumbers(listEnclosed(letter, own.document.number));
  const fits = ({ document: { number, dueCents, member, currency } }: DocumentInputs): boolean =>
    letter.documents.some((one) => one.number === number && one.cents === dueCents) &&
    member.number === own.document.member.number &&
    currency === own.document.currency;
  return (
    isLetterBalanced(letter) &&
    new Set(listNumbers(letter.documents)).size === letter.documents.length &&
    [own, ...enclosed].every(fits) &&
    listed.filter((number) => given.includes(number)).join() === given.join()
  );
}

/** The finding that speaks of "this document" says which enclosed one it means. */
function nameUnproved(number: string, checked: CheckedDocument): CheckedDocument {
  const unchecked = checked.unchecked.map((finding) =>
    finding.reason === 'errors.verify.noProof'
      ? explain('errors.verify.ofEnclosed', { number, finding })
      : finding,
  );
  return { ...checked, unchecked };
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
  if (letter === undefined || !isSound(letter, own, enclosed))
    return { ...first, faults: [...first.faults, explain('errors.verify.otherLetter')] };
  const proved = enclosed.filter(({ proof, seal }) => (proof ?? seal) !== undefined);
  const showsAccount = letter.documents[0]?.number === document.number;
  const others = letter.documents.filter(
    ({ number, shownIn }) =>
      (showsAccount || shownIn === document.number) &&
      ![own, ...proved].some((one) => one.document.number === number),
  );
  const describe = ({ number, cents }: LetterDocument): Explanation =>
    explain('errors.verify.notEnclosed', {
      number,
      amount: `${printFixed(magnitude(cents), 2)} ${document.currency}`,
      isOwed: cents > 0n,
    });
  // A credit in another PDF only lowers what this one asks for.
  const isOpen = ({ cents, shownIn }: LetterDocument): boolean =>
    cents > 0n || shownIn === document.number;
  const unchecked = [...first.unchecked, ...others.filter(isOpen).map(describe)];
  const notes = [
    ...first.notes,
    ...others.filter((one) => !isOpen(one)).map(describe),
    ...listExcess(letter, document.currency),
  ];
  return mergeChecked(
    { ...first, unchecked, notes },
    proved.map((one) => nameUnproved(one.document.number, verifyDocument(one, trust))),
  );
}
