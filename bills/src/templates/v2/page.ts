// The frame of a page in template 2. It is released and never changes.
import type { Language } from '../../../../messages/generated/languages.js';
import { type Language as FirstLanguage, renderPage } from '../v1/page.js';
import { STYLE } from '../v1/style.js';
import { renderTemplateTag, type TemplateVersion } from '../versions.js';

/** A later template may write with this code, under its own number and with its own text. */
export interface Edition<Words> {
  readonly version: TemplateVersion;
  readonly language: Language;
  readonly words: Words;
}

const RELEASED_LANGUAGES: readonly FirstLanguage[] = ['en', 'de', 'zh'];

/** No release wrote templates 1 and 2 in a later language, so English is compared instead. */
export const limitLanguage = (language: Language): FirstLanguage =>
  RELEASED_LANGUAGES.find((one) => one === language) ?? 'en';

/**
 * The sections of template 1 declare its three languages, but serve any: they take their words from
 * the caller, and numbers and dates from the catalogues.
 */
export const passToSections = (language: Language): FirstLanguage => language as FirstLanguage;

/** `parts` are markup. */
export const renderFrame = (
  { version, language }: Omit<Edition<unknown>, 'words'>,
  title: string,
  parts: readonly string[],
): string =>
  renderPage(
    { language: passToSections(language), title, style: STYLE, meta: renderTemplateTag(version) },
    parts,
  );
