// The view "Meter data": the grid operator's files and how complete the month is, or the meters of
// a prepaid market.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { energy, money } from '../../../show/numbers.js';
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
import { Imports, SavedProfiles } from './imports.js';
import { BindSheet, meterWords, ReadingsSheet, ReplaceSheet } from './meterSheets.js';
import { Month } from './month.js';
import { SupplierBillSheet, supplierWords } from './supplierBill.js';

const words = selectWords(consolePart, 'data');

type Meter = ResultOf<'data_meters'>[number];

type Open = (sheet: JSX.Element | undefined) => void;

function MeterButtons({ meter, open }: { readonly meter: Meter; readonly open: Open }) {
  const { member, name, state } = meter;
  if (member === undefined) return null;
  const renderButton = (Dialog: typeof ReadingsSheet, text: string, label = text): JSX.Element => (
    <button
      type="button"
      class="soft"
      aria-label={`${label}: ${name}`}
      data-reads={Dialog === ReadingsSheet || undefined}
      onClick={() => open(<Dialog meter={{ ...meter, member }} onClose={() => open(undefined)} />)}
    >
      {text}
    </button>
  );
  return (
    <span class="meter-actions">
      {renderButton(ReadingsSheet, meterWords().readings)}
      {state !== 'ended' &&
        renderButton(ReplaceSheet, meterWords().replaceShort, meterWords().replace)}
    </span>
  );
}

function createColumns(open: Open): Column<Meter>[] {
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
  const renderTime = ({ state, lastMs, correction }: Meter): JSX.Element => (
    <span class="wraps">
      {state === 'neverReported' || state === 'waiting' ? '–' : formatTime(lastMs)}
      {correction && (
        <small class="quiet below">
          {words().corrected({
            from: formatTime(correction.fromMs),
            to: formatTime(correction.toMs),
            isCharge: correction.money < 0n,
            amount: money(correction.money < 0n ? -correction.money : correction.money),
          })}
        </small>
      )}
    </span>
  );
  const amount = { isNumber: true, isMinor: true };
  return [
    { title: memberWords().fields.name, render: renderName },
    { title: words().state, render: renderState },
    { title: words().last, render: renderTime, isMinor: true },
    { title: words().import, render: ({ importWh }) => energy(importWh), ...amount },
    { title: words().export, render: ({ exportWh }) => energy(exportWh), ...amount },
    {
      title: meterWords().action,
      render: (meter) => <MeterButtons meter={meter} open={open} />,
      isNumber: true,
    },
  ];
}

function Meters({ open }: { readonly open: Open }): JSX.Element {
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
        {words().count({ good, all: bound.length })}
        {isAnyLate && <small class="quiet below">{words().silent}</small>}
      </p>
      <Table
        label={words().meters}
        rows={query.data}
        columns={createColumns(open)}
        findKey={({ account, number }) => `${account} ${number}`}
        empty=""
      />
    </>
  );
}

function PrivateGrid(): JSX.Element {
  const [sheet, open] = useState<JSX.Element>();
  const close = (): void => open(undefined);
  return (
    <>
      <Heading title={words().title}>
        <button type="button" class="soft" onClick={() => open(<BindSheet onClose={close} />)}>
          {meterWords().bind}
        </button>
        <button
          type="button"
          class="soft"
          data-reads
          onClick={() => open(<SupplierBillSheet onClose={close} />)}
        >
          {supplierWords().title}
        </button>
      </Heading>
      <Meters open={open} />
      {sheet}
    </>
  );
}

export const MeterDataView = (): JSX.Element =>
  session.value?.isSharing ? (
    <>
      <Heading title={words().title} />
      <DataDrop />
      <div class="section">
        <Month />
      </div>
      <Imports />
      <SavedProfiles />
    </>
  ) : (
    <PrivateGrid />
  );
