// The VAT of a prepaid community, kept in its register, and the lines that follow from it
// (docs/operators/invoices.md).
import { z } from 'zod';
import { parseDecimal, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { defineMeta, type Register } from '../register/database.js';
import type { LineTerms } from './invoice.js';
import type { Settled } from '../../../bills/src/document/settled.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import type { Language } from '../../../messages/generated/languages.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

/** Decimals with a point. */
const termsSchema = z.object({
  /** The community's VAT: included in what the chain charges. */
  vatPercent: z.string(),
  /** Added to what a member who is liable for VAT sells. */
  creditVatPercent: z.string(),
});
export type Terms = Readonly<z.infer<typeof termsSchema>>;

const META = defineMeta('terms', termsSchema);
const NO_TERMS: Terms = { vatPercent: '0', creditVatPercent: '0' };
/** A percentage with four decimals is in parts of a million. */
const PERCENT_DECIMALS = 4;
const MAX_VAT_PPM = 1_000_000n;

function parseTerm(terms: Terms, field: keyof Terms, decimals: number): bigint {
  try {
    return parseDecimal(terms[field].trim().replace(',', '.'), { field, decimals });
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const why = explain('errors.prepaid.badTerm', { field, decimals });
    throw new ExplainedError(error.code, why, error.data);
  }
}

export const readTerms = (register: Register): Terms => register.readMeta(META) ?? NO_TERMS;

/** They hold for all days that are not closed. Throws AMOUNT_GRAMMAR, TOO_LARGE. */
export function writeTerms(register: Register, given: Terms): Terms {
  const vat = parseTerm(given, 'vatPercent', PERCENT_DECIMALS);
  const creditVat = parseTerm(given, 'creditVatPercent', PERCENT_DECIMALS);
  if (vat > MAX_VAT_PPM || creditVat > MAX_VAT_PPM)
    throw new ExplainedError('TOO_LARGE', explain('errors.prepaid.vatTooHigh'));
  const terms = {
    vatPercent: printMinimal(vat, PERCENT_DECIMALS),
    creditVatPercent: printMinimal(creditVat, PERCENT_DECIMALS),
  };
  register.transact(() => register.writeMeta(META, terms));
  return terms;
}

/** One for each kind of money that the chain settles. */
export function listLineTerms(terms: Terms, language: Language): LineTerms[] {
  const words = invoiceMessages[language];
  const tax = parseTerm(terms, 'vatPercent', PERCENT_DECIMALS);
  const liableTax = parseTerm(terms, 'creditVatPercent', PERCENT_DECIMALS);
  const createLine = (settled: Settled, more: Partial<LineTerms> = {}): LineTerms => ({
    text: words.settled[settled],
    settled,
    taxIncluded: false,
    ...more,
  });
  const taxed = { tax, taxIncluded: true };
  return [
    ...[createLine('boughtMoney', taxed), createLine('gridCharge', taxed)],
    ...[createLine('soldMoney', { liableTax }), createLine('gridCredit', { liableTax })],
    ...[createLine('fees', taxed), createLine('penalties'), createLine('rewards')],
  ];
}
