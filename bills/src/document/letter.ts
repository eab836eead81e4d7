// A letter: a member's new documents, their account since the letter before, and the payment plan
// (docs/operators/invoices.md). It is sealed with each of its documents, and never changes.
//
// Amounts are in cents and positive where the member pays. Days are written as 2026-04-30.
import { sumOf } from '../../../core/src/amount.js';

export interface LetterDocument {
  readonly number: string;
  /** Its `dueCents`. */
  readonly cents: bigint;
}

export interface Letter {
  readonly documents: readonly LetterDocument[];
  /** The member's account after these documents. */
  readonly balanceCents: bigint;
}

/** The balance without the letter's documents. It is the operator's figure, and has no proof. */
export const computeCarriedCents = ({ balanceCents, documents }: Letter): bigint =>
  balanceCents - sumOf(documents.map(({ cents }) => cents));
