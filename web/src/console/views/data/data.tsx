// The view "Meter data": the grid operator's files and how complete the month is, or the meters of
// a prepaid market.
import type { JSX } from 'preact';
import { wordsOf } from '../../../show/language.js';
import { energy } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import type { ResultOf } from '../../kit/api.js';
import { Badge, type Column, Heading, Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { MemberLink, StateBadge } from '../members/standing.js';
import { memberWords } from '../members/words.js';
import { DataDrop } from './dataDrop.js';
import { Month } from './month.js';

const words = wordsOf({
  en: {
    title: 'Meter data',
    meters: 'Meters',
    state: 'State',
    last: 'Last reading',
    import: 'Import',
    export: 'Export',
    reporting: 'Reporting',
    invite: 'Invite a home',
    count: (good: number, all: number) => `${good} of ${all} meters are reporting.`,
    silent: 'Ask these households to check their meter reader and their internet connection.',
    empty: 'There are no meters yet. A meter appears here when you admit its household.',
  },
  de: {
    title: 'Messdaten',
    meters: 'Zähler',
    state: 'Status',
    last: 'Zuletzt',
    import: 'Bezug',
    export: 'Einspeisung',
    reporting: 'Meldet',
    invite: 'Haushalt einladen',
    count: (good, all) => `${good} von ${all} Zählern melden ihre Stände.`,
    silent: 'Bitten Sie diese Haushalte, Lesekopf und Internetverbindung zu prüfen.',
    empty:
      'Noch gibt es keine Zähler. Ein Zähler erscheint hier, sobald Sie den Haushalt aufnehmen.',
  },
  zh: {
    title: '电表数据',
    meters: '电表',
    state: '状态',
    last: '最近读数',
    import: '用电',
    export: '上网',
    reporting: '正常上报',
    invite: '邀请住户',
    count: (good, all) => `${all} 块电表中有 ${good} 块正常上报。`,
    silent: '请这些住户检查读表设备和网络连接。',
    empty: '还没有电表。接纳住户后，其电表会显示在这里。',
  },
});

type Meter = ResultOf<'data_meters'>[number];

function createColumns(): Column<Meter>[] {
  const renderName = ({ member, name, number }: Meter): JSX.Element => (
    <>
      <MemberLink id={member} name={name} />
      <small class="quiet below">{number}</small>
    </>
  );
  const renderState = ({ state }: Meter): JSX.Element =>
    state === 'reporting' ? (
      <Badge tone="good">{words().reporting}</Badge>
    ) : (
      <StateBadge state={state === 'ended' ? 'movedOut' : state} />
    );
  const renderTime = ({ state, lastMs }: Meter): JSX.Element => (
    <span class="wraps">
      {state === 'neverReported' || state === 'waiting' ? '–' : formatTime(lastMs)}
    </span>
  );
  const amount = { isNumber: true, isMinor: true };
  return [
    { title: memberWords().fields.name, render: renderName },
    { title: words().state, render: renderState },
    { title: words().last, render: renderTime },
    { title: words().import, render: ({ importWh }) => energy(importWh), ...amount },
    { title: words().export, render: ({ exportWh }) => energy(exportWh), ...amount },
  ];
}

function Meters(): JSX.Element {
  const query = useQuery('data_meters', {});
  if (query.data === undefined) return <Notice of={query} />;
  const bound = query.data.filter(({ state }) => state !== 'ended');
  const good = bound.filter(({ state }) => state === 'reporting').length;
  const isAnyLate = bound.some(({ state }) => state === 'silent' || state === 'neverReported');
  if (query.data.length === 0)
    return (
      <>
        <p class="intro">{words().empty}</p>
        <a class="button" href={hrefOf('members')}>
          {words().invite}
        </a>
      </>
    );
  return (
    <>
      <p class="intro">
        {words().count(good, bound.length)}
        {isAnyLate && <small class="quiet below">{words().silent}</small>}
      </p>
      <Table
        label={words().meters}
        rows={query.data}
        columns={createColumns()}
        findKey={({ account, number }) => `${account} ${number}`}
        empty=""
      />
    </>
  );
}

export const MeterDataView = (): JSX.Element => (
  <>
    <Heading title={words().title} />
    {session.value?.isSharing ? (
      <>
        <DataDrop />
        <Month />
      </>
    ) : (
      <Meters />
    )}
  </>
);
