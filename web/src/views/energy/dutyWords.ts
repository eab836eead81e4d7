// What the section on a household's verification duty says, in each language.
import type { DutyOutcome } from '../../../../state/src/verification/dutyTables.js';
import { wordsOf } from '../../show/language.js';

interface DutyWords {
  readonly title: string;
  readonly willing: string;
  readonly declined: string;
  readonly ineligible: string;
  readonly latest: string;
  readonly deliveries: (count: number) => string;
  readonly outcomes: Readonly<Record<DutyOutcome | 'sealed', string>>;
  readonly right: string;
  readonly others: (wrong: string, missed: string) => string;
  readonly weight: string;
  readonly earned: string;
  readonly about: string;
}

export const dutyWords = wordsOf<DutyWords>({
  en: {
    title: 'Verification duty',
    willing: "Now and then your home is drawn to check your neighbours' deliveries.",
    declined: 'Your home does not check deliveries. The home program does so while it runs.',
    ineligible: 'Your home is not drawn while its credit is too low or its account is suspended.',
    latest: 'Latest duty',
    deliveries: (count) => (count === 1 ? '1 delivery' : `${count} deliveries`),
    outcomes: {
      open: 'Checking',
      sealed: 'Ballots sent',
      right: 'Right',
      wrong: 'Wrong',
      missed: 'Missed',
      excused: 'Excused',
    },
    right: 'Duties done right',
    others: (wrong, missed) => `${wrong} wrong, ${missed} missed`,
    weight: 'Weight in the draw',
    earned: 'Earned',
    about:
      'Right answers raise your weight and lower your penalty for a default. ' +
      'Your community decides whether they are also paid.',
  },
  zh: {
    title: '核验任务',
    willing: '您的家庭会不时被抽中，核验邻居的电量交付。',
    declined: '您的家庭目前不核验交付。家庭程序运行时会自动核验。',
    ineligible: '信用过低或账户停用期间，您的家庭不会被抽中。',
    latest: '最近一次任务',
    deliveries: (count) => `${count} 笔交付`,
    outcomes: {
      open: '核验中',
      sealed: '已投票',
      right: '正确',
      wrong: '错误',
      missed: '错过',
      excused: '免责',
    },
    right: '正确完成的任务',
    others: (wrong, missed) => `错误 ${wrong} 次，错过 ${missed} 次`,
    weight: '抽选权重',
    earned: '已获奖励',
    about: '正确的核验会提高您的权重，并降低违约时的罚金。是否另有奖励由您的社区决定。',
  },
  de: {
    title: 'Prüfdienst',
    willing: 'Ihr Haushalt wird ab und zu ausgelost, um Lieferungen der Nachbarn zu prüfen.',
    declined: 'Ihr Haushalt prüft keine Lieferungen. Das Heimprogramm tut es, solange es läuft.',
    ineligible: 'Bei zu geringem Kredit oder gesperrtem Konto wird Ihr Haushalt nicht ausgelost.',
    latest: 'Letzte Prüfung',
    deliveries: (count) => (count === 1 ? '1 Lieferung' : `${count} Lieferungen`),
    outcomes: {
      open: 'Läuft',
      sealed: 'Abgestimmt',
      right: 'Richtig',
      wrong: 'Falsch',
      missed: 'Versäumt',
      excused: 'Entschuldigt',
    },
    right: 'Richtige Prüfungen',
    others: (wrong, missed) => `${wrong} falsch, ${missed} versäumt`,
    weight: 'Gewicht bei der Auslosung',
    earned: 'Verdient',
    about:
      'Richtige Antworten erhöhen Ihr Gewicht und senken Ihre Strafe bei Nichterfüllung. ' +
      'Ob sie auch bezahlt werden, entscheidet Ihre Gemeinschaft.',
  },
});
