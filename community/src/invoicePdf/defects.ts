// What the PDF of a document would lack, for the operator to put right before the close
// (docs/operators/invoices.md). This file loads no PDF or XML library.
import { isQRIBAN } from 'ibantools';
import {
  addressToHolder,
  type BillingDocument,
  type Party,
  type PaymentRequest,
} from '../../../bills/src/document/model.js';
import { createSwissAddress } from './address.js';

/** `qrIban` and `swissAddress`: there is no Swiss QR bill. */
export type PdfDefect = 'invalidEInvoice' | 'qrIban' | 'swissAddress';

export const isSwiss = (iban: string): boolean => /^(CH|LI)/.test(iban);

/** Any other is a national tax number (BT-32), which only a seller can state. */
export const isVatId = ({ vatId }: Party): boolean => /^[A-Z]{2}/.test(vatId);

export function findCountry(
  { community, member }: BillingDocument,
  party: Party,
): string | undefined {
  const ibans = [community.iban, member.iban].map((iban) => iban.slice(0, 2));
  return [party.country, community.country, member.country, ...ibans].find((code) => code !== '');
}

/** A QR-IBAN does not accept the creditor references that invoices have. */
export function findSwissDefect({ community, dueCents }: PaymentRequest): PdfDefect | undefined {
  if (dueCents <= 0n || !isSwiss(community.iban)) return undefined;
  if (isQRIBAN(community.iban)) return 'qrIban';
  return createSwissAddress(community, '') === undefined ? 'swissAddress' : undefined;
}

/** EN 16931: BR-09, BR-11, BR-S-02, BR-E-02 and BR-AE-02. */
function isEInvoiceValid(document: BillingDocument): boolean {
  const { community, member, side, vat } = document;
  const [seller, buyer] = side === 'charges' ? [community, member] : [member, community];
  return (
    findCountry(document, seller) !== undefined &&
    vat.every(({ category }) => category === 'O' || seller.vatId !== '') &&
    vat.every(({ category }) => category !== 'AE' || isVatId(buyer))
  );
}

export function listDefects(documents: readonly BillingDocument[]): PdfDefect[] {
  const swiss = new Set(
    documents.flatMap((document) => findSwissDefect(addressToHolder(document)) ?? []),
  );
  return documents.every(isEInvoiceValid) ? [...swiss] : ['invalidEInvoice', ...swiss];
}

/** For commands. The console has its own words. */
export const DEFECT_TEXTS: Readonly<Record<PdfDefect, string>> = {
  invalidEInvoice:
    "Some e-invoices break EN 16931: the community's country or a VAT number is missing.",
  qrIban: "A QR-IBAN does not accept these invoices' references: enter the ordinary IBAN.",
  swissAddress:
    'There is no Swiss QR bill: it needs the name and address of the community in Latin ' +
    'letters, with a line such as "8000 Zürich".',
};
