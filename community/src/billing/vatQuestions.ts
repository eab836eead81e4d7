// What the preview asks about VAT. These questions stop no close (docs/operators/reports.md).
import type { Issued } from '../invoices/issue.js';
import type { Community } from '../register/community.js';

export interface VatQuestions {
  /** The invoices show no VAT, and nobody has said whether the community is a small business. */
  readonly asksSmallBusiness: boolean;
  /** The names of members who are liable for VAT, and whose self-billing note would show none. */
  readonly untaxedProducers: readonly string[];
}

export function listVatQuestions(community: Community, issued: readonly Issued[]): VatQuestions {
  const originals = issued.flatMap((one) => (one.isCorrection ? [] : one.documents));
  const invoices = originals.filter(({ side }) => side === 'charges');
  const isUntaxed = ({ vat }: (typeof originals)[number]): boolean =>
    vat.every(({ ratePpm }) => ratePpm === 0n);
  const notes = originals.filter(
    ({ side, member, netCents }) =>
      side === 'credits' && member.vat === 'liable' && netCents !== 0n,
  );
  return {
    asksSmallBusiness:
      community.isSmallBusiness === undefined && invoices.length > 0 && invoices.every(isUntaxed),
    untaxedProducers: notes.filter(isUntaxed).map(({ member }) => member.name),
  };
}
