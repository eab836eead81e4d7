// For the accountant: the balances of the ledger's accounts, and the journal to download.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { language, selectWords } from '../../../show/language.js';
import { download } from '../../kit/api.js';
import { Field, Form, Table } from '../../kit/controls.js';
import { formatCents } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';

const words = selectWords(consolePart, 'bankJournal');

function Balances(): JSX.Element {
  const [date, setDate] = useState(session.value?.today);
  const query = useQuery('ledger_balances', { date: date || undefined, language: language.value });
  const w = words();
  const rows = (query.data ?? []).map(({ name, cents }) => ({
    name,
    debit: cents > 0n ? cents : 0n,
    credit: cents < 0n ? -cents : 0n,
  }));
  const add = (side: 'debit' | 'credit'): bigint => rows.reduce((sum, row) => sum + row[side], 0n);
  const total = { name: w.total, debit: add('debit'), credit: add('credit') };
  type Row = typeof total;
  const show = (row: Row, text: string): JSX.Element | string =>
    row === total ? <b>{text}</b> : text;
  const sides = (['debit', 'credit'] as const).map((side) => ({
    title: w[side],
    render: (row: Row) => row[side] !== 0n && show(row, formatCents(row[side])),
    isNumber: true,
  }));
  return (
    <div class="bank-block">
      <div class="bank-form">
        <Field label={w.on}>
          <input
            type="date"
            value={date}
            onChange={({ currentTarget }) => setDate(currentTarget.value)}
          />
        </Field>
      </div>
      {query.data === undefined ? (
        <Notice of={query} />
      ) : (
        <Table
          label={w.balances}
          rows={rows.length === 0 ? [] : [...rows, total]}
          columns={[{ title: w.account, render: (row) => show(row, row.name) }, ...sides]}
          findKey={({ name }) => name}
          empty={w.empty}
        />
      )}
    </div>
  );
}

function JournalForm(): JSX.Element {
  const action = useAction();
  const today = session.value?.today ?? '';
  const save = ({ from = '', to = '', format }: Readonly<Record<string, string>>): void => {
    const params = { from, to, format: format as 'csv' | 'xlsx', language: language.value };
    void action.run((show) => download('bank_journal', { ...params, hasCaveats: true }, show));
  };
  return (
    <Form onSubmit={save} isReading>
      <p>{words().about}</p>
      <div class="bank-form">
        <Field label={words().from}>
          <input type="date" name="from" required defaultValue={`${today.slice(0, 4)}-01-01`} />
        </Field>
        <Field label={words().to}>
          <input type="date" name="to" required defaultValue={today} />
        </Field>
        <Field label={words().format}>
          <select name="format">
            <option value="xlsx">Excel (XLSX)</option>
            <option value="csv">CSV</option>
          </select>
        </Field>
        <button type="submit" data-reads disabled={action.isBusy}>
          {words().download}
        </button>
      </div>
      <Notice of={action} />
    </Form>
  );
}

export const Journal = (): JSX.Element => (
  <>
    <div class="bank-block">
      <JournalForm />
    </div>
    <Balances />
  </>
);
