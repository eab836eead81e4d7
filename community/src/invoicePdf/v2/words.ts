// The text of a PDF in template 2. It is released and never changes.
import type { Language } from '../../../../bills/src/templates/v1/page.js';

type Values<Name extends string> = Readonly<Record<Name, string | number>>;

export type PdfWords = typeof en;

const en = {
  preview: 'Preview',
  previewNote: 'This is a preview, not an invoice. The amounts can still change. Do not pay it.',
  corrects: ({ date, number }: Values<'date' | 'number'>): string =>
    `Corrects ${number} of ${date}`,
  selfBilled: 'Self-billing: the community issues this document for the energy that you supplied.',
  number: 'Number',
  date: 'Date',
  period: 'Billing period',
  member: 'Member number',
  memberVatId: 'Your VAT number',
  vatId: 'VAT number',
  youPay: 'You pay',
  youReceive: 'You receive',
  nothingDue: 'Nothing to pay',
  item: 'Item',
  quantity: 'Quantity',
  price: 'Unit price',
  vat: 'VAT',
  net: 'Net',
  oneDay: 'day',
  oneMonth: 'month',
  netTotal: 'Net total',
  vatOn: ({ net, rate }: Values<'net' | 'rate'>): string => `VAT ${rate} on ${net}`,
  noVatOn: ({ net }: Values<'net'>): string => `No VAT on ${net}`,
  total: 'Total',
  prepaid: 'Settled through your balance',
  due: 'Remaining amount',
  debit: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `We will collect ${amount} from your account on ${date} or shortly after.`,
  transfer: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `Please transfer ${amount} by ${date}, quoting the reference.`,
  payout: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `We will transfer ${amount} to you by ${date}.`,
  payee: 'Payee',
  yourAccount: 'Your account',
  reference: 'Reference',
  mandate: 'Mandate',
  mandateOf: ({ date, mandate }: Values<'date' | 'mandate'>): string => `${mandate} of ${date}`,
  creditorId: 'Creditor ID',
  scan: 'Scan to pay',
  arrears: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `${amount} from earlier invoices was still open on ${date}. It is not included above.`,
  saved: ({ amount }: Values<'amount'>): string => `You saved ${amount} through the community.`,
  lost: ({ amount }: Values<'amount'>): string =>
    `Without the community, you would have been ${amount} better off.`,
  perDay: 'kWh per day',
  proof:
    'This file contains its proof and your meter values, so keep it private. To check it: ' +
    'busbar verify FILE --genesis genesis.json',
  page: ({ page, pages }: Values<'page' | 'pages'>): string => `Page ${page} of ${pages}`,
  tick: ({ day, month }: Values<'day' | 'month'>): string => `${day}/${month}`,
  cancels: ({ date, number }: Values<'date' | 'number'>): string =>
    `Cancels ${number} of ${date} in full. Nothing is to be paid for it any more.`,
  replaces: ({ date, number }: Values<'date' | 'number'>): string =>
    `Replaces ${number} of ${date}, which is cancelled. Payments made for it count towards ` +
    'your account.',
  reason: ({ reason }: Values<'reason'>): string => `Reason: ${reason}`,
  cancelled: 'Cancelled',
  offset: 'Set off within your account',
  payoutAfter: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `We will transfer ${amount} to you on ${date} or shortly after.`,
  titles: {
    invoice: 'Invoice',
    creditNote: 'Credit note',
    correction: 'Correction invoice',
    selfBilling: 'Self-billing note',
    selfBillingCorrection: 'Self-billing correction',
    cancellation: 'Cancellation',
    selfBillingCancellation: 'Self-billing (cancellation)',
  },
  units: {
    kWh: 'kWh',
    day: 'days',
    month: 'months',
    piece: '',
  },
  exemptions: {
    smallBusiness: 'Exempt from VAT under the scheme for small businesses.',
    exempt: 'Exempt from VAT.',
    reverseCharge: 'Reverse charge: the recipient of the supply owes the VAT.',
    privateSeller: 'Not subject to VAT: supplied by a private person.',
    notSubject: 'No VAT is charged.',
  },
  means: {
    debit: 'Direct debit',
    transfer: 'Bank transfer',
    payout: 'Payout',
  },
  chart: {
    import: {
      title: 'Energy that you used',
      shared: 'From the community',
      rest: 'From the grid',
    },
    export: {
      title: 'Energy that you fed in',
      shared: 'To the community',
      rest: 'To the grid',
    },
  },
};

const de: PdfWords = {
  preview: 'Vorschau',
  previewNote: 'Dies ist eine Vorschau, keine Rechnung. Die Beträge können sich noch ändern.',
  corrects: ({ date, number }: Values<'date' | 'number'>): string =>
    `Korrigiert ${number} vom ${date}`,
  selfBilled: 'Gutschrift: Die Gemeinschaft rechnet über die von Ihnen gelieferte Energie ab.',
  number: 'Nummer',
  date: 'Datum',
  period: 'Leistungszeitraum',
  member: 'Mitgliedsnummer',
  memberVatId: 'Ihre USt-IdNr.',
  vatId: 'USt-IdNr.',
  youPay: 'Sie zahlen',
  youReceive: 'Sie erhalten',
  nothingDue: 'Nichts zu zahlen',
  item: 'Position',
  quantity: 'Menge',
  price: 'Einzelpreis',
  vat: 'USt.',
  net: 'Netto',
  oneDay: 'Tag',
  oneMonth: 'Monat',
  netTotal: 'Summe netto',
  vatOn: ({ net, rate }: Values<'net' | 'rate'>): string => `${rate} USt. auf ${net}`,
  noVatOn: ({ net }: Values<'net'>): string => `Keine USt. auf ${net}`,
  total: 'Gesamtbetrag',
  prepaid: 'Über Ihr Guthaben verrechnet',
  due: 'Restbetrag',
  debit: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `Wir buchen ${amount} am ${date} oder kurz danach von Ihrem Konto ab.`,
  transfer: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `Bitte überweisen Sie ${amount} bis zum ${date} mit der Zahlungsreferenz.`,
  payout: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `Wir überweisen Ihnen ${amount} bis zum ${date}.`,
  payee: 'Empfänger',
  yourAccount: 'Ihr Konto',
  reference: 'Zahlungsreferenz',
  mandate: 'Mandatsreferenz',
  mandateOf: ({ date, mandate }: Values<'date' | 'mandate'>): string => `${mandate} vom ${date}`,
  creditorId: 'Gläubiger-ID',
  scan: 'Zahlen mit Code',
  arrears: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `Aus früheren Rechnungen waren am ${date} noch ${amount} offen (oben nicht enthalten).`,
  saved: ({ amount }: Values<'amount'>): string =>
    `Durch die Gemeinschaft haben Sie ${amount} gespart.`,
  lost: ({ amount }: Values<'amount'>): string =>
    `Ohne die Gemeinschaft wären Sie um ${amount} besser gestellt gewesen.`,
  perDay: 'kWh pro Tag',
  proof:
    'Diese Datei enthält ihren Nachweis und Ihre Messwerte. Geben Sie sie nicht weiter. ' +
    'Prüfen: busbar verify DATEI --genesis genesis.json',
  page: ({ page, pages }: Values<'page' | 'pages'>): string => `Seite ${page} von ${pages}`,
  tick: ({ day, month }: Values<'day' | 'month'>): string => `${day}.${month}.`,
  cancels: ({ date, number }: Values<'date' | 'number'>): string =>
    `Storniert ${number} vom ${date} vollständig. Darauf ist nichts mehr zu zahlen.`,
  replaces: ({ date, number }: Values<'date' | 'number'>): string =>
    `Ersetzt den stornierten Beleg ${number} vom ${date}. Zahlungen darauf werden Ihrem ` +
    'Konto angerechnet.',
  reason: ({ reason }: Values<'reason'>): string => `Grund: ${reason}`,
  cancelled: 'Storniert',
  offset: 'Auf Ihrem Konto verrechnet',
  payoutAfter: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `Wir überweisen Ihnen ${amount} am ${date} oder kurz danach.`,
  titles: {
    invoice: 'Rechnung',
    creditNote: 'Rechnungskorrektur',
    correction: 'Nachberechnung',
    selfBilling: 'Gutschrift',
    selfBillingCorrection: 'Gutschrift (Korrektur)',
    cancellation: 'Stornorechnung',
    selfBillingCancellation: 'Gutschrift (Storno)',
  },
  units: {
    kWh: 'kWh',
    day: 'Tage',
    month: 'Monate',
    piece: '',
  },
  exemptions: {
    smallBusiness: 'Umsatzsteuerfrei aufgrund der Kleinunternehmerregelung.',
    exempt: 'Umsatzsteuerfreie Leistung.',
    reverseCharge: 'Steuerschuldnerschaft des Leistungsempfängers (Reverse Charge).',
    privateSeller: 'Nicht umsatzsteuerbar: Lieferung einer Privatperson.',
    notSubject: 'Es wird keine Umsatzsteuer berechnet.',
  },
  means: {
    debit: 'Lastschrift',
    transfer: 'Überweisung',
    payout: 'Auszahlung',
  },
  chart: {
    import: {
      title: 'Ihr Bezug',
      shared: 'Aus der Gemeinschaft',
      rest: 'Aus dem Netz',
    },
    export: {
      title: 'Ihre Einspeisung',
      shared: 'An die Gemeinschaft',
      rest: 'Ins Netz',
    },
  },
};

const zh: PdfWords = {
  preview: '预览',
  previewNote: '这是预览，不是正式账单。金额仍可能变化，请勿付款。',
  corrects: ({ date, number }: Values<'date' | 'number'>): string => `更正 ${date}的单据 ${number}`,
  selfBilled: '买方开票（Self-billing）：由社区就您的供电开具。',
  number: '编号',
  date: '日期',
  period: '计费周期',
  member: '成员编号',
  memberVatId: '您的税号',
  vatId: '税号',
  youPay: '您应付',
  youReceive: '您应收',
  nothingDue: '无需付款',
  item: '项目',
  quantity: '数量',
  price: '单价',
  vat: '税率',
  net: '净额',
  oneDay: '天',
  oneMonth: '个月',
  netTotal: '不含税合计',
  vatOn: ({ net, rate }: Values<'net' | 'rate'>): string => `${net} 的增值税（${rate}）`,
  noVatOn: ({ net }: Values<'net'>): string => `${net} 不计增值税`,
  total: '总计',
  prepaid: '已通过余额结算',
  due: '剩余金额',
  debit: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `我们将于 ${date}或稍后从您的账户扣款 ${amount}，您无需操作。`,
  transfer: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `请于 ${date}前转账 ${amount}，并注明付款参考号。`,
  payout: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `我们将于 ${date}前向您转账 ${amount}。`,
  payee: '收款人',
  yourAccount: '您的账户',
  reference: '付款参考号',
  mandate: '扣款授权',
  mandateOf: ({ date, mandate }: Values<'date' | 'mandate'>): string => `${mandate}（${date}）`,
  creditorId: '收款人识别号',
  scan: '扫码付款',
  arrears: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `截至 ${date}，以往账单尚有 ${amount} 未付，未计入上述金额。`,
  saved: ({ amount }: Values<'amount'>): string => `社区为您节省了 ${amount}。`,
  lost: ({ amount }: Values<'amount'>): string => `与不参加社区相比，您多花了 ${amount}。`,
  perDay: '每日 kWh',
  proof:
    '本文件包含证明和您的电表数据，请勿外传。验证方法：busbar verify FILE --genesis ' +
    'genesis.json',
  page: ({ page, pages }: Values<'page' | 'pages'>): string => `第 ${page} 页，共 ${pages} 页`,
  tick: ({ day, month }: Values<'day' | 'month'>): string => `${month}/${day}`,
  cancels: ({ date, number }: Values<'date' | 'number'>): string =>
    `全额冲销 ${date} 的 ${number}。该单据无需再付款。`,
  replaces: ({ date, number }: Values<'date' | 'number'>): string =>
    `取代已冲销的 ${number}（${date}）。已为其支付的款项计入您的账户。`,
  reason: ({ reason }: Values<'reason'>): string => `原因：${reason}`,
  cancelled: '已冲销',
  offset: '已在您的账户内抵销',
  payoutAfter: ({ amount, date }: Values<'amount' | 'date'>): string =>
    `我们将于${date}或稍后向您转账 ${amount}。`,
  titles: {
    invoice: '账单',
    creditNote: '贷项通知单',
    correction: '更正账单',
    selfBilling: '售电结算单',
    selfBillingCorrection: '售电更正单',
    cancellation: '冲销单',
    selfBillingCancellation: '自开票（冲销）',
  },
  units: {
    kWh: 'kWh',
    day: '天',
    month: '个月',
    piece: '',
  },
  exemptions: {
    smallBusiness: '按小规模经营者规定免征增值税。',
    exempt: '免征增值税。',
    reverseCharge: '反向征收（Reverse charge）：增值税由购买方缴纳。',
    privateSeller: '个人供电，不属于增值税征收范围。',
    notSubject: '不收取增值税。',
  },
  means: {
    debit: '直接扣款',
    transfer: '银行转账',
    payout: '向您付款',
  },
  chart: {
    import: {
      title: '您的用电量',
      shared: '来自社区',
      rest: '来自电网',
    },
    export: {
      title: '您的上网电量',
      shared: '供给社区',
      rest: '送入电网',
    },
  },
};

export const PDF_WORDS: Readonly<Record<Language, PdfWords>> = { en, de, zh };
