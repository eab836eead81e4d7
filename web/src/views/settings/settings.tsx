// What the reader sets once: the language, and patterns in charts. Meter, phones and keys
// have parts of their own.
import { Section } from '../../kit/section.js';
import { choosePatterns, hasPatterns } from '../../kit/sources.js';
import { type Language, LANGUAGES, language, speak, wordsOf } from '../../show/language.js';
import { hrefOf } from '../../source/route.js';
import { maySetUp, who } from '../../source/who.js';
import { Mandate } from './mandate.js';
import { Phones } from './phones.js';

const words = wordsOf({
  en: {
    title: 'Settings',
    language: 'Language',
    charts: 'Charts',
    patterns: 'Patterns as well as colours',
    meter: 'Your meter',
    setUp: 'Set up and test the meter',
  },
  zh: {
    title: '设置',
    language: '语言',
    charts: '图表',
    patterns: '除颜色外还显示图案',
    meter: '您的电表',
    setUp: '设置并测试电表',
  },
  de: {
    title: 'Einstellungen',
    language: 'Sprache',
    charts: 'Diagramme',
    patterns: 'Muster zusätzlich zu den Farben',
    meter: 'Ihr Zähler',
    setUp: 'Zähler einrichten und testen',
  },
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
    <Section title={words().charts}>
      <label class="switch">
        <input
          type="checkbox"
          checked={hasPatterns.value}
          onChange={({ currentTarget }) => choosePatterns(currentTarget.checked)}
        />
        {words().patterns}
      </label>
    </Section>
    {maySetUp() && (
      <Section title={words().meter}>
        <a class="button soft" href={hrefOf('meter')}>
          {words().setUp}
        </a>
      </Section>
    )}
    {who.value?.account !== undefined && (
      <Mandate account={who.value.account} maySign={who.value.home !== undefined} />
    )}
    <Phones />
  </>
);
