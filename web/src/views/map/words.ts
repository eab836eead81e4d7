// The map, in each language.
import { wordsOf } from '../../show/language.js';
import type { Finding } from './load.js';

type Of<T> = (one: T) => string;
type OfTwo = (first: string, second: string) => string;

interface MapWords {
  readonly noLines: string;
  readonly periods: string;
  readonly now: string;
  readonly fullest: string;
  readonly room: string;
  readonly tight: Of<number>;
  readonly eased: string;
  readonly open: string;
  readonly noBase: string;
  readonly feeder: string;
  readonly counted: string;
  readonly root: string;
  readonly home: string;
  readonly line: OfTwo;
  readonly of: OfTwo;
  readonly outwards: string;
  readonly inwards: string;
  readonly flagged: Of<string>;
  readonly fee: Of<string>;
  readonly voided: Of<number>;
  readonly cut: Of<string>;
  readonly skipped: Of<number>;
  readonly hidden: Of<string>;
  readonly heads: readonly string[];
  readonly check: string;
  readonly checkPairs: string;
  readonly checkBids: string;
  readonly round: Of<string>;
  readonly passed: (count: number, kWh: string) => string;
  readonly left: Of<number>;
  readonly couldNot: { readonly sell: string; readonly buy: string };
  readonly curtailment: string;
  readonly cuts: OfTwo;
  readonly rest: OfTwo;
  readonly fit: Of<string>;
  readonly silent: OfTwo;
  readonly misfit: string;
  readonly drewMore: OfTwo;
  readonly drewLess: OfTwo;
  readonly unexplained: string;
  readonly meterOf: Of<string>;
  readonly feederMeter: string;
  readonly suspect: OfTwo;
  readonly mistakes: Readonly<Record<Finding['suspects'][number]['mistake'], string>>;
}

const en: MapWords = {
  noLines: 'No market here checks trades against the capacity of power lines',
  periods: 'Delivery period',
  now: 'Now',
  fullest: '{} of the busiest line’s capacity is used',
  room: 'All lines have spare capacity.',
  tight: (n) => `Capacity is tight on ${n === 1 ? 'one line' : `${n} lines`}.`,
  eased: 'The grid operator has curtailed contracts to keep capacity free.',
  open: 'Trading for this period is not over yet.',
  noBase: 'Only trades are shown: the node no longer stores the other flows of that period.',
  feeder: 'From the grid to our homes',
  counted:
    'The flows include trades between neighbours and the load that the grid operator has ' +
    'announced.',
  root: 'connection to the grid',
  home: 'Your home',
  line: (id, from) => `Line ${id} from ${from}`,
  of: (flow, capacity) => `${flow} of ${capacity}`,
  outwards: 'away from the grid',
  inwards: 'towards the grid',
  flagged: (kWh) => `Congested: ${kWh} requested`,
  fee: (price) => `fee up to ${price} per kWh`,
  voided: (n) => `${n} ${n === 1 ? 'pair' : 'pairs'} cancelled`,
  cut: (kWh) => `${kWh} curtailed`,
  skipped: (n) => `${n} more upstream`,
  hidden: (n) => `Lines with more spare capacity appear only in the table: ${n}.`,
  heads: [
    'Line',
    'From',
    'To',
    'Flow',
    'Capacity',
    'Requested',
    'Fee',
    'Cancelled pairs',
    'Curtailed',
  ],
  check: 'Trades that the lines could not carry',
  checkPairs:
    'A matched pair of bids that would overload a line is cancelled at no cost. Both bids go ' +
    'into the next round, and after the last round to the grid.',
  checkBids:
    'A matched pair of bids that would overload a line is skipped. The remaining energy is ' +
    'traded with the grid.',
  round: (n) => `Round ${n}`,
  passed: (n, kWh) => `${n} passed (${kWh})`,
  left: (n) => `${n} ${n === 1 ? 'bid' : 'bids'} held back`,
  couldNot: { sell: 'Could not sell:', buy: 'Could not buy:' },
  curtailment: 'Curtailed by the grid operator',
  cuts: (kWh, back) =>
    `Signed contracts were cut by ${kWh} to protect a line. Their buyers were refunded ` +
    `${back}, and nobody’s reputation suffers.`,
  rest: (kWh, back) => `${kWh} left, ${back} refunded`,
  fit: (time) => `Up to ${time}, the homes’ meters add up to the feeder’s meter.`,
  silent: (time, n) =>
    `The period until ${time} could not be checked. Meters without a reading: ${n}.`,
  misfit: 'The meters do not add up',
  drewMore: (time, kWh) =>
    `In the period until ${time} the feeder drew ${kWh} more than its homes.`,
  drewLess: (time, kWh) =>
    `In the period until ${time} the feeder drew ${kWh} less than its homes.`,
  unexplained: 'No single meter explains it. Is every home a member?',
  meterOf: (home) => `The meter of ${home}`,
  feederMeter: 'The meter of the feeder',
  suspect: (meter, mistake) => `${meter} may ${mistake}.`,
  mistakes: {
    reversed: 'be connected the wrong way round',
    'too high': 'count 1,000 times too much',
    'too low': 'count 1,000 times too little',
  },
};

const zh: MapWords = {
  noLines: '这里没有市场按线路容量检查交易',
  periods: '交付时段',
  now: '现在',
  fullest: '{} 是最满线路的占用率',
  room: '所有线路都有余量。',
  tight: (n) => `${n} 条线路余量不足。`,
  eased: '电网公司已削减合同，以留出余量。',
  open: '本时段的交易尚未结束。',
  noBase: '仅显示交易：节点已不再保存当时的其他潮流。',
  feeder: '从电网到各家',
  counted: '计入的是邻居之间的交易，以及电网公司公布的潮流。',
  root: '电网接入点',
  home: '您家',
  line: (id, from) => `线路 ${id}，起自 ${from}`,
  of: (flow, capacity) => `${flow}，容量 ${capacity}`,
  outwards: '流向用户',
  inwards: '流向电网',
  flagged: (kWh) => `已预警：需求 ${kWh}`,
  fee: (price) => `阻塞费最高每 kWh ${price}`,
  voided: (n) => `${n} 对作废`,
  cut: (kWh) => `削减 ${kWh}`,
  skipped: (n) => `此前还有 ${n} 条`,
  hidden: (n) => `另有 ${n} 条余量较大的线路，见表格。`,
  heads: ['线路', '起点', '终点', '潮流', '容量', '需求', '阻塞费', '作废配对', '削减'],
  check: '线路未能承载的交易',
  checkPairs: '线路容不下的配对作废，不产生费用。双方的出价进入下一轮，最后一轮之后交给电网。',
  checkBids: '线路容不下的配对会被跳过，剩余电量交给电网。',
  round: (n) => `第 ${n} 轮`,
  passed: (n, kWh) => `${n} 对通过（${kWh}）`,
  left: (n) => `${n} 个出价受限`,
  couldNot: { sell: '未能售出：', buy: '未能买入：' },
  curtailment: '电网公司的削减',
  cuts: (kWh, back) => `为保护线路，已签合同共削减 ${kWh}。买方收回 ${back}，信誉均不受影响。`,
  rest: (kWh, back) => `剩余 ${kWh}，退回 ${back}`,
  fit: (time) => `截至 ${time}，各家电表之和与馈线总表相符。`,
  silent: (time, n) => `截至 ${time} 的时段无法核对：${n} 块电表没有读数。`,
  misfit: '电表对不上',
  drewMore: (time, kWh) => `截至 ${time} 的时段，馈线总表比各家之和多 ${kWh}。`,
  drewLess: (time, kWh) => `截至 ${time} 的时段，馈线总表比各家之和少 ${kWh}。`,
  unexplained: '任何单块电表都解释不了。是否每户都已加入？',
  meterOf: (home) => `${home} 的电表`,
  feederMeter: '馈线总表',
  suspect: (meter, mistake) => `${meter}可能${mistake}。`,
  mistakes: { reversed: '接反了', 'too high': '多计了 1000 倍', 'too low': '只计了千分之一' },
};

const de: MapWords = {
  noLines: 'Kein Markt hier prüft den Handel an Leitungen',
  periods: 'Lieferzeit',
  now: 'Jetzt',
  fullest: '{} der vollsten Leitung sind belegt',
  room: 'Alle Leitungen haben Platz.',
  tight: (n) => `Auf ${n === 1 ? 'einer Leitung' : `${n} Leitungen`} wird es eng.`,
  eased: 'Der Netzbetreiber hat Verträge gekürzt, um Platz frei zu halten.',
  open: 'Für diese Zeit wird noch gehandelt.',
  noBase: 'Nur der Handel ist zu sehen: Was sonst floss, weiß der Knoten nicht mehr.',
  feeder: 'Vom Netz zu unseren Häusern',
  counted: 'Gezählt wird der Handel unter Nachbarn, und was der Netzbetreiber angekündigt hat.',
  root: 'Anschluss ans Netz',
  home: 'Ihr Haus',
  line: (id, from) => `Leitung ${id} ab ${from}`,
  of: (flow, capacity) => `${flow} von ${capacity}`,
  outwards: 'vom Netz weg',
  inwards: 'zum Netz hin',
  flagged: (kWh) => `Engpass: ${kWh} gewünscht`,
  fee: (price) => `Gebühr bis ${price} je kWh`,
  voided: (n) => `${n} ${n === 1 ? 'Paar' : 'Paare'} verworfen`,
  cut: (kWh) => `${kWh} gekürzt`,
  skipped: (n) => `${n} weitere davor`,
  hidden: (n) => `Leitungen mit mehr Platz stehen nur in der Tabelle: ${n}.`,
  heads: [
    'Leitung',
    'Von',
    'Nach',
    'Fluss',
    'Grenze',
    'Gewünscht',
    'Gebühr',
    'Verworfen',
    'Gekürzt',
  ],
  check: 'Was die Leitungen nicht trugen',
  checkPairs:
    'Ein Paar, für das eine Leitung keinen Platz hat, wird verworfen und kostet nichts. Beide ' +
    'Gebote gehen in die nächste Runde, nach der letzten ans Netz.',
  checkBids:
    'Ein Paar, für das eine Leitung keinen Platz hat, wird übergangen. Der Rest geht ans Netz.',
  round: (n) => `Runde ${n}`,
  passed: (n, kWh) => `${n} zugelassen (${kWh})`,
  left: (n) => `${n} ${n === 1 ? 'Gebot' : 'Gebote'} gebremst`,
  couldNot: { sell: 'Nicht verkauft:', buy: 'Nicht gekauft:' },
  curtailment: 'Vom Netzbetreiber gekürzt',
  cuts: (kWh, back) =>
    `Zum Schutz einer Leitung wurden unterschriebene Verträge um ${kWh} gekürzt. Die Käufer ` +
    `bekamen ${back} zurück, und niemandes Ruf leidet.`,
  rest: (kWh, back) => `${kWh} bleiben, ${back} zurück`,
  fit: (time) => `Bis ${time} passen die Zähler der Häuser zum Zähler des Strangs.`,
  silent: (time, n) => `Die Zeit bis ${time} ließ sich nicht prüfen. Stumme Zähler: ${n}.`,
  misfit: 'Die Zähler passen nicht zusammen',
  drewMore: (time, kWh) => `In der Zeit bis ${time} bezog der Strang ${kWh} mehr als die Häuser.`,
  drewLess: (time, kWh) =>
    `In der Zeit bis ${time} bezog der Strang ${kWh} weniger als die Häuser.`,
  unexplained: 'Kein einzelner Zähler erklärt das. Sind alle Häuser Mitglied?',
  meterOf: (home) => `Der Zähler von ${home}`,
  feederMeter: 'Der Zähler des Strangs',
  suspect: (meter, mistake) => `${meter} ${mistake}.`,
  mistakes: {
    reversed: 'ist vielleicht verkehrt herum angeschlossen',
    'too high': 'zählt vielleicht das Tausendfache',
    'too low': 'zählt vielleicht nur ein Tausendstel',
  },
};

export const mapWords = wordsOf({ en, zh, de });
