// The text of a PDF in template 4, where it differs from template 3. It is released and never
// changes.
import type { Movement } from '../../../../bills/src/document/letter.js';
import type { Language } from '../../../../bills/src/templates/v1/page.js';
import type { PlanWords } from '../../../../bills/src/templates/v4/plan.js';
import { PLAN_WORDS } from '../../../../bills/src/templates/v4/words.js';
import * as v3 from '../v3/words.js';

type Sentence<Name extends string> = (values: Readonly<Record<Name, string>>) => string;

interface AccountWords
  extends Readonly<
    Record<'title' | 'previous' | 'payments' | 'run' | 'balance' | 'credit' | 'letter', string>
  > {
  readonly separate: Sentence<'number'>;
  readonly elsewhere: Sentence<'number'>;
  readonly forYou: Sentence<'name'>;
}

export interface PdfWords extends v3.PdfWords {
  readonly account: AccountWords;
  readonly movements: Readonly<Record<Movement['kind'], Sentence<'date'>>>;
  readonly plan: PlanWords;
}

export interface PdfTemplate extends v3.PdfTemplate {
  readonly words: PdfWords;
}

const en: PdfWords = {
  ...v3.PDF_WORDS.en,
  proof:
    'This file contains its proof and your meter values. Pass it to your accountant ' +
    'unchanged. Your community can give you a page that checks it.',
  account: {
    title: 'Your account',
    previous: 'Previous balance',
    payments: 'Payments',
    run: 'This billing run',
    balance: 'New balance',
    credit: 'New balance, in your favour',
    separate: ({ number }) => `Document ${number}, in its own PDF`,
    elsewhere: ({ number }) =>
      `This amount is part of your balance on ${number}, which says what is paid and when.`,
    forYou: ({ name }) => `${name}, in your favour`,
    letter: 'Your bill',
  },
  movements: {
    payment: ({ date }) => `Your payment of ${date}`,
    debit: ({ date }) => `Direct debit of ${date}`,
    payout: ({ date }) => `Our payment to you of ${date}`,
    returned: ({ date }) => `Returned by the bank on ${date}`,
    writeOff: ({ date }) => `Write-off of ${date}`,
    opening: ({ date }) => `Carried over on ${date}`,
    other: ({ date }) => `Other entry of ${date}`,
  },
  plan: PLAN_WORDS.en,
};

const de: PdfWords = {
  ...v3.PDF_WORDS.de,
  proof:
    'Diese Datei enthält Nachweis und Messwerte. Geben Sie sie unverändert an Ihre ' +
    'Buchhaltung. Eine Seite zum Prüfen erhalten Sie von Ihrer Gemeinschaft.',
  account: {
    title: 'Ihr Konto bei uns',
    previous: 'Alter Saldo',
    payments: 'Zahlungen',
    run: 'Diese Abrechnung',
    balance: 'Neuer Saldo',
    credit: 'Neuer Saldo zu Ihren Gunsten',
    separate: ({ number }) => `Beleg ${number}, in eigenem PDF`,
    elsewhere: ({ number }) =>
      `Dieser Betrag ist in Ihrem Saldo auf ${number} enthalten. Dort steht, was wann ` +
      'gezahlt wird.',
    forYou: ({ name }) => `${name}, zu Ihren Gunsten`,
    letter: 'Abrechnung',
  },
  movements: {
    payment: ({ date }) => `Ihre Zahlung vom ${date}`,
    debit: ({ date }) => `Lastschrift vom ${date}`,
    payout: ({ date }) => `Unsere Auszahlung vom ${date}`,
    returned: ({ date }) => `Von der Bank zurückgebucht am ${date}`,
    writeOff: ({ date }) => `Ausbuchung vom ${date}`,
    opening: ({ date }) => `Übertrag vom ${date}`,
    other: ({ date }) => `Sonstige Buchung vom ${date}`,
  },
  plan: PLAN_WORDS.de,
};

const zh: PdfWords = {
  ...v3.PDF_WORDS.zh,
  proof: '本文件包含证明和您的电表数据。交给会计时请保持原样。核验页面可向社区索取。',
  account: {
    title: '您的账户',
    previous: '上期余额',
    payments: '付款',
    run: '本次结算',
    balance: '本期余额',
    credit: '本期余额（您的结余）',
    separate: ({ number }) => `单据 ${number}（单独的 PDF）`,
    elsewhere: ({ number }) =>
      `此金额已计入单据 ${number} 上的账户余额，付款金额和日期以该单据为准。`,
    forYou: ({ name }) => `${name}（计入您的结余）`,
    letter: '结算单',
  },
  movements: {
    payment: ({ date }) => `您于${date}的付款`,
    debit: ({ date }) => `${date}的扣款`,
    payout: ({ date }) => `我们于${date}向您的付款`,
    returned: ({ date }) => `银行于${date}退回`,
    writeOff: ({ date }) => `${date}的核销`,
    opening: ({ date }) => `${date}的结转`,
    other: ({ date }) => `${date}的其他记账`,
  },
  plan: PLAN_WORDS.zh,
};

export const PDF_WORDS: Readonly<Record<Language, PdfWords>> = { en, de, zh };
