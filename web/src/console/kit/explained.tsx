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
import { language } from '../../show/language.js';
import { formatValues } from './explainedValues.js';

const loaded = signal<Readonly<Record<string, ErrorMessages>>>({});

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
    messages ? formatExplanation(formatValues(explanation, messages), messages, 'page') : '';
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
