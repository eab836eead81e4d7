// A letter: a member's new documents, their account since the letter before, and the payment plan
// (docs/operators/invoices.md). It is sealed with each of its documents, and never changes.
//
// Amounts are in cents and positive where the member pays. Days are written as 2026-04-30.
import { sumOf } from '../../../core/src/amount.js';
import type { PaymentPlan } from './plan.js';

export interface LetterDocument {
  readonly number: string;
  /** Its `dueCents`. */
  readonly cents: bigint;
  /** The document whose PDF shows it. That is its own number if it has a PDF of its own. */
  readonly shownIn: string;
}

/** `payment` came from the member, by transfer or in cash. `other` is any other entry. */
export const MOVEMENT_KINDS = [
  ...(['payment', 'debit', 'payout', 'returned'] as const),
  ...(['writeOff', 'opening', 'other'] as const),
];

export interface Movement {
  readonly kind: (typeof MOVEMENT_KINDS)[number];
  readonly date: string;
  readonly cents: bigint;
}

export interface Letter extends PaymentPlan {
  /** The PDF of the first shows the account and the plan. */
  readonly documents: readonly LetterDocument[];
  /** The balance after the member's letter before. */
  readonly previousCents: bigint;
  readonly movements: readonly Movement[];
  /** Empty unless the plan has a new debit or payout; the mandate only with a debit. */
  readonly account: Readonly<Record<'iban' | 'mandate' | 'mandateDate', string>>;
}

const sumCents = (rows: readonly { readonly cents: bigint }[]): bigint =>
  sumOf(rows.map(({ cents }) => cents));

/** The balance without the letter's documents. It is the operator's figure, and has no proof. */
export const computeCarriedCents = ({ balanceCents, documents }: Letter): bigint =>
  balanceCents - sumCents(documents);

/** Whether the account leads to the balance, and the plan accounts for all of it. */
export const isLetterBalanced = (letter: Letter): boolean =>
  letter.previousCents + sumCents(letter.movements) === computeCarriedCents(letter) &&
  sumCents(letter.parts) === letter.balanceCents;

/**
 * The other documents whose proofs the PDF of `number` carries: those that it shows, and for the
 * PDF with the account all that add to the amount.
 */
export const listEnclosed = ({ documents }: Letter, number: string): LetterDocument[] =>
  documents.filter(
    (one) =>
      one.number !== number &&
      (one.shownIn === number || (documents[0]?.number === number && one.cents > 0n)),
  );
