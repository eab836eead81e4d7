// A member's check of all documents that one PDF shows, and of the sums of their letter.
import { explain } from '../../../messages/src/explanation.js';
import { isLetterBalanced, listEnclosed } from './letter.js';
import { type CheckedDocument, type DocumentInputs, type Trust, verifyDocument } from './verify.js';

const mergeChecked = (main: CheckedDocument, all: CheckedDocument[]): CheckedDocument => ({
  ...main,
  faults: [main, ...all].flatMap(({ faults }) => faults),
  unchecked: [main, ...all].flatMap(({ unchecked }) => unchecked),
});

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
    { ...first, unchecked: [...first.unchecked, ...unproved] },
    proved.map((one) => verifyDocument(one, trust)),
  );
}
