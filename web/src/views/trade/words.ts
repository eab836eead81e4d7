// The story of a delivery period, in each language.
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';
import type { StepName } from './steps.js';

interface TradeWords {
  readonly title: (day: string, from: string, to: string) => string;
  readonly better: string;
  readonly worse: string;
  readonly same: string;
  readonly open: string;
  readonly nothing: string;
  readonly steps: string;
  readonly block: (height: string) => string;
  readonly step: Readonly<Record<StepName, string>>;
  readonly about: Readonly<Partial<Record<StepName, string>>>;
  readonly deposit: string;
  readonly held: string;
  readonly free: string;
  readonly soldTo: string;
  readonly boughtFrom: string;
  readonly taken: string;
  readonly given: string;
  readonly gridCharge: string;
  readonly gridCredit: string;
  readonly neighbours: string;
  readonly regions: string;
  readonly tieBought: (tie: string) => string;
  readonly tieSold: (tie: string) => string;
  readonly reward: string;
  readonly fine: string;
  readonly penalty: string;
  readonly penaltyShare: string;
  readonly fees: string;
  readonly sum: string;
  readonly gridOnly: string;
  /** In place of the comparison, where the node no longer has the prices of the period. */
  readonly pricesUnknown: string;
  readonly substitute: string;
  readonly corrected: string;
}

const tradingWords = wordsOf<TradeWords>({
  en: {
    title: (day, from, to) => `${day}, ${from} to ${to}`,
    better: '{} better than with the grid alone',
    worse: '{} worse than with the grid alone',
    same: 'The same as with the grid alone',
    open: 'Not settled yet',
    nothing: 'Nothing happened in this period.',
    steps: 'What happened',
    block: (height) => `Block ${height}`,
    step: {
      sealed: 'Bid sealed',
      opened: 'Bid revealed',
      ordered: 'Order placed',
      withdrawn: 'Bid cancelled',
      traded: 'Traded',
      notTraded: 'No match',
      contract: 'Contract',
      tieLocked: 'Purchase from another region requested',
      tieTraded: 'Traded with another region',
      tieRefunded: 'Purchase from another region cancelled',
      refused: 'Refused',
      lost: 'Bond lost',
      read: 'Meter read',
      paid: 'Paid',
      settled: 'Settled',
      corrected: 'Settled again',
    },
    about: {
      sealed:
        'Nobody could see the price or the amount. A bond was locked to ensure that the bid ' +
        'is revealed.',
      opened: 'The bond was returned.',
      notTraded:
        'No neighbour was left to trade at that price, so the energy is traded with the grid.',
      lost: 'The bid was not revealed in time, so its bond went to the community.',
      corrected: 'A reading or a proof from another region came late, or a reading was corrected.',
    },
    deposit: 'Bond',
    held: 'Locked until settlement',
    free: 'Released',
    soldTo: 'Sold to',
    boughtFrom: 'Bought from',
    taken: 'Total imported',
    given: 'Total exported',
    gridCharge: 'From the grid',
    gridCredit: 'To the grid',
    neighbours: 'With neighbours',
    regions: 'With other regions',
    tieBought: (tie) => `Bought over the tie ${tie}`,
    tieSold: (tie) => `Sold over the tie ${tie}`,
    reward: 'Reward for a good forecast',
    fine: 'Fine for a bad forecast',
    penalty: 'Penalty for undelivered energy',
    penaltyShare: 'Share of others’ penalties',
    fees: 'Fees',
    sum: 'Total',
    gridOnly: 'With the grid alone',
    pricesUnknown: 'Settled. This node no longer stores the grid’s prices for that period.',
    substitute: 'The meter sent no reading, so an estimate is billed until the reading arrives.',
    corrected: 'The reading came late or was corrected: these are the corrected figures.',
  },
  zh: {
    title: (day, from, to) => `${day} ${from}–${to}`,
    better: '比只用电网划算 {}',
    worse: '比只用电网多花 {}',
    same: '与只用电网相同',
    open: '尚未结算',
    nothing: '这段时间没有发生什么。',
    steps: '经过',
    block: (height) => `区块 ${height}`,
    step: {
      sealed: '密封出价',
      opened: '公开出价',
      ordered: '下单',
      withdrawn: '撤回出价',
      traded: '成交',
      notTraded: '没有成交',
      contract: '合同',
      tieLocked: '已请求从其他区域购电',
      tieTraded: '与其他区域成交',
      tieRefunded: '从其他区域购电已取消',
      refused: '无法进行',
      lost: '押金损失',
      read: '读取电表',
      paid: '付款',
      settled: '结算',
      corrected: '重新结算',
    },
    about: {
      sealed: '没有人能看到价格和数量。为保证出价会公开，暂扣一笔押金。',
      opened: '押金已退回。',
      notTraded: '这个价格没有找到邻居，由电网承担。',
      lost: '出价没有及时公开，押金归社区。',
      corrected: '读数迟到或被更正，或其他区域的证明迟到。',
    },
    deposit: '押金',
    held: '结算前占用',
    free: '已释放',
    soldTo: '卖给',
    boughtFrom: '购自',
    taken: '累计流入家中',
    given: '累计流出家中',
    gridCharge: '来自电网',
    gridCredit: '送往电网',
    neighbours: '与邻居',
    regions: '与其他区域',
    tieBought: (tie) => `经联络线 ${tie} 购电`,
    tieSold: (tie) => `经联络线 ${tie} 售电`,
    reward: '预测准确的奖励',
    fine: '预测不准的罚款',
    penalty: '缺少电量的罚金',
    penaltyShare: '他人缺电的补偿',
    fees: '费用',
    sum: '合计',
    gridOnly: '只用电网',
    pricesUnknown: '已结算。此节点已不再保存当时的电网价格。',
    substitute: '电表没有信号：读数到来之前按估计计算。',
    corrected: '读数迟到或经过更正：这里是更正后的数字。',
  },
  de: {
    title: (day, from, to) => `${day}, ${from} bis ${to}`,
    better: '{} besser als nur mit dem Netz',
    worse: '{} schlechter als nur mit dem Netz',
    same: 'Genauso wie nur mit dem Netz',
    open: 'Noch nicht abgerechnet',
    nothing: 'In dieser Zeit ist hier nichts geschehen.',
    steps: 'Wie es dazu kam',
    block: (height) => `Block ${height}`,
    step: {
      sealed: 'Gebot versiegelt',
      opened: 'Gebot geöffnet',
      ordered: 'Auftrag gegeben',
      withdrawn: 'Gebot zurückgenommen',
      traded: 'Gehandelt',
      notTraded: 'Niemand gefunden',
      contract: 'Vertrag',
      tieLocked: 'Kauf aus einer anderen Region angefragt',
      tieTraded: 'Mit einer anderen Region gehandelt',
      tieRefunded: 'Kauf aus einer anderen Region aufgehoben',
      refused: 'Nicht möglich',
      lost: 'Pfand verloren',
      read: 'Zähler gelesen',
      paid: 'Bezahlt',
      settled: 'Abgerechnet',
      corrected: 'Neu abgerechnet',
    },
    about: {
      sealed:
        'Niemand konnte Preis oder Menge sehen. Ein Pfand sorgt dafür, dass das Gebot auch ' +
        'geöffnet wird.',
      opened: 'Das Pfand kam zurück.',
      notTraded: 'Zu diesem Preis blieb kein Nachbar übrig. Das Netz springt ein.',
      lost: 'Das Gebot wurde nicht rechtzeitig geöffnet: Das Pfand ging an die Gemeinschaft.',
      corrected:
        'Ein Zählerstand kam spät oder wurde berichtigt, oder ein Nachweis aus einer anderen ' +
        'Region kam spät.',
    },
    deposit: 'Pfand',
    held: 'Gebunden bis zur Abrechnung',
    free: 'Wieder frei',
    soldTo: 'Verkauft an',
    boughtFrom: 'Gekauft von',
    taken: 'Ins Haus, insgesamt',
    given: 'Aus dem Haus, insgesamt',
    gridCharge: 'Aus dem Netz',
    gridCredit: 'Ins Netz',
    neighbours: 'Mit Nachbarn',
    regions: 'Mit anderen Regionen',
    tieBought: (tie) => `Über die Kuppelleitung ${tie} gekauft`,
    tieSold: (tie) => `Über die Kuppelleitung ${tie} verkauft`,
    reward: 'Für eine gute Vorhersage',
    fine: 'Für eine schlechte Vorhersage',
    penalty: 'Für fehlenden Strom',
    penaltyShare: 'Von anderen, für fehlenden Strom',
    fees: 'Gebühren',
    sum: 'Zusammen',
    gridOnly: 'Nur mit dem Netz',
    pricesUnknown: 'Abgerechnet. Dieser Knoten kennt die damaligen Netzpreise nicht mehr.',
    substitute: 'Der Zähler schwieg: Bis sein Stand kommt, zählt eine Schätzung.',
    corrected: 'Der Stand kam spät oder wurde berichtigt: Dies sind die berichtigten Zahlen.',
  },
});

export const tradeWords = withoutTrading(tradingWords, {
  en: {
    soldTo: 'Given to',
    boughtFrom: 'Received from',
  },
  zh: {
    soldTo: '供给',
    boughtFrom: '来自',
  },
  de: {
    soldTo: 'Abgegeben an',
    boughtFrom: 'Bezogen von',
  },
});
