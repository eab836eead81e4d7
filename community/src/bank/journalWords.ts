// The journal's column titles and kinds of rows.
import type { Language } from '../../../bills/src/statement/words.js';

const en = {
  firstColumns: ['Date', 'Kind', 'Number', 'Member', 'Name', 'VAT ID', 'Corrects', 'Currency'],
  ...{ net: 'Net', vat: 'VAT', lastColumns: ['Gross', 'Prepaid', 'Payment'] },
  categories: { E: 'exempt', AE: 'reverse charge', O: 'not taxable' },
  kinds: {
    ...{ invoice: 'Invoice', selfBilling: 'Self-billing note', correction: 'Correction' },
    ...{ bank: 'Transfer', order: 'Debit or payout', return: 'Return', charge: 'Bank charge' },
    ...{ cash: 'Cash', writeOff: 'Write-off', topup: 'Top-up', payout: 'Payout of points' },
    ...{ unmatched: 'Not matched', ignored: 'Other bank entry', offset: 'Set-off' },
    tie: 'Squaring of a tie',
  },
};

export type JournalKind = keyof typeof en.kinds;

export const JOURNAL_WORDS: Readonly<Record<Language, typeof en>> = {
  en,
  de: {
    firstColumns: ['Datum', 'Art', 'Nummer', 'Mitglied', 'Name', 'USt-ID', 'Korrigiert', 'Währung'],
    ...{ net: 'Netto', vat: 'USt', lastColumns: ['Brutto', 'Vorausbezahlt', 'Zahlung'] },
    categories: { E: 'steuerfrei', AE: 'Reverse Charge', O: 'nicht steuerbar' },
    kinds: {
      ...{ invoice: 'Rechnung', selfBilling: 'Gutschrift', correction: 'Korrektur' },
      ...{ bank: 'Überweisung', order: 'Lastschrift oder Auszahlung', return: 'Rückbuchung' },
      ...{ charge: 'Bankspesen', cash: 'Barzahlung', writeOff: 'Ausbuchung', topup: 'Aufladung' },
      ...{ payout: 'Auszahlung von Guthaben', unmatched: 'Nicht zugeordnet' },
      ignored: 'Sonstiger Umsatz',
      offset: 'Verrechnung',
      tie: 'Ausgleich einer Kuppelleitung',
    },
  },
  zh: {
    firstColumns: ['日期', '类型', '编号', '成员', '姓名', '税号', '更正对象', '币种'],
    ...{ net: '净额', vat: '增值税', lastColumns: ['总额', '已预付', '收付款'] },
    categories: { E: '免税', AE: '反向征税', O: '不征税' },
    kinds: {
      ...{ invoice: '账单', selfBilling: '自开结算单', correction: '更正单', bank: '转账' },
      ...{ order: '扣款或付款', return: '退回', charge: '银行手续费', cash: '现金' },
      ...{ writeOff: '核销', topup: '充值', payout: '余额提现', unmatched: '未匹配' },
      ignored: '其他银行流水',
      offset: '抵销',
      tie: '联络线结清',
    },
  },
};
