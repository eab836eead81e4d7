// The latest payments that were booked or ignored, each with a way back.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { wordsOf } from '../../../show/language.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Badge, Table } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = wordsOf({
  en: {
    title: 'Payments',
    search: 'Search by name or number',
    date: 'Date',
    name: 'Name',
    numbers: 'Invoice',
    state: 'State',
    amount: 'Amount',
    mistake: 'Mistake',
    undo: 'Undo',
    booked: 'booked',
    returned: 'returned',
    duplicate: 'reported twice',
    due: 'to credit',
    issued: 'top-up',
    ignored: 'ignored',
    cash: 'cash',
    writeOff: 'written off',
    offset: 'set off',
    batch: 'whole file',
    empty: 'No payment found. They appear here once you drop a statement.',
  },
  de: {
    title: 'Zahlungen',
    search: 'Nach Name oder Nummer suchen',
    date: 'Datum',
    name: 'Name',
    numbers: 'Rechnung',
    state: 'Stand',
    amount: 'Betrag',
    mistake: 'Irrtum',
    undo: 'Storno',
    booked: 'gebucht',
    returned: 'zurückgebucht',
    duplicate: 'doppelt gemeldet',
    due: 'gutzuschreiben',
    issued: 'Aufladung',
    ignored: 'ignoriert',
    cash: 'bar',
    writeOff: 'ausgebucht',
    batch: 'ganze Datei',
    offset: 'verrechnet',
    empty: 'Keine Zahlung gefunden. Zahlungen erscheinen hier, sobald Sie einen Auszug ablegen.',
  },
  zh: {
    title: '收付款',
    search: '按姓名或编号搜索',
    date: '日期',
    name: '姓名',
    numbers: '账单',
    state: '状态',
    amount: '金额',
    mistake: '更正',
    undo: '撤销',
    booked: '已入账',
    returned: '已退回',
    duplicate: '重复报告',
    due: '待计入',
    issued: '充值',
    ignored: '已忽略',
    cash: '现金',
    writeOff: '已核销',
    batch: '整个文件',
    offset: '已抵销',
    empty: '未找到款项。导入对账单后，款项会显示在这里。',
  },
});

type Booking = ResultOf<'bank_bookings'>[number];

function State({ state }: Booking): JSX.Element {
  const calm = ['booked', 'issued', 'cash', 'offset', 'batch'].includes(state) ? 'good' : 'open';
  return <Badge tone={state === 'returned' ? 'alarm' : calm}>{words()[state]}</Badge>;
}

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
            { title: w.date, render: ({ date }) => formatDate(date), isMinor: true },
            { title: w.numbers, render: ({ numbers }) => <bdi>{numbers}</bdi>, isMinor: true },
            { title: w.state, render: State },
            { title: w.amount, render: ({ cents }) => formatCents(cents), isNumber: true },
            { title: w.mistake, render: offerUndo, isNumber: true },
          ]}
        />
      )}
    </>
  );
}
