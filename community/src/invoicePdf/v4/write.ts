// A PDF in template 4, which prints a letter with the member's account. It is released and never
// changes.
import type { BillingDocument, Printable } from '../../../../bills/src/document/model.js';
import { limitLanguage } from '../../../../bills/src/templates/v2/page.js';
import type { Embedded } from '../v2/file.js';
import * as v3 from '../v3/write.js';
import { drawFile } from './file.js';
import { PDF_WORDS, type PdfTemplate, type PdfWords } from './words.js';

type GivenWords = Omit<PdfWords, 'unproved'>;

/** A small business names its exemption as the reason why its invoice has no VAT. */
function selectExemptions(
  { community, side, vat }: BillingDocument,
  { exemptions }: GivenWords,
): PdfWords['exemptions'] {
  const isExempt =
    community.isSmallBusiness &&
    side === 'charges' &&
    vat.every(({ category }) => category !== 'S');
  const { smallBusiness } = exemptions;
  return isExempt
    ? { ...exemptions, exempt: smallBusiness, notSubject: smallBusiness }
    : exemptions;
}

/**
 * `given.logo` is a picture from `prepareLogo`. A preview, and a document of an earlier release,
 * has no letter and keeps the layout of template 3.
 */
export function composePdf(
  given: Printable,
  embedded: Embedded,
  { version, words }: Pick<PdfTemplate, 'version'> & { readonly words: GivenWords },
): Promise<Uint8Array> {
  const { letter, document } = given;
  const exemptions = selectExemptions(document, words);
  // The verifier names the lines that no proof covers, so the paper does not mark them.
  const template = { version, words: { ...words, unproved: '', exemptions } };
  return letter === undefined
    ? v3.composePdf(given, embedded, template)
    : drawFile({ ...given, letter }, embedded, template);
}

export const writePdf = (given: Printable, embedded: Embedded): Promise<Uint8Array> =>
  composePdf(given, embedded, {
    version: 4,
    words: PDF_WORDS[limitLanguage(given.document.language)],
  });
