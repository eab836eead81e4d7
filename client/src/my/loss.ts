// Why a home is worse off than with the grid alone.

/** What a bill can hold beside energy, in base units; absent: nothing. */
export interface Charges<Amount = bigint> {
  readonly forfeited?: Amount | undefined;
  /** Includes fines for inaccurate declarations. */
  readonly penalties?: Amount | undefined;
}

type AnyCharges = Charges<bigint | string>;

export function sumCharges(bills: readonly AnyCharges[]): Charges {
  const sum = (name: keyof Charges): bigint =>
    bills.reduce((total, bill) => total + BigInt(bill[name] ?? 0), 0n);
  const [forfeited, penalties] = [sum('forfeited'), sum('penalties')];
  return { ...(forfeited > 0n && { forfeited }), ...(penalties > 0n && { penalties }) };
}

export const formatCharges = ({ forfeited, penalties }: Charges): Charges<string> => ({
  ...(forfeited !== undefined && { forfeited: String(forfeited) }),
  ...(penalties !== undefined && { penalties: String(penalties) }),
});

export interface LossReason<Amount = bigint> {
  /** `trades`: their prices and fees, or a meter that counted other energy than was traded. */
  readonly cause: keyof Charges | 'trades';
  readonly amount: Amount;
}

/** Lists what makes `saved` negative, largest first. The amounts cover the whole loss. */
export function explainLoss(saved: bigint, bills: readonly AnyCharges[]): readonly LossReason[] {
  if (saved >= 0n) return [];
  const { forfeited = 0n, penalties = 0n } = sumCharges(bills);
  const reasons: LossReason[] = [
    { cause: 'forfeited', amount: forfeited },
    { cause: 'penalties', amount: penalties },
    { cause: 'trades', amount: -saved - forfeited - penalties },
  ];
  return reasons.filter(({ amount }) => amount > 0n).sort((a, b) => Number(b.amount - a.amount));
}
