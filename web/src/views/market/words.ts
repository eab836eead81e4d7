// What the view of the market says, in each language.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import type { Side } from '../../../../core/src/tx.js';
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';

export type Phase = ResultOf<'market_period'>['phase'];

interface MarketWords {
  readonly until: (time: string) => string;
  readonly next: (from: string, to: string) => string;
  readonly noTrade: string;
  readonly onlyShared: string;
  readonly undecided: string;
  /** It is decided, and there is no price. */
  readonly unwanted: string;
  readonly sold: (kWh: string) => string;
  readonly bought: (kWh: string) => string;
  readonly offers: (kWh: string) => string;
  readonly asks: (kWh: string) => string;
  readonly noPart: string;
  readonly grid: (buy: string, sell: string) => string;
  readonly nobody: string;
  readonly clock: (from: string, to: string) => string;
  /** As a sentence, and as short as it goes. */
  readonly phases: Readonly<Record<Phase, readonly [string, string]>>;
  readonly round: (number: string) => string;
  readonly which: string;
  /** Ends a sentence. */
  readonly stop: string;
}

const tradingWords = wordsOf<MarketWords>({
  en: {
    until: (time) => `{} per kWh between neighbours until ${time}`,
    next: (from, to) => `Next, ${from} to ${to}`,
    onlyShared: '{} per kWh for shared energy: there are no contracts at the moment',
    noTrade: '{} per kWh from the grid: no neighbour trades at the moment',
    undecided: 'not decided yet',
    unwanted: 'no trades between neighbours',
    sold: (kWh) => `You sell ${kWh}`,
    bought: (kWh) => `You buy ${kWh}`,
    offers: (kWh) => `You offer ${kWh}`,
    asks: (kWh) => `You ask for ${kWh}`,
    noPart: 'You trade nothing',
    grid: (buy, sell) => `The grid sells at ${buy} and buys at ${sell}.`,
    nobody: 'This community has no market yet. Your operator can open one.',
    clock: (from, to) => `Market schedule for ${from} to ${to}`,
    phases: {
      before: ['Not open yet', 'Later'],
      declare: ['Sealed bids are accepted until {}', 'Bids'],
      closing: ['Bidding is closing', 'Closing'],
      reveal: ['Bids are revealed until {}', 'Reveal'],
      clearing: ['The price is being calculated', 'Price'],
      orders: ['Orders are accepted until {}', 'Orders'],
      adjust: ['Prices can be improved until {}', 'Second round'],
      activate: ['Contracts are confirmed until {}', 'Confirming'],
      forecast: ['Forecasts are accepted until {}', 'Forecasts'],
      flex: ['Offers are accepted until {}', 'Offers'],
      choose: ['Partners are chosen until {}', 'Partners'],
      sign: ['Contracts are signed until {}', 'Signing'],
      listing: ['Contracts are submitted until {}', 'Contracts'],
      review: ['Contracts are reviewed until {}', 'Review'],
      confirm: ['Contracts are confirmed until {}', 'Confirming'],
      matched: ['Matching is complete. Delivery begins at {}', 'Matched'],
      delivery: ['Energy flows until {}', 'Delivery'],
      readings: ['Meters report until {}', 'Meters'],
      settled: ['The period is settled', 'Settled'],
      over: ['The period ended without a trade', 'Over'],
    },
    round: (number) => `Round ${number}`,
    which: 'Market',
    stop: '.',
  },
  zh: {
    until: (time) => `{} 是邻里间每 kWh 的电价，至 ${time}`,
    next: (from, to) => `接下来，${from} 至 ${to}`,
    onlyShared: '{} 是共享电量每 kWh 的电价，目前没有合同',
    noTrade: '{} 是电网每 kWh 的电价，目前没有邻居在交易',
    undecided: '尚未确定',
    unwanted: '届时没有邻居交易',
    sold: (kWh) => `您出售 ${kWh}`,
    bought: (kWh) => `您购买 ${kWh}`,
    offers: (kWh) => `您挂出 ${kWh}`,
    asks: (kWh) => `您求购 ${kWh}`,
    noPart: '您没有交易',
    grid: (buy, sell) => `电网售价 ${buy}，收购价 ${sell}。`,
    nobody: '本社区还没有市场，运营者可以开设。',
    clock: (from, to) => `${from} 至 ${to} 如何确定`,
    phases: {
      before: ['尚未开放', '稍后'],
      declare: ['接受密封出价，至 {}', '出价'],
      closing: ['即将截止出价', '截止'],
      reveal: ['公开出价，至 {}', '公开'],
      clearing: ['正在确定价格', '定价'],
      orders: ['接受订单，至 {}', '订单'],
      adjust: ['可以改进报价，至 {}', '第二轮'],
      activate: ['确认合同，至 {}', '确认'],
      forecast: ['接受预测，至 {}', '预测'],
      flex: ['接受报价，至 {}', '报价'],
      choose: ['选择伙伴，至 {}', '选伙伴'],
      sign: ['签署合同，至 {}', '签署'],
      listing: ['提交合同，至 {}', '合同'],
      review: ['审核合同，至 {}', '审核'],
      confirm: ['确认合同，至 {}', '确认'],
      matched: ['已经确定，{} 开始供电', '已定'],
      delivery: ['正在供电，至 {}', '供电'],
      readings: ['电表上报，至 {}', '电表'],
      settled: ['已结算', '已结算'],
      over: ['已结束，没有交易', '结束'],
    },
    round: (number) => `第 ${number} 轮`,
    which: '市场',
    stop: '。',
  },
  de: {
    until: (time) => `{} je kWh unter Nachbarn, bis ${time}`,
    next: (from, to) => `Danach, ${from} bis ${to}`,
    onlyShared: '{} je kWh für geteilten Strom: Gerade gibt es keine Verträge',
    noTrade: '{} je kWh aus dem Netz: Gerade handelt kein Nachbar',
    undecided: 'noch offen',
    unwanted: 'dann handelt kein Nachbar',
    sold: (kWh) => `Sie verkaufen ${kWh}`,
    bought: (kWh) => `Sie kaufen ${kWh}`,
    offers: (kWh) => `Sie bieten ${kWh} an`,
    asks: (kWh) => `Sie suchen ${kWh}`,
    noPart: 'Sie handeln nichts',
    grid: (buy, sell) => `Das Netz verkauft zu ${buy} und kauft zu ${sell}.`,
    nobody: 'Diese Gemeinschaft hat noch keinen Markt. Ihr Betreiber kann einen eröffnen.',
    clock: (from, to) => `So entscheidet sich ${from} bis ${to}`,
    phases: {
      before: ['Noch nicht offen', 'Später'],
      declare: ['Versiegelte Gebote kommen bis {}', 'Gebote'],
      closing: ['Die Gebote werden geschlossen', 'Schluss'],
      reveal: ['Gebote werden bis {} geöffnet', 'Öffnen'],
      clearing: ['Der Preis wird gefunden', 'Preis'],
      orders: ['Aufträge kommen bis {}', 'Aufträge'],
      adjust: ['Bis {} dürfen Preise besser werden', 'Runde 2'],
      activate: ['Verträge werden bis {} bestätigt', 'Bestätigen'],
      forecast: ['Prognosen kommen bis {}', 'Prognosen'],
      flex: ['Angebote kommen bis {}', 'Angebote'],
      choose: ['Partner werden bis {} gewählt', 'Partner'],
      sign: ['Verträge werden bis {} unterschrieben', 'Unterschrift'],
      listing: ['Verträge kommen bis {}', 'Verträge'],
      review: ['Verträge werden bis {} geprüft', 'Prüfung'],
      confirm: ['Verträge werden bis {} bestätigt', 'Bestätigen'],
      matched: ['Es ist entschieden. Strom fließt ab {}', 'Entschieden'],
      delivery: ['Strom fließt bis {}', 'Lieferung'],
      readings: ['Zähler melden sich bis {}', 'Zähler'],
      settled: ['Es ist abgerechnet', 'Abgerechnet'],
      over: ['Es ist vorbei, ohne Handel', 'Vorbei'],
    },
    round: (number) => `Runde ${number}`,
    which: 'Markt',
    stop: '.',
  },
});

export const marketWords = withoutTrading(tradingWords, {
  en: {
    grid: (buy, sell) => `The grid charges ${buy} and pays ${sell}.`,
  },
  zh: {
    grid: (buy, sell) => `电网电价 ${buy}，上网电价 ${sell}。`,
  },
  de: {
    grid: (buy, sell) => `Das Netz verlangt ${buy} und zahlt ${sell}.`,
  },
});

/** "You sell 0.4 kWh", or what is only offered yet. */
export function partOf(side: Side, kWh: string, isAgreed: boolean): string {
  const { sold, bought, offers, asks } = marketWords();
  if (side === 'sell') return (isAgreed ? sold : offers)(kWh);
  return (isAgreed ? bought : asks)(kWh);
}
