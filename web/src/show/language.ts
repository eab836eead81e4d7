// The reader's language. Each view brings its own words in all of them, side by side, so that a
// sentence that changes is changed three times or does not compile.
import { signal } from '@preact/signals';
import { keep, kept } from '../source/kept.js';

export const LANGUAGES = { en: 'English', zh: '中文', de: 'Deutsch' } as const;
export type Language = keyof typeof LANGUAGES;

const NAME = 'busbar.language';
const isLanguage = (text: string | null | undefined): text is Language =>
  text !== null && text !== undefined && text in LANGUAGES;

function first(): Language {
  const chosen = kept(NAME);
  if (isLanguage(chosen)) return chosen;
  return navigator.languages.map((one) => one.slice(0, 2)).find(isLanguage) ?? 'en';
}

export const language = signal<Language>(first());

export function speak(next: Language): void {
  keep(NAME, next);
  language.value = next;
}

/** Gives the words of the language that is spoken now; redraws whoever reads them. */
export const wordsOf =
  <T>(all: { readonly [L in Language]: T }): (() => T) =>
  () =>
    all[language.value];
