// A PDF in template 3, which marks cancellations and unproved lines. It is released and never
// changes.
import type { BillingDocument, Printable } from '../../../../bills/src/document/model.js';
import { dayWritten } from '../../../../bills/src/statement/dates.js';
import { limitLanguage } from '../../../../bills/src/templates/v2/page.js';
import { drawFile } from './file.js';
import type { Embedded } from '../v2/file.js';
import { PDF_WORDS, type PdfTemplate, type PdfWords } from './words.js';

/** A cancelled document keeps its amounts, but has no payment code and asks for nothing. */
function markCancelled(
  document: BillingDocument,
  { number, date }: BillingDocument,
  words: PdfWords,
): { readonly document: BillingDocument; readonly words: PdfWords } {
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
function markUnproved({ document }: Printable, words: PdfWords): BillingDocument {
  const lines = document.lines.map((line) =>
    line.source === undefined
      ? line
      : { ...line, detail: [line.detail, words.unproved].filter(Boolean).join(' · ') },
  );
  return { ...document, lines };
}

/** `given.logo` is a picture from `prepareLogo`. */
export function composePdf(
  given: Printable,
  embedded: Embedded,
  template: PdfTemplate,
): Promise<Uint8Array> {
  const marked = markUnproved(given, template.words);
  const { document, words } =
    given.cancellation === undefined
      ? { document: marked, words: template.words }
      : markCancelled(marked, given.cancellation.document, template.words);
  return drawFile({ ...given, document }, embedded, { ...template, words });
}

export const writePdf = (given: Printable, embedded: Embedded): Promise<Uint8Array> =>
  composePdf(given, embedded, {
    version: 3,
    words: PDF_WORDS[limitLanguage(given.document.language)],
  });
