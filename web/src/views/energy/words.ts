// What the view of one's own energy says, in each language.
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';
import type { Quality } from './quality.js';

interface EnergyWords {
  readonly title: string;
  readonly free: string;
  readonly needed: string;
  readonly promised: string;
  readonly settled: string;
  readonly learning: string;
  readonly learningText: string;
  readonly until: (time: string) => string;
  readonly over: string;
  readonly need: string;
  readonly overParts: readonly [string, string, string];
  readonly needParts: readonly [string, string, string];
  readonly coming: string;
  readonly onSale: (kWh: string, price: string) => string;
  readonly asked: (kWh: string, price: string) => string;
  readonly sells: (kWh: string, price: string) => string;
  readonly buys: (kWh: string, price: string) => string;
  readonly past: string;
  readonly sold: (kWh: string, price: string) => string;
  readonly bought: (kWh: string, price: string) => string;
  readonly notCounted: string;
  readonly short: (kWh: string) => string;
  readonly penalty: (amount: string) => string;
  readonly secondHand: string;
  readonly soldOn: string;
  readonly rightOnSale: (kWh: string, price: string) => string;
  readonly more: string;
  readonly forecast: string;
  readonly offBy: (kWh: string, minutes: string) => string;
  readonly lines: string;
  readonly expected: string;
  readonly counted: string;
  readonly hour: string;
  readonly meter: string;
  readonly allCounted: (count: string) => string;
  readonly someCounted: (counted: string, count: string) => string;
  readonly quality: Readonly<Record<Exclude<Quality, 'counted'>, string>>;
  readonly to: (time: string) => string;
  readonly cost: (amount: string) => string;
  readonly withFines: (amount: string) => string;
  readonly cameBack: (amount: string) => string;
  readonly paidLater: (amount: string) => string;
  readonly creditLost: (points: string) => string;
  readonly signedAtHome: string;
  readonly origin: string;
  readonly made: (kWh: string) => string;
  readonly still: (kWh: string) => string;
  readonly held: (kWh: string) => string;
  readonly certificate: (serial: string) => string;
  readonly retired: string;
  readonly from: (meters: string, first: string, last: string) => string;
  readonly ownMeter: string;
  readonly points: string;
  readonly available: string;
  readonly locked: string;
  readonly offered: string;
  readonly taken: string;
  readonly pointsAbout: string;
}

const tradingWords = wordsOf<EnergyWords>({
  en: {
    title: 'Your contracts and your meter',
    free: '{} of your surplus is still unsold',
    needed: 'Your home still needs {}',
    promised: '{} All your surplus is sold or on sale',
    settled: 'No surplus and no demand',
    learning: 'Your home is learning your daily pattern',
    learningText: 'In a few hours it can forecast your surplus.',
    until: (time) => `Until ${time}, according to your home’s forecast.`,
    over: 'Your expected surplus',
    need: 'Your expected demand',
    overParts: ['Sold to neighbours', 'On sale', 'Unsold'],
    needParts: ['Bought from neighbours', 'Asked for', 'Open'],
    coming: 'Agreed or still open',
    onSale: (kWh, at) => `On sale: ${kWh} at ${at} or more`,
    asked: (kWh, at) => `Asked for: ${kWh} at ${at} or less`,
    sells: (kWh, at) => `You sell ${kWh} at ${at}`,
    buys: (kWh, at) => `You buy ${kWh} at ${at}`,
    past: 'Earlier contracts',
    sold: (kWh, at) => `Sold ${kWh} at ${at}`,
    bought: (kWh, at) => `Bought ${kWh} at ${at}`,
    notCounted: 'waiting for meter readings',
    short: (kWh) => `${kWh} not delivered`,
    penalty: (amount) => `penalty ${amount}`,
    secondHand: 'bought in a resale',
    soldOn: 'resold',
    rightOnSale: (kWh, at) => `${kWh} of it offered for resale at ${at}`,
    more: 'Show more',
    forecast: 'Forecast and measured',
    offBy: (kWh, minutes) =>
      `Your home’s forecast for each ${minutes} minutes is accurate to ${kWh}, on average.`,
    lines:
      'The solid line is your meter, the dashed line the forecast. Above zero your home ' +
      'imported energy, below zero it exported energy.',
    expected: 'Forecast',
    counted: 'Measured',
    hour: 'Hour',
    meter: 'Your meter',
    allCounted: (count) => `It has readings for all of the last ${count} periods.`,
    someCounted: (counted, count) => `It has readings for ${counted} of the last ${count} periods.`,
    quality: {
      spread:
        'The meter sent no readings for a while, so its known total was spread over these periods.',
      corrected: 'The reading came late or was corrected, and the period was settled again.',
      substitute:
        'The meter sent no reading, so an estimate is billed, never in your favour. The period ' +
        'is settled again when the reading arrives.',
      stalled:
        'The meter values froze and then jumped: the total is right, but may be billed in the ' +
        'wrong periods. Check the meter adapter, and tell your operator.',
      missing: 'No reading yet.',
    },
    to: (time) => `to ${time}`,
    cost: (amount) => `Costs ${amount} until then`,
    withFines: (amount) => `Fines and penalties: ${amount}`,
    cameBack: (amount) => `${amount} was refunded`,
    paidLater: (amount) => `${amount} was billed later`,
    creditLost: (points) => `Your credit fell by ${points}`,
    signedAtHome: 'Your home signs these readings itself.',
    origin: 'Green energy',
    made: (kWh) =>
      `Your home has exported ${kWh} of green energy, each kWh with a guarantee of origin.`,
    still: (kWh) => `You still hold the guarantees for ${kWh}; the rest went to the buyers.`,
    held: (kWh) => `You hold guarantees of origin for ${kWh} from neighbours.`,
    certificate: (serial) => `Certificate ${serial}`,
    retired: 'used: nobody else can claim it',
    from: (meters, first, last) => `From ${meters}, ${first} to ${last}`,
    ownMeter: 'your own meter',
    points: 'Your points',
    available: 'Yours to use',
    locked: 'Held for trades',
    offered: 'For sale for money',
    taken: 'reserved',
    pointsAbout: 'Points are the money of your community.',
  },
  zh: {
    title: '您的合同和电表',
    free: '您还有 {} 电可以自由支配',
    needed: '您的家还需要 {}',
    promised: '{} 多余的电都已售出或正在出售',
    settled: '不多也不少',
    learning: '您的家正在了解您的日常用电',
    learningText: '几小时后就能估计会有多少剩余。',
    until: (time) => `截至 ${time}，根据您家的预测。`,
    over: '将有剩余',
    need: '将会需要',
    overParts: ['已售给邻居', '正在出售', '可支配'],
    needParts: ['已向邻居购买', '正在求购', '未定'],
    coming: '已约定和未定',
    onSale: (kWh, at) => `出售中：${kWh}，不低于 ${at}`,
    asked: (kWh, at) => `求购中：${kWh}，不高于 ${at}`,
    sells: (kWh, at) => `您出售 ${kWh}，单价 ${at}`,
    buys: (kWh, at) => `您购买 ${kWh}，单价 ${at}`,
    past: '以往合同',
    sold: (kWh, at) => `已售出 ${kWh}，单价 ${at}`,
    bought: (kWh, at) => `已购买 ${kWh}，单价 ${at}`,
    notCounted: '等待电表读数',
    short: (kWh) => `${kWh} 没有送到`,
    penalty: (amount) => `罚金 ${amount}`,
    secondHand: '转让得来',
    soldOn: '已转让',
    rightOnSale: (kWh, at) => `其中 ${kWh} 正在转让，单价 ${at}`,
    more: '显示更多',
    forecast: '预测与实际',
    offBy: (kWh, minutes) => `您家对每 ${minutes} 分钟的预测平均相差 ${kWh}。`,
    lines: '实线是电表读数，虚线是您家的预测。零以上是用入的电，零以下是送出的电。',
    expected: '预测',
    counted: '实际',
    hour: '小时',
    meter: '您的电表',
    allCounted: (count) => `最近 ${count} 个时段全部有计量。`,
    someCounted: (counted, count) => `最近 ${count} 个时段中有 ${counted} 个有计量。`,
    quality: {
      spread: '平均分摊：电表有一段时间没有信号，但总量已知。',
      corrected: '读数迟到或经过更正，已重新结算。',
      substitute: '电表没有信号：暂按估计值计算，不会对您有利。读数到达后会重新结算。',
      stalled:
        '电表读数停滞后突然跳变：总量正确，但所属时段可能不准。请检查电表适配器并告知运营者。',
      missing: '还没有读数。',
    },
    to: (time) => `至 ${time}`,
    cost: (amount) => `在此之前计 ${amount}`,
    withFines: (amount) => `罚款和违约金：${amount}`,
    cameBack: (amount) => `已退回 ${amount}`,
    paidLater: (amount) => `已补收 ${amount}`,
    creditLost: (points) => `您的信用下降了 ${points}`,
    signedAtHome: '这些读数由您的家自行签名。',
    origin: '绿色电力',
    made: (kWh) => `您家已送出 ${kWh} 绿色电力，每 kWh 都有标签。`,
    still: (kWh) => `其中 ${kWh} 仍归您，其余已归买家。`,
    held: (kWh) => `您有来自邻居的 ${kWh} 绿色标签。`,
    certificate: (serial) => `证书 ${serial}`,
    retired: '已使用，别人不能再用',
    from: (meters, first, last) => `来自${meters}，${first} 至 ${last}`,
    ownMeter: '您自己的电表',
    points: '您的积分',
    available: '可用',
    locked: '为交易保留',
    offered: '正在换成现金',
    taken: '已预留',
    pointsAbout: '积分就是您社区的货币。',
  },
  de: {
    title: 'Ihre Verträge und Ihr Zähler',
    free: '{} Ihres Stroms sind noch frei',
    needed: 'Ihr Haus braucht noch {}',
    promised: '{} Was Sie übrig haben, ist zugesagt oder im Verkauf',
    settled: 'Nichts übrig, nichts nötig',
    learning: 'Ihr Haus lernt Ihre Tage kennen',
    learningText: 'In ein paar Stunden kann es sagen, was übrig sein wird.',
    until: (time) => `Bis ${time}, nach der Vorhersage Ihres Hauses.`,
    over: 'Was Sie übrig haben werden',
    need: 'Was Sie brauchen werden',
    overParts: ['Nachbarn zugesagt', 'Im Verkauf', 'Frei'],
    needParts: ['Von Nachbarn gekauft', 'Gesucht', 'Offen'],
    coming: 'Vereinbart oder noch offen',
    onSale: (kWh, at) => `Im Verkauf: ${kWh} ab ${at}`,
    asked: (kWh, at) => `Gesucht: ${kWh} bis ${at}`,
    sells: (kWh, at) => `Sie verkaufen ${kWh} zu ${at}`,
    buys: (kWh, at) => `Sie kaufen ${kWh} zu ${at}`,
    past: 'Frühere Verträge',
    sold: (kWh, at) => `${kWh} verkauft zu ${at}`,
    bought: (kWh, at) => `${kWh} gekauft zu ${at}`,
    notCounted: 'wartet auf die Zähler',
    short: (kWh) => `${kWh} kamen nicht`,
    penalty: (amount) => `Strafe ${amount}`,
    secondHand: 'aus zweiter Hand',
    soldOn: 'weiterverkauft',
    rightOnSale: (kWh, at) => `${kWh} davon wieder zu verkaufen, zu ${at}`,
    more: 'Mehr zeigen',
    forecast: 'Erwartet und gezählt',
    offBy: (kWh, minutes) => `Je ${minutes} Minuten liegt Ihr Haus im Schnitt ${kWh} daneben.`,
    lines:
      'Durchgezogen Ihr Zähler, gestrichelt die Erwartung. Über null floss Strom ins Haus, ' +
      'darunter hinaus.',
    expected: 'Erwartet',
    counted: 'Gezählt',
    hour: 'Stunde',
    meter: 'Ihr Zähler',
    allCounted: (count) => `Er hat alle der letzten ${count} Abschnitte gezählt.`,
    someCounted: (counted, count) => `Er hat ${counted} der letzten ${count} Abschnitte gezählt.`,
    quality: {
      spread: 'Aufgeteilt: Der Zähler schwieg eine Weile, die Summe ist bekannt.',
      corrected: 'Spät gezählt oder berichtigt, und neu abgerechnet.',
      substitute:
        'Der Zähler schwieg: Es gilt eine Schätzung, nie zu Ihren Gunsten. Kommt der Stand, wird ' +
        'neu abgerechnet.',
      stalled:
        'Der Zähler stand still und sprang dann: Die Summe stimmt, die Zeiten vielleicht nicht. ' +
        'Prüfen Sie den Lesekopf und sagen Sie es Ihrem Betreiber.',
      missing: 'Noch kein Stand.',
    },
    to: (time) => `bis ${time}`,
    cost: (amount) => `Kostet bis dahin ${amount}`,
    withFines: (amount) => `Bußen und Strafen: ${amount}`,
    cameBack: (amount) => `${amount} kamen zurück`,
    paidLater: (amount) => `${amount} wurden nachberechnet`,
    creditLost: (points) => `Ihr Kredit fiel um ${points}`,
    signedAtHome: 'Diese Stände unterschreibt Ihr Haus selbst.',
    origin: 'Grüner Strom',
    made: (kWh) => `Ihr Haus hat ${kWh} grünen Strom geliefert, jede kWh mit einem Nachweis.`,
    still: (kWh) => `${kWh} davon gehören noch Ihnen, der Rest ging an die Käufer.`,
    held: (kWh) => `Von Nachbarn haben Sie Nachweise für ${kWh} grünen Strom.`,
    certificate: (serial) => `Zertifikat ${serial}`,
    retired: 'verwendet: Niemand sonst kann es geltend machen',
    from: (meters, first, last) => `Von ${meters}, ${first} bis ${last}`,
    ownMeter: 'Ihrem Zähler',
    points: 'Ihre Punkte',
    available: 'Frei verfügbar',
    locked: 'Für Handel gebunden',
    offered: 'Gegen Geld angeboten',
    taken: 'reserviert',
    pointsAbout: 'Punkte sind das Geld Ihrer Gemeinschaft.',
  },
});

export const energyWords = withoutTrading(tradingWords, {
  en: {
    title: 'Your meter and your energy',
    locked: 'Held',
  },
  zh: {
    title: '您的电表和电量',
    locked: '已保留',
  },
  de: {
    title: 'Ihr Zähler und Ihr Strom',
    locked: 'Gebunden',
  },
});
