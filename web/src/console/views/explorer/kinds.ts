// What transactions, steps of the chain and movements of money are called. Each row has English,
// German and Chinese, and the compiler demands a row for every new kind.
import type { TxKind } from '../../../../../core/src/tx.js';
import type { StepName } from '../../../../../state/src/boundary/step.js';
import type { EntryType } from '../../../../../state/src/ledger/ledger.js';
import { language } from '../../../show/language.js';

type Names<Key extends string> = Readonly<Record<Key, readonly [string, string, string]>>;

const KINDS: Names<TxKind> = {
  admit: ['Admission', 'Aufnahme', '准入'],
  suspend: ['Account suspended', 'Konto gesperrt', '账户停用'],
  readmit: ['Account readmitted', 'Konto wieder zugelassen', '账户恢复'],
  enrol: ['Market joined', 'Markt beigetreten', '加入市场'],
  bindMeter: ['Meter added', 'Zähler hinzugefügt', '添加电表'],
  bindHashedMeter: ['Meter added', 'Zähler hinzugefügt', '添加电表'],
  unbindMeter: ['Meter removed', 'Zähler entfernt', '移除电表'],
  describeMeter: ['Meter described', 'Zählerangaben', '电表信息'],
  replaceMeter: ['Meter replaced', 'Zähler getauscht', '更换电表'],
  reading: ['Meter reading', 'Zählerstand', '电表读数'],
  readings: ['Meter readings', 'Zählerstände', '多块电表读数'],
  appointGateway: ['Gateway appointed', 'Gateway beauftragt', '指定网关'],
  correct: ['Reading corrected', 'Zählerstand korrigiert', '更正读数'],
  issue: ['Top-up', 'Aufladung', '充值'],
  redeem: ['Payout', 'Auszahlung', '提现'],
  transfer: ['Transfer', 'Überweisung', '转账'],
  sealBid: ['Sealed bid', 'Verdecktes Gebot', '密封报价'],
  revealBid: ['Bid revealed', 'Gebot aufgedeckt', '公开报价'],
  order: ['Order', 'Auftrag', '订单'],
  marketOrder: ['Market order', 'Marktauftrag', '市价订单'],
  mandate: ['Mandate for an aggregator', 'Vollmacht für einen Aggregator', '聚合商授权'],
  orderFor: ['Order by an aggregator', 'Auftrag eines Aggregators', '聚合商订单'],
  sealFor: ['Sealed bid by an aggregator', 'Verdecktes Gebot eines Aggregators', '聚合商密封报价'],
  revealFor: ['Bid revealed by an aggregator', 'Gebot vom Aggregator aufgedeckt', '聚合商公开报价'],
  reduce: ['Order reduced', 'Auftrag verringert', '减少订单'],
  adjust: ['Prices adjusted', 'Preise angepasst', '调整报价'],
  cancel: ['Order cancelled', 'Auftrag storniert', '撤销订单'],
  activate: ['Contracts activated', 'Verträge aktiviert', '激活合同'],
  forecast: ['Forecast', 'Prognose', '预测'],
  flex: ['Flexibility offered', 'Flexibilität angeboten', '申报灵活性'],
  auction: ['Auction result', 'Auktionsergebnis', '拍卖结果'],
  choose: ['Partners chosen', 'Partner gewählt', '选择交易方'],
  sign: ['Contracts signed', 'Verträge unterzeichnet', '签署合同'],
  confirm: ['Delivery confirmed', 'Lieferung bestätigt', '确认交付'],
  dispute: ['Delivery disputed', 'Lieferung beanstandet', '交付异议'],
  resolve: ['Dispute resolved', 'Beanstandung entschieden', '异议裁决'],
  rate: ['Rating', 'Bewertung', '评价'],
  gridData: ['Grid data', 'Netzdaten', '电网数据'],
  curtail: ['Curtailment', 'Abregelung', '限电'],
  offer: ['Offer', 'Angebot', '挂牌'],
  list: ['Contract proposed', 'Vertrag vorgeschlagen', '提交合同'],
  ballot: ['Vote on a contract', 'Stimme zu einem Vertrag', '合同表决'],
  confirmListing: ['Contract confirmed', 'Vertrag bestätigt', '确认合同'],
  offerRight: ['Resale offered', 'Weiterverkauf angeboten', '挂牌转售'],
  takeRight: ['Resale accepted', 'Weiterverkauf angenommen', '接受转售'],
  offerPoints: ['Points offered', 'Punkte angeboten', '挂牌积分'],
  takePoints: ['Points reserved', 'Punkte reserviert', '认购积分'],
  releasePoints: ['Points released', 'Punkte freigegeben', '释放积分'],
  transferCertificate: ['Certificate transferred', 'Nachweis übertragen', '转让证书'],
  retireCertificate: ['Certificate retired', 'Nachweis entwertet', '注销证书'],
  limits: ['Price limits set', 'Preisgrenzen gesetzt', '设置限价'],
  source: ['Energy source set', 'Energiequelle festgelegt', '设置能源类型'],
  greenPreference: ['Green preference set', 'Wunsch nach Grünstrom festgelegt', '设置绿电偏好'],
  nickname: ['Nickname chosen', 'Anzeigename gewählt', '设置昵称'],
  verify: ['Deliveries verified', 'Lieferungen geprüft', '核验交付'],
  volunteer: ['Verification duty set', 'Prüfdienst eingestellt', '设置核验任务'],
  attest: ['Ballot on deliveries', 'Stimme zu Lieferungen', '交付表决'],
  replaceKey: ['Key replaced', 'Schlüssel ersetzt', '更换密钥'],
  keepKey: ['Key kept', 'Schlüssel behalten', '保留密钥'],
  approve: ['Vote on a proposal', 'Stimme zu einem Antrag', '提案表决'],
  withdrawProposal: ['Proposal withdrawn', 'Antrag zurückgezogen', '撤回提案'],
  upgrade: ['Proposal: new rules', 'Antrag: neue Regeln', '提案：新规则'],
  join: ['Proposal: new validator', 'Antrag: neuer Validator', '提案：新验证节点'],
  promote: ['Proposal: new validators', 'Antrag: neue Validatoren', '提案：新增验证节点'],
  leave: ['Proposal: remove a validator', 'Antrag: Validator entfernen', '提案：移除验证节点'],
  newKey: ['Proposal: new validator key', 'Antrag: neuer Validatorschlüssel', '提案：新验证密钥'],
  reinstate: ['Proposal: reinstate a centre', 'Antrag: Zentrum wieder einsetzen', '提案：恢复中心'],
  appoint: ['Proposal: appoint a key', 'Antrag: Schlüssel einsetzen', '提案：任命密钥'],
  election: ['Proposal: elections', 'Antrag: Wahlen', '提案：记账权选举'],
  feeder: ['Proposal: define the feeder', 'Antrag: Netzstrang festlegen', '提案：定义馈线'],
  layout: ['Proposal: switch to sheets', 'Antrag: Wechsel auf sheets', '提案：改用 sheets 布局'],
  terms: ['Proposal: new prices or terms', 'Antrag: neue Konditionen', '提案：新价格或条款'],
  closeMarket: ['Proposal: close a market', 'Antrag: Markt schließen', '提案：关闭市场'],
  retry: ['Proposal: retry periods', 'Antrag: Perioden wiederholen', '提案：重试时段'],
  unwind: ['Proposal: unwind periods', 'Antrag: Perioden rückabwickeln', '提案：撤销时段'],
  beaconKey: ['Key for the draw registered', 'Schlüssel für die Auslosung', '登记抽签密钥'],
  reclaim: ['Proposer is back', 'Knoten ist zurück', '节点恢复出块'],
  evidence: ['Double signing reported', 'Doppelte Signatur gemeldet', '举报重复签名'],
  sharingTariff: ['Prices published', 'Preise veröffentlicht', '发布价格'],
  sharingIndex: ['Price index published', 'Preisindex veröffentlicht', '发布价格指数'],
  sharingPoints: ['Meter values sealed', 'Messwerte versiegelt', '封存电表数据'],
  sharingDay: ['Totals of a day', 'Summen eines Tages', '单日总量'],
  sharingInvoices: ['Invoices sealed', 'Rechnungen versiegelt', '封存账单'],
  sharingSources: ['Data files recorded', 'Datendateien vermerkt', '登记数据文件'],
  sharingRun: ['Billing run closed', 'Abrechnung abgeschlossen', '结算完成'],
};

const STEPS: Partial<Names<StepName>> = {
  settle: ['Period settled', 'Periode abgerechnet', '时段结算'],
  pay: ['Trades paid', 'Handel bezahlt', '交易付款'],
  markReading: ['Deadline for readings', 'Frist für Zählerstände', '读数截止'],
  closeOrders: ['Bidding closed', 'Gebote geschlossen', '报价截止'],
  markReveal: ['Deadline for revealing bids', 'Frist zum Aufdecken', '公开报价截止'],
  clear: ['Market cleared', 'Zuschlag erteilt', '市场出清'],
  expire: ['Old records removed', 'Alte Einträge entfernt', '清理旧记录'],
  correct: ['Bills corrected', 'Abrechnungen korrigiert', '更正账单'],
};
const OTHER_STEP = ['Step of the market', 'Schritt des Marktes', '市场步骤'] as const;

const ENTRIES: Names<EntryType> = {
  issue: KINDS.issue,
  redeem: KINDS.redeem,
  transfer: KINDS.transfer,
  grant: ['Grant', 'Prämie', '奖励积分'],
  bond: ['Deposit', 'Kaution', '保证金'],
  'bond-return': ['Deposit returned', 'Kaution zurück', '退还保证金'],
  forfeit: ['Deposit forfeited', 'Kaution verfallen', '没收保证金'],
  lock: ['Money reserved', 'Geld reserviert', '锁定资金'],
  unlock: ['Money released', 'Geld freigegeben', '释放资金'],
  energy: ['Energy between neighbours', 'Strom zwischen Nachbarn', '邻里电能'],
  'grid-purchase': ['Bought from the grid', 'Netzbezug', '电网购电'],
  'feed-in': ['Sold to the grid', 'Einspeisung', '上网售电'],
  reward: ['Reward', 'Belohnung', '奖励'],
  fine: ['Fine', 'Buße', '罚款'],
  penalty: ['Penalty', 'Vertragsstrafe', '违约金'],
  'penalty-share': ['Share of a penalty', 'Anteil an Vertragsstrafe', '违约金分成'],
  wheeling: ['Network fee', 'Netzentgelt', '过网费'],
  congestion: ['Congestion fee', 'Engpassentgelt', '阻塞费'],
  correction: ['Correction', 'Korrektur', '更正'],
  handling: ['Handling fee', 'Bearbeitungsgebühr', '手续费'],
  subsidy: ['Subsidy', 'Förderung', '补贴'],
  'arrears-paid': ['Arrears paid', 'Rückstand bezahlt', '偿还欠款'],
};

const COLUMNS = { en: 0, de: 1, zh: 2 } as const;

/** A step of the chain is written as `step:NAME`. */
export function nameKind(kind: string): string {
  const names = kind.startsWith('step:')
    ? (STEPS[kind.slice('step:'.length) as StepName] ?? OTHER_STEP)
    : KINDS[kind as TxKind];
  return names?.[COLUMNS[language.value]] ?? kind;
}

export const nameEntry = (type: string): string =>
  ENTRIES[type as EntryType]?.[COLUMNS[language.value]] ?? type;
