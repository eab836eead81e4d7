// A PDF in the newest template: its own letter, mostly from parts of template 2, with
// the text of the catalogues. Browsers run it too, so it uses nothing of Node.js.
import type { BillingDocument, Printable } from '../../../bills/src/document/model.js';
import { dayWritten } from '../../../bills/src/statement/dates.js';
import { NEWEST_TEMPLATE } from '../../../bills/src/templates/versions.js';
import { pdfMessages } from '../../../messages/generated/all/pdf.js';
import { drawFile } from './file.js';
import type { Embedded } from './v2/file.js';
import type { PdfWords } from './v2/words.js';

/** A cancelled document keeps its amounts, but has no payment code and asks for nothing. */
function markCancelled(
  document: BillingDocument,
  { number, date }: BillingDocument,
): { readonly document: BillingDocument; readonly words: PdfWords } {
  const words = pdfMessages[document.language];
  const titles = Object.entries(words.titles).map(([kind, title]) => [
    kind,
    words.cancelledTitle({ title }),
  ]);
  const note = words.cancelledBy({ number, date: dayWritten(document.language, date) });
  const reason = document.reason === undefined ? [] : [words.reason({ reason: document.reason })];
  const { total: _, ...payment } = document.payment;
  return {
    document: {
      ...document,
      payment: { ...payment, means: 'none' },
      // The letter prints the reason below the title, and the e-invoice has it as a note.
      reason: [...reason, note].join('\n'),
    },
    words: {
      ...words,
      titles: Object.fromEntries(titles),
      youPay: words.cancelled,
      youReceive: words.cancelled,
      reason: ({ reason: text }) => String(text),
    },
  };
}

/** Marks the lines that no proof covers. */
function markUnproved({ document }: Printable): BillingDocument {
  const words = pdfMessages[document.language];
  const lines = document.lines.map((line) =>
    line.source === undefined
      ? line
      : { ...line, detail: [line.detail, words.unproved].filter(Boolean).join(' · ') },
  );
  return { ...document, lines };
}

/** `given.logo` is a picture from `prepareLogo`. */
export function writePdf(given: Printable, embedded: Embedded): Promise<Uint8Array> {
  const { document, words } =
    given.cancellation === undefined
      ? { document: markUnproved(given), words: pdfMessages[given.document.language] }
      : markCancelled(markUnproved(given), given.cancellation.document);
  return drawFile({ ...given, document }, embedded, { version: NEWEST_TEMPLATE, words });
}
