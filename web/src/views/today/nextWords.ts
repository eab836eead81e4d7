// What the home does next, in each language.
import type { QuietReason } from '../../../../home/src/agent/events.js';
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';

interface NextWords {
  readonly next: string;
  readonly selling: (kWh: string, price: string) => string;
  readonly buying: (kWh: string, price: string) => string;
  readonly soldFor: (kWh: string, price: string) => string;
  readonly boughtFor: (kWh: string, price: string) => string;
  readonly over: (until: string | undefined) => string;
  readonly needed: (until: string | undefined) => string;
  readonly byOwner: string;
  readonly untraded: string;
  readonly quiet: Readonly<Record<QuietReason, string>>;
  readonly trading: string;
  readonly share: string;
  readonly byHand: string;
  readonly terms: string;
}

const words = wordsOf<NextWords>({
  en: {
    next: 'Next',
    selling: (kWh, price) => `sells about ${kWh} at ${price} or more`,
    buying: (kWh, price) => `buys about ${kWh} at ${price} or less`,
    soldFor: (kWh, price) => `sold ${kWh} at ${price}`,
    boughtFor: (kWh, price) => `bought ${kWh} at ${price}`,
    over: (until) => (until ? `more sun than you need until ${until}` : 'more than you need'),
    needed: (until) =>
      until ? `your roof produces too little until ${until}` : 'your home needs it',
    byOwner: 'your manual choice',
    untraded: 'No neighbour matched your order, so the energy is traded with the grid.',
    quiet: {
      paused: 'Trading is paused.',
      owner: 'You chose not to trade in this period.',
      suspended: 'Your community has suspended this account. Ask your operator.',
      mandate: 'Your aggregator bids for you.',
      arrears: 'Your account owes money. Top it up to resume trading.',
      unknown: 'Your meter has too little data for a forecast.',
      nothing: 'You use what your roof produces: nothing to trade.',
      terms: 'Nobody trades at the prices that you set.',
      floor: 'Your highest price is not above the floor price: the last period’s lowest price.',
      green: 'This market does not let you choose green sellers.',
      money: 'There is too little money on your account for a bid.',
      late: 'The network is too slow for a safe bid. Nothing was locked.',
    },
    trading: 'Trading',
    share: 'Share with neighbours',
    byHand: 'Buy or sell by hand',
    terms: 'My preferences',
  },
  zh: {
    next: '接下来',
    selling: (kWh, price) => `出售约 ${kWh}，不低于 ${price}`,
    buying: (kWh, price) => `购买约 ${kWh}，不高于 ${price}`,
    soldFor: (kWh, price) => `已售出 ${kWh}，单价 ${price}`,
    boughtFor: (kWh, price) => `已购买 ${kWh}，单价 ${price}`,
    over: (until) => (until ? `${until} 之前阳光发电有余` : '发电有余'),
    needed: (until) => (until ? `${until} 之前屋顶发电不足` : '家中需要用电'),
    byOwner: '按您的意愿',
    untraded: '没有邻居参与，由电网处理。',
    quiet: {
      paused: '交易已暂停。',
      owner: '您不想在这段时间交易。',
      suspended: '社区已暂停此账户，请联系运营者。',
      mandate: '您的聚合商代您报价。',
      arrears: '账户有欠款。充值后交易会继续。',
      unknown: '电表计量时间还不够长，无法计划。',
      nothing: '屋顶发的电您自己都用了，没有可交易的。',
      terms: '没有人以您设定的价格交易。',
      floor: '您的最高买价未高于底价（上一时段的最低成交价）。',
      green: '此市场不能选择绿色卖家。',
      money: '账户余额不足以出价。',
      late: '网络太慢，无法安全出价。没有锁定任何金额。',
    },
    trading: '交易',
    share: '与邻居共享',
    byHand: '手动买卖',
    terms: '我的条件',
  },
  de: {
    next: 'Als Nächstes',
    selling: (kWh, price) => `verkauft etwa ${kWh}, ab ${price}`,
    buying: (kWh, price) => `kauft etwa ${kWh}, bis ${price}`,
    soldFor: (kWh, price) => `${kWh} verkauft zu ${price}`,
    boughtFor: (kWh, price) => `${kWh} gekauft zu ${price}`,
    over: (until) =>
      until ? `bis ${until} mehr Sonne, als Sie brauchen` : 'mehr, als Sie brauchen',
    needed: (until) => (until ? `bis ${until} gibt das Dach zu wenig` : 'Ihr Haus braucht es'),
    byOwner: 'wie Sie es wollten',
    untraded: 'Kein Nachbar war dabei. Das Netz übernimmt es.',
    quiet: {
      paused: 'Der Handel ist pausiert.',
      owner: 'Sie wollen dann nicht handeln.',
      suspended: 'Ihre Gemeinschaft hat dieses Konto gesperrt. Fragen Sie Ihren Betreiber.',
      mandate: 'Ihr Aggregator bietet für Sie.',
      arrears: 'Ihr Konto schuldet Geld. Laden Sie es auf, dann geht der Handel weiter.',
      unknown: 'Ihr Zähler zählt noch nicht lange genug, um zu planen.',
      nothing: 'Sie brauchen, was Ihr Dach gibt: Es gibt nichts zu handeln.',
      terms: 'Zu Ihren Preisen handelt niemand.',
      floor: 'Ihr Höchstpreis liegt nicht über dem Mindestpreis, dem zuletzt niedrigsten Preis.',
      green: 'In diesem Markt kann man keine grünen Verkäufer wählen.',
      money: 'Für ein Gebot ist zu wenig Geld auf dem Konto.',
      late: 'Das Netzwerk ist zu langsam für ein sicheres Gebot. Nichts wurde gebunden.',
    },
    trading: 'Handel',
    share: 'Mit Nachbarn teilen',
    byHand: 'Von Hand kaufen oder verkaufen',
    terms: 'Meine Preise',
  },
});

export const nextWords = withoutTrading(words, {
  en: { next: 'Sharing', trading: 'Share with neighbours' },
  zh: { next: '共享', trading: '与邻居共享' },
  de: { next: 'Teilen', trading: 'Mit Nachbarn teilen' },
});
