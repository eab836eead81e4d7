// A member's payment plan, which says what happens to each part of their balance. PDFs, mails and
// the member's page print it (docs/operators/invoices.md).

/**
 * In the order of their sentences. The bank has the `ordered` ones, and a `difference` follows once
 * they are booked. A `requestedTransfer` is of an earlier letter, and may have been made. An
 * `otherPayout` is of points that the member asked for, or is made without a bank file. Credit is
 * `waiting` until the member has paid, and `kept` without an account to pay it to. `unclear` waits
 * for a bank entry to be assigned.
 */
export const PART_KINDS = [
  ...(['orderedDebit', 'orderedPayout', 'debit', 'transfer', 'payout'] as const),
  ...(['difference', 'requestedTransfer', 'otherPayout', 'waiting', 'kept', 'unclear'] as const),
];
export type PartKind = (typeof PART_KINDS)[number];

export interface PlanPart {
  readonly kind: PartKind;
  /** Positive where the member pays. */
  readonly cents: bigint;
  /** Of a debit or an order, or the last day for a transfer or payout. Otherwise the plan's. */
  readonly date: string;
}

export interface PaymentPlan {
  readonly date: string;
  /** The member's account, which is the sum of `parts`. */
  readonly balanceCents: bigint;
  readonly parts: readonly PlanPart[];
  /** What a transfer quotes: that of the oldest item to transfer, from which money goes on. */
  readonly reference?: string | undefined;
  /** The last day that a bank statement covers; absent before the first. */
  readonly statementDate?: string | undefined;
}

export const isTransfer = ({ kind }: Pick<PlanPart, 'kind'>): boolean =>
  kind === 'transfer' || kind === 'requestedTransfer';
