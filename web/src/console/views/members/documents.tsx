// A member's invoices and credit notes, the newest first, each with its PDF.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import { wordsOf } from '../../../show/language.js';
import { download, type ResultOf } from '../../kit/api.js';
import { Badge, type Column, Table } from '../../kit/controls.js';
import { formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { formatBill } from './standing.js';

const words = wordsOf({
  en: {
    title: 'Invoices',
    number: 'Number',
    state: 'State',
    amount: 'Amount',
    empty: 'None yet.',
    states: {
      closed: 'Not sent',
      sent: 'Sent',
      overdue: 'Overdue',
      paid: 'Paid',
      corrected: 'Corrected',
    },
  },
  de: {
    title: 'Rechnungen',
    number: 'Nummer',
    state: 'Status',
    amount: 'Betrag',
    empty: 'Noch keine.',
    states: {
      closed: 'Nicht versandt',
      sent: 'Versandt',
      overdue: 'Überfällig',
      paid: 'Bezahlt',
      corrected: 'Korrigiert',
    },
  },
  zh: {
    title: '账单',
    number: '编号',
    state: '状态',
    amount: '金额',
    empty: '暂无账单。',
    states: {
      closed: '未发送',
      sent: '已发送',
      overdue: '已逾期',
      paid: '已付清',
      corrected: '已更正',
    },
  },
});

type Row = ResultOf<'billing_documents'>[number];

const TONES = {
  closed: 'open',
  sent: 'open',
  overdue: 'alarm',
  paid: 'good',
  corrected: 'good',
} as const;

export function MemberDocuments({ member }: { readonly member: number }): JSX.Element {
  const query = useQuery('billing_documents', { member });
  const action = useAction();
  const renderNumber = ({ number, date }: Row): JSX.Element => (
    <>
      <button
        type="button"
        class="plain member-action"
        onClick={() => action.run(() => download('billing_pdf', { number }))}
      >
        {number}.pdf
      </button>
      <small class="quiet below">{formatDate(date)}</small>
    </>
  );
  const columns: Column<Row>[] = [
    { title: words().number, render: renderNumber },
    {
      title: words().state,
      render: ({ state }) => <Badge tone={TONES[state]}>{words().states[state]}</Badge>,
    },
    {
      title: words().amount,
      render: ({ grossCents }) => <span class="wraps">{formatBill(grossCents)}</span>,
      isNumber: true,
    },
  ];
  return (
    <Section title={words().title}>
      <Notice of={query.data ? action : query} />
      {query.data && (
        <Table
          label={`${words().title} (PDF)`}
          rows={query.data.toReversed()}
          columns={columns}
          findKey={({ number }) => number}
          empty={words().empty}
        />
      )}
    </Section>
  );
}
