// The labels by which `busbar verify` finds the amounts in the text of a PDF in template 1. It is
// released and never changes.
import type { Language } from './page.js';

export type PdfLabels = Readonly<Record<'total' | 'youPay' | 'youReceive' | 'nothingDue', string>>;

export const PDF_LABELS: Readonly<Record<Language, PdfLabels>> = {
  en: {
    total: 'Total',
    youPay: 'You pay',
    youReceive: 'You receive',
    nothingDue: 'Nothing to pay',
  },
  de: {
    total: 'Gesamtbetrag',
    youPay: 'Sie zahlen',
    youReceive: 'Sie erhalten',
    nothingDue: 'Nichts zu zahlen',
  },
  zh: { total: '总计', youPay: '您应付', youReceive: '您应收', nothingDue: '无需付款' },
};
