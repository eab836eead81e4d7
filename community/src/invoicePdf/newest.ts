// A PDF in the newest template, with the text of the catalogues. Browsers run it too, so it uses
// nothing of Node.js.
import type { Printable } from '../../../bills/src/document/model.js';
import { NEWEST_TEMPLATE } from '../../../bills/src/templates/versions.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import { planMessages } from '../../../messages/generated/all/plan.js';
import type { Embedded } from './v2/file.js';
import { composePdf } from './v4/write.js';

/** `given.logo` is a picture from `prepareLogo`. */
export function writePdf(given: Printable, embedded: Embedded): Promise<Uint8Array> {
  const { language } = given.document;
  const words = { ...pdfMessages[language], plan: planMessages[language] };
  return composePdf(given, embedded, { version: NEWEST_TEMPLATE, words });
}
