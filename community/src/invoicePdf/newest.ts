// A PDF in the newest template, with the text of the catalogues. Browsers run it too, so it uses
// nothing of Node.js.
import type { BillingDocument, Printable } from '../../../bills/src/document/model.js';
import { NEWEST_TEMPLATE } from '../../../bills/src/templates/versions.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import type { Embedded } from './v2/file.js';
import type { PdfWords } from './v3/words.js';
import { composePdf } from './v3/write.js';
import { drawFile } from './v4/file.js';

/** A small business names its exemption as the reason why its invoice has no VAT. */
function selectExemptions({
  community,
  language,
  side,
  vat,
}: BillingDocument): PdfWords['exemptions'] {
  const { exemptions } = pdfMessages[language];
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
export function writePdf(given: Printable, embedded: Embedded): Promise<Uint8Array> {
  const { letter, document } = given;
  // The verifier names the lines that no proof covers, so the paper does not mark them.
  const words = {
    ...pdfMessages[document.language],
    unproved: '',
    exemptions: selectExemptions(document),
  };
  const template = { version: NEWEST_TEMPLATE, words };
  return letter === undefined
    ? composePdf(given, embedded, template)
    : drawFile({ ...given, letter }, embedded, template);
}
