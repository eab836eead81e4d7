// The lines of a statement's balance, for its page, the web UI, the verifier and the terminal.
// They belong to template 4, which is released and never changes.
import type { BalancePart, Movement } from '../../statement/form.js';
import { rounded } from '../../statement/numbers.js';

type Label = 'opening' | 'topUp' | 'payout' | 'ownPayout' | 'bills' | 'other' | 'closing';
type Transfer = (values: { readonly account: string }) => string;

export type BalanceWords = Readonly<
  Record<'title' | Label | 'note' | 'otherNote', string> & Record<'sent' | 'received', Transfer>
>;

export interface BalanceLine {
  /** Its field in the statement. */
  readonly field: string;
  readonly label: string;
  /** Local time, as 2026-12-07T14:00; empty for a sum. */
  readonly time: string;
  readonly amount: string;
  /** Two, or all of them for an amount that would otherwise read as nothing. */
  readonly decimals: number;
}

export const hasAmount = (text: string): boolean => /[1-9]/.test(text);

function labelMovement({ kind, counterparty, amount }: Movement, words: BalanceWords): string {
  if (kind === 'topUp') return words.topUp;
  if (kind === 'payout') return counterparty === '' ? words.payout : words.ownPayout;
  const account = `${counterparty.slice(0, 10)}\u2026${counterparty.slice(-4)}`;
  return (amount.startsWith('-') ? words.sent : words.received)({ account });
}

export function listBalanceLines(balance: BalancePart, words: BalanceWords): BalanceLine[] {
  const createLine = (field: 'opening' | 'bills' | 'other' | 'closing', time = '') => ({
    field,
    label: words[field],
    time,
    amount: balance[field],
  });
  return [
    createLine('opening', balance.openingTime),
    ...balance.movements.map((one, index) => ({
      field: `movements.${index}.amount`,
      label: labelMovement(one, words),
      time: one.time,
      amount: one.amount,
    })),
    createLine('bills'),
    ...(hasAmount(balance.other) ? [createLine('other')] : []),
    createLine('closing', balance.closingTime),
  ].map((line) => {
    const isTiny = hasAmount(line.amount) && !hasAmount(rounded(line.amount, 2));
    const digits = line.amount.replace(/0+$/, '').split('.')[1]?.length ?? 2;
    return { ...line, decimals: isTiny ? digits : 2 };
  });
}

/** What a reader needs to know beside the lines. */
export const explainBalance = ({ other }: BalancePart, words: BalanceWords): string =>
  hasAmount(other) ? `${words.note} ${words.otherNote}` : words.note;
