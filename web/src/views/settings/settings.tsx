// What the reader sets once: the language. Phones and keys have parts of their own.
import { Section } from '../../kit/section.js';
import { type Language, LANGUAGES, language, speak, wordsOf } from '../../show/language.js';
import { Phones } from './phones.js';

const words = wordsOf({
  en: { title: 'Settings', language: 'Language' },
  zh: { title: '设置', language: '语言' },
  de: { title: 'Einstellungen', language: 'Sprache' },
});

export const SettingsView = () => (
  <>
    <h1>{words().title}</h1>
    <Section title={words().language}>
      <select
        aria-label={words().language}
        value={language.value}
        onChange={({ currentTarget }) => speak(currentTarget.value as Language)}
      >
        {Object.entries(LANGUAGES).map(([name, label]) => (
          <option key={name} value={name} lang={name}>
            {label}
          </option>
        ))}
      </select>
    </Section>
    <Phones />
  </>
);
