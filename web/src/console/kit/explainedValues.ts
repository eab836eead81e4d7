// Rewrites the values of an explanation, which are written for the terminal, in the reader's
// language and the community's time zone.
import type { ErrorMessages, Explanation } from '../../../../messages/src/explanation.js';
import { languageWords } from '../../show/language.js';
import { formatDate, formatMonth, formatTime } from './format.js';

/** The names of values that hold a calendar day. Other values may quote what a user wrote. */
const DAY_NAMES = /^(day|date|from|to|until|after|before|first|last|start|on|tariffFrom)$/;

/** The names of values that hold a number which we wrote, perhaps with its unit. */
const NUMBER_NAMES = new Set(
  `amount balance before billed booked buy creditVat difference energy exported exportKw exportKwh
   factor fee imported importKw importKwh kwh kWh maxKw minKwh money peak percent power previous
   price recorded sell shown statedSum sum total vat expected is measured proved says share`.split(
    /\s+/,
  ),
);

const isDay = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text) === true;

const TIME_NAMES = /^(time|until|when|interval|first|last)$/;

/** A time without a mark of UTC is local already. */
const TIME = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::\d\d(?:\.\d+)?)?(?:(Z| UTC)|[+-]\d\d:\d\d)?/g;

const formatTimes = (text: string): string =>
  text.replace(TIME, (whole: string, day: string, clock: string, utc?: string) => {
    const ms = Date.parse(`${day}T${clock}Z`);
    if (!isDay(day) || Number.isNaN(ms)) return whole;
    return formatTime(ms, utc === undefined ? 'UTC' : undefined);
  });

export const formatDecimals = (text: string): string =>
  text.replace(/(?<=\d)\.(?=\d)/g, languageWords().decimalMark);

/** One side of `errors.verify.differs`. Names and addresses are quoted as they are. */
function formatCompared(field: string, text: string, { verify }: ErrorMessages): string {
  if (/^(date|period)$/.test(field))
    return text.replace(/\S+/g, (word) => (isDay(word) ? formatDate(word) : word));
  if (!/^(quantities|prices|lines|vat|total|prepaid)$/.test(field)) return text;
  const list = formatDecimals(text.replaceAll(', ', '; '));
  return list.replace(/\b(charges|credits|day|month|piece)\b/g, (term) => verify.term({ term }));
}

function formatText(name: string, text: string): string {
  if (NUMBER_NAMES.has(name) && /^-?\d+\.\d+( \S+)?$/.test(text)) return formatDecimals(text);
  if (name === 'month' && isDay(`${text}-01`)) return formatMonth(text);
  if (DAY_NAMES.test(name) && isDay(text)) return formatDate(text);
  return TIME_NAMES.test(name) ? formatTimes(text) : text;
}

export function formatValues(explanation: Explanation, messages: ErrorMessages): Explanation {
  const { reason, values } = explanation;
  const entries = Object.entries(values).map(([name, value]) => {
    if (typeof value === 'object')
      return [name, [value].flat().map((part) => formatValues(part, messages))];
    // The text of a page is quoted as it stands there.
    if (typeof value !== 'string' || reason === 'errors.bills.otherPage') return [name, value];
    if (reason === 'errors.verify.differs' && name !== 'field')
      return [name, formatCompared(String(values.field), value, messages)];
    return [name, formatText(name, value)];
  });
  return { reason, values: Object.fromEntries(entries) };
}
