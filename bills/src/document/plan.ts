// A member's payment plan, which says what happens to each part of their balance. PDFs, mails and
// the member's page print it with the same sentences (docs/operators/invoices.md).
import { magnitude } from '../../../core/src/amount.js';
import type { Messages } from '../../../messages/generated/plan.js';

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

export interface Headline {
  readonly label: keyof Messages['labels'];
  readonly cents: bigint;
  /** The new payment that it states, if any. */
  readonly part?: PlanPart;
}

/** The one amount with which a letter opens. */
export function selectHeadline({ parts, balanceCents }: PaymentPlan): Headline {
  const part = parts.find(({ kind }) =>
    ['debit', 'transfer', 'payout', 'difference'].includes(kind),
  );
  if (part !== undefined)
    return { label: part.cents > 0n ? 'youPay' : 'youReceive', cents: magnitude(part.cents), part };
  if (balanceCents === 0n) return { label: 'nothingDue', cents: 0n };
  return { label: balanceCents < 0n ? 'credit' : 'balance', cents: magnitude(balanceCents) };
}

export interface Wording {
  readonly words: Messages;
  readonly formatMoney: (cents: bigint) => string;
  readonly formatDate: (date: string) => string;
}

export function describePart(plan: PaymentPlan, part: PlanPart, wording: Wording): string {
  return wording.words.parts[part.kind]({
    amount: wording.formatMoney(magnitude(part.cents)),
    date: wording.formatDate(part.date),
    side: part.cents < 0n ? 'credit' : 'debt',
    when: part.date < plan.date ? 'past' : 'coming',
  });
}

/** Empty unless the transfer includes an earlier debt, which the member may have paid since. */
export function describeStatement(
  { parts, statementDate: date }: PaymentPlan,
  previousCents: bigint,
  { words, formatDate }: Wording,
): string {
  const kinds = parts.filter(isTransfer).map(({ kind }) => kind);
  if (previousCents <= 0n || kinds.join() !== 'transfer') return '';
  return date === undefined ? words.noStatement : words.statement({ date: formatDate(date) });
}
