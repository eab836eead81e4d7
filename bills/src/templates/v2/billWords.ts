// The text of a bill in template 2. It is released and never changes.
import type { Language } from '../v1/page.js';

export type BillWords = typeof en;
export type NoticeKind = keyof typeof enNotices;
type Notices = Readonly<Record<NoticeKind, string>>;

const en = {
  invoice: 'Invoice for shared electricity',
  correction: 'Correction of an invoice for shared electricity',
  number: 'Number',
  date: 'Date',
  member: 'Member number',
  vatId: 'VAT number',
  pay: 'You pay {community}',
  get: '{community} pays you',
  even: 'Nothing to pay',
  energy: 'You bought {bought} kWh from the community and sold {sold} kWh to it.',
  saved: 'That is {amount} better than with your supplier alone.',
  lost: 'That is {amount} worse than with your supplier alone.',
  item: 'Item',
  quantity: 'Quantity',
  price: 'Mean price',
  vat: 'VAT',
  amount: 'Amount',
  days: 'days',
  tariff: 'tariff {group} from {from}',
  net: 'Net amount',
  total: 'Total',
  signs: 'You pay positive amounts and receive negative ones.',
  plotted: 'Used above the line, generated below it, in kWh per day',
  shared: 'Shared',
  rest: 'Not shared',
  points: 'Metering points',
  factor: 'Participation',
  key: 'Allocation key',
  rank: 'rank',
  notes: 'Notes',
  checking: 'Check this bill',
  check:
    'This file contains its proofs. Check it with {command} or on the Bill page of the ' +
    "community's web UI.",
  privacy: 'It also contains your interval values. Keep it private.',
  run: 'Market {market}, run {run}, time zone {zone}, chain {chain}',
  lines: {
    bought: 'Bought from the community',
    sold: 'Sold to the community',
    'rest-bought': 'Other energy bought',
    'rest-sold': 'Other energy sold',
    fee: 'Fee',
  },
  vatOn: {
    charges: 'VAT of {rate} on charges of {net}',
    credits: 'VAT of {rate} on credits of {net}',
  },
  credits: {
    private: '',
    liable: '',
    exempt: 'No VAT is credited, because you are exempt as a small business.',
    'reverse-charge': 'Reverse charge: the community owes the VAT on the energy that you sold.',
  },
  directions: {
    consumption: 'consumption',
    generation: 'generation',
  },
  summary: {
    title: 'Summary of two documents for shared electricity',
    charges: 'Invoice',
    credits: 'Self-billing note',
    noInvoice:
      'This page adds up these two documents and is not an invoice itself. Each document ' +
      'says how it is paid.',
  },
};

const de: BillWords = {
  invoice: 'Rechnung über geteilten Strom',
  correction: 'Korrektur einer Rechnung über geteilten Strom',
  number: 'Nummer',
  date: 'Datum',
  member: 'Mitgliedsnummer',
  vatId: 'USt-IdNr.',
  pay: 'Sie zahlen an {community}',
  get: '{community} zahlt Ihnen',
  even: 'Nichts zu zahlen',
  energy: 'Sie haben {bought} kWh von der Gemeinschaft bezogen und {sold} kWh an sie geliefert.',
  saved: 'Das ist um {amount} günstiger als nur mit Ihrem Lieferanten.',
  lost: 'Das ist um {amount} ungünstiger als nur mit Ihrem Lieferanten.',
  item: 'Position',
  quantity: 'Menge',
  price: 'Mittlerer Preis',
  vat: 'USt.',
  amount: 'Betrag',
  days: 'Tage',
  tariff: 'Tarif {group} ab {from}',
  net: 'Nettobetrag',
  total: 'Gesamtbetrag',
  signs: 'Positive Beträge zahlen Sie, negative erhalten Sie.',
  plotted: 'Verbrauch über der Linie, Erzeugung darunter, in kWh pro Tag',
  shared: 'Geteilt',
  rest: 'Nicht geteilt',
  points: 'Zählpunkte',
  factor: 'Teilnahmefaktor',
  key: 'Aufteilungsschlüssel',
  rank: 'Rang',
  notes: 'Hinweise',
  checking: 'Diese Rechnung prüfen',
  check:
    'Diese Datei enthält ihre Nachweise. Prüfen Sie sie mit {command} oder auf der Seite ' +
    '„Rechnung“ der Gemeinschaft.',
  privacy: 'Sie enthält auch Ihre Messwerte. Geben Sie sie nicht weiter.',
  run: 'Markt {market}, Abrechnungslauf {run}, Zeitzone {zone}, Kette {chain}',
  lines: {
    bought: 'Bezug von der Gemeinschaft',
    sold: 'Lieferung an die Gemeinschaft',
    'rest-bought': 'Restbezug',
    'rest-sold': 'Überschuss',
    fee: 'Gebühr',
  },
  vatOn: {
    charges: '{rate} USt. auf Entgelte von {net}',
    credits: '{rate} USt. auf Gutschriften von {net}',
  },
  credits: {
    private: '',
    liable: '',
    exempt: 'Gutschrift ohne Umsatzsteuer, da Sie als Kleinunternehmer befreit sind.',
    'reverse-charge': 'Für Ihre Lieferung gilt die Steuerschuldnerschaft des Leistungsempfängers.',
  },
  directions: {
    consumption: 'Verbrauch',
    generation: 'Erzeugung',
  },
  summary: {
    title: 'Übersicht über zwei Belege für geteilten Strom',
    charges: 'Rechnung',
    credits: 'Gutschrift',
    noInvoice:
      'Diese Seite fasst die beiden Belege zusammen und ist selbst keine Rechnung. Wie ' +
      'gezahlt wird, steht auf jedem Beleg.',
  },
};

const zh: BillWords = {
  invoice: '共享电量账单',
  correction: '共享电量账单更正',
  number: '编号',
  date: '日期',
  member: '成员编号',
  vatId: '税号',
  pay: '您应向{community}支付',
  get: '{community}应向您支付',
  even: '无需付款',
  energy: '您从社区购入 {bought} kWh，向社区售出 {sold} kWh。',
  saved: '比只通过您的供电商节省 {amount}。',
  lost: '比只通过您的供电商多花 {amount}。',
  item: '项目',
  quantity: '数量',
  price: '平均单价',
  vat: '增值税',
  amount: '金额',
  days: '天',
  tariff: '电价 {group}，自 {from} 起',
  net: '不含税金额',
  total: '合计',
  signs: '正数为您应付的金额，负数为您应收的金额。',
  plotted: '横线以上为用电，以下为发电，单位为每日 kWh',
  shared: '共享',
  rest: '未共享',
  points: '计量点',
  factor: '参与比例',
  key: '分配方式',
  rank: '优先级',
  notes: '说明',
  checking: '核验本账单',
  check: '本文件附有证明。可用 {command} 或在社区网页的“账单”页核验。',
  privacy: '文件还包含您的分时电量，请勿外传。',
  run: '市场 {market}，第 {run} 次结算，时区 {zone}，链 {chain}',
  lines: {
    bought: '从社区购入',
    sold: '向社区售出',
    'rest-bought': '其余购入电量',
    'rest-sold': '其余售出电量',
    fee: '费用',
  },
  vatOn: {
    charges: '应付 {net} 的增值税（{rate}）',
    credits: '应收 {net} 的增值税（{rate}）',
  },
  credits: {
    private: '',
    liable: '',
    exempt: '您作为小规模经营者免税，售电金额不含增值税。',
    'reverse-charge': '反向征收：您售出电量的增值税由社区缴纳。',
  },
  directions: {
    consumption: '用电',
    generation: '发电',
  },
  summary: {
    title: '共享电力两份单据的汇总',
    charges: '发票',
    credits: '售电结算单',
    noInvoice: '本页汇总这两份单据，本身不是发票。付款方式见各单据。',
  },
};

export const BILL_WORDS: Readonly<Record<Language, BillWords>> = { en, de, zh };

const enNotices = {
  correction:
    'This is a correction. Only its money total is checked against the chain; the values, ' +
    'shares and prices behind it are not checked.',
  shareNotChecked:
    'Share not checked: under the key "{key}" it does not follow from the public sums.',
  shareAgrees:
    'Share checked: {point} has {billed} kWh, and the key "{key}" gives {expected} kWh from ' +
    'the public sums. No interval differs by more than 1 Wh.',
  shareDiffers:
    'Share differs: {point} has {billed} kWh, but the key "{key}" gives {expected} kWh. ' +
    'Intervals that differ by more than 1 Wh: {count}, from {first}. Compare the share with ' +
    "your grid operator's figures.",
  retroactiveTariff: 'Retroactive tariff: it holds from {from}, but was published on {published}.',
  retroactiveIndex:
    'Retroactive index: prices of "{name}" were published on {published}, after they began ' +
    'to hold. They are not checked against their source.',
  partOfRun:
    '{point} is billed for {count} of the {all} days of the run. Compare the dates with your ' +
    'contract.',
  factor: '{point} takes part with {percent} % of its energy. Compare that with your contract.',
  exposed:
    'In at least {count} intervals, fewer than three members had a value on your side, so ' +
    'the public sums can reveal yours.',
  saving: 'The comparison with your supplier is not checked.',
  revised:
    'Corrects run {run}, which had billed you {before} in all and now bills {now}. Compare ' +
    'the first amount with your earlier documents.',
  firstBilled:
    'Bills you {now} for run {run} in full. Any earlier document for those days must have ' +
    'been cancelled.',
  takenOver:
    '{point} is newly billed to you from {from} to {to}. Compare the dates with your ' +
    'contract.',
  correctedIndex:
    'Corrected index: on {published}, the operator replaced published prices of "{name}" for ' +
    'days from {from} to {to}. This run uses the new ones.',
};

const deNotices: Notices = {
  correction:
    'Dies ist eine Korrektur. Nur ihr Gesamtbetrag wird gegen die Kette geprüft, nicht die ' +
    'Messwerte, Anteile und Preise dahinter.',
  shareNotChecked:
    'Anteil nicht geprüft: Beim Schlüssel „{key}“ folgt er nicht aus den öffentlichen Summen.',
  shareAgrees:
    'Anteil geprüft: {point} hat {billed} kWh, der Schlüssel „{key}“ ergibt aus den ' +
    'öffentlichen Summen {expected} kWh. Kein Intervall weicht um mehr als 1 Wh ab.',
  shareDiffers:
    'Anteil weicht ab: {point} hat {billed} kWh, der Schlüssel „{key}“ ergibt aber ' +
    '{expected} kWh. Intervalle mit mehr als 1 Wh Abweichung: {count}, ab {first}. ' +
    'Vergleichen Sie den Anteil mit den Werten Ihres Netzbetreibers.',
  retroactiveTariff:
    'Rückwirkender Tarif: Er gilt ab {from}, wurde aber erst am {published} veröffentlicht.',
  retroactiveIndex:
    'Rückwirkender Index: Preise von „{name}“ wurden erst am {published} veröffentlicht. Sie ' +
    'werden nicht mit ihrer Quelle verglichen.',
  partOfRun:
    '{point} ist für {count} der {all} Tage abgerechnet. Vergleichen Sie die Daten mit Ihrem ' +
    'Vertrag.',
  factor:
    '{point} nimmt mit {percent} % seiner Energie teil. Vergleichen Sie das mit Ihrem ' +
    'Vertrag.',
  exposed:
    'In mindestens {count} Intervallen hatten weniger als drei Mitglieder auf Ihrer Seite ' +
    'einen Wert. Die öffentlichen Summen können dort Ihren verraten.',
  saving: 'Der Vergleich mit Ihrem Lieferanten wird nicht geprüft.',
  revised:
    'Korrigiert Lauf {run}, der Ihnen bisher insgesamt {before} berechnet hat und nun {now} ' +
    'berechnet. Vergleichen Sie den ersten Betrag mit Ihren früheren Belegen.',
  firstBilled:
    'Berechnet Ihnen Lauf {run} vollständig mit {now}. Jeder frühere Beleg für diese Tage ' +
    'muss storniert sein.',
  takenOver:
    '{point} wird Ihnen von {from} bis {to} neu berechnet. Vergleichen Sie die Daten mit ' +
    'Ihrem Vertrag.',
  correctedIndex:
    'Korrigierter Index: Am {published} hat der Betreiber veröffentlichte Preise von ' +
    '„{name}“ für Tage von {from} bis {to} ersetzt. Dieser Lauf verwendet die neuen.',
};

const zhNotices: Notices = {
  correction: '这是一份更正。只有合计金额与链上记录核对；其背后的电量、份额和电价未经核验。',
  shareNotChecked: '份额未核验：在“{key}”分配方式下，无法由公开的合计推出份额。',
  shareAgrees:
    '份额已核验：{point} 为 {billed} kWh，按“{key}”由公开的合计算得 {expected} kWh。' +
    '各时段的差异均不超过 1 Wh。',
  shareDiffers:
    '份额不符：{point} 为 {billed} kWh，按“{key}”应为 {expected} kWh。自 {first} 起有 ' +
    '{count} 个时段的差异超过 1 Wh。请与电网公司的数据核对。',
  retroactiveTariff: '追溯生效的电价：自 {from} 起适用，但于 {published} 才公布。',
  retroactiveIndex: '追溯生效的指数：“{name}”的价格于 {published} 才公布，未与其来源核对。',
  partOfRun: '本次结算共 {all} 天，{point} 只计入 {count} 天。请与合同核对日期。',
  factor: '{point} 以其电量的 {percent} % 参与共享。请与合同核对。',
  exposed: '至少有 {count} 个时段，您所在一侧有电量的成员少于三个，公开的合计可能泄露您的电量。',
  saving: '与供电商的比较未经核验。',
  revised:
    '更正第 {run} 次结算：此前共向您计 {before}，现为 {now}。请将前一金额与您以前的单据比较。',
  firstBilled: '就第 {run} 次结算向您全额计 {now}。这些日期此前的任何单据都应已作废。',
  takenOver: '{point} 自 {from} 至 {to} 新计入您的名下。请与您的合同核对日期。',
  correctedIndex:
    '指数已更正：运营方于 {published} 替换了“{name}”在 {from} 至 {to} 期间已公布的价格。' +
    '本次结算使用新价格。',
};

export const NOTICES: Readonly<Record<Language, Notices>> = {
  en: enNotices,
  de: deNotices,
  zh: zhNotices,
};
