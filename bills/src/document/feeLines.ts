// Fees and free lines on an invoice for energy. Taking them off gives exactly the document that
// the proof covers (docs/operators/invoices.md).
import type { BillingDocument, DocumentLine } from './model.js';
import { PPM, divHalfAway } from '../../../core/src/amount.js';
import { listBreakdowns, selectUntaxedCategory, sumBreakdowns } from './vat.js';

type Line = Omit<DocumentLine, 'vatCategory'>;

/** The VAT of a rate is that of its new sum, with any cent by which included VAT differed. */
function replaceLines(document: BillingDocument, given: readonly Line[]): BillingDocument {
  const rates = given.map(({ vatPpm }) => vatPpm);
  const untaxed = selectUntaxedCategory(document.side, document, rates);
  const lines = given.map(
    (line): DocumentLine => ({ ...line, vatCategory: line.vatPpm > 0n ? 'S' : untaxed }),
  );
  const vat = listBreakdowns(lines, (rate, netCents) => {
    const old = document.vat.find(({ ratePpm }) => ratePpm === rate);
    const rest = old === undefined ? 0n : old.vatCents - divHalfAway(old.netCents * rate, PPM);
    return divHalfAway(netCents * rate, PPM) + rest;
  });
  const sums = sumBreakdowns(vat);
  return { ...document, lines, vat, ...sums, dueCents: sums.grossCents - document.prepaidCents };
}

export const listFeeLines = ({ lines }: BillingDocument): DocumentLine[] =>
  lines.filter(({ source }) => source === 'fees');

/** Also the lines of a document that has only fees and free lines. */
export const listAllFeeLines = (document: BillingDocument): readonly DocumentLine[] =>
  document.source === 'fees' ? document.lines : listFeeLines(document);

/** The caller chooses the means of payment again. */
export const addFeeLines = (document: BillingDocument, fees: readonly Line[]): BillingDocument =>
  replaceLines(document, [
    ...document.lines,
    ...fees.map((line): Line => ({ ...line, source: 'fees' })),
  ]);

export function removeFeeLines(document: BillingDocument): BillingDocument {
  const proved = document.lines.filter(({ source }) => source === undefined);
  return proved.length < document.lines.length ? replaceLines(document, proved) : document;
}

/** With VAT. */
export const sumFeeLines = (document: BillingDocument): bigint =>
  document.grossCents - removeFeeLines(document).grossCents;
