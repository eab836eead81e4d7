// The words that the list of members, a member's page and their forms share.
import { wordsOf } from '../../../show/language.js';

export const memberWords = wordsOf({
  en: {
    states: {
      ...{ active: 'Active', movedOut: 'Moved out', notJoined: 'Not yet joined' },
      ...{ noMeter: 'No meter', noData: 'No data', silent: 'Meter silent' },
      ...{ neverReported: 'Meter never reported', suspended: 'Suspended' },
    },
    fields: {
      ...{ number: 'Member number', name: 'Name', firstName: 'First name', company: 'Company' },
      ...{ address: 'Address', houseNumber: 'House number', postcode: 'Postcode', city: 'City' },
      ...{ country: 'Country', mail: 'Email', iban: 'IBAN', mandate: 'Mandate reference' },
      ...{ mandateDate: 'Mandate signed on', vat: 'VAT status', vatId: 'VAT number' },
      ...{ group: 'Price group', account: 'Account', language: 'Language' },
      ...{ point: 'Metering point', points: 'Metering points', direction: 'Direction' },
      ...{ consumptionPoint: 'Point of consumption', generationPoint: 'Point of generation' },
      ...{ from: 'First day', to: 'Last day', factor: 'Participation, %' },
      ...{ fraction: 'Fixed share, %', rank: 'Rank' },
    },
    vat: {
      ...{ private: 'Private person', exempt: 'Small business, exempt' },
      ...{ liable: 'Liable for VAT', 'reverse-charge': 'Reverse charge' },
    },
    directions: { consumption: 'Consumption', generation: 'Generation' },
    ...{ members: 'Members', save: 'Save', unnamed: 'Household without a name' },
    ...{ balance: 'Balance', lastBill: 'Last invoice', meter: 'Meter', settled: 'Settled' },
    owes: (amount: string) => `owes ${amount}`,
    gets: (amount: string) => `gets ${amount}`,
    credit: (amount: string) => `${amount} credit`,
  },
  de: {
    states: {
      ...{ active: 'Aktiv', movedOut: 'Ausgezogen', notJoined: 'Noch nicht dabei' },
      ...{ noMeter: 'Kein Zähler', noData: 'Keine Daten', silent: 'Zähler stumm' },
      ...{ neverReported: 'Zähler nie gemeldet', suspended: 'Gesperrt' },
    },
    fields: {
      ...{ number: 'Mitgliedsnummer', name: 'Name', firstName: 'Vorname', company: 'Firma' },
      ...{ address: 'Anschrift', houseNumber: 'Hausnummer', postcode: 'PLZ', city: 'Ort' },
      ...{ country: 'Land', mail: 'E-Mail', iban: 'IBAN', mandate: 'Mandatsreferenz' },
      ...{ mandateDate: 'Mandat erteilt am', vat: 'Umsatzsteuer', vatId: 'UID-Nummer' },
      ...{ group: 'Preisgruppe', account: 'Konto', language: 'Sprache' },
      ...{ point: 'Zählpunkt', points: 'Zählpunkte', direction: 'Richtung' },
      ...{ consumptionPoint: 'Zählpunkt Verbrauch', generationPoint: 'Zählpunkt Erzeugung' },
      ...{ from: 'Erster Tag', to: 'Letzter Tag', factor: 'Teilnahme, %' },
      ...{ fraction: 'Fester Anteil, %', rank: 'Rang' },
    },
    vat: {
      ...{ private: 'Privatperson', exempt: 'Kleinunternehmen, befreit' },
      ...{ liable: 'Umsatzsteuerpflichtig', 'reverse-charge': 'Reverse Charge' },
    },
    directions: { consumption: 'Verbrauch', generation: 'Erzeugung' },
    ...{ members: 'Mitglieder', save: 'Speichern', unnamed: 'Haushalt ohne Namen' },
    ...{ balance: 'Saldo', lastBill: 'Letzte Rechnung', meter: 'Zähler', settled: 'Ausgeglichen' },
    owes: (amount) => `schuldet ${amount}`,
    gets: (amount) => `erhält ${amount}`,
    credit: (amount) => `${amount} Gutschrift`,
  },
  zh: {
    states: {
      ...{ active: '正常', movedOut: '已迁出', notJoined: '尚未加入' },
      ...{ noMeter: '无电表', noData: '无数据', silent: '电表失联' },
      ...{ neverReported: '电表从未上报', suspended: '已暂停' },
    },
    fields: {
      ...{ number: '成员编号', name: '姓名', firstName: '名', company: '公司' },
      ...{ address: '地址', houseNumber: '门牌号', postcode: '邮编', city: '城市' },
      ...{ country: '国家', mail: '电子邮箱', iban: 'IBAN', mandate: '扣款授权编号' },
      ...{ mandateDate: '授权签署日期', vat: '增值税身份', vatId: '增值税号' },
      ...{ group: '价格组', account: '账户', language: '语言' },
      ...{ point: '计量点', points: '计量点', direction: '方向' },
      ...{ consumptionPoint: '用电计量点', generationPoint: '发电计量点' },
      ...{ from: '起始日', to: '截止日', factor: '参与比例（%）' },
      ...{ fraction: '固定份额（%）', rank: '优先级' },
    },
    vat: {
      ...{ private: '个人', exempt: '小微企业（免税）' },
      ...{ liable: '增值税纳税人', 'reverse-charge': '反向征收' },
    },
    directions: { consumption: '用电', generation: '发电' },
    ...{ members: '成员', save: '保存', unnamed: '未命名住户' },
    ...{ balance: '余额', lastBill: '最近账单', meter: '电表', settled: '已结清' },
    owes: (amount) => `应付 ${amount}`,
    gets: (amount) => `应得 ${amount}`,
    credit: (amount) => `贷记 ${amount}`,
  },
});
