// The words of a member's invoices and balance.
import { wordsOf } from '../show/language.js';

type Explained = readonly [title: string, text: string];
type Seals = Readonly<Record<'proved' | 'unproved' | 'waiting' | 'broken', Explained>>;

export const words = wordsOf({
  en: {
    title: 'Invoices',
    none: 'Your first invoice appears here once the operator has closed a month.',
    all: 'Show all invoices',
    invoice: 'Invoice',
    credit: 'Self-billing note',
    correction: 'Correction',
    forYou: 'for you',
    states: { open: 'open', overdue: 'overdue', paid: 'paid' },
    pdf: (number: string) => `Save ${number} as PDF`,
    pay: (amount: string) => `Pay ${amount}`,
    due: (date: string) => `due ${date}`,
    debit: (amount: string) => `${amount} will be collected by direct debit.`,
    returned: (amount: string) =>
      `The direct debit came back. Ask the operator how to pay ${amount}.`,
    payout: (amount: string) => `The community will transfer ${amount} to you.`,
    payee: 'Recipient',
    reference: 'Reference',
    askIban: 'Ask the operator',
    scan: 'Scan this code with your banking app.',
    balance: 'Your balance',
    topUp: 'To top up, transfer any amount with this reference. The operator credits it.',
    prepaidSeal:
      'Your browser has checked what was paid from or to your balance against the community’s ' +
      'signed record. Fees and VAT that the operator adds are not in that record.',
    seals: {
      proved: [
        'Verified',
        'Your browser has checked this amount against the community’s signed record, which ' +
          'still contains it.',
      ],
      waiting: ['Being checked', 'Your browser is still checking this invoice.'],
      unproved: [
        'Not verified',
        'Your browser got no proof for this invoice. That is normal for an old one whose meter ' +
          'values are deleted. Otherwise, ask the operator.',
      ],
      broken: [
        'Does not match',
        'This invoice does not match the community’s record, or what this browser saw earlier. ' +
          'Ask the operator before you pay.',
      ],
    } as Seals,
  },
  de: {
    title: 'Rechnungen',
    none: 'Ihre erste Rechnung erscheint hier, sobald der Betreiber einen Monat abgeschlossen hat.',
    all: 'Alle Rechnungen zeigen',
    invoice: 'Rechnung',
    credit: 'Gutschrift',
    correction: 'Korrektur',
    forYou: 'für Sie',
    states: { open: 'offen', overdue: 'überfällig', paid: 'bezahlt' },
    pdf: (number) => `${number} als PDF speichern`,
    pay: (amount) => `${amount} zahlen`,
    due: (date) => `fällig am ${date}`,
    debit: (amount) => `${amount} werden per Lastschrift eingezogen.`,
    returned: (amount) =>
      `Die Lastschrift kam zurück. Fragen Sie den Betreiber, wie Sie ${amount} zahlen.`,
    payout: (amount) => `Die Gemeinschaft überweist Ihnen ${amount}.`,
    payee: 'Empfänger',
    reference: 'Referenz',
    askIban: 'Fragen Sie den Betreiber',
    scan: 'Scannen Sie diesen Code mit Ihrer Banking-App.',
    balance: 'Ihr Guthaben',
    topUp:
      'Zum Aufladen überweisen Sie einen beliebigen Betrag mit dieser Referenz. Der Betreiber ' +
      'schreibt ihn gut.',
    prepaidSeal:
      'Ihr Browser hat an der signierten Aufzeichnung der Gemeinschaft geprüft, was über Ihr ' +
      'Guthaben lief. Gebühren und Steuern, die der Betreiber aufschlägt, stehen dort nicht.',
    seals: {
      proved: [
        'Geprüft',
        'Ihr Browser hat diesen Betrag an der signierten Aufzeichnung der Gemeinschaft geprüft, ' +
          'die ihn weiterhin enthält.',
      ],
      waiting: ['Wird geprüft', 'Ihr Browser prüft diese Rechnung noch.'],
      unproved: [
        'Nicht geprüft',
        'Ihr Browser hat für diese Rechnung keinen Beweis erhalten. Bei einer alten, deren ' +
          'Messwerte gelöscht sind, ist das normal. Fragen Sie sonst den Betreiber.',
      ],
      broken: [
        'Passt nicht',
        'Diese Rechnung passt nicht zur Aufzeichnung der Gemeinschaft oder zu dem, was dieser ' +
          'Browser früher gesehen hat. Fragen Sie den Betreiber, bevor Sie zahlen.',
      ],
    },
  },
  zh: {
    title: '账单',
    none: '运营者完成首次月结后，您的账单会显示在这里。',
    all: '显示全部账单',
    invoice: '账单',
    credit: '售电结算单',
    correction: '更正单',
    forYou: '应付给您',
    states: { open: '未结清', overdue: '已逾期', paid: '已结清' },
    pdf: (number) => `将 ${number} 保存为 PDF`,
    pay: (amount) => `支付 ${amount}`,
    due: (date) => `${date}到期`,
    debit: (amount) => `${amount} 将通过银行自动扣款收取。`,
    returned: (amount) => `自动扣款被退回。请询问运营者如何支付 ${amount}。`,
    payout: (amount) => `社区将向您转账 ${amount}。`,
    payee: '收款人',
    reference: '附言',
    askIban: '请询问运营者',
    scan: '请用银行应用扫描此码。',
    balance: '您的余额',
    topUp: '如需充值，请转账任意金额并填写此附言，运营者会为您入账。',
    prepaidSeal:
      '您的浏览器已对照社区的签名记录核验了通过余额收付的金额。运营者另加的费用和增值税不在该记录中。',
    seals: {
      proved: ['已核验', '您的浏览器已对照社区的签名记录核验此金额，记录中仍包含它。'],
      waiting: ['核验中', '您的浏览器仍在核验这份账单。'],
      unproved: [
        '未核验',
        '浏览器没有得到这份账单的证明。若是电表数据已删除的旧账单，这属正常；否则请询问运营者。',
      ],
      broken: ['不相符', '这份账单与社区记录或本浏览器之前看到的不符。付款前请询问运营者。'],
    },
  },
});
