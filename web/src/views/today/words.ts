// What the view of today says, in each language.
import type { QuietReason } from '../../../../home/src/agent/events.js';
import { wordsOf } from '../../show/language.js';

interface TodayWords {
  readonly better: string;
  readonly worse: string;
  readonly same: string;
  readonly beginning: string;
  readonly firstFigures: string;
  readonly thisMonth: (amount: string, isLoss: boolean) => string;
  /** In a metered market: a period is only shared out when it is settled. */
  readonly estimated: string;
  readonly undecided: string;
  readonly unsettled: string;
  readonly onAccount: (amount: string) => string;
  /** What cannot be used for anything else now. */
  readonly withHeld: (free: string, held: string) => string;
  readonly now: string;
  readonly nothingFlows: string;
  readonly day: string;
  readonly sold: (kWh: string) => string;
  readonly story: string;
  readonly ownEnergy: string;
  readonly time: string;
  readonly used: string;
  readonly soldAs: string;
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
  readonly byHand: string;
  readonly terms: string;
}

export const todayWords = wordsOf<TodayWords>({
  en: {
    better: '{} better off today than with the grid alone',
    worse: '{} worse off today than with the grid alone',
    same: '{} Today cost the same as with the grid alone',
    beginning: 'Your home is getting ready',
    firstFigures: 'Your first figures come about an hour after the first trade.',
    thisMonth: (amount, isLoss) => `${amount} ${isLoss ? 'worse' : 'better'} off this month`,
    estimated: 'The neighbours’ share is estimated from the last settled period.',
    undecided: 'Neighbours or grid',
    unsettled: 'Until a period is settled, the neighbours’ share is drawn as the grid’s.',
    onAccount: (amount) => `${amount} on your account`,
    withHeld: (free, held) => `${free} free on your account, and ${held} held for orders`,
    now: 'Now',
    nothingFlows: 'No power is flowing at the moment.',
    day: 'Your day',
    sold: (kWh) => `sold ${kWh}`,
    story: 'Why?',
    ownEnergy: 'My energy',
    time: 'Time',
    used: 'Used',
    soldAs: 'Sold',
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
      arrears: 'Your account owes money. Top it up to resume trading.',
      unknown: 'Your meter has too little data for a forecast.',
      nothing: 'You use what your roof produces: nothing to trade.',
      terms: 'Nobody trades at the prices that you set.',
      green: 'This market does not let you choose green sellers.',
      money: 'There is too little money on your account for a bid.',
      late: 'The network is too slow for a safe bid. Nothing was locked.',
    },
    trading: 'Trading',
    byHand: 'Buy or sell by hand',
    terms: 'My preferences',
  },
  zh: {
    better: '今天比只用电网划算 {}',
    worse: '今天比只用电网多花 {}',
    same: '{} 今天的花费与只用电网相同',
    beginning: '您的家正在准备',
    firstFigures: '首次交易约一小时后，这里会显示第一批数字。',
    thisMonth: (amount, isLoss) => `本月${isLoss ? '多花' : '划算'} ${amount}`,
    estimated: '邻居的份额按最近结算的时段估算。',
    undecided: '邻居或电网',
    unsettled: '时段结算之前，邻居的份额计入电网显示。',
    onAccount: (amount) => `账户余额 ${amount}`,
    withHeld: (free, held) => `账户可用 ${free}，另有 ${held} 为订单预留`,
    now: '现在',
    nothingFlows: '目前没有电力流动。',
    day: '您的一天',
    sold: (kWh) => `售出 ${kWh}`,
    story: '为什么？',
    ownEnergy: '我的电',
    time: '时间',
    used: '用电',
    soldAs: '售出',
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
      arrears: '账户有欠款。充值后交易会继续。',
      unknown: '电表计量时间还不够长，无法计划。',
      nothing: '屋顶发的电您自己都用了，没有可交易的。',
      terms: '没有人以您设定的价格交易。',
      green: '此市场不能选择绿色卖家。',
      money: '账户余额不足以出价。',
      late: '网络太慢，无法安全出价。没有锁定任何金额。',
    },
    trading: '交易',
    byHand: '手动买卖',
    terms: '我的条件',
  },
  de: {
    better: '{} besser als nur mit dem Netz, heute',
    worse: '{} schlechter als nur mit dem Netz, heute',
    same: '{} Heute kostet es so viel wie nur mit dem Netz',
    beginning: 'Ihr Haus macht sich bereit',
    firstFigures: 'Die ersten Zahlen kommen etwa eine Stunde nach dem ersten Handel.',
    thisMonth: (amount, isLoss) => `${amount} ${isLoss ? 'schlechter' : 'besser'} in diesem Monat`,
    estimated: 'Der Anteil der Nachbarn ist nach der letzten Abrechnung geschätzt.',
    undecided: 'Nachbarn oder Netz',
    unsettled: 'Bis zur Abrechnung ist der Anteil der Nachbarn als Netz gezeichnet.',
    onAccount: (amount) => `${amount} auf Ihrem Konto`,
    withHeld: (free, held) => `${free} frei auf Ihrem Konto, ${held} für Gebote zurückgelegt`,
    now: 'Jetzt',
    nothingFlows: 'Im Moment fließt nichts.',
    day: 'Ihr Tag',
    sold: (kWh) => `${kWh} verkauft`,
    story: 'Warum?',
    ownEnergy: 'Mein Strom',
    time: 'Zeit',
    used: 'Verbraucht',
    soldAs: 'Verkauft',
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
      arrears: 'Ihr Konto schuldet Geld. Laden Sie es auf, dann geht der Handel weiter.',
      unknown: 'Ihr Zähler zählt noch nicht lange genug, um zu planen.',
      nothing: 'Sie brauchen, was Ihr Dach gibt: Es gibt nichts zu handeln.',
      terms: 'Zu Ihren Preisen handelt niemand.',
      green: 'In diesem Markt kann man keine grünen Verkäufer wählen.',
      money: 'Für ein Gebot ist zu wenig Geld auf dem Konto.',
      late: 'Das Netzwerk ist zu langsam für ein sicheres Gebot. Nichts wurde gebunden.',
    },
    trading: 'Handel',
    byHand: 'Von Hand kaufen oder verkaufen',
    terms: 'Meine Preise',
  },
});
