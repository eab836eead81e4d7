// The amounts of a household's invoice, in cents. Each line is rounded once, half away from zero,
// and a tax is taken of the sum of its rounded lines: so whoever adds up the page gets its total.
import { SETTLED, type Settled } from '../../../bills/src/document/settled.js';
import { FIGURES } from '../../../bills/src/statement/figures.js';
import { divHalfAway, largest, PPM } from '../../../core/src/amount.js';
import type { VatStatus } from '../../../market/src/sharing/invoice.js';
import { computeGridWh, type Member } from './collect.js';

export interface LineTerms {
  readonly text: string;
  readonly settled: Settled;
  /** In parts of a million. */
  readonly tax?: bigint | undefined;
  /** In place of `tax` for a member who is liable for VAT. */
  readonly liableTax?: bigint;
  readonly taxIncluded: boolean;
}

export interface InvoiceLine {
  readonly of: LineTerms;
  readonly wh: bigint | undefined;
  /** Positive: the member pays. */
  readonly amount: bigint;
  /** The amount before it was rounded to cents, in 10^-11 currency. */
  readonly exact: bigint;
}

export interface Tax {
  /** In parts of a million. */
  readonly rate: bigint;
  readonly isIncluded: boolean;
  /** Of its lines. */
  readonly base: bigint;
  readonly amount: bigint;
}

export const CENT_DECIMALS = 2;
const EXACT_DECIMALS = 11;

type Energy = NonNullable<(typeof SETTLED)[Settled]['energy']>;
type Sums = Pick<Member, 'sum' | 'excess'>;

/** With `payment` "contract" neighbours are paid for what was traded: maybe more than flowed. */
function energyOf(sums: Sums, name: Energy): bigint {
  if (name === 'gridImportKwh') return largest(0n, computeGridWh(sums).importWh);
  if (name === 'gridExportKwh') return largest(0n, computeGridWh(sums).exportWh);
  return FIGURES[name].of(sums.sum);
}

/** `rate` is in parts of a million. */
export const computeTax = ({ base, rate, isIncluded }: Omit<Tax, 'amount'>): bigint =>
  divHalfAway(base * rate, isIncluded ? PPM + rate : PPM);

export function listTaxes(lines: readonly InvoiceLine[]): readonly Tax[] {
  const groups = new Map<string, Omit<Tax, 'amount'>>();
  for (const { of, amount } of lines) {
    if (!of.tax) continue;
    const name = `${of.tax} ${of.taxIncluded}`;
    const base = (groups.get(name)?.base ?? 0n) + amount;
    groups.set(name, { rate: of.tax, isIncluded: of.taxIncluded, base });
  }
  return [...groups.values()].map((tax) => ({ ...tax, amount: computeTax(tax) }));
}

/** Leaves out what has neither money nor energy. `moneyDecimals`: of the amounts in `sum`. */
export function computeLines(
  { vat, ...sums }: Sums & { readonly vat: VatStatus },
  terms: readonly LineTerms[],
  moneyDecimals: number,
): InvoiceLine[] {
  return terms
    .map((given): InvoiceLine => {
      const of = vat === 'liable' ? { ...given, tax: given.liableTax ?? given.tax } : given;
      const { sign, energy } = SETTLED[of.settled];
      const units = sign * FIGURES[of.settled].of(sums.sum);
      const round = (kept: number): bigint =>
        divHalfAway(units * 10n ** BigInt(kept), 10n ** BigInt(moneyDecimals));
      const wh = energy && energyOf(sums, energy);
      return { of, wh, amount: round(CENT_DECIMALS), exact: round(EXACT_DECIMALS) };
    })
    .filter(({ amount, wh }) => amount !== 0n || wh);
}
