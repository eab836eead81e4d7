// A member's account in the ledger, the newest entry first, with what they owed after each.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { language, selectWords } from '../../../show/language.js';
import type { ResultOf } from '../../kit/api.js';
import { Table } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = selectWords(consolePart, 'membersAccount');

const FIRST_ROWS = 4;

const Entry = ({ text, date, bankDate, item }: ResultOf<'ledger_account'>[number]): JSX.Element => (
  <>
    {text}
    <small class="quiet below">
      {[formatDate(bankDate ?? date), item].filter(Boolean).join(' · ')}
    </small>
    {bankDate && <small class="quiet below">{words().assigned({ date: formatDate(date) })}</small>}
  </>
);

export function MemberAccount({ member }: { readonly member: number }): JSX.Element | null {
  const query = useQuery('ledger_account', { member, language: language.value });
  const [limit, setLimit] = useState(FIRST_ROWS);
  if (query.data === undefined) return <Notice of={query} />;
  if (query.data.length === 0) return null;
  const rows = query.data.map((line, place) => ({ ...line, place })).reverse();
  const w = words();
  return (
    <Section title={w.title}>
      <Table
        label={w.title}
        rows={rows.slice(0, limit)}
        columns={[
          { title: w.entry, render: Entry },
          { title: w.amount, render: ({ cents }) => formatCents(cents), isNumber: true },
          { title: w.balance, render: (row) => formatCents(row.balanceCents), isNumber: true },
        ]}
        findKey={({ place }) => place}
        empty=""
      />
      {rows.length > limit && (
        <button type="button" class="soft" data-reads onClick={() => setLimit(Infinity)}>
          {w.all} ({rows.length})
        </button>
      )}
    </Section>
  );
}
