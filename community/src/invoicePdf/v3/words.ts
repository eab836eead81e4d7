// The text of a PDF in template 3, where it differs from template 2. It is released and never
// changes.
import type { Language } from '../../../../bills/src/templates/v1/page.js';
import type { TemplateVersion } from '../../../../bills/src/templates/versions.js';
import * as v2 from '../v2/words.js';

type Sentence<Name extends string> = (values: Readonly<Record<Name, string>>) => string;

export interface PdfWords extends v2.PdfWords {
  readonly cancelledTitle: Sentence<'title'>;
  readonly cancelledBy: Sentence<'number' | 'date'>;
  readonly unproved: string;
  readonly together: Sentence<
    'means' | 'amount' | 'date' | 'due' | 'mandate' | 'creditor' | 'reference'
  >;
}

export interface PdfTemplate {
  readonly version: TemplateVersion;
  readonly words: PdfWords;
}

const selectByMeans = (
  means: string,
  texts: Record<'debit' | 'payout' | 'other', string>,
): string => texts[means === 'debit' || means === 'payout' ? means : 'other'];

const en: PdfWords = {
  ...v2.PDF_WORDS.en,
  proof:
    'This file contains its proof and your meter values, so keep it private. To check it, drop ' +
    'it onto busbar-verify.html, a page that your community can give you.',
  cancelledTitle: ({ title }) => `${title} (cancelled)`,
  cancelledBy: ({ number, date }) =>
    `Cancelled by ${number} of ${date}. Nothing is to be paid for this document any more.`,
  unproved: 'not covered by the proof',
  together: ({ means, amount, date, due, mandate, creditor, reference }) =>
    `For the documents of ${date} in this billing run together, ` +
    selectByMeans(means, {
      debit:
        `we will collect ${amount} in one direct debit on ${due} or shortly after ` +
        `(mandate ${mandate}, creditor ID ${creditor}).`,
      payout: `we will pay you ${amount} in one transfer.`,
      other: `one transfer of ${amount} by ${due} is enough (reference ${reference}).`,
    }),
};

const de: PdfWords = {
  ...v2.PDF_WORDS.de,
  proof:
    'Diese Datei enthält Nachweis und Messwerte; geben Sie sie nicht weiter. Prüfen Sie sie mit ' +
    'der Seite busbar-verify.html, die Sie von Ihrer Gemeinschaft erhalten.',
  cancelledTitle: ({ title }) => `${title} (storniert)`,
  cancelledBy: ({ number, date }) =>
    `Storniert durch ${number} vom ${date}. Auf diesen Beleg ist nichts mehr zu zahlen.`,
  unproved: 'nicht vom Nachweis erfasst',
  together: ({ means, amount, date, due, mandate, creditor, reference }) =>
    `Für die Belege dieser Abrechnung vom ${date} zusammen ` +
    selectByMeans(means, {
      debit:
        `ziehen wir am ${due} oder kurz danach ${amount} mit einer Lastschrift ein ` +
        `(Mandat ${mandate}, Gläubiger-ID ${creditor}).`,
      payout: `überweisen wir Ihnen ${amount}.`,
      other:
        `genügt eine Überweisung von ${amount} bis zum ${due} ` +
        `(Zahlungsreferenz ${reference}).`,
    }),
};

const zh: PdfWords = {
  ...v2.PDF_WORDS.zh,
  proof:
    '本文件包含证明和您的电表数据，请勿外传。' +
    '验证方法：把它拖到 busbar-verify.html 页面上，该页面可向社区索取。',
  cancelledTitle: ({ title }) => `${title}（已冲销）`,
  cancelledBy: ({ number, date }) => `已由 ${date} 的 ${number} 冲销。本单据无需再付款。`,
  unproved: '不在证明范围内',
  together: ({ means, amount, date, due, mandate, creditor, reference }) =>
    `本次结算中${date}的单据合并支付：` +
    selectByMeans(means, {
      debit: `我们将于${due}或稍后一次扣款 ${amount}（扣款授权 ${mandate}，收款方识别码 ${creditor}）。`,
      payout: `我们将一次向您支付 ${amount}。`,
      other: `请于${due}前一次转账 ${amount}（付款参考号 ${reference}）。`,
    }),
};

export const PDF_WORDS: Readonly<Record<Language, PdfWords>> = { en, de, zh };
