// What the view of today says, in each language.
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';

interface TodayWords {
  readonly better: string;
  readonly worse: string;
  readonly same: string;
  readonly beginning: string;
  readonly firstFigures: string;
  readonly thisMonth: (amount: string, isLoss: boolean) => string;
  readonly onAccount: (amount: string) => string;
  /** What cannot be used for anything else now. */
  readonly withHeld: (free: string, held: string) => string;
  readonly now: string;
  readonly topUp: string;
  readonly neverReported: string;
  readonly noFigures: string;
  readonly setUpMeter: string;
}

const words = wordsOf<TodayWords>({
  en: {
    better: '{} better off today than with the grid alone',
    worse: '{} worse off today than with the grid alone',
    same: '{} Today cost the same as with the grid alone',
    beginning: 'Your home is getting ready',
    firstFigures: 'Your first figures come about an hour after the first trade.',
    thisMonth: (amount, isLoss) => `${amount} ${isLoss ? 'worse' : 'better'} off this month`,
    onAccount: (amount) => `${amount} on your account`,
    withHeld: (free, held) => `${free} free on your account, and ${held} held for orders`,
    now: 'Now',
    topUp: 'Top up',
    neverReported: 'Your meter has never reported',
    noFigures: 'There are no figures until it sends its first value.',
    setUpMeter: 'Set up the meter',
  },
  zh: {
    better: '今天比只用电网划算 {}',
    worse: '今天比只用电网多花 {}',
    same: '{} 今天的花费与只用电网相同',
    beginning: '您的家正在准备',
    firstFigures: '首次交易约一小时后，这里会显示第一批数字。',
    thisMonth: (amount, isLoss) => `本月${isLoss ? '多花' : '划算'} ${amount}`,
    onAccount: (amount) => `账户余额 ${amount}`,
    withHeld: (free, held) => `账户可用 ${free}，另有 ${held} 为订单预留`,
    now: '现在',
    topUp: '充值',
    neverReported: '您的电表从未上报过读数',
    noFigures: '收到第一个读数之前，这里没有数字。',
    setUpMeter: '设置电表',
  },
  de: {
    better: '{} besser als nur mit dem Netz, heute',
    worse: '{} schlechter als nur mit dem Netz, heute',
    same: '{} Heute kostet es so viel wie nur mit dem Netz',
    beginning: 'Ihr Haus macht sich bereit',
    firstFigures: 'Die ersten Zahlen kommen etwa eine Stunde nach dem ersten Handel.',
    thisMonth: (amount, isLoss) => `${amount} ${isLoss ? 'schlechter' : 'besser'} in diesem Monat`,
    onAccount: (amount) => `${amount} auf Ihrem Konto`,
    withHeld: (free, held) => `${free} frei auf Ihrem Konto, ${held} für Gebote zurückgelegt`,
    now: 'Jetzt',
    topUp: 'Aufladen',
    neverReported: 'Ihr Zähler hat sich noch nie gemeldet',
    noFigures: 'Zahlen gibt es erst, wenn er seinen ersten Wert sendet.',
    setUpMeter: 'Zähler einrichten',
  },
});

export const todayWords = withoutTrading(words, {
  en: { firstFigures: 'Your first figures come about an hour after the first reading.' },
  zh: { firstFigures: '首次读数约一小时后，这里会显示第一批数字。' },
  de: { firstFigures: 'Die ersten Zahlen kommen etwa eine Stunde nach dem ersten Zählerstand.' },
});
