// Days as people of a language write them. By hand, as numbers are: what platforms know of
// languages changes with their versions, and a checker has to come to the same text everywhere.
import type { Language } from './words.js';

interface Names {
  /** From January on. */
  readonly months: readonly string[];
  /** From Sunday on. */
  readonly days: readonly string[];
}

const NAMES: Readonly<Record<Exclude<Language, 'zh'>, Names>> = {
  en: {
    months: [
      ...['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August'],
      ...['September', 'October', 'November', 'December'],
    ],
    days: ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'],
  },
  de: {
    months: [
      ...['Januar', 'Februar', 'März', 'April', 'Mai', 'Juni', 'Juli', 'August'],
      ...['September', 'Oktober', 'November', 'Dezember'],
    ],
    days: ['So', 'Mo', 'Di', 'Mi', 'Do', 'Fr', 'Sa'],
  },
};
const CHINESE_DAYS = ['日', '一', '二', '三', '四', '五', '六'];

/** Of a text that begins as 2026-12-07 or 2026-12. */
function partsOf(text: string) {
  const [year = 0, month = 1, day = 1] = text.slice(0, 10).split('-').map(Number);
  return { year, month, day, weekday: new Date(Date.UTC(year, month - 1, day)).getUTCDay() };
}

function monthWritten(language: Language, text: string): string {
  const { year, month } = partsOf(text);
  if (language === 'zh') return `${year}年${month}月`;
  return `${NAMES[language].months[month - 1]} ${year}`;
}

export function dayWritten(language: Language, text: string): string {
  const { day } = partsOf(text);
  const month = monthWritten(language, text);
  if (language === 'zh') return `${month}${day}日`;
  return `${day}${language === 'de' ? '.' : ''} ${month}`;
}

/** 2026-12-07T14:00 as a day and a time. */
export const timeWritten = (language: Language, time: string): string =>
  `${dayWritten(language, time)}, ${time.slice(11, 16)}`;

/** Days from the first to the last: as a month, or a day, where they are one. */
export function spanWritten(language: Language, from: string, to: string): string {
  const next = new Date(Date.parse(`${to}T00:00:00Z`) + 86_400_000);
  const isMonth =
    from.endsWith('-01') && next.getUTCDate() === 1 && from.slice(0, 7) === to.slice(0, 7);
  if (isMonth) return monthWritten(language, from);
  if (from === to) return dayWritten(language, from);
  return `${dayWritten(language, from)} \u2013 ${dayWritten(language, to)}`;
}

/** The row of an hour, a day or a month. */
export function rowWritten(language: Language, of: string): string {
  if (of.length === 16) return of.slice(11);
  if (of.length === 7) return monthWritten(language, of);
  const { day, weekday } = partsOf(of);
  if (language === 'zh') return `${day}日 周${CHINESE_DAYS[weekday]}`;
  return `${NAMES[language].days[weekday]} ${day}${language === 'de' ? '.' : ''}`;
}
