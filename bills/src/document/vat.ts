// VAT categories and breakdowns that satisfy EN 16931 (docs/operators/invoices.md).
import { sumOf } from '../../../core/src/amount.js';
import type { VatStatus } from '../../../market/src/sharing/invoice.js';
import type { BillingDocument, DocumentLine, VatBreakdown, VatCategory } from './model.js';

export type Side = BillingDocument['side'];
export const SIDES: readonly Side[] = ['charges', 'credits'];

export interface VatParties {
  readonly community: { readonly vatId: string };
  readonly member: { readonly vatId: string; readonly vat: VatStatus };
}

/** The category of a document's lines without VAT. `rates` are those of all its lines. */
export function selectUntaxedCategory(
  side: Side,
  { community, member }: VatParties,
  rates: readonly bigint[],
): VatCategory {
  // "Not subject to VAT" cannot stand beside another category (BR-O-11 to BR-O-14).
  if (rates.some((rate) => rate > 0n)) return 'E';
  if (side === 'credits' && member.vat === 'private') return 'O';
  if (side === 'credits' && member.vat === 'reverse-charge') return 'AE';
  // An exemption needs the seller's VAT number (BR-E-02).
  return (side === 'charges' ? community : member).vatId === '' ? 'O' : 'E';
}

/** One breakdown for each rate of the lines, the highest first. */
export function listBreakdowns(
  lines: readonly Pick<DocumentLine, 'netCents' | 'vatCategory' | 'vatPpm'>[],
  findVatCents: (ratePpm: bigint, netCents: bigint) => bigint,
): VatBreakdown[] {
  const categories = new Map(lines.map(({ vatPpm, vatCategory }) => [vatPpm, vatCategory]));
  return [...categories]
    .sort(([a], [b]) => (a > b ? -1 : 1))
    .map(([ratePpm, category]) => {
      const netCents = sumOf(lines.map((line) => (line.vatPpm === ratePpm ? line.netCents : 0n)));
      return { category, ratePpm, netCents, vatCents: findVatCents(ratePpm, netCents) };
    });
}

export function sumBreakdowns(
  vat: readonly VatBreakdown[],
): Pick<BillingDocument, 'netCents' | 'grossCents'> {
  const netCents = sumOf(vat.map((one) => one.netCents));
  return { netCents, grossCents: netCents + sumOf(vat.map((one) => one.vatCents)) };
}
