// The latest payments that were booked or ignored, each with a way back.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Badge, Table } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = selectWords(consolePart, 'bankBookings');
const itemWords = selectWords(consolePart, 'bankOpenItems');
const categoryWords = selectWords(consolePart, 'bankCategories');

type Booking = ResultOf<'bank_bookings'>[number];

function State({ state, category = 'other' }: Booking): JSX.Element {
  if (category !== 'other') return <span class="wraps">{categoryWords()[category]}</span>;
  const calm = ['booked', 'issued', 'cash', 'offset', 'batch', 'charges', 'points'].includes(state)
    ? 'good'
    : 'open';
  return <Badge tone={state === 'returned' ? 'alarm' : calm}>{words()[state]}</Badge>;
}

const Numbers = ({ numbers, text }: Booking): JSX.Element => (
  <bdi class={text ? 'wraps' : undefined}>
    {text || numbers.replace(/\bCREDIT-\d+/g, itemWords().credit)}
  </bdi>
);

export function Bookings(): JSX.Element {
  const [search, setSearch] = useState('');
  const query = useQuery('bank_bookings', { search });
  const action = useAction();
  const w = words();
  const offerUndo = ({ id, state }: Booking): JSX.Element | false =>
    state !== 'issued' && (
      <button
        type="button"
        class="soft"
        disabled={action.isBusy}
        onClick={() => action.run(() => call('bank_undo', { id }))}
      >
        {w.undo}
      </button>
    );
  return (
    <>
      <input
        type="search"
        maxLength={100}
        aria-label={w.search}
        placeholder={w.search}
        onInput={({ currentTarget }) => setSearch(currentTarget.value.trim())}
      />
      {action.failure && <Notice of={action} />}
      {query.data === undefined ? (
        <Notice of={query} />
      ) : (
        <Table
          label={w.title}
          rows={query.data}
          findKey={({ id }) => id}
          empty={w.empty}
          columns={[
            { title: w.name, render: ({ name }) => <bdi>{name || '–'}</bdi> },
            {
              title: w.date,
              render: ({ date }) => formatDate(date),
              isMinor: true,
              isCaption: true,
            },
            { title: w.numbers, render: Numbers, isMinor: true, isCaption: true },
            { title: w.state, render: State },
            { title: w.amount, render: ({ cents }) => formatCents(cents), isNumber: true },
            { title: w.mistake, render: offerUndo, isNumber: true },
          ]}
        />
      )}
    </>
  );
}
