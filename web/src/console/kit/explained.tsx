// Shows an explanation from the server in the reader's language. The texts of errors are loaded
// when the first one is needed.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { errorsPart } from '../../../../messages/generated/errors.js';
import {
  type ErrorMessages,
  type Explanation,
  formatExplanation,
} from '../../../../messages/src/explanation.js';
import { language, languageWords } from '../../show/language.js';
import { formatDate, formatMonth } from './format.js';

const loaded = signal<Readonly<Record<string, ErrorMessages>>>({});

/** The names of values that hold a calendar day. Other values may quote what a user wrote. */
const DAY_NAMES = /^(day|date|from|to|until|after|before|first|last|start|on|tariffFrom)$/;

/** The names of values that hold a number which we wrote, perhaps with its unit. */
const NUMBER_NAMES = new Set(
  `amount balance before billed booked buy creditVat difference energy exported exportKw exportKwh
   factor fee imported importKw importKwh kwh kWh maxKw minKwh money peak percent power previous
   price recorded sell shown statedSum sum total vat`.split(/\s+/),
);

const isDay = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text) === true;

function formatValues({ reason, values }: Explanation): Explanation {
  const entries = Object.entries(values).map(([name, value]) => {
    if (typeof value === 'object') return [name, [value].flat().map(formatValues)];
    if (typeof value !== 'string') return [name, value];
    if (NUMBER_NAMES.has(name) && /^-?\d+\.\d+( \S+)?$/.test(value))
      return [name, value.replace('.', languageWords().decimalMark)];
    if (name === 'month' && isDay(`${value}-01`)) return [name, formatMonth(value)];
    return [name, DAY_NAMES.test(name) && isDay(value) ? formatDate(value) : value];
  });
  return { reason, values: Object.fromEntries(entries) };
}

/** The texts among its values, also those of nested explanations. */
const listTexts = ({ values }: Explanation): string[] =>
  Object.values(values).flatMap((value) => {
    if (typeof value === 'object') return [value].flat().flatMap(listTexts);
    return typeof value === 'string' && value !== '' ? [value] : [];
  });

/** The function that it returns gives an empty text until the language's messages have arrived. */
export function useExplain(): (explanation: Explanation) => string {
  const current = language.value;
  const messages = loaded.value[current];
  useEffect(() => {
    if (messages !== undefined) return;
    errorsPart[current]().then(
      (part) => {
        loaded.value = { ...loaded.value, [current]: part.messages };
      },
      // The server is unreachable, which the next request reports.
      () => undefined,
    );
  }, [current, messages]);
  return (explanation) =>
    messages ? formatExplanation(formatValues(explanation), messages, 'page') : '';
}

/** English messages begin in lower case, for the terminal. A name or a command keeps its case. */
export function useSentence(): (explanation: Explanation) => string {
  const format = useExplain();
  return (explanation) => {
    const text = format(explanation);
    const isQuoted = listTexts(explanation).some((value) => text.startsWith(value));
    return isQuoted
      ? text
      : text.replace(/^(?!busbar)[a-z](?=[a-z]*[ ,:'])/, (letter) => letter.toUpperCase());
  };
}

export function Explained({ text }: { readonly text: Explanation }): JSX.Element {
  return <>{useSentence()(text)}</>;
}
