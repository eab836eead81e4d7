// The community, in each language.
import { wordsOf } from '../../show/language.js';
import type { SpanName } from './sums.js';

interface CommunityWords {
  readonly shared: string;
  readonly nothing: string;
  readonly few: string;
  readonly none: string;
  readonly oldRules: string;
  readonly spans: string;
  readonly span: Readonly<Record<SpanName, string>>;
  readonly together: string;
  readonly sharedKwh: string;
  readonly fromGrid: string;
  readonly toGrid: string;
  readonly saved: string;
  readonly lost: string;
  readonly homes: (count: string) => string;
  readonly co2: string;
  readonly co2Less: (kg: string) => string;
  readonly co2Ask: string;
  readonly co2Label: string;
  readonly checks: string;
  readonly checksWhy: string;
  readonly checked: (right: string) => string;
  readonly checkedWrong: (right: string, wrong: string) => string;
  readonly credit: (points: string) => string;
  readonly greener: (percent: string) => string;
  readonly suspended: string;
  readonly perDay: string;
  readonly day: string;
}

export const communityWords = wordsOf<CommunityWords>({
  en: {
    shared: '{} of the energy that our homes imported came from neighbours',
    nothing: 'Nothing is settled for these dates yet',
    few:
      'Totals are shown only for three or more homes: with fewer, each home could work out ' +
      'the other’s figures.',
    none: 'Nothing is settled yet.',
    oldRules: 'Your community began with older rules, which keep no community totals.',
    spans: 'Time',
    span: { day: 'Today', week: 'Week', month: 'Month' },
    together: 'All homes together',
    sharedKwh: 'Shared among neighbours',
    fromGrid: 'From the grid',
    toGrid: 'To the grid',
    saved: 'Better off than with the grid alone',
    lost: 'Worse off than with the grid alone',
    homes: (count) => `${count} homes`,
    co2: 'CO₂',
    co2Less: (kg) => `${kg} kg less from the grid`,
    co2Ask: 'Your supplier’s bill states how much CO₂ each kWh of its energy causes.',
    co2Label: 'Grams per kWh',
    checks: 'Who verifies the blocks',
    checksWhy:
      'Validators are drawn at random to verify each block; reliable ones are drawn more often.',
    checked: (right) => `${right} checks, all correct`,
    checkedWrong: (right, wrong) => `${right} checks correct, ${wrong} wrong`,
    credit: (points) => `Credit ${points}`,
    greener: (percent) => `${percent} more weight for green energy`,
    suspended: 'suspended',
    perDay: 'Energy from neighbours and from the grid by day',
    day: 'Day',
  },
  zh: {
    shared: '各家用电的 {} 来自邻居',
    nothing: '这段时间还没有结算',
    few: '三户以上才显示合计：户数太少时，彼此能推算出对方的用电。',
    none: '还没有结算。',
    oldRules: '您的社区沿用较早的规则，不保存所有住户的合计。',
    spans: '时间',
    span: { day: '今天', week: '本周', month: '本月' },
    together: '合计',
    sharedKwh: '邻里共享',
    fromGrid: '来自电网',
    toGrid: '送往电网',
    saved: '比只用电网划算',
    lost: '比只用电网多花',
    homes: (count) => `${count} 户`,
    co2: '二氧化碳',
    co2Less: (kg) => `少用电网的 ${kg} 千克`,
    co2Ask: '供电公司的账单上写有每 kWh 电产生多少二氧化碳。',
    co2Label: '每 kWh 克数',
    checks: '谁在核对账目',
    checksWhy: '每个区块由抽签选出的验证者核对，做得好的被抽中更多。',
    checked: (right) => `核对 ${right} 次，全部正确`,
    checkedWrong: (right, wrong) => `正确 ${right} 次，错误 ${wrong} 次`,
    credit: (points) => `信用 ${points}`,
    greener: (percent) => `使用绿色电力，权重增加 ${percent}`,
    suspended: '已暂停',
    perDay: '每天来自邻居和电网的电量',
    day: '日期',
  },
  de: {
    shared: '{} des Stroms, den unsere Häuser bezogen, kam von Nachbarn',
    nothing: 'In dieser Zeit ist noch nichts abgerechnet',
    few: 'Summen gibt es ab drei Häusern: Sonst könnte jeder den anderen ausrechnen.',
    none: 'Noch ist nichts abgerechnet.',
    oldRules: 'Ihre Gemeinschaft begann mit älteren Regeln, die keine Summen aller Häuser führen.',
    spans: 'Zeit',
    span: { day: 'Heute', week: 'Woche', month: 'Monat' },
    together: 'Zusammen',
    sharedKwh: 'Unter Nachbarn geteilt',
    fromGrid: 'Aus dem Netz',
    toGrid: 'Ins Netz',
    saved: 'Besser als nur mit dem Netz',
    lost: 'Schlechter als nur mit dem Netz',
    homes: (count) => `${count} Häuser`,
    co2: 'CO₂',
    co2Less: (kg) => `${kg} kg weniger aus dem Netz`,
    co2Ask: 'Ihr Versorger schreibt auf die Rechnung, wie viel CO₂ eine kWh verursacht.',
    co2Label: 'Gramm je kWh',
    checks: 'Wer die Bücher prüft',
    checksWhy:
      'Das Los bestimmt, welche Prüfer einen Block prüfen; wer gut arbeitet, wird öfter gezogen.',
    checked: (right) => `${right} Prüfungen, alle richtig`,
    checkedWrong: (right, wrong) => `${right} Prüfungen richtig, ${wrong} falsch`,
    credit: (points) => `Kredit ${points}`,
    greener: (percent) => `${percent} mehr Gewicht für grünen Strom`,
    suspended: 'gesperrt',
    perDay: 'Strom von Nachbarn und aus dem Netz, je Tag',
    day: 'Tag',
  },
});
