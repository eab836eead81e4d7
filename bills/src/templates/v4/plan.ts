// The headline and the sentences of a payment plan, for PDFs, mails and the member's page. They
// belong to template 4, which is released and never changes.
import { magnitude } from '../../../../core/src/amount.js';
import { isTransfer, type PartKind, type PaymentPlan, type PlanPart } from '../../document/plan.js';

type Label = 'youPay' | 'youReceive' | 'nothingDue' | 'credit' | 'balance';
type Sentence<Name extends string> = (values: Readonly<Record<Name, string>>) => string;

export interface PlanWords {
  readonly nothing: string;
  readonly statement: Sentence<'date'>;
  readonly noStatement: string;
  readonly labels: Readonly<Record<Label, string>>;
  readonly parts: Readonly<Record<PartKind, Sentence<'amount' | 'date' | 'side' | 'when'>>>;
}

export interface Headline {
  readonly label: Label;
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
  readonly words: PlanWords;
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
