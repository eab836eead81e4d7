// Settings: the list of the home's subjects (subjects.ts), and what this browser keeps for itself.
import { ChevronLeft, ChevronRight } from 'lucide-preact';
import { settingsPart } from '../../../../messages/generated/settings.js';
import { Section } from '../../kit/section.js';
import { choosePatterns, hasPatterns } from '../../kit/sources.js';
import { type Language, LANGUAGE_NAMES } from '../../../../messages/generated/languages.js';
import { language, speak, selectWords } from '../../show/language.js';
import { useMy } from '../../source/live.js';
import { hrefOf, route } from '../../source/route.js';
import { maySetUp, who } from '../../source/who.js';
import { Mandate } from './mandate.js';
import { Phones } from './phones.js';
import { SUBJECTS } from './subjects.js';

const words = selectWords(settingsPart, 'view');

const subjectWords = selectWords(settingsPart, 'subjects');

type Name = keyof typeof SUBJECTS;
const NAMES = Object.keys(SUBJECTS) as readonly Name[];

export function SettingsView() {
  const name = NAMES.find((one) => one === route.value.rest[0]);
  if (name === undefined) return <Overview />;
  const { View, isShown } = SUBJECTS[name];
  return (
    <>
      <a class="with-icon quiet back" href={hrefOf('settings')}>
        <ChevronLeft aria-hidden="true" />
        {words().title}
      </a>
      {isShown() ? <View key={name} /> : <p class="note">{words().elsewhere}</p>}
      {maySetUp() && name !== 'recovery' && name !== 'moveOut' && (
        <RecoveryReminder isAlways={false} />
      )}
    </>
  );
}

/** Below a subject it appears only when a file that had the settings is no longer current. */
function RecoveryReminder({ isAlways }: { readonly isAlways: boolean }) {
  const { value } = useMy('my_recovery', {});
  if (value === undefined || value.isCurrent || (value.savedAt === null && !isAlways)) return null;
  const stale = value.isUnencrypted ? words().unencryptedRecovery : words().oldRecovery;
  return (
    <p class="note">
      {value.savedAt === null ? words().noRecovery : stale}{' '}
      <a href={hrefOf('settings', ['recovery'])}>{words().newRecovery}</a>
    </p>
  );
}

function SubjectList() {
  const shown = NAMES.filter((name) => SUBJECTS[name].isShown());
  if (shown.length === 0) return null;
  return (
    <ul class="subjects">
      {shown.map((name) => {
        const { Icon } = SUBJECTS[name];
        return (
          <li key={name}>
            <a href={hrefOf('settings', [name])}>
              <Icon aria-hidden="true" />
              <span>
                <b>{subjectWords()[name]}</b>
                <small class="quiet below">{subjectWords()[`${name}Hint`]}</small>
              </span>
              <ChevronRight aria-hidden="true" />
            </a>
          </li>
        );
      })}
    </ul>
  );
}

const Overview = () => (
  <>
    <h1>{words().title}</h1>
    {maySetUp() && <RecoveryReminder isAlways />}
    <SubjectList />
    <Section title={words().language}>
      <select
        aria-label={words().language}
        value={language.value}
        onChange={({ currentTarget }) => speak(currentTarget.value as Language)}
      >
        {Object.entries(LANGUAGE_NAMES).map(([name, label]) => (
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
    {who.value?.account !== undefined && (
      <Mandate account={who.value.account} maySign={who.value.home !== undefined} />
    )}
    <Phones />
  </>
);
