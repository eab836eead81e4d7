// For the accountant: the balances of the ledger's accounts, and the journal to download.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { language, selectWords } from '../../../show/language.js';
import { download, type ParamsOf } from '../../kit/api.js';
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

/** In January, the year that has just ended. */
function proposeDays(today: string): Readonly<Record<'from' | 'to', string>> {
  const year = Number(today.slice(0, 4));
  if (today.slice(5, 7) !== '01') return { from: `${year}-01-01`, to: today };
  return { from: `${year - 1}-01-01`, to: `${year - 1}-12-31` };
}

type Request = ParamsOf<'bank_journal'>;

/** Without `span`, it asks for the days. */
export function JournalForm(props: { span?: Pick<Request, 'from' | 'to' | 'by'> }): JSX.Element {
  const action = useAction();
  const days = proposeDays(session.value?.today ?? '');
  const save = (values: Readonly<Record<string, string>>): void => {
    const params = { ...values, ...props.span, language: language.value } as Request;
    void action.run((show) => download('bank_journal', params, show));
  };
  return (
    <Form onSubmit={save} isReading>
      <p>{words().about}</p>
      <div class="bank-form">
        {props.span === undefined &&
          (['from', 'to'] as const).map((end) => (
            <Field key={end} label={words()[end]}>
              <input type="date" name={end} required defaultValue={days[end]} />
            </Field>
          ))}
        <Field label={words().layout}>
          <select name="layout">
            <option value="accounts">{words().byAccount}</option>
            <option value="entries">{words().asBooked}</option>
          </select>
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
