// A PDF in the newest template: that of template 3, with the text of the catalogues. Browsers run
// it too, so it uses nothing of Node.js.
import type { Printable } from '../../../bills/src/document/model.js';
import { NEWEST_TEMPLATE } from '../../../bills/src/templates/versions.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import type { Embedded } from './v2/file.js';
import { composePdf } from './v3/write.js';

/** `given.logo` is a picture from `prepareLogo`. */
export const writePdf = (given: Printable, embedded: Embedded): Promise<Uint8Array> =>
  composePdf(given, embedded, {
    version: NEWEST_TEMPLATE,
    // The verifier names the lines that no proof covers, so the paper does not mark them.
    words: { ...pdfMessages[given.document.language], unproved: '' },
  });
