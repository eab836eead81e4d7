// The four tabs of the settings: the community's details, backups, access, and tools for experts.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Blocks, ChevronRight, Network } from 'lucide-preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { hrefOf } from '../../../source/route.js';
import { Section } from '../../../kit/section.js';
import { LANGUAGE_NAMES, type Language } from '../../../../../messages/generated/languages.js';
import { language, selectWords, speak } from '../../../show/language.js';
import { callServer, connection } from '../../kit/api.js';
import { Badge, type Column, Heading, Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { useExplain } from '../../kit/explained.js';
import { describeCode, Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Backups } from './backups.js';
import { Details, Logo, Terms } from './details.js';
import { MailServer } from './mail.js';
import { Reach } from './reach.js';
import { Operators } from './operators.js';
import { confirmLeaving, SaveBar } from './saveForm.js';
import { Schedule } from './schedule.js';
import { Tasks } from './tasks.js';
import { Tokens } from './tokens.js';
import { words } from './words.js';
import { Retention } from './retention.js';

const viewNames = selectWords(consolePart, 'frame');

function AuditLog(): JSX.Element {
  const [beforeId, setBeforeId] = useState<number>();
  const { data: rows = [] } = useQuery('audit_list', { beforeId });
  const format = useExplain();
  const titles = words().auditColumns;
  const outcomes: Readonly<Record<string, string>> = words().outcomes;
  const columns: Column<(typeof rows)[number]>[] = [
    {
      title: titles.time,
      render: ({ timeMs }) => formatTime(timeMs),
      isMinor: true,
      isCaption: true,
    },
    {
      title: titles.operator,
      isMinor: true,
      isCaption: true,
      render: ({ operator, token }) => (
        <>
          <bdi>{operator || words().byCommand}</bdi>
          {token !== '' && <small class="quiet below">{words().withToken({ name: token })}</small>}
        </>
      ),
    },
    {
      title: titles.action,
      render: ({ sentence }) => <span class="wraps">{format(sentence)}</span>,
    },
    {
      title: titles.outcome,
      render: ({ outcome }) => {
        const text = outcomes[outcome];
        if (text !== undefined) return <Badge tone="open">{text}</Badge>;
        return (
          <>
            <Badge tone="alarm">{words().failed}</Badge>{' '}
            <span class="quiet wraps">{describeCode(outcome)}</span>
          </>
        );
      },
    },
  ];
  const oldestId = rows.at(-1)?.id ?? 1;
  const turn = (beforeId !== undefined || oldestId > 1) && (
    <button
      type="button"
      class="soft"
      data-reads
      onClick={() => setBeforeId(oldestId > 1 ? oldestId : undefined)}
    >
      {oldestId > 1 ? words().older : words().newest}
    </button>
  );
  return (
    <Section title={words().audit} aside={turn}>
      <Table
        label={words().audit}
        {...{ rows, columns }}
        findKey={({ id }) => id}
        empty={words().nothing}
      />
    </Section>
  );
}

async function signOut(): Promise<void> {
  if (!confirmLeaving()) return;
  await callServer('signOut').catch(() => undefined);
  connection.token.value = '';
}

export function SettingsView(): JSX.Element {
  const query = useQuery('settings_get', {});
  const { data } = query;
  return (
    <div class="settings">
      <Heading title={words().title}>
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
        <button type="button" class="soft" data-reads onClick={signOut}>
          {words().signOut}
        </button>
      </Heading>
      {data === undefined ? (
        <Notice of={query} />
      ) : (
        <>
          <Tasks />
          <Details details={data.details} />
          <Schedule />
          {session.value?.isSharing === false && <Terms />}
          <MailServer />
          <Logo logoUrl={data.logoUrl} />
          <SaveBar />
        </>
      )}
    </div>
  );
}

export const BackupsView = (): JSX.Element => (
  <div class="settings">
    <Heading title={words().title} />
    <Backups />
    <Retention />
  </div>
);

export function AccessView(): JSX.Element {
  const query = useQuery('settings_get', {});
  return (
    <div class="settings">
      <Heading title={words().title} />
      <div class="columns">
        {query.data === undefined ? <Notice of={query} /> : <Operators {...query.data} />}
        <Reach />
      </div>
      <AuditLog />
    </div>
  );
}

const EXPERT_VIEWS = [
  ['neighbours', Network],
  ['explorer', Blocks],
] as const;

export const ExpertsView = (): JSX.Element => (
  <div class="settings">
    <Heading title={viewNames().experts} />
    <ul class="subjects">
      {EXPERT_VIEWS.map(([view, Icon]) => (
        <li key={view}>
          <a href={hrefOf(view)}>
            <Icon aria-hidden="true" />
            <span>
              <b>{viewNames()[view]}</b>
              <small class="quiet below">{words()[`${view}About`]}</small>
            </span>
            <ChevronRight aria-hidden="true" />
          </a>
        </li>
      ))}
    </ul>
    <Tokens />
  </div>
);
