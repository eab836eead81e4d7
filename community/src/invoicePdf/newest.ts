// A PDF in the newest template: the drawing code of template 2, with the text of the catalogues.
// Browsers run it too, so it uses nothing of Node.js.
import type { Printable } from '../../../bills/src/document/model.js';
import { NEWEST_TEMPLATE } from '../../../bills/src/templates/versions.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import { drawFile, type Embedded } from './v2/file.js';

/** `given.logo` is a picture from `prepareLogo`. */
export const writePdf = (given: Printable, embedded: Embedded): Promise<Uint8Array> =>
  drawFile(given, embedded, {
    version: NEWEST_TEMPLATE,
    words: pdfMessages[given.document.language],
  });
