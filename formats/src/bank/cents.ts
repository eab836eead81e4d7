// Arithmetic on signed cents.
export const absCents = (cents: bigint): bigint => (cents < 0n ? -cents : cents);

export const sumCents = (rows: readonly { readonly cents: bigint }[]): bigint =>
  rows.reduce((sum, { cents }) => sum + cents, 0n);

export const haveSameSign = (a: bigint, b: bigint): boolean => a * b > 0n;
